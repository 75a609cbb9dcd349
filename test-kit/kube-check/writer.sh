# shellcheck shell=bash disable=SC2034,SC2154
# Part of bin/kube-check: writes during a scenario, and counts what is lost.

# write_numbers HOST KEY FILE: appends 1, 2, 3... to a list as long as the file exists, and logs the
# time, the number and the reply of each. It never repeats a write.
write_numbers() {
  local number=0 reply
  trap '' PIPE
  while [ -e "$3" ]; do
    if exec 3<>"/dev/tcp/$1/6379" && printf 'AUTH secret\r\n' >&3 && read -r -t 20 reply <&3 && [[ $reply == +OK* ]]; then
      while [ -e "$3" ]; do
        printf 'RPUSH %s %d\r\n' "$2" $((++number)) >&3 && read -r -t 20 reply <&3 || reply=closed
        echo "$EPOCHREALTIME $number ${reply%$'\r'}"
        if [ "$reply" = closed ]; then break; fi
        sleep 0.02
      done
    fi
    sleep 0.1
  done
}

# under_writes KIND COMMAND...: KIND is "planned" if clients must see no error, otherwise "failure".
under_writes() {
  local key=$scenario-$((++writers)) writer
  local log=$KUBE_STATE/$run.$level-$key.writes
  touch "$log.running"
  # A connect timeout of 3 s, in the writer's own network: a Service can lead to a pod that is gone.
  bin/kube-up run sysctl -qw net.ipv4.tcp_syn_retries=1
  bin/kube-up run bash -c "$(declare -f write_numbers); write_numbers \"\$@\"" writer \
    "$name-proxy.$namespace" "$key" "$log.running" >"$log" 2>/dev/null &
  writer=$!
  sleep 3
  "${@:2}" && await_pods || return 1
  sleep 3
  rm "$log.running"
  wait $writer
  client proxy lrange "$key" 0 -1 >"$log.stored"
  # A failure may cost a guarded group its last writes, but never the data from before it.
  awk -v title="$level $scenario, $name in $namespace" -v kind="$1" -v level="$level" '
    FILENAME ~ /stored$/ { if (stored[$1]++) doubled++; next }
    { isAcknowledged = $3 ~ /^:/ }
    isAcknowledged { acknowledged++; if (!stored[$2]) lost++; if (last && $1 - last > pause) pause = $1 - last; last = $1 }
    $3 == "closed" { reconnects++ }
    $3 ~ /^-/ { errors++ }
    END {
      mayLose = kind == "failure" && level == "guarded"
      ok = isAcknowledged && stored[1] && !doubled && (mayLose || !lost) && (kind == "failure" || !errors)
      printf "%s %s: %d acknowledged, %d lost, %d doubled, %d errors, %d reconnects, longest pause %.1f s\n",
        ok ? "ok    " : "FAILED", title, acknowledged, lost, doubled, errors, reconnects, pause
      exit !ok
    }' "$log.stored" "$log" >&4
}
