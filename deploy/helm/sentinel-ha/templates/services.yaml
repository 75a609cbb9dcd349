apiVersion: v1
kind: Service
metadata:
  name: {{ include "ha.name" . }}-headless
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "ha.labels" (list . "") | nindent 4 }}
  ports: [{ name: redis, port: 6379 }, { name: sentinel, port: 26379 }]
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "ha.name" . }}-sentinel
  labels: {{- include "ha.labels" (list . "sentinel") | nindent 4 }}
spec:
  selector: {{- include "ha.labels" (list . "sentinel") | nindent 4 }}
  ports: [{ name: sentinel, port: 26379 }, { name: http, port: 9121 }]
{{- if .Values.sentinel.masterService.enabled }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "ha.name" . }}-master
spec:
  # A replica without its master is not ready, but must get writes as soon as it is promoted.
  publishNotReadyAddresses: true
  selector: {{- include "ha.labels" (list . "redis") | nindent 4 }}
    sentinelha.io/master: {{ quote .Values.sentinel.masterSet }}
  ports: [{ name: redis, port: 6379 }]
{{- end }}
{{- if .Values.metrics.serviceMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "ha.name" . }}
spec:
  selector:
    matchLabels: {{- include "ha.labels" (list . "sentinel") | nindent 6 }}
  endpoints: [{ port: http, interval: {{ .Values.metrics.serviceMonitor.interval }} }]
{{- end }}
