{{- if .Values.pdb.create }}
{{- range list "redis" "sentinel" }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "ha.name" $ }}-{{ . }}
spec:
  maxUnavailable: {{ $.Values.pdb.maxUnavailable }}
  selector:
    matchLabels: {{- include "ha.labels" (list $ .) | nindent 6 }}
{{- end }}
{{- end }}
