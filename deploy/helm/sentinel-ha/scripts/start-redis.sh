#!/bin/bash
# Starts the server in the role that a majority of the supervisors report, and never guesses.
set -eu
trap exit TERM # The first process of a container would otherwise ignore it.
# shellcheck source=deploy/helm/sentinel-ha/scripts/find-master.sh
. "${0%/*}/find-master.sh"
password=$(quoted_password)
server=$(command -v valkey-server || command -v redis-server)

has_files() { compgen -G "$data/*.rdb" >/dev/null || compgen -G "$data/appendonly*" >/dev/null; }

# Whether this pod may go on as the master. Its files may lack writes, and its replicas would copy
# them at once, so a replica that has more must take over instead.
may_resume() {
  local flags priority link_down known=0 running=0 synced=0
  while read -r flags priority link_down; do
    ((priority > 0)) || continue
    known=$((known + 1))
    [[ $flags != *s_down* && $flags != *disconnected* ]] || continue
    running=$((running + 1))
    if ((link_down >= 0)); then synced=$((synced + 1)); fi
  done < <(ask "$witness" replicas | describe flags slave-priority master-link-down-time)

  if ! has_files && ((known > 0)); then
    # The supervisors would wait for this master's data, until max-failover-delay.
    if ((running == known)); then ask "$witness" failover >/dev/null || true; fi
    echo "This pod was the master, but has lost its data. Waiting for a replica to take over." \
      "If none can, run 'sentinel remove-replica' for each, and it starts empty."
    return 1
  fi
  # A pause of failovers, or a replica that is not eligible, must not keep the master down for good.
  if ((synced > 0 && SECONDS < 30)); then
    echo "This pod was the master. Waiting for a replica to take over, since it may have later writes."
    return 1
  fi
}

until learn_master && { ! same_pod "$master" "$OWN_NAME" || may_resume; }; do sleep 1; done

lines=("replica-announce-ip $OWN_NAME" "requirepass $password" "masterauth $password")
if ! same_pod "$master" "$OWN_NAME"; then lines+=("replicaof $master 6379"); fi
if [ -n "${ZONE:-}" ] && [[ $server == *valkey* ]]; then lines+=("availability-zone $ZONE"); fi

# With appendonly, the server would ignore a snapshot and start empty. It converts one of this name.
append_only=
while read -r directive value _; do
  if [ "${directive,,}" = appendonly ]; then append_only=${value,,}; fi
done <"$config/redis.conf"
if [[ $append_only == *yes* ]] && [ -e "$data/dump.rdb" ] && ! compgen -G "$data/appendonly*" >/dev/null; then
  cat "$data/dump.rdb" >"$data/snapshot.new" && sync "$data/snapshot.new" && mv "$data/snapshot.new" "$data/appendonly.aof"
fi

bash "${0%/*}/maintain.sh" $$ >/dev/null 2>&1 &
exec "$server" "$config/redis.conf" - < <(printf '%s\n' "${lines[@]}")
