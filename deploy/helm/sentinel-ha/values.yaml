# README.md describes every value.
nameOverride: ""
fullnameOverride: ""
commonLabels: {}
commonAnnotations: {}
clusterDomain: cluster.local
imagePullSecrets: []
serviceAccount: {} # For example: { create: true, annotations: {} }
rbac: { create: true } # With only the "edit" role, set false. There is then no master Service.
extraDeploy: []

writeSafety: "" # lossless for a new release. An upgrade keeps the level.
server: "" # stock, but bundled if writeSafety is set to lossless or linearizable.

image:
  repository: redis
  tag: "7.4"
  pullPolicy: IfNotPresent

auth:
  enabled: true
  password: "" # Before you change it, read "Change the password" in docs/kubernetes.md.
  existingSecret: ""
  existingSecretPasswordKey: redis-password
  existingTokenSecret: ""
  serviceUsers: true
  existingUsersSecret: ""
  users: [] # See "Users" in docs/kubernetes.md.

tls:
  enabled: false
  authClients: true
  existingSecret: ""
  certFilename: tls.crt
  certKeyFilename: tls.key
  certCAFilename: ca.crt
  certManager: { issuerRef: {}, extraDnsNames: [] }

commonConfiguration: ""

replica:
  enabled: true # With false, the release has only supervisors, which groups can share.
  replicaCount: 3 # The master included.
  minReplicasToWrite: auto # 1, but 2 for a new lossless group of five Redis or Valkey pods.
  persistence: { enabled: true, size: 8Gi, storageClass: "" }
  resources:
    requests: { cpu: 250m, memory: 256Mi }
  clientResources:
    requests: { cpu: 10m, memory: 16Mi }
  podAntiAffinityPreset: hard
  nodeSelector: {}
  tolerations: []

sentinel:
  image:
    repository: sentinel-ha # Push the image of "make dist" to your registry, and name it here.
    tag: ""
    pullPolicy: IfNotPresent
  replicaCount: 3
  masterSet: "" # mymaster; with shared supervisors, NAMESPACE.RELEASE.
  external: { addresses: [], existingSecret: "", existingSecretPasswordKey: redis-password, settings: "" }
  quorum: 2
  downAfterMilliseconds: 5000
  failoverTimeout: 60000
  parallelSyncs: 1
  zonePolicy: none
  cluster: { enabled: false }
  configuration: ""
  masterService: { enabled: true }
  persistence: { enabled: true, size: 1Gi, storageClass: "" }
  resources:
    requests: { cpu: 100m, memory: 128Mi }
    limits: { memory: 256Mi }
  podAntiAffinityPreset: hard
  nodeSelector: {}
  tolerations: []

proxy:
  enabled: true
  replicaCount: 2
  configuration: ""
  resources:
    requests: { cpu: 100m, memory: 192Mi }
    limits: { memory: 512Mi }
  podAntiAffinityPreset: soft
  nodeSelector: {}
  tolerations: []

standby: # See docs/from-bitnami.md.
  enabled: false
  source: { sentinels: [], masterSet: mymaster, server: "" }
  auth: { existingSecret: "", existingSecretPasswordKey: redis-password, user: "", sentinel: true }
  tls: { existingSecret: "", clientCertificate: true }
  forward: true

backup:
  enabled: false
  volume: {} # For example: { nfs: { server: files.example, path: /backups } }
  subPath: "" # NAMESPACE.RELEASE
  schedule: "0 3 * * *"
  keep: 7
  maxAge: 26h
  resources: {}

pdb: { create: true, maxUnavailable: 1 }

networkPolicy: { enabled: false, allowExternal: true, extraIngress: [] }

metrics:
  enabled: false
  image: { repository: oliver006/redis_exporter, tag: v1.67.0, pullPolicy: IfNotPresent }
  resources:
    requests: { cpu: 10m, memory: 32Mi }
  serviceMonitor: { enabled: false, interval: 15s, additionalLabels: {} }
  prometheusRule: { enabled: false, additionalLabels: {}, alertLabels: {} }
