{{- /*
Refuses names that would reach another release's objects, or leave this one's data behind. Helm
notices a shared object, but "kubectl apply" overwrites it, and neither notices shared volumes.
*/}}
{{- $name := include "ha.name" . }}
{{- $installed := list }}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items }}
{{- $isOfChart := contains "/config/start-" (toJson .spec.template.spec.containers) }}
{{- if and $isOfChart (eq (dig "metadata" "labels" "app.kubernetes.io/instance" "" .) $.Release.Name) }}
{{- $installed = append $installed (regexReplaceAll "-(redis|sentinel)$" .metadata.name "") }}
{{- end }}
{{- end }}
{{- if not (has $name $installed) }}
{{- /* A parent chart may be adding a second group. */}}
{{- if and $installed (not (contains "/charts/" .Template.BasePath)) }}
{{- fail (printf "the new name %s would replace the group with an empty one: keep nameOverride and fullnameOverride so that the name stays %s" $name (first $installed)) }}
{{- end }}
{{- if gt (len (include "ha.wholeName" .)) 42 }}
{{- fail (printf "the name %s would be cut to 42 characters, which another release can share: set a shorter fullnameOverride. A release that has volumes already needs fullnameOverride=%s" (include "ha.wholeName" .) $name) }}
{{- end }}
{{- $suffix := regexFind "-(tokens|service-users|tls)$" $name }}
{{- if and $suffix .Values.auth.enabled (not .Values.auth.existingSecret) }}
{{- fail (printf "the password's Secret would be %s, which is also a Secret of a release named %s: put the password into a Secret of another name, and set auth.existingSecret" $name (trimSuffix $suffix $name)) }}
{{- end }}
{{- end }}
