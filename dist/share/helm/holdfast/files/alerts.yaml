# Alerts for Prometheus. They expect one cluster in the job "holdfast". alerts-test.yaml tests them.
groups:
  - name: holdfast
    rules:
      - alert: HoldfastNodeDown
        expr: up{job="holdfast"} == 0 and scrape_duration_seconds{job="holdfast"} < 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses connections. Start the node; its log has the reason why it stopped."

      - alert: HoldfastNodeUnresponsive
        expr: up{job="holdfast"} == 0 and scrape_duration_seconds{job="holdfast"} >= 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer. Its process is frozen, or its machine is unreachable."

      - alert: HoldfastNoLeader
        expr: holdfast_has_leader == 0 unless holdfast_stalled == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no leader. Check that it reaches a majority of the members."

      - alert: HoldfastNodeNotJoined
        expr: holdfast_ready == 0 unless holdfast_has_leader
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} runs, but has not joined a cluster. `holdfast status` has the reason."

      - alert: HoldfastPeerUnreachable
        expr: holdfast_peer_last_contact_seconds > 5
          and on (job, peer) label_replace(
            holdfast_build_info unless on (job, instance) holdfast_stalled == 1, "peer", "$1", "node", "(.+)")
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} runs, but does not answer the leader. Check the network between them."

      - alert: HoldfastPeerLagging
        expr: holdfast_peer_lag_seconds > 5 and holdfast_peer_last_contact_seconds <= 5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} is more than 5 s behind. Check its disk and its processor."

      - alert: HoldfastFrequentElections
        expr: changes(holdfast_term[15m]) > 5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The leader changes often. Check the network, the disks and the pauses of the nodes."

      - alert: HoldfastDiskLow
        expr: holdfast_disk_low == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} is low, so the cluster refuses new data. Free space there."

      - alert: HoldfastDiskStalled
        expr: holdfast_stalled == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} makes no progress. Check its volume; `holdfast status` names the part."

      - alert: HoldfastQuotaNearlyUsed
        expr: max by (job) (holdfast_quota_highest_ratio) > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A prefix uses more than 90 % of its quota. `holdfast usage` names it. Delete data, or raise the quota."

      - alert: HoldfastSlowDisk
        expr: histogram_quantile(0.9, rate(holdfast_log_fsync_seconds_bucket[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A tenth of the syncs of {{ $labels.instance }} take more than 100 ms. Use a faster disk."

      - alert: HoldfastSnapshotsFailing
        expr: increase(holdfast_snapshot_failures_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot write snapshots, so its Raft log grows. Its log has the cause."

      - alert: HoldfastStoreStalling
        expr: increase(holdfast_store_stalls_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "RocksDB delays the writes of {{ $labels.instance }}. Write less, or use a faster disk."

      - alert: HoldfastLimitNear
        expr: holdfast_limit_used / holdfast_limit > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses more than 80 % of a limit. See docs/sizing.md."

      - alert: HoldfastFileDescriptorsLow
        expr: process_files_open_files{job="holdfast"} / process_files_max_files > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses more than 80 % of its file descriptors. Raise LimitNOFILE."

      - alert: HoldfastCertificateExpiring
        expr: holdfast_tls_expiry_seconds < 14 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The {{ $labels.port }} certificate of {{ $labels.instance }}, or its CA, expires within 14 days. Renew it."

      - alert: HoldfastRevocationListExpired
        expr: holdfast_tls_crl_expiry_seconds < 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A revocation list of the {{ $labels.port }} port of {{ $labels.instance }} has expired. Replace it."

      - alert: HoldfastLoginsFailing
        expr: increase(holdfast_authentication_failures_total[5m]) > 10
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses many credentials. Its audit log `refusals` has the addresses."

      - alert: HoldfastAuditLogStalled
        expr: holdfast_disk_wait_seconds{part="audit"} > 30 unless ignoring (part) holdfast_stalled == 1
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "A write to the audit log of {{ $labels.instance }} hangs. Check the volume of its folder."

      - alert: HoldfastAuditEventsLost
        expr: increase(holdfast_audit_lost_total[15m]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has lost audit events. Check the disk of its audit log, and look for a flood."
