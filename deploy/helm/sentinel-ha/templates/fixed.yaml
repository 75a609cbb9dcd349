{{- /* What no upgrade may change. Argo CD renders without lookups, but applies this object first. */}}
{{- $name := include "ha.name" . }}
{{- $isLossless := not (empty (include "ha.isLossless" .)) }}
{{- $hasUsers := toString (not (empty (include "ha.usersSecret" .))) }}
{{- with (lookup "apps/v1" "StatefulSet" .Release.Namespace (print $name "-redis")).spec }}
{{- $server := first .template.spec.containers }}
{{- if ne (has "/config/start-server.sh" $server.command) $isLossless }}
{{- fail "writeSafety cannot change between guarded and the other levels, because they run different servers: install a new release, and import the data" }}
{{- end }}
{{- if ne (toString (contains "REPLICATION_PASSWORD" (toJson $server.env))) $hasUsers }}
{{- fail (printf "service users cannot be turned on or off, because old and new pods could not log in to each other: keep auth.enabled, auth.existingUsersSecret and the Secret %s-service-users as they were" $name) }}
{{- end }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-fixed
  annotations: { argocd.argoproj.io/sync-wave: "-1" }
immutable: true
data:
  server: {{ ternary "bundled" "stock" $isLossless }}
  service-users: {{ quote $hasUsers }}
