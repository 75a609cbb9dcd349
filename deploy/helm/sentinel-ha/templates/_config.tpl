{{/* The configuration files. _users.tpl has the lines that differ between pods, and the passwords. */}}

{{/* Takes a list: the root, and the port. */}}
{{- define "ha.listen" -}}
{{- $root := first . -}}
{{- if include "ha.tlsSecret" $root -}}
port 0
tls-port {{ last . }}
{{- else -}}
port {{ last . }}
{{- end }}
{{- end }}

{{- define "ha.tlsConf" -}}
{{- if include "ha.tlsSecret" . -}}
tls-cert-file /tls/tls.crt
tls-key-file /tls/tls.key
tls-ca-cert-file /tls/ca.crt
tls-auth-clients {{ ternary "yes" "no" (dig "authClients" true .Values.tls) }}
tls-replication yes
{{- end }}
{{- end }}

{{- define "ha.redisConf" -}}
{{- $least := include "ha.minReplicas" . | int -}}
{{- if and (gt $least 0) (not (include "ha.isStopped" .)) (ge (add1 $least) (int .Values.replica.replicaCount)) -}}
{{- fail "replica.replicaCount must exceed replica.minReplicasToWrite by at least 2, or every restart of a replica stops all writes: raise the first, or lower the second" -}}
{{- end -}}
{{ include "ha.listen" (list . 6379) }}
{{ include "ha.tlsConf" . }}
dir /data
protected-mode no
{{- if include "ha.isPersistent" .Values.replica }}
appendonly yes
{{- else }}
save ""
{{- end }}
min-replicas-to-write {{ $least }}
min-replicas-max-lag 3
repl-diskless-sync-delay 0
{{- with include "ha.maxmemory" . }}
maxmemory {{ . }}
{{- end }}
{{- if include "ha.isLossless" . }}
{{- if not (and (gt $least 0) (include "ha.isPersistent" .Values.replica)) -}}
{{- fail (printf "writeSafety %s needs replica.persistence.enabled, and a replica.minReplicasToWrite of at least 1" (include "ha.level" .)) -}}
{{- end }}
{{- end }}
{{- if include "ha.proxiesWait" . }}
appendfsync always
{{- else if include "ha.isBundled" . }}
bind * -::*
appendfsync always
sync-replicas {{ $least }}
sync-requires-term yes
sync-reads {{ ternary "yes" "no" (eq (include "ha.level" .) "linearizable") }}
{{- end }}
{{ .Values.commonConfiguration }}
{{- end }}

{{/* What a stock server keeps on disk: aof, rdb or none. The last line for a directive decides. */}}
{{- define "ha.persistence" -}}
{{- $lines := include "ha.redisConf" . | lower -}}
{{- if regexFindAll "(?m)^ *appendonly +\\S+" $lines -1 | last | default "" | contains "yes" }}aof
{{- else if regexFindAll "(?m)^ *save +\\S+" $lines -1 | last | default "1" | regexMatch "[0-9]" }}rdb
{{- else }}none
{{- end }}
{{- end }}

{{/* The supervisors' settings for this group, as lines of a setting and its value. */}}
{{- define "ha.settings" -}}
{{- $s := .Values.sentinel -}}
{{- $count := len (include "ha.supervisors" . | splitList " " | compact) -}}
{{- if and (gt (int $s.quorum) $count) (or $count (not (include "ha.isStopped" .))) -}}
{{- fail (printf "sentinel.quorum is %v but there are %d supervisors, so no failover could start: lower the quorum, or add supervisors" $s.quorum $count) -}}
{{- end -}}
down-after-milliseconds {{ include "ha.duration" $s.downAfterMilliseconds }}
connection-refused-down-after-milliseconds 1000
failover-timeout {{ include "ha.duration" $s.failoverTimeout }}
parallel-syncs {{ $s.parallelSyncs }}
zone-policy {{ $s.zonePolicy | default "none" }}
{{- if include "ha.hasLink" . }}
standby-link {{ include "ha.linkAddress" . }}
{{- else if include "ha.isShared" . }}
standby-link ""
{{- end }}
{{- /* The supervisors would overwrite a guard of the user's own. */}}
{{- $isGuarded := and (gt (include "ha.minReplicas" . | int) 0) (not (regexMatch "(?im)^ *min-(replicas|slaves)-" (default "" .Values.commonConfiguration))) }}
{{- if or $isGuarded (include "ha.isLossless" .) }}
write-safety {{ include "ha.level" . }}
min-replicas-to-write {{ include "ha.minReplicas" . }}
min-replicas-max-lag 3
{{- else if include "ha.isShared" . }}
{{- /* Shared supervisors keep a setting until they are told otherwise. */}}
write-safety none
min-replicas-to-write 0
{{- end }}
{{- end }}

{{- define "ha.sentinelConf" -}}
{{- $s := .Values.sentinel -}}
{{- $name := include "ha.name" . -}}
{{- $domain := include "ha.domain" . -}}
{{ include "ha.listen" (list . 26379) }}
{{ include "ha.tlsConf" . }}
metrics-port 9121
metrics-bind 0.0.0.0
metrics-token-file /tokens/http-token
sentinel resolve-hostnames yes
sentinel announce-hostnames yes
{{- with $master := include "ha.master" . }}
{{- /* This address must never change: a supervisor would take that for an order to forget the master
that it has saved. So stock servers keep the one that the first chart gave them. */}}
sentinel monitor {{ $master }} {{ $name }}-redis-0.{{ if not (include "ha.isBundled" $) }}{{ $name }}-headless.{{ end }}{{ $domain }} 6379 {{ $s.quorum }}
{{- range include "ha.settings" $ | splitList "\n" }}
sentinel {{ replace " " (print " " $master " ") . }}
{{- end }}
{{- end }}
{{- if include "ha.hasMasterService" . }}
{{- $labels := list }}
{{- range $key, $value := include "ha.selector" (list . "redis") | fromYaml }}{{ $labels = append $labels (print $key "=" $value) }}{{ end }}
kubernetes-label-pods {{ join "," $labels }}
{{- end }}
{{- if and (include "ha.hasCluster" .) (include "ha.supervisors" .) }}
cluster.discovery static
cluster.static.seeds {{ range include "ha.supervisors" . | splitList " " }}sup@{{ . }} {{ end }}
{{- /* By default, a cluster of one member never fails over. */}}
{{- if and (eq (int $s.replicaCount) 1) (not (regexMatch "(?im)^ *cluster[.]min.voters " (default "" $s.configuration))) }}
cluster.min-voters 1
{{- end }}
{{- end }}
{{ $s.configuration }}
{{- end }}

{{/* Requests wait long enough for a failover, up to the directive's maximum of a day. */}}
{{- define "ha.proxyConf" -}}
bind * -::*
metrics-port 9122
metrics-bind 0.0.0.0
{{ include "ha.tlsConf" . }}
master {{ include "ha.master" . }}
{{ include "ha.listen" (list . 6379) }}
{{ if include "ha.tlsSecret" . }}tls-{{ end }}replica-port 6380
hold-timeout {{ include "ha.duration" .Values.sentinel.downAfterMilliseconds | add 10000 | min 86400000 }}
announce-ip {{ include "ha.name" . }}-proxy.{{ include "ha.domain" . }}
{{ .Values.proxy.configuration }}
{{- end }}

{{/* Takes a list: the root, and a component. Its configuration files by name, as YAML. */}}
{{- define "ha.configFiles" -}}
{{- $root := first . -}}
{{- if eq (last .) "redis" -}}
redis.conf: | {{- include "ha.redisConf" $root | nindent 2 }}
redis-pod.conf: | {{- include "ha.redisPodConf" $root | nindent 2 }}
persistence: {{ include "ha.persistence" $root }}
server: {{ if include "ha.isBundled" $root }}bundled{{ else if include "ha.isLossless" $root }}lossless{{ else }}guarded{{ end }}
{{- else if eq (last .) "sentinel" -}}
sentinel.conf: | {{- include "ha.sentinelConf" $root | nindent 2 }}
sentinel-pod.conf: | {{- include "ha.sentinelPodConf" $root | nindent 2 }}
{{- if include "ha.tlsSecret" $root }}
tls.profile: |
  cacert /tls/ca.crt
  cert /tls/tls.crt
  key /tls/tls.key
{{- end }}
{{- else -}}
proxy-pod.conf: | {{- include "ha.proxyPodConf" $root | nindent 2 }}
  include /config/proxy.conf
  {{- if include "ha.hasLink" $root }}{{ include "ha.linkConf" $root | nindent 2 }}{{ end }}
proxy.conf: | {{- include "ha.proxyConf" $root | nindent 2 }}
{{- if include "ha.hasLink" $root }}
source.profile: | {{- include "ha.sourceProfile" $root | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}

{{/* The same with the scripts: all that its pods find in /config. */}}
{{- define "ha.revisionFiles" -}}
{{ include "ha.configFiles" . }}
{{ ((first .).Files.Glob "scripts/*").AsConfig }}
{{- end }}

{{/* The name of the ConfigMap with those files. It changes with them, which replaces the pods. */}}
{{- define "ha.revision" -}}
{{ include "ha.name" (first .) }}-{{ last . }}-{{ include "ha.revisionFiles" . | sha256sum | trunc 10 }}
{{- end }}
