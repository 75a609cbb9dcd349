#!/bin/bash
# A running pod of chart 1.2.0 gets these scripts but keeps its variables and volumes.
# shellcheck disable=SC2034
config=${CONFIG_DIR:-/config} data=${DATA_DIR:-/data} record=${DATA_DIR:-/data}/last-master
if [ -e "$config/supervisors" ]; then list=$config/supervisors; else list=/supervisors/supervisors; fi
read -ra supervisors <"$list"
client=("$(command -v valkey-cli || command -v redis-cli)")
if [ -f /tls/ca.crt ]; then client+=(--tls --cacert /tls/ca.crt --cert /tls/tls.crt --key /tls/tls.key); fi

call() {
  if [[ $SHARED_SUPERVISORS && $2 == 26379 ]]; then local -x REDISCLI_AUTH=$SENTINEL_PASSWORD; fi
  timeout "${WAIT:-3}" "${client[@]}" -e -h "$1" -p "$2" "${@:3}"
}
own_server() { call "${POD_IP:-$OWN_NAME}" 6379 "$@"; }
sentinel_at() { call "$1" 26379 sentinel "$2" "$MASTER_SET" "${@:3}"; }
# A pod has several names, which share their first label. To shared supervisors it has only one, whose
# first label can recur in another namespace.
identity() { if [[ $1 == *[a-z]* && ! $SHARED_SUPERVISORS ]]; then echo "${1%%.*}"; else echo "$1"; fi; }
is_own_pod() { [[ ! $SHARED_SUPERVISORS || $1 == "${POD%-*}"-+([0-9])."${OWN_NAME#*.}" ]]; }

# ask SUBCOMMAND [ARGUMENT...]: puts a question about this pod to each supervisor, and sets $replies.
# Fails unless a majority agrees, and then sets $answer, $epoch, $master, $detail and a $witness.
ask() {
  local -A votes=()
  replies='' answer=''
  for supervisor in "${supervisors[@]}"; do
    if reply=$(sentinel_at "$supervisor" "$1" "$(identity "$OWN_NAME"):6379" "${@:2}" 2>&1); then
      read -rd '' kind number host port extra _ <<<"$reply"
      # A standby's head is the master, and is told the address of its link instead.
      if [ "$extra" = link ]; then extra="link $host $port" host=$OWN_NAME; fi
      # A start without a role is safe in any epoch, and names no master.
      if [ "$extra" = unassigned ]; then extra="unassigned $host $port" host='' number=0; fi
      if [[ $host ]] && ! is_own_pod "$host"; then
        replies+="${supervisor%%.*}: $MASTER_SET is another group, whose master is $host. Install this one with another sentinel.masterSet."$'\n'
        continue
      fi
      vote="$kind $number $(identity "$host") $extra" && votes[$vote]+=x && count=${#votes[$vote]}
      if ((2 * count > ${#supervisors[@]})); then answer=$kind epoch=$number master=$host detail=$extra witness=$supervisor; fi
    fi
    replies+="${supervisor%%.*}: ${reply//$'\n'/ }"$'\n'
  done
  [ -n "$answer" ]
}

# The same with this pod's record of the master, which reveals supervisors that have lost their state.
ask_role() {
  read -r last_epoch last_master 2>/dev/null <"$record"
  ask "$@" ${last_master:+last "$last_epoch" "$(identity "$last_master"):6379"}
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
