{{- $s := .Values.sentinel }}
{{- $pod := dict "root" . "component" "sentinel" "values" $s "config" (print (include "ha.sentinelConf" .) (include "ha.sentinelPodConf" .)) }}
{{ include "ha.statefulSet" $pod }}
        - name: sentinel
          {{- include "ha.ownImage" . | nindent 10 }}
          command: [bash, /config/start-sentinel.sh]
          ports: [{ name: sentinel, containerPort: 26379 }, { name: http, containerPort: 9121 }]
          resources: {{ toJson $s.resources }}
          # In a drain, this supervisor may be leading the switchover of the master on its node.
          lifecycle: { preStop: { exec: { command: [sleep, "5"] } } }
          startupProbe: { httpGet: { path: /healthz, port: http }, timeoutSeconds: 5, periodSeconds: 2, failureThreshold: 150 }
          livenessProbe: { httpGet: { path: /healthz, port: http }, timeoutSeconds: 5, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: /readyz, port: http }, timeoutSeconds: 3, periodSeconds: 5 }
          {{- include "ha.container" $pod | nindent 10 }}
            {{- $lines := default "" $s.configuration }}
            {{- if ($s.cluster).enabled }}
            - { name: SENTINEL_NODE__NAME, value: "sup@$(OWN_NAME)" }
            - name: SENTINEL_CLUSTER__SECRET
              valueFrom: { secretKeyRef: { name: {{ include "ha.tokenSecret" . }}, key: cluster-secret } }
            {{- else if regexMatch "(?im)^ *cluster[.]discovery +.?k8s" $lines }}
            {{- /* The name by which the configured discovery finds this pod. */}}
            {{- $app := regexFind "(?im)^ *cluster[.]k8s[.]app.name +[\\w-]+" $lines | splitList " " | last }}
            {{- $host := "$(POD_IP)" }}
            {{- if regexMatch "(?im)^ *cluster[.]k8s[.]address.type +hostname" $lines }}
            {{- $host = printf "$(POD).%s-headless.%s" (include "ha.name" .) (include "ha.domain" .) }}
            {{- end }}
            - { name: SENTINEL_NODE__NAME, value: "{{ $app }}@{{ $host }}" }
            {{- end }}
        {{- include "ha.sidecars" $s | nindent 8 }}
      serviceAccountName: {{ include "ha.name" . }}
