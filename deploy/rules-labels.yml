# An example: the alerts about every master whose name begins with "shop." get the label team="shop".
# Load your own version beside rules.yml.
groups:
  - name: sentinel-ha-labels
    rules:
      - record: master:sentinelha_labels:group
        expr: master:sentinelha_monitored:group{master_name=~"shop[.].*"}
        labels: { team: shop }
