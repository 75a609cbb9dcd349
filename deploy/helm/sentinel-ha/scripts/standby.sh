#!/bin/bash
# standby.sh follow|switchover|promote [OPTION...]: runs "sentinel standby" in a proxy's pod, with both groups' logins.
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
[ -e "$config/own.profile" ] || { echo "This pod has no link. Set standby.source, and run this in a proxy's pod." >&2 && exit 2; }
umask 077
profiles=$(mktemp -d) && trap 'rm -r "$profiles"' EXIT || exit
addresses=$(IFS=, && echo "${supervisors[*]}")
for group in own source; do (SENTINELS=$addresses launch $group.profile cat) >"$profiles/$group" || exit; done
if [ "$1" = switchover ]; then set -- "$@" --source-profile "$profiles/source"; fi
sentinel standby "${1:---help}" "$MASTER_SET" "${@:2}" --profile "$profiles/own"
