internal import Crypto
package import KeyValue
package import Raft
package import Schema
internal import World

/// The reason why a backup can't be restored.
package enum RestoreError: Error, CustomStringConvertible {
    case damagedBlock(group: UInt64)
    case damagedState(group: UInt64)
    case damagedLog(group: UInt64, index: UInt64)
    case noRoom
    /// The shards that existed at the restored moment differ from the shards in the backup.
    case otherShards(missing: [UInt64], unknown: [UInt64])
    case refused(String)

    package var description: String {
        switch self {
        case .damagedBlock(let group): "a block of group \(group) can't be read"
        case .damagedState(let group):
            "the state of group \(group) does not match its stored digest"
        case .damagedLog(let group, let index):
            "entry \(index) of group \(group) can't be read"
        case .noRoom: "there is not enough space for the restored data; use a larger disk"
        case .otherShards(let missing, let unknown):
            "the backup's shards don't match its control group: shards \(missing) are missing, "
                + "shards \(unknown) are unlisted; restore another point in time or another backup"
        case .refused(let reason): "the backup can't be restored: \(reason)"
        }
    }
}

/// A group's state while it is assembled from the blocks of a backup.
package struct PartialRestore: Sendable {
    let group: UInt64
    fileprivate let applied: AppliedState
    fileprivate var digest = StateDigest()

    package init(_ group: UInt64, _ applied: AppliedState) {
        self.group = group
        self.applied = applied
    }

    /// Adds a block of a backup to the state's digest, without storing the block.
    package mutating func count(_ body: [UInt8]) throws(RestoreError) {
        try forEachPair(of: body) { _, _ in }
    }

    /// Whether the digest shows that all blocks were added, and are undamaged.
    package var isWhole: Bool { digest == StateDigest(applied.digest) }

    fileprivate mutating func forEachPair(
        of body: [UInt8], _ take: (_ key: ArraySlice<UInt8>, _ value: ArraySlice<UInt8>) -> Void
    ) throws(RestoreError) {
        var digest = digest
        do throws(SnapshotFile.Damaged) {
            try SnapshotFile.forEachPair(of: body) { key, value in
                digest.add(Array(key), Array(value))
                take(key, value)
            }
        } catch {
            throw .damagedBlock(group: group)
        }
        self.digest = digest
    }
}

/// Restores states from a backup, into a store that nothing else uses:
///
///     begin → add each block → finish → replay the log → perform operations → found
///
/// Each entry is applied with its original index and time, because IDs are derived from them. The
/// newly founded group continues after that index, like a replica whose log begins with a snapshot.
extension Applier {
    package func beginRestoring(_ restoring: PartialRestore) throws {
        var batch = WriteBatch()
        batch.removeAll(in: GroupKeys(group: restoring.group).all)
        try store.write(batch)
    }

    package func add(_ body: [UInt8], to restoring: inout PartialRestore) throws {
        let keys = GroupKeys(group: restoring.group)
        var batch = WriteBatch()
        try restoring.forEachPair(of: body) { key, value in
            batch.put(keys.key(ofState: key), Array(value))
        }
        try store.write(batch)
    }

    package func finish(_ restoring: PartialRestore) throws {
        let keys = GroupKeys(group: restoring.group)
        guard restoring.isWhole,
            let group = Group(keys, restoring.applied, on: store)
        else { throw RestoreError.damagedState(group: restoring.group) }
        groups[restoring.group] = group
    }

    /// Applies a backup's log entries up to `time`. Returns false if there was a later entry.
    package func replay(
        _ group: UInt64, _ entries: [LogEntry], first: UInt64, through time: UInt64
    ) throws -> Bool {
        guard let base = groups[group]?.base, var reached = groups[group]?.time else {
            preconditionFailure("a group is restored before its log")
        }
        var ready: Entries = []
        var isLater = false
        for (place, entry) in entries.enumerated() {
            let index = first + UInt64(place)
            guard let payload = Payload(entry.kind, entry.payload) else {
                throw RestoreError.damagedLog(group: group, index: index)
            }
            if case .command(let bytes) = payload, let command = Command(bytes) {
                reached = max(reached, command.timeMin)
            }
            isLater = reached > time
            if isLater { break }
            guard index > base.index.rawValue else { continue }
            ready.append(
                Entry(index: LogIndex(index), term: Term(entry.term), payload: payload))
        }
        if let first = ready.first {
            guard first.index == base.index + 1 else {
                throw RestoreError.damagedLog(group: group, index: base.index.rawValue + 1)
            }
            _ = try apply(ready, group)
        }
        return !isLater
    }

    /// Applies an operation after the replayed entries, without advancing the group's time.
    package func perform(_ group: UInt64, _ operation: [UInt8]) throws -> [UInt8] {
        guard let found = groups[group] else {
            preconditionFailure("a group must be restored before an operation is applied")
        }
        let command = Command(kind: .sessionless, time: found.time, operation: operation[...])
        let entry = Entry(
            index: found.base.index + 1, term: found.base.term, payload: .command(command.bytes))
        guard case .done(let answer)? = try apply([entry], group) else {
            throw RestoreError.damagedState(group: group)
        }
        return answer
    }

    private func apply(_ entries: Entries, _ group: UInt64) throws -> Sessions.Outcome? {
        let outcome = try carryOut([.apply(group, entries), .writeOut])
        guard outcome.left.isEmpty, !outcome.isFull else { throw RestoreError.noRoom }
        for case .applied(group, _, _, let applied) in outcome.reports {
            return applied.last?.outcome
        }
        throw RestoreError.damagedState(group: group)
    }

    /// Starts the group's log after the restored state, with the given members. The log begins in
    /// the first term of the same epoch, because rows of other groups name the epoch
    /// (`Transaction+Outbox`). The earlier terms belong to another cluster.
    package func found(_ group: UInt64, _ membership: Membership) throws {
        guard let before = groups[group]?.base else {
            preconditionFailure("a group is restored before it is founded")
        }
        let epoch = before.term.epoch
        groups[group]?.base = LogBase(
            index: before.index, term: Term(epoch: epoch, founder: 0),
            membership: Membership(
                configuration: membership.configuration, members: membership.members, epoch: epoch),
            membershipIndex: before.index)
        groups[group]?.isAhead = true
        let outcome = try carryOut([.writeOut])
        guard outcome.left.isEmpty, !outcome.isFull else { throw RestoreError.noRoom }
        try flush()
    }

    package func time(of group: UInt64) -> UInt64? { groups[group]?.time }

    /// Answers a query from the state that is restored so far.
    package func ask(_ group: UInt64, _ query: [UInt8]) throws(StoreError) -> [UInt8] {
        try answer(query, of: group)
    }
}
