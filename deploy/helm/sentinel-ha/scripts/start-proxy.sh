#!/bin/bash
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
SENTINELS=${supervisors[*]/%/:26379} launch proxy-pod.conf sentinel proxy /dev/stdin
