#!/bin/bash
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
launch sentinel-pod.conf sentinel run --state-dir "$data" "$config/sentinel.conf" -
