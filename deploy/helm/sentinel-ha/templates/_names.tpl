{{/* Names, labels and selectors. */}}

{{- define "ha.wholeName" -}}
{{- $name := .Release.Name -}}
{{- with .Values.nameOverride }}{{ if not (contains . $name) }}{{ $name = print $name "-" . }}{{ end }}{{ end -}}
{{ .Values.fullnameOverride | default $name }}
{{- end }}

{{- define "ha.name" -}}
{{ include "ha.wholeName" . | trunc 42 | trimSuffix "-" }}
{{- end }}

{{/*
The name of an object without a suffix. Takes a list: the root, and the suffixes of other objects of
its kind. The ServiceMonitor of a release "cache-proxy" must not be that of the proxies of "cache".
No release has a dot in its name.
*/}}
{{- define "ha.bareName" -}}
{{- $name := include "ha.name" (first .) -}}
{{ $name }}{{ if regexMatch (printf "-(%s)$" (last .)) $name }}.release{{ end }}
{{- end }}

{{/* A release keeps the ConfigMap that it has, because pods may mount it. */}}
{{- define "ha.configMap" -}}
{{- $name := include "ha.name" . -}}
{{- $bare := include "ha.bareName" (list . "supervisors|fixed|fixed-names") -}}
{{- if and (ne $bare $name) (hasKey ((lookup "v1" "ConfigMap" .Release.Namespace $name).data | default dict) "common.sh") -}}
{{ $name }}
{{- else -}}
{{ $bare }}
{{- end }}
{{- end }}

{{- define "ha.appName" -}}
{{ .Values.nameOverride | default "sentinel-ha" }}
{{- end }}

{{/* What follows a Service's name in DNS. Each data pod and supervisor has a Service of its name. */}}
{{- define "ha.domain" -}}
{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{/* Empty in a release of only supervisors. */}}
{{- define "ha.master" -}}
{{- if include "ha.isShared" . -}}
{{ .Values.sentinel.masterSet | default (print .Release.Namespace "." (include "ha.name" .)) }}
{{- else if include "ha.hasData" . -}}
{{ .Values.sentinel.masterSet | default "mymaster" }}
{{- end }}
{{- end }}

{{/*
The selector of a StatefulSet or Deployment, which no upgrade can change. Like the next two, it takes
a list: the root, and the component. Their own name keeps proxies out of the headless Service.
*/}}
{{- define "ha.fixedSelector" -}}
app.kubernetes.io/name: "{{ include "ha.appName" (first .) }}{{ if eq (last .) "proxy" }}-proxy{{ end }}"
app.kubernetes.io/instance: {{ (first .).Release.Name | quote }}
{{- with last . }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- end }}

{{/*
Every other selector. Pods of chart 1.2.0 lack the group's label, and would drop out of their Services
during the upgrade. So it is required only where census/groups.yaml has found another group.
*/}}
{{- define "ha.selector" -}}
{{- $root := first . -}}
{{ include "ha.fixedSelector" . }}
{{- $_ := set $root.Release (print "sentinel-ha selected " (include "ha.appName" $root)) true }}
{{- if gt (len (get $root.Release (print "sentinel-ha groups " (include "ha.appName" $root)))) 1 }}
sentinelha.io/group: {{ include "ha.name" $root | quote }}
{{- end }}
{{- end }}

{{- define "ha.labels" -}}
{{- $own := set (include "ha.fixedSelector" . | fromYaml) "sentinelha.io/group" (include "ha.name" (first .)) -}}
{{ merge $own ((first .).Values.commonLabels | default dict) | toYaml }}
{{- end }}

{{/* Takes a dict: root, and optionally name or suffix, component, labels and annotations. */}}
{{- define "ha.metadata" -}}
{{- $labels := include "ha.labels" (list .root (.component | default "")) | fromYaml -}}
{{- $annotations := merge (dict) (.annotations | default dict) (.root.Values.commonAnnotations | default dict) -}}
metadata:
  name: {{ .name | default (include "ha.name" .root) }}{{ with .suffix }}-{{ . }}{{ end }}
  namespace: {{ quote .root.Release.Namespace }}
  labels: {{- mergeOverwrite $labels (.labels | default dict) | toYaml | nindent 4 }}
  {{- with $annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}

{{- define "ha.serviceAccount" -}}
{{- $account := .Values.serviceAccount | default dict -}}
{{ $account.name | default (ternary (include "ha.name" .) "default" (dig "create" true $account)) }}
{{- end }}
