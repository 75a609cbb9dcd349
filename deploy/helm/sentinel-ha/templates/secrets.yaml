{{- $name := include "ha.name" . }}
{{- if and .Values.auth.enabled (not .Values.auth.existingSecret) }}
apiVersion: v1
kind: Secret
{{ include "ha.metadata" (dict "root" .) }}
stringData:
  {{ .Values.auth.existingSecretPasswordKey | default "redis-password" }}: {{ include "ha.password" . | quote }}
{{- end }}
{{- /* An upgrade that names a generated Secret as the existing one would otherwise delete it. */}}
{{- $keep := dict "helm.sh/resource-policy" "keep" }}
{{- if not (or .Values.auth.existingTokenSecret (include "ha.isShared" .)) }}
{{- $existing := (lookup "v1" "Secret" .Release.Namespace (include "ha.tokenSecret" .)).data | default dict }}
---
apiVersion: v1
kind: Secret
{{ include "ha.metadata" (dict "root" . "name" (include "ha.tokenSecret" .) "annotations" $keep) }}
data:
  {{- range list "http-token" "cluster-secret" }}
  {{ . }}: {{ get $existing . | default (randAlphaNum 48 | b64enc) }}
  {{- end }}
{{- end }}
{{- if and (include "ha.usersSecret" .) (not .Values.auth.existingUsersSecret) }}
{{- $existing := (lookup "v1" "Secret" .Release.Namespace (include "ha.usersSecret" .)).data | default dict }}
---
apiVersion: v1
kind: Secret
{{ include "ha.metadata" (dict "root" . "name" (include "ha.usersSecret" .) "annotations" $keep) }}
data:
  {{- range list "replication" "supervisor" "peer" "proxy" }}
  {{ . }}: {{ get $existing . | default (randAlphaNum 48 | b64enc) }}
  {{- end }}
{{- /* A Secret of their own, because a rollback would remove keys that the earlier chart lacks. */}}
{{- $existing = (lookup "v1" "Secret" .Release.Namespace (include "ha.loginsSecret" .)).data | default dict }}
---
apiVersion: v1
kind: Secret
{{ include "ha.metadata" (dict "root" . "name" (include "ha.loginsSecret" .) "annotations" $keep) }}
data:
  {{- range list "app" "monitor" }}
  {{ . }}: {{ get $existing . | default (randAlphaNum 48 | b64enc) }}
  {{- end }}
{{- end }}
{{- if and (include "ha.tlsSecret" .) (not .Values.tls.existingSecret) }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
{{ include "ha.metadata" (dict "root" .) }}
spec:
  secretName: {{ include "ha.tlsSecret" . }}
  issuerRef: {{ toJson .Values.tls.certManager.issuerRef }}
  usages: [digital signature, key encipherment, server auth, client auth]
  dnsNames:
    {{- $services := list }}
    {{- range list "proxy" "master" "sentinel" }}
    {{- $services = append $services (print $name "-" .) }}
    - {{ $name }}-{{ . }}
    - {{ $name }}-{{ . }}.{{ $.Release.Namespace }}
    - {{ $name }}-{{ . }}.{{ $.Release.Namespace }}.svc
    {{- end }}
    {{- range $component, $values := include "ha.statefulSets" . | fromJson }}
    {{- range until (int $values.replicaCount) }}{{ $services = append $services (print $name "-" $component "-" .) }}{{ end }}
    {{- end }}
    {{- /* The first stock master is known by this name until its first switchover. */}}
    {{- range append $services (print $name "-redis-0." $name "-headless") }}
    - {{ . }}.{{ include "ha.domain" $ }}
    {{- end }}
    {{- range .Values.tls.certManager.extraDnsNames }}
    - {{ quote . }}
    {{- end }}
{{- end }}
