#!/bin/bash
# Ends a group's wait for its volumes: this pod becomes the master, and the others copy its data.
# shellcheck source=deploy/helm/sentinel-ha/scripts/volume.sh
. "${0%/*}/volume.sh"
# A choice that is not used now must not decide a later start.
trap ': >"$chosen"' EXIT
echo yes >"$chosen" || exit
while [ -s "$chosen" ]; do
  ((SECONDS < 60)) || { echo "The supervisors have not given $POD a role. Its log has their replies." >&2 && exit 1; }
  sleep 0.5
done
echo "$POD no longer waits. If the group had a working master, that one stays. See 'sentinel status'."
