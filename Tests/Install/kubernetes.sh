# docs/start/kubernetes.md on a real Kubernetes of one machine, under checked writes.
PATH=$KUBERNETES_BIN:$PATH
export KUBECONFIG=$HOME/kubeconfig CONTAINERD_ADDRESS=/run/containerd/containerd.sock
# The first address of the services' network is the API server's. No kube-proxy leads there.
host=10.96.0.1

start_containerd() {
    mkdir -p cni
    jq -n '{cniVersion: "0.4.0", name: "pods", plugins: [{type: "bridge", bridge: "pods", isDefaultGateway: true,
        ipam: {type: "host-local", subnet: "10.90.0.0/24"}}]}' > cni/pods.conflist
    cat > containerd.toml << END
version = 2
root = "$CACHE/containerd"
[plugins."io.containerd.grpc.v1.cri"]
restrict_oom_score_adj = true
disable_apparmor = true
sandbox_image = "localhost/pause:latest"
cni = { bin_dir = "/usr/lib/cni", conf_dir = "$HOME/cni" }
END
    rm -rf "$CACHE/containerd"
    containerd --config containerd.toml &> containerd.log &
    eventually 30 ctr version
    tar -C /usr/bin -cf - catatonit | podman import --change 'ENTRYPOINT ["/catatonit", "-P"]' - localhost/pause
    podman save localhost/pause | ctr -n k8s.io images import -
    zstd -dc "$DIST"/cairn-*.image.tar.zst | ctr -n k8s.io images import -
    ctr -n k8s.io images tag "localhost/cairn:$(cairn --version | cut -d' ' -f2)" \
        "$(commands kubernetes install | sed -n 's/.*image.name=//p')"
}

start_control_plane() {
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=kubernetes -addext subjectAltName=IP:$host \
        -keyout api.key -out api.pem
    echo secret,admin,admin,system:masters > tokens
    kubectl config set-cluster test --server https://$host --certificate-authority api.pem
    kubectl config set-credentials admin --token secret
    kubectl config set-context test --cluster test --user admin
    kubectl config use-context test
    etcd --data-dir /run/etcd --log-level error &> etcd.log &
    kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address $host --secure-port 443 \
        --tls-cert-file api.pem --tls-private-key-file api.key --token-auth-file tokens --authorization-mode RBAC \
        --service-account-issuer https://$host --service-account-key-file api.pem --endpoint-reconciler-type none \
        --service-account-signing-key-file api.key --service-cluster-ip-range 10.96.0.0/24 \
        --kubelet-preferred-address-types InternalIP &> api.log &
    eventually 120 kubectl get --raw /readyz
    kube-controller-manager --kubeconfig kubeconfig --root-ca-file api.pem --leader-elect=false &> controllers.log &
    kube-scheduler --kubeconfig kubeconfig --leader-elect=false &> scheduler.log &
}

start_kubelet() {
    # The kubelet would change these settings of the machine, unless it finds its own values.
    for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
        kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
        echo "${setting#*=}" > "/run/${setting//\//.}"
        mount --bind "/run/${setting//\//.}" "/proc/sys/${setting%=*}"
    done
    mount -t tmpfs logs /var/log
    mount --make-rshared /
    jq -n --arg dns $host --arg home "$HOME" '{kind: "KubeletConfiguration", apiVersion: "kubelet.config.k8s.io/v1beta1",
        cgroupsPerQOS: false, enforceNodeAllocatable: [], failSwapOn: false, failCgroupV1: false, oomScoreAdj: 0,
        protectKernelDefaults: true, clusterDNS: [$dns], clusterDomain: "cluster.local", resolvConf: "",
        authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}, authorization: {mode: "AlwaysAllow"},
        evictionHard: {"memory.available": "1Mi"}, imageGCHighThresholdPercent: 100, localStorageCapacityIsolation: false,
        volumePluginDir: "\($home)/plugins"}' > kubelet.json
    kubelet --config kubelet.json --kubeconfig kubeconfig --root-dir "$HOME/kubelet" --cert-dir "$HOME/kubelet" \
        --hostname-override machine --node-ip $host --node-labels topology.kubernetes.io/zone=Attic &> kubelet.log &
    eventually 120 kubectl wait --for condition=Ready node/machine
}

# Gives the pods their DNS names, and lists those that a service would use.
follow_pods() {
    : > /run/pod-names
    dnsmasq --listen-address $host --bind-interfaces --no-resolv --no-hosts --addn-hosts /run/pod-names \
        --local=/#/ --pid-file=/run/dnsmasq.pid
    while sleep 1; do
        curl --silent --cacert api.pem --oauth2-bearer secret https://$host/api/v1/pods > pods.json
        jq -r '.items[] | select(.spec.subdomain and .status.podIP) |
            "\(.status.podIP) \(.metadata.name).\(.spec.subdomain).default.svc.cluster.local"' pods.json > /run/pod-names
        jq -r '.items[] | select(.status.containerStatuses[0].ready and (.metadata.deletionTimestamp | not)) |
            .status.podIP' pods.json > ready.new
        mv ready.new ready
        kill -HUP "$(cat /run/dnsmasq.pid)"
    done &
}

add_volumes() {
    for number in $(seq 8); do
        mkdir "volume$number"
        jq -n --arg name "volume$number" --arg home "$HOME" '{apiVersion: "v1", kind: "PersistentVolume", metadata: {$name},
            spec: {capacity: {storage: "50Gi"}, accessModes: ["ReadWriteOnce"], local: {path: "\($home)/\($name)"},
                nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [
                    {key: "kubernetes.io/hostname", operator: "Exists"}]}]}}}}' | kubectl apply --filename -
    done
}

# All pods share the one machine.
helm() {
    [ "$1" != install ] || set -- "$@" --set antiAffinity=preferred,resources.requests.cpu=10m
    (cd "$CHECKOUT" && command helm "$@")
}
admin() { kubectl exec cairn-1 -- cairn admin "$@"; }
has_nodes() {
    admin status --json | jq -e --argjson count "$1" '.healthy and (.nodes | length) == $count and
        all(.nodes[]; .state == "active") and all(.groups[]; (.voters | length) >= 3)' > /dev/null || return 1
    local pod
    for pod in $(seq 0 $(($1 - 1))); do [ "$(admin node show "cairn-$pod" --json | jq -r .zone)" = attic ] || return 1; done
}
any_pod() { echo "http://$(shuf -n 1 ready):7400"; }
put() { curl --fail --silent --show-error --max-time 20 --output /dev/null --user "admin:$token" -T "written/$1" "$(any_pod)/dav/written/"; }

use_podman
ip address add $host/32 dev cairn-lab
echo 1 > /proc/sys/net/ipv4/ip_forward
start_containerd
start_control_plane
start_kubelet
follow_pods
add_volumes

refused 'url=https' helm install cairn cluster/helm
refused replicaCount helm install cairn cluster/helm --set url=https://$DOMAIN,replicaCount=3
says 'kind: ServiceMonitor' helm template cairn cluster/helm --set url=https://$DOMAIN,serviceMonitor.enabled=true
helm install other cluster/helm --set url=https://$DOMAIN,replicas=1,existingSecret=missing \
    --set "image.name=localhost/cairn:$(cairn --version | cut -d' ' -f2)"
eventually 120 says 'secrets "missing" not found' kubectl logs other-0
helm uninstall other
passed "a missing address, an unknown value and a missing Secret are named"

follow kubernetes install | tee output
eventually 120 has_nodes 3
says 'previews +ok' follow kubernetes doctor
log_in "$(link_in < output | sed "s|https://$DOMAIN|$(any_pod)|")"
token=$(cairn token create writer --json | jq -r .token)
refused no kubectl auth can-i get secret/another --as system:serviceaccount:default:cairn
check_features
cairn mkdir /written
start_writes
await_writes
passed "helm install gives three nodes with zones, a thumbnail and a search"

follow kubernetes grow
eventually 300 has_nodes 5
refused 'helm upgrade' kubectl scale statefulset cairn --replicas 2
await_writes
follow kubernetes shrink
eventually 300 has_nodes 3
refused 'accept-less' helm upgrade cairn cluster/helm --reuse-values --set replicas=2
has_nodes 3
await_writes
passed "3 → 5 → 3 replicas; 2 are refused, and so is kubectl scale"

helm upgrade cairn cluster/helm --wait --reuse-values --set replicas=3
follow kubernetes restart
eventually 120 has_nodes 3
[ "$(kubectl exec cairn-0 -- stat --format %a /data/node/tls/node.key)" = 600 ]
await_writes
passed "a rolling restart, which keeps the keys private"

follow kubernetes replace
eventually 600 says 'joins as a new node' kubectl logs cairn-0
eventually 300 has_nodes 3
[ "$(admin node show cairn-0 --json | jq .node)" = 6 ]
await_writes
passed "the first pod loses its volume, and joins the same cluster as a new node"

revision=$(helm status cairn --output json | jq .version)
follow kubernetes grow
eventually 300 has_nodes 5
passed "removed pods join again, although they have their old volumes"

admin node drain cairn-3 --detach
kubectl patch secret cairn-cluster --patch '{"stringData": {"leaving": "cairn-3"}}'
helm upgrade cairn cluster/helm --wait --reuse-values --set replicas=4
eventually 300 has_nodes 4
touch stop
kubectl scale statefulset cairn --replicas 0
kubectl wait --for delete pod/cairn-{0..3} --timeout 2m
refused 'cairn-resize' helm rollback cairn "$revision"
kubectl scale statefulset cairn --replicas 4
eventually 300 has_nodes 4
helm rollback cairn "$revision" --wait
eventually 300 has_nodes 3
passed "a node that stays is undrained; a rollback drains too, and is refused while the cluster is stopped"

helm uninstall cairn --wait
refused 'belongs to a cluster of 3 nodes' eval "$(commands kubernetes install | head -n 1) --set replicas=5"
eval "$(commands kubernetes install | head -n 1)"
eventually 300 has_nodes 3
kubectl delete statefulset cairn --cascade=orphan
helm upgrade cairn cluster/helm --wait --reuse-values
kubectl delete secret cairn-cluster
helm upgrade cairn cluster/helm --wait --reuse-values
kubectl delete pod cairn-2
eventually 120 says '^3$' eval "kubectl get secret cairn-cluster --output 'jsonpath={.data.size}' | base64 --decode"
eventually 120 has_nodes 3
passed "a new release takes over the volumes, but only at their number; upgrades restore the StatefulSet and the Secret"

export CAIRN_URL=$(any_pod) CAIRN_TOKEN=$token
check_writes
check_data
