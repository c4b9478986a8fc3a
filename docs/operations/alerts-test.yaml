# Each fault fires its own alert and no other: promtool test rules alerts-test.yaml
rule_files: [alerts.yaml]
tests:
  - name: NodeDown
    interval: 1m
    input_series:
      - {series: 'up{job="holdfast"}', values: 0x30}
      - {series: 'scrape_duration_seconds{job="holdfast"}', values: 0.01x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastNodeDown"}', value: 1}]

  - name: NodeUnresponsive
    interval: 1m
    input_series:
      - {series: 'up{job="holdfast"}', values: 0x30}
      - {series: 'scrape_duration_seconds{job="holdfast"}', values: 10x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastNodeUnresponsive"}', value: 1}]

  - name: NoLeader
    interval: 1m
    input_series:
      - {series: 'holdfast_has_leader{job="holdfast"}', values: 0x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastNoLeader"}', value: 1}]

  - name: NodeNotJoined
    interval: 1m
    input_series:
      - {series: 'holdfast_ready{job="holdfast"}', values: 0x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastNodeNotJoined"}', value: 1}]

  - name: PeerUnreachable
    interval: 1m
    input_series:
      - {series: 'holdfast_peer_last_contact_seconds{job="holdfast", peer="n2"}', values: 60x30}
      - {series: 'holdfast_build_info{job="holdfast", node="n2"}', values: 1x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastPeerUnreachable"}', value: 1}]

  - name: PeerLagging
    interval: 1m
    input_series:
      - {series: 'holdfast_peer_lag_seconds{job="holdfast", peer="n2"}', values: 60x30}
      - {series: 'holdfast_peer_last_contact_seconds{job="holdfast", peer="n2"}', values: 0.1x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastPeerLagging"}', value: 1}]

  - name: DiskStalled
    interval: 1m
    input_series:
      - {series: 'holdfast_stalled{job="holdfast", instance="b"}', values: 1x30}
      - {series: 'holdfast_ready{job="holdfast", instance="b"}', values: 0x30}
      - {series: 'holdfast_has_leader{job="holdfast", instance="b"}', values: 0x30}
      - {series: 'holdfast_disk_wait_seconds{job="holdfast", instance="b", part="audit"}', values: 0+60x30}
      - {series: 'holdfast_build_info{job="holdfast", instance="b", node="n2"}', values: 1x30}
      - {series: 'holdfast_peer_last_contact_seconds{job="holdfast", instance="a", peer="n2"}', values: 0+60x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastDiskStalled"}', value: 1}]

  - name: AuditLogStalled
    interval: 1m
    input_series:
      - {series: 'holdfast_stalled{job="holdfast"}', values: 0x30}
      - {series: 'holdfast_disk_wait_seconds{job="holdfast", part="audit"}', values: 0+60x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastAuditLogStalled"}', value: 1}]

  - name: FrequentElections
    interval: 1m
    input_series:
      - {series: 'holdfast_term{job="holdfast"}', values: 1+1x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastFrequentElections"}', value: 1}]

  - name: DiskLow
    interval: 1m
    input_series:
      - {series: 'holdfast_disk_low{job="holdfast"}', values: 1x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastDiskLow"}', value: 1}]

  - name: QuotaNearlyUsed
    interval: 1m
    input_series:
      - {series: 'holdfast_quota_highest_ratio{job="holdfast", instance="n1"}', values: 0.95x30}
      - {series: 'holdfast_quota_highest_ratio{job="holdfast", instance="n2"}', values: 0.95x30}
      - {series: 'holdfast_quota_highest_ratio{job="other", instance="n1"}', values: 0.85x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastQuotaNearlyUsed"}', value: 1}]

  - name: SlowDisk
    interval: 1m
    input_series:
      - {series: 'holdfast_log_fsync_seconds_bucket{job="holdfast", le="0.1"}', values: 0+10x30}
      - {series: 'holdfast_log_fsync_seconds_bucket{job="holdfast", le="1.0"}', values: 0+20x30}
      - {series: 'holdfast_log_fsync_seconds_bucket{job="holdfast", le="+Inf"}', values: 0+20x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastSlowDisk"}', value: 1}]

  - name: SnapshotsFailing
    interval: 1m
    input_series:
      - {series: 'holdfast_snapshot_failures_total{job="holdfast"}', values: 0+1x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastSnapshotsFailing"}', value: 1}]

  - name: StoreStalling
    interval: 1m
    input_series:
      - {series: 'holdfast_store_stalls_total{job="holdfast"}', values: 0+1x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastStoreStalling"}', value: 1}]

  - name: LimitNear
    interval: 1m
    input_series:
      - {series: 'holdfast_limit_used{job="holdfast"}', values: 90x30}
      - {series: 'holdfast_limit{job="holdfast"}', values: 100x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastLimitNear"}', value: 1}]

  - name: FileDescriptorsLow
    interval: 1m
    input_series:
      - {series: 'process_files_open_files{job="holdfast"}', values: 900x30}
      - {series: 'process_files_max_files{job="holdfast"}', values: 1000x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastFileDescriptorsLow"}', value: 1}]

  - name: CertificateExpiring
    interval: 1m
    input_series:
      - {series: 'holdfast_tls_expiry_seconds{job="holdfast", port="raft"}', values: 1100000x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastCertificateExpiring"}', value: 1}]

  - name: RevocationListExpired
    interval: 1m
    input_series:
      - {series: 'holdfast_tls_crl_expiry_seconds{job="holdfast", port="raft"}', values: 0-60x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastRevocationListExpired"}', value: 1}]

  - name: LoginsFailing
    interval: 1m
    input_series:
      - {series: 'holdfast_authentication_failures_total{job="holdfast"}', values: 0+5x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastLoginsFailing"}', value: 1}]

  - name: AuditEventsLost
    interval: 1m
    input_series:
      - {series: 'holdfast_audit_lost_total{job="holdfast"}', values: 0x19 1x10}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastAuditEventsLost"}', value: 1}]

  - name: valid files, a few wrong passwords and an old loss fire nothing
    interval: 1m
    input_series:
      - {series: 'holdfast_tls_expiry_seconds{job="holdfast", port="raft"}', values: 1300000x30}
      - {series: 'holdfast_tls_crl_expiry_seconds{job="holdfast", port="raft"}', values: 3600x30}
      - {series: 'holdfast_authentication_failures_total{job="holdfast"}', values: 0+1x30}
      - {series: 'holdfast_audit_lost_total{job="holdfast"}', values: 7x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: []

  - name: a peer that is down neither lags nor is unreachable
    interval: 1m
    input_series:
      - {series: 'up{job="holdfast"}', values: 0x30}
      - {series: 'scrape_duration_seconds{job="holdfast"}', values: 0.01x30}
      - {series: 'holdfast_peer_lag_seconds{job="holdfast", peer="n2"}', values: 60x30}
      - {series: 'holdfast_peer_last_contact_seconds{job="holdfast", peer="n2"}', values: 60x30}
      - {series: 'holdfast_build_info{job="holdfast", node="n1"}', values: 1x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: [{labels: '{alertname="HoldfastNodeDown"}', value: 1}]

  - name: a restart with one election fires nothing
    interval: 1m
    input_series:
      - {series: 'up{job="holdfast"}', values: 1x24 0 1x5}
      - {series: 'scrape_duration_seconds{job="holdfast"}', values: 0.01x30}
      - {series: 'holdfast_has_leader{job="holdfast"}', values: 1x24 0 1x5}
      - {series: 'holdfast_term{job="holdfast"}', values: 1x24 2x6}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: []
