internal import Crypto
internal import Placement
internal import Storage
internal import VirtualWorld
internal import World

/// Follows every replica on every node, and checks each step that removes one when it happens.
///
/// 1. A chunk is condemned only after the shards have twice called it unreferenced.
/// 2. A replica is deleted only if the shards called the chunk unreferenced when they were asked a
///    grace period after its condemnation. Storing the replica again voids the condemnation.
/// 3. A deleted replica is purged only after its node was told that no file needs it. Unless the
///    disk was full, it is retained for `deletedTime`.
/// 4. A node drops a replica only if it doesn't own it, and all owners have had the chunk.
/// 5. A chunk of a file is on a write quorum of its owners when the file is saved, after each
///    deletion and when a placement change finishes. Lost nodes count as holders, and excused
///    chunks are exempt.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class ReplicaLedger: @unchecked Sendable {
    /// The latest period in which a condition was true.
    struct Period {
        private var began: Instant?
        private var ended: Instant?

        var isNow: Bool { began != nil }

        mutating func set(_ isTrue: Bool, at now: Instant) {
            guard isTrue != isNow else { return }
            if isTrue { began = now } else { (began, ended) = (nil, now) }
        }

        func wasSometime(since time: Instant) -> Bool { isNow || ended.map { $0 >= time } == true }

        func wasAlways(since time: Instant) -> Bool { began.map { $0 < time } == true }
    }

    struct Replica {
        var held = Period()
        /// The replica is held and not condemned.
        var live = Period()
        /// Whether the bytes of a deleted replica are still on the disk.
        var isRetained = false
        fileprivate var condemnedAt: Instant?
        fileprivate var deletedAt: Instant?
        /// Whether the retained bytes are the only ones on this node, so that invariant 3 applies.
        fileprivate var isProtected = false
        /// When the node was last told that no file refers to the chunk.
        fileprivate var releasedAt: Instant?
        /// When the node was last told that no finished file needs the chunk.
        fileprivate(set) var unneededAt: Instant?
    }

    struct Chunk {
        var replicas: [UInt64: Replica] = [:]
        /// Whether the chunk may lack replicas through no fault of the nodes, until all owners have
        /// it again. A disk has lost it, or it was deleted after the number of replicas had fallen.
        var isExcused: Bool
        /// When the shards were last asked, and then called the chunk unreferenced.
        fileprivate var unreferencedAt: Instant?
        fileprivate var unreferencedCount = 0
        /// The earliest placement under which a client has counted the chunk as stored, since its
        /// latest deletion on any node.
        var storedEpoch: UInt64?
        fileprivate(set) var deletedAt: Instant?

        subscript(node: UInt64) -> Replica {
            get { replicas[node] ?? Replica() }
            set { replicas[node] = newValue }
        }

        /// Whether one of the owners has deleted the chunk, and the node was told since `time` that
        /// nothing refers to it, not even an upload or a file that a rewind could bring back.
        func isGarbage(to node: UInt64, since time: Instant, owners: [UInt64]) -> Bool {
            self[node].releasedAt.map { $0 >= time } == true
                && owners.contains { self[$0].deletedAt != nil }
        }
    }

    private(set) var flaw: String?
    private(set) var chunks: [Digest: Chunk] = [:]
    /// Whether a saved file relies on the chunk.
    var isPromised: (Digest) -> Bool = { _ in false }
    /// The least virtual time between a condemnation and the query that allows the deletion.
    var gracePeriod = Duration.zero
    /// Nodes whose disks have been nearly full.
    var fullNodes: Set<UInt64> = []
    /// Nodes whose disks have been damaged.
    var damagedNodes: Set<UInt64> = []
    /// The index that each node has opened last.
    var indexes: [UInt64: ObservedIndex] = [:]
    unowned let machines: StorageMachines
    /// The tables that have applied alone, with the times from which they did.
    private var tables: [(table: PlacementTable, since: Instant)]
    private var hasShrunk = false

    /// The longest time for which a node may still follow a table that was replaced.
    private static let lagMax = Duration.seconds(30)

    private var now: Instant { machines.simulator.now }

    init(_ machines: StorageMachines) {
        self.machines = machines
        tables = [(machines.view.current, Instant(nanoseconds: 0))]
    }

    subscript(id: Digest) -> Chunk {
        get { chunks[id] ?? Chunk(isExcused: hasShrunk) }
        set { chunks[id] = newValue }
    }

    func fail(_ reason: String) {
        guard flaw == nil else { return }
        flaw = reason
        machines.simulator.note("violation: \(reason)")
    }

    // MARK: Events

    /// Adopts the index of a node that has recovered, and follows its changes from now on.
    func observe(_ node: UInt64) throws {
        guard let index = indexes[node] else { return }
        adopt(try index.contents(), of: node)
        index.whenChanged = { [weak self] in self?.apply($1, to: $0, at: node) }
    }

    func noteLoss(of node: UInt64) { adopt([], of: node) }

    private func adopt(_ contents: [(id: Digest, change: ObservedIndex.Change)], of node: UInt64) {
        let found = Dictionary(grouping: contents, by: \.id).mapValues { $0.map(\.change) }
        let known = chunks.filter { $0.value.replicas[node] != nil }.keys
        for id in Set(known).union(found.keys) {
            var (replica, states) = (self[id][node], found[id] ?? [])
            replica.isRetained = states.contains(.deleted)
            states.removeAll { $0 == .deleted }
            // A placement change allows for a lost node, but not for a disk that has lost chunks.
            if replica.held.isNow, states.isEmpty, !machines.lost.contains(node) {
                self[id].isExcused = true
            }
            replica.held.set(!states.isEmpty, at: now)
            replica.live.set(states == [.stored], at: now)
            // A crash may undo a deletion, and so bring an earlier mark back.
            replica.condemnedAt =
                states == [.condemned] ? replica.condemnedAt ?? Instant(nanoseconds: 0) : nil
            replica.isProtected = replica.isProtected && replica.isRetained && states.isEmpty
            self[id][node] = replica
        }
    }

    func noteUnreferenced(_ id: Digest, toldTo node: UInt64, askedAt asked: Instant) {
        var chunk = self[id]
        chunk.unreferencedAt = max(chunk.unreferencedAt ?? asked, asked)
        chunk.unreferencedCount += 1
        chunk[node].releasedAt = now
        self[id] = chunk
    }

    func noteInNoFile(_ id: Digest, toldTo node: UInt64) { self[id][node].unneededAt = now }

    /// Call this when a placement change has finished.
    func notePlacement() {
        let table = machines.view.current
        if tables.last.map({ table.copyCount < $0.table.copyCount }) == true {
            hasShrunk = true
        }
        tables.append((table, now))
        for id in chunks.keys.sorted() {
            endExcuse(of: id)
            checkQuorum(of: id, "after a placement change")
        }
    }

    private func apply(_ change: ObservedIndex.Change, to id: Digest, at node: UInt64) {
        machines.simulator.annotate("s\(node): chunk \(id) is \(change)")
        if let reason = objection(to: change, of: id, at: node) {
            fail("storage node \(node) has \(change) chunk \(id), \(reason)")
        }
        var replica = self[id][node]
        switch change {
        case .stored, .damaged: (replica.condemnedAt, replica.isProtected) = (nil, false)
        case .condemned: replica.condemnedAt = replica.condemnedAt ?? now
        case .dropped: replica.condemnedAt = nil
        case .purged: (replica.isRetained, replica.isProtected) = (false, false)
        case .deleted:
            // A purge that began after an earlier deletion may hit this one, given so short a grace.
            replica.isProtected = replica.deletedAt.map { now - $0 > .seconds(60) } ?? true
            (replica.condemnedAt, replica.deletedAt, replica.isRetained) = (nil, now, true)
            self[id].storedEpoch = nil
            self[id].deletedAt = now
            if hasShrunk { self[id].isExcused = true }
        }
        if change != .purged {
            replica.held.set([.stored, .damaged, .condemned].contains(change), at: now)
            replica.live.set(change == .stored, at: now)
        }
        self[id][node] = replica
        if change == .stored { endExcuse(of: id) }
        if change == .deleted { checkQuorum(of: id, "after its deletion on node \(node)") }
    }

    private func endExcuse(of id: Digest) {
        let chunk = self[id]
        guard chunk.isExcused, machines.isPlaced,
            machines.view.current.owners(of: id).allSatisfy({ chunk[$0].held.isNow })
        else { return }
        self[id].isExcused = false
    }

    // MARK: Invariants

    /// Checks invariants 1 to 4.
    private func objection(to change: ObservedIndex.Change, of id: Digest, at node: UInt64)
        -> String?
    {
        let (chunk, replica) = (self[id], self[id][node])
        switch change {
        case .stored, .damaged: return nil
        case .condemned:
            // Tests condemn and delete chunks without any shards.
            return chunk.unreferencedCount >= 2 || machines.references == nil
                ? nil : "which the shards haven't called unreferenced twice"
        case .deleted:
            guard let condemnedAt = replica.condemnedAt else { return "which wasn't condemned" }
            return chunk.unreferencedAt.map { $0 >= condemnedAt + gracePeriod } == true
                || machines.references == nil
                ? nil : "which the shards haven't called unreferenced after the grace period"
        case .purged:
            guard replica.isProtected, let deletedAt = replica.deletedAt else { return nil }
            guard replica.releasedAt.map({ $0 >= deletedAt }) == true else {
                return "which the shards haven't called unreferenced since its deletion"
            }
            return now - deletedAt >= machines.limits.maintenance.deletedTime - .seconds(1)
                || fullNodes.contains(node) ? nil : "only \(now - deletedAt) after its deletion"
        case .dropped:
            if machines.view.current.owners(of: id).contains(node) { return "which it owns" }
            if machines.hasConfirmed(id.partitionNumber, by: node) {
                return "which it has confirmed"
            }
            return isHandedOff(id, by: node) ? nil : "which not all of its owners have"
        }
    }

    /// Whether a table that the node may follow lets it drop the chunk. A node also drops a damaged
    /// replica that no file needs.
    private func isHandedOff(_ id: Digest, by node: UInt64) -> Bool {
        let chunk = self[id]
        for (table, since) in tables.reversed() {
            let owners = table.owners(of: id)
            let isNeedless = chunk[node].releasedAt.map { $0 >= since } == true
            if !owners.contains(node),
                isNeedless || owners.allSatisfy({ chunk[$0].held.wasSometime(since: since) })
            {
                return true
            }
            if now - since > Self.lagMax { break }
        }
        return false
    }

    /// Checks invariant 5.
    func checkQuorum(of id: Digest, _ occasion: @autoclosure () -> String) {
        let (chunk, owners) = (self[id], machines.view.current.owners(of: id))
        let holders = owners.filter { chunk[$0].held.isNow }
        let needed = min(2, owners.count) - owners.count(where: machines.lost.contains)
        guard holders.count < needed, !chunk.isExcused, isPromised(id) else { return }
        fail("\(occasion()), chunk \(id) of a file is only on \(holders) of its owners \(owners)")
    }
}

extension PlacementTable {
    func owners(of id: Digest) -> [UInt64] { owners(of: id.partitionNumber) }
}
