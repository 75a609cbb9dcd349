#!/bin/bash
# hand-over.sh [SECONDS]: the preStop hook of a data pod. A master switches over first.
# shellcheck source=deploy/helm/sentinel-ha/scripts/volume.sh
. "${0%/*}/volume.sh"
# A pod that still waits for its role has nothing to hand over.
[ ! -s "$waiting" ] || exit 0
until WAIT=6 ask prepare-stop waited $SECONDS; do
  # Without a majority, the other pods are probably stopping too, and the server must get to save.
  running=0
  while read -r _ reply; do
    # After the hook of an uninstall, shared supervisors no longer know the group.
    if [[ $reply =~ ^(OK|TRYAGAIN|ERR|unknown) && $reply != *'No such master'* ]]; then ((++running)); fi
  done <<<"$replies"
  if ((SECONDS >= ${1:-60} || 2 * running <= ${#supervisors[@]})); then
    if [ -e "$record" ] && WAIT=1 is_stopping=1 read_server; then save_note; fi
    echo "Stopping, although that may stop writes or cause a failover. See 'sentinel status'."$'\n'"$replies" >&2 && exit 1
  fi
  sleep 0.5
done
# The volume must show the switchover, in case the supervisors forget it.
if [ -e "$record" ]; then WAIT=1 is_stopping=1 probe; fi
exit 0
