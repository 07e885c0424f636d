# Alerts of a Cairn cluster, for Prometheus: `promtool check rules rules.yml`. The severities
# are:
#
#   critical   page the operator: data or availability is at risk now
#   high       investigate today, before one more failure makes it critical
#   warning    investigate this week
#   info       no action needed
#
# `cairn admin status` and /health/deep on the affected node say what to do. The rules expect
# a job named cairn that scrapes each node's /metrics.
groups:
  - name: cairn-critical
    rules:
      - alert: CairnNoQuorum
        expr: sum by (job) (cairn_raft_groups{role="leader"}) == 0 and sum by (job) (up{job="cairn"}) > 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: No group has a leader
          action: Start the nodes that are down; `cairn admin status` names them. If a majority is permanently lost, run `cairn admin quorum recover`.
      - alert: CairnLeaderless
        expr: cairn_raft_groups_leaderless > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} groups without a leader"
          action: Their reads and writes are blocked. `cairn admin status` says which nodes they need.
      - alert: CairnGroupHalted
        expr: cairn_raft_groups_halted > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has halted {{ $value }} groups at a log entry that crashes it"
          action: Requests to these groups fail. `cairn admin status` names the entry and the next command.
      - alert: CairnDiskFull
        expr: cairn_disk_state{state="full"} == 1
        for: 15s
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} rejects writes because its disk is full"
          action: Free space, or move the data folder to a larger disk.
      - alert: CairnMostNodesDown
        expr: sum by (job) (up{job="cairn"}) <= count by (job) (up{job="cairn"}) / 2
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: At least half of the nodes are down
          action: Start them. No acknowledged data is lost as long as their disks are intact.
      - alert: CairnCorruption
        expr: increase(cairn_alarms_total{kind=~"rolled_back|journal|store"}[10m]) > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has detected corruption ({{ $labels.kind }})"
          action: The node repairs its data from its peers. Replace the disk before a second one fails.
      - alert: CairnChunksLost
        expr: cairn_storage_chunks_lost > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} knows {{ $value }} chunks without a readable replica"
          action: Some files cannot be downloaded. `cairn admin storage status` says whether nodes are down or a backup is needed, and `cairn admin storage lost-file list` lists the files.

  - name: cairn-high
    rules:
      - alert: CairnNodeDown
        expr: up{job="cairn"} == 0
        for: 1m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }} is down"
          action: Start it, or remove it with `cairn admin node remove NODE --dead`.
      # A node that isn't ready may have missed the latest backups.
      - alert: CairnBackupOverdue
        expr: max by (job) (cairn_backup_state{state="overdue"} and on (instance) cairn_node_ready == 1) == 1
        for: 1m
        labels: { severity: high }
        annotations:
          summary: The last good backup is older than the schedule allows
          action: "`cairn admin backup schedule show` has the last error, and names the node that makes backups."
      - alert: CairnBackupVerificationFailed
        expr: max by (job) (cairn_backup_state{state="unverified"} and on (instance) cairn_node_ready == 1) == 1
        for: 1m
        labels: { severity: high }
        annotations:
          summary: A backup is damaged, or could not be read
          action: The next backup stores damaged parts again. Check the backup disk, then run `cairn admin backup schedule run --verify`.
      # Users who mistype their passwords cause lockouts all the time.
      - alert: CairnSecurityAlert
        expr: time() - max by (job, kind) (cairn_security_alert_last_timestamp_seconds{kind!="account_locked"} > 0) < 3600
        labels: { severity: high }
        annotations:
          summary: "Security alert: {{ $labels.kind }}"
          action: See `cairn admin alert list`. If an account was taken over, run `cairn admin user contain NAME`.
      - alert: CairnNotReady
        expr: cairn_node_ready == 0 unless cairn_node_drained == 1
        for: 5m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }} is running but not ready"
          action: /health/deep of the node says what is missing.
      - alert: CairnFenced
        expr: cairn_raft_groups_fenced > 0
        for: 10m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }} is rebuilding {{ $value }} damaged replicas"
          action: Check the disk (dmesg, smartctl). If the rebuild does not finish, check the node's log.
      - alert: CairnDiskUnhealthy
        expr: max by (instance) (cairn_disk_state{state=~"slow|damaged"}) == 1
        for: 1m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }} has a slow or damaged disk, and has given up its leaderships"
          action: Check the disk's errors and load, and replace it if necessary.
      - alert: CairnDiskSpaceLow
        expr: cairn_data_free_bytes / cairn_data_size_bytes < 0.05
        for: 5m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }} has less than 5 % of its disk left"
          action: Free some space. The node rejects writes when the disk is full.
      - alert: CairnStoreErrors
        expr: cairn_rocksdb_background_errors > 0 or cairn_rocksdb_stopped > 0
        for: 1m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }}: RocksDB cannot write"
          action: Check the disk's free space and errors.
      - alert: CairnJournalFull
        expr: sum by (instance) (cairn_journal_segments{state="live"}) / sum by (instance) (cairn_journal_segments_max) > 0.9
        for: 5m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }}: the journal is nearly full"
          action: Look for a lagging member, or a store that cannot flush; both prevent truncation.
      - alert: CairnClockSkew
        expr: cairn_clock_skewed == 1
        for: 5m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }}: its clock differs from most nodes'"
          action: Synchronize the clock. Certificates and expiry dates depend on it; consistency does not.
      - alert: CairnChunksUnderReplicated
        expr: sum by (job) (cairn_storage_chunks_below_target) > 0
        for: 30m
        labels: { severity: high }
        annotations:
          summary: "{{ $value }} chunks have too few replicas"
          action: Start the nodes that are down, or add a node. `cairn admin storage status` shows the repair.
      - alert: CairnRepairStalled
        expr: cairn_storage_repair_pending_chunks > 0 and increase(cairn_storage_repaired_chunks_total[15m]) == 0
        for: 15m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }} lacks {{ $value }} chunks, and fetches none"
          action: Check its free space, and that it reaches the --storage-listen addresses of the other nodes.
      - alert: CairnChunkDiskFailed
        expr: cairn_storage_disk_failed == 1
        for: 1m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }}: the disk for chunks is out of service"
          action: Repair or replace the disk, and restart the node.
      - alert: CairnRequestsFailing
        expr: sum by (instance) (rate(cairn_api_requests_total{status=~"5.."}[5m])) / sum by (instance) (rate(cairn_api_requests_total{status!~"4.."}[5m])) > 0.05
        for: 5m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }} fails {{ $value | humanizePercentage }} of its API requests"
          action: Run `cairn admin status`, and search the node's log for "request failed".

  - name: cairn-warning
    rules:
      - alert: CairnBackupFailing
        expr: max by (job) (cairn_backup_state{state="failing"} and on (instance) cairn_node_ready == 1) == 1
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: Making, verifying or pruning backups keeps failing
          action: "`cairn admin backup schedule show` has the last error."
      - alert: CairnPeerDisconnected
        expr: cairn_peers_disconnected > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is disconnected from {{ $value }} nodes"
          action: Check that they are running, and that the machines can reach each other.
      - alert: CairnFollowerBehind
        expr: cairn_raft_follower_lag_entries > 100000
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "A member of a group led by {{ $labels.instance }} is {{ $value }} entries behind"
          action: Check that node's disk and network.
      - alert: CairnSlowSync
        expr: histogram_quantile(0.99, sum by (le, instance) (rate(cairn_journal_sync_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: p99 sync latency is {{ $value | humanizeDuration }}"
          action: Every write waits for a sync. Check what else is using the disk.
      - alert: CairnSlowCommands
        expr: histogram_quantile(0.99, sum by (le, instance) (rate(cairn_command_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: p99 command latency is {{ $value | humanizeDuration }}"
          action: "The node's log says which stage is slow (message \"slow commands\")."
      - alert: CairnElections
        expr: sum by (job) (increase(cairn_raft_role_changes_total{role="leader"}[15m])) > 30
        labels: { severity: warning }
        annotations:
          summary: Leaders change often
          action: Check the network between the nodes, and look for stalling disks.
      - alert: CairnOverloaded
        expr: sum by (instance) (rate(cairn_native_responses_total{outcome="overloaded"}[5m])) > 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} rejects requests because its queues are full"
          action: Reduce client concurrency, or use faster disks.
      - alert: CairnCertificateExpiring
        expr: cairn_certificate_ttl_seconds < 604800
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: its certificate expires in {{ $value | humanizeDuration }}"
          action: Renew your own HTTPS certificate. Others are renewed automatically, and the node's log says why not.
      - alert: CairnMemory
        expr: cairn_raft_entries_bytes / cairn_raft_entries_max_bytes > 0.9
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: log entries in memory are near their limit"
          action: At the limit, new commands are rejected. Look for a follower or a store that is behind.
      - alert: CairnDescriptors
        expr: process_open_fds{job="cairn"} / process_max_fds{job="cairn"} > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has few file descriptors left"
          action: Raise LimitNOFILE in its systemd unit.
      - alert: CairnChunksDamaged
        expr: increase(cairn_storage_damaged_chunks_total[1h]) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has found damaged chunks"
          action: The node repairs them from other replicas. If it happens again, replace the disk.
      - alert: CairnSlowRequests
        expr: histogram_quantile(0.99, sum by (le, instance) (rate(cairn_api_request_seconds_bucket{kind="interactive"}[5m]))) > 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: p99 API latency is {{ $value | humanizeDuration }}"
          action: The dashboard shows which operations are slow, and whether they wait for admission or for the disk.
      - alert: CairnGatewaySaturated
        expr: cairn_admission_used{resource=~"memory|response_buffers|requests|watchers"} / cairn_admission_limit > 0.9
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has nearly run out of {{ $labels.resource }} for its clients"
          action: Add a gateway, or raise --transfer-memory or --connections-max.

  - name: cairn-info
    rules:
      - alert: CairnRestarted
        expr: time() - process_start_time_seconds{job="cairn"} < 300
        labels: { severity: info }
        annotations:
          summary: "{{ $labels.instance }} was started {{ $value | humanizeDuration }} ago"
      - alert: CairnDrained
        expr: cairn_node_drained == 1
        labels: { severity: info }
        annotations:
          summary: "{{ $labels.instance }} is drained, and serves nothing"
      - alert: CairnMembersChange
        expr: cairn_raft_groups_changing > 0
        for: 1m
        labels: { severity: info }
        annotations:
          summary: "{{ $labels.instance }} leads {{ $value }} groups with a membership change in progress"
      - alert: CairnTransfers
        expr: increase(cairn_raft_transfers_total[15m]) > 0
        labels: { severity: info }
        annotations:
          summary: "{{ $labels.instance }} transferred leaderships ({{ $labels.outcome }})"
      - alert: CairnRejectedConnections
        expr: increase(cairn_peer_rejected_connections_total[15m]) > 10
        labels: { severity: info }
        annotations:
          summary: "{{ $labels.instance }} rejected {{ $value }} connections on its peer port"
      - alert: CairnClientsThrottled
        expr: sum by (instance) (rate(cairn_api_requests_total{status="429"}[5m])) > 1
        for: 10m
        labels: { severity: info }
        annotations:
          summary: "{{ $labels.instance }} keeps refusing clients that exceed their share"
          action: With --access-log, the node's log names them.
