fullnameOverride: ""
clusterDomain: cluster.local
imagePullSecrets: []

# Of the data nodes: any image with redis-server, redis-cli and bash.
image:
  repository: redis
  tag: "7.4"
  pullPolicy: IfNotPresent

# One password for data nodes and supervisors. Give it here, or name a secret.
auth:
  enabled: true
  password: ""
  existingSecret: ""
  existingSecretPasswordKey: redis-password

# More lines for redis.conf.
commonConfiguration: |
  appendonly yes

replica:
  replicaCount: 3 # The master included.
  # A master with fewer replicas refuses writes. With 0, a master's pod that is replaced without a
  # hand-over takes writes that are lost: for as long as DNS remembers its former address.
  minReplicasToWrite: 1
  podAntiAffinityPreset: hard # hard: one pod per node; soft: where possible.
  nodeSelector: {}
  tolerations: []
  resources: {}
  persistence: { size: 8Gi, storageClass: "" }

sentinel:
  image:
    repository: sentinel-ha # Push the image of "make dist" to your registry, and name it here.
    tag: "" # The chart's appVersion.
    pullPolicy: IfNotPresent
  replicaCount: 3
  masterSet: mymaster
  quorum: 2
  downAfterMilliseconds: 5000
  failoverTimeout: 60000
  parallelSyncs: 1
  configuration: "" # More lines for sentinel.conf.
  # A service that always leads to the master. The supervisors get the right to label its pod.
  masterService: { enabled: true }
  podAntiAffinityPreset: hard
  nodeSelector: {}
  tolerations: []
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 256Mi }
  persistence: { size: 1Gi, storageClass: "" }

pdb: { create: true, maxUnavailable: 1 }

metrics:
  serviceMonitor: { enabled: false, interval: 15s }
