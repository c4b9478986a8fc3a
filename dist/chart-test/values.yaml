# All parts of the chart, with settings for a small and busy machine.
image: {repository: registry.example.org/holdfast, pullSecrets: [{name: registry}]}
tls:
  issuerRef: {name: clients}
  caConfigMap: holdfast-ca
  raft: {issuerRef: {name: nodes}}
config:
  sessions: {ttl: 2m, grace: 1m}
  raft: {election-min: 2s, election-max: 4s}
  snapshots: {log-entries: 2000000}
resources: {limits: {memory: 1.5Gi}}
javaOptions: [-XX:+UseSerialGC, -XX:TieredStopAtLevel=1]
env: [{name: HOLDFAST_CONF_LIMITS_WATCHES, value: "777"}]
minReadySeconds: 0
storage: {className: fast}
service: {annotations: {team: shop}}
nodeSelector: {disk: ssd}
tolerations: [{key: storage, operator: Exists}]
podLabels: {team: shop}
podAnnotations: {team: shop}
monitoring: {serviceMonitor: true, alerts: true, labels: {release: prometheus}, tokenSecret: root}
backup: {claim: backups, keep: 2, tokenSecret: root}
