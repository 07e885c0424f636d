# The address at which users reach Cairn, such as https://files.example.org. Required.
url: ""

# The number of nodes. Three tolerate the failure of one. Change it with `helm upgrade`, which drains
# the nodes that leave.
replicas: 3

# No image is published yet: build one, and push it to your registry.
image:
  name: localhost/cairn:latest
  pullPolicy: IfNotPresent
  pullSecrets: []

storage:
  size: 50Gi
  # Empty for the default class. Cairn replicates by itself, so local disks are best.
  className: ""

# Without an ingress, the service speaks HTTPS with a certificate from the cluster's own CA.
ingress:
  enabled: true
  className: ""
  annotations:
    nginx.ingress.kubernetes.io/proxy-body-size: "0"
    nginx.ingress.kubernetes.io/proxy-request-buffering: "off"
    nginx.ingress.kubernetes.io/proxy-read-timeout: "3600"
  # The Secret with the certificate. The default is RELEASE-tls.
  tlsSecret: ""
  # The networks of the ingress controller, which may name the clients' addresses. So may any other pod in them:
  # narrow this list, or add a NetworkPolicy, if you don't trust all pods.
  trustedProxies: [10.0.0.0/8, 100.64.0.0/10, 172.16.0.0/12, 192.168.0.0/16, "fc00::/7"]

resources:
  requests: { cpu: 250m, memory: 1Gi }
  limits: { memory: 4Gi }

# Whether each node needs a machine of its own (required), or should have one (preferred).
antiAffinity: required

# A Secret of your own, which may be empty, in place of RELEASE-cluster. The nodes keep an admin token
# in it, so nothing else may overwrite it.
existingSecret: ""

# Collabora Online, for editing office files. It needs the ingress. See docs/tasks/office.md.
office:
  # The editor's own address, such as https://office.example.org. Empty for no editor.
  url: ""
  image: docker.io/collabora/code:latest
  # The Secret with its certificate. The default is RELEASE-office-tls.
  tlsSecret: ""

serviceMonitor:
  enabled: false
  labels: {}
