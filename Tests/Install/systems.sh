# The tarball and the package, on each release of Debian.
unpack_and_start() {
    on $number 'rm -rf /opt/cairn && mkdir /opt/cairn && tar -C /opt/cairn --strip-components 1 -xf cairn-*[0-9].tar.zst'
    on $number "exec runuser -u nobody -- /opt/cairn/bin/cairn server --data /var/tmp/data \
        --client-listen $address:7400" > output &
}

number=0
for release in bookworm trixie; do
    number=$((number + 1))
    address=10.77.0.$number
    boot $number $release

    unpack_and_start
    eventually 60 grep -q -- --fingerprint output
    foreign=$(on $number ldd /opt/cairn/bin/cairn | awk '$2 == "=>" && $3 !~ /^\/opt\/cairn/ { print $1 }')
    [ -z "$(grep -Ev '^lib(c|m|resolv|dl|pthread|rt|util)\.so' <<< "$foreign")" ]
    log_in_as_told
    check_features
    on $number pkill --exact cairn
    wait $!
    unpack_and_start
    check_data
    on $number pkill --exact cairn
    wait $!
    passed "$release, tarball: needs only glibc, gives a thumbnail, finds a docx, and keeps its data when replaced"

    rm -rf .config/cairn
    on $number "$(commands three-machines install)"
    on $number 'test -s /usr/share/man/man1/cairn.1.gz -a -s /usr/share/doc/cairn/notices/librocksdb7.8'
    # The service must not create a cluster: its folder may be empty because a disk isn't mounted.
    on $number systemctl start cairn
    eventually 30 says 'belongs to no cluster yet' on $number journalctl --unit cairn
    on $number systemctl stop cairn
    on $number "$(commands three-machines create)" > output
    log_in_as_told
    check_features
    refused 'already belongs' on $number cairn-setup --new
    before=$(on $number systemctl show -p MainPID cairn)
    on $number "systemctl reload cairn && dpkg --install cairn_*.deb"
    [ "$(on $number systemctl show -p MainPID cairn)" != "$before" ]
    on $number systemctl is-enabled cairn
    for unit in cairn cairn-standby; do says /var/lib/cairn/data on $number systemctl show -p RequiresMountsFor $unit; done
    check_data
    on $number 'dpkg --remove cairn && dpkg --install cairn_*.deb'
    eventually 60 cairn ls
    on $number 'dpkg --purge cairn && dpkg --install cairn_*.deb'
    refused 'not this machine' on $number cairn-setup --address 10.77.0.9
    on $number 'chown -R root: /var/lib/cairn/data && cairn-setup'
    check_data
    rm -rf .config/cairn
    passed "$release, package: the same under systemd, and the node returns after a removal and after a purge"
done
