internal import Cluster
internal import Raft
internal import Replication
package import Schema

/// Creates one backup of all groups of a running cluster. It does no I/O: answers go in, requests
/// and blobs come out.
///
///     open exports → first marks → the cut → second marks → list the groups again
///         → logs → states, page by page → manifest
///
/// **The cut** is the backup's point in time. Leaders stamp commands with the time of their group,
/// which never goes back in its log. So the entries up to the cut are a prefix of each log. For
/// each group, the backup has a state from before the cut, and the log from there to beyond the
/// cut. These invariants make the groups consistent with each other:
///
/// 1. The backup contains everything that was acknowledged before it began. A first mark (an entry
///    that only records the time) is appended to each log, and the cut is the latest time at which
///    one of these marks was applied.
/// 2. A second mark, later than the cut, settles where the cut lies in a group's log. Entries after
///    that mark aren't in the backup.
/// 3. No effect in one group is in the backup without its cause in another: a node stamps requests
///    between groups later than every time that it has seen (`ReplicaHost.ask`). So if the
///    target has a delivery, the backup of the source has it too. If the delivery is still in the
///    source's outbox, it is sent again under the same number, and the target recognises it. If
///    only the source has it, the restored cluster delivers it. Slot moves in progress continue.
/// 4. Suppose a client changes first one group and then another. The backup has both changes or
///    only the first, if the client made them before the backup began or the leaders' clocks agree.
///    Only drive and account IDs refer from one group to another, and drives take these from the
///    caller.
/// 5. The backup has all groups that existed at the cut. If a group was added or removed since
///    the beginning, the backup starts again, even if the list of groups is the same as then.
/// 6. All pieces of a group belong to one epoch, in which applied entries never change. A recovery
///    begins another epoch and may shorten the log.
///
/// The same holds for every earlier time that the log reaches, which is how a moment between two
/// backups is restored. Both parts are **incremental**: blocks of states are named by their
/// checksums, and only missing ones are fetched; a backup that only continues the log fetches no
/// state.
///
/// This type doesn't fetch file contents. `BackupArchive.chunks` lists the chunks that the manifest
/// needs, and the caller copies the missing ones before it publishes the manifest.
///
/// The caller stores the blobs of an effect before it sends that effect's requests. A request may
/// be retried, except for a page: if a page fails, the run ends, and the next run reuses the stored
/// blobs.
package struct BackupRun: Sendable {
    package enum BackupRequest: Equatable, Sendable {
        /// Captures the group's state on a member that isn't far behind.
        case open(group: UInt64)
        case mark(group: UInt64, after: UInt64)
        case log(group: UInt64, first: UInt64, through: UInt64)
        /// Reads a page of the state from the member that holds the export.
        case page(group: UInt64, ExportPage)
        /// Asks for the current list of all groups. The answer must not be stale.
        case groups

        /// The request's group. Nil if the request concerns all groups.
        package var group: UInt64? {
            switch self {
            case .groups: nil
            case .open(let group), .mark(let group, _), .log(let group, _, _), .page(let group, _):
                group
            }
        }
    }

    package enum Answer: Sendable {
        case opened(ExportedState)
        case marked(ClientMarked)
        case log(ExportedLog)
        case page(ExportedPage)
        /// The groups, and the number that the next new group gets, which is read after them.
        case groups([UInt64], next: UInt64)
    }

    package struct Effects: Sendable {
        package var blobs: [[UInt8]] = []
        package var asks: [BackupRequest] = []
        /// The manifest, set when the run is complete. Publish it once all blobs are durable.
        package var manifest: BackupManifest?
        package var failure: Failure?

        package init() {}
    }

    package enum Failure: Error, Equatable, Sendable, CustomStringConvertible {
        /// A full backup is needed: the group's log no longer reaches back to the last backup, or
        /// that backup has lost a part.
        case needsStates(group: UInt64)
        /// A full backup is needed, because shards were added or removed since the last backup.
        case otherShards
        /// The log was truncated before it was read, or the member hasn't applied it in time.
        case tooSlow(group: UInt64)
        case groupsChanged
        /// A recovery from quorum loss has changed the group's log.
        case logChanged(group: UInt64)
        case damagedOnTheWay(group: UInt64)
        /// The exported state doesn't match the digest that the replicas agreed on.
        case damagedState(group: UInt64)

        package var description: String {
            switch self {
            case .needsStates(let group):
                "the last backup can't be continued: the log of group \(group) no longer reaches "
                    + "back to it, it has lost a part or has too many, or the date was set back; "
                    + "create a full backup "
                    + "(`cairn admin backup create`), and then back up the log more often"
            case .otherShards:
                "shards were added or removed since the last backup; create a full backup"
            case .tooSlow(let group):
                "the log of group \(group) was truncated before it was copied, or its member "
                    + "stalled; try again, and see `cairn admin status`"
            case .groupsChanged: "shards were added or removed during the backup; try again"
            case .logChanged(let group):
                "group \(group) was recovered from a lost quorum during the backup; try again"
            case .damagedOnTheWay(let group):
                "the data received for group \(group) has a wrong checksum; try again"
            case .damagedState(let group):
                "the state of group \(group) is damaged on the node that sent it; try another node"
            }
        }
    }

    private struct GroupBackupProgress: Sendable {
        var state: ExportedState?
        /// The state's blocks that the store may already have, in key order.
        var blocksKnown: [BackupBlock] = []
        var time: UInt64?
        var markIndex: UInt64?
        var record: BackupGroup?
        var blocks: [BackupBlock] = []
        var digest = StateDigest()
        /// Whether the last entry in the previous backup is known to still be in the group's log.
        var isJoined = false
        /// The number of consecutive answers without log entries.
        var emptyCount = 0
        var isLogDone = false
        var isStateDone = false
    }

    private enum Phase { case opening, marking, fencing, counting, copying, over }

    private let cluster: FixedBytes<16>
    private let made: UInt64
    private let isLogOnly: Bool
    /// The hashes of the blobs that are in the store.
    private var stored: Set<[UInt8]>
    private var parts: [UInt64: GroupBackupProgress] = [:]
    private var phase = Phase.opening
    private var cut: UInt64 = 0
    /// The number that the next new group would have got when the backup began.
    var groupNext: UInt64 = 0
    var region: UInt32?
    /// From the archive's previous backup.
    var lastClock: (offset: UInt64, resetCount: UInt32?)?

    /// The limit for the known blocks that one page request lists.
    private static let knownCountMax = 512
    private static let listCountMax = 4096
    /// The wait before asking again after an empty answer, which means that the member hasn't
    /// applied the entries yet.
    package static let pause = Duration.milliseconds(50)
    /// The limit for consecutive empty answers: ten seconds of pauses. A member that is cut off may
    /// never catch up.
    private static let emptyCountMax = 200

    /// Starts a full backup, with states. `previous` has each group's blocks from the previous
    /// backup. `made` is the caller's date.
    package init(
        cluster: FixedBytes<16>, groups: [UInt64], previous: [UInt64: [BackupBlock]],
        stored: Set<[UInt8]>, made: UInt64
    ) {
        self.cluster = cluster
        self.made = made
        self.stored = stored
        isLogOnly = false
        for group in groups {
            parts[group] = GroupBackupProgress(blocksKnown: previous[group] ?? [], isJoined: true)
        }
    }

    /// Starts a log-only backup that continues the logs of `previous`.
    package init(
        continuing previous: BackupManifest, groups: [UInt64], made: UInt64
    ) throws(Failure) {
        cluster = previous.cluster
        self.made = made
        stored = []
        isLogOnly = true
        for record in previous.groups {
            parts[record.group] = GroupBackupProgress(record: record, isStateDone: true)
        }
        // Take a full backup if the set of groups has changed: earlier points in time still need a
        // removed group.
        guard Set(groups) == Set(parts.keys) else { throw .otherShards }
        // A manifest's lists are limited, and each log-only backup adds to them.
        let blobCount = previous.groups.reduce(0) { $0 + $1.logs.count + $1.chunks.count }
        guard blobCount < 50_000 else { throw .needsStates(group: groups[0]) }
    }

    private var groups: [UInt64] { parts.keys.sorted() }

    package mutating func begin(into effects: inout Effects) {
        if isLogOnly { return mark(into: &effects) }
        effects.asks += groups.map { .open(group: $0) }
    }

    package mutating func take(
        _ answer: Answer, to ask: BackupRequest, into effects: inout Effects
    ) {
        if case .groups(let groups, let next) = answer {
            return take(groups, next: next, into: &effects)
        }
        guard phase != .over, let group = ask.group, let part = parts[group] else { return }
        switch answer {
        case .opened(let state):
            guard phase == .opening, part.state == nil else { return }
            parts[group]?.state = state
            parts[group]?.record = BackupGroup(
                group: group, state: state.state, stateByteCount: 0, lists: [], logs: [],
                through: state.state.start.index, throughTerm: state.state.start.term)
            if parts.values.allSatisfy({ $0.state != nil }) { mark(into: &effects) }
        case .marked(let mark): take(mark, of: group, into: &effects)
        case .log(let log): take(log, of: group, into: &effects)
        case .page(let page): take(page, of: group, into: &effects)
        case .groups: break
        }
    }

    // MARK: The backup's point in time

    private mutating func mark(into effects: inout Effects) {
        phase = .marking
        effects.asks += groups.map { .mark(group: $0, after: 0) }
    }

    private mutating func take(
        _ mark: ClientMarked, of group: UInt64, into effects: inout Effects
    ) {
        switch phase {
        case .marking:
            if isLogOnly, mark.clock?.offset ?? 0 > lastClock?.offset ?? 0 {
                return end(.needsStates(group: group), &effects)
            }
            parts[group]?.time = mark.time
            let times = parts.values.compactMap(\.time)
            guard times.count == parts.count, let latest = times.max() else { return }
            // Invariant 1: the backup's point in time is the latest of the timestamps that the
            // groups have just logged.
            cut = latest
            phase = .fencing
            effects.asks += groups.map { .mark(group: $0, after: cut + 1) }
        case .fencing:
            // Ignore a late answer to the first of the backup's two timestamp entries.
            guard mark.time > cut, parts[group]?.markIndex == nil else { return }
            // Invariant 6: a backup must not span a recovery of the group. Here the log has lost
            // entries since the backup began.
            guard let through = parts[group]?.record?.through, mark.index > through else {
                return end(
                    isLogOnly ? .needsStates(group: group) : .logChanged(group: group), &effects)
            }
            // Invariant 2: the second timestamp entry ends the group's log in the backup.
            parts[group]?.markIndex = mark.index
            guard parts.values.allSatisfy({ $0.markIndex != nil }) else { return }
            phase = .counting
            effects.asks.append(.groups)
        case .opening, .counting, .copying, .over: return
        }
    }

    /// Checks that no group was added or removed (invariant 5).
    private mutating func take(_ groups: [UInt64], next: UInt64, into effects: inout Effects) {
        guard phase == .counting else { return }
        guard groups.sorted() == self.groups, next == groupNext else {
            return end(.groupsChanged, &effects)
        }
        phase = .copying
        for group in self.groups { askForLog(of: group, into: &effects) }
    }

    // MARK: Logs

    private func askForLog(of group: UInt64, into effects: inout Effects) {
        guard let part = parts[group], let record = part.record, let last = part.markIndex else {
            preconditionFailure("a group is marked before its log is read")
        }
        // The first request includes the last stored entry, whose term shows whether the log is the
        // same.
        let first = part.isJoined ? record.through + 1 : record.through
        effects.asks.append(.log(group: group, first: first, through: last))
    }

    private mutating func take(
        _ log: ExportedLog, of group: UInt64, into effects: inout Effects
    ) {
        guard phase == .copying, var part = parts[group], var record = part.record,
            let last = part.markIndex, !part.isLogDone
        else { return }
        guard !log.isReleased else {
            return end(
                isLogOnly ? .needsStates(group: group) : .tooSlow(group: group), &effects)
        }
        guard let first = log.entries.first else {
            part.emptyCount += 1
            parts[group] = part
            guard part.emptyCount < Self.emptyCountMax else {
                return end(.tooSlow(group: group), &effects)
            }
            return askForLog(of: group, into: &effects)
        }
        part.emptyCount = 0
        var entries = log.entries[...]
        if !part.isJoined {
            // Compare checksums too: a node that was rolled back may have reached the same index
            // again, in the same term.
            let isSame = record.throughSum.map { $0 == Self.fixedSum(of: first.payload) } ?? true
            guard first.term == record.throughTerm, isSame else {
                return end(.needsStates(group: group), &effects)
            }
            part.isJoined = true
            entries.removeFirst()
        } else if Term(first.term).epoch != Term(record.throughTerm).epoch {
            // Invariant 6: a backup must not span a recovery of the group, which changes the epoch.
            return end(.logChanged(group: group), &effects)
        }
        // A shard may have come and gone since the last backup. The times between would lack it.
        if isLogOnly, group == StateMachineFactory.control, entries.contains(where: Self.addsShard)
        {
            return end(.otherShards, &effects)
        }
        if let newest = entries.last {
            let blob = encoded(
                BackupLog(group: group, first: record.through + 1, entries: Array(entries)))
            record.logs.append(self.blob(blob))
            effects.blobs.append(blob)
            let chunks = Self.chunks(in: entries, of: group)
            if !chunks.isEmpty {
                record.chunks.append(self.blob(chunks))
                effects.blobs.append(chunks)
            }
            record.through += UInt64(entries.count)
            record.throughTerm = newest.term
            record.throughSum = Self.fixedSum(of: newest.payload)
        }
        part.record = record
        part.isLogDone = record.through >= last
        parts[group] = part
        guard part.isLogDone else { return askForLog(of: group, into: &effects) }
        if part.isStateDone {
            finishIfDone(into: &effects)
        } else {
            askForPage(of: group, after: [], into: &effects)
        }
    }

    private static func addsShard(_ entry: LogEntry) -> Bool {
        guard entry.kind == .command, let command = Command(entry.payload),
            case .addShard = decoded(ControlCommand.self, command.operation)?.body
        else { return false }
        return true
    }

    private static func chunks(in entries: ArraySlice<LogEntry>, of group: UInt64) -> [UInt8] {
        entries.flatMap { entry -> [UInt8] in
            guard entry.kind == .command, let command = Command(entry.payload) else { return [] }
            return StateMachineFactory.chunks(in: command.operation, of: group)
        }
    }

    private func blob(_ bytes: [UInt8]) -> BackupBlob {
        BackupBlob(sum: Self.fixedSum(of: bytes), byteCount: UInt64(bytes.count))
    }

    private static func fixedSum(of bytes: [UInt8]) -> FixedBytes<32> {
        FixedBytes(array: Backup.sum(of: bytes))
    }

    // MARK: States

    private func askForPage(
        of group: UInt64, after key: [UInt8], into effects: inout Effects
    ) {
        guard let part = parts[group], let state = part.state else {
            preconditionFailure("an export is opened before it is read")
        }
        let next = part.blocksKnown.partitioningIndex {
            key.lexicographicallyPrecedes($0.keyLast)
        }
        // A key path to `FixedBytes.array` crashes the Swift 6.3 compiler.
        let known = part.blocksKnown[next...].prefix(Self.knownCountMax).map { $0.sum.array }
            .filter(stored.contains)
        effects.asks.append(
            .page(
                group: group,
                ExportPage(export: state.export, after: key, known: Array(known.joined()))))
    }

    private mutating func take(
        _ page: ExportedPage, of group: UInt64, into effects: inout Effects
    ) {
        guard phase == .copying, var part = parts[group], var record = part.record,
            !part.isStateDone
        else { return }
        for block in page.blocks {
            let sum = block.sum.array
            if let body = block.body {
                guard Backup.sum(of: body) == sum else {
                    return end(.damagedOnTheWay(group: group), &effects)
                }
                if stored.insert(sum).inserted { effects.blobs.append(body) }
            } else if !stored.contains(sum) {
                return end(.damagedOnTheWay(group: group), &effects)
            }
            part.blocks.append(
                BackupBlock(sum: block.sum, byteCount: block.byteCount, keyLast: block.keyLast))
            record.stateByteCount += UInt64(block.byteCount)
        }
        part.digest.add(StateDigest(page.digest))
        guard !page.isAtEnd || part.digest == StateDigest(record.state.digest) else {
            return end(.damagedState(group: group), &effects)
        }
        let keyLast = page.blocks.last?.keyLast
        while part.blocks.count >= Self.listCountMax || page.isAtEnd && !part.blocks.isEmpty {
            let list = encoded(BackupBlocks(blocks: Array(part.blocks.prefix(Self.listCountMax))))
            part.blocks.removeFirst(min(Self.listCountMax, part.blocks.count))
            record.lists.append(blob(list))
            effects.blobs.append(list)
        }
        part.record = record
        part.isStateDone = page.isAtEnd
        parts[group] = part
        if page.isAtEnd { return finishIfDone(into: &effects) }
        guard let keyLast else { return end(.damagedOnTheWay(group: group), &effects) }
        askForPage(of: group, after: keyLast, into: &effects)
    }

    // MARK: Finishing

    private mutating func finishIfDone(into effects: inout Effects) {
        guard parts.values.allSatisfy({ $0.isLogDone && $0.isStateDone }) else { return }
        phase = .over
        effects.manifest = BackupManifest(
            version: FormatVersion.current, cluster: cluster, time: cut, made: made,
            groups: groups.compactMap { parts[$0]?.record }, region: region)
        guard let (offset, count) = lastClock else { return }
        let isReset = effects.manifest?.clockOffset != offset
        effects.manifest?.clockResetCount = isReset ? (count ?? 0) + 1 : count
    }

    private mutating func end(_ failure: Failure, _ effects: inout Effects) {
        phase = .over
        effects.failure = failure
    }
}

extension Array {
    /// The first index at which `belongs` holds. It must also hold for all later elements.
    fileprivate func partitioningIndex(where belongs: (Element) -> Bool) -> Int {
        var (low, high) = (0, count)
        while low < high {
            let middle = (low + high) / 2
            if belongs(self[middle]) { high = middle } else { low = middle + 1 }
        }
        return low
    }
}
