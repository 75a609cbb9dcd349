# Each alert must be inactive before its fault, the only one firing during it, and inactive after.
rule_files: [rules.yml, rules-labels.yml]
evaluation_interval: 1m
tests:
  - name: one supervisor that cannot reach the master is no outage
    interval: 1m
    input_series:
      - { series: 'redis_sentinel_master_status{job="sentinel", instance="a", master_name="m"}', values: '0x19' }
      - { series: 'redis_sentinel_master_status{job="sentinel", instance="b", master_name="m"}', values: '1x4 0x4 1x9' }
      - { series: 'redis_sentinel_master_status{job="sentinel", instance="c", master_name="m"}', values: '1x4 0x4 1x9' }
    promql_expr_test:
      - { eval_time: 4m, expr: &firing 'ALERTS{alertstate="firing"}' }
      - eval_time: 7m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelMasterDown", alertstate="firing", severity="critical", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 12m, expr: *firing }
  - name: no supervisor has a quorum
    interval: 1m
    input_series:
      - { series: 'redis_sentinel_master_ckquorum_status{job="sentinel", instance="a", master_name="m"}', values: '0x19' }
      - { series: 'redis_sentinel_master_ckquorum_status{job="sentinel", instance="b", master_name="m"}', values: '1x4 0x4 1x9' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 7m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelNoQuorum", alertstate="firing", severity="critical", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 12m, expr: *firing }
  - name: no supervisor has an eligible replica
    interval: 1m
    input_series:
      - { series: 'sentinelha_promotable_replicas{job="sentinel", instance="a", master_name="m"}', values: '0x19' }
      - { series: 'sentinelha_promotable_replicas{job="sentinel", instance="b", master_name="m"}', values: '1x4 0x4 1x9' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 7m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelNoPromotableReplica", alertstate="firing", severity="critical", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 12m, expr: *firing }
  - name: supervisors disagree on the master for a long time
    interval: 1m
    input_series:
      - { series: 'redis_sentinel_master_status{job="sentinel", instance="a", master_name="m", master_address="x"}', values: '1x29' }
      - { series: 'redis_sentinel_master_status{job="sentinel", instance="b", master_name="m", master_address="y"}', values: '_x5 1x9 stale' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelSupervisorsDisagree", alertstate="firing", severity="critical", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: a supervisor that is not scraped names another master
    interval: 1m
    input_series:
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="disagreement", severity="critical"}', values: '_x5 1x9 stale' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelSupervisorsDisagree", alertstate="firing", severity="critical", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: the guard refuses writes
    interval: 1m
    input_series:
      - { series: 'sentinelha_guard_unsatisfied{job="sentinel", instance="a", master_name="m"}', values: '0x4 1x4 0x9' }
      - { series: 'sentinelha_guard_unsatisfied{job="sentinel", instance="b", master_name="m"}', values: '0x4 1x4 0x9' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 7m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelWritesRefused", alertstate="firing", severity="critical", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 12m, expr: *firing }
  - name: three supervisors see one failover, after a planned switch
    interval: 1m
    input_series:
      - { series: 'sentinelha_last_switch_timestamp_seconds{job="sentinel", instance="a", master_name="m", trigger="automatic"}', values: '_x5 300x19' }
      - { series: 'sentinelha_last_switch_timestamp_seconds{job="sentinel", instance="b", master_name="m", trigger="automatic"}', values: '_x5 300x19' }
      - { series: 'sentinelha_last_switch_timestamp_seconds{job="sentinel", instance="c", master_name="m", trigger="automatic"}', values: '_x5 300x19' }
      - { series: 'sentinelha_last_switch_timestamp_seconds{job="sentinel", instance="a", master_name="m", trigger="planned"}', values: '60x4 stale' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 7m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelFailover", alertstate="firing", severity="warning", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 12m, expr: *firing }
  - name: the alert for lost writes resolves after a while
    interval: 1m
    input_series:
      - { series: 'sentinelha_last_loss_bytes{job="sentinel", instance="a", master_name="m"}', values: '0x4 70x29' }
      - { series: 'sentinelha_last_loss_bytes{job="sentinel", instance="b", master_name="m"}', values: '0x4 70x29' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 7m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelWritesLost", alertstate="firing", severity="warning", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 22m, expr: *firing }
  - name: a replica stays down
    interval: 1m
    input_series:
      - { series: 'redis_sentinel_master_slaves{job="sentinel", instance="a", master_name="m"}', values: '2x29' }
      - { series: 'redis_sentinel_master_ok_slaves{job="sentinel", instance="a", master_name="m"}', values: '2x4 1x9 2x9' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelReplicaDown", alertstate="firing", severity="warning", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: a replica stays behind
    interval: 1m
    input_series:
      - { series: 'sentinelha_replica_lag_bytes{job="sentinel", instance="a", master_name="m", replica="r"}', values: '9x4 99000000x9 9x9' }
      - { series: 'sentinelha_replica_lag_bytes{job="sentinel", instance="b", master_name="m", replica="r"}', values: '9x4 99000000x9 9x9' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelReplicaLagging", alertstate="firing", severity="warning", job="sentinel", master_name="m", replica="r"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: a pause is forgotten
    interval: 1m
    input_series:
      - { series: 'sentinelha_failover_paused{job="sentinel", instance="a", master_name="m"}', values: '1x69 0x9' }
      - { series: 'sentinelha_failover_paused{job="sentinel", instance="b", master_name="m"}', values: '1x69 0x9' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 65m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelFailoversPaused", alertstate="firing", severity="warning", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 72m, expr: *firing }
  - name: a supervisor is gone
    interval: 1m
    input_series:
      - { series: 'up{job="sentinel", instance="a"}', values: '1x4 0x4 1x9' }
      - { series: 'up{job="sentinel", instance="b"}', values: '1x19' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 8m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelSupervisorDown", alertstate="firing", severity="warning", job="sentinel", instance="a"}'
            value: 1
      - { eval_time: 12m, expr: *firing }
  - name: a disk is full
    interval: 1m
    input_series:
      - { series: 'sentinelha_state_unsaved{job="sentinel", instance="a"}', values: '0x4 1x4 0x9' }
      - { series: 'redis_sentinel_tilt{job="sentinel", instance="a"}', values: '0x19' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 7m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelCannotVote", alertstate="firing", severity="warning", job="sentinel", instance="a"}'
            value: 1
      - { eval_time: 12m, expr: *firing }
  - name: the master is out of memory
    interval: 1m
    input_series:
      - { series: 'sentinelha_master_writable{job="sentinel", instance="a", master_name="m"}', values: '1x4 0x9 1x9' }
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="out-of-memory", severity="critical"}', values: '_x5 1x9 stale' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelWritesRefused", alertstate="firing", severity="critical", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: a dead master alerts once
    interval: 1m
    input_series:
      - { series: 'redis_sentinel_master_status{job="sentinel", instance="a", master_name="m"}', values: '1x4 0x9 1x9' }
      - { series: 'sentinelha_master_writable{job="sentinel", instance="a", master_name="m"}', values: '1x4 0x9 1x9' }
      - { series: 'sentinelha_failover_possible{job="sentinel", instance="a", master_name="m"}', values: '1x4 0x9 1x9' }
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="outage", severity="critical"}', values: '_x5 1x9 stale' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelMasterDown", alertstate="firing", severity="critical", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: the replicas would refuse their promotion
    interval: 1m
    input_series:
      - { series: 'sentinelha_failover_possible{job="sentinel", instance="a", master_name="m"}', values: '1x4 0x9 1x9' }
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="promotion-refused", severity="critical"}', values: '_x5 1x9 stale' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelFailoverImpossible", alertstate="firing", severity="critical", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: the last supervisor dies
    interval: 1m
    input_series:
      - { series: 'up{job="sentinel", instance="a"}', values: '1x4 0x4 1x9' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 6m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelAllSupervisorsDown", alertstate="firing", severity="critical", job="sentinel"}'
            value: 1
      - { eval_time: 12m, expr: *firing }
  - name: service discovery drops the last supervisor
    interval: 1m
    input_series:
      - { series: 'up{job="sentinel", instance="a"}', values: '1x4 stale _x4 1x9' }
      - { series: 'sentinelha_current_epoch{job="sentinel", instance="a"}', values: '1x4 stale _x4 1x9' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 7m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelAllSupervisorsDown", alertstate="firing", severity="critical", job="sentinel"}'
            value: 1
      - { eval_time: 12m, expr: *firing }
  - name: no cluster forms
    interval: 1m
    input_series:
      - { series: 'sentinelha_supervisor_findings{job="sentinel", instance="a", code="no-cluster", severity="warning"}', values: '_x5 1x9 stale' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelSupervisorProblem", alertstate="firing", severity="warning", job="sentinel", code="no-cluster"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: a second master takes writes
    interval: 1m
    input_series:
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="second-master", severity="critical"}', values: '_x5 1x9 stale' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelSecondMaster", alertstate="firing", severity="critical", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: a replica has other settings
    interval: 1m
    input_series:
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="setting-drift", severity="warning"}', values: '_x5 1x20 stale' }
    promql_expr_test:
      - { eval_time: 14m, expr: *firing }
      - eval_time: 22m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelNodesDiffer", alertstate="firing", severity="warning", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 28m, expr: *firing }
  - name: a replica does not replicate
    interval: 1m
    input_series:
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="replica-unlinked", severity="warning"}', values: '_x5 1x9 stale' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelDegraded", alertstate="firing", severity="warning", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: alerts carry the labels of their group
    interval: 1m
    input_series:
      - { series: 'redis_sentinel_master_status{job="sentinel", instance="a", master_name="shop.a"}', values: '1x4 0x9 1x9' }
      - { series: 'redis_sentinel_master_status{job="sentinel", instance="a", master_name="m"}', values: '1x4 0x9 1x9' }
      - { series: 'sentinelha_replica_lag_bytes{job="sentinel", instance="a", master_name="shop.b", replica="r"}', values: '9x4 99000000x9 9x9' }
      - { series: 'sentinelha_replica_lag_bytes{job="sentinel", instance="a", master_name="shop.b", replica="s"}', values: '9x4 99000000x9 9x9' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelMasterDown", alertstate="firing", severity="critical", job="sentinel", master_name="shop.a", team="shop"}'
            value: 1
          - labels: 'ALERTS{alertname="SentinelMasterDown", alertstate="firing", severity="critical", job="sentinel", master_name="m"}'
            value: 1
          - labels: 'ALERTS{alertname="SentinelReplicaLagging", alertstate="firing", severity="warning", job="sentinel", master_name="shop.b", replica="r", team="shop"}'
            value: 1
          - labels: 'ALERTS{alertname="SentinelReplicaLagging", alertstate="firing", severity="warning", job="sentinel", master_name="shop.b", replica="s", team="shop"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: a quorum that all groups lose alerts once
    interval: 1m
    input_series:
      - { series: 'redis_sentinel_master_ckquorum_status{job="sentinel", instance="a", master_name="m"}', values: '1x4 0x9 1x9' }
      - { series: 'sentinelha_failover_possible{job="sentinel", instance="a", master_name="m"}', values: '1x4 0x9 1x9' }
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="no-majority", severity="critical"}', values: '_x5 1x9 stale' }
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="supervisor-down", severity="warning"}', values: '_x5 1x9 stale' }
      - { series: 'redis_sentinel_master_ckquorum_status{job="sentinel", instance="a", master_name="n"}', values: '1x4 0x9 1x9' }
      - { series: 'sentinelha_failover_possible{job="sentinel", instance="a", master_name="n"}', values: '1x4 0x9 1x9' }
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="n", code="no-majority", severity="critical"}', values: '_x5 1x9 stale' }
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="n", code="supervisor-down", severity="warning"}', values: '_x5 1x9 stale' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelNoQuorum", alertstate="firing", severity="critical", job="sentinel", scope="supervisors"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: a quorum that only one group lacks is its own problem
    interval: 1m
    input_series:
      - { series: 'redis_sentinel_master_ckquorum_status{job="sentinel", instance="a", master_name="shop.a"}', values: '1x4 0x9 1x9' }
      - { series: 'redis_sentinel_master_ckquorum_status{job="sentinel", instance="a", master_name="m"}', values: '1x24' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelNoQuorum", alertstate="firing", severity="critical", job="sentinel", master_name="shop.a", team="shop"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: a supervisor that is down but not scraped alerts once, and hides no other problem
    interval: 1m
    input_series:
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="supervisor-down", severity="warning"}', values: '_x5 1x9 stale' }
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="n", code="supervisor-down", severity="warning"}', values: '_x5 1x9 stale' }
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="replica-unlinked", severity="warning"}', values: '_x5 1x9 stale' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelDegraded", alertstate="firing", severity="warning", job="sentinel", scope="supervisors"}'
            value: 1
          - labels: 'ALERTS{alertname="SentinelDegraded", alertstate="firing", severity="warning", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: a supervisor that reaches no data node alerts once
    interval: 1m
    input_series:
      - { series: 'up{job="sentinel", instance="a"}', values: '1x24' }
      - { series: 'up{job="sentinel", instance="b"}', values: '1x24' }
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="outage", severity="critical"}', values: '_x5 1x9 stale' }
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="n", code="outage", severity="critical"}', values: '_x5 1x9 stale' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelDegraded", alertstate="firing", severity="warning", job="sentinel", scope="supervisors"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: the certificate of a supervisor alerts once
    interval: 1m
    input_series:
      - { series: 'sentinelha_supervisor_findings{job="sentinel", instance="b", code="certificate-expiring", severity="warning"}', values: '_x5 1x9 stale' }
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="certificate-expiring", severity="warning"}', values: '_x5 1x9 stale' }
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="n", code="certificate-expiring", severity="warning"}', values: '_x5 1x9 stale' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 12m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelSupervisorProblem", alertstate="firing", severity="warning", job="sentinel", code="certificate-expiring"}'
            value: 1
      - { eval_time: 17m, expr: *firing }

  - name: a proxy that is down is not a supervisor
    interval: 15s
    input_series:
      - series: 'up{job="sentinel-ha-proxy",instance="p1"}'
        values: "0x40"
    alert_rule_test:
      - { eval_time: 5m, alertname: SentinelSupervisorDown, exp_alerts: [] }
      - { eval_time: 5m, alertname: SentinelAllSupervisorsDown, exp_alerts: [] }
  - name: a standby has diverged
    interval: 1m
    input_series:
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="standby-diverged", severity="critical"}', values: '_x5 1x9 stale' }
    promql_expr_test:
      - { eval_time: 4m, expr: *firing }
      - eval_time: 14m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelStandbyBroken", alertstate="firing", severity="critical", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: a standby's link is down
    interval: 1m
    input_series:
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="standby-link-down", severity="warning"}', values: '_x5 1x9 stale' }
    promql_expr_test:
      - { eval_time: 8m, expr: *firing }
      - eval_time: 14m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelStandbyBehind", alertstate="firing", severity="warning", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 17m, expr: *firing }
  - name: a stopped source is only a reminder, even without replicas
    interval: 1m
    input_series:
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="source-stopped", severity="warning"}', values: '1x65 stale' }
      - { series: 'sentinelha_group_role{job="sentinel", instance="a", master_name="m", role="stopped"}', values: '1x70' }
      - { series: 'sentinelha_guard_unsatisfied{job="sentinel", instance="a", master_name="m"}', values: '1x70' }
    promql_expr_test:
      - { eval_time: 55m, expr: *firing }
      - eval_time: 63m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelSourceStopped", alertstate="firing", severity="warning", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 68m, expr: *firing }
  - name: a proxy of a lossless group does not wait, and another group is only unverified
    interval: 1m
    input_series:
      - { series: 'sentinelha_master_findings{job="sentinel", instance="a", master_name="m", code="lossless-no-wait", severity="warning"}', values: '1x9 stale' }
      - { series: 'sentinelha_lossless_state{job="sentinel", instance="a", master_name="m", state="not-in-effect"}', values: '1x9 stale' }
      - { series: 'sentinelha_master_writable{job="sentinel", instance="a", master_name="n"}', values: '1x15' }
      - { series: 'sentinelha_lossless_state{job="sentinel", instance="a", master_name="n", state="unverified"}', values: '1x15' }
    promql_expr_test:
      - eval_time: 8m
        expr: *firing
        exp_samples:
          - labels: 'ALERTS{alertname="SentinelNotLossless", alertstate="firing", severity="warning", job="sentinel", master_name="m"}'
            value: 1
      - { eval_time: 12m, expr: *firing }
