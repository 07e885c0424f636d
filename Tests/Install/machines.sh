# docs/start/three-machines.md, with a partition.
lab() { "$CHECKOUT/cluster/lab" "$@"; }
status() { on 1 "$(commands three-machines status)"; }
put() { cairn put -q "written/$1" /written/; }

boot 1 bookworm
boot 2 bookworm
boot 3 trixie
for number in 1 2 3; do on $number "$(commands three-machines install)"; done
on 1 "$(commands three-machines create)" > output
log_in_as_told

line=$(on 1 "$(commands three-machines add)" | grep cairn-setup)
on 2 "$line"
refused 'no uses left' on 3 "$line"
on 3 "$(on 1 "$(commands three-machines add)" | grep cairn-setup)"
on 3 'cairn admin node list --data /var/lib/cairn/data && test ! -e /etc/cairn/join.env'
eventually 120 says 'Failure tolerance: 1 node for metadata, 1 node for file data' status
passed "one pasted line adds each machine, and a used token is refused"

cairn ls
start_writes
await_writes
lab partition 1 2
lab partition 1 3
eventually 60 says '1 of 3|2 of 3|no leader' status
await_writes
passed "writes continue while the first machine is cut off"
lab heal
eventually 120 status
check_writes

admin() { on 2 cairn admin "$@" --data /var/lib/cairn/data; }
on 1 install -d -o cairn /var/lib/cairn/backups
admin backup schedule set --backups /var/lib/cairn/backups --new --node 1
on 1 'systemctl stop cairn && rm -r /var/lib/cairn/data'
eventually 60 admin node remove 1 --dead --accept-less
on 1 "$(admin node add | grep cairn-setup)"
refused 'backups +PROBLEM +backups have ended' admin doctor
passed "a new machine takes a lost one's address, and doctor says that its backups have ended"
