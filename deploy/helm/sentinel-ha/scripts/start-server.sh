#!/bin/bash
# Starts the bundled server. Its role matters only in a new group: otherwise it confirms no write
# until the supervisors have elected it, and they correct a wrong master.
# shellcheck source=deploy/helm/sentinel-ha/scripts/volume.sh
. "${0%/*}/volume.sh"
read_files
# Empty servers would create a second group while the pods with the data are away. The probe ends this wait.
if [[ $has_data == 0 && -e ${list%/*}/pods ]]; then
  echo "the readiness probe has not asked them yet" >"$waiting"
  while replies=$(<"$waiting") && [[ $replies ]]; do
    [ "$replies" = "${shown:-}" ] || echo "This volume is new, so the server waits for the supervisors:"$'\n'"$replies"
    shown=$replies && sleep 0.5
  done
  : >"$chosen"
fi
[[ $POD == *-0 ]] || first=${POD%-*}-0.${OWN_NAME#*.}
MASTER=${first:-} launch redis-pod.conf sentinel server "$config/redis.conf" -
