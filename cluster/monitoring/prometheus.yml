# Scrapes the nodes of a cluster: `promtool check config prometheus.yml`. Replace the targets with
# the --metrics-listen addresses of your nodes.
global:
  scrape_interval: 10s
  evaluation_interval: 10s

rule_files: [rules.yml]

scrape_configs:
  - job_name: cairn
    static_configs:
      - targets: ["127.0.0.1:7414", "127.0.0.1:7424", "127.0.0.1:7434"]

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["127.0.0.1:9093"]
