# A lossless group of three Redis servers, three supervisors and a proxy, to try a failover on one machine:
#
#   mvn -B package -DskipTests
#   docker compose -f deploy/compose.yaml up -d
#   docker compose -f deploy/compose.yaml kill redis-1
#   docker compose -f deploy/compose.yaml exec sentinel-1 sentinel masters
#
# Use "cluster status" instead of "masters" to list the supervisors. The status page is at
# http://127.0.0.1:9121/, or on the port in STATUS_PORT. Clients reach the master through the proxy
# at 127.0.0.1:7379, or on the port in PROXY_PORT; other containers use proxy:6379.
#
# With "--replicaof 127.0.0.1 0", a server takes no write and feeds no replica until the supervisors
# give it a role. So one that has lost its data cannot erase the others.
#
# Nodes are addressed by name, because a container may come back with a new address or without its
# volume. A supervisor's name must contain a dot, hence the aliases. Variables: SENTINEL_IMAGE and
# REDIS_IMAGE select the images, BUILD_BASE and BASE the supervisor's base images, and
# CLUSTER_SECRET is the secret with which the supervisors authenticate each other.
x-redis: &redis
  image: ${REDIS_IMAGE:-redis:7}
  restart: unless-stopped

x-sentinel: &sentinel
  image: ${SENTINEL_IMAGE:-sentinel-ha:1.5.0} # The name that "make dist" gives it.
  build:
    context: ..
    dockerfile: deploy/Dockerfile
    args:
      BUILD_BASE: ${BUILD_BASE:-eclipse-temurin:25-jdk}
      BASE: ${BASE:-scratch}
  command: [run, /etc/sentinel.conf, --state-dir, /data]
  volumes: [./compose/sentinel.conf:/etc/sentinel.conf:ro]
  restart: unless-stopped
  depends_on: [redis-1, redis-2, redis-3]

x-secret: &secret
  SENTINEL_CLUSTER_SECRET: ${CLUSTER_SECRET:-only-to-try-a-failover}

services:
  redis-1:
    <<: *redis
    command: >-
      redis-server --protected-mode no --replica-announce-ip redis-1
      --replicaof 127.0.0.1 0 --appendonly yes --appendfsync always
    volumes: [data-1:/data]
  redis-2:
    <<: *redis
    command: >-
      redis-server --protected-mode no --replica-announce-ip redis-2
      --replicaof 127.0.0.1 0 --appendonly yes --appendfsync always
    volumes: [data-2:/data]
  redis-3:
    <<: *redis
    command: >-
      redis-server --protected-mode no --replica-announce-ip redis-3
      --replicaof 127.0.0.1 0 --appendonly yes --appendfsync always
    volumes: [data-3:/data]

  sentinel-1:
    <<: *sentinel
    ports: ["127.0.0.1:${STATUS_PORT:-9121}:9121"]
    environment: { <<: *secret, SENTINEL_NODE_NAME: sup@sentinel-1.group }
    networks: { default: { aliases: [sentinel-1.group] } }
  sentinel-2:
    <<: *sentinel
    environment: { <<: *secret, SENTINEL_NODE_NAME: sup@sentinel-2.group }
    networks: { default: { aliases: [sentinel-2.group] } }
  sentinel-3:
    <<: *sentinel
    environment: { <<: *secret, SENTINEL_NODE_NAME: sup@sentinel-3.group }
    networks: { default: { aliases: [sentinel-3.group] } }

  proxy:
    <<: *sentinel
    command: [proxy, /etc/proxy.conf]
    volumes: [./compose/proxy.conf:/etc/proxy.conf:ro]
    ports: ["127.0.0.1:${PROXY_PORT:-7379}:6379"]
    environment: { SENTINEL_PORT: "6379" } # For the image's health check.
    stop_grace_period: 15s # More than shutdown-timeout.
    depends_on: [sentinel-1, sentinel-2, sentinel-3]

volumes:
  data-1:
  data-2:
  data-3:
