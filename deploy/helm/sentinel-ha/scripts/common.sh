#!/bin/bash
# A running pod gets the scripts of a newer chart but keeps its variables, so newer ones may be unset.
# shellcheck disable=SC2034
config=${CONFIG_DIR:-/config} data=${DATA_DIR:-/data} record=${DATA_DIR:-/data}/last-master
read -ra supervisors <"$config/supervisors"
client=("$(command -v valkey-cli || command -v redis-cli)")
if [ -f /tls/ca.crt ]; then client+=(--tls --cacert /tls/ca.crt --cert /tls/tls.crt --key /tls/tls.key); fi

call() { timeout "${WAIT:-3}" "${client[@]}" -e -h "$1" -p "$2" "${@:3}"; }
own_server() { call "${POD_IP:-$OWN_NAME}" 6379 "$@"; }
sentinel_at() { call "$1" 26379 sentinel "$2" "$MASTER_SET" "${@:3}"; }
# A pod has several names, which share their first label.
short() { if [[ $1 == *[a-z]* ]]; then echo "${1%%.*}"; else echo "$1"; fi; }

# ask SUBCOMMAND [ARGUMENT...]: puts a question about this pod to each supervisor, and sets $replies.
# Fails unless a majority agrees, and then sets $answer, $epoch, $master and a $witness.
ask() {
  local -A votes=()
  replies='' answer=''
  for supervisor in "${supervisors[@]}"; do
    if reply=$(sentinel_at "$supervisor" "$1" "$(short "$OWN_NAME"):6379" "${@:2}" 2>&1); then
      read -rd '' kind number host _ <<<"$reply"
      vote="$kind $number $(short "$host")" && votes[$vote]+=x && count=${#votes[$vote]}
      if ((2 * count > ${#supervisors[@]})); then answer=$kind epoch=$number master=$host witness=$supervisor; fi
    fi
    replies+="$(short "$supervisor"): ${reply//$'\n'/ }"$'\n'
  done
  [ -n "$answer" ]
}

# The same with this pod's record of the master, which reveals supervisors that have lost their state.
ask_role() {
  read -r last_epoch last_master 2>/dev/null <"$record"
  ask "$@" ${last_master:+last "$last_epoch" "$(short "$last_master"):6379"}
}

# A full disk is for the server to report.
save_record() { echo "$epoch $master" >"$record.new" && sync "$record.new" && mv "$record.new" "$record"; }

# launch FILE COMMAND...: passes the file on standard input, so that no password is in the process
# list. It fills in each line's variable, and drops the line if that is empty.
launch() {
  while read -r line; do
    if [[ $line =~ ^([^$]*)\$\{([A-Z0-9_]+)\}(.*) ]]; then
      before=${BASH_REMATCH[1]} name=${BASH_REMATCH[2]} after=${BASH_REMATCH[3]}
      value=${!name//\\/\\\\}
      [ -n "$value" ] || continue
      if [[ $value == *[$'\r\n']* ]]; then
        echo "The password in $name contains a line break. Create its Secret again, with --from-literal." && exit 1
      fi
      # Redis logs a user's line if one of its rules is invalid.
      if [[ $before == *'>' ]] && hash=$(printf %s "${!name}" | sha256sum 2>/dev/null); then before=${before%>}# value=${hash%% *}; fi
      line=$before${value//\"/\\\"}$after
    fi
    lines+=$line$'\n'
  done <"$config/$1"
  exec "${@:2}" <<<"$lines"
}
