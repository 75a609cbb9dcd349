{{/* ACL users, and the lines that the start scripts complete with a pod's variables. */}}

{{/*
The Secret with the passwords of the service users; empty if the release has none. Helm generates
it only for a new release, and only if it sees the cluster, where it will find the Secret again.
*/}}
{{- define "ha.usersSecret" -}}
{{- $auth := .Values.auth -}}
{{- if not (hasKey .Values "usersSecret") -}}
{{- $own := printf "%s-service-users" (include "ha.name" .) -}}
{{- $secret := "" -}}
{{- if not (and $auth.enabled (include "ha.hasData" .)) -}}
{{- else if $auth.existingUsersSecret -}}
{{- $secret = $auth.existingUsersSecret -}}
{{- else if include "ha.isInstalled" . -}}
{{- if include "ha.runsServiceUsers" . }}{{ $secret = $own }}{{ end -}}
{{- else if and $auth.serviceUsers (not (include "ha.hasOwnUsers" .)) -}}
{{- if include "ha.seesCluster" . }}{{ $secret = $own }}{{ end -}}
{{- end -}}
{{- /* Many templates ask, so the lookups are made once. */ -}}
{{- $_ := set .Values "usersSecret" $secret -}}
{{- end -}}
{{ .Values.usersSecret }}
{{- end }}

{{- define "ha.runsServiceUsers" -}}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-redis" (include "ha.name" .)) -}}
{{ if and (contains "REPLICATION_PASSWORD" (toJson $running)) (lookup "v1" "Secret" .Release.Namespace (printf "%s-service-users" (include "ha.name" .))) }}true{{ end }}
{{- end }}

{{- define "ha.hasOwnUsers" -}}
{{- $lines := join "\n" (list .Values.commonConfiguration .Values.sentinel.configuration (.Values.proxy).configuration) -}}
{{ if regexMatch "(?im)^ *(aclfile|masteruser|user +(replication|supervisor|peer|proxy)|(sentinel +)?(sentinel|auth)-user) " $lines }}true{{ end }}
{{- end }}

{{- define "ha.loginsSecret" -}}
{{ include "ha.name" . }}-logins
{{- end }}

{{/*
Takes a list: the root, and "app" or "monitor". Whether the chart creates that user. It does so only
if it generates the service users' passwords too, and only if the values define no user of that name.
*/}}
{{- define "ha.hasOwnUser" -}}
{{- $root := first . -}}
{{- $lines := print $root.Values.commonConfiguration "\n" $root.Values.sentinel.configuration -}}
{{- $isTaken := regexMatch (printf "(?im)^ *user +%s " (last .)) $lines -}}
{{- range $root.Values.auth.users }}{{ if eq .name (last $) }}{{ $isTaken = true }}{{ end }}{{ end -}}
{{ if and (include "ha.usersSecret" $root) (not $root.Values.auth.existingUsersSecret) (not $isTaken) }}true{{ end }}
{{- end }}

{{/* Takes a user's name. An index would give a running pod's password to another user. */}}
{{- define "ha.userVariable" -}}
PASSWORD_{{ regexReplaceAll "\\W" . "_" | upper }}_{{ sha256sum . | trunc 4 | upper }}
{{- end }}

{{/* Takes a list: the root, and the component. Each gets only the passwords that it needs. */}}
{{- define "ha.userVariables" -}}
{{- $root := first . -}}
{{- $needed := dict "redis" (list "replication" "supervisor" "proxy") "sentinel" (list "supervisor" "peer" "proxy") "proxy" (list "proxy") "join" (list "supervisor") -}}
{{- $secret := include "ha.usersSecret" $root -}}
{{- $external := $root.Values.sentinel.external -}}
{{- /* The command line logs in at the supervisors with REDISCLI_AUTH, and at data pods with MASTER_PASSWORD. */}}
{{- $isJob := and (include "ha.isShared" $root) (has (last .) (list "backup" "restore" "join" "leave")) }}
{{- if include "ha.isShared" $root }}
- name: {{ ternary "REDISCLI_AUTH" "SENTINEL_PASSWORD" (not (empty $isJob)) }}
  valueFrom: { secretKeyRef: { name: {{ quote $external.existingSecret }}, key: {{ quote ($external.existingSecretPasswordKey | default "redis-password") }}{{ if eq (last .) "leave" }}, optional: true{{ end }} } }
{{- end }}
{{- /* An uninstall must not wait for a Secret that is gone. */}}
{{- if eq (last .) "leave" }}
{{- else if $isJob }}
{{ include "ha.passwordVariable" (list $root "MASTER_PASSWORD") }}
{{- else if not (and $secret (eq (last .) "proxy")) }}
{{ include "ha.passwordVariable" (list $root "REDISCLI_AUTH") }}
{{- end }}
{{- range ternary (get $needed (last .) | default list) list (not (empty $secret)) }}
- { name: {{ upper . }}_PASSWORD, valueFrom: { secretKeyRef: { name: {{ quote $secret }}, key: {{ . }} } } }
{{- end }}
{{- range get (dict "redis" (list "app" "monitor") "sentinel" (list "app")) (last .) | default list }}
{{- if include "ha.hasOwnUser" (list $root .) }}
- { name: {{ upper . }}_PASSWORD, valueFrom: { secretKeyRef: { name: {{ include "ha.loginsSecret" $root | quote }}, key: {{ . }} } } }
{{- end }}
{{- end }}
{{- if and (eq (last .) "proxy") (include "ha.hasLink" $root) }}
{{ include "ha.linkVariables" $root }}
{{- end }}
{{- if has (last .) (list "redis" "sentinel") }}
{{- range $root.Values.auth.users }}
- name: {{ include "ha.userVariable" .name }}
  valueFrom: { secretKeyRef: { name: {{ quote .existingSecret }}, key: {{ quote (.existingSecretPasswordKey | default "password") }} } }
{{- end }}
{{- end }}
{{- end }}

{{- define "ha.redisPodConf" -}}
{{- if and .Values.auth.users (not .Values.auth.enabled) -}}
{{- fail "auth.users needs auth.enabled, or any client could do everything as the default user" -}}
{{- end -}}
{{- if and (or .Values.auth.users (include "ha.usersSecret" .)) (regexMatch "(?im)^ *aclfile " (print .Values.commonConfiguration "\n" .Values.sentinel.configuration)) -}}
{{- fail "an aclfile cannot be combined with auth.users or service users: move its users to auth.users" -}}
{{- end -}}
replica-announce-ip "${OWN_NAME}"
replicaof "${MASTER}" 6379
availability-zone "${ZONE}"
requirepass "${REDISCLI_AUTH}"
{{- if include "ha.usersSecret" . }}
masteruser replication
masterauth "${REPLICATION_PASSWORD}"
user replication on ">${REPLICATION_PASSWORD}" +psync +sync +replconf +ping
user supervisor on ">${SUPERVISOR_PASSWORD}" &__sentinel__:hello +ping +info +publish +subscribe +multi +exec +client|setname +client|list +config|get +acl|list +acl|cat +bgrewriteaof +slaveof +client|pause +client|unpause +client|kill +config|set +config|rewrite +script|kill +failover{{ if include "ha.isBundled" . }} +replication{{ end }}
user proxy on ">${PROXY_PASSWORD}" &__sentinel__:barrier +ping +info +command +script|load +client|unblock +publish +wait
{{- else }}
masterauth "${REDISCLI_AUTH}"
{{- end }}
{{- if include "ha.hasOwnUser" (list . "app") }}
user app on ">${APP_PASSWORD}" ~* &* +@all -@admin +role
{{- end }}
{{- if include "ha.hasOwnUser" (list . "monitor") }}
user monitor on ">${MONITOR_PASSWORD}" +ping +info +select +client|setname +client|list +slowlog|len +latency
{{- end }}
{{- $names := list "default" "replication" "supervisor" "peer" "proxy" }}
{{- range .Values.auth.users }}
{{- if has .name $names }}{{ fail (printf "auth.users: the name %s is reserved, or listed twice: choose another" .name) }}{{ end }}
{{- $names = append $names .name }}
user {{ .name }} on ">{{ printf "${%s}" (include "ha.userVariable" .name) }}" {{ regexReplaceAll "\\s+" (trim .rules) " " }}
{{- end }}
{{- end }}

{{/* On a supervisor, an application's user can only look up the master. */}}
{{- define "ha.sentinelPodConf" -}}
{{- $master := include "ha.master" . -}}
sentinel announce-ip "${OWN_NAME}"
sentinel zone "${ZONE}"
requirepass "${REDISCLI_AUTH}"
{{- if include "ha.signsHellos" . }}
sentinel hello-secret "${HELLO_SECRET}"
{{- end }}
{{- if include "ha.usersSecret" . }}
sentinel auth-user {{ $master }} supervisor
sentinel auth-pass {{ $master }} "${SUPERVISOR_PASSWORD}"
sentinel sentinel-user peer
sentinel sentinel-pass "${PEER_PASSWORD}"
user peer on ">${PEER_PASSWORD}" &* +ping +info +publish +client|setname +sentinel
user proxy on ">${PROXY_PASSWORD}" &* +hello +subscribe +sentinel|proxy +sentinel|myid +sentinel|sentinels +sentinel|master +sentinel|replicas +sentinel|get-master-addr-by-name
{{- else if $master }}
sentinel auth-pass {{ $master }} "${REDISCLI_AUTH}"
{{- end }}
{{- $lookups := "&* +ping +hello +client|setname +subscribe +psubscribe +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|sentinels +sentinel|replicas +sentinel|slaves" }}
{{- if include "ha.hasOwnUser" (list . "app") }}
user app on ">${APP_PASSWORD}" {{ $lookups }}
{{- end }}
{{- range .Values.auth.users }}
user {{ .name }} on ">{{ printf "${%s}" (include "ha.userVariable" .name) }}" {{ $lookups }}
{{- end }}
{{- end }}

{{- define "ha.proxyPodConf" -}}
sentinels ${SENTINELS}
zone "${ZONE}"
{{- if include "ha.isShared" . }}
sentinel-pass "${SENTINEL_PASSWORD}"
{{- else if include "ha.usersSecret" . }}
sentinel-user proxy
sentinel-pass "${PROXY_PASSWORD}"
{{- else }}
sentinel-pass "${REDISCLI_AUTH}"
{{- end }}
{{- if include "ha.usersSecret" . }}
masteruser proxy
masterauth "${PROXY_PASSWORD}"
{{- else }}
masterauth "${REDISCLI_AUTH}"
{{- end }}
{{- end }}

{{/* What the join Job tells shared supervisors. */}}
{{- define "ha.joinConf" -}}
{{- if include "ha.usersSecret" . -}}
auth-user supervisor
auth-pass "${SUPERVISOR_PASSWORD}"
{{- else -}}
auth-user ""
auth-pass "{{ if .Values.auth.enabled }}${MASTER_PASSWORD}{{ end }}"
{{- end }}
quorum {{ .Values.sentinel.quorum }}
{{ include "ha.settings" . }}
{{ .Values.sentinel.external.settings }}
{{- end }}
