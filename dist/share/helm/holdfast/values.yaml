# docs/operations/kubernetes.md has the steps for install, upgrade, growth, a lost volume and restore.

# Number of pods, 1 to 9. After the install, a change also needs `holdfast member add` or `holdfast member remove`.
replicas: 3

image:
  # Required: the repository to which you have pushed the image.
  repository: ""
  # Default: the appVersion of the chart.
  tag: ""
  pullPolicy: IfNotPresent
  # For example [{name: registry}].
  pullSecrets: []

# TLS of all ports. Set either `secret` or `issuerRef`.
tls:
  # Name of a Secret with tls.crt, tls.key and ca.crt.
  secret: ""
  # Issuer of cert-manager that fills in ca.crt, for example {name: private-ca, kind: ClusterIssuer}.
  issuerRef: {}
  # Name of a ConfigMap whose ca.crt has the trusted CAs, two during a rotation. Programs mount only this ConfigMap.
  # Default: the nodes trust ca.crt of the Secret.
  caConfigMap: ""
  # Further names in the certificate from cert-manager. `kubectl port-forward` needs localhost.
  dnsNames: [localhost]
  # Optional: a certificate from another CA for the Raft port.
  raft:
    secret: ""
    issuerRef: {}
    caConfigMap: ""

# Runs without TLS. Any program on the network can then read the traffic, and act as a node.
insecure: false

# Keys of conf/holdfast.yaml, except `nodes` and `insecure`. A change restarts the pods one by one.
# An upgrade keeps the cluster version, and so the way back, until you set `max-version` to the new one.
config:
  logging: {format: json}

# The memory limit sizes the heap, the caches and the buffers.
# A limit for the CPU would pause the node, and cause elections.
resources:
  requests: {cpu: 500m}
  limits: {memory: 2Gi}

# Further options of a node's JVM. Without this one, the JVM selects the serial collector in a small container.
javaOptions: [-XX:+UseG1GC]

# Further variables of a node, in the form of a container's `env`.
env: []

# Volume of each node. Kubernetes refuses a change of these values after the install.
storage:
  size: 10Gi
  # Default: the default class of the cluster.
  className: ""

# Service for clients.
service:
  type: ClusterIP
  # Turns the HTTP API on, and offers it at port 4701. That port also has the metrics and the console.
  http: false
  annotations: {}

# DNS domain of the Kubernetes cluster. It is part of the stored addresses, so it must not change after the install.
clusterDomain: cluster.local

# Pause after each pod of an upgrade, so that its old address has left all DNS caches before the next pod stops.
minReadySeconds: 30

# A deleted pod keeps its node running while the majority needs it, at most for this time: seven days.
stopTimeoutSeconds: 604800

# `required` puts each pod on another machine. `preferred` is for trials on fewer machines. Both prefer different zones.
antiAffinity: required
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}
podLabels: {}

# Set the three ids to null if the platform assigns them.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}

# Objects for the Prometheus Operator.
monitoring:
  serviceMonitor: false
  # The alerts cover all nodes in the job "holdfast", so enable them in only one release for each Prometheus.
  alerts: false
  # Labels by which your Prometheus selects both objects.
  labels: {}
  interval: 15s
  # With authentication: name of a Secret whose key `token` has the token of any user.
  tokenSecret: ""

backup:
  # Name of an existing PersistentVolumeClaim for the backups. Setting it enables the CronJob.
  claim: ""
  schedule: 17 * * * *
  # Number of backups that stay. The job deletes older ones only after it has verified a new one.
  keep: 48
  # With authentication: name of a Secret whose key `token` has the token of a user with the right `admin`.
  tokenSecret: ""
  resources:
    requests: {cpu: 100m}
    limits: {memory: 512Mi}

# Starts the pods without their nodes, for `holdfast restore` and `holdfast recover`. Suspends the backups.
maintenance: false
