#!/bin/bash
# The preStop hook of a data pod: a master switches over first, so that no write is lost.
read -ra supervisors <"${CONFIG_DIR:-/config}/supervisors"

# Retry, because a replaced replica counts as down until DNS has its new address. The pod has 90
# seconds. Without a replica or a supervisor, exit at once.
while ((SECONDS < 60)); do
  answered=
  for supervisor in "${supervisors[@]}"; do
    ask=(timeout 12 redis-cli -e -h "$supervisor" -p 26379 sentinel)
    read -r master < <("${ask[@]}" get-master-addr-by-name "$MASTER_SET") || continue
    if [ "$master" != "$OWN_NAME" ] || "${ask[@]}" switchover "$MASTER_SET"; then exit 0; fi
    answered=yes
  done
  if ! [[ $answered && $(timeout 3 redis-cli info replication) =~ connected_slaves:[1-9] ]]; then
    break
  fi
  sleep 2
done
echo "Stopping without a switchover: no supervisor accepted the request. If this pod is the master," \
  "a failover follows. Check the replicas and the password with 'sentinel status'." >&2
exit 1
