{{- /* "kubectl apply" would run this hook at once, and so switch the master over. */}}
{{- if and (include "ha.seesCluster" .) (include "ha.hasData" .) }}
{{- $values := pick .Values.sentinel "nodeSelector" "tolerations" "podSecurityContext" "containerSecurityContext" }}
{{- $pod := dict "root" . "component" "test" "values" $values }}
apiVersion: v1
kind: Pod
{{ include "ha.metadata" (dict "root" . "suffix" "test" "component" "test" "annotations" (dict "helm.sh/hook" "test")) }}
spec: {{- include "ha.podBasics" $pod | nindent 2 }}
  restartPolicy: Never
  containers:
    - name: test
      {{- include "ha.dataImage" . | nindent 6 }}
      {{- if include "ha.hasProxy" . }}
      command: [bash, /config/test.sh, {{ include "ha.name" . }}-proxy]
      {{- else }}
      command: [bash, /config/test.sh]
      {{- end }}
      resources: {{ include "ha.clientResources" . }}
      {{- include "ha.container" $pod | nindent 6 }}
{{- end }}
