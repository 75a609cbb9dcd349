{{/* The link of a standby. The role is the supervisors' state, so no value sets it. */}}

{{- define "ha.hasLink" -}}
{{- if (.Values.standby).enabled -}}
{{- $source := .Values.standby.source | default dict -}}
{{- if eq (empty $source.sentinels) (empty $source.server) }}{{ fail "standby.source needs either sentinels or server: set exactly one" }}{{ end -}}
{{- if not (include "ha.hasProxy" .) }}{{ fail "standby.enabled needs data pods and proxies: set replica.enabled and proxy.enabled" }}{{ end -}}
{{- if include "ha.isLossless" . }}{{ fail (printf "a standby cannot have writeSafety %s: set writeSafety=guarded, or turn standby.enabled off and restore a backup instead" (include "ha.level" .)) }}{{ end -}}
true
{{- end -}}
{{- end }}

{{- define "ha.linkAddress" -}}
{{ include "ha.name" . }}-link.{{ include "ha.domain" . }}:6390
{{- end }}

{{- define "ha.linkTlsSecret" -}}
{{ if include "ha.hasLink" . }}{{ (.Values.standby.tls).existingSecret }}{{ end }}
{{- end }}

{{- define "ha.linkVariables" -}}
{{ include "ha.passwordVariable" (list . "ADMIN_PASSWORD") }}
{{- $auth := .Values.standby.auth | default dict }}
{{- with $auth.existingSecret }}
- name: SOURCE_PASSWORD
  valueFrom: { secretKeyRef: { name: {{ quote . }}, key: {{ quote ($auth.existingSecretPasswordKey | default "redis-password") }} } }
{{- end }}
{{- end }}

{{/*
The login and TLS files for the source. Takes a list: the root, and the names under which a file
wants the user and password for servers, the same for Sentinels, and the three TLS files.
*/}}
{{- define "ha.sourceAccess" -}}
{{- $standby := (first .).Values.standby -}}
{{- $auth := $standby.auth | default dict -}}
{{- $names := splitList " " (last .) -}}
{{- range $i := ternary (list 0 2) (list 0) (and (not $standby.source.server) (dig "sentinel" true $auth)) }}
{{- with $auth.user }}
{{ index $names $i }} {{ quote . }}
{{- end }}
{{ index $names (add1 $i) }} "${SOURCE_PASSWORD}"
{{- end }}
{{- if include "ha.linkTlsSecret" (first .) }}
{{ index $names 4 }} /source-tls/ca.crt
{{- if dig "clientCertificate" true $standby.tls }}
{{ index $names 5 }} /source-tls/tls.crt
{{ index $names 6 }} /source-tls/tls.key
{{- end }}
{{- end }}
{{- end }}

{{/* It follows the line that names the master. */}}
{{- define "ha.linkConf" -}}
{{- $source := .Values.standby.source -}}
{{ if include "ha.tlsSecret" . }}tls-{{ end }}standby-port 6390
{{- if $source.server }}
source-server {{ $source.server }}
{{- else }}
source-sentinels {{ join "," $source.sentinels }}
source-master {{ $source.masterSet | default "mymaster" | quote }}
{{- end }}
source-forward {{ ternary "yes" "no" (dig "forward" true .Values.standby) }}
{{- if include "ha.linkTlsSecret" . }}
source-tls yes
{{- end }}
{{- include "ha.sourceAccess" (list . "source-user source-pass source-sentinel-user source-sentinel-pass source-tls-ca-cert-file source-tls-cert-file source-tls-key-file") }}
{{- end }}

{{/* For standby.sh. The first line keeps the login from going to an address that a proxy reports. */}}
{{- define "ha.sourceProfile" -}}
supervisors {{ .Values.standby.source.server | default (join "," .Values.standby.source.sentinels) }}
{{ include "ha.sourceAccess" (list . "server-user server-password user password cacert cert key") | trim }}
{{- end }}
