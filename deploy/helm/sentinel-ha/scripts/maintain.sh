#!/bin/bash
# maintain.sh PID: runs beside the stock server with this process ID, until that ends.
# shellcheck source=deploy/helm/sentinel-ha/scripts/find-master.sh
. "${0%/*}/find-master.sh"

# While the server runs as the master, its saved answer is authoritative.
record_master() {
  learn_master
  if [ $? = 2 ] && [[ $(own_server role) == master* ]]; then bash "${0%/*}/remind.sh"; fi
}

# The server reads a renewed certificate only when it is told to.
certificate=$(cat /tls/tls.crt)
reload_certificate() {
  local current
  current=$(cat /tls/tls.crt)
  if [ "$current" != "$certificate" ] && own_server config set tls-cert-file /tls/tls.crt; then
    certificate=$current
  fi
}

# Redis does not report a zone, so each pod adds its own to the supervisors' list. If two do so at
# once, the one that was overwritten repeats it later.
register_zone() {
  local supervisor entry entries kept own=$OWN_NAME:6379=$ZONE
  for supervisor in "${supervisors[@]}"; do
    [[ $(call "$supervisor" 26379 sentinel status) =~ \"node-zones\"\ ?:\ ?\"([^\"]*)\" ]] || continue
    IFS=, read -ra entries <<<"${BASH_REMATCH[1]}"
    kept=$own
    for entry in "${entries[@]}"; do
      if [ "$entry" = "$own" ]; then continue 2; fi
      if [[ $entry != "$OWN_NAME":* ]]; then kept+=,$entry; fi
    done
    ask "$supervisor" set node-zones "$kept"
  done
}

round=0
while sleep 5 && kill -0 "$1"; do
  record_master
  reload_certificate
  if [ -n "${ZONE:-}" ] && [[ ${client[0]} != *valkey* ]] && ((round < 3 || round % 60 == 0)); then register_zone; fi
  round=$((round + 1))
done
