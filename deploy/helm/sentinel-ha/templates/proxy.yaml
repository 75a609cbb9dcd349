{{- if include "ha.hasProxy" . }}
{{- $labels := include "ha.labels" (list . "proxy") }}
{{- $values := deepCopy .Values.proxy }}
{{- range list "nodeSelector" "tolerations" }}
{{- $_ := set $values . (index $values . | default (index $.Values.sentinel .)) }}
{{- end }}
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
  template: {{- include "ha.pod" (dict "root" . "component" "proxy" "values" $values "config" (include "ha.proxyConf" .)) | nindent 4 }}
      automountServiceAccountToken: false
      containers:
        - name: proxy
          image: "{{ .Values.sentinel.image.repository }}:{{ .Values.sentinel.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.sentinel.image.pullPolicy }}
          command: [bash, /config/start-proxy.sh]
          ports:
            - { name: redis, containerPort: 6379 }
            - { name: replicas, containerPort: 6380 }
            - { name: http, containerPort: 9122 }
          resources: {{ toJson $values.resources }}
          # New clients keep arriving until every node has removed the pod from the Service.
          lifecycle: { preStop: { exec: { command: [sleep, "5"] } } }
          livenessProbe: { httpGet: { path: /healthz, port: http }, timeoutSeconds: 5, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: /readyz, port: http }, timeoutSeconds: 3, periodSeconds: 5 }
          {{- include "ha.containerSecurity" . | nindent 10 }}
          volumeMounts:
            - { name: config, mountPath: /config }
            - { name: tmp, mountPath: /tmp }
          {{- with include "ha.passwordVariable" . }}
          env: {{- . | nindent 12 }}
          {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "ha.name" . }}-proxy
  labels: {{- $labels | nindent 4 }}
spec:
  selector: {{- $labels | nindent 4 }}
  ports: [{ name: redis, port: 6379 }, { name: replicas, port: 6380 }, { name: http, port: 9122 }]
{{- if .Values.metrics.serviceMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "ha.name" . }}-proxy
spec:
  selector:
    matchLabels: {{- $labels | nindent 6 }}
  endpoints: [{ port: http, interval: {{ .Values.metrics.serviceMonitor.interval }} }]
{{- end }}
{{- end }}
