{{- if .Values.pdb.create }}
{{- $components := list "redis" "sentinel" }}
{{- if include "ha.hasProxy" . }}{{ $components = append $components "proxy" }}{{ end }}
{{- range $components }}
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
