{{- $name := include "ha.name" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
data:
  sentinel.conf: | {{- include "ha.sentinelConf" . | nindent 4 }}
  redis.conf: | {{- include "ha.redisConf" . | nindent 4 }}
  sentinel-pod.conf: | {{- include "ha.sentinelPodConf" . | nindent 4 }}
  redis-pod.conf: | {{- include "ha.redisPodConf" . | nindent 4 }}
  persistence: {{ include "ha.persistence" . }}
  {{- if include "ha.hasProxy" . }}
  proxy-pod.conf: |
    sentinels {{ include "ha.supervisors" . | replace " " ":26379 " }}:26379
    {{- include "ha.proxyPodConf" . | nindent 4 }}
    include /config/proxy.conf
  proxy.conf: | {{- include "ha.proxyConf" . | nindent 4 }}
  {{- end }}
  # Not in the pods' environment, so that scaling the supervisors does not restart the data pods.
  supervisors: |
    {{ include "ha.supervisors" . }}
  {{- (.Files.Glob "scripts/*").AsConfig | nindent 2 }}
