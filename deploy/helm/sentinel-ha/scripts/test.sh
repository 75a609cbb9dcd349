#!/bin/bash
# test.sh [PROXY]: "helm test". Counts on one connection during a switchover, and checks the count.
set -eu
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
key=sentinel-ha:test:$RANDOM$RANDOM

read -r before < <(ask "${supervisors[0]}" get-master-addr-by-name)
if [ $# = 0 ]; then
  # Without a proxy, the switchover disconnects clients by design.
  WAIT=15 ask "${supervisors[0]}" switchover
  exit
fi

coproc writer { "${client[@]}" --no-raw -h "$1" 2>&1; }
(sleep 2 && WAIT=15 ask "${supervisors[0]}" switchover) &
switchover=$!
acknowledged=0 errors=0 pause=0 end=''
while [ -z "$end" ] || ((SECONDS < end)); do
  began=${EPOCHREALTIME/[.,]/}
  echo "incr $key" >&"${writer[1]}"
  reply='(0s)'
  while [[ $reply == \([0-9]*s\) ]]; do # The client prints the duration of a slow reply after it.
    read -r -t 60 reply <&"${writer[0]}" || reply="no reply within 60 s"
  done
  took=$((${EPOCHREALTIME/[.,]/} - began))
  pause=$((took > pause ? took : pause))
  if [[ $reply == '(integer) '* ]]; then
    acknowledged=$((acknowledged + 1))
  elif ((++errors <= 5)); then
    echo "error: $reply"
  fi
  if [ -z "$end" ] && ! kill -0 $switchover 2>/dev/null; then end=$((SECONDS + 3)); fi
  sleep 0.005
done

wait $switchover || { echo "The switchover failed. Run 'sentinel status' in a supervisor's pod." && exit 1; }
read -r after < <(ask "${supervisors[0]}" get-master-addr-by-name)
stored=$(call "$1" 6379 getdel "$key")
echo "master: ${before%%.*} -> ${after%%.*}"
echo "writes: $acknowledged acknowledged, $((acknowledged > stored ? acknowledged - stored : 0)) lost, $errors errors"
echo "longest pause: $((pause / 1000)) ms"
((errors == 0 && stored == acknowledged))
