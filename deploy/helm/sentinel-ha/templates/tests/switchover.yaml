{{- $values := pick .Values.sentinel "nodeSelector" "tolerations" "podSecurityContext" "containerSecurityContext" }}
{{- $pod := dict "root" . "component" "test" "values" $values }}
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "ha.name" . }}-test
  labels: {{- include "ha.labels" (list . "test") | nindent 4 }}
  annotations: { helm.sh/hook: test }
spec: {{- include "ha.podBasics" $pod | nindent 2 }}
  restartPolicy: Never
  automountServiceAccountToken: false
  containers:
    - name: test
      {{- include "ha.dataImage" . | nindent 6 }}
      {{- if include "ha.hasProxy" . }}
      command: [bash, /config/test.sh, {{ include "ha.name" . }}-proxy]
      {{- else }}
      command: [bash, /config/test.sh]
      {{- end }}
      resources: { requests: { cpu: 10m, memory: 16Mi } }
      {{- include "ha.container" $pod | nindent 6 }}
