{{- $policy := .Values.networkPolicy }}
{{- if ($policy).enabled }}
{{- $name := include "ha.name" . }}
{{- $release := dict "matchLabels" (dict "app.kubernetes.io/instance" .Release.Name) "matchExpressions" (list (dict "key" "app.kubernetes.io/name" "operator" "In" "values" (list "sentinel-ha" "sentinel-ha-proxy"))) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
spec:
  podSelector: {{ toJson $release }}
  policyTypes: [Ingress]
  ingress:
    - from: [{ podSelector: {{ toJson $release }} }]
    - ports: [{ port: 9121 }, { port: 9122 }]
    - ports: [{ port: 6379 }, { port: 6380 }, { port: 26379 }]
      {{- if not (dig "allowExternal" true $policy) }}
      from: [{ podSelector: { matchLabels: { {{ $name }}-client: "true" } } }]
      {{- end }}
    {{- range $policy.extraIngress }}
    - {{ toJson . }}
    {{- end }}
{{- end }}
