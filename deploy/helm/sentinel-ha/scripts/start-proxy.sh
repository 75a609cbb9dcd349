#!/bin/bash
# Pass the password on standard input, so that it does not appear in the process list.
set -eu
config=${CONFIG_DIR:-/config}
read -ra supervisors <"$config/supervisors"
password=${REDISCLI_AUTH:-}
password=${password//\\/\\\\}
password=${password//\"/\\\"}
exec sentinel proxy /dev/stdin <<END
sentinels ${supervisors[*]/%/:26379}
sentinel-pass "$password"
masterauth "$password"
include "$config/proxy.conf"
END
