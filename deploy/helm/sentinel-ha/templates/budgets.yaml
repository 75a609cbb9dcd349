{{- if .Values.pdb.create }}
{{- range include "ha.components" . | splitList " " }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "ha.metadata" (dict "root" $ "suffix" . "component" .) }}
spec:
  maxUnavailable: {{ $.Values.pdb.maxUnavailable }}
  selector:
    matchLabels: {{- include "ha.selector" (list $ .) | nindent 6 }}
{{- end }}
{{- end }}
