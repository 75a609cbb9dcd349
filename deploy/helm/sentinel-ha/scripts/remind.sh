#!/bin/bash
# Tells supervisors that have lost their state which master this data pod has noted. They take that
# only from each other, so each is told in the name of the one before it.
set -eu
read -ra supervisors <"${CONFIG_DIR:-/config}/supervisors"
note=${DATA_DIR:-/data}/last-master
read -r epoch master <"$note"

ask() { timeout 3 redis-cli -e -h "$1" -p 26379 "${@:2}"; }

read -r named < <(ask "${supervisors[0]}" sentinel get-master-addr-by-name "$MASTER_SET")
role=$(timeout 3 redis-cli -h "$named" role 2>/dev/null) || true
if [ "$named" != "$master" ] && [[ $role == master* ]] && [ "${1:-}" != --force ]; then
  echo "$named runs as the master, and would lose what $master lacks. To keep it, remove $note" \
    "in the pods that wait; to go back to $master, add --force" >&2
  exit 1
fi

# Ends with 0 if the supervisor names the master; else tells it in the name of another one.
remind() {
  local id
  read -r named < <(ask "$1" sentinel get-master-addr-by-name "$MASTER_SET") || true
  if [ "$named" = "$master" ]; then return 0; fi
  id=$(ask "$2" sentinel myid) &&
    ask "$1" publish __sentinel__:hello \
      "$2,26379,$id,$epoch,$MASTER_SET,$master,6379,$epoch" >/dev/null
  return 1
}

# The first hello only has them look the master's name up, which DNS may take a while to know.
teller=${supervisors[-1]}
for supervisor in "${supervisors[@]}"; do
  tries=0
  until remind "$supervisor" "$teller"; do
    if ((++tries == 60)); then
      echo "$supervisor still does not name $master: its log tells whether it can look that up" >&2
      exit 1
    fi
    sleep 1
  done
  echo "$supervisor names $master, the master since epoch $epoch"
  teller=$supervisor
done
