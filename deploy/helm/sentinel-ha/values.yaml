fullnameOverride: ""
clusterDomain: cluster.local
imagePullSecrets: []

# The data nodes' image: any with redis-server, redis-cli and bash.
image:
  repository: redis
  tag: "7.4"
  pullPolicy: IfNotPresent

# One password for data nodes and supervisors. Set it here, or name an existing Secret.
auth:
  enabled: true
  password: "" # Before you change it, read "Change the password" in docs/kubernetes.md.
  existingSecret: ""
  existingSecretPasswordKey: redis-password

# Extra lines for redis.conf.
commonConfiguration: |
  appendonly yes

replica:
  replicaCount: 3 # The master included.
  # A master with fewer replicas rejects writes. With 0, a master pod that is replaced without a
  # switchover accepts writes that will be lost, for as long as DNS caches its old address.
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
  downAfterMilliseconds: 5000 # Or a duration such as 5s.
  failoverTimeout: 60000
  parallelSyncs: 1
  configuration: "" # More lines for sentinel.conf.
  # A Service that always points to the master. The supervisors get permission to label its pod.
  masterService: { enabled: true }
  podAntiAffinityPreset: hard
  nodeSelector: {}
  tolerations: []
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 256Mi }
  persistence: { size: 1Gi, storageClass: "" }

# The recommended address: clients keep their connections through a switchover. Uses sentinel.image.
proxy:
  enabled: true
  replicaCount: 2
  configuration: "" # More lines for proxy.conf, such as "wait-replicas 1".
  podAntiAffinityPreset: soft
  nodeSelector: {} # If empty, that of the supervisors.
  tolerations: [] # If empty, those of the supervisors.
  resources:
    requests: { cpu: 100m, memory: 192Mi }
    limits: { memory: 512Mi } # An eighth of it is available for large requests.

pdb: { create: true, maxUnavailable: 1 }

metrics:
  serviceMonitor: { enabled: false, interval: 15s }
