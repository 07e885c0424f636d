# docs/start/home-server.md and docs/start/migrating.md, with certificates from pebble.
use_podman
host=10.77.0.254

start_certificate_authority() {
    dnsmasq --port 15453 --listen-address $host --bind-interfaces --no-resolv --pid-file= \
        --address=/$DOMAIN/$host --local=/org/
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=pebble \
        -addext subjectAltName=IP:$host -keyout pebble.key -out pebble.pem
    jq -n --arg host $host '{pebble: {listenAddress: "\($host):14000", managementListenAddress: "\($host):15000",
        certificate: "pebble.pem", privateKey: "pebble.key", httpPort: 80, tlsPort: 443}}' > pebble.json
    PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -config pebble.json -dnsserver $host:15453 > pebble.log &
    eventually 20 curl --silent --cacert pebble.pem --output root.pem https://$host:15000/roots/0
    # Containers get a copy of this file.
    printf '127.0.0.1 localhost\n%s %s\n' $host $DOMAIN > hosts
    mount --bind hosts /etc/hosts
    export SSL_CERT_FILE=$HOME/root.pem
}

# Debian's Caddy stands in for the official image, and asks pebble. Both images trust pebble's root.
make_images() {
    cp /usr/bin/caddy .
    printf '{\nacme_ca https://%s:14000/dir\nacme_ca_root /pebble.pem\n}\nimport /etc/caddy/Caddyfile\n' $host > Caddyfile
    podman build --isolation chroot --tag docker.io/library/caddy:2 --file - . << 'END'
FROM localhost/debian
COPY caddy Caddyfile pebble.pem /
ENV XDG_DATA_HOME=/data
CMD ["/caddy", "run", "--config", "/Caddyfile"]
END
    podman build --isolation chroot --tag localhost/cairn:latest --file - . << END
FROM localhost/cairn:$(cairn --version | cut -d' ' -f2)
COPY root.pem /etc/ssl/certs/ca-certificates.crt
END
}

in_folder() { (cd cluster/container && "$@"); }
doctor() { in_folder follow home-server doctor; }
last_backup() { podman exec cairn_cairn_1 cairn admin backup schedule run; }

start_certificate_authority
make_images
mkdir cluster
cp -r "$CHECKOUT/cluster/container" cluster

echo DOMAIN=mistyped.example.org > cluster/container/.env
in_folder docker compose up -d
eventually 90 says 'address +PROBLEM +https://mistyped.example.org .*DNS' doctor
in_folder docker compose down
passed "doctor names a mistyped domain"

(follow home-server start)
eventually 60 says "https://$DOMAIN/welcome" in_folder follow home-server link
eventually 90 curl --fail --silent --cacert root.pem https://$DOMAIN/health
log_in "$(in_folder follow home-server link | link_in)" --ca root.pem
log_in "$(in_folder follow home-server user | link_in)" --ca root.pem
check_features
eventually 60 last_backup
doctor | tee output
for check in address certificate proxy clock previews backups disk; do grep -Eq "^$check +ok" output; done
token=$(cairn token create phone --json | jq -r .token)
curl --fail --silent --cacert root.pem --user "anna:$token" --upload-file photo.jpg https://$DOMAIN/dav/phone.jpg
passed "with the right one: a trusted certificate, previews, search, backups, and a photo by WebDAV"

mkdir -p Takeout/Drive old/letters
cp photo.jpg Takeout/Drive/holiday.jpg
cp letter.docx old/letters/first.docx
touch --date 2001-02-03 Takeout/Drive/holiday.jpg old/letters/first.docx
rclone config create old alias remote="$HOME/old"
for block in folder drive leave; do follow migrating $block; done
for file in holiday.jpg letters/first.docx; do [ "$(date --reference everything/$file +%F)" = 2001-02-03 ]; done
cmp everything/holiday.jpg photo.jpg
passed "files move in and out with their times"

last_backup
archive=$(podman exec cairn_cairn_1 readlink /backups/latest)
in_folder docker compose down
BACKUP_FOLDER=$HOME/disk says "$HOME/disk:/backups" in_folder docker compose --dry-run up -d
podman volume rm cairn_data
in_folder docker compose up -d
eventually 30 says 'has the backups of a cluster' podman logs cairn_cairn_1
in_folder follow home-server restore
eventually 90 cairn login https://$DOMAIN --user anna --password "$PASSWORD" --ca root.pem
check_data
eventually 60 says "backups +ok" doctor
eventually 60 podman exec cairn_cairn_1 sh -c "[ \$(readlink /backups/latest) != $archive ]"
in_folder docker compose down
passed "an empty volume founds no second cluster, and the backup restores the files"

three() { in_folder docker compose -f compose-three.yaml "$@"; }
status() { podman exec cairn_node3_1 cairn admin status; }
put() { cairn put -q "written/$1" /written/; }
three up -d
eventually 180 says 'Failure tolerance: 1 node for metadata, 1 node for file data' status
log_in "$(podman logs cairn_node1_1 | link_in)" --ca root.pem
start_writes
await_writes
podman stop --time 30 cairn_node1_1
await_writes
check_writes
passed "three nodes form a cluster by themselves, and serve without the first"

find "$(podman volume inspect --format '{{.Mountpoint}}' cairn_data1)" \
    "$(podman volume inspect --format '{{.Mountpoint}}' cairn_shared)" -mindepth 1 -delete
podman start cairn_node1_1
eventually 30 says 'waiting for a running member' podman logs cairn_node1_1
passed "the first node founds no second cluster, even if it has lost the shared volume too"
podman rm --all --force
