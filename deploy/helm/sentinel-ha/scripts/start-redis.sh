#!/bin/bash
# start-redis.sh [MODULE-DIRECTORY]: starts a stock server in the role that a majority of the supervisors give it.
trap exit TERM # A first process, as in the pods of earlier charts, would ignore it.
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
# Only files that the server keeps up to date count. Any replica has the snapshot of its last full sync.
case $(<"$config/persistence") in
  aof) files=$(compgen -G "$data/appendonly*" || compgen -G "$data/dump.rdb") ;;
  rdb) files=$(compgen -G "$data/*.rdb") ;;
esac
[ -n "${files:-}" ] || empty=empty
echo waiting >"${TMPDIR:-/tmp}/start"
until ask_role start-role waited $SECONDS ${empty:+"$empty"} && [[ $answer =~ master|replica ]]; do
  case $answer in
    failover) sentinel_at "$witness" failover ;;
    outdated)
      [ "$replies" = "${shown:-}" ] || echo "The supervisors have lost their state: $last_master was the master in epoch $last_epoch. Run 'bash /config/remind.sh' in the data pod with the highest epoch in $record."
      # That is usual for a group that is installed again. The delay lets pod 0 start if it was a later master.
      if [[ $SHARED_SUPERVISORS && $last_master == "$OWN_NAME" && $files ]] && ((++outdated % 11 == 0)); then bash "${0%/*}/remind.sh"; fi
      ;;
    *) [ "$replies" = "${shown:-}" ] || echo "Waiting for a role from a majority of the supervisors:"$'\n'"$replies" ;;
  esac
  shown=$replies && sleep 1
done
# Without a master, the record is left to the readiness probe, which needs the file.
if [[ $master ]]; then save_record; else : >>"$record"; fi

# With appendonly, the server would ignore a snapshot and start empty. It converts one of this name.
if [[ $(<"$config/persistence") == aof && $files == */dump.rdb ]]; then
  cat "$data/dump.rdb" >"$data/snapshot.new" && sync "$data/snapshot.new" && mv "$data/snapshot.new" "$data/appendonly.aof" || exit
fi
[ "$answer" = replica ] || master=
read -r state link_host link_port <<<"$detail"
case $state in
  link | unassigned) master='' options=(--replicaof "$link_host" "$link_port") ;;
  stopped) # The supervisors subtract the million when this source may write again.
    while read -r name value _; do
      case $name in min-replicas-to-write) least=$value ;; min-replicas-max-lag) lag=$value ;; esac
    done <"$config/redis.conf"
    options=(--min-replicas-to-write $((1000000 + ${least:-0})))
    if [ "$lag" = 0 ]; then options+=(--min-replicas-max-lag 10); fi
    ;;
esac
# Redis has no directive for its zone, which the probe reports instead.
server=$(command -v valkey-server) || { server=redis-server && unset ZONE; }
# The image of Redis 8 loads its modules in the entrypoint, which this script replaces.
for module in ${1:+"$1"/*.so}; do if [ -s "$module" ]; then options+=(--loadmodule "$module"); fi; done
: >"${TMPDIR:-/tmp}/start"
MASTER=$master launch redis-pod.conf "$server" "$config/redis.conf" "${options[@]}" -
