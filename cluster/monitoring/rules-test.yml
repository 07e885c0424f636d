# Tests of the alerts for files and requests: `promtool test rules rules-test.yml`.
rule_files: [rules.yml]
evaluation_interval: 1m

tests:
  - name: a healthy node under load raises no alert, although a client is throttled now and then
    interval: 1m
    input_series:
      - { series: 'cairn_storage_chunks_lost{job="cairn",instance="a"}', values: 0x60 }
      # The repair after a restart ends within minutes.
      - { series: 'cairn_storage_chunks_below_target{job="cairn",instance="a"}', values: 0x40 90x10 0x10 }
      - { series: 'cairn_storage_damaged_chunks_total{job="cairn",instance="a"}', values: 0x60 }
      - { series: 'cairn_api_requests_total{instance="a",status="200"}', values: 0+6000x60 }
      - { series: 'cairn_api_requests_total{instance="a",status="404"}', values: 0+6000x60 }
      - { series: 'cairn_api_requests_total{instance="a",status="429"}', values: 0+10x60 }
      - { series: 'cairn_api_requests_total{instance="a",status="503"}', values: 0+1x60 }
      - { series: 'cairn_api_request_seconds_bucket{instance="a",kind="interactive",le="0.01"}', values: 0+600x60 }
      - { series: 'cairn_api_request_seconds_bucket{instance="a",kind="interactive",le="10"}', values: 0+600x60 }
      - { series: 'cairn_api_request_seconds_bucket{instance="a",kind="interactive",le="+Inf"}', values: 0+600x60 }
      # Long polls are slow on purpose.
      - { series: 'cairn_api_request_seconds_bucket{instance="a",kind="wait",le="0.01"}', values: 0x60 }
      - { series: 'cairn_api_request_seconds_bucket{instance="a",kind="wait",le="10"}', values: 0x60 }
      - { series: 'cairn_api_request_seconds_bucket{instance="a",kind="wait",le="+Inf"}', values: 0+600x60 }
      - { series: 'cairn_admission_used{instance="a",resource="memory"}', values: 48x60 }
      - { series: 'cairn_admission_limit{instance="a",resource="memory"}', values: 256x60 }
    promql_expr_test:
      - { expr: 'max_over_time(ALERTS{alertstate="firing"}[1h])', eval_time: 1h, exp_samples: [] }

  - name: each fault raises its alert
    interval: 1m
    input_series:
      - { series: 'cairn_storage_chunks_lost{job="cairn",instance="a"}', values: 1x60 }
      - { series: 'cairn_storage_chunks_below_target{job="cairn",instance="a"}', values: 157x60 }
      - { series: 'cairn_storage_disk_failed{job="cairn",instance="a"}', values: 1x60 }
      - { series: 'cairn_storage_damaged_chunks_total{job="cairn",instance="a"}', values: 0x30 2x30 }
      - { series: 'cairn_storage_repair_pending_chunks{job="cairn",instance="a"}', values: 50x60 }
      - { series: 'cairn_storage_repaired_chunks_total{job="cairn",instance="a"}', values: 7x60 }
      - { series: 'cairn_api_requests_total{instance="a",status="200"}', values: 0+600x60 }
      - { series: 'cairn_api_requests_total{instance="a",status="429"}', values: 0+600x60 }
      - { series: 'cairn_api_requests_total{instance="a",status="503"}', values: 0+600x60 }
      - { series: 'cairn_api_request_seconds_bucket{instance="a",kind="interactive",le="0.01"}', values: 0x60 }
      - { series: 'cairn_api_request_seconds_bucket{instance="a",kind="interactive",le="10"}', values: 0+600x60 }
      - { series: 'cairn_api_request_seconds_bucket{instance="a",kind="interactive",le="+Inf"}', values: 0+600x60 }
      - { series: 'cairn_admission_used{instance="a",resource="memory"}', values: 250x60 }
      - { series: 'cairn_admission_limit{instance="a",resource="memory"}', values: 256x60 }
    promql_expr_test:
      - expr: count by (alertname, severity) (ALERTS{alertstate="firing"})
        eval_time: 1h
        exp_samples:
          - { labels: '{alertname="CairnChunksLost",severity="critical"}', value: 1 }
          - { labels: '{alertname="CairnChunksUnderReplicated",severity="high"}', value: 1 }
          - { labels: '{alertname="CairnChunkDiskFailed",severity="high"}', value: 1 }
          - { labels: '{alertname="CairnRepairStalled",severity="high"}', value: 1 }
          - { labels: '{alertname="CairnRequestsFailing",severity="high"}', value: 1 }
          - { labels: '{alertname="CairnChunksDamaged",severity="warning"}', value: 1 }
          - { labels: '{alertname="CairnSlowRequests",severity="warning"}', value: 1 }
          - { labels: '{alertname="CairnGatewaySaturated",severity="warning"}', value: 1 }
          - { labels: '{alertname="CairnClientsThrottled",severity="info"}', value: 1 }

  - name: a security alert fires for an hour, unless it is a lockout
    interval: 1m
    input_series:
      - { series: 'cairn_security_alert_last_timestamp_seconds{job="cairn",instance="a",kind="mass_change"}', values: 0x9 600x90 }
      - { series: 'cairn_security_alert_last_timestamp_seconds{job="cairn",instance="a",kind="account_locked"}', values: 0x9 600x90 }
    promql_expr_test:
      - { expr: &security 'count by (kind) (ALERTS{alertname="CairnSecurityAlert"})', eval_time: 5m, exp_samples: [] }
      - { expr: *security, eval_time: 11m, exp_samples: [{ labels: '{kind="mass_change"}', value: 1 }] }
      - { expr: *security, eval_time: 75m, exp_samples: [] }

  - name: backups raise alerts, unless only a node that isn't ready says so
    interval: 1m
    input_series:
      - { series: 'cairn_node_ready{job="cairn",instance="a"}', values: 1x120 }
      - { series: 'cairn_node_ready{job="cairn",instance="b"}', values: 0x120 }
      - { series: 'cairn_backup_state{job="cairn",instance="b",state="overdue"}', values: 1x120 }
      - { series: 'cairn_backup_state{job="cairn",instance="a",state="overdue"}', values: 0x19 1x19 0x80 }
      - { series: 'cairn_backup_state{job="cairn",instance="a",state="unverified"}', values: 0x39 1x19 0x60 }
      - { series: 'cairn_backup_state{job="cairn",instance="a",state="failing"}', values: 1x9 0x49 1x60 }
    promql_expr_test:
      - { expr: &backups 'count by (alertname) (ALERTS{alertstate="firing",alertname=~"CairnBackup.*"})', eval_time: 9m, exp_samples: [] }
      - { expr: *backups, eval_time: 30m, exp_samples: [{ labels: '{alertname="CairnBackupOverdue"}', value: 1 }] }
      - { expr: *backups, eval_time: 50m, exp_samples: [{ labels: '{alertname="CairnBackupVerificationFailed"}', value: 1 }] }
      - { expr: *backups, eval_time: 2h, exp_samples: [{ labels: '{alertname="CairnBackupFailing"}', value: 1 }] }
