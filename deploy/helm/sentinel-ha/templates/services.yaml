{{- define "ha.clientService" -}}
apiVersion: v1
kind: Service
{{ include "ha.metadata" (dict "root" .root "suffix" .name "component" .name "annotations" (.values).annotations) }}
spec:
  type: {{ (.values).type | default "ClusterIP" }}
  {{- /* Kubernetes rejects these in a Service that has no address outside the cluster. */}}
  {{- if ne ((.values).type | default "ClusterIP") "ClusterIP" }}
  {{- range $key, $value := omit .values "enabled" "type" "annotations" }}
  {{- if $value }}
  {{ $key }}: {{ toJson $value }}
  {{- end }}
  {{- end }}
  {{- end }}
{{- end -}}

{{- $name := include "ha.name" . -}}
apiVersion: v1
kind: Service
{{ include "ha.metadata" (dict "root" . "suffix" "headless") }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "ha.selector" (list . "") | nindent 4 }}
  ports: [{ name: redis, port: 6379 }, { name: sentinel, port: 26379 }]
{{- /* A pod's own address changes with each replacement, and DNS caches keep the old one for up to
30 s. The address of a Service stays. */}}
{{- range $component, $values := include "ha.statefulSets" . | fromJson }}
{{- /* Pods that are being scaled away keep theirs until the next upgrade, for a switchover. */}}
{{- $running := ((lookup "apps/v1" "StatefulSet" $.Release.Namespace (print $name "-" $component)).spec).replicas }}
{{- range until (max $values.replicaCount ($running | default 0) | int) }}
---
apiVersion: v1
kind: Service
{{- /* Argo CD renders without lookups, and would delete it while the pod still switches over. */}}
{{- $annotations := dict "argocd.argoproj.io/sync-options" "Prune=false" "argocd.argoproj.io/compare-options" "IgnoreExtraneous" }}
{{ include "ha.metadata" (dict "root" $ "suffix" (print $component "-" .) "component" "pod" "annotations" $annotations) }}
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
{{- if not (include "ha.isShared" .) }}
---
{{ include "ha.clientService" (dict "root" . "name" "sentinel" "values" .Values.sentinel.service) }}
  selector: {{- include "ha.selector" (list . "sentinel") | nindent 4 }}
  ports: [{ name: sentinel, port: 26379 }, { name: http, port: 9121 }]
{{- end }}
{{- if include "ha.hasMasterService" . }}
---
{{ include "ha.clientService" (dict "root" . "name" "master" "values" .Values.sentinel.masterService) }}
  # A replica without its master is not ready, but must get writes as soon as it is promoted.
  publishNotReadyAddresses: true
  selector: {{- include "ha.selector" (list . "redis") | nindent 4 }}
    sentinelha.io/master: {{ include "ha.master" . | quote }}
  ports: [{ name: redis, port: 6379 }]
{{- end }}
{{- if include "ha.hasProxy" . }}
---
{{ include "ha.clientService" (dict "root" . "name" "proxy" "values" .Values.proxy.service) }}
  selector: {{- include "ha.selector" (list . "proxy") | nindent 4 }}
  ports: [{ name: redis, port: 6379 }, { name: replicas, port: 6380 }, { name: http, port: 9122 }]
{{- end }}
{{- if include "ha.hasLink" . }}
---
{{- /* Not a port of the proxies' own Service, which may be open to the outside. */}}
{{ include "ha.clientService" (dict "root" . "name" "link") }}
  selector: {{- include "ha.selector" (list . "proxy") | nindent 4 }}
  ports: [{ name: link, port: 6390 }]
{{- end }}
