# What all parts use. A part begins in an empty folder, as a user who isn't logged in.
shopt -s inherit_errexit
set -o errtrace
trap 'tail -n 12 "$CACHE/last-output" >&2; echo "failed: $BASH_COMMAND, at $(caller 0 || echo $LINENO)" >&2' ERR
: > "$CACHE/last-output"
export HOME=$CACHE/home PATH=${CAIRN%/*}:$PATH
unset CAIRN
rm -rf "$HOME"
mkdir "$HOME"
cd "$HOME"
PASSWORD='correct horse battery'
DOMAIN=files.example.org

passed() { echo "  $*"; echo "  $*" >&3; }

# eventually SECONDS COMMAND...
eventually() {
    local end=$((SECONDS + $1))
    shift
    until "$@"; do
        [ $SECONDS -lt $end ] || { echo "timed out: $*" >&2; return 1; }
        sleep 1
    done
}

# Whether a command's output has the pattern, whatever its exit code: says PATTERN COMMAND...
says() {
    local output
    output=$("${@:2}" 2>&1) || true
    grep -Eq -- "$1" <<< "$output" || { echo "$output" > "$CACHE/last-output"; return 1; }
}

# refused PATTERN COMMAND...
refused() {
    local output
    if output=$("${@:2}" 2>&1); then echo "not refused: ${*:2}" >&2; return 1; fi
    echo "$output"
    grep -Eq -- "$1" <<< "$output"
}

# Prints the commands of a guide's marked block: commands GUIDE NAME
commands() { sed -n "/<!-- dist-test: $2 -->/,/^\`\`\`\$/s/^\\$ //p" "$CHECKOUT/docs/start/$1.md" | grep .; }
follow() { eval "$(commands "$@" || echo false)"; }

link_in() { grep -o 'https\?://[^ ]*/welcome#[^[:space:]]*' | tail -n 1; }

# Sets the password, and logs in. Further arguments go to `cairn login`.
log_in() {
    URL=${1%/welcome*}
    cairn login "$1" --new-password "$PASSWORD" "${@:2}"
}

# Uses the link and the CA's fingerprint in the file `output`.
log_in_as_told() { log_in "$(link_in < output)" --fingerprint "$(grep -Eo '[0-9a-f]{64}' output | tail -n 1)"; }

# The certificate is checked by `cairn`.
api() {
    curl --fail-with-body --silent --show-error --insecure --header "Authorization: Bearer $(jq -r .token .config/cairn/login.json)" \
        "$URL/api/v1/$1" "${@:2}"
}

make_samples() {
    ffmpeg -nostdin -loglevel error -y -f lavfi -i testsrc=size=4000x3000 -frames:v 1 photo.jpg
    head -c 120000000 /dev/urandom > large
    python3 - << 'END'
import zipfile
schemas = "http://schemas.openxmlformats.org"
with zipfile.ZipFile("letter.docx", "w") as docx:
    docx.writestr("[Content_Types].xml", f"""<Types xmlns="{schemas}/package/2006/content-types">
        <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
        <Override PartName="/word/document.xml"
            ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml"/></Types>""")
    docx.writestr("_rels/.rels", f"""<Relationships xmlns="{schemas}/package/2006/relationships">
        <Relationship Id="r" Type="{schemas}/officeDocument/2006/relationships/officeDocument" Target="word/document.xml"/>
        </Relationships>""")
    docx.writestr("word/document.xml", f"""<w:document xmlns:w="{schemas}/wordprocessingml/2006/main">
        <w:body><w:p><w:r><w:t>The marmot sleeps.</w:t></w:r></w:p></w:body></w:document>""")
END
}

id_of() { cairn file show "$1" --json | jq -r .file_id; }

check_features() {
    [ -e photo.jpg ] || make_samples
    cairn put -q photo.jpg letter.docx large /
    api "files/$(id_of /photo.jpg)/thumbnail" > thumbnail || { cat thumbnail; false; }
    grep -aq WEBP thumbnail
    eventually 60 says letter.docx cairn search marmot
}

check_data() {
    eventually 60 cairn ls
    for file in photo.jpg letter.docx large; do cairn cat "/$file" | cmp - $file; done
}

# Writes a file five times a second, and records those that were acknowledged. `put NAME` uploads one.
start_writes() {
    mkdir written
    : > acknowledged
    (
        for number in $(seq 100000); do
            [ ! -e stop ] || break
            head -c $((RANDOM * 8 + 1)) /dev/urandom > "written/$number"
            if put "$number"; then (cd written && sha256sum "$number") >> acknowledged; fi
            sleep 0.2
        done
    ) &
    WRITER=$!
}

has_written() { [ "$(wc -l < acknowledged)" -ge "$1" ]; }
await_writes() { eventually 120 has_written $(($(wc -l < acknowledged) + 5)); }

check_writes() {
    touch stop
    wait $WRITER
    cairn get -q /written/. read
    (cd read && sha256sum --quiet --check ../acknowledged)
    passed "$(wc -l < acknowledged) of $(ls written | wc -l) writes were acknowledged, and all of those read back by hash"
}

# --- Machines with systemd ------------------------------------------------------------------

# Boots a Debian release in a lab's namespace. Its changes are discarded: boot NUMBER RELEASE
boot() {
    SYSTEMD_NSPAWN_LOCK=0 systemd-nspawn --quiet --register=no --keep-unit --boot --volatile=overlay --console=passive \
        --directory "$CACHE/$2" --machine "machine$1" --network-namespace-path "/run/netns/cairn-lab-$1" \
        --bind-ro "$DIST:/mnt" --link-journal=no &
    eventually 20 pgrep --parent $! --exact systemd > "init$1"
    eventually 60 says 'running|degraded' on "$1" systemctl is-system-running
    on "$1" ip route add default via 10.77.0.254
    # The machines have no access to Debian's packages.
    on "$1" 'echo APT::Install-Recommends false\; > /etc/apt/apt.conf.d/offline'
}

on() { nsenter --target "$(cat "init$1")" --all env -i PATH=/usr/sbin:/usr/bin HOME=/root bash -ec "cd /mnt; ${*:2}"; }

# --- Containers -----------------------------------------------------------------------------

use_podman() {
    mount -t tmpfs run /run
    mkdir -p /var/lib/cni /run/lock
    mount -t tmpfs cni /var/lib/cni
    mount -t tmpfs shm /dev/shm
    ip route add default dev cairn-lab
    podman rm --all --force --time 0
    podman volume rm --all --force
}

docker() {
    [ "$1" = compose ] || { podman "$@"; return; }
    # This version of podman-compose takes neither the project's name from its file, nor a pipe for a terminal.
    case $2 in exec | run) set -- compose "$2" -T "${@:3}" ;; esac
    podman-compose --project-name cairn "${@:2}"
}
