# Runs the group of compose.yaml with bundled servers in place of Redis:
#
#   docker compose -f deploy/compose.yaml -f deploy/compose.lossless.yaml up -d
#
# Start from a new project, or run "down --volumes" first: the supervisors of an existing cluster
# keep their settings.
x-server: &server
  image: ${SENTINEL_IMAGE:-sentinel-ha:1.5.0} # The supervisors' image, which compose.yaml builds.
  pull_policy: never
  environment: { SENTINEL_PORT: "6379" } # For the image's health check.
  stop_grace_period: 30s # More than shutdown-timeout.

services:
  redis-1:
    <<: *server
    command: [server, /etc/server.conf, --replica-announce-ip, redis-1]
    volumes: [./compose/server.conf:/etc/server.conf:ro, data-1:/data]
  redis-2:
    <<: *server
    command: [server, /etc/server.conf, --replica-announce-ip, redis-2, --replicaof, redis-1, "6379"]
    volumes: [./compose/server.conf:/etc/server.conf:ro, data-2:/data]
  redis-3:
    <<: *server
    command: [server, /etc/server.conf, --replica-announce-ip, redis-3, --replicaof, redis-1, "6379"]
    volumes: [./compose/server.conf:/etc/server.conf:ro, data-3:/data]
