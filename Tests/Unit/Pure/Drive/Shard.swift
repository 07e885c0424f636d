import Drive
import DriveModel
import KeyValue
import Schema
import Testing

/// A shard's rows, with shorthands for commands and queries.
struct Shard {
    static let drive: UInt64 = 0x1230_0000_0000_0001
    /// The shard's initial slots: only the slot of the test's drive.
    static let slots = HashSlots.slot(of: drive)..<HashSlots.slot(of: drive) + 1
    static let owner: UInt64 = 7
    static let second: UInt64 = 1_000_000_000

    var machine: Drive
    var rows: PendingWrites
    private var ancestors = AncestorCache(byteCountMax: 352 << 10)
    var time: UInt64 = 1_000 * second
    var actor = Actor(user: owner)

    /// Creates the drive too, if its slot is among the shard's initial slots.
    init(
        limits: Limits = Limits(), byteCountMax: UInt64 = 1 << 30,
        opening slots: Range<UInt32>? = Shard.slots,
        on store: any StoreReader = MemoryStore(on: InMemoryDisk())
    ) throws {
        machine = Drive(limits: limits)
        rows = PendingWrites(on: store)
        guard let slots else { return }
        let open = OpenSlots(first: slots.lowerBound, slotCount: UInt32(slots.count))
        _ = try machine.apply(DriveCommand(body: .openSlots(open)), time: time, to: &rows)
        guard slots.contains(HashSlots.slot(of: Self.drive)) else { return }
        let create = CreateDrive(drive: Self.drive, owner: Self.owner, byteCountMax: byteCountMax)
        let answer = try machine.apply(
            DriveCommand(body: .createDrive(create)), time: time, to: &rows, ancestors)
        #expect(answer.refused == nil)
    }

    /// A drive whose quota covers only its content, so that a test can count single bytes.
    init(byteCountMax: UInt64) throws {
        var limits = Limits()
        limits.chargesMetadata = false
        try self.init(limits: limits, byteCountMax: byteCountMax)
    }

    mutating func create(_ create: CreateDrive) throws -> DriveAnswer {
        try apply(.createDrive(create))
    }

    mutating func apply(_ body: DriveCommandBody) throws -> DriveAnswer {
        try machine.apply(DriveCommand(body: body), time: time, to: &rows, ancestors)
    }

    mutating func apply(_ actions: [DriveOperationAction]) throws -> DriveAnswer {
        try apply(
            DriveTransaction(
                drive: Self.drive, actor: actor,
                operations: actions.map { DriveOperation(action: $0) }, checked: time))
    }

    mutating func apply(_ transaction: DriveTransaction) throws -> DriveAnswer {
        time += Self.second
        return try machine.apply(
            DriveCommand(body: .transaction(transaction)), time: time, to: &rows, ancestors)
    }

    /// Continues from a copy of the store.
    mutating func move(to store: any Store) throws {
        try rows.copy(to: store)
        rows = PendingWrites(on: store)
        ancestors = AncestorCache()
    }

    mutating func apply(bytes: [UInt8]) throws -> [UInt8] {
        time += Self.second
        return try machine.apply(bytes[...], time: time, to: &rows, ancestors)
    }

    /// Applies the operations, and returns the result of the last one.
    mutating func done(_ actions: DriveOperationAction...) throws -> DriveResult {
        let answer = try apply(actions)
        #expect(answer.refused == nil, "\(answer.refused?.description ?? "")")
        return try #require(answer.results.last)
    }

    /// Returns the reason for the refusal, and checks that no row changed.
    mutating func refused(_ actions: DriveOperationAction...) throws -> DriveErrorCode? {
        let before = try rows.pairs()
        let answer = try apply(actions)
        let isUnchanged = try rows.pairs() == before
        #expect(isUnchanged)
        return answer.refused?.code
    }

    mutating func folder(_ name: String, in parent: UInt64 = WellKnownItem.root) throws -> UInt64 {
        try #require(try done(.make(name, in: parent, .folder)).item)
    }

    mutating func file(_ name: String, in parent: UInt64 = WellKnownItem.root) throws -> UInt64 {
        try #require(try done(.make(name, in: parent)).item)
    }

    func ask(_ question: DriveQueryQuestion) throws -> DriveQueryAnswerAnswer {
        let query = DriveQuery(
            drive: Self.drive, actor: actor, time: time, question: question)
        switch try machine.answer(ShardQuery(question: .drive(query)), from: rows, ancestors) {
        case .drive(let answer): return answer.answer
        case .refused(let error): return .refused(error)
        case .references, .referencedChunks, .due, .deliveries, .export, .jobs, .footprint,
            .delegators:
            Issue.record("not what was asked")
            return .refused(DriveError(code: .malformed))
        }
    }

    /// The hashes of referenced chunks after `last`.
    func referencedChunks(after last: [UInt8]? = nil) throws -> [[UInt8]] {
        let query = ReferencedChunksQuery(after: last.map { last in FixedBytes { last[$0] } })
        guard
            case .referencedChunks(let answer) = try machine.answer(
                ShardQuery(question: .referencedChunks(query)), from: rows)
        else { return [] }
        return stride(from: 0, to: answer.chunks.count, by: 32)
            .map { Array(answer.chunks[$0..<($0 + 32)]) }
    }

    func due() throws -> UInt64? {
        guard
            case .due(let answer) = try machine.answer(
                ShardQuery(question: .due(DueQuery())), from: rows)
        else { return nil }
        return answer.due
    }

    /// Sweeps until nothing is due, as a leader does.
    mutating func sweep() throws {
        for _ in 0..<10_000 {
            guard let due = try due(), due <= time - machine.limits.dateContext.unprovenTime else {
                return
            }
            let command = DriveCommand(body: .sweep(SweepDrives()))
            let answer = try machine.apply(command, time: time, to: &rows, ancestors)
            #expect(answer.refused == nil)
        }
        Issue.record("sweeping does not end")
    }

    func areReferenced(_ chunks: [[UInt8]], byFiles: Bool? = nil) throws -> [Bool] {
        let query = ReferencesQuery(chunks: chunks.flatMap { $0 }, isOfFiles: byFiles)
        guard
            case .references(let answer) = try machine.answer(
                ShardQuery(question: .references(query)), from: rows)
        else { return [] }
        return answer.areReferenced.map { $0 == 1 }
    }

    func row() throws -> DriveRow? {
        guard case .driveStat(let answer) = try ask(.driveStat(DriveStatQuery())) else {
            return nil
        }
        return answer.drive
    }

    func versions(of item: UInt64, countMax: UInt32 = 1_000) throws -> [Version] {
        var versions: [Version] = []
        var before: UInt64?
        while true {
            let query = VersionsQuery(item: item, before: before, countMax: countMax)
            guard case .versions(let page) = try ask(.versions(query)) else { return versions }
            versions += page.versions
            guard page.hasMore, let last = page.versions.last else { return versions }
            before = last.number
        }
    }

    func info(_ path: String) throws -> ItemInfo? {
        guard case .stat(let answer) = try ask(.stat(StatQuery(path: path))) else { return nil }
        return answer.info
    }

    func stat(_ item: UInt64) throws -> StatAnswer? {
        guard case .stat(let answer) = try ask(.stat(StatQuery(item: item))) else { return nil }
        return answer
    }

    func names(
        in folder: UInt64 = WellKnownItem.root, by order: ListOrder = .name,
        isDescending: Bool = false, countMax: UInt32 = 1_000
    ) throws -> [String] {
        try items(in: folder, by: order, isDescending: isDescending, countMax: countMax)
            .map(\.name)
    }

    /// The items from all pages of a folder.
    func items(
        in folder: UInt64, by order: ListOrder, isDescending: Bool, countMax: UInt32
    ) throws -> [ItemInfo] {
        var items: [ItemInfo] = []
        var cursor: [UInt8]?
        repeat {
            let query = ListQuery(
                folder: folder, order: order, isDescending: isDescending, countMax: countMax,
                cursor: cursor)
            guard case .list(let page) = try ask(.list(query)) else { return items }
            items += page.items
            cursor = page.cursor
        } while cursor != nil
        return items
    }

    func changes(after: UInt64 = 0) throws -> [Change] {
        guard
            case .changes(let answer) = try ask(
                .changes(ChangesQuery(after: after, countMax: 1_000)))
        else { return [] }
        return answer.changes
    }

    func problems() throws -> [String] {
        try ConsistencyChecker.problems(in: rows, limits: machine.limits)
    }
}

extension DriveOperationAction {
    static func make(
        _ name: String, in parent: UInt64 = WellKnownItem.root, _ kind: ItemKind = .file,
        _ onClash: OnClash = .refuse
    ) -> DriveOperationAction {
        .create(CreateItem(parent: .item(parent), name: name, kind: kind, onClash: onClash))
    }

    static func rename(
        _ item: UInt64, _ name: String, _ onClash: OnClash = .refuse
    ) -> DriveOperationAction {
        .move(MoveItem(item: .item(item), name: name, onClash: onClash))
    }

    static func move(
        _ item: UInt64, to parent: UInt64, _ onClash: OnClash = .refuse
    ) -> DriveOperationAction {
        .move(MoveItem(item: .item(item), parent: .item(parent), onClash: onClash))
    }

    static func copy(
        _ item: UInt64, to parent: UInt64, _ name: String? = nil, _ onClash: OnClash = .refuse
    ) -> DriveOperationAction {
        .copy(
            CopyItem(item: .item(item), parent: .item(parent), name: name, onClash: onClash))
    }
}

extension Shard {
    /// The results from all pages.
    func found(_ query: SearchQuery) throws -> [ItemInfo] {
        var (query, items) = (query, [] as [ItemInfo])
        repeat {
            guard case .found(let page) = try ask(.search(query)) else { return items }
            items += page.items
            query.cursor = page.cursor
        } while query.cursor != nil
        return items
    }

    /// The changes from all pages; nil if the actor may not read the feed.
    func allChanges(after first: UInt64, countMax: UInt32) throws -> [Change]? {
        var (after, changes) = (first, [] as [Change])
        while true {
            guard
                case .changes(let page) = try ask(
                    .changes(ChangesQuery(after: after, countMax: countMax)))
            else { return nil }
            changes += page.changes
            after = page.sequenceSeen
            guard after < page.sequenceLast else { return changes }
        }
    }
}
