import DriveModel
import KeyValue
import Schema
import Testing

@testable import Drive

@Suite struct RetentionTests {
    private static let rewindTime = 1_000 * Shard.second
    private static let auditor = Actor(user: 99, isAuditor: true)
    private var shard: Shard

    /// The budgets are so low that every deletion takes several sweeps.
    init() throws {
        var limits = Limits()
        (limits.sweptItemCount, limits.sweptFileCount, limits.auditCountMax) = (2, 2, 6)
        limits.metadataGraceMax = 0
        shard = try Shard(limits: limits, byteCountMax: 100_000)
        try set { $0.time = Self.rewindTime }
    }

    private mutating func set(_ fill: (inout SetRetention) -> Void) throws {
        var set = SetRetention(drive: Shard.drive)
        fill(&set)
        #expect(try shard.apply(.setRetention(set)).refused == nil)
        try shard.sweep()
    }

    private mutating func hold(_ isOnHold: Bool, changed: UInt64) throws {
        try set { $0.hold = DriveHold(isOnHold: isOnHold, changed: changed) }
    }

    /// Saves one version for each chunk.
    private mutating func upload(
        _ name: String, _ chunks: UInt8..., in folder: UInt64 = WellKnownItem.root,
        byteCount: Int = 100
    ) throws -> UInt64 {
        var file: UInt64 = 0
        for chunk in chunks {
            let content = ContentTests.content(ContentTests.chunk(chunk, byteCount: byteCount))
            let write = WriteFile(item: .item(folder), name: name, content: content)
            file = try shard.done(.write(write)).item ?? 0
        }
        return file
    }

    private mutating func delete(_ item: UInt64, sweeps: Bool = true) throws {
        _ = try shard.done(
            .trash(TrashItem(item: .item(item))), .deleteItem(DeleteItem(item: .item(item))))
        if sweeps { try shard.sweep() }
    }

    private mutating func wait(_ duration: UInt64) throws {
        shard.time += duration
        try shard.sweep()
    }

    /// The chunks that garbage collection has to leave.
    private func stored() throws -> [UInt8] {
        #expect(try shard.problems() == [])
        let all = Array(1...9 as ClosedRange<UInt8>)
        let ids = all.map { Array(ContentTests.chunk($0).prefix(32)) }
        return try zip(all, shard.areReferenced(ids)).filter(\.1).map(\.0)
    }

    private func alertCount() throws -> Int {
        guard
            case .notices(let found) = try shard.ask(.notices(NoticesQuery(after: 0, countMax: 99)))
        else { return -1 }
        return found.notices.count { $0.row.alert?.kind == .hiddenDataDropped }
    }

    private func ask(_ question: DriveQueryQuestion, as actor: Actor) throws
        -> DriveQueryAnswerAnswer
    {
        var copy = shard
        copy.actor = actor
        return try copy.ask(question)
    }

    private func records(_ kind: RecordKind, as actor: Actor = auditor) throws -> [RecordInfo]? {
        let answer = try ask(.records(RecordsQuery(kind: kind, countMax: 100)), as: actor)
        return if case .records(let page) = answer { page.records } else { nil }
    }

    private func canRead(_ file: UInt64, as actor: Actor = auditor) throws -> Bool {
        let answer = try ask(.manifest(ManifestQuery(item: file, version: 1, page: 0)), as: actor)
        return if case .manifest = answer { true } else { false }
    }

    /// Revives an item as a rewind does, with one step in each command.
    private mutating func revive(_ item: UInt64, stepCountMax: Int = 1_000) throws
        -> Transaction.Revival
    {
        func step() throws -> (Transaction.Revival, Transaction.Changes) {
            let transaction = try Transaction(
                drive: Shard.drive, actor: shard.actor, time: shard.time, shard.machine.limits,
                on: shard.rows, nil)
            return (try transaction.revive(item), try transaction.finish())
        }
        for count in 1...stepCountMax {
            let (outcome, changes) = try step()
            try changes.add(to: &shard.rows)
            try #require(try shard.problems() == [])
            guard outcome != .pending || count == stepCountMax else { continue }
            try shard.move(to: MemoryStore(on: InMemoryDisk()))
            return outcome
        }
        return .pending
    }

    @Test mutating func `a hold alerts administrators, then stops writes, and drops nothing`()
        throws
    {
        var limits = shard.machine.limits
        limits.heldByteCountMin = 0
        shard.machine = Drive(limits: limits)
        try hold(true, changed: 1)
        let last = try upload("last", 9)
        for chunk in UInt8(1)...5 {
            let isRaised = try shard.row()?.jobQueues.contains { $0.kind == .alert && $0.count > 0 }
            #expect(isRaised == (chunk > 3))
            try delete(upload("a", chunk, byteCount: 85_000))
        }
        #expect(try shard.row()?.noticeNext == nil)
        #expect(try shard.refused(.make("b")) == .tooManyAbandoned)
        let content = ContentTests.content(ContentTests.chunk(6, byteCount: 100))
        let write = WriteFile(item: .item(WellKnownItem.root), name: "last", content: content)
        #expect(try shard.refused(.write(write)) == .tooManyAbandoned)
        try delete(last)
        #expect(try stored() == [1, 2, 3, 4, 5, 9])
        _ = try shard.apply(.setQuota(SetQuota(drive: Shard.drive, byteCountMax: 200_000)))
        _ = try upload("b", 6)
    }

    // MARK: Retention

    @Test mutating func `deleted data is hidden, costs no quota, and expires on time`() throws {
        let file = try upload("a", 1, 2, 3)
        _ = try shard.done(.deleteVersion(DeleteVersion(item: .item(file), version: 1)))
        try delete(file)
        #expect(try shard.stat(file) == nil)
        #expect(try shard.row().map { $0.byteCountUsed + $0.byteCountOfMetadata } == 0)
        try wait(Self.rewindTime - Shard.second - 1)
        #expect(try stored() == [1, 2, 3])
        try wait(1)
        #expect(try stored() == [2, 3])
        try wait(Shard.second)
        #expect(try stored() == [])
        #expect(try alertCount() == 0)
        #expect(try shard.row()?.retention?.lost == nil)
        #expect(try revive(file) == .lost)
    }

    @Test mutating func `beyond the quota the oldest data goes, with an alert`() throws {
        for chunk in 1...2 as ClosedRange<UInt8> {
            try delete(upload("a", chunk, byteCount: 40_000))
        }
        #expect(try alertCount() == 0)
        try delete(upload("a", 3, byteCount: 40_000))
        #expect(try stored() == [2, 3])
        #expect(try alertCount() == 1)
        #expect(try shard.row()?.retention?.lost != nil)
        #expect(try shard.row()?.abandonedByOwner?.byteCount == 40_000)
    }

    @Test mutating func `bytes that a later version still has don't count as retained`() throws {
        let file = try upload("a", 1, 1, byteCount: 40_000)
        _ = try shard.done(.deleteVersion(DeleteVersion(item: .item(file), version: 1)))
        #expect(try shard.row()?.retention?.byteCount == MetadataFee.version(chunkCount: 1))
        #expect(try stored() == [1])
    }

    @Test(arguments: [true, false])
    mutating func `a purge or a full disk drops only earlier deletions`(isPurge: Bool) throws {
        try delete(upload("a", 1), sweeps: false)
        let cut = shard.time
        try delete(upload("b", 2), sweeps: false)
        try set { if isPurge { $0.purged = cut } else { $0.evicted = cut } }
        #expect(try stored() == [2])
        #expect(try alertCount() == (isPurge ? 0 : 1))
    }

    @Test mutating func `a deleted drive retains nothing`() throws {
        try delete(upload("a", 1, 2, 3, 4, 5, 6, 7, 8))
        _ = try upload("b", 9)
        _ = try shard.apply(.deleteDrive(DeleteDrive(drive: Shard.drive)))
        try shard.sweep()
        #expect(try stored() == [])
        #expect(try shard.rows.pairs(in: DriveKeys(drive: Shard.drive).all) == [])
    }

    @Test mutating func `a backup finds the chunks of retained rows that move`() throws {
        try delete(upload("a", 1))
        let rows = try shard.rows.pairs().map { SlotPair(key: $0.key, value: $0.value) }
        let piece = ImportRows(slot: 0, move: 1, from: .start, to: .start, rows: rows)
        let command = try DriveCommand(body: .importRows(piece)).encoded()
        #expect(Drive.chunks(in: command[...]) == Array(ContentTests.chunk(1).prefix(32)))
    }

    // MARK: Revival

    @Test(arguments: [true, false])
    mutating func `a revived folder has its versions, comments and denials`(isSwept: Bool) throws {
        let outer = try shard.folder("outer")
        let folder = try shard.folder("folder", in: outer)
        let file = try upload("a", 1, 2, 3, 4, in: shard.folder("inner", in: folder))
        let (denied, viewer) = (Principal.user(8), Principal.user(9))
        _ = try shard.done(
            .deleteVersion(DeleteVersion(item: .item(file), version: 2)),
            .keepVersion(KeepVersion(item: .item(file), version: 1, isKept: true)),
            .putComment(PutComment(item: .item(file), text: "hello")),
            .setDetails(SetDetails(item: .item(file), tags: ["red"])),
            .grantAccess(GrantAccess(item: .item(outer), principal: denied, role: .editor)),
            .grantAccess(GrantAccess(item: .item(file), principal: denied, role: .denied)),
            .grantAccess(GrantAccess(item: .item(file), principal: viewer, role: .editor)))
        let (stat, versions) = (try shard.stat(file), try shard.versions(of: file))
        try delete(folder, sweeps: isSwept)
        guard case .indexChanges(let index) = try shard.ask(.indexChanges(IndexChangesQuery()))
        else { return #expect(Bool(false)) }
        #expect(try revive(file) == .done)
        _ = try shard.done(.restore(RestoreItem(item: .item(folder))))
        #expect(try shard.names(in: outer) == ["folder"])
        #expect(try shard.stat(file)?.info == stat?.info)
        #expect(try shard.stat(file)?.details == stat?.details)
        #expect(try shard.versions(of: file) == versions)
        for user in [8, 9] as [UInt64] { #expect(try !canRead(file, as: Actor(user: user))) }
        let follow = try shard.ask(.indexChanges(IndexChangesQuery(position: index.position)))
        if case .indexChanges = follow { Issue.record("an index would miss the revived files") }
        try wait(Self.rewindTime)
        #expect(try stored() == [1, 3, 4])
    }

    @Test mutating func `a folder that expires during its revival returns whole`() throws {
        let folder = try shard.folder("folder")
        for chunk in 1...6 as ClosedRange<UInt8> { _ = try upload("\(chunk)", chunk, in: folder) }
        try delete(folder)
        #expect(try revive(folder, stepCountMax: 1) == .pending)
        try wait(Self.rewindTime)
        #expect(try shard.names(in: folder).count == 6)
        #expect(try stored() == [1, 2, 3, 4, 5, 6])
    }

    @Test mutating func `a file whose content was dropped doesn't return`() throws {
        let folder = try shard.folder("folder")
        let first = try upload("a", 1, in: folder, byteCount: 40_000)
        _ = try upload("b", 2, in: folder, byteCount: 40_000)
        try delete(folder)
        try delete(upload("c", 3, byteCount: 40_000))
        #expect(try revive(first) == .lost)
        #expect(try revive(folder) == .done)
        #expect(try shard.names(in: folder) == ["b"])
    }

    @Test(arguments: 1...4 as ClosedRange<UInt64>)
    mutating func `everything that random users have deleted can be revived`(seed: UInt64) throws {
        shard = try Shard(limits: ModelTests.limits)
        try set { $0.time = 10 * Self.rewindTime }
        var model = Model(
            limits: ModelTests.limits, owner: Shard.owner, time: shard.time, byteCountMax: 1 << 30)
        var (workload, items) = (Workload(seed: seed), Set<UInt64>())
        for _ in 0..<300 {
            let transaction = workload.transaction(model, on: Shard.drive)
            let answer = try shard.apply(transaction)
            _ = model.apply(transaction, time: shard.time, answered: answer)
            try shard.sweep()
            model.sweep(time: shard.time)
            items.formUnion(try StoredDrive(Shard.drive, in: shard.rows).items.keys)
        }
        for child in try shard.items(
            in: WellKnownItem.root, by: .name, isDescending: false, countMax: 99)
        {
            try delete(child.entry.item, sweeps: seed % 2 == 0)
        }
        for item in items.sorted(by: >)
        where try item >= WellKnownItem.firstNumber && shard.stat(item) == nil {
            #expect(try revive(item) == .done)
        }
    }

    // MARK: Legal holds

    @Test mutating func `a hold outlasts the time, the quota, a purge and a full disk`() throws {
        try delete(upload("a", 1, byteCount: 60_000))
        try hold(true, changed: 5)
        try set { $0.time = 0 }
        try delete(upload("a", 2, byteCount: 60_000))
        try set { ($0.purged, $0.evicted) = (.max, .max) }
        try hold(false, changed: 4)
        #expect(
            try shard.apply(.deleteDrive(DeleteDrive(drive: Shard.drive))).refused?.code == .onHold)
        try wait(1_000_000 * Self.rewindTime)
        #expect(try stored() == [1, 2])
        #expect(try shard.due() == nil)
        try hold(false, changed: 6)
        #expect(try stored() == [])
        #expect(try alertCount() == 0)
    }

    @Test mutating func `a hold keeps what the quarantine deletes`() throws {
        try hold(true, changed: 1)
        let file = try upload("a", 1)
        shard.actor.ignoresScan = true
        let verdict = ScanVerdict(version: 1, scan: VersionScan(state: .infected))
        _ = try shard.done(.setScan(SetScan(item: file, verdicts: [verdict])))
        let review = ReviewVersion(action: .delete, item: file, version: 1, administrator: 1)
        _ = try shard.apply(
            .job(JobCommand(drive: Shard.drive, kind: .scan, step: .review(review))))
        try wait(2 * Self.rewindTime)
        #expect(try shard.stat(file) == nil)
        #expect(try canRead(file))
        #expect(try revive(file) == .done)
        #expect(try !canRead(file, as: Actor(user: Shard.owner)))
    }

    @Test mutating func `a hold keeps edited comments and old audit rows`() throws {
        try hold(true, changed: 1)
        let file = ItemReference.item(try upload("a", 1))
        let comment = try shard.done(.putComment(PutComment(item: file, text: "first"))).comment
        _ = try shard.done(
            .putComment(PutComment(item: file, comment: comment, text: "second")),
            .removeComment(RemoveComment(item: file, comment: comment ?? 0)))
        let texts = try records(.comment)?.map { info -> String? in
            if case .comment(let row) = info.record.row { row.text } else { nil }
        }
        #expect(texts == ["first", "second"])
        for _ in 0..<9 { try delete(shard.file("b")) }
        #expect(try records(.audit)?.count == 9)
    }

    @Test mutating func `only an auditor reads deleted data, and only during a hold`() throws {
        let (file, unswept) = (try upload("a", 1), try upload("b", 2))
        try delete(file)
        #expect(try records(.item) == nil)
        #expect(try !canRead(file) && !canRead(unswept))
        try hold(true, changed: 1)
        try delete(unswept, sweeps: false)
        #expect(try records(.item)?.filter { $0.deleted != nil }.map(\.item) == [file, unswept])
        #expect(try canRead(file) && canRead(unswept))
        #expect(try records(.item, as: Actor(user: 99)) == nil)
        #expect(try records(.item, as: shard.actor) == [])
        #expect(try !canRead(file, as: shard.actor))
        shard.actor = Self.auditor
        #expect(try shard.refused(.make("c")) == .noItem)
    }

    @Test mutating func `an erasure removes one account's addresses, after the hold`() throws {
        let folder = try shard.folder("shared")
        for (user, recipient) in [(7, 8), (8, 9), (8, 10), (7, 11), (8, 12)] as [(UInt64, UInt64)] {
            shard.actor = Actor(user: user, address: "\(user)")
            _ = try shard.done(
                .grantAccess(
                    GrantAccess(item: .item(folder), principal: .user(recipient), role: .editor)))
        }
        func addresses() throws -> [String?]? {
            try records(.audit, as: Actor(user: Shard.owner))?.map { info -> String? in
                if case .audit(let row) = info.record.row { row.address } else { nil }
            }
        }
        try hold(true, changed: 1)
        try set { $0.erased = 8 }
        #expect(try addresses() == ["7", "8", "8", "7", "8"])
        try hold(false, changed: 2)
        #expect(try addresses() == ["7", nil, nil, "7", nil])
    }
}
