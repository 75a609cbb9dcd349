#!/bin/bash
# Pass the password on standard input, so that it does not appear in the process list.
set -eu
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
password=$(quoted_password)
exec sentinel proxy /dev/stdin <<END
sentinels ${supervisors[*]/%/:26379}
sentinel-pass $password
masterauth $password
${ZONE:+zone $ZONE}
include "$config/proxy.conf"
END
