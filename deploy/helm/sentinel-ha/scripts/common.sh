#!/bin/bash
# Functions for the other scripts. A running pod gets the scripts of a newer chart, but keeps its
# variables, so each variable that a later chart added needs a default.
# shellcheck disable=SC2034
config=${CONFIG_DIR:-/config}
data=${DATA_DIR:-/data}
# The supervisors' last answer, as "epoch host". It reveals when they have lost their volumes.
record=$data/last-master
read -ra supervisors <"$config/supervisors"

client=("$(command -v valkey-cli || command -v redis-cli || true)")
if [ -f /tls/ca.crt ]; then client+=(--tls --cacert /tls/ca.crt --cert /tls/tls.crt --key /tls/tls.key); fi

# call HOST PORT COMMAND...: fails after an error reply, or after WAIT seconds.
call() { timeout "${WAIT:-3}" "${client[@]}" -e -h "$1" -p "$2" "${@:3}"; }

# ask SUPERVISOR SUBCOMMAND [ARGUMENT...]: a SENTINEL subcommand about the master.
ask() { call "$1" 26379 sentinel "$2" "$MASTER_SET" "${@:3}"; }

own_server() { call "${POD_IP:-$OWN_NAME}" 6379 "$@"; }

# Earlier charts named a pod under the headless Service, so only the first label counts.
same_pod() { [ "$1" = "$2" ] || [[ $1 == [a-z]* && ${1%%.*} == "${2%%.*}" ]]; }

# describe FIELD...: reads the reply to SENTINEL MASTER or REPLICAS, and prints a line for each node.
describe() {
  local key value field
  local -A node=()
  print_node() {
    if ((${#node[@]} > 0)); then
      for field in "$@"; do printf '%s ' "${node[$field]:--}"; done
      echo
    fi
  }
  while read -r key && read -r value; do
    if [ "$key" = name ]; then
      print_node "$@"
      node=()
    fi
    node[$key]=$value
  done
  print_node "$@"
}

# Prints the password as a quoted argument of a configuration line.
quoted_password() {
  local password=${REDISCLI_AUTH:-}
  if [[ $password == *[$'\r\n']* ]]; then
    echo "The password contains a line break, probably at its end. Create the Secret again with" \
      "--from-literal, or from a file that was written with 'echo -n'." >&2
    return 1
  fi
  password=${password//\\/\\\\}
  echo "\"${password//\"/\\\"}\""
}
