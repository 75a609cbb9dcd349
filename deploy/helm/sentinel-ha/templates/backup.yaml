{{- /* Takes a dict of root, component, command and retries; ends a CronJob's spec. */}}
{{- define "ha.backupJob" -}}
{{- $backup := .root.Values.backup -}}
{{- $name := include "ha.name" .root -}}
{{- $volume := required "backup.enabled needs backup.volume, for example {nfs: {server: HOST, path: PATH}}" ($backup.volume | default nil) -}}
{{- $mounts := list (dict "name" "backups" "mountPath" "/backups" "subPath" ($backup.subPath | default (print .root.Release.Namespace "." $name))) -}}
{{- /* Chart 1.2.0 left the namespace out, so its directory may be another release's too: it is only read. */ -}}
{{- if and (eq .component "restore") (not $backup.subPath) -}}
{{- $mounts = append $mounts (dict "name" "backups" "mountPath" "/earlier-backups" "subPath" $name "readOnly" true) -}}
{{- end -}}
{{- $values := pick $backup "resources" "podLabels" "podAnnotations" -}}
{{- $_ := set $values "extraVolumes" (list (merge (dict "name" "backups") $volume)) -}}
{{- $_ := set $values "extraVolumeMounts" $mounts -}}
concurrencyPolicy: Forbid
jobTemplate:
  metadata:
    labels: {{- include "ha.labels" (list .root .component) | nindent 6 }}
  spec:
    backoffLimit: {{ .retries }}
    {{- if eq .component "backup" }}
    # A run that hangs would block all later ones.
    activeDeadlineSeconds: 43200
    {{- end }}
    ttlSecondsAfterFinished: 604800
    template: {{- include "ha.jobPod" (set . "values" $values) | nindent 6 }}
{{- end -}}

{{- if and (.Values.backup).enabled (include "ha.hasData" .) }}
{{- $name := include "ha.name" . }}
{{- $backup := .Values.backup }}
{{- $master := include "ha.master" . }}
apiVersion: batch/v1
kind: CronJob
{{ include "ha.metadata" (dict "root" . "suffix" "backup" "component" "backup") }}
spec:
  {{- if include "ha.isStopped" . }}
  suspend: true
  {{- end }}
  schedule: {{ $backup.schedule | default "0 3 * * *" | quote }}
  {{- $command := list "sentinel" "backup" $master "/backups" "--keep" (toString (int ($backup.keep | default 7))) }}
  {{- include "ha.backupJob" (dict "root" . "component" "backup" "retries" 3 "command" $command) | nindent 2 }}
---
# Never runs by itself: it is the template for "kubectl create job".
apiVersion: batch/v1
kind: CronJob
{{ include "ha.metadata" (dict "root" . "suffix" "restore" "component" "restore") }}
spec:
  suspend: true
  schedule: "@yearly"
  {{- $command = list "bash" "/config/restore.sh" (print "/backups/" (urlquery $master)) (print "/earlier-backups/" (urlquery $master)) }}
  {{- include "ha.backupJob" (dict "root" . "component" "restore" "retries" 0 "command" $command) | nindent 2 }}
{{- $rule := .Values.metrics.prometheusRule | default dict }}
{{- if and (or .Values.metrics.serviceMonitor.enabled $rule.enabled $rule.alertLabels) (not (include "ha.isStopped" .)) }}
{{- $series := printf "{namespace=%q, cronjob=\"%s-backup\"}" .Release.Namespace $name }}
{{- $maxAge := $backup.maxAge | default "26h" }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
{{ include "ha.metadata" (dict "root" . "suffix" "backup" "labels" ($rule.additionalLabels | default .Values.metrics.serviceMonitor.additionalLabels)) }}
spec:
  groups:
    - name: {{ $name }}-backup
      rules:
        - alert: SentinelBackupTooOld
          # The series come from kube-state-metrics. Without them, no backup is known.
          expr: >-
            time() - (max(kube_cronjob_status_last_successful_time{{ $series }})
            or max(kube_cronjob_created{{ $series }}) or vector(0)) > {{ div (include "ha.duration" $maxAge) 1000 }}
          for: 15m
          labels: {{ merge (dict "severity" "warning") ($rule.alertLabels | default dict) (dict "namespace" .Release.Namespace) | toJson }}
          annotations:
            summary: "No backup of {{ $name }} has succeeded for {{ $maxAge }}, or kube-state-metrics is missing. Run: kubectl -n {{ .Release.Namespace }} logs -l app.kubernetes.io/component=backup"
            runbook_url: "file:///opt/sentinel-ha/docs/kubernetes.md#back-up-and-restore"
{{- end }}
{{- end }}
