#!/bin/bash
# Pass the password on standard input, so that it does not appear in the process list.
set -eu
password=${REDISCLI_AUTH:-}
password=${password//\\/\\\\}
password=${password//\"/\\\"}
lines="sentinel announce-ip $OWN_NAME"
if [ -n "$password" ]; then
  lines+=$'\n'"requirepass \"$password\""$'\n'"sentinel auth-pass $MASTER_SET \"$password\""
fi
exec sentinel run --state-dir /data /config/sentinel.conf - <<<"$lines"
