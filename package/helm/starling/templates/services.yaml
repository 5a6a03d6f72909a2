{{- $name := include "starling.name" . }}
{{- $labels := include "starling.labels" . | nindent 4 }}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  labels: {{- $labels }}
  annotations: {{ toJson $.Values.serviceAnnotations }}
spec:
  selector: {{- $labels }}
  ports:
    - {name: signaling, port: 5000}
    - {name: api, port: 3000}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-nodes
  labels: {{- $labels }}
    app.kubernetes.io/component: nodes
  annotations: {{ toJson $.Values.serviceAnnotations }}
spec:
  clusterIP: None
  # Nodes become ready only after they have found each other.
  publishNotReadyAddresses: true
  selector: {{- $labels }}
  ports:
    - {name: api, port: 3000}
{{- range $set := include "starling.sets" . | fromYaml }}
{{- range $ordinal := until (int $set.maxPods) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $set.name }}-{{ $ordinal }}
  labels: {{- $labels }}
  annotations: {{ toJson $.Values.serviceAnnotations }}
spec:
  # Other nodes redirect clients here before the next readiness probe.
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ $set.name }}-{{ $ordinal }}
  ports:
    - {name: signaling, port: 5000}
{{- if eq $.Values.media.expose "nodePort" }}
{{- $first := add $set.firstNodePort (mul $ordinal (add1 $.Values.media.loops)) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $set.name }}-{{ $ordinal }}-media
  labels: {{- $labels }}
  annotations: {{ toJson $.Values.serviceAnnotations }}
spec:
  type: NodePort
  externalTrafficPolicy: Local
  # A draining pod is not ready, but still has calls.
  publishNotReadyAddresses: true
  selector:
    statefulset.kubernetes.io/pod-name: {{ $set.name }}-{{ $ordinal }}
  ports:
    - {name: media-tcp, port: 3478, nodePort: {{ $first }}}
    {{- range until (int $.Values.media.loops) }}
    - {name: media-{{ . }}, protocol: UDP, port: {{ add $first 1 . }}, nodePort: {{ add $first 1 . }}}
    {{- end }}
{{- end }}
{{- end }}
{{- end }}
