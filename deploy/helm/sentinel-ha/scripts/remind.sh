#!/bin/bash
# Restores the master saved by this data pod on supervisors that have lost their state. They accept
# this only from a peer, so each gets a hello message in the name of the previous one.
set -eu
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
read -r epoch master <"$record"

read -r reported < <(ask "${supervisors[0]}" get-master-addr-by-name)
role=$(call "$reported" 6379 role 2>/dev/null) || true
if ! same_pod "$reported" "$master" && [[ $role == master* ]] && [ "${1:-}" != --force ]; then
  echo "$reported is running as the master. Restoring $master would discard its newer writes." \
    "To keep $reported, delete $record in the waiting pods. To restore $master, add --force." >&2
  exit 1
fi

# Returns 0 if the supervisor reports the master; otherwise sends it a hello as a peer.
remind() {
  local id
  read -r reported < <(ask "$1" get-master-addr-by-name) || true
  if same_pod "$reported" "$master"; then return 0; fi
  id=$(call "$2" 26379 sentinel myid) &&
    call "$1" 26379 publish __sentinel__:hello \
      "$2,26379,$id,$epoch,$MASTER_SET,$master,6379,$epoch" >/dev/null
  return 1
}

# The first hello only triggers a DNS lookup of the master, which may take a while to succeed.
sender=${supervisors[-1]}
for supervisor in "${supervisors[@]}"; do
  tries=0
  until remind "$supervisor" "$sender"; do
    if ((++tries == 60)); then
      echo "$supervisor still does not report $master as the master. Check its log for DNS errors." >&2
      exit 1
    fi
    sleep 1
  done
  echo "$supervisor reports $master as the master (epoch $epoch)"
  sender=$supervisor
done
