#!/bin/bash
# The readiness probe of a data pod. A disruption budget lets the next pod go once this one is ready.
# shellcheck source=deploy/helm/sentinel-ha/scripts/volume.sh
. "${0%/*}/volume.sh"
# The bundled server's image has no client, so the probe asks whether an empty one may start.
if [[ $server_kind == bundled && -s $waiting ]]; then
  read_files
  if ask_role start-role; then : >"$waiting"; else echo "$replies" >"$waiting.new" && mv "$waiting.new" "$waiting"; fi
  echo "$replies" && exit 1
fi
probe || exit 1
# Only stock servers have a record. They also read a renewed certificate only when told to.
if [ -e "$record" ]; then
  if [ /tls/tls.crt -nt /tmp/reloaded ]; then own_server config set tls-cert-file /tls/tls.crt && : >/tmp/reloaded; fi
  if [[ $answer && ! $group_mode ]] && ((epoch < last_epoch)) && [[ $(own_server role) == master* ]]; then bash "${0%/*}/remind.sh"; fi
fi
if [ "$answer" = master ]; then bash "${0%/*}/scaled-down.sh" "$witness"; fi
[[ $answer =~ master|replica ]] || { echo "$replies" && exit 1; }
