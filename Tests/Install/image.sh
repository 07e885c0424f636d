# The image by itself, without privileges or user namespaces.
use_podman
image=localhost/cairn
limits=(--cap-drop ALL --security-opt no-new-privileges --read-only --memory 512m --memory-swap 512m)

first_login() {
    eventually 60 says --fingerprint podman logs cairn
    podman logs cairn > output
    log_in_as_told
}

podman load --input "$DIST"/cairn-*.image.tar.zst
eval "$(commands home-server image | head -n 1)"
first_login
refused 'unshare failed' podman exec cairn unshare --user true
check_features
api "files/$(id_of /letter.docx)/pages/1" --output page
[ -s page ]
podman exec cairn cairn-entrypoint health
says "^https://127.0.0.1:7400/a\?b" curl --silent --output /dev/null --write-out '%{redirect_url}' 'http://127.0.0.1:7400/a?b'
passed "the guide's command gives a link, a thumbnail, a docx's page and a search by content"

podman stop --time 30 cairn
[ "$(podman inspect --format '{{.State.ExitCode}}' cairn)" = 0 ]
says '"stopped"' podman logs cairn
podman rm cairn
podman run -d --name cairn "${limits[@]}" -p 7400:7400 -v cairn:/data $image
check_data
podman rm --force cairn
passed "it stops gracefully, and a new container keeps the data"

refused "user 7400 can't write to /data/node" podman run --rm -v cairn:/data:ro $image
refused "user 1234 can't write to /data/node" podman run --rm --user 1234 -v cairn:/data $image
mkdir -m 0755 foreign
refused 'chown -R 7400:7400' podman run --rm -v "$PWD/foreign:/data" $image
refused 'did you mean cluster.url' podman run --rm -e CAIRN_SET=cluster.uri=https://$DOMAIN $image
passed "a read-only volume, a foreign one and an unknown setting are refused with advice"

rm -rf .config/cairn
podman run -d --name cairn "${limits[@]}" --user 1234:1234 -p 7400:7400 -v other:/data $image
first_login
check_features
for copy in 1 2 3 4; do head -c 150000000 /dev/urandom | cairn put -q - /copy$copy & done
for copy in 1 2 3 4; do wait -n; done
check_data
[ "$(podman inspect --format '{{.State.Running}}' cairn)" = true ]
podman rm --force cairn
passed "it works as another user, read-only, without capabilities, in 512 MB"
