#!/bin/bash
# standby.sh follow|switchover|promote [OPTION...]: runs "sentinel standby" in a proxy's pod, with both groups' logins.
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
[ -e "$config/source.profile" ] || { echo "This pod has no link. Set standby.enabled, and run this in a proxy's pod." >&2 && exit 2; }
SENTINEL_ADDRESS=$(IFS=, && echo "${supervisors[*]}")
export SENTINEL_ADDRESS MASTER_PASSWORD=$ADMIN_PASSWORD REDISCLI_AUTH=${SENTINEL_PASSWORD-$ADMIN_PASSWORD}
command=(sentinel standby "${1:---help}" "$MASTER_SET" "${@:2}" "${client[@]:1}")
if [ "$1" = switchover ]; then exec "${command[@]}" --source-profile <(launch source.profile cat); fi
exec "${command[@]}"
