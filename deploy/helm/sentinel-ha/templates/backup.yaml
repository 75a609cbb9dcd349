{{- /* Takes a dict of root, component, command and retries; ends a CronJob's spec. */}}
{{- define "ha.backupJob" -}}
{{- $backup := .root.Values.backup -}}
{{- $name := include "ha.name" .root -}}
{{- $values := pick .root.Values.sentinel "nodeSelector" "tolerations" "podSecurityContext" "containerSecurityContext" -}}
{{- $volume := required "backup.enabled needs backup.volume, for example {persistentVolumeClaim: {claimName: NAME}}" ($backup.volume | default nil) -}}
{{- $_ := set $values "extraVolumes" (list (merge (dict "name" "backups") $volume)) -}}
{{- $_ := set $values "extraVolumeMounts" (list (dict "name" "backups" "mountPath" "/backups" "subPath" $name)) -}}
{{- $pod := dict "root" .root "component" .component "values" $values -}}
{{- $command := .command -}}
{{- if include "ha.tlsSecret" .root -}}
{{- $command = concat $command (list "--tls" "--cacert=/tls/ca.crt" "--cert=/tls/tls.crt" "--key=/tls/tls.key") -}}
{{- end -}}
concurrencyPolicy: Forbid
jobTemplate:
  spec:
    backoffLimit: {{ .retries }}
    {{- if eq .component "backup" }}
    # A run that hangs would block all later ones.
    activeDeadlineSeconds: 43200
    {{- end }}
    ttlSecondsAfterFinished: 604800
    template:
      metadata:
        labels: {{ merge (include "ha.labels" (list .root .component) | fromYaml) ($backup.podLabels | default dict) | toJson }}
        annotations: {{ toJson ($backup.podAnnotations | default dict) }}
      spec: {{- include "ha.podBasics" $pod | nindent 8 }}
        restartPolicy: Never
        automountServiceAccountToken: false
        containers:
          - name: {{ .component }}
            {{- include "ha.ownImage" .root | nindent 12 }}
            command: {{ toJson $command }}
            resources: {{ toJson ($backup.resources | default .root.Values.sentinel.resources) }}
            {{- include "ha.container" $pod | nindent 12 }}
              - { name: SENTINEL_ADDRESS, value: {{ include "ha.supervisors" .root | splitList " " | join "," | quote }} }
              - { name: JOB, valueFrom: { fieldRef: { fieldPath: "metadata.labels['job-name']" } } }
{{- end -}}

{{- if (.Values.backup).enabled }}
{{- $name := include "ha.name" . }}
{{- $backup := .Values.backup }}
{{- $master := .Values.sentinel.masterSet }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-backup
spec:
  schedule: {{ $backup.schedule | default "0 3 * * *" | quote }}
  {{- $command := list "sentinel" "backup" $master "/backups" "--keep" (toString (int ($backup.keep | default 7))) }}
  {{- include "ha.backupJob" (dict "root" . "component" "backup" "retries" 3 "command" $command) | nindent 2 }}
---
# Never runs by itself: it is the template for "kubectl create job".
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-restore
spec:
  suspend: true
  schedule: "@yearly"
  {{- $command = list "bash" "/config/restore.sh" (print "/backups/" (urlquery $master)) }}
  {{- include "ha.backupJob" (dict "root" . "component" "restore" "retries" 0 "command" $command) | nindent 2 }}
{{- if or .Values.metrics.serviceMonitor.enabled (.Values.metrics.prometheusRule).enabled }}
{{- $series := printf "{namespace=%q, cronjob=\"%s-backup\"}" .Release.Namespace $name }}
{{- $maxAge := $backup.maxAge | default "26h" }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}-backup
  labels: {{ toJson ((.Values.metrics.prometheusRule).additionalLabels | default .Values.metrics.serviceMonitor.additionalLabels | default dict) }}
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
          labels: { severity: warning, namespace: {{ quote .Release.Namespace }} }
          annotations:
            summary: "No backup of {{ $name }} has succeeded for {{ $maxAge }}, or kube-state-metrics is missing. Run: kubectl -n {{ .Release.Namespace }} logs -l app.kubernetes.io/component=backup"
            runbook_url: "file:///opt/sentinel-ha/docs/kubernetes.md#back-up-and-restore"
{{- end }}
{{- end }}
