{{- /* How a group joins and leaves the supervisors of another release. */}}
{{- $external := .Values.sentinel.external | default dict }}
{{- if not (or (include "ha.hasData" .) .Values.auth.enabled) }}
{{- fail "shared supervisors hold every group's password, so they need one of their own: leave auth.enabled on" }}
{{- end }}
{{- /* For a release that has data pods now, fixed.yaml names the real mistake. */}}
{{- if not (or (include "ha.hasData" .) (include "ha.isInstalled" .)) }}
{{- range $value, $isSet := dict "backup.enabled" (.Values.backup).enabled "writeSafety" (include "ha.isLossless" .) "commonConfiguration" .Values.commonConfiguration "sentinel.masterSet" .Values.sentinel.masterSet }}
{{- if $isSet }}{{ fail (printf "%s has no effect in a release of only supervisors: set it in each group's release" $value) }}{{ end }}
{{- end }}
{{- end }}
{{- if and (or $external.existingSecret $external.settings) (not (include "ha.isShared" .)) }}
{{- fail "sentinel.external has no addresses, so the release would run supervisors of its own: list the shared ones, or remove sentinel.external" }}
{{- end }}
{{- if include "ha.isShared" . }}
{{- if not (include "ha.hasData" .) }}
{{- fail "replica.enabled=false runs only supervisors, and sentinel.external.addresses runs none: set only one of them" }}
{{- end }}
{{- $_ := required "sentinel.external.addresses needs sentinel.external.existingSecret, a Secret in this namespace with the supervisors' password" $external.existingSecret }}
{{- range $external.addresses }}
{{- if regexMatch "^[^.]*-sentinel([.:]|$)" . }}
{{- fail (printf "sentinel.external.addresses has %s, which leads to any supervisor: list each one, as in NAME-sentinel-0.NAMESPACE.svc.cluster.local" .) }}
{{- end }}
{{- end }}
{{- if .Values.sentinel.configuration }}
{{- fail "sentinel.configuration belongs to the supervisors' release: put this group's settings into sentinel.external.settings" }}
{{- end }}
{{- $first := printf "%s-redis-0.%s:6379" (include "ha.name" .) (include "ha.domain" .) }}
{{- $job := dict "root" . "values" (pick .Values.sentinel "podLabels" "podAnnotations") }}
{{- if not (include "ha.isStopped" .) }}
{{- $command := list "bash" "/config/join.sh" $first (toString .Values.sentinel.quorum) }}
{{- $pod := include "ha.jobPod" (merge (dict "component" "join" "command" $command) $job) }}
# Not a hook: "--wait" runs those once the pods are ready, and the pods wait for their roles.
apiVersion: batch/v1
kind: Job
{{- /* A Job cannot change, and runs once. So each upgrade gets a new one, as does any change under Argo CD. */}}
{{- $run := print .Release.Revision $pod (include "ha.joinConf" .) (toJson .Values.commonAnnotations) | sha256sum | trunc 8 }}
{{ include "ha.metadata" (dict "root" . "suffix" (print "join-" $run) "component" "join") }}
spec:
  backoffLimit: 6
  template: {{- $pod | nindent 4 }}
{{- end }}
{{- /* "kubectl apply" would run the hook at once. */}}
{{- if dig "leaveHook" (include "ha.seesCluster" .) $external }}
{{- /*
Helm deletes nothing if the pod of a pre-delete hook cannot start. So the hook runs afterwards, when a
quota has room too, unless its Secrets or its account may be deleted with the release.
*/}}
{{- $hasOwnAccount := and .Values.serviceAccount (dig "create" true (.Values.serviceAccount | default dict)) }}
{{- $hasOwnCertificate := and (include "ha.tlsSecret" .) ((.Values.tls).certManager).issuerRef }}
{{- $needsRelease := or (contains "/charts/" .Template.BasePath) .Values.extraDeploy $hasOwnAccount $hasOwnCertificate }}
{{- $command := list "bash" "-c" (.Files.Get "scripts/leave.sh") "leave.sh" "sentinel" "remove" (include "ha.master" .) "--if-exists" "--force" "--node" $first "--yes" }}
---
apiVersion: batch/v1
kind: Job
{{ include "ha.metadata" (dict "root" . "suffix" "leave" "component" "leave" "annotations" (dict "helm.sh/hook" (ternary "post-delete" "pre-delete" (empty $needsRelease)) "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded,hook-failed")) }}
spec:
  backoffLimit: 2
  activeDeadlineSeconds: 240
  template: {{- include "ha.jobPod" (merge (dict "component" "leave" "command" $command) $job) | nindent 4 }}
{{- end }}
{{- end }}
