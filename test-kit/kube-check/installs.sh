# shellcheck shell=bash disable=SC2034,SC2154
# Part of bin/kube-check: the scenarios that install releases with supervisors of their own.

change_level() { helm upgrade cache "$chart" --reuse-values --set "$1"; }

convert() {
  [ "$level" = stock-lossless ] || { echo "This scenario needs the level stock-lossless." && return 1; }
  install "$chart" && under_writes planned change_level "$safety" && under_writes failure wipe_master &&
    under_writes planned change_level writeSafety=guarded
}

# resize COUNT TAG: the other tag replaces the pods in the same upgrade.
resize() { helm upgrade cache "$chart" --reuse-values --set "replica.replicaCount=$1,image.tag=$2,sentinel.image.tag=$2"; }

knows_replicas() { [ "$(client sentinel -p 26379 sentinel replicas mymaster | grep -c '^flags$')" = "$1" ]; }

# The master is in a pod that the second upgrade removes.
scale() {
  install "$chart" --set "$safety,replica.podAntiAffinityPreset=soft" && under_writes planned resize 5 next &&
    eventually client sentinel -e -p 26379 sentinel switchover mymaster to "cache-redis-4.$namespace.svc.cluster.local" 6379 &&
    under_writes planned resize 3 local && eventually knows_replicas 2 &&
    eventually kube exec cache-sentinel-0 -- sentinel status && under_writes failure kill_master &&
    passed "the supervisors have forgotten the two pods without a command"
}

# provide_released VERSION: unpacks that release, and gives the nodes its image.
provide_released() {
  local tree=$KUBE_STATE/released-$1 image=localhost/sentinel-ha:$1
  if [ ! -e "$tree/loaded" ]; then
    mkdir -p "$tree" && git archive "${released[$1]}" | tar -x -C "$tree" || return
    # A newer compiler has warnings that the release could not know.
    sed -i /-Werror/d "$tree/pom.xml"
    docker image inspect "$image" >/dev/null || DIST_IMAGE=$image "$tree/bin/dist" image || return
    docker save --output "$tree/image.tar" "$image" && bin/kube-up load "$tree/image.tar" && : >"$tree/loaded"
  fi
}

# install_released VERSION [OPTION...]
install_released() {
  provide_released "$1" && install "$KUBE_STATE/released-$1/$chart" --set "$safety,sentinel.image.tag=$1" "${@:2}"
}

# Each run begins with the master in another pod. The last pod is replaced first.
replace_chart() {
  local to=cache-redis-$((++upgrades % 3)).$namespace.svc.cluster.local
  if ((upgrades % 3)); then client sentinel -e -p 26379 sentinel switchover mymaster to "$to" 6379 && sleep 5 || return; fi
  helm upgrade cache "$chart" --reuse-values --set sentinel.image.tag=local
}

upgrade() {
  install_released 1.5.0 --set "$backups" && create_backup_volume &&
    save_version 1 && under_writes planned replace_chart &&
    client proxy set version 2 && restores_version 1 restore-latest &&
    passed "restored a backup from before the upgrade"
}

# The manual's steps in "Go back to 1.5.0", and then a failover under that release.
rollback() {
  install_released 1.5.0 && under_writes planned replace_chart &&
    under_writes planned helm rollback cache 1 && under_writes failure kill_master
}

secured() {
  install "$chart" --set "$safety,tls.enabled=true,tls.existingSecret=cache-tls,$news" \
    --set networkPolicy.enabled=true,sentinel.cluster.enabled=true && switchover
}

edit_role() {
  local deploy=(helm --kube-as-user deployer upgrade --install cache "$chart" --set "$values,$safety,$one_supervisor")
  remove_releases && create_namespace && kube create rolebinding deployer --clusterrole edit --user deployer &&
    [[ $("${deploy[@]}" 2>&1) == *forbidden* ]] && "${deploy[@]}" --set rbac.create=false --wait --timeout 10m &&
    helm --kube-as-user deployer test cache && helm --kube-as-user deployer uninstall cache &&
    passed "installed, tested and uninstalled with rbac.create=false"
}

quota() {
  local policies=commonLabels.team=shop,serviceAccount.create=true,replica.terminationGracePeriodSeconds=30 expected=0
  policies+=,replica.livenessProbe.enabled=true,replica.startupProbe.enabled=true,replica.startupProbe.periodSeconds=2
  policies+=,replica.persistentVolumeClaimRetentionPolicy.whenDeleted=Delete,replica.persistence.labels.team=shop
  if [ "$prober" = redis ]; then expected=$((300 * 1024 * 1024)); fi
  install "$chart" --set "$(limits)$safety,$one_supervisor,$policies,$backups" && switchover &&
    create_backup_volume && save_version 1 && helm upgrade cache "$chart" --reuse-values && await_pods &&
    [[ $(maxmemory) == "$expected" && -z $(kube get all --selector team!=shop --output name) ]] &&
    passed "every pod was admitted and has the common label, and maxmemory is $expected"
}

# refuses VALUE MESSAGE
refuses() { [[ $(helm upgrade cache "$chart" --reuse-values --set "$1" 2>&1) == *"$2"* ]]; }
has_crashed() { [[ $(kube get pod "$1" --output 'jsonpath={..lastState.terminated.exitCode}') ]]; }
has_no_pods() { [ -z "$(kube get pods --selector 'app.kubernetes.io/component in (redis,sentinel,proxy)' --output name)" ]; }

# The rollout stops at pod 2. Pod 1 must still restart with the configuration of its own revision.
mistype() {
  local upgrade=(helm upgrade cache "$chart" --reuse-values --set)
  "${upgrade[@]}" 'commonConfiguration=maxmemory-policy allkeys-lur' && eventually has_crashed cache-redis-2 &&
    kube annotate pod cache-redis-1 read-volumes=again && sleep 5 &&
    kill_server cache-redis-1 && kube wait pod cache-redis-1 --for condition=Ready --timeout 2m &&
    helm rollback cache
}

mistakes() {
  install "$chart" --set "$safety,$one_supervisor,fullnameOverride=cache" &&
    refuses sentinel.masterSet=other 'set it to mymaster' && refuses nameOverride=other 'nameOverride cannot change' &&
    refuses replica.enabled=false 'cannot be turned on or off' && under_writes failure mistype &&
    client proxy set kept yes &&
    helm upgrade cache "$chart" --reuse-values --set replica.replicaCount=0,sentinel.replicaCount=0 && eventually has_no_pods &&
    helm upgrade cache "$chart" --reuse-values --set replica.replicaCount=3,sentinel.replicaCount=1 && await_pods &&
    [ "$(client proxy get kept)" = yes ] && passed "refused three changes, and kept the data with no pods"
}

# Each of the connections may reach any pod behind the Service.
stays_apart() {
  local n name
  for name in cache queue; do
    for n in {1..20}; do client proxy incr "$name" || return; done
    [ "$(client master get "$name")" = 20 ] || return
  done
  [[ $(name=cache client proxy exists queue) == 0 && $(name=queue client proxy exists cache) == 0 ]]
}

twice() {
  local parent=$KUBE_STATE/shop group own=$values,$safety,$one_supervisor options=()
  rm -rf "$parent" && mkdir -p "$parent/charts" && cp -R "$chart" "$parent/charts" || return
  printf 'apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies:\n' >"$parent/Chart.yaml"
  for group in cache queue; do
    echo "  - { name: sentinel-ha, version: '*', alias: $group }" >>"$parent/Chart.yaml"
    options+=(--set "$group.fullnameOverride=$group,$group.${own//,/,$group.}")
  done
  install "$parent" "${options[@]}" && eventually client master ping && name=queue eventually client master ping &&
    under_writes planned beside queue "$namespace" under_writes failure kill_master && stays_apart &&
    passed "each group got its own 20 writes, and none of the other's"
}

# beside NAME NAMESPACE COMMAND...: runs the command on that group. This one must keep its master.
beside() {
  local before
  before=$(master)
  name=$1 namespace=$2 "${@:3}" && [ "$(master)" = "$before" ]
}

standby() { kube exec deploy/cache-proxy -- bash /config/standby.sh "$@"; }
refuses_writes() { [[ $(name=old client master set late yes) == NOREPLICAS* ]]; }

# The head is replaced once, so the link must outlast a failover.
take_over() { kill_master && await_pods && standby switchover && refuses_writes; }

move() {
  local small=$one_supervisor,writeSafety=guarded
  local link="standby.enabled=true,standby.source.sentinels={old-sentinel-0:26379},standby.auth.existingSecret=old"
  remove_releases && create_namespace &&
    helm install old "$chart" --set "$values,$small,proxy.enabled=false" &&
    helm install cache "$chart" --set "$values,$small,$link,networkPolicy.enabled=true" && await_pods &&
    name=old eventually client master -e set moved yes && standby follow && under_writes planned take_over &&
    under_writes planned helm upgrade cache "$chart" --reuse-values --set standby.enabled=false && helm uninstall old &&
    rollout && await_pods && [ "$(client proxy get moved)" = yes ] &&
    passed "the old release refused writes, and the new one kept the data through a restart without it"
}
