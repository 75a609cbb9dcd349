{{/*
What the pods have in common. Unless a comment says otherwise, each template takes a dict of root,
component and values (those of the component).
*/}}

{{/* A StatefulSet, up to its containers. */}}
{{- define "ha.statefulSet" -}}
{{- $name := include "ha.name" .root -}}
apiVersion: apps/v1
kind: StatefulSet
{{ include "ha.metadata" (dict "root" .root "suffix" .component "component" .component) }}
spec:
  serviceName: {{ $name }}-headless
  replicas: {{ .values.replicaCount }}
  podManagementPolicy: Parallel
  minReadySeconds: 15
  selector:
    matchLabels: {{- include "ha.fixedSelector" (list .root .component) | nindent 6 }}
  {{- $retention := .values.persistentVolumeClaimRetentionPolicy | default dict }}
  {{- if and $retention (dig "enabled" true $retention) }}
  persistentVolumeClaimRetentionPolicy: {{ omit $retention "enabled" | toJson }}
  {{- end }}
  {{- if include "ha.hasOwnClaims" .values }}
  volumeClaimTemplates:
    - {{- include "ha.claim" . | nindent 6 }}
  {{- end }}
  template: {{- include "ha.pod" . | nindent 4 }}
{{- end }}

{{/* Kubernetes rejects any change to a volume claim template, so an upgrade keeps it. */}}
{{- define "ha.claim" -}}
{{- $global := .root.Values.global | default dict -}}
{{- $wanted := .values.persistence -}}
{{- $class := $wanted.storageClass | default $global.storageClass | default $global.defaultStorageClass -}}
{{- with (lookup "apps/v1" "StatefulSet" .root.Release.Namespace (printf "%s-%s" (include "ha.name" .root) .component)).spec -}}
{{- range .volumeClaimTemplates -}}
{{- $class = $wanted.storageClass | default (ternary (.spec.storageClassName | default "-") "" (hasKey .spec "storageClassName")) -}}
{{- $wanted = merge (dict "size" .spec.resources.requests.storage "accessModes" .spec.accessModes) .metadata -}}
{{- end -}}
{{- end -}}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data
  {{- range $key, $map := pick $wanted "labels" "annotations" }}
  {{- if $map }}
  {{ $key }}: {{ toJson $map }}
  {{- end }}
  {{- end }}
spec:
  accessModes: {{ $wanted.accessModes | default (list "ReadWriteOnce") | toJson }}
  resources: { requests: { storage: {{ $wanted.size }} } }
  {{- with $class }}
  storageClassName: {{ ternary "" . (eq . "-") | quote }}
  {{- end }}
{{- end }}

{{/* A pod template. It ends in the list of containers, whose first must be appended. */}}
{{- define "ha.pod" -}}
{{- $labels := include "ha.selector" (list .root .component) | fromYaml -}}
{{- $annotations := dict -}}
{{- if and .root.Values.auth.enabled (not .root.Values.auth.existingSecret) -}}
{{- /* Hooks and probes have the password of the pod's start, so a new one must replace the pods.
derivePassword is scrypt, which makes guessing the password from the checksum slow. */ -}}
{{- if not (hasKey .root.Values "passwordChecksum") -}}
{{- $derived := derivePassword 1 "maximum" (include "ha.password" .root) (include "ha.name" .root) .root.Release.Namespace -}}
{{- $_ := set .root.Values "passwordChecksum" (sha256sum $derived) -}}
{{- end -}}
{{- $_ := set $annotations "checksum/password" .root.Values.passwordChecksum -}}
{{- end -}}
metadata:
  labels: {{- include "ha.podLabels" . | nindent 4 }}
  annotations: {{- merge $annotations (.values.podAnnotations | default dict) | toYaml | nindent 4 }}
spec: {{- include "ha.podBasics" . | nindent 2 }}
  {{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" $labels) }}
  {{- $apart := dict "preferredDuringSchedulingIgnoredDuringExecution" (list (dict "weight" 100 "podAffinityTerm" $term)) }}
  {{- if eq .values.podAntiAffinityPreset "hard" }}
  {{- $apart = dict "requiredDuringSchedulingIgnoredDuringExecution" (list $term) }}
  {{- end }}
  {{- $affinity := deepCopy (.values.affinity | default dict) }}
  affinity: {{ set $affinity "podAntiAffinity" ($affinity.podAntiAffinity | default $apart) | toJson }}
  {{- with .values.topologySpreadConstraints }}
  topologySpreadConstraints:
    {{- range . }}
    - {{ merge (deepCopy .) (ternary dict (dict "labelSelector" $term.labelSelector) (hasKey . "labelSelector")) | toJson }}
    {{- end }}
  {{- end }}
  {{- range $key, $value := pick .values "priorityClassName" "runtimeClassName" }}
  {{- if $value }}
  {{ $key }}: {{ quote $value }}
  {{- end }}
  {{- end }}
  terminationGracePeriodSeconds: {{ include "ha.gracePeriod" . }}
  {{- with .values.initContainers }}
  initContainers: {{ toJson . }}
  {{- end }}
  containers:
{{- end }}

{{- define "ha.podLabels" -}}
{{- $own := set (include "ha.fixedSelector" (list .root .component) | fromYaml) "sentinelha.io/group" (include "ha.name" .root) -}}
{{ merge $own (.values.podLabels | default dict) (.root.Values.commonLabels | default dict) | toYaml }}
{{- end }}

{{- define "ha.gracePeriod" -}}
{{ .values.terminationGracePeriodSeconds | default (ternary 90 30 (eq .component "redis")) }}
{{- end }}

{{/* The part of a pod's spec that jobs and the test pod have too. */}}
{{- define "ha.podBasics" -}}
{{- $user := dict "runAsUser" 10001 "fsGroup" 10001 -}}
{{- $adapt := (((.root.Values.global).compatibility).openshift).adaptSecurityContext | default "auto" -}}
{{- if or (eq $adapt "force") (and (eq $adapt "auto") (.root.Capabilities.APIVersions.Has "security.openshift.io/v1")) -}}
{{- $user = dict -}}
{{- end -}}
{{- $security := merge $user (dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault")) -}}
{{- $account := .root.Values.serviceAccount | default dict -}}
{{- $isLongLived := has .component (list "redis" "sentinel" "proxy") -}}
{{- $needsToken := and (eq .component "sentinel") (or (include "ha.hasMasterService" .root) (include "ha.hasDiscovery" .root)) -}}
{{- /* Existing pods may depend on the namespace's default account, for example for pull secrets. */ -}}
{{- if or $account (eq .component "sentinel") -}}
serviceAccountName: {{ include "ha.serviceAccount" .root }}
{{ end -}}
automountServiceAccountToken: {{ dig "automountServiceAccountToken" (eq .component "sentinel") $account | or $needsToken | empty | not }}
enableServiceLinks: false
imagePullSecrets:
  {{- range concat (.root.Values.imagePullSecrets | default list) ((.root.Values.global).imagePullSecrets | default list) }}
  - {{ ternary (dict "name" .) . (kindIs "string" .) | toJson }}
  {{- end }}
nodeSelector: {{ toJson .values.nodeSelector }}
tolerations: {{ toJson .values.tolerations }}
securityContext: {{ include "ha.override" (list $security .values.podSecurityContext) }}
volumes:
  {{- if ne .component "leave" }}
  - { name: config, configMap: { name: {{ if $isLongLived }}{{ include "ha.revision" (list .root .component) }}{{ else }}{{ include "ha.configMap" .root }}{{ end }}, defaultMode: 0440 } }
  - { name: supervisors, configMap: { name: {{ include "ha.name" .root }}-supervisors } }
  {{- end }}
  - { name: tmp, emptyDir: {} }
  {{- if not (include "ha.isPersistent" .values) }}
  - { name: data, emptyDir: {} }
  {{- else if (.values.persistence).existingClaim }}
  - { name: data, persistentVolumeClaim: { claimName: {{ quote .values.persistence.existingClaim }} } }
  {{- end }}
  {{- if eq .component "sentinel" }}
  - { name: tokens, secret: { secretName: {{ include "ha.tokenSecret" .root }} } }
  {{- end }}
  {{- with include "ha.tlsSecret" .root }}
  - name: tls
    secret:
      secretName: {{ . }}
      items:
        - { key: {{ $.root.Values.tls.certFilename | default "tls.crt" }}, path: tls.crt }
        - { key: {{ $.root.Values.tls.certKeyFilename | default "tls.key" }}, path: tls.key }
        - { key: {{ $.root.Values.tls.certCAFilename | default "ca.crt" }}, path: ca.crt }
  {{- end }}
  {{- if and (eq .component "proxy") (include "ha.linkTlsSecret" .root) }}
  - { name: source-tls, secret: { secretName: {{ include "ha.linkTlsSecret" .root | quote }} } }
  {{- end }}
  {{- range .values.extraVolumes }}
  - {{ toJson . }}
  {{- end }}
{{- end }}

{{/* Takes a list: defaults, and a security context whose keys replace theirs. */}}
{{- define "ha.override" -}}
{{- $result := first . -}}
{{- range $key, $value := omit (last . | default dict) "enabled" }}{{ $_ := set $result $key $value }}{{ end -}}
{{ toJson $result }}
{{- end }}

{{- define "ha.containerSecurity" -}}
{{- $defaults := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) -}}
securityContext: {{ include "ha.override" (list $defaults .values.containerSecurityContext) }}
{{- end }}

{{/* What a container needs to run the scripts. It ends in the list of variables. */}}
{{- define "ha.container" -}}
{{ include "ha.containerSecurity" . }}
volumeMounts:
  {{- if ne .component "leave" }}
  - { name: config, mountPath: /config }
  - { name: supervisors, mountPath: /supervisors }
  {{- end }}
  - { name: tmp, mountPath: /tmp }
  {{- if (.values.persistence).existingClaim }}
  - { name: data, mountPath: /data, subPathExpr: $(POD) }
  {{- else if .values.persistence }}
  - { name: data, mountPath: /data }
  {{- end }}
  {{- if eq .component "sentinel" }}
  - { name: tokens, mountPath: /tokens }
  {{- end }}
  {{- if include "ha.tlsSecret" .root }}
  - { name: tls, mountPath: /tls }
  {{- end }}
  {{- if and (eq .component "proxy") (include "ha.linkTlsSecret" .root) }}
  - { name: source-tls, mountPath: /source-tls }
  {{- end }}
  {{- range .values.extraVolumeMounts }}
  - {{ toJson . }}
  {{- end }}
env:
  - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
  - { name: POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
  - { name: ZONE, valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } } }
  - { name: OWN_NAME, value: "$(POD).{{ include "ha.domain" .root }}" }
  {{- with include "ha.master" .root }}
  - { name: MASTER_SET, value: {{ quote . }} }
  {{- end }}
  {{- if include "ha.isShared" .root }}
  - { name: SHARED_SUPERVISORS, value: "yes" }
  {{- end }}
  {{- include "ha.userVariables" (list .root .component) | trim | nindent 2 }}
  {{- range .values.extraEnvVars }}
  - {{ toJson . }}
  {{- end }}
{{- end }}

{{/* Takes a list: the root, and the variable's name. */}}
{{- define "ha.passwordVariable" -}}
{{- $auth := (first .).Values.auth -}}
{{- if $auth.enabled -}}
- name: {{ last . }}
  valueFrom:
    secretKeyRef:
      name: {{ $auth.existingSecret | default (include "ha.name" (first .)) }}
      key: {{ $auth.existingSecretPasswordKey | default "redis-password" }}
{{- end }}
{{- end }}

{{/* Takes the values of a component. */}}
{{- define "ha.sidecars" -}}
{{- range .sidecars }}
- {{ toJson . }}
{{- end }}
{{- end }}

{{/* Takes a list: the values of a component, and its default probes by kind. */}}
{{- define "ha.probes" -}}
{{- $values := first . -}}
{{- range $kind, $default := last . -}}
{{- $probe := mergeOverwrite (dict "enabled" true) $default (get $values (print $kind "Probe") | default dict) -}}
{{- $custom := get $values (print "custom" (title $kind) "Probe") -}}
{{- if or $custom $probe.enabled }}
{{ $kind }}Probe: {{ $custom | default (omit $probe "enabled") | toJson }}
{{- end }}
{{- end }}
{{- end }}

{{/* Takes the values of the supervisors or the proxies. */}}
{{- define "ha.httpProbes" -}}
{{- include "ha.probes" (list . (fromYaml `
startup: { httpGet: { path: /healthz, port: http }, timeoutSeconds: 5, periodSeconds: 2, failureThreshold: 150 }
liveness: { httpGet: { path: /healthz, port: http }, timeoutSeconds: 5, failureThreshold: 6 }
readiness: { httpGet: { path: /readyz, port: http }, timeoutSeconds: 3, periodSeconds: 5 }`)) | trim }}
{{- end }}

{{/* The pod template of a Job that runs the command line. It also takes command; values are its own. */}}
{{- define "ha.jobPod" -}}
{{- $sentinel := .root.Values.sentinel -}}
{{- $values := merge (dict) .values (pick $sentinel "nodeSelector" "tolerations" "podSecurityContext" "containerSecurityContext") -}}
{{- $pod := dict "root" .root "component" .component "values" $values -}}
{{- $command := .command -}}
{{- if include "ha.tlsSecret" .root -}}
{{- $command = concat $command (list "--tls" "--cacert=/tls/ca.crt" "--cert=/tls/tls.crt" "--key=/tls/tls.key") -}}
{{- end -}}
metadata:
  labels: {{- include "ha.podLabels" $pod | nindent 4 }}
  annotations: {{ toJson ($values.podAnnotations | default dict) }}
spec: {{- include "ha.podBasics" $pod | nindent 2 }}
  restartPolicy: Never
  containers:
    - name: {{ .component }}
      {{- include "ha.ownImage" .root | nindent 6 }}
      command: {{ toJson $command }}
      resources: {{ toJson ($values.resources | default $sentinel.resources) }}
      {{- include "ha.container" $pod | nindent 6 }}
        - { name: SENTINEL_ADDRESS, value: {{ include "ha.supervisors" .root | replace " " "," | quote }} }
        - { name: JOB, valueFrom: { fieldRef: { fieldPath: "metadata.labels['job-name']" } } }
{{- end }}
