{{ include "ha.statefulSet" (dict "root" . "component" "redis" "values" .Values.replica "config" (include "ha.redisConf" .)) }}
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 90
      containers:
        - name: redis
          image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [bash, /config/start-redis.sh]
          ports: [{ name: redis, containerPort: 6379 }]
          resources: {{ toJson .Values.replica.resources }}
          lifecycle: { preStop: { exec: { command: [bash, /config/hand-over.sh] } } }
          # No liveness probe: the supervisors decide whether a busy master is down.
          readinessProbe:
            periodSeconds: 5
            timeoutSeconds: 3
            exec:
              command: [bash, -c, '[[ $(redis-cli info) =~ [[:space:]]loading:0.*(role:master|master_link_status:up) ]]']
          {{- include "ha.container" . | nindent 10 }}
