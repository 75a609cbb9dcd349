{{- $name := include "ha.name" . }}
{{- $metrics := .Values.metrics }}
{{- $rule := $metrics.prometheusRule | default dict }}
{{- $monitors := dict }}
{{- if not (include "ha.isShared" .) }}{{ $_ := set $monitors (include "ha.bareName" (list . "proxy|metrics")) (list "sentinel" "http") }}{{ end }}
{{- if include "ha.hasProxy" . }}{{ $_ := set $monitors (print $name "-proxy") (list "proxy" "http") }}{{ end }}
{{- if and $metrics.enabled (include "ha.hasData" .) }}
{{- $_ := set $monitors (print $name "-metrics") (list "metrics" "metrics") }}
apiVersion: v1
kind: Service
{{ include "ha.metadata" (dict "root" . "suffix" "metrics" "component" "metrics") }}
spec:
  publishNotReadyAddresses: true
  selector: {{- include "ha.selector" (list . "redis") | nindent 4 }}
  ports: [{ name: metrics, port: 9121 }]
{{- end }}
{{- if $metrics.serviceMonitor.enabled }}
{{- range $monitor, $target := $monitors }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
{{ include "ha.metadata" (dict "root" $ "name" $monitor "labels" $metrics.serviceMonitor.additionalLabels) }}
spec:
  selector:
    matchLabels: {{- include "ha.selector" (list $ (first $target)) | nindent 6 }}
  endpoints: [{ port: {{ last $target }}, interval: {{ $metrics.serviceMonitor.interval }} }]
{{- end }}
{{- end }}
{{- if $rule.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
{{ include "ha.metadata" (dict "root" . "name" (include "ha.bareName" (list . "backup|labels")) "labels" $rule.additionalLabels) }}
spec: {{- .Files.Get "files/rules.yml" | nindent 2 }}
{{- end }}
{{- if and $rule.alertLabels (include "ha.hasData" .) }}
{{- /* Releases with their own supervisors can have the same master's name. */}}
{{- $job := ternary "" (printf ", job=\"%s-sentinel\"" $name) (not (empty (include "ha.isShared" .))) }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
{{ include "ha.metadata" (dict "root" . "suffix" "labels" "labels" ($rule.additionalLabels | default $metrics.serviceMonitor.additionalLabels)) }}
spec:
  groups:
    - name: {{ $name }}-labels
      rules:
        - record: master:sentinelha_labels:group
          expr: {{ printf "master:sentinelha_monitored:group{master_name=%q%s}" (include "ha.master" .) $job | quote }}
          labels: {{ toJson $rule.alertLabels }}
{{- end }}
