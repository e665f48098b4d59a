# Alerts for Prometheus. Each one finds one kind of trouble; docs/troubleshooting.md says what to do. A test injects the faults.
groups:
  - name: quorate
    rules:
      - alert: QuorateNoLeader
        expr: quorate_has_leader == 0
        for: 1m
        annotations: { summary: "{{ $labels.instance }} has no leader. Is a majority of the voters running?" }
      - alert: QuorateLeaderFlaps
        expr: increase(quorate_leader_changes_total[10m]) > 3
        annotations: { summary: "{{ $labels.instance }} sees a new leader again and again" }
      - alert: QuorateSlowDisk
        expr: rate(quorate_fsync_duration_seconds_sum[1m]) / rate(quorate_fsync_duration_seconds_count[1m]) > 0.05
        for: 1m
        annotations: { summary: "{{ $labels.instance }} needs over 50 ms for each sync of its log" }
      - alert: QuorateMemberLags
        expr: quorate_peer_lag_entries > 1000
        for: 1m
        annotations: { summary: "{{ $labels.peer }} does not keep up with {{ $labels.instance }}" }
      - alert: QuorateOverload
        expr: increase(quorate_proposals_failed_total{outcome="overloaded"}[1m]) > 0
        annotations: { summary: "{{ $labels.instance }} refuses commands, because too many wait" }
      - alert: QuorateBacklog
        expr: quorate_apply_backlog_seconds > 1 and quorate_can_serve == 1
        for: 1m
        annotations: { summary: "the state machine of {{ $labels.instance }} is more than a second behind the log" }
      - alert: QuorateNodeDown
        expr: up{job="quorate"} == 0
        for: 5m
        annotations: { summary: "{{ $labels.instance }} does not answer" }
      - alert: QuorateCannotServe
        expr: quorate_can_serve == 0
        for: 5m
        annotations: { summary: "{{ $labels.instance }} serves no clients. Its status gives the reason" }
      - alert: QuorateNoFailureTolerance
        expr: quorate_failure_tolerance == 0 and count without (peer) (quorate_peer_reachable) > 1
        for: 10m
        annotations: { summary: "{{ $labels.instance }} hears too few voters to tolerate the failure of another" }
      - alert: QuorateCertificateExpires
        expr: quorate_certificate_expiry_days < 14
        annotations: { summary: "the certificate of {{ $labels.instance }} expires soon" }
      - alert: QuorateMigrationFailed
        expr: quorate_migration_failed == 1
        annotations: { summary: "{{ $labels.instance }} serves an earlier version, because a migration has failed" }
      - alert: QuorateTimerFailed
        expr: quorate_timer_failed == 1
        annotations: { summary: "a timer has failed, and does not fire again. The health of {{ $labels.instance }} names it" }
      - alert: QuorateStatesDiffer
        expr: quorate_states_differ == 1
        annotations: { summary: "members can give different answers. The health of {{ $labels.instance }} names them" }
