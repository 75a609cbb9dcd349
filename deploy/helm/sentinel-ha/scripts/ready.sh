#!/bin/bash
# The readiness probe of a data pod. A disruption budget lets the next pod go once this one is ready.
# shellcheck source=deploy/helm/sentinel-ha/scripts/common.sh
. "${0%/*}/common.sh"
[[ $(own_server info server) =~ run_id:([0-9a-f]+) ]] || exit 1
ask_role is-ready "${BASH_REMATCH[1]}" ${ZONE:+zone "$ZONE"}
# Only stock servers have a record. They also read a renewed certificate only when told to.
if [ -e "$record" ]; then
  if [ /tls/tls.crt -nt /tmp/reloaded ]; then own_server config set tls-cert-file /tls/tls.crt && : >/tmp/reloaded; fi
  if [[ $answer == outdated && $(own_server role) == master* ]]; then bash "${0%/*}/remind.sh"; fi
  if [[ $answer =~ master|replica && "$epoch $master" != "$last_epoch $last_master" ]]; then save_record; fi
fi
[[ $answer =~ master|replica ]] || { echo "$replies" && exit 1; }
