{{- $name := include "ha.name" . }}
{{- $metrics := .Values.metrics }}
{{- $monitors := dict $name (list "sentinel" "http") }}
{{- if include "ha.hasProxy" . }}{{ $_ := set $monitors (print $name "-proxy") (list "proxy" "http") }}{{ end }}
{{- if $metrics.enabled }}
{{- $_ := set $monitors (print $name "-metrics") (list "metrics" "metrics") }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-metrics
  labels: {{- include "ha.labels" (list . "metrics") | nindent 4 }}
spec:
  publishNotReadyAddresses: true
  selector: {{- include "ha.labels" (list . "redis") | nindent 4 }}
  ports: [{ name: metrics, port: 9121 }]
{{- end }}
{{- if $metrics.serviceMonitor.enabled }}
{{- range $monitor, $target := $monitors }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $monitor }}
  labels: {{ toJson ($metrics.serviceMonitor.additionalLabels | default dict) }}
spec:
  selector:
    matchLabels: {{- include "ha.labels" (list $ (first $target)) | nindent 6 }}
  endpoints: [{ port: {{ last $target }}, interval: {{ $metrics.serviceMonitor.interval }} }]
{{- end }}
{{- end }}
{{- if ($metrics.prometheusRule).enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{ toJson ($metrics.prometheusRule.additionalLabels | default dict) }}
spec: {{- .Files.Get "files/rules.yml" | nindent 2 }}
{{- end }}
