#!/bin/bash
# start-redis.sh [MODULE-DIRECTORY]: starts a stock server in the role that a majority of the supervisors give it.
trap exit TERM # As a container's first process, it would ignore the signal.
# shellcheck source=deploy/helm/sentinel-ha/scripts/volume.sh
. "${0%/*}/volume.sh"
read_files
read_note
read_snapshot
if ((!has_data)); then
  empty=empty && note_start '' ''
  printf -v proposed_id %04x $RANDOM $RANDOM $RANDOM $RANDOM
fi

# After an installation, DNS caches can still have the address of the master's deleted Service. A
# replica would wait a whole repl-timeout for that connection.
reaches_master() {
  [[ $answer == replica && ! $detail ]] || return 0
  WAIT=2 call "$master" 6379 ping &>/dev/null
  (($? != 124 || ++timeouts > 12))
}

echo waiting >"$waiting"
until ask_role start-role waited $SECONDS ${empty:+"$empty"} && [[ $answer =~ master|replica ]] && reaches_master; do
  case $answer in
    failover) sentinel_at "$witness" failover ;;
    outdated)
      [ "$replies" = "${shown:-}" ] || echo "The supervisors have lost their state: $last_master was the master in epoch $last_epoch. Run 'bash /config/remind.sh' in the data pod with the highest epoch in $record."
      ;;
    *) [ "$replies" = "${shown:-}" ] || echo "Waiting for a role from a majority of the supervisors:"$'\n'"$replies" ;;
  esac
  shown=$replies && sleep 1
done
if [ "$answer" = master ]; then
  note_start $((epoch > last_epoch ? epoch : last_epoch)) master
elif [[ $has_data == 1 && $last_master && ! $noted_role ]]; then
  # The record is about to get an epoch that the data do not have yet.
  if [ "$(identity "$last_master")" = "$(identity "$OWN_NAME")" ]; then note_start "$last_epoch" master; else note_start "$last_epoch" replica; fi
fi
if [[ $empty ]]; then save_group_id; fi
save_record
noted_stop='' && save_note
# Without a master, the record is left to the readiness probe, which needs the file.
: >>"$record"

# With appendonly, the server would ignore a snapshot and start empty. It converts one of this name.
if [[ $persistence == aof && $files == "$snapshot" ]]; then
  cat "$snapshot" >"$directory/snapshot.new" && sync "$directory/snapshot.new" && mv "$directory/snapshot.new" "$aof_file" || exit
fi
[ "$answer" = replica ] || master=
read -r start link_host link_port <<<"$detail"
case $start in
  link | unassigned) master='' options=(--replicaof "$link_host" "$link_port") ;;
  stopped) # The supervisors subtract the million when this source may write again.
    echo "This group refuses writes: it is a stopped source, or its volumes do not show whether it was a standby. Give it a role with 'sentinel standby promote' or 'follow'."
    while read -r name value _; do
      case $name in min-replicas-to-write) least=$value ;; min-replicas-max-lag) lag=$value ;; esac
    done <"$config/redis.conf"
    options=(--min-replicas-to-write $((1000000 + ${least:-0})))
    if [ "$lag" = 0 ]; then options+=(--min-replicas-max-lag 10); fi
    ;;
esac
# Redis has no directive for its zone, which the probe reports instead.
server=$(command -v valkey-server) || { server=redis-server && unset ZONE; }
# For 'sentinel restore --before'. Redis 6 lacks the directive, and the operator's own line wins.
if [[ $persistence == aof && $(<"$config/redis.conf") != *aof-timestamp-enabled* && $("$server" --version) != *' v='[56].* ]]; then
  options+=(--aof-timestamp-enabled yes)
fi
# The image of Redis 8 loads its modules in the entrypoint, which this script replaces.
for module in ${1:+"$1"/*.so}; do if [ -s "$module" ]; then options+=(--loadmodule "$module"); fi; done
: >"$waiting"
: >"$chosen"
MASTER=$master launch redis-pod.conf "$server" "$config/redis.conf" "${options[@]}" -
