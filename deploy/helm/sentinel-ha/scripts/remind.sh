#!/bin/bash
# Restores this pod's record of the master on supervisors that have lost their state. They accept
# it only from a peer, so each gets a hello in the name of the previous one.
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
read -r epoch master <"$record" || exit
agrees() {
  read -r reported <<<"$(sentinel_at "$1" get-master-addr-by-name)"
  [ "$(identity "$reported")" = "$(identity "$master")" ]
}
has_epoch() { [[ $(sentinel_at "$1" master) =~ config-epoch.([0-9]+) ]] && ((BASH_REMATCH[1] >= epoch)); }
if ! agrees "${supervisors[0]}" && [[ $(call "$reported" 6379 role 2>&1) == master* && $1 != --force ]]; then
  echo "$reported runs as the master. To keep it, delete $record in the waiting pods. To restore $master, and discard the newer writes, add --force." && exit 1
fi
if ((${#supervisors[@]} == 1)) && ! agrees "${supervisors[0]}"; then
  echo "A supervisor accepts $master as the master only from another supervisor, and there is only one. Run three, and try again." && exit 1
fi
sender=${supervisors[-1]}
for supervisor in "${supervisors[@]}"; do
  # The first hello only triggers a DNS lookup of the master.
  until agrees "$supervisor" && { [ "$sender" = "$supervisor" ] || has_epoch "$supervisor"; }; do
    ((++tries < 60)) || { echo "$supervisor still does not report $master. Check its log for DNS errors." && exit 1; }
    call "$supervisor" 26379 publish __sentinel__:hello "$sender,26379,$(call "$sender" 26379 sentinel myid),$epoch,$MASTER_SET,$master,6379,$epoch" >/dev/null
    sleep 1
  done
  echo "$supervisor reports $master as the master" && sender=$supervisor
done
