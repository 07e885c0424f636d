internal import Chunks
internal import Crypto
internal import Placement
internal import Schema
internal import Storage
internal import VirtualWorld
internal import World

// Checking the answers of storage clients and the reports of nodes against the replicas that
// existed meanwhile.
extension ReplicaLedger {
    /// A call of a client whose placement didn't change while it ran.
    struct Call {
        let began: Instant
        let view: PlacementView
    }

    /// Whether a write quorum in each of the call's tables meets the condition.
    private func hasQuorums(_ id: Digest, _ call: Call, _ condition: (Replica) -> Bool) -> Bool {
        let chunk = self[id]
        return [call.view.current, call.view.next].compactMap { $0?.owners(of: id) }
            .allSatisfy { owners in owners.count { condition(chunk[$0]) } >= min(2, owners.count) }
    }

    /// A chunk counts as stored only if a quorum has had it without a deletion mark.
    func checkStored(_ id: Digest, by call: Call) {
        guard hasQuorums(id, call, { $0.live.wasSometime(since: call.began) }) else {
            return fail("chunk \(id) counts as stored, and is only on \(holders(of: id, \.live))")
        }
        guard self[id].deletedAt.map({ $0 < call.began }) ?? true else { return }
        self[id].storedEpoch = min(self[id].storedEpoch ?? .max, call.view.epoch)
        for node in machines.view.next?.owners(of: id) ?? []
        where machines.hasConfirmed(id.partitionNumber, by: node) && isOwed(self[id], to: node) {
            fail(
                "chunk \(id) counts as stored, and node \(node) has confirmed its partition without it"
            )
        }
    }

    /// A new owner confirms a partition only with all chunks that older placements have stored.
    func checkConfirmation(by node: UInt64, of partitions: [UInt8]) {
        let lacking = chunks.filter { id, chunk in
            partitions[id.partitionNumber / 8] & 1 << UInt8(id.partitionNumber % 8) != 0
                && isOwed(chunk, to: node)
        }
        guard let id = lacking.keys.min() else { return }
        fail("storage node \(node) confirms a partition without its stored chunk \(id)")
    }

    private func isOwed(_ chunk: Chunk, to node: UInt64) -> Bool {
        chunk.storedEpoch.map { $0 < machines.view.epoch } == true && !chunk.isExcused
            && !chunk[node].held.isNow
    }

    /// An owner that doesn't answer never makes a chunk count as missing.
    func checkNotStored(_ id: Digest, by call: Call) {
        guard hasQuorums(id, call, { $0.live.wasAlways(since: call.began) }) else { return }
        // A failing disk may have kept a damage mark out of the index, which the ledger follows.
        for (node, inventory) in machines.inventories
        where machines.disks[node]?.hasSeenErrors == true && inventory.isDamaged(id) {
            return
        }
        fail("chunk \(id) counts as not stored, and is on \(holders(of: id, \.live))")
    }

    /// A read calls a chunk lost only if no owner in either table has an intact replica.
    func checkLost(_ id: Digest, by call: Call) {
        let owners = [call.view.current, call.view.next].flatMap { $0?.owners(of: id) ?? [] }
        let intact = owners.filter {
            !damagedNodes.contains($0) && machines.disks[$0]?.hasSeenErrors != true
        }
        guard let owner = intact.first(where: { self[id][$0].held.wasAlways(since: call.began) })
        else { return }
        fail("chunk \(id) counts as lost, and its owner \(owner) has it")
    }

    /// A backup is never told that a chunk doesn't exist while a quorum of its owners has it.
    func checkAbsent(_ id: Digest, by call: Call) {
        guard hasQuorums(id, call, { $0.held.wasAlways(since: call.began) }) else { return }
        fail("a backup leaves out chunk \(id), which is on \(holders(of: id))")
    }

    /// A node that reports no under-replicated chunks has seen its own chunks on all other owners,
    /// or has just been told that no file needs them. Garbage whose deletion it has missed is exempt.
    /// An operator relies on this before removing a disk.
    func check(_ report: StorageReport, of node: UInt64) {
        guard machines.isPlaced, report.epoch == machines.view.epoch,
            report.isPlacementChanging == false, report.belowTargetCount == 0,
            let date = machines.machine(node)?.clock.wallTime().nanosecondsSince1970
        else { return }
        let began = machines.simulator.now + .nanoseconds(Int64(report.checked) - date)
        let table = machines.view.current
        let lacking = chunks.filter { id, chunk in
            table.owner(of: id.partitionNumber, copy: 0) == node
                && chunk[node].held.wasAlways(since: began)
                && chunk[node].unneededAt.map { $0 < began } ?? true
                && !chunk.isGarbage(to: node, since: began, owners: table.owners(of: id))
                && !table.owners(of: id).allSatisfy { chunk[$0].held.wasSometime(since: began) }
        }
        guard let id = lacking.keys.min() else { return }
        fail("storage node \(node) reports full replication, and an owner lacks chunk \(id)")
    }

    func holders(of id: Digest, _ period: (Replica) -> Period = \.held) -> [UInt64] {
        self[id].replicas.filter { period($0.value).isNow }.keys.sorted()
    }

    func isCondemned(_ id: Digest) -> Bool {
        self[id].replicas.values.contains { $0.held.isNow && !$0.live.isNow }
    }

    /// Whether a node has the chunk, or retains its bytes after a deletion.
    func hasBytes(of id: Digest) -> Bool {
        self[id].replicas.values.contains { $0.held.isNow || $0.isRetained }
    }

    /// Whether losing one more disk could destroy the last replica of a file's chunk.
    var hasLastReplicas: Bool {
        chunks.contains { id, chunk in
            chunk.replicas.values.count { $0.held.isNow } < 2 && isPromised(id)
        }
    }

    /// Finds a replica on a node that doesn't own it.
    var strayFlaw: String? {
        for id in chunks.keys.sorted() {
            let owners = machines.view.current.owners(of: id)
            if let node = holders(of: id).first(where: { !owners.contains($0) }) {
                return "storage node \(node) still has chunk \(id), which it doesn't own"
            }
        }
        return nil
    }
}
