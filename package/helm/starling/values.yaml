# Required. Clients connect to wss://DOMAIN/signaling and may be redirected to wss://POD.DOMAIN/signaling.
domain: ""

# No image is published. Build one (docs/installation.md), and either load it into your machines under this name or push it to your registry.
image:
  repository: localhost/starling
  tag: "" # default: the chart's appVersion
  pullPolicy: IfNotPresent
  pullSecrets: [] # such as [{name: registry}]

# Permanent nodes. At most 6, because the three seeds must be at least half of them. Purge a node after you remove it (docs/kubernetes.md).
replicas: 3

# Keys of sora.conf (docs/configuration.md).
settings:
  # The logs count as ephemeral storage, and a pod that is evicted for it cannot move its calls.
  log_rotate_max_size: 32
  log_rotate_max_backups: 3
  # Calls can move only with these two.
  data_channel_signaling: true
  ignore_disconnect_websocket: true
  # One video of each recording (docs/jobs.md). Needs an image that was built with FFMPEG=true.
  # job_compositions: 1
  # default_recording_compose: grid

# Clients need an invitation signed with a key in the Secret. false needs settings.auth_webhook_url or settings.invitation_jwks_url.
invitations: true

# A Secret with api-token, cluster-secret and invitation-keys. Without it the chart generates one, and upgrades keep it.
# All its entries are files in /etc/starling-secrets, so settings can name further ones.
existingSecret: ""

media:
  # hostPort: one pod per machine, all with the same ports. nodePort: each pod has its own ports.
  expose: hostPort
  # Threads that forward media, each with a UDP port. Request as many cores.
  loops: 2
  firstUdpHostPort: 20000
  tcpHostPort: 3478
  firstNodePort: 30000

# The address that clients send media to.
publicAddress:
  # node: the machine's ExternalIP, else its own address. An init container reads it, with a ClusterRole that may get nodes.
  # hostIP: the machine's own address. stun: what stunServers report.
  source: node
  stunServers: [] # host[:port]
  lookupImage: quay.io/curl/curl:8.11.1

ingress:
  enabled: true
  className: ""
  annotations: {}
  tlsSecret: "" # a certificate for DOMAIN and *.DOMAIN; default: NAME-tls

# The volume of each permanent node: ledger, journal and recordings. An upgrade cannot change these values.
storage:
  size: 10Gi
  className: ""

# How long a stopping pod may move its calls away. It closes those that are left.
drainSeconds: 120

# Temporary nodes, which have no volume and do not count for the majority.
autoscaling:
  enabled: false
  minReplicas: 1
  maxReplicas: 6
  # Below the 70 % at which a node counts as busy.
  metrics:
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 55}

# Needs the Prometheus Operator.
serviceMonitor:
  enabled: false
  labels: {}

# No CPU limit, because throttling stalls media. The heap takes at most half of the memory limit.
resources:
  requests: {cpu: 2, memory: 2Gi}
  limits: {memory: 2Gi}

clusterDomain: cluster.local
javaOptions: ""
extraEnv: []
podAnnotations: {}
serviceAnnotations: {} # for all Services; GKE needs them (docs/kubernetes.md)
serviceAccountAnnotations: {}
nodeSelector: {}
tolerations: []
