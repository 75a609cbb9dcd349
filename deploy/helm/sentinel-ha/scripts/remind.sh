#!/bin/bash
# Tells supervisors that have lost their state which master this data pod has noted. They take that
# only from each other, so each is told in the name of the one before it.
set -eu
read -ra supervisors <<<"$SUPERVISORS"
note=${DATA_DIR:-/data}/last-master
read -r epoch master <"$note"

read -r named < <(timeout 3 redis-cli -e -h "${supervisors[0]}" -p 26379 \
  sentinel get-master-addr-by-name "$MASTER_SET")
role=$(timeout 3 redis-cli -h "$named" role 2>/dev/null) || true
if [ "$named" != "$master" ] && [[ $role == master* ]] && [ "${1:-}" != --force ]; then
  echo "$named runs as the master, and would lose what $master lacks. To keep it, remove $note" \
    "in the pods that wait; to go back to $master, add --force" >&2
  exit 1
fi

teller=${supervisors[-1]}
for supervisor in "${supervisors[@]}"; do
  id=$(timeout 3 redis-cli -e -h "$teller" -p 26379 sentinel myid)
  timeout 3 redis-cli -e -h "$supervisor" -p 26379 publish __sentinel__:hello \
    "$teller,26379,$id,$epoch,$MASTER_SET,$master,6379,$epoch" >/dev/null
  echo "$supervisor was told that $master is the master since epoch $epoch"
  teller=$supervisor
done
