apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "ha.name" . }}
data:
  sentinel.conf: | {{- include "ha.sentinelConf" . | nindent 4 }}
  redis.conf: | {{- include "ha.redisConf" . | nindent 4 }}
  {{- if include "ha.hasProxy" . }}
  proxy.conf: | {{- include "ha.proxyConf" . | nindent 4 }}
  {{- end }}
  # Not in the pods' environment, so that scaling the supervisors does not restart the data pods.
  supervisors: |
    {{ range until (int .Values.sentinel.replicaCount) }}{{ include "ha.name" $ }}-sentinel-{{ . }}.{{ include "ha.domain" $ }} {{ end }}
  {{- (.Files.Glob "scripts/*").AsConfig | nindent 2 }}
{{- if and .Values.auth.enabled (not .Values.auth.existingSecret) }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "ha.name" . }}
stringData:
  {{ .Values.auth.existingSecretPasswordKey }}: {{ include "ha.password" . | quote }}
{{- end }}
