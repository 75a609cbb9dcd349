#!/bin/bash
# The password goes in through standard input, where no list of processes shows it.
set -eu
password=${REDISCLI_AUTH:-}
password=${password//\\/\\\\}
password=${password//\"/\\\"}
lines="sentinel announce-ip $OWN_NAME"
if [ -n "$password" ]; then
  lines+=$'\n'"requirepass \"$password\""$'\n'"sentinel auth-pass $MASTER_SET \"$password\""
fi
exec sentinel run --state-dir /data /config/sentinel.conf - <<<"$lines"
