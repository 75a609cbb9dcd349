# shellcheck shell=bash disable=SC2034,SC2154
# Part of bin/kube-check: groups on shared supervisors.

# group HELM-COMMAND [OPTION...]
group() {
  local hosts
  hosts=$(printf "shared-sentinel-%s.$platform.svc.cluster.local," 0 1 2)
  helm "$1" "$name" "$chart" --set "$(limits)$values,$safety,proxy.replicaCount=1,$backups" \
    --set "sentinel.external.existingSecret=supervisors,sentinel.external.addresses={${hosts%,}}" "${@:2}"
}

create_tenant() {
  create_namespace && create_quota && kube create secret generic supervisors --from-literal redis-password=platform
}

fail_over() {
  local before
  before=$(master)
  under_writes failure kill_master && [ "$(master)" != "$before" ]
}

# The volumes are kept, and the master is not pod 0, with which the supervisors begin again.
reinstall() {
  local before
  before=$(master)
  [ "$before" != cache-redis-0 ] && client proxy set kept yes && helm uninstall cache && [ -z "$(master)" ] &&
    eventually has_no_pods && group install --wait --timeout 10m && await_pods && [ "$(client proxy get kept)" = yes ]
}

# A third group asks for the name of the first. It must neither get that group's data nor remove it.
take_name() {
  local namespace=third
  create_tenant && group install --set "sentinel.masterSet=$run.cache,writeSafety=guarded,proxy.enabled=false" &&
    eventually has_failed_to_join && helm uninstall cache
}

has_failed_to_join() { [[ $(kube logs --selector app.kubernetes.io/component=join) == *'already monitored'* ]]; }

supervisor_runs() { namespace=$platform kube get pods --output 'jsonpath={..containerID}'; }

# Installs the shared supervisors, unless they run already with this image.
provide_supervisors() {
  local namespace=$platform run=$platform tag=${values##*sentinel.image.tag=}
  [[ $(kube get statefulset shared-sentinel --output 'jsonpath={..image}') != *":${tag%%,*}" ]] || return 0
  remove_releases && create_tenant &&
    helm install shared "$chart" --set "$(limits)$values,replica.enabled=false,auth.password=platform" --wait --timeout 10m
}

shared() {
  local runs
  remove_releases && provide_supervisors &&
    runs=$(supervisor_runs) && create_tenant && namespace=other create_tenant &&
    namespace=other group template | bin/kube-up run kubectl apply --filename - &&
    group install --wait --timeout 10m && await_pods && namespace=other await_pods &&
    under_writes planned beside cache other fail_over &&
    namespace=other under_writes planned beside cache "$run" fail_over &&
    namespace=other under_writes planned beside cache "$run" reinstall &&
    under_writes planned take_name && switchover &&
    create_backup_volume && save_version 1 && client proxy set version 2 && restores_version 1 cache-restore-latest &&
    group upgrade --set sentinel.downAfterMilliseconds=7s --wait --wait-for-jobs &&
    [[ $(supervisors sentinel master "$run.cache") == *$'down-after-milliseconds\n7000'* && $(supervisor_runs) == "$runs" ]] &&
    passed "each group failed over alone, one was installed again with its data, and no supervisor restarted"
}

upgrade_both() {
  namespace=$platform helm upgrade shared "$chart" --reuse-values --set sentinel.image.tag=local &&
    namespace=$platform await_pods && helm upgrade cache "$chart" --reuse-values --set sentinel.image.tag=local
}

roll_back_both() {
  helm rollback cache && await_pods && namespace=$platform helm rollback shared && namespace=$platform await_pods
}

install_both() { provide_supervisors && create_tenant && group install && await_pods; }

upgrade_shared() {
  remove_releases && provide_released 1.5.0 &&
    chart=$KUBE_STATE/released-1.5.0/$chart values=$values,sentinel.image.tag=1.5.0 install_both &&
    under_writes planned upgrade_both && under_writes planned roll_back_both
}
