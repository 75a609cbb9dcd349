{{/*
What the pods have in common. Unless a comment says otherwise, each template takes a dict of root,
component, values (those of the component) and config (its configuration file).
*/}}

{{/* A StatefulSet, up to its containers. */}}
{{- define "ha.statefulSet" -}}
{{- $labels := include "ha.labels" (list .root .component) -}}
{{- $name := include "ha.name" .root -}}
{{- $global := .root.Values.global | default dict -}}
{{- $size := .values.persistence.size -}}
{{- $class := .values.persistence.storageClass | default $global.storageClass | default $global.defaultStorageClass -}}
{{- /* Kubernetes rejects any change to a volume claim template, so an upgrade keeps it. */ -}}
{{- with (lookup "apps/v1" "StatefulSet" .root.Release.Namespace (printf "%s-%s" $name .component)).spec -}}
{{- range .volumeClaimTemplates -}}
{{- $size = .spec.resources.requests.storage -}}
{{- $class = $.values.persistence.storageClass | default (ternary (.spec.storageClassName | default "-") "" (hasKey .spec "storageClassName")) -}}
{{- end -}}
{{- end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}-{{ .component }}
  labels: {{- $labels | nindent 4 }}
spec:
  serviceName: {{ $name }}-headless
  replicas: {{ .values.replicaCount }}
  podManagementPolicy: Parallel
  minReadySeconds: 15
  selector:
    matchLabels: {{- $labels | nindent 6 }}
  {{- if include "ha.isPersistent" .values }}
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: {{ $size }} } }
        {{- with $class }}
        storageClassName: {{ ternary "" . (eq . "-") | quote }}
        {{- end }}
  {{- end }}
  template: {{- include "ha.pod" . | nindent 4 }}
{{- end }}

{{/* A pod template. It ends in the list of containers, whose first must be appended. */}}
{{- define "ha.pod" -}}
{{- $labels := include "ha.labels" (list .root .component) | fromYaml -}}
{{- $annotations := dict "checksum/config" (sha256sum .config) -}}
{{- if and .root.Values.auth.enabled (not .root.Values.auth.existingSecret) -}}
{{- /* Hooks and probes have the password of the pod's start, so a new one must replace the pods.
derivePassword is scrypt, which makes guessing the password from the checksum slow. */ -}}
{{- $derived := derivePassword 1 "maximum" (include "ha.password" .root) (include "ha.name" .root) .root.Release.Namespace -}}
{{- $_ := set $annotations "checksum/password" (sha256sum $derived) -}}
{{- end -}}
metadata:
  labels: {{- merge (dict) $labels (.values.podLabels | default dict) | toYaml | nindent 4 }}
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
  {{- with .values.priorityClassName }}
  priorityClassName: {{ quote . }}
  {{- end }}
  {{- with .values.initContainers }}
  initContainers: {{ toJson . }}
  {{- end }}
  containers:
{{- end }}

{{/* The part of a pod's spec that the test pod has too. */}}
{{- define "ha.podBasics" -}}
{{- $user := dict "runAsUser" 10001 "fsGroup" 10001 -}}
{{- $adapt := (((.root.Values.global).compatibility).openshift).adaptSecurityContext | default "auto" -}}
{{- if or (eq $adapt "force") (and (eq $adapt "auto") (.root.Capabilities.APIVersions.Has "security.openshift.io/v1")) -}}
{{- $user = dict -}}
{{- end -}}
{{- $security := merge $user (dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault")) -}}
enableServiceLinks: false
imagePullSecrets:
  {{- range concat (.root.Values.imagePullSecrets | default list) ((.root.Values.global).imagePullSecrets | default list) }}
  - {{ ternary (dict "name" .) . (kindIs "string" .) | toJson }}
  {{- end }}
nodeSelector: {{ toJson .values.nodeSelector }}
tolerations: {{ toJson .values.tolerations }}
securityContext: {{ include "ha.override" (list $security .values.podSecurityContext) }}
volumes:
  - { name: config, configMap: { name: {{ include "ha.name" .root }}, defaultMode: 0440 } }
  - { name: tmp, emptyDir: {} }
  {{- if not (include "ha.isPersistent" .values) }}
  - { name: data, emptyDir: {} }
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
  - { name: config, mountPath: /config }
  - { name: tmp, mountPath: /tmp }
  {{- if .values.persistence }}
  - { name: data, mountPath: /data }
  {{- end }}
  {{- if eq .component "sentinel" }}
  - { name: tokens, mountPath: /tokens }
  {{- end }}
  {{- if include "ha.tlsSecret" .root }}
  - { name: tls, mountPath: /tls }
  {{- end }}
  {{- range .values.extraVolumeMounts }}
  - {{ toJson . }}
  {{- end }}
env:
  - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
  - { name: POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
  - { name: ZONE, valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } } }
  - { name: OWN_NAME, value: "$(POD).{{ include "ha.domain" .root }}" }
  - { name: MASTER_SET, value: {{ quote .root.Values.sentinel.masterSet }} }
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
      key: {{ $auth.existingSecretPasswordKey }}
{{- end }}
{{- end }}

{{/* Takes the values of a component. */}}
{{- define "ha.sidecars" -}}
{{- range .sidecars }}
- {{ toJson . }}
{{- end }}
{{- end }}
