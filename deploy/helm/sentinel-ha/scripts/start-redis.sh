#!/bin/bash
# Starts the server in the role that a majority of the supervisors report, and never guesses.
set -eu
# Their last answer, as "epoch host". It reveals when the supervisors have lost their volumes.
record=${DATA_DIR:-/data}/last-master

ask() { timeout 3 redis-cli -e -h "$1" -p 26379 sentinel "$2" "$MASTER_SET"; }

# Prints the configuration epoch and the master's host.
majority_answer() {
  local supervisors supervisor fields address answer
  local -A votes=()
  read -ra supervisors <"${CONFIG_DIR:-/config}/supervisors"
  for supervisor in "${supervisors[@]}"; do
    fields=$(ask "$supervisor" master) && [[ $fields =~ config-epoch.([0-9]+) ]] || continue
    address=$(ask "$supervisor" get-master-addr-by-name) && [ -n "$address" ] || continue
    answer="${BASH_REMATCH[1]} ${address%%$'\n'*}"
    votes[$answer]=$((${votes[$answer]:-0} + 1))
    if ((2 * ${votes[$answer]} > ${#supervisors[@]})); then
      echo "$answer"
      return
    fi
  done
  return 1
}

# Sets $master and saves it. Returns 2 if the supervisors' epoch is older than the saved one.
learn_master() {
  local answer epoch saved_epoch=0 saved_master=
  if ! answer=$(majority_answer); then
    echo "Waiting for a majority of the supervisors to agree on the master"
    return 1
  fi
  read -r epoch master <<<"$answer"
  if [ -s "$record" ]; then read -r saved_epoch saved_master <"$record"; fi
  if ((epoch < saved_epoch)) && [ "$master" != "$saved_master" ]; then
    echo "Not starting: the supervisors have lost their state. They report $master in epoch" \
      "$epoch, but $saved_master was the master in epoch $saved_epoch. Run 'bash /config/remind.sh'" \
      "in the data pod that has the highest epoch in $record."
    return 2
  fi
  if [ "$answer" != "$saved_epoch $saved_master" ]; then
    echo "$answer" >"$record.new" && sync "$record.new" && mv "$record.new" "$record"
  fi
  return 0 # A full disk is for the server to report.
}

until learn_master; do sleep 1; done
# After exec, $$ is the server. While it runs as the master, its saved answer is authoritative.
while sleep 5 && kill -0 $$; do
  learn_master || if [ $? = 2 ] && [[ $(timeout 3 redis-cli -h "$OWN_NAME" role) == master* ]]; then
    bash "${0%/*}/remind.sh" || true
  fi
done >/dev/null 2>&1 &

password=${REDISCLI_AUTH:-}
password=${password//\\/\\\\}
password=${password//\"/\\\"}
lines="replica-announce-ip $OWN_NAME"$'\n'"requirepass \"$password\""$'\n'"masterauth \"$password\""
if [ "$master" != "$OWN_NAME" ]; then lines+=$'\n'"replicaof $master 6379"; fi
exec redis-server /config/redis.conf - <<<"$lines"
