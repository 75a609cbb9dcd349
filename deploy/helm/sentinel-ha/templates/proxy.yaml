{{- if include "ha.hasProxy" . }}
{{- $values := deepCopy .Values.proxy }}
{{- range list "nodeSelector" "tolerations" }}
{{- $_ := set $values . (index $values . | default (index $.Values.sentinel .)) }}
{{- end }}
{{- $pod := dict "root" . "component" "proxy" "values" $values }}
{{- $count := required "proxy.replicaCount is missing: upgrade with --reset-then-reuse-values instead of --reuse-values" $values.replicaCount }}
apiVersion: apps/v1
kind: Deployment
{{ include "ha.metadata" (dict "root" . "suffix" "proxy" "component" "proxy") }}
spec:
  replicas: {{ if include "ha.isStopped" . }}0{{ else }}{{ $count }}{{ end }}
  {{- if eq (toString $values.podAntiAffinityPreset) "hard" }}
  # There may be no node for an additional pod.
  strategy: { rollingUpdate: { maxUnavailable: 1 } }
  {{- end }}
  selector:
    matchLabels: {{- include "ha.fixedSelector" (list . "proxy") | nindent 6 }}
  template: {{- include "ha.pod" $pod | nindent 4 }}
        - name: proxy
          {{- include "ha.ownImage" . | nindent 10 }}
          command: [bash, /config/start-proxy.sh]
          ports:
            - { name: redis, containerPort: 6379 }
            - { name: replicas, containerPort: 6380 }
            - { name: http, containerPort: 9122 }
          resources: {{ toJson $values.resources }}
          # New clients keep arriving until every node has removed the pod from the Service.
          lifecycle: { preStop: { exec: { command: [sleep, "5"] } } }
          {{- include "ha.httpProbes" $values | nindent 10 }}
          {{- include "ha.container" $pod | nindent 10 }}
        {{- include "ha.sidecars" $values | nindent 8 }}
{{- end }}
