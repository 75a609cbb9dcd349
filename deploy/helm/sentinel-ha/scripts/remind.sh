#!/bin/bash
# Restores the master saved by this data pod on supervisors that have lost their state. They accept
# this only from a peer, so each gets a hello message in the name of the previous one.
set -eu
read -ra supervisors <"${CONFIG_DIR:-/config}/supervisors"
record=${DATA_DIR:-/data}/last-master
read -r epoch master <"$record"

ask() { timeout 3 redis-cli -e -h "$1" -p 26379 "${@:2}"; }

read -r reported < <(ask "${supervisors[0]}" sentinel get-master-addr-by-name "$MASTER_SET")
role=$(timeout 3 redis-cli -h "$reported" role 2>/dev/null) || true
if [ "$reported" != "$master" ] && [[ $role == master* ]] && [ "${1:-}" != --force ]; then
  echo "$reported is running as the master. Restoring $master would discard its newer writes." \
    "To keep $reported, delete $record in the waiting pods. To restore $master, add --force." >&2
  exit 1
fi

# Returns 0 if the supervisor reports the master; otherwise sends it a hello as a peer.
remind() {
  local id
  read -r reported < <(ask "$1" sentinel get-master-addr-by-name "$MASTER_SET") || true
  if [ "$reported" = "$master" ]; then return 0; fi
  id=$(ask "$2" sentinel myid) &&
    ask "$1" publish __sentinel__:hello \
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
