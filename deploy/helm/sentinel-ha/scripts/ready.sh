#!/bin/bash
# The readiness probe of a data pod. A disruption budget lets the next pod go once this one is
# ready, so its master and a majority of the supervisors must be able to use it by then.
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"

info=$(own_server info) || exit 1
if [[ $info =~ [[:space:]]loading:0.*role:master ]]; then
  subcommand=master
elif [[ $info =~ [[:space:]]loading:0.*master_link_status:up ]]; then
  subcommand=replicas
else
  echo "The server is loading its data, or is not connected to its master."
  exit 1
fi

agreeing=0
for supervisor in "${supervisors[@]}"; do
  while read -r host flags run_id; do
    # The run ID shows that the supervisor has reached this very process.
    if same_pod "$host" "$OWN_NAME" && [[ $flags != *s_down* && $flags != *disconnected* && $info == *"run_id:$run_id"* ]]; then
      agreeing=$((agreeing + 1))
      break
    fi
  done < <(ask "$supervisor" "$subcommand" | describe ip flags runid)
  if ((2 * agreeing > ${#supervisors[@]})); then exit 0; fi
done
echo "Only $agreeing of ${#supervisors[@]} supervisors reach this server in its role."
exit 1
