# Scrapes the nodes of a cluster: `promtool check config prometheus.yml`. Replace the targets with
# the --client-listen addresses of your nodes.
global:
  scrape_interval: 10s
  evaluation_interval: 10s

rule_files: [rules.yml]

scrape_configs:
  - job_name: cairn
    scheme: https
    # The cluster's own authority signs the certificates of its nodes: tls/authority.crt.
    tls_config: { insecure_skip_verify: true }
    static_configs:
      - targets: ["127.0.0.1:7410", "127.0.0.1:7420", "127.0.0.1:7430"]

alerting:
  alertmanagers:
    - static_configs:
        - targets: ["127.0.0.1:9093"]
