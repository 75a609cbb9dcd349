{{- $name := include "ha.name" . -}}
apiVersion: v1
kind: ServiceAccount
metadata: { name: {{ $name }} }
{{- if regexMatch "(?im)^ *cluster[.]discovery +.?k8s" (default "" .Values.sentinel.configuration) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: {{ $name }}-discovery }
rules:
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: {{ $name }}-discovery }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-discovery }
subjects: [{ kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }} }]
{{- end }}
{{- if .Values.sentinel.masterService.enabled }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: {{ $name }} }
rules:
  - { apiGroups: [""], resources: [pods], verbs: [list] }
  - apiGroups: [""]
    resources: [pods]
    verbs: [patch]
    resourceNames:
      {{- /* Extra pod names: the label must be removable from a master that is scaled away. */}}
      {{- range until (int (add .Values.replica.replicaCount 4)) }}
      - {{ $name }}-redis-{{ . }}
      {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: {{ $name }} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }} }
subjects: [{ kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote .Release.Namespace }} }]
{{- end }}
