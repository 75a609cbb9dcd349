#!/bin/bash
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

# question SUPERVISOR SUBCOMMAND [ARGUMENT...]: sets $reply. It passes on any $report of a volume, and its $position.
question() {
  reply=$(sentinel_at "$1" "$2" "$(identity "$OWN_NAME"):6379" "${@:3}" ${report:+"${position[@]}" volume "$report"} 2>&1)
}

# ask SUBCOMMAND [ARGUMENT...]: puts a question about this pod to each supervisor, and sets $replies.
# Fails unless a majority agrees, and then sets $answer, $epoch, $master, $detail, $group_mode, $group_id and a $witness.
ask() {
  local -A votes=() ids=()
  local replicas=0 roleless=''
  replies='' answer='' group_mode='' group_id=''
  for supervisor in "${supervisors[@]}"; do
    if question "$supervisor" "$@"; then
      read -rd '' kind number host port extra their_mode their_id _ <<<"$reply"
      if [[ $extra == *@* ]]; then their_id=$their_mode their_mode=$extra extra=''; fi
      # A standby's head is the master, and is told the address of its link instead.
      if [ "$extra" = link ]; then extra="link $host $port" host=$OWN_NAME; fi
      # A start without a role is safe in any epoch, and names no master.
      if [ "$extra" = unassigned ]; then extra="unassigned $host $port" host='' number=0; fi
      if [[ $host ]] && ! is_own_pod "$host"; then
        replies+="${supervisor%%.*}: $MASTER_SET is another group, whose master is $host. Install this one with another sentinel.masterSet."$'\n'
        continue
      fi
      if [[ $their_mode ]] && ((${their_mode#*@} >= ${group_mode#*@} + 0)); then group_mode=$their_mode; fi
      vote="$kind $number $(identity "$host") $extra" && votes[$vote]+=x && count=${#votes[$vote]}
      ids[$vote]=${their_id:-${ids[$vote]}}
      if [ "$kind" = replica ]; then ((++replicas)); fi
      if [[ $extra == unassigned* ]]; then roleless=$vote; fi
      if ((2 * count > ${#supervisors[@]})); then answer=$kind epoch=$number master=$host detail=$extra group_id=${ids[$vote]} witness=$supervisor; fi
    fi
    replies+="${supervisor%%.*}: ${reply//$'\n'/ }"$'\n'
  done
  # Supervisors that disagree on whether a replica may sync decide that once it runs.
  if [[ ! $answer && $roleless ]] && ((2 * replicas > ${#supervisors[@]})); then
    answer=replica epoch=0 master='' detail="unassigned${roleless#*unassigned}" group_id=${ids[$roleless]}
  fi
  [ -n "$answer" ]
}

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
