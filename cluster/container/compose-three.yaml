# Three Cairn nodes behind Caddy, to try a cluster. They share one machine, and fail with it:
# docs/start/three-machines.md shows a real cluster. In this folder:
#
#   echo DOMAIN=files.example.org > .env
#   docker compose -f compose-three.yaml up -d
#   docker compose -f compose-three.yaml logs node1
name: cairn-three

x-node: &node
  image: localhost/cairn:latest
  pull_policy: never
  restart: unless-stopped
  stop_grace_period: 60s
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: [no-new-privileges]
  environment:
    CAIRN_SET: "cluster.url=https://${DOMAIN:?put DOMAIN=files.example.org into the file .env},cluster.trusted-proxies=10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 fc00::/7"
    CAIRN_CLIENT_PLAIN: "true"
    CAIRN_LOG_LEVEL: warning
    PEERS: node1:7402,node2:7402,node3:7402
    FOUNDER: node1
    SHARED: /shared

services:
  node1:
    <<: *node
    build:
      context: ../..
      dockerfile: cluster/container/Containerfile
    hostname: node1
    volumes: ["data1:/data", "shared:/shared"]
  node2:
    <<: *node
    hostname: node2
    volumes: ["data2:/data", "shared:/shared"]
  node3:
    <<: *node
    hostname: node3
    volumes: ["data3:/data", "shared:/shared"]

  caddy:
    image: docker.io/library/caddy:2
    environment:
      DOMAIN: ${DOMAIN}
      NODES: node1:7400 node2:7400 node3:7400
    ports: ["80:80", "443:443", "443:443/udp"]
    volumes: ["./Caddyfile:/etc/caddy/Caddyfile:ro,z", "certificates:/data"]
    restart: unless-stopped

volumes:
  data1: {}
  data2: {}
  data3: {}
  shared: {}
  certificates: {}
