# shellcheck shell=bash disable=SC2034,SC2154
# Part of bin/kube-check: shared supervisors that forget a group, or remember one that is gone.

small_group() { group "$1" --set proxy.enabled=false,backup.enabled=false,replica.podAntiAffinityPreset=soft "${@:2}"; }
at_master() { client "$(master | cut -d- -f2-)" "$@"; }
is_master() { [ "$(master)" = "$1" ]; }
await_servers() { eventually kube wait pod cache-redis-{0,1,2} --for condition=Ready --timeout 30s; }
uninstall() { helm uninstall cache && eventually has_no_pods; }
write_hundred() { eventually at_master -e rpush numbers {1..100}; }

# An earlier scenario may have left the group's name with the supervisors.
begin() {
  remove_releases && provide_supervisors && supervisors sentinel remove "$namespace.cache" force && create_tenant
}

# has_numbers COUNT
has_numbers() {
  local count
  count=$(eventually at_master -e llen numbers | tail -n 1)
  echo "$(master) has $count of $1 numbers" && [ "$count" = "$1" ]
}

empty_master() {
  local start
  begin && small_group install && await_servers && is_master cache-redis-0 && write_hundred && uninstall &&
    kube delete pvc data-cache-redis-0 && start=$SECONDS && small_group install && await_servers && has_numbers 100 &&
    passed "$(master) took over with all data, and the pods were ready after $((SECONDS - start)) s"
}

# scale_supervisors COUNT
scale_supervisors() {
  local namespace=$platform
  kube scale statefulset/shared-sentinel --replicas "$1" || return
  if (($1)); then await_pods; else eventually has_no_pods; fi
}

is_first_pod_gone() { [ -z "$(kube get pod cache-redis-0 --ignore-not-found --output name)" ]; }

# A quota keeps the StatefulSet from creating the pod again.
keep_first_pod_away() {
  kube create quota away --hard pods=0 && kube delete pod cache-redis-0 --wait=false && eventually is_first_pod_gone
}

probe_all() { for n in 0 1 2; do kube exec cache-redis-$n --container "$prober" -- bash /config/ready.sh || return; done; }

forgotten_epoch() {
  begin && small_group install && await_servers && write_hundred &&
    eventually supervisors -e sentinel switchover "$namespace.cache" to "cache-redis-2.$namespace.svc.cluster.local" 6379 &&
    eventually probe_all && scale_supervisors 0 && namespace=$platform kube delete pvc --all && scale_supervisors 3 &&
    small_group upgrade && eventually probe_all && keep_first_pod_away && write_hundred &&
    uninstall_without_first_pod &&
    small_group install && await_servers && has_numbers 200 && passed "$(master) came back with all data"
}

# The quota would keep the hook's pod away too, so this does what the hook does.
uninstall_without_first_pod() {
  supervisors -e sentinel remove "$namespace.cache" && helm uninstall cache --no-hooks && eventually has_no_pods &&
    kube delete quota away
}

has_copied() { [ "$(at_master get "$1")" = yes ]; }

standby_again() {
  local link=proxy.enabled=true,standby.enabled=true,standby.source.server=old-redis-0:6379,standby.auth.existingSecret=old
  begin && name=old small_group install --set replica.replicaCount=1,replica.minReplicasToWrite=0 &&
    small_group install --set "$link" && await_pods && standby follow && uninstall_standby &&
    small_group install --set "$link" && await_pods && eventually client proxy -e set forwarded yes || return
  echo "the source has: $(name=old client redis-0 get forwarded)"
  [ "$(name=old client redis-0 get forwarded)" = yes ] && eventually has_copied forwarded &&
    passed "a write went to the source, and came back over the link"
}

uninstall_standby() {
  helm uninstall cache && eventually kube wait pod --selector sentinelha.io/group=cache --for delete --timeout 30s
}

# apply_group [ADDRESS]: without service users, so that every group accepts the same login.
apply_group() {
  small_group template | sed "/pod-name: cache-redis-0 /a\\  clusterIP: '${1:-}'" | kube apply --filename - && await_servers
}

# Watches for longer than DNS caches a name.
adopts_no_pod_of() {
  local end=$((SECONDS + 40))
  while ((SECONDS < end)); do
    if supervisors sentinel replicas "$run.cache" | grep -F ".$1.svc"; then return 1; fi
    sleep 2
  done
}

reused_address() {
  local address heir=$run-heir
  begin && apply_group && is_master cache-redis-0 &&
    address=$(kube get service cache-redis-0 --output 'jsonpath={.spec.clusterIP}') &&
    kube delete services --all && namespace=$heir begin && namespace=$heir apply_group "$address" &&
    adopts_no_pod_of "$heir" && namespace=$heir is_master cache-redis-0 &&
    [[ $(supervisors sentinel master "$run.cache") == *s_down* ]] &&
    passed "the deleted group stayed down, and the other kept its pods and its master"
}

is_namespace_empty() { [ -z "$(kube get pods,jobs --output name)" ]; }

supervisors_down() {
  begin && small_group install && await_servers && write_hundred && scale_supervisors 0 &&
    helm uninstall cache && eventually is_namespace_empty && scale_supervisors 3 &&
    small_group install && await_servers && has_numbers 100 &&
    passed "the uninstall left no pod or Job, and the group came back with all data"
}
