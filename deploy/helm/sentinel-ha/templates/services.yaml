{{- define "ha.clientService" -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "ha.name" .root }}-{{ .name }}
  labels: {{- include "ha.labels" (list .root .name) | nindent 4 }}
  annotations: {{ toJson ((.values).annotations | default dict) }}
spec:
  type: {{ (.values).type | default "ClusterIP" }}
{{- end -}}

{{- $name := include "ha.name" . -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-headless
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "ha.labels" (list . "") | nindent 4 }}
  ports: [{ name: redis, port: 6379 }, { name: sentinel, port: 26379 }]
{{- /* A pod's own address changes with each replacement, and DNS caches keep the old one for up to
30 s. The address of a Service stays. */}}
{{- range $component, $values := dict "redis" .Values.replica "sentinel" .Values.sentinel }}
{{- /* Pods that are being scaled away keep theirs until the next upgrade, for a switchover. */}}
{{- $running := ((lookup "apps/v1" "StatefulSet" $.Release.Namespace (print $name "-" $component)).spec).replicas }}
{{- range until (max $values.replicaCount ($running | default 0) | int) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-{{ $component }}-{{ . }}
  labels: {{- include "ha.labels" (list $ "pod") | nindent 4 }}
  # Argo CD renders without lookups, and would delete it while the pod still switches over.
  annotations: { argocd.argoproj.io/sync-options: Prune=false, argocd.argoproj.io/compare-options: IgnoreExtraneous }
spec:
  publishNotReadyAddresses: true
  selector: { statefulset.kubernetes.io/pod-name: {{ $name }}-{{ $component }}-{{ . }} }
  {{- if eq $component "redis" }}
  ports: [{ name: redis, port: 6379 }]
  {{- else }}
  ports: [{ name: sentinel, port: 26379 }, { name: cluster, port: 4370 }]
  {{- end }}
{{- end }}
{{- end }}
---
{{ include "ha.clientService" (dict "root" . "name" "sentinel" "values" .Values.sentinel.service) }}
  selector: {{- include "ha.labels" (list . "sentinel") | nindent 4 }}
  ports: [{ name: sentinel, port: 26379 }, { name: http, port: 9121 }]
{{- if .Values.sentinel.masterService.enabled }}
---
{{ include "ha.clientService" (dict "root" . "name" "master" "values" .Values.sentinel.masterService) }}
  # A replica without its master is not ready, but must get writes as soon as it is promoted.
  publishNotReadyAddresses: true
  selector: {{- include "ha.labels" (list . "redis") | nindent 4 }}
    sentinelha.io/master: {{ quote .Values.sentinel.masterSet }}
  ports: [{ name: redis, port: 6379 }]
{{- end }}
{{- if include "ha.hasProxy" . }}
---
{{ include "ha.clientService" (dict "root" . "name" "proxy" "values" .Values.proxy.service) }}
  selector: {{- include "ha.labels" (list . "proxy") | nindent 4 }}
  ports: [{ name: redis, port: 6379 }, { name: replicas, port: 6380 }, { name: http, port: 9122 }]
{{- end }}
