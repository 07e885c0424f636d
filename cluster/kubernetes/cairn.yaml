# Three nodes as a StatefulSet. cairn-0 creates the cluster; the others join with the token in the
# secret cairn-join, which you create once cairn-0 is ready:
#
#   kubectl create configmap cairn-bootstrap --from-literal=create=true
#   kubectl apply -f cairn.yaml
#   kubectl wait --for=condition=Ready pod/cairn-0
#   kubectl delete configmap cairn-bootstrap
#   kubectl exec cairn-0 -- cairn admin user add NAME --administrator --web-url https://HOST
#   kubectl exec cairn-0 -- cairn token create --uses 2
#   kubectl create secret generic cairn-join --from-literal=token=cairn-join-…
#   kubectl scale statefulset cairn --replicas=3
#
# That token admits two nodes within a day. Before you scale up later, or when a node has lost its
# volume and must rejoin (after `cairn admin node remove NODE --dead`), replace the token:
#
#   kubectl create secret generic cairn-join --from-literal=token=cairn-join-… \
#       --dry-run=client -o yaml | kubectl apply -f -
#
# cairn-0 creates a cluster only while the config map cairn-bootstrap exists. Without it, a pod with
# an empty volume joins the others or fails, and never starts a second cluster.
#
# To remove a node: run `cairn admin node remove`, scale down, and delete its claim. Scaling
# down always takes the pod with the highest number, so that is the only one to remove this way.
apiVersion: v1
kind: Service
metadata:
  name: cairn-nodes
  labels: { app: cairn }
spec:
  # Each pod needs a DNS name before it is ready, because it becomes ready by reaching its peers.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: cairn }
  ports:
    - { name: nodes, port: 7401 }
    - { name: admin, port: 7402 }
    - { name: storage, port: 7403 }
---
apiVersion: v1
kind: Service
metadata:
  name: cairn
  labels: { app: cairn }
spec:
  selector: { app: cairn }
  ports:
    - { name: https, port: 7400 }
    - { name: admin, port: 7402 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: cairn
spec:
  # Two of three nodes keep the quorum.
  maxUnavailable: 1
  selector:
    matchLabels: { app: cairn }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cairn
  labels: { app: cairn }
spec:
  serviceName: cairn-nodes
  # `replicas` is omitted, so that applying this file again doesn't undo scaling; the default is 1.
  # Pods start in parallel, because a single pod can't become ready without its peers.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: cairn }
  template:
    metadata:
      labels: { app: cairn }
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "7404"
    spec:
      terminationGracePeriodSeconds: 60
      # Service links would set variables such as CAIRN_PORT, which Cairn rejects as unknown.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 7400
        runAsGroup: 7400
        fsGroup: 7400
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          # Two nodes on one machine would fail together.
          requiredDuringSchedulingIgnoredDuringExecution:
            - labelSelector:
                matchLabels: { app: cairn }
              topologyKey: kubernetes.io/hostname
      initContainers:
        - name: init
          image: cairn
          command: ["/bin/sh", "-c"]
          args:
            - |
              # Only the first pod creates a cluster, and only on request. If it loses its volume
              # later, it rejoins once the lost node is removed.
              if [ "$HOSTNAME" = cairn-0 ] && [ "$CREATE" = true ] && [ -z "$JOIN_TOKEN" ] &&
                  [ ! -e /data/node/node.json ]; then
                  exec cairn init --data /data/node --name cairn-0 > /dev/null
              fi
          env:
            - name: CREATE
              valueFrom:
                configMapKeyRef: { name: cairn-bootstrap, key: create, optional: true }
            - name: JOIN_TOKEN
              valueFrom:
                secretKeyRef: { name: cairn-join, key: token, optional: true }
          volumeMounts:
            - { name: data, mountPath: /data }
          securityContext: &locked
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
      containers:
        - name: node
          image: cairn
          command: ["/bin/sh", "-c"]
          args:
            - |
              if [ -e /data/node/node.json ]; then
                  unset CAIRN_TOKEN
              else
                  seed=cairn-0
                  [ "$HOSTNAME" != cairn-0 ] || seed=cairn-1
                  export CAIRN_JOIN="$seed.cairn-nodes:7402" CAIRN_NAME="$HOSTNAME"
              fi
              exec cairn server --no-auto-init --advertise "$HOSTNAME.cairn-nodes"
          env:
            # No service exposes this port, because it needs no login.
            - { name: CAIRN_METRICS_LISTEN, value: "0.0.0.0:7404" }
            - name: CAIRN_TOKEN
              valueFrom:
                secretKeyRef: { name: cairn-join, key: token, optional: true }
          ports:
            - { name: https, containerPort: 7400 }
            - { name: nodes, containerPort: 7401 }
            - { name: admin, containerPort: 7402 }
            - { name: storage, containerPort: 7403 }
            - { name: metrics, containerPort: 7404 }
          startupProbe:
            httpGet: { path: /health/live, port: https, scheme: HTTPS }
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: { path: /health/live, port: https, scheme: HTTPS }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /health/ready, port: https, scheme: HTTPS }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          resources:
            requests: { cpu: 500m, memory: 2Gi }
            limits: { memory: 4Gi }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: tmp, mountPath: /tmp }
          securityContext: *locked
      volumes:
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 50Gi }
