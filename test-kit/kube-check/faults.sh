# shellcheck shell=bash disable=SC2034,SC2154
# Part of bin/kube-check: the scenarios that run on one release.

# Fails if a process that has ended stays in a data pod.
age_pods() {
  local n
  for n in 0 1 2; do
    kube exec cache-redis-$n --container "$prober" -- bash -c '
      for ((i = 0; i < $0; i++)); do bash /config/ready.sh; done
      for ((i = 0; i < 288; i++)); do (for ((j = 0; j < 100; j++)); do sleep 0 & done); done
      sleep 1
      for file in /proc/[0-9]*/stat; do read -r _ _ state _ <"$file"; [ "$state" != Z ] || ((++zombies)); done
      echo "${zombies:-0} zombies" && ((zombies < 5))' "${PROBES:-50}" || return
  done
}

drain() {
  local node
  for node in node1 node2 node3; do
    kube drain $node --ignore-daemonsets --delete-emptydir-data --force --timeout 10m && kube uncordon $node || return 1
  done
}

rollout() { kube rollout restart statefulset/cache-sentinel statefulset/cache-redis deployment/cache-proxy; }

image() { helm upgrade cache "$chart" --reuse-values --set image.tag=next,sentinel.image.tag=next; }

# From the node, because the first process of a container ignores a SIGKILL from inside.
signal_server() {
  local id
  id=$(kube get pod "$1" --output 'jsonpath={.status.containerStatuses[?(@.name=="redis")].containerID}')
  bin/kube-up on "$(node_of "$1")" ctr --namespace k8s.io tasks kill --signal "$2" "${id#*//}"
}

kill_server() { signal_server "$1" KILL && sleep 10; }
kill_master() { kill_server "$(master)"; }

# The user has its password and its limits on the next master too, and can look that master up.
user() {
  local before login=(bin/kube-up run env 'REDISCLI_AUTH=a "b" \c $d' redis-cli --user orders)
  before=$(master)
  [ "$("${login[@]}" -h "cache-proxy.$namespace" set orders:1 paid)" = OK ] && kill_master && await_pods &&
    [[ $(master) != "$before" && $("${login[@]}" -h "cache-proxy.$namespace" get orders:1) == paid ]] &&
    [[ $("${login[@]}" -h "cache-proxy.$namespace" get other) == NOPERM* ]] &&
    [[ $("${login[@]}" -h "cache-sentinel.$namespace" -p 26379 sentinel get-master-addr-by-name mymaster) == "$(master)".* ]] &&
    [[ $(client "$(master | cut -d- -f2-)" client list) == *user=replication* ]]
}

# job NAME CRONJOB CONDITION: prints the job's log.
job() {
  kube create job "$1" --from "cronjob/cache-$2" >&2 && kube wait "job/$1" --for "condition=$3" --timeout 3m >&2 &&
    kube logs "job/$1"
}

create_backup_volume() {
  kube create --filename - <<<'{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "backups"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}'
}

save_version() { client proxy set version "$1" && job "backup-$1" backup Complete; }
restores_version() { job "$2" restore Complete && [ "$(client proxy get version)" = "$1" ]; }

# Takes three backups, of which two are kept, and restores the older and then the newer one.
backup() {
  local n kept
  create_backup_volume || return
  for n in 1 2 3; do save_version $n || return; done
  client proxy mset version 4 unsaved yes
  mapfile -t kept < <(job list restore Failed | grep -oE '[0-9]{8}-[0-9]{6}')
  [ ${#kept[@]} = 2 ] && job "restore-${kept[0]}" restore Complete &&
    [ "$(client proxy mget version unsaved | xargs)" = 2 ] && restores_version 3 restore-latest &&
    kube delete jobs --all --cascade=foreground && passed "kept ${kept[*]}, and restored each"
}

power() {
  local node
  node=$(node_of "$(master)")
  bin/kube-up stop-node "${node#node}" && sleep 60 && bin/kube-up start-node "${node#node}" && sleep 15
}

# kubectl's own wait can miss the end of a pod whose successor has the same name.
delete_pods() { kube delete pods --all --grace-period 1 --wait=false && sleep 15; }

# Failovers are paused, so that the master is still the master when it loses its volume.
lose_volume() {
  local pod others
  pod=$(master)
  # Volumes are local here, so its new one must not be on a node that another pod needs.
  others=("--selector" "kubernetes.io/hostname!=$(node_of "$pod")")
  kube exec cache-sentinel-0 -- sentinel pause mymaster --for 5m &&
    kube scale statefulset/cache-redis --replicas 0 &&
    kube delete pods --selector app.kubernetes.io/component=redis --grace-period 1 &&
    kube delete pvc "data-$pod" &&
    kube exec cache-sentinel-0 -- sentinel resume mymaster &&
    kube cordon "${others[@]}" &&
    kube scale statefulset/cache-redis --replicas 3 && sleep 5 &&
    kube uncordon "${others[@]}" || return
  [ "$level" != stock-lossless ] || eventually follows_advice "$pod"
}

# Lossless replicas that were stopped under writes may need an operator's choice.
follows_advice() {
  local advice='do not show which.* exec ([a-z0-9-]+) -- '
  kube wait pod "$1" --for condition=Ready --timeout 5s ||
    { [[ $(kube logs "$1" --tail 5) =~ $advice ]] && kube exec "${BASH_REMATCH[1]}" -- bash /config/take-over.sh; }
}

claim_of() { kube get pvc "data-$1" --output 'jsonpath={.metadata.uid}'; }

# A pod that was created while its old claim was still terminating gets no new one.
has_new_claim() {
  local claim
  claim=$(claim_of "$1") || { kube delete pod "$1" --wait=false; return 1; }
  [ "$claim" != "$2" ]
}

# Deletes the running master's pod with its volume. The server is frozen first, so that its stop
# hook cannot hand over.
wipe_master() {
  local pod claim
  pod=$(master) && claim=$(claim_of "$pod") && kube delete pvc "data-$pod" --wait=false &&
    signal_server "$pod" STOP && kube delete pod "$pod" --grace-period 1 --wait=false &&
    eventually has_new_claim "$pod" "$claim" && await_pods && [ "$(master)" != "$pod" ]
}

switchover() {
  local output status=ok
  output=$(helm test cache --logs 2>&1) || status=FAILED
  echo "$output"
  printf '%-6s %s %s: %s\n' $status "$level" "$scenario" "$(grep -E '^(writes|longest)' <<<"$output" | paste -sd,)" >&4
  kube delete pod cache-test
  [ $status = ok ]
}
