#!/bin/bash
# Starts the bundled server. Its role matters only in a new group: otherwise it confirms no write
# until the supervisors have elected it, and they correct a wrong master.
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
[[ $POD == *-0 ]] || first=${POD%-*}-0.${OWN_NAME#*.}
MASTER=${first:-} launch redis-pod.conf sentinel server "$config/redis.conf" -
