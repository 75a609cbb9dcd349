{{- $policy := .Values.networkPolicy }}
{{- if ($policy).enabled }}
{{- $name := include "ha.name" . }}
{{- $app := include "ha.appName" . }}
{{- $labels := omit (include "ha.selector" (list . "") | fromYaml) "app.kubernetes.io/name" }}
{{- $release := dict "matchLabels" $labels "matchExpressions" (list (dict "key" "app.kubernetes.io/name" "operator" "In" "values" (list $app (print $app "-proxy")))) }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "ha.metadata" (dict "root" .) }}
spec:
  podSelector: {{ toJson $release }}
  policyTypes: [Ingress]
  ingress:
    - from: [{ podSelector: {{ toJson $release }} }]
    - ports: [{ port: 9121 }, { port: 9122 }]
    - ports: [{ port: 6379 }, { port: 6380 }, { port: 26379 }]
      {{- if not (dig "allowExternal" true $policy) }}
      from:
        - podSelector: { matchLabels: { {{ $name }}-client: "true" } }
        {{- if not (include "ha.hasData" .) }}
        - namespaceSelector: {}
          podSelector: { matchExpressions: [{ key: sentinelha.io/group, operator: Exists }] }
        {{- end }}
        {{- range (.Values.sentinel.external).addresses }}
        {{- $host := replace ":26379" "" . | splitList "." }}
        - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: {{ rest $host | first | default $.Release.Namespace | quote }} } }
          podSelector: { matchLabels: { statefulset.kubernetes.io/pod-name: {{ first $host | quote }} } }
        {{- end }}
      {{- end }}
    {{- range $policy.extraIngress }}
    - {{ toJson . }}
    {{- end }}
{{- end }}
