# Routes alerts by severity: `amtool check-config alertmanager.yml`. Replace the addresses.
route:
  receiver: this-week
  group_by: [alertname]
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 24h
  routes:
    - matchers: ['severity="critical"']
      receiver: now
      group_wait: 5s
      repeat_interval: 15m
    - matchers: ['severity="high"']
      receiver: today
      repeat_interval: 4h
    - matchers: ['severity="warning"']
      receiver: this-week
    - matchers: ['severity="info"']
      receiver: for-the-record

# A lost quorum causes many other alerts, so suppress those.
inhibit_rules:
  - source_matchers: ['alertname=~"CairnNoQuorum|CairnMostNodesDown"']
    target_matchers: ['severity=~"high|warning|info"']

receivers:
  - name: now
    webhook_configs: [{ url: "http://127.0.0.1:9095/page" }]
  - name: today
    webhook_configs: [{ url: "http://127.0.0.1:9095/ticket" }]
  - name: this-week
    webhook_configs: [{ url: "http://127.0.0.1:9095/list" }]
  - name: for-the-record
