{{/* The maxmemory that follows from a stock server's memory limit. */}}

{{/*
A group that ran without a maxmemory may hold more than the default allows, and would begin to refuse
or evict data. So only a group that is known to be new gets the default, and the ConfigMap records that.
Shared supervisors are no older than the default, so their groups have always had it.
*/}}
{{- define "ha.maxmemoryPercent" -}}
{{- if not (hasKey .Values "maxmemoryPercent") -}}
{{- $name := include "ha.name" . -}}
{{- $installed := lookup "v1" "ConfigMap" .Release.Namespace (include "ha.configMap" .) -}}
{{- $volume := lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-redis-0" $name) -}}
{{- $percent := 0 -}}
{{- if not (kindIs "invalid" .Values.replica.maxmemoryPercent) -}}
{{- $percent = .Values.replica.maxmemoryPercent -}}
{{- else if $installed -}}
{{- $percent = dig "metadata" "annotations" "sentinelha.io/maxmemory-percent" 0 $installed -}}
{{- else if or (include "ha.isShared" .) (and (include "ha.seesCluster" .) (not $volume)) -}}
{{- $percent = 60 -}}
{{- end -}}
{{- $_ := set .Values "maxmemoryPercent" (int $percent) -}}
{{- end -}}
{{ .Values.maxmemoryPercent }}
{{- end }}

{{/* The memory limit, if the server would know nothing of it. The bundled server reads it itself. */}}
{{- define "ha.unknownLimit" -}}
{{- if not (or (include "ha.isBundled" .) (regexMatch "(?im)^[ \t]*maxmemory[ \t]" (default "" .Values.commonConfiguration))) -}}
{{ ((.Values.replica.resources).limits).memory | default "" }}
{{- end }}
{{- end }}

{{/* In bytes; empty if there is none. */}}
{{- define "ha.maxmemory" -}}
{{- $limit := include "ha.unknownLimit" . -}}
{{- $percent := include "ha.maxmemoryPercent" . | int -}}
{{- if and $limit $percent -}}
{{- $units := dict "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 -}}
{{- $unit := regexFind "[A-Za-z]*$" $limit -}}
{{- if not (hasKey $units $unit) -}}
{{- fail (printf "replica.resources.limits.memory is %s: use a unit such as Mi or Gi" $limit) -}}
{{- end -}}
{{ mulf (trimSuffix $unit $limit) (get $units $unit) $percent 0.01 | int64 }}
{{- end }}
{{- end }}
