# Scrapes three supervisors whose configuration says, for example:
#
#   metrics-port 9121
#   metrics-bind 10.0.0.11        (the default, 127.0.0.1, serves only a local Prometheus)
#
# Check with: promtool check config deploy/prometheus.yml

global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - rules.yml

scrape_configs:
  - job_name: sentinel-ha
    static_configs:
      - targets:
          - 10.0.0.11:9121
          - 10.0.0.12:9121
          - 10.0.0.13:9121

  # Your proxies, if any. rules.yml takes every job with "sentinel" in its name for supervisors.
  - job_name: redis-proxy
    static_configs:
      - targets:
          - 127.0.0.1:9122
