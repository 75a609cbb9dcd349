{{- define "ha.name" -}}
{{ .Values.fullnameOverride | default .Release.Name | trunc 42 | trimSuffix "-" }}
{{- end }}

{{/* The DNS suffix of a pod's name. */}}
{{- define "ha.domain" -}}
{{ include "ha.name" . }}-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* Takes a list: the root, and the component. Their own name keeps proxies out of the headless Service. */}}
{{- define "ha.labels" -}}
app.kubernetes.io/name: sentinel-ha{{ if eq (last .) "proxy" }}-proxy{{ end }}
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
{{- with last . }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- end }}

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

{{/* A StatefulSet, up to its container. Takes root, component, values and config. */}}
{{- define "ha.statefulSet" -}}
{{- $labels := include "ha.labels" (list .root .component) -}}
{{- $name := include "ha.name" .root -}}
{{- /* Kubernetes rejects any change to a volume claim template, so an upgrade keeps the size. */ -}}
{{- $size := .values.persistence.size -}}
{{- with lookup "apps/v1" "StatefulSet" .root.Release.Namespace (printf "%s-%s" $name .component) -}}
{{- $size = (first .spec.volumeClaimTemplates).spec.resources.requests.storage -}}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}-{{ .component }}
  labels: {{- $labels | nindent 4 }}
spec:
  serviceName: {{ $name }}-headless
  replicas: {{ .values.replicaCount }}
  podManagementPolicy: Parallel
  minReadySeconds: 15
  selector:
    matchLabels: {{- $labels | nindent 6 }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: {{ $size }} } }
        {{- with .values.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
  template: {{- include "ha.pod" . | nindent 4 }}
{{- end }}

{{/* A pod template, up to its container. Takes the same arguments. */}}
{{- define "ha.pod" -}}
{{- $labels := include "ha.labels" (list .root .component) -}}
{{- $name := include "ha.name" .root -}}
metadata:
  labels: {{- $labels | nindent 4 }}
  annotations:
    checksum/config: {{ .config | sha256sum }}
    {{- if and .root.Values.auth.enabled (not .root.Values.auth.existingSecret) }}
    {{- /* Hooks and probes have the password of the pod's start, so a new one must replace the
    pods. derivePassword is scrypt, which makes guessing the password from the checksum slow. */}}
    checksum/password: {{ derivePassword 1 "maximum" (include "ha.password" .root) $name .root.Release.Namespace | sha256sum }}
    {{- end }}
spec:
  enableServiceLinks: false
  imagePullSecrets: {{ toJson .root.Values.imagePullSecrets }}
  nodeSelector: {{ toJson .values.nodeSelector }}
  tolerations: {{ toJson .values.tolerations }}
  securityContext:
    { runAsNonRoot: true, runAsUser: 10001, fsGroup: 10001, seccompProfile: { type: RuntimeDefault } }
  {{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" (fromYaml $labels)) }}
  affinity:
    podAntiAffinity:
      {{- if eq .values.podAntiAffinityPreset "hard" }}
      requiredDuringSchedulingIgnoredDuringExecution: [{{ toJson $term }}]
      {{- else }}
      preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: {{ toJson $term }} }]
      {{- end }}
  volumes:
    - { name: config, configMap: { name: {{ $name }}, defaultMode: 0440 } }
    - { name: tmp, emptyDir: {} }
{{- end }}

{{- define "ha.containerSecurity" -}}
securityContext:
  { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
{{- end }}

{{/* Settings shared by the containers of both StatefulSets. Ends inside the env list. */}}
{{- define "ha.container" -}}
{{ include "ha.containerSecurity" . }}
volumeMounts:
  - { name: config, mountPath: /config }
  - { name: data, mountPath: /data }
  - { name: tmp, mountPath: /tmp }
env:
  - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
  - { name: OWN_NAME, value: "$(POD).{{ include "ha.domain" . }}" }
  - { name: MASTER_SET, value: {{ quote .Values.sentinel.masterSet }} }
  {{- include "ha.passwordVariable" . | nindent 2 }}
{{- end }}

{{- define "ha.passwordVariable" -}}
{{- if .Values.auth.enabled -}}
- name: REDISCLI_AUTH
  valueFrom:
    secretKeyRef:
      name: {{ .Values.auth.existingSecret | default (include "ha.name" .) }}
      key: {{ .Values.auth.existingSecretPasswordKey }}
{{- end }}
{{- end }}

{{- define "ha.redisConf" -}}
{{- $least := int .Values.replica.minReplicasToWrite -}}
{{- if and (gt $least 0) (ge (add1 $least) (int .Values.replica.replicaCount)) -}}
{{- fail "replica.replicaCount must exceed replica.minReplicasToWrite by 2, or every restart of a replica stops all writes: raise the first, or lower the second" -}}
{{- end -}}
dir /data
protected-mode no
min-replicas-to-write {{ $least }}
min-replicas-max-lag 3
repl-diskless-sync-delay 0
{{ .Values.commonConfiguration }}
{{- end }}

{{- define "ha.sentinelConf" -}}
{{- $s := .Values.sentinel -}}
{{- if gt (int $s.quorum) (int $s.replicaCount) -}}
{{- fail (printf "sentinel.quorum is %v but sentinel.replicaCount is %v, so no failover could start: lower the quorum, or add supervisors" $s.quorum $s.replicaCount) -}}
{{- end -}}
metrics-port 9121
metrics-bind 0.0.0.0
sentinel resolve-hostnames yes
sentinel announce-hostnames yes
sentinel monitor {{ $s.masterSet }} {{ include "ha.name" . }}-redis-0.{{ include "ha.domain" . }} 6379 {{ $s.quorum }}
sentinel down-after-milliseconds {{ $s.masterSet }} {{ include "ha.duration" $s.downAfterMilliseconds }}
sentinel failover-timeout {{ $s.masterSet }} {{ include "ha.duration" $s.failoverTimeout }}
sentinel parallel-syncs {{ $s.masterSet }} {{ $s.parallelSyncs }}
{{- if $s.masterService.enabled }}
kubernetes-label-pods app.kubernetes.io/instance={{ .Release.Name }},app.kubernetes.io/component=redis
{{- end }}
{{ $s.configuration }}
{{- end }}

{{/* "helm upgrade --reuse-values" of an older release has no proxy values at all. */}}
{{- define "ha.hasProxy" -}}
{{ if (.Values.proxy).enabled }}true{{ end }}
{{- end }}

{{/* Requests wait long enough for a failover, up to the directive's maximum of a day. */}}
{{- define "ha.proxyConf" -}}
bind * -::*
metrics-port 9122
metrics-bind 0.0.0.0
master {{ .Values.sentinel.masterSet }}
port 6379
replica-port 6380
hold-timeout {{ include "ha.duration" .Values.sentinel.downAfterMilliseconds | add 10000 | min 86400000 }}
{{ .Values.proxy.configuration }}
{{- end }}
