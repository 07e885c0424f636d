# Three nodes on one machine, in containers. Initialize the first one, then let the others join:
#
#   podman-compose -f cluster/container/compose.yaml build node1
#   podman-compose -f cluster/container/compose.yaml run --rm --no-deps node1 init
#   podman-compose -f cluster/container/compose.yaml up -d node1
#   podman-compose -f cluster/container/compose.yaml exec node1 \
#       cairn admin user add NAME --administrator --page https://localhost:7400
#   podman-compose -f cluster/container/compose.yaml exec node1 cairn token create --uses 2
#   export JOIN_TOKEN=cairn-join-…
#   podman-compose -f cluster/container/compose.yaml up -d
#
# Prometheus can scrape port 7404 of each node from within the same network.
#
# In production, run one node per machine, each with its own disk.
x-node: &node
  image: cairn
  build:
    context: ../..
    dockerfile: cluster/container/Containerfile
  # A node that has lost its volume must not create a new cluster.
  command: [server, --no-auto-init]
  restart: on-failure
  # A node needs a moment to transfer its leadership.
  stop_grace_period: 60s
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  ulimits:
    nofile: 65536  # rootless containers may not be allowed more

services:
  node1:
    <<: *node
    hostname: node1
    environment:
      CAIRN_ADVERTISE: node1
      CAIRN_METRICS_LISTEN: 0.0.0.0:7404
    volumes: ["data1:/data"]
    ports: ["7400:7400", "7402:7402"]
  node2:
    <<: *node
    hostname: node2
    environment:
      CAIRN_ADVERTISE: node2
      CAIRN_METRICS_LISTEN: 0.0.0.0:7404
      CAIRN_JOIN: node1:7402
      CAIRN_TOKEN: ${JOIN_TOKEN:-}
    volumes: ["data2:/data"]
    depends_on: [node1]
  node3:
    <<: *node
    hostname: node3
    environment:
      CAIRN_ADVERTISE: node3
      CAIRN_METRICS_LISTEN: 0.0.0.0:7404
      CAIRN_JOIN: node1:7402
      CAIRN_TOKEN: ${JOIN_TOKEN:-}
    volumes: ["data3:/data"]
    depends_on: [node1]

volumes:
  data1: {}
  data2: {}
  data3: {}
