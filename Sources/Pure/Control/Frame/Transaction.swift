internal import KeyValue
internal import Schema

/// The control group's rows while a command changes them, or a query reads them.
///
/// 1. The rest of the command sees its changes at once. Others see them only when all of the
///    command was accepted: a refusal at any point leaves no trace.
/// 2. The result depends on the command, its time and the rows, and on nothing else.
/// 3. A command that changes user-managed state is recorded in the audit trail, once. The sequence
///    of that record is the revision of every row that the command has put.
///
/// Each feature, such as nodes, shards or accounts, is an extension. The transaction is a class,
/// because all these extensions share it. It lives as long as its command.
final class Transaction: TypedRows {
    typealias Refusal = ControlError

    let actor: UInt64
    let limits: ControlLimits
    /// The Raft group's time for this command, in nanoseconds since 1970.
    let time: UInt64
    var cluster: ClusterRow
    let origin: String?
    var isSelfService = false
    /// Whether the command has removed an account's token.
    var endsToken = false
    /// The region whose placement and backups the command concerns; see `inRegion`.
    var region: UInt32?
    private var clusterBefore: ClusterRow?
    private var isRecorded = false
    private var revisionOfPart: UInt64?
    let state: any StoreReader
    let changes = ChangedRows()
    let coder = RowCoder()
    /// Whether the limit on read rows applies. Only auditors and restores are exempt.
    var hasBudget = true
    private var readRowCount = 0

    /// Starts a transaction. Throws a refusal if the cluster hasn't been created yet.
    init(
        actor: UInt64, origin: String? = nil, time: UInt64, _ limits: ControlLimits,
        on state: any StoreReader
    ) throws(Failure) {
        self.actor = actor
        self.origin = origin
        self.time = min(time, ControlLimits.timeMax)
        self.limits = limits
        self.state = state
        clusterBefore = nil
        cluster = .missing
        guard let cluster = try row(ClusterRow.self, at: ControlKeys.cluster) else {
            throw refusal(.noCluster)
        }
        self.cluster = cluster
        clusterBefore = cluster
        guard limits.dateContext.offset > cluster.clockResets.offset else { return }
        hasBudget = false
        try noteClockReset()
        (hasBudget, readRowCount) = (true, 0)
    }

    /// Starts the transaction that creates the cluster.
    init(
        making cluster: FixedBytes<16>, version: UInt32, origin: String?, time: UInt64,
        _ limits: ControlLimits, on state: any StoreReader
    ) throws(Failure) {
        actor = 0
        self.origin = origin
        self.time = min(time, ControlLimits.timeMax)
        self.limits = limits
        self.state = state
        clusterBefore = nil
        self.cluster = .missing
        guard try bytes(at: ControlKeys.cluster) == nil else { throw refusal(.clusterExists) }
        self.cluster.cluster = cluster
        self.cluster.created = time
        self.cluster.formatVersion = version
    }

    /// Returns all changed rows, for the caller to write to the state.
    func finish() throws(Failure) -> ChangedRows {
        if cluster != clusterBefore { try put(cluster, at: ControlKeys.cluster) }
        return changes
    }

    // MARK: Changes

    /// The revision of every row that the command writes.
    var revision: UInt64 { revisionOfPart ?? clusterBefore?.changeNext ?? 1 }

    /// Begins the next part of a compound command. Each part gets its own audit record and
    /// revision.
    func beginPart() {
        isRecorded = false
        revisionOfPart = cluster.changeNext
    }

    /// Records the command in the audit trail (invariant 3). Returns the answer that most commands
    /// give.
    func record(
        _ kind: AuditKind, _ subject: UInt64? = nil, name: String? = nil, value: UInt64? = nil
    ) throws(Failure) -> ControlAnswer {
        precondition(!isRecorded, "a command is recorded once")
        isRecorded = true
        try put(
            AuditRow(
                kind: kind, time: time, actor: actor, origin: origin, subject: subject, name: name,
                value: value),
            at: ControlKeys.audit(cluster.changeNext))
        if isSelfService {
            put(bytes: [], at: ControlKeys.selfService(cluster.changeNext))
            cluster.selfServiceCount = (cluster.selfServiceCount ?? 0) + 1
        }
        cluster.changeNext += 1
        try noteAccessChange(kind)
        // Remove more rows than are added, so that the trail shrinks after its limit was lowered.
        try trimTrail(countMax: 2)
        return ControlAnswer(number: subject, revision: revision)
    }

    func check(
        _ expected: UInt64?, against found: UInt64, _ subject: UInt64? = nil, name: String? = nil
    ) throws(Failure) {
        guard let expected, expected != found else { return }
        throw refusal(.changed, subject, value: found, limit: expected, name: name)
    }

    // MARK: Rows

    func countRead() throws(Failure) {
        readRowCount += 1
        guard readRowCount <= limits.readRowCountMax || !hasBudget else {
            throw refusal(.readLimit, limit: UInt64(limits.readRowCountMax))
        }
    }

    func put(_ row: some Message, at key: [UInt8]) throws(Failure) {
        changes.put(key, try encode(row))
    }

    func put(bytes: [UInt8], at key: [UInt8]) {
        changes.put(key, bytes)
    }

    func remove(_ key: [UInt8]) {
        changes.remove(key)
    }

    /// Replaces an object's old index rows with its new ones.
    func replace(_ before: [Pair], with after: [Pair]) {
        for pair in before where !after.contains(where: { $0.key == pair.key }) {
            changes.remove(pair.key)
        }
        for pair in after where !before.contains(pair) { changes.put(pair.key, pair.value) }
    }

    /// The number that an index row points to.
    func number(at key: [UInt8]) throws(Failure) -> UInt64? {
        guard let bytes = try bytes(at: key) else { return nil }
        var reader = KeyReader(bytes[...])
        guard let number = reader.fixed(), reader.isAtEnd else { throw damaged("a number", key) }
        return number
    }
}

extension ClusterRow {
    /// A placeholder for the cluster row until it is read or created. The first shard is the
    /// control group, number 0.
    fileprivate static let missing = ClusterRow(
        cluster: FixedBytes { _ in 0 }, created: 0, formatVersion: 0, changeNext: 1,
        changeFirst: 1, nodeNext: 1, tokenNext: 1, shardNext: 0, moveNext: 1, accountNext: 1,
        groupNext: 1, nodeCount: 0, tokenCount: 0, zoneCount: 0, shardCount: 0, accountCount: 0,
        groupCount: 0, domainCount: 0, administratorCount: 0, moveActiveCount: 0, slotEpoch: 1,
        slotEpochFirst: 2, placementEpoch: 0)
}
