#!/bin/bash
# Starts the server in the role that a majority of the supervisors report, and never guesses.
set -eu
# Their last answer, as "epoch host". It reveals when the supervisors have lost their volumes.
note=${DATA_DIR:-/data}/last-master

ask() { timeout 3 redis-cli -e -h "$1" -p 26379 sentinel "$2" "$MASTER_SET"; }

# Prints the configuration epoch and the master's host.
named_by_majority() {
  local supervisors supervisor fields address said
  local -A votes=()
  read -ra supervisors <"${CONFIG_DIR:-/config}/supervisors"
  for supervisor in "${supervisors[@]}"; do
    fields=$(ask "$supervisor" master) && [[ $fields =~ config-epoch.([0-9]+) ]] || continue
    address=$(ask "$supervisor" get-master-addr-by-name) && [ -n "$address" ] || continue
    said="${BASH_REMATCH[1]} ${address%%$'\n'*}"
    votes[$said]=$((${votes[$said]:-0} + 1))
    if ((2 * ${votes[$said]} > ${#supervisors[@]})); then
      echo "$said"
      return
    fi
  done
  return 1
}

# Sets $master and saves it. Returns 2 if the supervisors' epoch is older than the saved one.
learn_master() {
  local said epoch noted_epoch=0 noted_master=
  if ! said=$(named_by_majority); then
    echo "waiting for a majority of the supervisors to name the master"
    return 1
  fi
  read -r epoch master <<<"$said"
  if [ -s "$note" ]; then read -r noted_epoch noted_master <"$note"; fi
  if ((epoch < noted_epoch)) && [ "$master" != "$noted_master" ]; then
    echo "waiting: the supervisors name $master of epoch $epoch, but $noted_master was the master" \
      "in epoch $noted_epoch, so they have lost their state. Run /config/remind.sh with bash" \
      "in the data pod that has the highest epoch in $note"
    return 2
  fi
  if [ "$said" != "$noted_epoch $noted_master" ]; then
    echo "$said" >"$note.new" && sync "$note.new" && mv "$note.new" "$note"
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
