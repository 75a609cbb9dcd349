#!/bin/bash
# test.sh [PROXY]: "helm test". Counts on one connection during a switchover, and checks the count.
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
switch_over() { WAIT=15 sentinel_at "${supervisors[0]}" switchover >&2 && : >/tmp/switched; }
# Without a proxy, the switchover disconnects clients by design.
[ $# = 1 ] || { switch_over; exit; }
key=sentinel-ha:test:$RANDOM$RANDOM acknowledged=0 errors=0 pause=0 last=''
requests() {
  (sleep 2 && switch_over && sleep 3) &
  while kill -0 $! 2>/dev/null; do echo "incr $key" && sleep 0.005; done
}
while read -r reply; do
  now=${EPOCHREALTIME/[.,]/} && pause=$((now - ${last:-now} > pause ? now - last : pause)) && last=$now
  if [[ $reply =~ ^[0-9]+$ ]]; then ((++acknowledged)); elif [ -n "$reply" ] && ((++errors <= 5)); then echo "error: $reply"; fi
done < <(requests | timeout 90 "${client[@]}" -h "$1" 2>&1)
[ -e /tmp/switched ] || { echo "The switchover failed. Run 'sentinel status' in a supervisor's pod." && exit 1; }
stored=$(call "$1" 6379 getdel "$key")
echo "writes: $acknowledged acknowledged, $((acknowledged > stored ? acknowledged - stored : 0)) lost, $errors errors"
echo "longest pause: $((pause / 1000)) ms"
((errors == 0 && acknowledged > 0 && stored == acknowledged))
