{{/*
Names, and answers that several templates need from the values. "helm upgrade --reuse-values" keeps
the defaults of an older chart, so a value that was added later may be absent with its parents.
*/}}

{{- define "ha.name" -}}
{{ .Values.fullnameOverride | default .Release.Name | trunc 42 | trimSuffix "-" }}
{{- end }}

{{/* What follows a Service's name in DNS. Each data pod and supervisor has a Service of its name. */}}
{{- define "ha.domain" -}}
{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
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

{{- define "ha.supervisors" -}}
{{- range $i := until (int .Values.sentinel.replicaCount) }}{{ if $i }} {{ end }}{{ include "ha.name" $ }}-sentinel-{{ $i }}.{{ include "ha.domain" $ }}{{ end }}
{{- end }}

{{- define "ha.isInstalled" -}}
{{ if lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-redis" (include "ha.name" .)) }}true{{ end }}
{{- end }}

{{- define "ha.hasProxy" -}}
{{ if (.Values.proxy).enabled }}true{{ end }}
{{- end }}

{{/* Whether the data pods run the bundled server. */}}
{{- define "ha.isLossless" -}}
{{ if has .Values.writeSafety (list "lossless" "linearizable") }}true{{ end }}
{{- end }}

{{/* Takes the values of a component. */}}
{{- define "ha.isPersistent" -}}
{{ if dig "persistence" "enabled" true . }}true{{ end }}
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
image: "{{ include "ha.repository" (list . .Values.image.repository) }}:{{ .Values.image.tag }}"
imagePullPolicy: {{ .Values.image.pullPolicy }}
{{- end }}

{{- define "ha.ownImage" -}}
{{- $tag := .Values.sentinel.image.tag | default .Chart.AppVersion | toString -}}
{{- if regexMatch "^(0[.]2|1[.][01])[.][0-9]+$" $tag -}}
{{- fail (printf "sentinel.image.tag is %s, but this chart's data pods need supervisors of 1.2.0 or later: remove the tag, or raise it" $tag) -}}
{{- end -}}
image: "{{ include "ha.repository" (list . .Values.sentinel.image.repository) }}:{{ $tag }}"
imagePullPolicy: {{ .Values.sentinel.image.pullPolicy }}
{{- end }}
