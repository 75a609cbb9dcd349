#!/bin/bash
# The preStop hook of a data pod: a master switches over first, so that no write is lost.
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"

# The server's own role decides, because a supervisor that has just started may be outdated.
is_done() { [[ $(own_server role 2>&1) =~ ^slave|Connection.refused ]]; }

# Retry, because a replica may be about to return. The pod has 90 seconds.
while ((SECONDS < 60)); do
  answered=
  for supervisor in "${supervisors[@]}"; do
    if is_done; then exit 0; fi
    read -r master < <(ask "$supervisor" get-master-addr-by-name) || continue
    answered=yes
    if same_pod "$master" "$OWN_NAME" && WAIT=12 ask "$supervisor" switchover; then exit 0; fi
  done
  if ! [[ $answered && $(own_server info replication) =~ connected_slaves:[1-9] ]]; then break; fi
  sleep 1
done
is_done && exit 0
echo "Stopping without a switchover: no supervisor accepted the request. If this pod is the master," \
  "a failover follows. Check the replicas and the password with 'sentinel status'." >&2
exit 1
