# Recording and alerting rules. Series about a master are aggregated over its supervisors, so each
# problem alerts once. Test with: promtool test rules deploy/rules-test.yml
groups:
  - name: sentinel-ha
    rules:
      # The share of the scraped supervisors that see the master as up.
      - record: master:sentinelha_up:avg
        expr: avg by (job, master_name) (redis_sentinel_master_status)
      - record: master:sentinelha_addresses:count
        expr: count by (job, master_name) (group by (job, master_name, master_address) (redis_sentinel_master_status))
      - record: replica:sentinelha_lag_bytes:min
        expr: min by (job, master_name, replica) (sentinelha_replica_lag_bytes)

      # To give a group's alerts labels of its own, record master:sentinelha_labels:group from this
      # series; see docs/many-groups.md. There is also one for each replica, because an alert names it.
      - record: master:sentinelha_monitored:group
        expr: >-
          group by (job, master_name, replica) (
          redis_sentinel_master_status or redis_sentinel_master_ckquorum_status or redis_sentinel_master_slaves
          or sentinelha_promotable_replicas or sentinelha_master_findings or sentinelha_master_writable
          or sentinelha_guard_unsatisfied or sentinelha_failover_paused or sentinelha_replica_lag_bytes
          or sentinelha_last_switch_timestamp_seconds or sentinelha_last_loss_bytes)
      # Every alert about a master is multiplied by this series, and so takes its labels.
      - record: master:sentinelha_alert_labels:group
        expr: master:sentinelha_labels:group or on (job, master_name, replica) master:sentinelha_monitored:group

      # What most of a job's groups have at once is a fault of the supervisors, and alerts once.
      - record: job:sentinelha_most_masters:min
        expr: clamp_min(floor(count by (job) (master:sentinelha_monitored:group{replica=""}) / 2) + 1, 2)
      - record: master:sentinelha_no_quorum:group
        expr: >-
          group by (job, master_name) (max by (job, master_name) (redis_sentinel_master_ckquorum_status) == 0
          unless on (job, master_name) sentinelha_failover_paused == 1)
      - record: job:sentinelha_no_quorum:count
        expr: count by (job) (master:sentinelha_no_quorum:group) >= job:sentinelha_most_masters:min
      # Findings about a peer, such as its certificate, and those that only one of several supervisors has.
      - record: master:sentinelha_supervisor_findings:group
        expr: >-
          group by (job, master_name, code) (
          sentinelha_master_findings{code=~"supervisor-.*"}
          or (sentinelha_master_findings and on (job, code) sentinelha_supervisor_findings)
          or (count by (job, master_name, code) (sentinelha_master_findings) == 1
          and on (job) sum by (job) (up) > 1))
      - record: job:sentinelha_supervisor_findings:count
        expr: count by (job, code) (master:sentinelha_supervisor_findings:group) >= on (job) group_left () job:sentinelha_most_masters:min

      - alert: SentinelMasterDown
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          master:sentinelha_up:avg < 0.5)
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.master_name }} is down and was not failed over. Run: sentinel status"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#no-failover-happens"
      - alert: SentinelNoQuorum
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          master:sentinelha_no_quorum:group unless on (job) job:sentinelha_no_quorum:count)
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Too few supervisors to fail {{ $labels.master_name }} over. Run: sentinel status"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#no-failover-happens"
      - alert: SentinelNoQuorum
        expr: job:sentinelha_no_quorum:count
        for: 1m
        labels: { severity: critical, scope: supervisors }
        annotations:
          summary: "Too few supervisors to fail {{ $value }} masters of {{ $labels.job }} over. Run: sentinel status"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#no-failover-happens"
      - alert: SentinelNoPromotableReplica
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          max by (job, master_name) (sentinelha_promotable_replicas) == 0)
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "No replica could replace {{ $labels.master_name }}. Run: sentinel what-if"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#no-failover-happens"
      # The finding also covers a supervisor that is not scraped. Older supervisors do not report it.
      - alert: SentinelSupervisorsDisagree
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          master:sentinelha_addresses:count > 1
          or group by (job, master_name) (sentinelha_master_findings{code="disagreement"}))
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Supervisors report different masters for {{ $labels.master_name }}. Check the network between them."
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#there-are-two-masters"
      # Older supervisors export only the guard's gauge.
      - alert: SentinelWritesRefused
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          (avg by (job, master_name) (sentinelha_master_writable) < 0.5
          or min by (job, master_name) (sentinelha_guard_unsatisfied) == 1)
          unless master:sentinelha_up:avg < 0.5
          unless on (job, master_name) sentinelha_group_role{role!="primary"})
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.master_name }} rejects writes. Run: sentinel status"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#clients-get-noreplicas"
      - alert: SentinelSecondMaster
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          group by (job, master_name) (
          sentinelha_master_findings{severity="critical", code=~"second-master|left-alone|replica-down"}))
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "Another server takes writes besides the master of {{ $labels.master_name }}. Run: sentinel status"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#there-are-two-masters"
      - alert: SentinelStandbyBroken
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          group by (job, master_name) (sentinelha_master_findings{severity="critical", code=~"standby-.*"}))
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The standby {{ $labels.master_name }} needs an operator. Run: sentinel status"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#a-standby-does-not-follow"
      # Any obstacle for which no rule above is pending or firing. A pause is not a critical finding.
      - alert: SentinelFailoverImpossible
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          max by (job, master_name) (sentinelha_failover_possible) == 0
          and on (job, master_name) sentinelha_master_findings{severity="critical"}
          unless on (job, master_name) ALERTS{severity="critical", alertname=~"Sentinel.*", alertname!="SentinelFailoverImpossible"}
          unless on (job, master_name) master:sentinelha_no_quorum:group)
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "A failover of {{ $labels.master_name }} would not work. Run: sentinel status"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#no-failover-happens"
      # The rules above need a supervisor's metrics. The range covers targets that service discovery dropped,
      # so a job that was renamed alerts for an hour.
      - alert: SentinelAllSupervisorsDown
        expr: >-
          group by (job) (up{job=~".*sentinel.*",job!~".*-proxy"} or max_over_time(sentinelha_current_epoch[1h]))
          unless on (job) up == 1
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "No supervisor of {{ $labels.job }} can be scraped. If all are down, no master is failed over."
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#a-supervisor-is-down"
      - alert: SentinelFailover
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          time() - max by (job, master_name) (sentinelha_last_switch_timestamp_seconds{trigger="automatic"}) < 300)
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.master_name }} was failed over. Run: sentinel explain"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#the-master-died"
      # Alert only on a new loss, because the gauge keeps its value until the next failover.
      - alert: SentinelWritesLost
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          max by (job, master_name) (sentinelha_last_loss_bytes) > 0
          unless max by (job, master_name) (sentinelha_last_loss_bytes)
          == max by (job, master_name) (sentinelha_last_loss_bytes offset 15m))
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.master_name }} lost {{ $value }} bytes of writes. Run: sentinel explain"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#the-master-died"
      - alert: SentinelReplicaDown
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          min by (job, master_name) (redis_sentinel_master_slaves - redis_sentinel_master_ok_slaves) > 0)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A replica of {{ $labels.master_name }} is down. Run: sentinel status"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#the-group-is-degraded"
      # A replica that is down also ends the guarantee, but has the alert above.
      - alert: SentinelNotLossless
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          group by (job, master_name) (sentinelha_lossless_state{state="not-in-effect"})
          unless on (job, master_name) ALERTS{alertname="SentinelReplicaDown"})
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.master_name }} should be lossless, but can lose acknowledged writes. Run: sentinel status"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#the-group-is-degraded"
      - alert: SentinelReplicaLagging
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          replica:sentinelha_lag_bytes:min > 64 * 1024 * 1024)
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.replica }} is more than 64 MiB behind {{ $labels.master_name }}."
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#the-group-is-degraded"
      - alert: SentinelStandbyBehind
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          group by (job, master_name) (sentinelha_master_findings{severity="warning", code=~"standby-.*"}))
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The standby {{ $labels.master_name }} lacks its source's latest writes. Run: sentinel status"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#a-standby-does-not-follow"
      - alert: SentinelSourceStopped
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          group by (job, master_name) (sentinelha_master_findings{code="source-stopped"}))
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.master_name }} has been a stopped source for an hour. Run: sentinel status"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#a-standby-does-not-follow"
      - alert: SentinelFailoversPaused
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          max by (job, master_name) (sentinelha_failover_paused) == 1)
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "Failovers of {{ $labels.master_name }} have been paused for an hour. Run: sentinel resume"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#no-failover-happens"
      - alert: SentinelSupervisorDown
        expr: up{job=~".*sentinel.*",job!~".*-proxy"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Supervisor {{ $labels.instance }} cannot be scraped."
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#a-supervisor-is-down"
      - alert: SentinelCannotVote
        expr: sentinelha_state_unsaved + redis_sentinel_tilt > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Supervisor {{ $labels.instance }} cannot save its state, or is in tilt. Run: sentinel doctor"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#the-group-is-degraded"
      # The severity is that of the finding.
      - alert: SentinelSupervisorProblem
        expr: >-
          count by (job, code, severity) (
          sentinelha_supervisor_findings{code!~"unsaved|tilt|member-down"}
          or (sentinelha_supervisor_findings{code="member-down"} unless on (job) up == 0))
        for: 5m
        annotations:
          summary: "{{ $value }} of the supervisors report {{ $labels.code }}. Run: sentinel status"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#the-group-is-degraded"
      - alert: SentinelNodesDiffer
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          group by (job, master_name) (sentinelha_master_findings{code=~"setting-drift|acl-users"}))
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "A failover of {{ $labels.master_name }} would change settings or users. Run: sentinel status"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#the-group-is-degraded"
      # Any other finding, even if only one supervisor has it.
      - alert: SentinelDegraded
        expr: >-
          master:sentinelha_alert_labels:group * on (job, master_name, replica) group_left () (
          group by (job, master_name) (
          (sentinelha_master_findings{code!~"paused|setting-drift|acl-users|lossless-.*|standby-.*|source-stopped|supervisor-.*"}
          or (sentinelha_master_findings{code=~"supervisor-.*"}
          unless on (job) ALERTS{alertname=~"SentinelSupervisorDown|SentinelCannotVote"}))
          unless on (job, master_name, code)
          (master:sentinelha_supervisor_findings:group and on (job, code) job:sentinelha_supervisor_findings:count))
          unless on (job, master_name)
          (ALERTS{severity="critical", alertname=~"Sentinel.*"} or ALERTS{alertname="SentinelReplicaDown"}
          or master:sentinelha_no_quorum:group))
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The group of {{ $labels.master_name }} is degraded. Run: sentinel status"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#the-group-is-degraded"
      - alert: SentinelDegraded
        expr: >-
          group by (job) (job:sentinelha_supervisor_findings:count{code!~"paused|setting-drift|acl-users|lossless-.*|standby-.*|source-stopped"})
          unless on (job) (job:sentinelha_no_quorum:count
          or ALERTS{alertname=~"SentinelSupervisorDown|SentinelCannotVote|SentinelSupervisorProblem"})
        for: 5m
        labels: { severity: warning, scope: supervisors }
        annotations:
          summary: "A supervisor of {{ $labels.job }} has or causes a problem in most groups. Run: sentinel status"
          runbook_url: "file:///opt/sentinel-ha/docs/when-something-breaks.md#the-group-is-degraded"
