{{- if include "ha.hasProxy" . }}
{{- $labels := include "ha.labels" (list . "proxy") }}
{{- $values := deepCopy .Values.proxy }}
{{- range list "nodeSelector" "tolerations" }}
{{- $_ := set $values . (index $values . | default (index $.Values.sentinel .)) }}
{{- end }}
{{- $pod := dict "root" . "component" "proxy" "values" $values "config" (print (include "ha.proxyConf" .) (include "ha.proxyPodConf" .)) }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "ha.name" . }}-proxy
  labels: {{- $labels | nindent 4 }}
spec:
  replicas: {{ required "proxy.replicaCount is missing: upgrade with --reset-then-reuse-values instead of --reuse-values" $values.replicaCount }}
  {{- if eq (toString $values.podAntiAffinityPreset) "hard" }}
  # There may be no node for an additional pod.
  strategy: { rollingUpdate: { maxUnavailable: 1 } }
  {{- end }}
  selector:
    matchLabels: {{- $labels | nindent 6 }}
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
          startupProbe: { httpGet: { path: /healthz, port: http }, timeoutSeconds: 5, periodSeconds: 2, failureThreshold: 150 }
          livenessProbe: { httpGet: { path: /healthz, port: http }, timeoutSeconds: 5, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: /readyz, port: http }, timeoutSeconds: 3, periodSeconds: 5 }
          {{- include "ha.container" $pod | nindent 10 }}
        {{- include "ha.sidecars" $values | nindent 8 }}
      automountServiceAccountToken: false
{{- end }}
