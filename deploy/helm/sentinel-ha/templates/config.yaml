{{- $name := include "ha.name" . }}
{{- $components := include "ha.components" . | splitList " " }}
{{- /* The ConfigMaps that pods have now. A pod must find its own until it is replaced. */}}
{{- $mounted := dict }}
{{- range (lookup "v1" "Pod" .Release.Namespace "").items }}
{{- $component := dig "metadata" "labels" "app.kubernetes.io/component" "" . }}
{{- range ternary .spec.volumes list (has $component $components) }}
{{- if regexMatch (printf "^%s(-%s-[0-9a-f]{10})?$" $name $component) ((.configMap).name | default "") }}
{{- $_ := set $mounted .configMap.name $component }}
{{- end }}
{{- end }}
{{- end }}
{{- $files := dict }}
{{- range $components }}{{ $files = merge $files (print (include "ha.configFiles" (list $ .)) "\n" | fromYaml) }}{{ end }}
{{- if hasKey $mounted $name }}
{{- range $file, $text := (lookup "v1" "ConfigMap" .Release.Namespace $name).data }}
{{- if regexMatch "[.]conf$|^persistence$" $file }}{{ $_ := set $files $file $text }}{{ end }}
{{- end }}
{{- end }}
# For jobs, which have no ConfigMap of their revision.
apiVersion: v1
kind: ConfigMap
{{ include "ha.metadata" (dict "root" . "name" (include "ha.configMap" .) "annotations" (dict "sentinelha.io/maxmemory-percent" (include "ha.maxmemoryPercent" .) "sentinelha.io/min-replicas" (include "ha.autoMinReplicas" .))) }}
data: {{- toYaml $files | nindent 2 }}
  {{- if include "ha.isShared" . }}
  join.conf: | {{- include "ha.joinConf" . | nindent 4 }}
  {{- end }}
  supervisors: |
    {{ include "ha.supervisors" . }}
  {{- (.Files.Glob "scripts/*").AsConfig | nindent 2 }}
---
# Not part of a revision, so that scaling restarts no other pods.
apiVersion: v1
kind: ConfigMap
{{ include "ha.metadata" (dict "root" . "suffix" "supervisors") }}
data:
  pods: |
    {{ .Values.replica.replicaCount }}
  supervisors: |
    {{ include "ha.supervisors" . }}
{{- if and (include "ha.hasData" .) (include "ha.seesCluster" .) }}
---
# It outlives the release, as the volumes do.
apiVersion: v1
kind: ConfigMap
{{ include "ha.metadata" (dict "root" . "name" (printf "%s-level" $name) "annotations" (dict "helm.sh/resource-policy" "keep")) }}
data:
  write-safety: {{ include "ha.level" . }}
{{- end }}
{{- $revisions := dict }}
{{- range $revision, $component := omit $mounted $name }}
{{- with (lookup "v1" "ConfigMap" $.Release.Namespace $revision).data }}{{ $_ := set $revisions $revision (toYaml .) }}{{ end }}
{{- end }}
{{- range $components }}
{{- $_ := set $revisions (include "ha.revision" (list $ .)) (include "ha.revisionFiles" (list $ .) | fromYaml | toYaml) }}
{{- end }}
{{- range $revision, $data := $revisions }}
---
apiVersion: v1
kind: ConfigMap
{{- /* Argo CD sees no pods here, so it deletes an earlier revision only after a healthy rollout. */}}
{{ include "ha.metadata" (dict "root" $ "name" $revision "annotations" (dict "argocd.argoproj.io/sync-options" "PruneLast=true")) }}
immutable: true
data: {{- $data | nindent 2 }}
{{- end }}
