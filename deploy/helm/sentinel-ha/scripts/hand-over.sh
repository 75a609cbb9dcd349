#!/bin/bash
# The stop hook of a data pod: a master hands over first, so that no write is lost.
for supervisor in $SUPERVISORS; do
  ask=(timeout 12 redis-cli -e -h "$supervisor" -p 26379 sentinel)
  read -r master < <("${ask[@]}" get-master-addr-by-name "$MASTER_SET") || continue
  if [ "$master" != "$OWN_NAME" ] || "${ask[@]}" switchover "$MASTER_SET"; then exit 0; fi
done
exit 1
