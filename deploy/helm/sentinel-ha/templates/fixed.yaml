{{- /* What no upgrade may change. Argo CD renders without lookups, but applies these objects first. */}}
{{- $name := include "ha.name" . }}
{{- $isBundled := not (empty (include "ha.isBundled" .)) }}
{{- $hasUsers := toString (not (empty (include "ha.usersSecret" .))) }}
{{- with (lookup "apps/v1" "StatefulSet" .Release.Namespace (print $name "-redis")).spec }}
{{- $server := first .template.spec.containers }}
{{- if ne (has "/config/start-server.sh" $server.command) $isBundled }}
{{- fail "a release cannot change between stock and bundled servers. To make Redis or Valkey lossless, also set server=stock. Otherwise install a new release, and import the data" }}
{{- end }}
{{- if ne (toString (contains "REPLICATION_PASSWORD" (toJson $server.env))) $hasUsers }}
{{- fail (printf "service users cannot be turned on or off, because old and new pods could not log in to each other: keep auth.enabled, auth.existingUsersSecret and the Secret %s-service-users as they were" $name) }}
{{- end }}
{{- end }}
{{- $master := include "ha.master" . }}
{{- $isShared := not (empty (include "ha.isShared" .)) }}
{{- with (lookup "apps/v1" "StatefulSet" .Release.Namespace (print $name "-redis")).spec | default (lookup "apps/v1" "StatefulSet" .Release.Namespace (print $name "-sentinel")).spec }}
{{- $variables := dict }}
{{- range (first .template.spec.containers).env }}{{ $_ := set $variables .name .value }}{{ end }}
{{- if or (ne (hasKey $variables "SHARED_SUPERVISORS") $isShared) (ne (hasKey $variables "MASTER_SET") (ne $master "")) }}
{{- fail "replica.enabled and sentinel.external.addresses cannot be turned on or off, because the pods would lose their supervisors: install a new release, and import the data" }}
{{- end }}
{{- if ne (get $variables "MASTER_SET") $master }}
{{- fail (printf "sentinel.masterSet cannot change to %s, because the supervisors would forget which pod is the master: set it to %s" $master $variables.MASTER_SET) }}
{{- end }}
{{- with get .selector.matchLabels "app.kubernetes.io/name" }}
{{- if ne . (include "ha.appName" $) }}
{{- fail (printf "nameOverride cannot change, because Kubernetes cannot change a selector: the pods of %s have the name %s" $name .) }}
{{- end }}
{{- end }}
{{- end }}
{{- /* Kubernetes would reject these too, but only after Helm has changed other objects. */}}
{{- range $component, $values := include "ha.statefulSets" . | fromJson }}
{{- with (lookup "apps/v1" "StatefulSet" $.Release.Namespace (print $name "-" $component)).spec }}
{{- $key := ternary "replica" "sentinel" (eq $component "redis") }}
{{- if ne (empty .volumeClaimTemplates) (empty (include "ha.hasOwnClaims" $values)) }}
{{- fail (printf "%s.persistence.enabled and .existingClaim cannot be turned on or off, because Kubernetes cannot change a StatefulSet's volumes: install a new release, and import the data" $key) }}
{{- end }}
{{- range .volumeClaimTemplates }}
{{- $class := ternary (.spec.storageClassName | default "-") "" (hasKey .spec "storageClassName") }}
{{- if ne ($values.persistence.storageClass | default $class) $class }}
{{- fail (printf "%s.persistence.storageClass cannot change, because Kubernetes cannot change a StatefulSet's volumes: set it to %q" $key $class) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- $first := dict "argocd.argoproj.io/sync-wave" "-1" }}
apiVersion: v1
kind: ConfigMap
{{ include "ha.metadata" (dict "root" . "suffix" "fixed" "annotations" $first) }}
immutable: true
data:
  server: {{ ternary "bundled" "stock" $isBundled }}
  service-users: {{ quote $hasUsers }}
---
# A second one, because existing releases cannot add a key to the first.
apiVersion: v1
kind: ConfigMap
{{ include "ha.metadata" (dict "root" . "suffix" "fixed-names" "annotations" $first) }}
immutable: true
data:
  master: {{ quote $master }}
  name-label: {{ include "ha.appName" . | quote }}
  shared-supervisors: {{ quote $isShared }}
