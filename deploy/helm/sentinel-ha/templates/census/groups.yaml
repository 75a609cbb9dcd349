{{- /*
A parent chart can list this one several times. The copies have only .Release in common, so each
notes its name there. Helm renders deeper directories first, so they do that before any selector.
*/}}
{{- $app := include "ha.appName" . }}
{{- $name := include "ha.name" . }}
{{- if hasKey .Release (print "sentinel-ha name " $name) }}
{{- fail (printf "this release has the chart twice under the name %s: give each copy its own nameOverride" $name) }}
{{- end }}
{{- if hasKey .Release (print "sentinel-ha selected " $app) }}
{{- fail (printf "the pods of %s would have the labels of another copy of the chart in this release: give the newer copy a nameOverride" $name) }}
{{- end }}
{{- $key := print "sentinel-ha groups " $app }}
{{- $_ := set .Release $key (append (get .Release $key | default list) $name) }}
{{- $_ = set .Release (print "sentinel-ha name " $name) true }}
