{{- $pod := dict "root" . "component" "redis" "values" .Values.replica "config" (print (include "ha.redisConf" .) (include "ha.redisPodConf" .)) }}
{{- $isLossless := include "ha.isLossless" . }}
{{ include "ha.statefulSet" $pod }}
        - name: redis
          ports: [{ name: redis, containerPort: 6379 }]
          {{- if $isLossless }}
          {{- /* Without a limit, the JVM would size its heap for the whole node. */}}
          resources: {{ merge (deepCopy (.Values.replica.resources | default dict)) (dict "limits" (dict "memory" "1Gi")) | toJson }}
          {{- include "ha.ownImage" . | nindent 10 }}
          command: [bash, /config/start-server.sh]
          lifecycle: { preStop: { exec: { command: [bash, -c, 'until [ -e /tmp/may-stop ] || ((SECONDS > 60)); do sleep 0.2; done'] } } }
          {{- include "ha.container" $pod | nindent 10 }}
        # The bundled server's image has no client that is light enough for a probe or a hook.
        - name: client
          command: [bash, -c, 'trap exit TERM; sleep infinity & wait']
          resources: { requests: { cpu: 10m, memory: 16Mi } }
          lifecycle: { preStop: { exec: { command: [bash, -c, 'trap ": >/tmp/may-stop" EXIT; bash /config/hand-over.sh'] } } }
          {{- else }}
          resources: {{ toJson .Values.replica.resources }}
          command: [bash, /config/start-redis.sh]
          lifecycle: { preStop: { exec: { command: [bash, /config/hand-over.sh] } } }
          {{- end }}
          {{- include "ha.dataImage" . | nindent 10 }}
          # No liveness probe: the supervisors decide whether a busy master is down.
          readinessProbe: { exec: { command: [bash, /config/ready.sh] }, periodSeconds: 5, timeoutSeconds: 12 }
          {{- include "ha.container" $pod | nindent 10 }}
        {{- if .Values.metrics.enabled }}
        - name: metrics
          image: "{{ required "metrics.image is missing: upgrade with --reset-then-reuse-values" (.Values.metrics.image).repository | list . | include "ha.repository" }}:{{ .Values.metrics.image.tag }}"
          imagePullPolicy: {{ .Values.metrics.image.pullPolicy }}
          ports: [{ name: metrics, containerPort: 9121 }]
          resources: {{ toJson .Values.metrics.resources }}
          {{- include "ha.containerSecurity" $pod | nindent 10 }}
          env:
            {{- include "ha.passwordVariable" (list . "REDIS_PASSWORD") | nindent 12 }}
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
      automountServiceAccountToken: false
      # Process 1 then collects what a timed-out probe leaves behind. Redis would not.
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 90
