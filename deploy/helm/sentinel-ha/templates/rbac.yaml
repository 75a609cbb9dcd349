{{- $name := include "ha.name" . }}
{{- $account := .Values.serviceAccount | default dict }}
{{- $subject := include "ha.serviceAccount" . }}
{{- if and (dig "create" true $account) (or $account (not (include "ha.isShared" .))) }}
apiVersion: v1
kind: ServiceAccount
{{ include "ha.metadata" (dict "root" . "name" $subject "annotations" $account.annotations) }}
{{- end }}
{{- if and (eq $subject "default") (include "ha.createsRoles" .) (or (include "ha.hasDiscovery" .) (include "ha.hasMasterService" .)) }}
{{- fail "every pod of the namespace would get the supervisors' permissions: set serviceAccount.name, or serviceAccount.create=true" }}
{{- end }}
{{- if and (include "ha.hasDiscovery" .) (include "ha.createsRoles" .) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "ha.metadata" (dict "root" . "suffix" "discovery") }}
rules:
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "ha.metadata" (dict "root" . "suffix" "discovery") }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-discovery }
subjects: [{ kind: ServiceAccount, name: {{ $subject }}, namespace: {{ quote .Release.Namespace }} }]
{{- end }}
{{- if and (include "ha.hasMasterService" .) (include "ha.createsRoles" .) }}
{{- $role := include "ha.bareName" (list . "discovery") }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "ha.metadata" (dict "root" . "name" $role) }}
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
{{ include "ha.metadata" (dict "root" . "name" $role) }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $role }} }
subjects: [{ kind: ServiceAccount, name: {{ $subject }}, namespace: {{ quote .Release.Namespace }} }]
{{- end }}
