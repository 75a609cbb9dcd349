# Makes the group of compose.yaml lossless on unmodified Redis, without hooks:
#
#   docker compose -f deploy/compose.yaml -f deploy/compose.stock-lossless.yaml up -d
#
# Only writes through the proxy are lossless; docs/lossless-redis.md has the other exceptions. For Valkey,
# set REDIS_IMAGE=valkey/valkey:9. Start from a new project, or run "down --volumes" first: the
# supervisors of an existing cluster keep their settings.
#
# With "--replicaof 127.0.0.1 0", a server takes no write and feeds no replica until the supervisors
# give it a role. So one that has lost its data cannot erase the others.
x-sentinel: &sentinel
  command: [run, /etc/stock-lossless.conf, --state-dir, /data]
  volumes: [./compose/stock-lossless.conf:/etc/stock-lossless.conf:ro]

services:
  redis-1:
    command: >-
      redis-server --protected-mode no --replica-announce-ip redis-1
      --replicaof 127.0.0.1 0 --appendonly yes --appendfsync always
    volumes: [data-1:/data]
  redis-2:
    command: >-
      redis-server --protected-mode no --replica-announce-ip redis-2
      --replicaof 127.0.0.1 0 --appendonly yes --appendfsync always
    volumes: [data-2:/data]
  redis-3:
    command: >-
      redis-server --protected-mode no --replica-announce-ip redis-3
      --replicaof 127.0.0.1 0 --appendonly yes --appendfsync always
    volumes: [data-3:/data]

  sentinel-1: *sentinel
  sentinel-2: *sentinel
  sentinel-3: *sentinel

  proxy:
    command: [proxy, /etc/waiting-proxy.conf]
    volumes: [./compose/waiting-proxy.conf:/etc/waiting-proxy.conf:ro]

volumes:
  data-1:
  data-2:
  data-3:
