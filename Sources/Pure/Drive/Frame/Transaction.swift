internal import KeyValue
internal import Schema

/// The rows of one drive while a command changes them, or a query reads them.
///
/// 1. The rest of the command sees its changes at once. Others see them only when all of the
///    command was accepted: a refusal at any point leaves no trace.
/// 2. The result depends on the command, its index, its time and the rows, and on nothing else.
///
/// Each feature, such as the tree or the feed, is an extension. The transaction is a class, because
/// all these extensions share it. It lives as long as its command.
final class Transaction: TypedRows {
    typealias Refusal = DriveError

    let keys: DriveKeys
    var actor: Actor { didSet { knownRights = [:] } }
    let limits: Limits
    /// The Raft group's time for this command, in nanoseconds since 1970.
    private(set) var time: UInt64
    var drive: DriveRow
    /// The id that each operation has created, if any, for references from later operations.
    var made: [UInt64?] = []
    /// The number of grants that this transaction has examined. Moving an item counts the grants on
    /// its old and new ancestors, and copying counts those on the copied items.
    var comparedGrantCount = 0
    /// The digests that this transaction has computed from manifest pages, by manifest.
    var knownDigests: [UInt64: FixedBytes<32>] = [:]
    /// Whether the limits on changed and read rows apply. Sweeps and auditors are exempt: a
    /// sweep limits its own work, and a refused one would block all later sweeps of the shard.
    var hasBudget = true
    /// The number of lookups and rows after which a query throws `wouldBlock`. Nil for a command.
    var queryWorkMax: Int?
    /// The time at which the gateway verified that the command's chunks are stored.
    var checked: UInt64?
    /// The job whose result this transaction stores.
    var finishedJob: JobLease?
    /// Whether a save is replacing an earlier one of its user, which counts for no alert.
    var isReplacingSave = false
    /// The earliest time for which this command has requested a cleanup sweep.
    var sweepWanted: UInt64?
    /// Whether this command may have ended delegated grants.
    var wantsDelegationCheck = false
    /// Whether this command has removed the last row of a deleted drive.
    var isDriveGone = false
    let ancestors: AncestorCache?
    private var driveBefore: DriveRow?
    /// The row of the drive's slot.
    private var slot: SlotRow
    /// The keys that this command has changed. Collected only while the drive's slot is moving to
    /// another shard.
    private var changedKeys: [[UInt8]] = []
    let state: any StoreReader
    private let workspace: TransactionWorkspace
    private(set) var changedRowCount = 0
    private var lookupCount = 0
    private(set) var readRowCount = 0
    /// The actor's rights from the grants on single items. The items of a page or a batch have the
    /// same ancestors, whose grants are therefore looked up once.
    var knownRights: [UInt64: ItemRights] = [:]
    /// The locks on single items, which are looked up once for the same reason.
    var knownLocks: [UInt64: [StoredLock]] = [:]

    /// States of a drive that most commands refuse.
    struct RestrictedDriveStates: OptionSet {
        let rawValue: Int
        /// The drive isn't created yet.
        static let unmade = RestrictedDriveStates(rawValue: 1)
        static let deleted = RestrictedDriveStates(rawValue: 2)
        /// This shard doesn't serve the drive's slot. Only consistency checks may open such a
        /// drive.
        static let notServed = RestrictedDriveStates(rawValue: 4)
    }

    /// Starts a transaction. Throws a refusal if the drive doesn't exist or its slot is in another
    /// shard.
    init(
        drive id: UInt64, actor: Actor, time: UInt64, _ limits: Limits, on state: any StoreReader,
        _ ancestors: AncestorCache?, even others: RestrictedDriveStates = []
    ) throws(Failure) {
        self.ancestors = ancestors
        slot =
            others.contains(.notServed)
            ? .served : try servedSlot(HashSlots.slot(of: id), in: state, ancestors)
        keys = DriveKeys(drive: id)
        self.actor = actor
        self.time = min(time, Limits.timeMax)
        self.limits = limits
        self.state = state
        workspace = ancestors?.takeWorkspace() ?? TransactionWorkspace()
        driveBefore = nil
        drive = .unmade
        if let known = ancestors?.drive(id) {
            drive = known
        } else if let drive = try row(DriveRow.self, at: keys.drive) {
            ancestors?.put(drive, id)
            self.drive = drive
        } else if !others.contains(.unmade) {
            throw refusal(.noDrive)
        }
        guard drive.deleted == nil || others.contains(.deleted) else { throw refusal(.noDrive) }
        guard !isClosedToActor else { throw refusal(.noDrive) }
        driveBefore = drive
        // Reading the drive's row doesn't count against the read budget, because the row may have
        // been cached.
        readRowCount = 0
        try noteClockReset()
    }

    /// Starts a transaction that creates the drive.
    init(
        making drive: DriveRow, drive id: UInt64, time: UInt64, _ limits: Limits,
        on state: any StoreReader, _ ancestors: AncestorCache?
    ) throws(Failure) {
        self.ancestors = ancestors
        slot = try servedSlot(HashSlots.slot(of: id), in: state, ancestors)
        keys = DriveKeys(drive: id)
        actor = Actor(user: drive.owner)
        self.time = min(time, Limits.timeMax)
        self.limits = limits
        self.drive = drive
        self.state = state
        driveBefore = nil
        workspace = ancestors?.takeWorkspace() ?? TransactionWorkspace()
    }

    deinit { ancestors?.giveBack(workspace) }

    /// Checks rights as they will be at a later time. `body` must change nothing.
    func asked<Result>(at later: UInt64, _ body: () throws(Failure) -> Result) throws(Failure)
        -> Result
    {
        let now = time
        defer { (time, knownRights) = (now, [:]) }
        (time, knownRights) = (later, [:])
        return try body()
    }

    /// Returns to the state before the first operation. Reads stay counted, so their budget also
    /// bounds the work that is repeated.
    func discardChanges() throws(Failure) {
        workspace.clear()
        if let driveBefore { drive = driveBefore }
        (made, changedKeys) = ([], [])
        (changedRowCount, comparedGrantCount) = (0, 0)
        sweepWanted = nil
        wantsDelegationCheck = false
        knownDigests = [:]
        knownLocks = [:]
        knownRights = [:]
        try noteClockReset()
    }

    /// Returns all changes, to be put into the state. The caller must release the transaction
    /// first, because it still reads the old state.
    func finish() throws(Failure) -> Changes {
        if isDriveGone {
            ancestors?.removeAll()
            try noteChanges()
            return Changes(workspace.rows, ancestors)
        }
        if drive.isCreated, drive.deleted == nil {
            if wantsDelegationCheck { try beginDelegationCheck() }
            try finishFeed()
        }
        adoptRetentionTimes()
        try updateSweepDue()
        if let driveBefore {
            try notifyOfQuota(usedBefore: driveBefore.byteCountUsed)
            try alertOfHoldBudget(since: driveBefore)
        }
        if drive != driveBefore {
            indexJobQueues(before: driveBefore?.jobQueues ?? [])
            workspace.drive = drive
            try put(drive, at: keys.drive)
        }
        try noteChanges()
        return Changes(keys.id, workspace, ancestors)
    }

    struct Changes {
        private enum Rows {
            case drive(UInt64, TransactionWorkspace)
            case slots(ChangedRows)
        }

        private let rows: Rows
        private let ancestors: AncestorCache?

        fileprivate init(
            _ drive: UInt64, _ workspace: TransactionWorkspace, _ ancestors: AncestorCache?
        ) {
            rows = .drive(drive, workspace)
            self.ancestors = ancestors
        }

        /// Wraps the changed rows of a slot command. Applying them invalidates the whole
        /// `AncestorCache`.
        init(_ rows: ChangedRows, _ ancestors: AncestorCache?) {
            self.rows = .slots(rows)
            self.ancestors = ancestors
        }

        func add(to state: inout some StateMachineRows) throws(StoreError) {
            do throws(StoreError) {
                switch rows {
                case .drive(let drive, let workspace):
                    try workspace.rows.add(to: &state)
                    ancestors?.take(workspace, of: drive)
                case .slots(let changes): try changes.add(to: &state)
                }
            } catch {
                ancestors?.removeAll()
                throw error
            }
        }
    }

    /// Logs the key of each changed row, so that the slot move in progress copies the row again
    /// (`SlotTransaction`).
    private func noteChanges() throws(Failure) {
        guard !changedKeys.isEmpty else { return }
        let number = HashSlots.slot(of: keys.id)
        for key in Set(changedKeys).sorted(by: { $0.lexicographicallyPrecedes($1) }) {
            workspace.rows.put(DriveKeys.note(number, slot.noteNext), key)
            slot.noteNext += 1
        }
        guard slot.noteNext - slot.noteFirst <= limits.noteCountMax || !hasBudget else {
            throw refusal(.slotFrozen, value: UInt64(number))
        }
        let bytes = try encode(slot)
        ancestors?.remove(slot: number)
        changes.put(DriveKeys.slot(number), bytes)
    }

    private func noteChange(of key: [UInt8]) {
        guard slot.state == .leaving else { return }
        // The destination shard rebuilds chunk references and scheduled sweeps, so changes to those
        // rows needn't be logged.
        if key[0] == DriveKeys.space || key[0] == DriveKeys.deliverySpace {
            changedKeys.append(key)
        }
    }

    // MARK: Rows

    var changes: ChangedRows { workspace.rows }
    var coder: RowCoder { workspace.coder }

    /// Reads a frequently used row through the cache. Its table must be one that `AncestorCache`
    /// caches.
    func cachedRow<Row: Message>(
        _ type: Row.Type = Row.self, at key: [UInt8]
    ) throws(Failure) -> Row? {
        let bytes: [UInt8]?
        if let changed = workspace.rows.known(key) {
            bytes = changed
        } else if let known = ancestors?.withRow(at: key, { decoded(type, $0, at: key) }) {
            return try known.get()
        } else {
            bytes = try Failure.rethrowing { () throws(StoreError) in try state.read(key) }
            ancestors?.put(bytes, at: key)
        }
        return try bytes.map { (bytes) throws(Failure) in try decode(Row.self, bytes, at: key) }
    }

    private func decoded<Row: Message>(
        _ type: Row.Type, _ bytes: RawSpan?, at key: [UInt8]
    ) -> Result<Row?, Failure> {
        guard let bytes else { return .success(nil) }
        do throws(StoreError) {
            return .success(try coder.decode(type, bytes, at: key))
        } catch {
            return .failure(.store(error))
        }
    }

    /// Writes a row. `isNew` says that the row doesn't exist yet, which saves a read.
    func put(_ row: some Message, at key: [UInt8], isNew: Bool = false) throws(Failure) {
        try put(bytes: encode(row), at: key, isNew: isNew)
    }

    func put(bytes: [UInt8], at key: [UInt8], isNew: Bool = false) throws(Failure) {
        try countChange(at: key)
        noteChange(of: key)
        if isNew { workspace.rows.insert(key, bytes) } else { workspace.rows.put(key, bytes) }
    }

    func remove(_ key: [UInt8]) throws(Failure) {
        try countChange(at: key)
        noteChange(of: key)
        workspace.rows.remove(key)
    }

    // MARK: Items and entries

    /// Loads an item. `isOnTheWay` says that it is read as an ancestor of another item. Ancestors
    /// are read often, so they are cached in decoded form.
    func item(_ number: UInt64, isOnTheWay: Bool = false) throws(Failure) -> ItemRow? {
        if let changed = workspace.items[number] { return changed }
        if let known = ancestors?.item(number, in: keys.id) { return known }
        let item: ItemRow? = try cachedRow(at: keys.item(number))
        if isOnTheWay, let item { ancestors?.put(item, number, in: keys.id) }
        // A long query has no cache, and its items share most of their ancestors.
        if ancestors == nil, queryWorkMax != nil, workspace.items.count < 4_096 {
            workspace.items[number] = .some(item)
        }
        return item
    }

    func putItem(_ item: ItemRow, _ number: UInt64, isNew: Bool = false) throws(Failure) {
        try put(item, at: keys.item(number), isNew: isNew)
        workspace.items[number] = .some(item)
    }

    func removeItem(_ number: UInt64) throws(Failure) {
        try remove(keys.item(number))
        workspace.items[number] = .some(nil)
    }

    func entry(of number: UInt64, _ item: ItemRow) throws(Failure) -> EntryRow {
        if let changed = workspace.entries[number] {
            if let changed { return changed }
        } else if let known = ancestors?.folder(number, in: keys.id) {
            return known
        }
        let key = entryKey(of: number, item)
        guard let entry = try cachedRow(EntryRow.self, at: key), entry.item == number else {
            throw damaged("the entry of \(number)", key)
        }
        ancestors?.put(entry, in: keys.id)
        return entry
    }

    /// Whether the name is free in the folder, according to the cache. Nil if the store must be
    /// read to find out.
    func isNewName(_ name: NameKey, in folder: UInt64, at key: [UInt8]) -> Bool? {
        if let changed = workspace.rows.known(key) { return changed == nil }
        guard let ancestors, ancestors.isFree(name, in: folder, of: keys.id) else { return nil }
        return true
    }

    /// Writes an item's folder entry. `isNew` says that the folder didn't have the entry before.
    func putEntry(
        _ entry: EntryRow, _ item: ItemRow, isNew: Bool = false
    ) throws(Failure) {
        let name = nameKey(of: entry.item, item)
        try put(entry, at: keys.entry(item.parent, name), isNew: isNew)
        workspace.entries[entry.item] = .some(entry)
        if isNew { workspace.names.append((item.parent, name)) }
        if !drive.jobQueues.isEmpty { try updateJobs(of: entry, item) }
    }

    func removeEntry(_ entry: EntryRow, _ item: ItemRow) throws(Failure) {
        try remove(entryKey(of: entry.item, item))
        workspace.entries[entry.item] = .some(nil)
        if entry.kind == .folder { workspace.isPathChanged = true }
    }

    private func entryKey(of number: UInt64, _ item: ItemRow) -> [UInt8] {
        keys.entry(item.parent, nameKey(of: number, item))
    }

    // MARK: Numbers

    /// The length of the feed before this command.
    var changeCountBefore: UInt64 { driveBefore.map { $0.changeNext - $0.changeFirst } ?? 0 }

    var hasSweepBudget: Bool { changedRowCount < limits.sweptRowCount }

    private func countChange(at key: [UInt8]) throws(Failure) {
        changedRowCount += 1
        if AncestorCache.isCacheable(key) {
            workspace.cachedKeys.append(key)
            if key[DriveKeys.prefixByteCount - 1] == DriveKeys.Table.grant.rawValue {
                knownRights = [:]
            }
        } else if AncestorCache.isContent(key) {
            workspace.contentKeys.append(key)
        }
        guard changedRowCount <= limits.changedRowCountMax || !hasBudget else {
            throw refusal(.transactionTooLarge, limit: UInt64(limits.changedRowCountMax))
        }
    }

    /// Counts lookups against the command's work limit. Cached rows count too, because all replicas
    /// must refuse the same commands.
    func countLookups(_ count: Int) throws(Failure) {
        lookupCount += count
        try checkQueryWork()
        guard lookupCount <= limits.lookupCountMax || !hasBudget else {
            throw refusal(.readLimit, limit: UInt64(limits.lookupCountMax))
        }
    }

    /// Counts a row that is read without the cache.
    func countRead() throws(Failure) { try countReads(1) }

    /// Counts content or a chunk list that is read or hashed. It can cost as much as many rows.
    func countWork(onByteCount count: Int) throws(Failure) {
        try countReads(count / Limits.byteCountPerReadRow)
    }

    /// Runs reads that have a small limit of their own, and must not make a command fail.
    func withoutReadBudget<Result>(_ body: () throws(Failure) -> Result) throws(Failure) -> Result {
        let before = (hasBudget, readRowCount)
        hasBudget = false
        defer { (hasBudget, readRowCount) = before }
        return try body()
    }

    func countReads(_ count: Int) throws(Failure) {
        readRowCount += count
        try checkQueryWork()
        guard readRowCount <= limits.readRowCountMax || !hasBudget else {
            throw refusal(.readLimit, limit: UInt64(limits.readRowCountMax))
        }
    }

    var workCount: Int { lookupCount + readRowCount + 10 * changedRowCount }

    private func checkQueryWork() throws(Failure) {
        guard let queryWorkMax, lookupCount + readRowCount > queryWorkMax else { return }
        throw .store(.wouldBlock)
    }

    /// Whether enough of the read budget remains for a query to examine another item. If not, the
    /// query ends its page with a cursor. A margin is kept for the last item and for completing the
    /// answer.
    var hasPageBudget: Bool {
        readRowCount < limits.readRowCountMax / 2 && lookupCount < limits.lookupCountMax / 2
    }

    /// Allocates the next id from the drive's counter. Unlike a Raft log index, it stays unique
    /// after the drive moves to another shard.
    func takeNumber() -> UInt64 { takeUniqueNumber(from: &drive.numberNext, at: time) }
}

extension DriveRow {
    /// Whether the drive has been created, and so has an owner.
    var isCreated: Bool { owner != 0 }

    /// A placeholder for the drive's row until it is read, or if the drive has no row.
    fileprivate static let unmade = DriveRow(
        owner: 0, created: 0, numberNext: 0, changeNext: 0, changeFirst: 0, byteCountMax: 0,
        byteCountUsed: 0, byteCountReserved: 0, itemCount: 0, uploadCount: 0)
}
