{{ include "ha.statefulSet" (dict "root" . "component" "sentinel" "values" .Values.sentinel "config" (include "ha.sentinelConf" .)) }}
      serviceAccountName: {{ include "ha.name" . }}
      containers:
        - name: sentinel
          image: "{{ .Values.sentinel.image.repository }}:{{ .Values.sentinel.image.tag | default .Chart.AppVersion }}"
          imagePullPolicy: {{ .Values.sentinel.image.pullPolicy }}
          command: [bash, /config/start-sentinel.sh]
          ports: [{ name: sentinel, containerPort: 26379 }, { name: http, containerPort: 9121 }]
          resources: {{ toJson .Values.sentinel.resources }}
          livenessProbe: { httpGet: { path: /healthz, port: http }, timeoutSeconds: 5, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: /readyz, port: http }, timeoutSeconds: 3, periodSeconds: 5 }
          {{- include "ha.container" . | nindent 10 }}
