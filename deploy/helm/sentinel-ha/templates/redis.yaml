{{- if include "ha.hasData" . }}
{{- $pod := dict "root" . "component" "redis" "values" .Values.replica }}
{{- $isBundled := include "ha.isBundled" . }}
{{- /* The last third of the grace period is for the server to save its data. */}}
{{- $handOver := div (mul (include "ha.gracePeriod" $pod) 2) 3 }}
{{- /* Off unless asked for: the supervisors decide whether a busy master is down. */}}
{{- $alive := dict "enabled" false "exec" (dict "command" (list "bash" "/config/alive.sh")) "timeoutSeconds" 5 "failureThreshold" 30 }}
{{- $ready := dict "exec" (dict "command" (list "bash" "/config/ready.sh")) "periodSeconds" 5 "timeoutSeconds" 12 }}
{{- if not (dig "readinessProbe" "enabled" true .Values.replica) }}
{{- fail "replica.readinessProbe cannot be turned off, because it makes a rollout wait for each replica: change its timing instead" }}
{{- end }}
{{- /* Empty bundled servers start only while the probes of all pods have reported within 20 s. */}}
{{- if and $isBundled (gt (int (.Values.replica.readinessProbe).periodSeconds) 10) }}
{{- $_ := set .Values.replica.readinessProbe "periodSeconds" 10 }}
{{- end }}
{{- $retention := .Values.replica.persistentVolumeClaimRetentionPolicy | default dict }}
{{- if and (include "ha.isStopped" .) (dig "enabled" true $retention) (eq (get $retention "whenScaled") "Delete") }}
{{- fail "scaling to zero would delete all data: first set replica.persistentVolumeClaimRetentionPolicy.whenScaled=Retain, in an upgrade of its own" }}
{{- end }}
{{ include "ha.statefulSet" $pod }}
        - name: redis
          ports: [{ name: redis, containerPort: 6379 }]
          {{- include "ha.probes" (list .Values.replica (dict "startup" $alive "liveness" $alive)) | indent 10 }}
          {{- if $isBundled }}
          {{- /* Without a limit, the JVM would size its heap for the whole node. */}}
          resources: {{ merge (deepCopy (.Values.replica.resources | default dict)) (dict "limits" (dict "memory" "1Gi")) | toJson }}
          {{- include "ha.ownImage" . | nindent 10 }}
          command: [bash, /config/start-server.sh]
          lifecycle: { preStop: { exec: { command: [bash, -c, 'until [ -e /tmp/may-stop ] || ((SECONDS > {{ $handOver }})); do sleep 0.2; done'] } } }
          {{- include "ha.container" $pod | nindent 10 }}
        # The bundled server's image has no client that is light enough for a probe or a hook.
        - name: client
          command: [bash, -c, 'trap exit TERM; sleep infinity & wait']
          resources: {{ include "ha.clientResources" . }}
          lifecycle: { preStop: { exec: { command: [bash, -c, 'trap ": >/tmp/may-stop" EXIT; bash /config/hand-over.sh {{ $handOver }}'] } } }
          {{- else }}
          resources: {{ toJson .Values.replica.resources }}
          {{- /* A module that is loaded twice stops the server. */}}
          {{- $hasOwnModules := regexMatch "(?im)^[ \t]*(loadmodule|include)[ \t]" (default "" .Values.commonConfiguration) }}
          command: [bash, /config/start-redis.sh{{ if dig "loadModules" (not $hasOwnModules) .Values.replica }}, /usr/local/lib/redis/modules{{ end }}]
          lifecycle: { preStop: { exec: { command: [bash, /config/hand-over.sh, "{{ $handOver }}"] } } }
          {{- end }}
          {{- include "ha.dataImage" . | nindent 10 }}
          {{- include "ha.probes" (list .Values.replica (dict "readiness" $ready)) | indent 10 }}
          {{- include "ha.container" $pod | nindent 10 }}
        {{- if .Values.metrics.enabled }}
        - name: metrics
          image: "{{ required "metrics.image is missing: upgrade with --reset-then-reuse-values" (.Values.metrics.image).repository | list . | include "ha.repository" }}:{{ .Values.metrics.image.tag }}{{ with .Values.metrics.image.digest }}@{{ . }}{{ end }}"
          imagePullPolicy: {{ .Values.metrics.image.pullPolicy }}
          ports: [{ name: metrics, containerPort: 9121 }]
          resources: {{ toJson .Values.metrics.resources }}
          {{- include "ha.containerSecurity" $pod | nindent 10 }}
          env:
            {{- if include "ha.hasOwnUser" (list . "monitor") }}
            - { name: REDIS_USER, value: monitor }
            - { name: REDIS_PASSWORD, valueFrom: { secretKeyRef: { name: {{ include "ha.loginsSecret" . | quote }}, key: monitor } } }
            {{- else }}
            {{- include "ha.passwordVariable" (list . "REDIS_PASSWORD") | nindent 12 }}
            {{- end }}
            {{- if include "ha.tlsSecret" . }}
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: REDIS_ADDR, value: "rediss://$(POD).{{ include "ha.domain" . }}:6379" }
            - { name: REDIS_EXPORTER_TLS_CLIENT_CERT_FILE, value: /tls/tls.crt }
            - { name: REDIS_EXPORTER_TLS_CLIENT_KEY_FILE, value: /tls/tls.key }
            - { name: REDIS_EXPORTER_TLS_CA_CERT_FILE, value: /tls/ca.crt }
          volumeMounts: [{ name: tls, mountPath: /tls }]
            {{- end }}
        {{- end }}
        {{- include "ha.sidecars" .Values.replica | nindent 8 }}
      # Process 1 then collects what a timed-out probe leaves behind. Redis would not.
      shareProcessNamespace: true
{{- end }}
