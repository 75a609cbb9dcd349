#!/bin/bash
# join.sh FIRST-POD:PORT QUORUM [OPTION...]: gives shared supervisors this group and its settings.
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
launch join.conf sentinel monitor "$MASTER_SET" "$@" --settings - --wait 10m --yes
