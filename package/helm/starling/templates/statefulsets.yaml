{{- $name := include "starling.name" . }}
{{- $values := .Values }}
{{- $image := print $values.image.repository ":" ($values.image.tag | default .Chart.AppVersion) }}
{{- $lookup := eq $values.publicAddress.source "node" }}
{{- /* Only new releases get temporal layers. To helm template every release is new, and its users have an existingSecret. */}}
{{- $layers := lookup "apps/v1" "StatefulSet" .Release.Namespace $name | dig "metadata" "annotations" "starling/scalability-mode" "" }}
{{- if and .Release.IsInstall (not $values.existingSecret) }}{{ $layers = "L1T3" }}{{ end }}
{{- range $component, $set := include "starling.sets" . | fromYaml }}
{{- $temporary := eq $component "temporary" }}
{{- $labels := set (include "starling.labels" $ | fromYaml) "app.kubernetes.io/component" $component | toJson }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $set.name }}
  labels: {{ $labels }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ $labels }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $set.name }}
  labels: {{ $labels }}
  annotations: {starling/scalability-mode: {{ quote $layers }}}
spec:
  serviceName: {{ $name }}-nodes
  # No pod becomes ready alone. Updates still replace one at a time.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{ $labels }}
  {{- if not $temporary }}
  replicas: {{ $values.replicas }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ $values.storage.size }}}
  {{- end }}
  template:
    metadata:
      labels: {{ $labels }}
      annotations: {{ merge (dict "kubectl.kubernetes.io/default-container" "starling") $values.podAnnotations | toJson }}
    spec:
      serviceAccountName: {{ $name }}
      # The node would take variables such as STARLING_PORT for settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ add $values.drainSeconds 40 }}
      imagePullSecrets: {{ toJson $values.image.pullSecrets }}
      nodeSelector: {{ toJson $values.nodeSelector }}
      tolerations: {{ toJson $values.tolerations }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{ $labels }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10500
        runAsGroup: 10500
        fsGroup: 10500
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        {{- if $lookup }}
        # The downward API does not have the ExternalIP. Only this container gets a token.
        - name: address
          image: {{ $values.publicAddress.lookupImage }}
          command:
            - sh
            - -ec
            - |
              node=$(curl -sSf --max-time 20 --cacert /run/account/ca.crt -H "Authorization: Bearer $(cat /run/account/token)" \
                  "https://$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT/api/v1/nodes/$MACHINE?pretty=false")
              external=$(printf %s "$node" | sed -n 's/.*"type":"ExternalIP","address":"\([0-9.]*\)".*/\1/p')
              [ -n "$external" ] || echo "$MACHINE has no ExternalIP. If clients cannot reach $HOST_IP, set publicAddress.source=stun."
              echo "${external:-$HOST_IP}" | tee /run/starling/address
          env:
            - {name: MACHINE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: HOST_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
          resources: {{ toJson $values.resources }}
          {{- include "starling.containerSecurity" $ | nindent 10 }}
          volumeMounts:
            - {name: account, mountPath: /run/account, readOnly: true}
            - {name: address, mountPath: /run/starling}
        {{- end }}
        # The node prints only warnings, and never deletes some of its rotated log files.
        - name: logs
          restartPolicy: Always
          image: {{ $image }}
          imagePullPolicy: {{ $values.image.pullPolicy }}
          command:
            - sh
            - -c
            - |
              trap 'exit 0' TERM
              tail -q -n +1 -F /var/log/starling/sora.jsonl /var/log/starling/cluster.jsonl 2>/dev/null &
              while :; do
                  find /var/log/starling -name '*.jsonl.*' -mmin +1440 -delete
                  sleep 3600 & wait $!
              done
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {memory: 32Mi}
          {{- include "starling.containerSecurity" $ | nindent 10 }}
          volumeMounts:
            - {name: logs, mountPath: /var/log/starling}
      containers:
        - name: starling
          image: {{ $image }}
          imagePullPolicy: {{ $values.image.pullPolicy }}
          {{- if eq $values.media.expose "hostPort" }}
          command: [starling, foreground]
          {{- else }}
          command:
            - sh
            - -ec
            - |
              first=$(({{ $set.firstNodePort }} + ${POD_NAME##*-} * {{ add1 $values.media.loops }}))
              export STARLING_TURN_TCP_PORT=$first STARLING_MEDIA_UDP_PORT=$((first + 1))
              exec starling foreground
          {{- end }}
          ports:
            - {name: signaling, containerPort: 5000}
            - {name: api, containerPort: 3000}
            {{- if eq $values.media.expose "hostPort" }}
            - {name: media-tcp, containerPort: 3478, hostPort: {{ $values.media.tcpHostPort }}}
            {{- range until (int $values.media.loops) }}
            {{- $port := add $values.media.firstUdpHostPort . }}
            - {name: media-{{ . }}, protocol: UDP, containerPort: {{ $port }}, hostPort: {{ $port }}}
            {{- end }}
            {{- end }}
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: HOST_IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
            - {name: STARLING_JAVA_OPTS, value: {{ quote $values.javaOptions }}}
            - {name: STARLING_CLUSTER_TEMPORARY_NODE, value: {{ quote $temporary }}}
            {{- if and $layers (list $values.settings $values.extraEnv | toJson | lower | contains "scalability_mode" | not) }}
            - {name: STARLING_DEFAULT_SCALABILITY_MODE, value: {{ $layers }}}
            {{- end }}
            {{- range list (include "starling.settings" $ | fromYaml) $values.settings }}
            {{- range $key, $value := . }}
            {{- /* Without toJson a million becomes 1e+06. */}}
            - {name: STARLING_{{ upper $key }}, value: {{ kindIs "string" $value | ternary $value (toJson $value) | quote }}}
            {{- end }}
            {{- end }}
            {{- range $values.extraEnv }}
            - {{ toJson . }}
            {{- end }}
          startupProbe: {httpGet: {path: /health, port: api}, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 90}
          # Never /ready: a node without a majority still has calls.
          livenessProbe: {httpGet: {path: /health, port: api}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
          # An update stops the next pod as soon as this one is ready, so all nodes get some seconds to connect to it.
          readinessProbe: {httpGet: {path: /ready, port: api}, periodSeconds: 3, timeoutSeconds: 3, successThreshold: 3}
          lifecycle:
            preStop:
              exec:
                # A temporary node loses its disk, so it also waits for uploads and webhooks.
                command: [starling, drain, --move, --close, --deadline, {{ quote $values.drainSeconds }}{{ if not $temporary }}, --calls-only{{ end }}]
          terminationMessagePolicy: FallbackToLogsOnError
          resources: {{ toJson $values.resources }}
          {{- include "starling.containerSecurity" $ | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/starling}
            - {name: logs, mountPath: /var/log/starling}
            - {name: tmp, mountPath: /tmp}
            - {name: secrets, mountPath: /etc/starling-secrets, readOnly: true}
            {{- if $lookup }}
            - {name: address, mountPath: /run/starling, readOnly: true}
            {{- end }}
      volumes:
        - {name: logs, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
        - name: secrets
          secret: {secretName: {{ include "starling.secret" $ }}, defaultMode: 0440}
        {{- if $temporary }}
        - {name: data, emptyDir: {}}
        {{- end }}
        {{- if $lookup }}
        - {name: address, emptyDir: {}}
        - name: account
          projected:
            sources:
              - serviceAccountToken: {path: token}
              - configMap: {name: kube-root-ca.crt}
        {{- end }}
{{- end }}
