{{- $name := include "ha.name" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
data:
  sentinel.conf: | {{- include "ha.sentinelConf" . | nindent 4 }}
  redis.conf: | {{- include "ha.redisConf" . | nindent 4 }}
  {{- if include "ha.hasProxy" . }}
  proxy.conf: | {{- include "ha.proxyConf" . | nindent 4 }}
  {{- end }}
  # Not in the pods' environment, so that scaling the supervisors does not restart the data pods.
  supervisors: |
    {{ range until (int .Values.sentinel.replicaCount) }}{{ $name }}-sentinel-{{ . }}.{{ include "ha.domain" $ }} {{ end }}
  {{- (.Files.Glob "scripts/*").AsConfig | nindent 2 }}
