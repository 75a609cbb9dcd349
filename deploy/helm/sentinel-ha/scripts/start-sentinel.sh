#!/bin/bash
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
if [[ $(<"$config/sentinel-pod.conf") == *HELLO_SECRET* ]]; then
  HELLO_SECRET=${HELLO_SECRET//[$'\r\n']/}
  if ((${#HELLO_SECRET} < 16)); then
    echo "WARNING: Hellos are not authenticated, because auth.existingTokenSecret names no Secret with a cluster-secret of at least 16 characters. Any client that may publish on a data pod can move the master." >&2
    HELLO_SECRET=''
  fi
fi
launch sentinel-pod.conf sentinel run --state-dir "$data" "$config/sentinel.conf" -
