#!/bin/bash
# Starts in the role that a majority of the supervisors gives this pod, and never guesses.
set -eu
read -ra supervisors <<<"$SUPERVISORS"

named_by_majority() {
  local supervisor host
  local -A votes=()
  for supervisor in "${supervisors[@]}"; do
    read -r host < <(timeout 3 redis-cli -e -h "$supervisor" -p 26379 \
      sentinel get-master-addr-by-name "$MASTER_SET") && [ -n "$host" ] || continue
    votes[$host]=$((${votes[$host]:-0} + 1))
    if ((2 * ${votes[$host]} > ${#supervisors[@]})); then
      echo "$host"
      return
    fi
  done
  return 1
}

until master=$(named_by_majority); do
  echo "waiting for a majority of the supervisors to name the master"
  sleep 1
done

password=${REDISCLI_AUTH:-}
password=${password//\\/\\\\}
password=${password//\"/\\\"}
lines="replica-announce-ip $OWN_NAME"$'\n'"requirepass \"$password\""$'\n'"masterauth \"$password\""
if [ "$master" != "$OWN_NAME" ]; then lines+=$'\n'"replicaof $master 6379"; fi
exec redis-server /config/redis.conf - <<<"$lines"
