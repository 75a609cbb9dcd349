{{/*
Answers that several templates need from the values. "helm upgrade --reuse-values" keeps the
defaults of an older chart, so a value that was added later may be absent with its parents.
*/}}

{{/* YAML has already changed an unquoted 12345678 or 0123, so the original text is lost. */}}
{{- define "ha.password" -}}
{{- if kindIs "float64" .Values.auth.password -}}
{{- fail "auth.password was read as a number: put it in quotes" -}}
{{- end -}}
{{ required "set auth.password or auth.existingSecret, or auth.enabled=false" .Values.auth.password }}
{{- end }}

{{/* Converts a number or a duration such as 5s to milliseconds. */}}
{{- define "ha.duration" -}}
{{- $unit := regexFind "[a-z]+$" (toString .) -}}
{{- $number := ternary . (trimSuffix $unit (toString .)) (empty $unit) -}}
{{ mul $number (get (dict "s" 1000 "m" 60000 "h" 3600000) $unit | default 1) }}
{{- end }}

{{/* False in a release of only supervisors. */}}
{{- define "ha.hasData" -}}
{{ if dig "enabled" true .Values.replica }}true{{ end }}
{{- end }}

{{/* Whether the group uses the supervisors of another release. */}}
{{- define "ha.isShared" -}}
{{ if (.Values.sentinel.external).addresses }}true{{ end }}
{{- end }}

{{/* The kinds of pods that this release runs. */}}
{{- define "ha.components" -}}
{{- $all := dict "redis" (include "ha.hasData" .) "sentinel" (not (include "ha.isShared" .)) "proxy" (include "ha.hasProxy" .) -}}
{{- $present := list -}}
{{- range $component, $isPresent := $all }}{{ if $isPresent }}{{ $present = append $present $component }}{{ end }}{{ end -}}
{{ join " " $present }}
{{- end }}

{{/* The values of each StatefulSet, by component, as JSON. */}}
{{- define "ha.statefulSets" -}}
{{- $sets := dict -}}
{{- if include "ha.hasData" . }}{{ $_ := set $sets "redis" .Values.replica }}{{ end -}}
{{- if not (include "ha.isShared" .) }}{{ $_ := set $sets "sentinel" .Values.sentinel }}{{ end -}}
{{ toJson $sets }}
{{- end }}

{{- define "ha.supervisors" -}}
{{- if include "ha.isShared" . -}}
{{ join " " .Values.sentinel.external.addresses | replace ":26379" "" }}
{{- else -}}
{{- range $i := until (int .Values.sentinel.replicaCount) }}{{ if $i }} {{ end }}{{ include "ha.name" $ }}-sentinel-{{ $i }}.{{ include "ha.domain" $ }}{{ end }}
{{- end }}
{{- end }}

{{- define "ha.isInstalled" -}}
{{ if lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-redis" (include "ha.name" .)) }}true{{ end }}
{{- end }}

{{/* False for "helm template" and Argo CD, whose lookups find nothing. */}}
{{- define "ha.seesCluster" -}}
{{ if lookup "apps/v1" "StatefulSet" .Release.Namespace "" }}true{{ end }}
{{- end }}

{{/* What "auto" means for minReplicasToWrite. It is chosen for a group that is known to be new, and the ConfigMap records it. */}}
{{- define "ha.autoMinReplicas" -}}
{{- if not (hasKey .Values "autoMinReplicas") -}}
{{- $count := 1 -}}
{{- with lookup "v1" "ConfigMap" .Release.Namespace (include "ha.configMap" .) -}}
{{- $count = dig "metadata" "annotations" "sentinelha.io/min-replicas" 1 . -}}
{{- else -}}
{{- $isFive := and (eq (toString .Values.replica.minReplicasToWrite) "auto") (include "ha.proxiesWait" .) (ge (int .Values.replica.replicaCount) 5) -}}
{{- if and $isFive (include "ha.seesCluster" .) (not (lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-redis-0" (include "ha.name" .)))) -}}
{{- $count = 2 -}}
{{- end -}}
{{- end -}}
{{- $_ := set .Values "autoMinReplicas" (int $count) -}}
{{- end -}}
{{ .Values.autoMinReplicas }}
{{- end }}

{{- define "ha.minReplicas" -}}
{{- $given := .Values.replica.minReplicasToWrite -}}
{{ if eq (toString $given) "auto" }}{{ include "ha.autoMinReplicas" . }}{{ else }}{{ int $given }}{{ end }}
{{- end }}

{{/* Whether the group is scaled to zero. */}}
{{- define "ha.isStopped" -}}
{{ if eq (int .Values.replica.replicaCount) 0 }}true{{ end }}
{{- end }}

{{- define "ha.hasProxy" -}}
{{ if and (.Values.proxy).enabled (include "ha.hasData" .) }}true{{ end }}
{{- end }}

{{- define "ha.createsRoles" -}}
{{ if dig "create" true (.Values.rbac | default dict) }}true{{ end }}
{{- end }}

{{/* The supervisors need a Role to label the master's pod, and shared ones get none. */}}
{{- define "ha.hasMasterService" -}}
{{ if and (include "ha.createsRoles" .) .Values.sentinel.masterService.enabled (include "ha.hasData" .) (not (include "ha.isShared" .)) }}true{{ end }}
{{- end }}

{{/* Only a cluster passes a new group on to all its members. */}}
{{- define "ha.hasCluster" -}}
{{ if or (.Values.sentinel.cluster).enabled (not (or (include "ha.hasData" .) (include "ha.hasDiscovery" .))) }}true{{ end }}
{{- end }}

{{- define "ha.hasDiscovery" -}}
{{ if regexMatch "(?im)^ *cluster[.]discovery +.?k8s" (default "" .Values.sentinel.configuration) }}true{{ end }}
{{- end }}

{{/*
Whether every pod gets the same cluster-secret. Without lookups, each rendering generates another.
A cluster cannot work with that, so it must have a way to keep the Secret.
*/}}
{{- define "ha.keepsTokens" -}}
{{ if or .Values.auth.existingTokenSecret (include "ha.seesCluster" .) (include "ha.hasCluster" .) }}true{{ end }}
{{- end }}

{{/*
Whether the chart gives the supervisors a hello-secret. An upgrade needs no intermediate step:
supervisors that know each other also exchange hellos directly, where their login vouches for them.
*/}}
{{- define "ha.signsHellos" -}}
{{- $hasOwnSecret := regexMatch "(?im)^[ \t]*(sentinel[ \t]+)?hello-secret[ \t]" (default "" .Values.sentinel.configuration) -}}
{{- $hasSecret := or (include "ha.keepsTokens" .) .Values.auth.enabled -}}
{{ if and $hasSecret (not $hasOwnSecret) }}true{{ end }}
{{- end }}

{{/*
The cluster-secret is optional, because an existing Secret needed that key only for a cluster. In its
place serves the supervisors' password for each other, with which a client could send hellos directly.
*/}}
{{- define "ha.helloVariable" -}}
{{- if include "ha.keepsTokens" . -}}
- name: HELLO_SECRET
  valueFrom: { secretKeyRef: { name: {{ include "ha.tokenSecret" . }}, key: cluster-secret, optional: true } }
{{- else if include "ha.usersSecret" . -}}
- name: HELLO_SECRET
  valueFrom: { secretKeyRef: { name: {{ include "ha.usersSecret" . | quote }}, key: peer } }
{{- else -}}
{{ include "ha.passwordVariable" (list . "HELLO_SECRET") }}
{{- end }}
{{- end }}

{{/* The value that keeps a new release from being lossless; empty if there is none. */}}
{{- define "ha.whyGuarded" -}}
{{- if not (include "ha.hasData" .) }}replica.enabled
{{- else if (.Values.standby).enabled }}standby.enabled
{{- else if not (or (include "ha.hasProxy" .) (eq (toString .Values.server) "bundled")) }}proxy.enabled
{{- else if not (include "ha.isPersistent" .Values.replica) }}replica.persistence.enabled
{{- else if eq (toString .Values.replica.minReplicasToWrite) "0" }}replica.minReplicasToWrite
{{- else if regexMatch "(?im)^ *min-(replicas|slaves)-" (default "" .Values.commonConfiguration) }}commonConfiguration
{{- end }}
{{- end }}

{{/*
The level. Without the value, a release keeps the one in its files, and a reinstall the one that was
recorded beside its volumes. A new release gets the safest that fits.
*/}}
{{- define "ha.level" -}}
{{- if not (hasKey .Values "level") -}}
{{- $level := .Values.writeSafety | default "" -}}
{{- if not $level -}}
{{- with lookup "v1" "ConfigMap" .Release.Namespace (include "ha.configMap" .) -}}
{{- $level = ternary "guarded" "lossless" (eq (dig "data" "server" "guarded" .) "guarded") -}}
{{- if contains "sync-reads yes" (dig "data" "redis.conf" "" .) }}{{ $level = "linearizable" }}{{ end -}}
{{- else -}}
{{- $level = ternary "lossless" "guarded" (empty (include "ha.whyGuarded" .)) -}}
{{- if lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-redis-0" (include "ha.name" .)) -}}
{{- $level = dig "data" "write-safety" "guarded" (lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-level" (include "ha.name" .))) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $_ := set .Values "level" $level -}}
{{- end -}}
{{ .Values.level }}
{{- end }}

{{- define "ha.isLossless" -}}
{{ if has (include "ha.level" .) (list "lossless" "linearizable") }}true{{ end }}
{{- end }}

{{/* Whether the data pods run the bundled server, as they do by default if the values ask for lossless. */}}
{{- define "ha.isBundled" -}}
{{- $server := .Values.server | default (ternary "bundled" "stock" (has .Values.writeSafety (list "lossless" "linearizable"))) -}}
{{- if and (eq $server "bundled") (not (include "ha.isLossless" .)) -}}
{{- fail "server=bundled needs writeSafety lossless or linearizable" -}}
{{- end -}}
{{ if eq $server "bundled" }}true{{ end }}
{{- end }}

{{/* Whether the proxies hold each reply until replicas have the write, which stock servers cannot. */}}
{{- define "ha.proxiesWait" -}}
{{- if and (include "ha.isLossless" .) (not (include "ha.isBundled" .)) -}}
{{- if eq (include "ha.level" .) "linearizable" }}{{ fail "writeSafety linearizable needs the bundled server: remove server=stock, or choose lossless" }}{{ end -}}
{{- if not (include "ha.hasProxy" .) }}{{ fail "writeSafety lossless with server=stock needs proxy.enabled, because the proxies confirm the writes. Otherwise set writeSafety=guarded" }}{{ end -}}
true
{{- end -}}
{{- end }}

{{/* Takes the values of a component. */}}
{{- define "ha.isPersistent" -}}
{{ if dig "persistence" "enabled" true . }}true{{ end }}
{{- end }}

{{/* Takes the values of a component. Whether each pod has a PersistentVolumeClaim of its own. */}}
{{- define "ha.hasOwnClaims" -}}
{{ if and (include "ha.isPersistent" .) (not .persistence.existingClaim) }}true{{ end }}
{{- end }}

{{- define "ha.tlsSecret" -}}
{{- if (.Values.tls).enabled -}}
{{- if not (or .Values.tls.existingSecret (.Values.tls.certManager).issuerRef) -}}
{{- fail "tls.enabled needs a certificate: set tls.existingSecret or tls.certManager.issuerRef" -}}
{{- end -}}
{{ .Values.tls.existingSecret | default (printf "%s-tls" (include "ha.name" .)) }}
{{- end -}}
{{- end }}

{{- define "ha.tokenSecret" -}}
{{ .Values.auth.existingTokenSecret | default (printf "%s-tokens" (include "ha.name" .)) }}
{{- end }}

{{/* Takes a list: the root, and a repository. One that names a registry keeps it. */}}
{{- define "ha.repository" -}}
{{- if not (regexMatch "^([^/]*[.:][^/]*|localhost)/" (last .)) -}}
{{- with ((first .).Values.global).imageRegistry }}{{ trimSuffix "/" . }}/{{ end -}}
{{- end -}}
{{ last . }}
{{- end }}

{{- define "ha.dataImage" -}}
image: "{{ include "ha.repository" (list . .Values.image.repository) }}:{{ .Values.image.tag }}{{ with .Values.image.digest }}@{{ . }}{{ end }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}

{{- define "ha.ownImage" -}}
{{- $tag := .Values.sentinel.image.tag | default .Chart.AppVersion | toString -}}
{{- if regexMatch "bitnami[a-z]*/(redis|valkey)-sentinel$" .Values.sentinel.image.repository -}}
{{- fail "sentinel.image is Bitnami's Sentinel, which cannot run this chart's supervisors: name the image of Sentinel HA, and remove the tag" -}}
{{- end -}}
{{- if and (regexMatch "^v?(0[.][12]|1[.][0-5])[.][0-9]+$" $tag) (ne $tag .Chart.AppVersion) -}}
{{- fail (printf "sentinel.image.tag is %s, but this chart needs %s or later: remove the tag, or raise it" $tag .Chart.AppVersion) -}}
{{- end -}}
image: "{{ include "ha.repository" (list . .Values.sentinel.image.repository) }}:{{ $tag }}{{ with .Values.sentinel.image.digest }}@{{ . }}{{ end }}"
imagePullPolicy: {{ .Values.sentinel.image.pullPolicy }}
{{- end }}

{{/* For the containers that run only the command-line client of Redis. */}}
{{- define "ha.clientResources" -}}
{{ .Values.replica.clientResources | default (dict "requests" (dict "cpu" "10m" "memory" "16Mi")) | toJson }}
{{- end }}
