# Adds the editor for office files to compose.yaml. See docs/tasks/office.md.
# It is a file of its own, because Debian 12's podman-compose supports neither profiles nor aliases.
services:
  caddy:
    environment:
      SITES: office
    # Cairn reaches the editor by its public name, even if the router forwards only from outside.
    networks:
      default:
        aliases: ["office.${DOMAIN}"]

  office:
    image: docker.io/collabora/code:latest
    links: ["caddy:${DOMAIN}"]
    environment:
      aliasgroup1: https://${DOMAIN}:443
      server_name: office.${DOMAIN}
      extra_params: --o:ssl.enable=false --o:ssl.termination=true
    restart: unless-stopped
