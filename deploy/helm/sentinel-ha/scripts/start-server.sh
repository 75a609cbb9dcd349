#!/bin/bash
# Starts the bundled server of a lossless group. Its role at the start only matters for a new group:
# it confirms no write until the supervisors have elected it, and they correct a wrong master.
set -eu
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
password=$(quoted_password)
first=${POD%-*}-0.${OWN_NAME#*.}
if [ "$first" = "$OWN_NAME" ]; then first=; fi
exec sentinel server "$config/redis.conf" - <<END
replica-announce-ip $OWN_NAME
requirepass $password
masterauth $password
${ZONE:+availability-zone $ZONE}
${first:+replicaof $first 6379}
END
