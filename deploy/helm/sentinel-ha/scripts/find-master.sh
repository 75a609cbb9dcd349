#!/bin/bash
# Functions with which a data pod learns its role from a majority of the supervisors.
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"

# Prints the configuration epoch, the master's host, and a supervisor that is in the majority.
majority_answer() {
  local supervisor epoch host answer
  local -A votes=()
  for supervisor in "${supervisors[@]}"; do
    read -r epoch < <(ask "$supervisor" master | describe config-epoch) && [[ $epoch == [0-9]* ]] || continue
    read -r host < <(ask "$supervisor" get-master-addr-by-name) && [ -n "$host" ] || continue
    answer="$epoch ${host%%.*}"
    votes[$answer]=$((${votes[$answer]:-0} + 1))
    if ((2 * ${votes[$answer]} > ${#supervisors[@]})); then
      echo "$epoch $host $supervisor"
      return
    fi
  done
  return 1
}

# Sets $master and $witness. Returns 2 if the supervisors' epoch is older than the saved one.
learn_master() {
  local epoch saved_epoch=0 saved_master=
  # shellcheck disable=SC2034
  if ! read -r epoch master witness < <(majority_answer); then
    echo "Waiting for a majority of the supervisors to agree on the master"
    return 1
  fi
  if [ -s "$record" ]; then read -r saved_epoch saved_master <"$record"; fi
  if ((epoch < saved_epoch)) && ! same_pod "$master" "$saved_master"; then
    echo "Not starting: the supervisors have lost their state. They report $master in epoch" \
      "$epoch, but $saved_master was the master in epoch $saved_epoch. Run 'bash /config/remind.sh'" \
      "in the data pod that has the highest epoch in $record."
    return 2
  fi
  if [ "$epoch $master" != "$saved_epoch $saved_master" ]; then
    echo "$epoch $master" >"$record.new" && sync "$record.new" && mv "$record.new" "$record"
  fi
  return 0 # A full disk is for the server to report.
}
