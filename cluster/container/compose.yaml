# One Cairn node with HTTPS and backups. See docs/start/home-server.md. In this folder:
#
#   echo DOMAIN=files.example.org > .env
#   docker compose up -d
#   docker compose logs cairn
name: cairn

services:
  cairn:
    image: localhost/cairn:latest
    pull_policy: never
    build:
      context: ../..
      dockerfile: cluster/container/Containerfile
    environment:
      # Only Caddy can reach the node, from an address in one of the private networks.
      CAIRN_SET: "cluster.url=https://${DOMAIN:?put DOMAIN=files.example.org into the file .env},cluster.trusted-proxies=10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 fc00::/7"
      CAIRN_CLIENT_PLAIN: "true"
      CAIRN_LOG_LEVEL: warning
      BACKUPS: /backups
    # To protect against a broken disk, put BACKUP_FOLDER=/mnt/other-disk into the file .env.
    volumes: ["data:/data", "${BACKUP_FOLDER:-backups}:/backups"]
    restart: unless-stopped
    stop_grace_period: 60s
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: [no-new-privileges]

  caddy:
    image: docker.io/library/caddy:2
    environment:
      DOMAIN: ${DOMAIN}
      NODES: cairn:7400
    ports: ["80:80", "443:443", "443:443/udp"]
    volumes: ["./Caddyfile:/etc/caddy/Caddyfile:ro,z", "certificates:/data"]
    restart: unless-stopped

volumes:
  data: {}
  backups: {}
  certificates: {}
