#!/bin/bash
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
launch proxy-pod.conf sentinel proxy /dev/stdin
