# Alerts of a Cairn cluster, for Prometheus: `promtool check rules rules.yml`. The severities say
# whom they are for:
#
#   critical   wakes somebody: data or service is in danger now
#   high       somebody looks today, before one more failure makes it critical
#   warning    somebody looks this week
#   info       for the record
#
# `cairn admin status` and /health/deep of the node in question say what to do. The rules expect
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
          action: Start the nodes that are down; `cairn admin status` names them. If a majority is gone for good, `cairn admin recover-quorum`.
      - alert: CairnLeaderless
        expr: cairn_raft_groups_leaderless > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has {{ $value }} groups without a leader"
          action: Their reads and writes wait. `cairn admin status` says which nodes they need.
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
          summary: "{{ $labels.instance }} takes no writes, its disk is full"
          action: Free space, or move the data folder to a larger disk.
      - alert: CairnMostNodesDown
        expr: sum by (job) (up{job="cairn"}) <= count by (job) (up{job="cairn"}) / 2
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: Half of the nodes or more do not answer
          action: Start them. Nothing acknowledged is lost while their disks are there.
      - alert: CairnDamage
        expr: increase(cairn_alarms_total{kind=~"rolled_back|journal|store"}[10m]) > 0
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} has found damage ({{ $labels.kind }})"
          action: It is mended by itself from the other nodes. Replace the disk before a second one goes.

  - name: cairn-high
    rules:
      - alert: CairnNodeDown
        expr: up{job="cairn"} == 0
        for: 1m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          action: Start it, or take it out with `cairn admin node remove NODE --dead`.
      - alert: CairnNotReady
        expr: cairn_node_ready == 0 unless cairn_node_drained == 1
        for: 5m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }} runs and is not ready"
          action: /health/deep of the node says what is missing.
      - alert: CairnFenced
        expr: cairn_raft_groups_fenced > 0
        for: 10m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }} makes {{ $value }} damaged replicas anew"
          action: Check the disk (dmesg, smartctl). If it does not end, look at the node's log.
      - alert: CairnDiskBad
        expr: max by (instance) (cairn_disk_state{state=~"slow|damaged"}) == 1
        for: 1m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }} has a slow or damaged disk, and leads nothing"
          action: Look at the disk's errors and load; replace it.
      - alert: CairnRoomEnds
        expr: cairn_data_free_bytes / cairn_data_size_bytes < 0.05
        for: 5m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }} has less than 5 % of its disk left"
          action: Make room. When there is none, the node refuses writes.
      - alert: CairnStoreErrors
        expr: cairn_rocksdb_background_errors > 0 or cairn_rocksdb_stopped > 0
        for: 1m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }}: the store of states cannot write"
          action: Look at the disk's room and errors.
      - alert: CairnJournalFull
        expr: sum by (instance) (cairn_journal_segments{state="live"}) / sum by (instance) (cairn_journal_segments_max) > 0.9
        for: 5m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }}: the journal is nearly full"
          action: A member that is far behind or a store that cannot be flushed holds its segments.
      - alert: CairnClockOff
        expr: cairn_clock_off == 1
        for: 5m
        labels: { severity: high }
        annotations:
          summary: "{{ $labels.instance }}: its clock differs from most nodes'"
          action: Synchronise it. Certificates and expiry depend on dates; what was written does not.

  - name: cairn-warning
    rules:
      - alert: CairnLinkDown
        expr: cairn_links_down > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is not connected with {{ $value }} nodes"
          action: Look whether they run, and whether the machines reach each other.
      - alert: CairnFollowerBehind
        expr: cairn_raft_follower_lag_entries > 100000
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "A member of a group led by {{ $labels.instance }} is {{ $value }} entries behind"
          action: Look at its node's disk and network.
      - alert: CairnSlowSync
        expr: histogram_quantile(0.99, sum by (le, instance) (rate(cairn_journal_sync_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: one sync in a hundred takes {{ $value | humanizeDuration }}"
          action: Each write waits for it. Look at what else uses the disk.
      - alert: CairnSlowCommands
        expr: histogram_quantile(0.99, sum by (le, instance) (rate(cairn_command_seconds_bucket[5m]))) > 0.5
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: one batch of commands in a hundred takes {{ $value | humanizeDuration }}"
          action: "The node's log says which stage takes it (message \"slow commands\")."
      - alert: CairnElections
        expr: sum by (job) (increase(cairn_raft_role_changes_total{role="leader"}[15m])) > 30
        labels: { severity: warning }
        annotations:
          summary: Leaders change often
          action: Look at the network between the nodes, and at disks that stall.
      - alert: CairnOverloaded
        expr: sum by (instance) (rate(cairn_native_answers_total{outcome="overloaded"}[5m])) > 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} refuses requests because too many wait"
          action: Fewer callers at a time, or faster disks.
      - alert: CairnCertificateEnds
        expr: cairn_certificate_left_seconds < 604800
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: its certificate ends in {{ $value | humanizeDuration }}"
          action: It should have been renewed by itself; the node's log says why it was not.
      - alert: CairnMemory
        expr: cairn_raft_entries_bytes / cairn_raft_entries_max_bytes > 0.9
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }}: log entries in memory are near their bound"
          action: New commands are refused at it. Look for a follower or a store that is behind.
      - alert: CairnDescriptors
        expr: process_open_fds{job="cairn"} / process_max_fds{job="cairn"} > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has few descriptors left"
          action: Raise LimitNOFILE of its unit.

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
          summary: "{{ $labels.instance }} leads {{ $value }} groups whose members change"
      - alert: CairnTransfers
        expr: increase(cairn_raft_transfers_total[15m]) > 0
        labels: { severity: info }
        annotations:
          summary: "{{ $labels.instance }} handed over leaderships ({{ $labels.outcome }})"
      - alert: CairnStrangers
        expr: increase(cairn_links_refused_total[15m]) > 10
        labels: { severity: info }
        annotations:
          summary: "{{ $labels.instance }} refused {{ $value }} connections to the nodes' address"
