#!/bin/bash
# Pass the password on standard input, so that it does not appear in the process list.
set -eu
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
password=$(quoted_password)
exec sentinel run --state-dir "$data" "$config/sentinel.conf" - <<END
sentinel announce-ip $OWN_NAME
${ZONE:+sentinel zone $ZONE}
${REDISCLI_AUTH:+requirepass $password}
${REDISCLI_AUTH:+sentinel auth-pass $MASTER_SET $password}
END
