import Drive
import DriveModel
import KeyValue
import RandomDraws
import Schema
import Testing

@Suite struct OutboxTests {
    static let other: UInt64 = 0x1230_0000_0000_0002
    static let ann = Principal(kind: .user, number: 20)

    /// A shard with a second user's drive, which is notified of shares.
    static func shard(_ limits: Limits = Limits()) throws -> Shard {
        var shard = try Shard(limits: limits)
        let answer = try shard.create(CreateDrive(drive: other, owner: 20, byteCountMax: 1))
        #expect(answer.refused == nil)
        return shard
    }

    static func grant(
        _ item: UInt64, _ role: AccessRole = .viewer, expires: UInt64? = nil
    ) -> DriveOperationAction {
        .grantAccess(
            GrantAccess(
                item: .item(item), principal: ann, role: role, expires: expires, tell: other))
    }

    static func revoke(_ item: UInt64) -> DriveOperationAction {
        .revokeAccess(RevokeAccess(item: .item(item), principal: ann))
    }

    @Test func `a shared item is listed for its recipient until the grant is revoked`() throws {
        var shard = try Self.shard()
        let folder = try shard.folder("folder")
        _ = try shard.done(Self.grant(folder, .editor))
        #expect(try shard.shared(with: Self.other) == [])
        try shard.carryAll()
        let items = try shard.shared(with: Self.other)
        #expect(items.map(\.item) == [folder] && items.map(\.drive) == [Shard.drive])
        #expect(items.map(\.shared.role) == [.editor] && items.map(\.shared.name) == ["folder"])
        _ = try shard.done(Self.revoke(folder))
        try shard.carryAll()
        #expect(try shard.shared(with: Self.other) == [])
        #expect(try shard.problems() == [])
    }

    @Test func `a delivery is applied once, and none is skipped`() throws {
        var shard = try Self.shard()
        let file = try shard.file("file")
        _ = try shard.done(Self.grant(file))
        _ = try shard.done(Self.revoke(file))
        let waiting = try shard.deliveries()
        #expect(waiting.map(\.sequence) == [1, 2])
        #expect(try shard.deliver(waiting[1]) == .deliveryGap)
        #expect(try shard.deliver(waiting[0]) == nil)
        #expect(try shard.deliver(waiting[1]) == nil)
        // A late duplicate must not share the item again.
        #expect(try shard.deliver(waiting[0]) == nil)
        let resumed = DeliverToDrive(
            source: Shard.drive, drive: Self.other, sequence: 1, delivery: waiting[0].row,
            series: 1, after: DeliveryPlace(series: 1, sequence: 2))
        #expect(try shard.apply(.deliver(resumed)).refused == nil)
        #expect(try shard.shared(with: Self.other) == [])
        // Only the first pending delivery can be cleared.
        try shard.clear(waiting[1])
        #expect(try shard.deliveries().count == 2)
        for delivery in waiting { try shard.clear(delivery) }
        #expect(try shard.deliveries() == [])
        #expect(try shard.problems() == [])
    }

    @Test func `a permanently deleted item is no longer shared`() throws {
        var shard = try Self.shard()
        let file = try shard.file("file")
        _ = try shard.done(Self.grant(file))
        try shard.carryAll()
        _ = try shard.done(.trash(TrashItem(item: .item(file))))
        _ = try shard.done(.emptyTrash(EmptyTrash()))
        try shard.sweep()
        try shard.carryAll()
        #expect(try shard.shared(with: Self.other) == [])
        #expect(try shard.problems() == [])
    }

    @Test func `deleting a drive removes everything, and notifies the recipients of its shares`()
        throws
    {
        var shard = try Self.shard()
        let folder = try shard.folder("folder")
        let inner = try shard.folder("inner", in: folder)
        for name in 1...30 as ClosedRange<UInt8> {
            let create = CreateItem(
                parent: .item(inner), name: "\(name)", kind: .file, onClash: .refuse,
                content: ContentTests.content(ContentTests.chunk(name)))
            _ = try shard.done(.create(create))
        }
        _ = try shard.done(Self.grant(folder), Self.grant(WellKnownItem.root))
        _ = try shard.done(.trash(TrashItem(item: .item(try shard.file("trashed")))))
        let begin = BeginUpload(byteCount: 100, item: .item(WellKnownItem.root))
        let upload = try #require(try shard.done(.beginUpload(begin)).upload)
        let pages = AddChunks(upload: upload, page: 0, chunks: ContentTests.chunk(99))
        _ = try shard.done(.addChunks(pages))
        try shard.carryAll()
        #expect(try shard.shared(with: Self.other).count == 2)

        let delete = DriveCommandBody.deleteDrive(DeleteDrive(drive: Shard.drive))
        for _ in 0..<2 { #expect(try shard.apply(delete).refused == nil) }
        guard case .refused(let error) = try shard.ask(.stat(StatQuery())) else {
            Issue.record("the query was not refused")
            return
        }
        #expect(error.code == .noDrive)
        try shard.sweep()
        try shard.carryAll()
        shard.time += 2 * Shard.second
        try shard.sweep()
        #expect(try shard.shared(with: Self.other) == [])
        #expect(
            try shard.areReferenced([1, 30, 99].map(ContentTests.id)) == [false, false, false])
        let keys = DriveKeys(drive: Shard.drive)
        #expect(try shard.rows.read(keys.drive) == nil)
        var count = 0
        try shard.rows.scan(keys.all) { _, _ in
            count += 1
            return true
        }
        #expect(count == 0)
        #expect(try shard.due() == nil)
    }

    @Test func `denials and expired shares are not listed`() throws {
        var shard = try Self.shard()
        let file = try shard.file("file")
        let end = shard.time + 100 * Shard.second
        _ = try shard.done(Self.grant(file, .viewer, expires: end))
        try shard.carryAll()
        #expect(try shard.shared(with: Self.other).count == 1)
        shard.time = end
        #expect(try shard.shared(with: Self.other) == [])
        _ = try shard.done(Self.grant(file, .denied))
        try shard.carryAll()
        #expect(try shard.shared(with: Self.other) == [])
        #expect(try shard.problems() == [])
    }

    @Test func `a drive that is created late lists earlier shares, and accepts later ones`() throws
    {
        var shard = try Shard()
        let files = try (0..<3).map { try shard.file("file \($0)") }
        for file in files { _ = try shard.done(Self.grant(file)) }
        _ = try shard.done(Self.revoke(files[1]))
        let waiting = try shard.deliveries()
        #expect(try shard.deliver(waiting[1]) == .deliveryGap)
        try shard.carryAll()
        // This delivery is a late duplicate.
        #expect(try shard.deliver(waiting[1]) == nil)
        #expect(try shard.shared(with: Self.other).map(\.item) == [files[0], files[2]])
        #expect(try shard.problems() == [])

        _ = try shard.create(CreateDrive(drive: Self.other, owner: 20, byteCountMax: 1))
        #expect(try shard.shared(with: Self.other).map(\.item) == [files[0], files[2]])
        _ = try shard.done(Self.revoke(files[0]))
        _ = try shard.done(Self.grant(files[1]))
        try shard.carryAll()
        #expect(try shard.shared(with: Self.other).map(\.item) == [files[1], files[2]])
        #expect(try shard.problems() == [])
    }

    @Test func `group members list the group's shares in a drive that is never created`() throws {
        var shard = try Shard()
        let file = try shard.file("file")
        let grant = GrantAccess(
            item: .item(file), principal: AccessTests.team, role: .viewer, tell: Self.other)
        _ = try shard.done(.grantAccess(grant))
        try shard.carryAll()
        #expect(try shard.shared(with: Self.other, as: AccessTests.asAnn).map(\.item) == [file])
        #expect(try shard.shared(with: Self.other, as: Actor(user: 21)) == [])
        _ = try shard.done(
            .revokeAccess(RevokeAccess(item: .item(file), principal: AccessTests.team)))
        try shard.carryAll()
        #expect(try shard.shared(with: Self.other, as: AccessTests.asAnn) == [])
        #expect(try shard.problems() == [])
    }

    @Test func `expired shares free space in a group's list`() throws {
        var limits = Limits()
        limits.earlyCountMax = 1
        var shard = try Shard(limits: limits)
        for (name, seconds) in [("brief", 10), ("late", 10), ("later", 1_000)] as [(String, UInt64)]
        {
            let grant = GrantAccess(
                item: .item(try shard.file(name)), principal: AccessTests.team, role: .viewer,
                expires: shard.time + seconds * Shard.second, tell: Self.other)
            _ = try shard.done(.grantAccess(grant))
            try shard.carryAll()
            if name == "late" { shard.time += 20 * Shard.second }
        }
        let items = try shard.shared(with: Self.other, as: AccessTests.asAnn)
        #expect(items.map(\.shared.name) == ["later"])
        #expect(try shard.problems() == [])
    }

    @Test func `an expired grant is revoked to free space for another`() throws {
        var limits = Limits()
        limits.grantCountMax = 1
        var shard = try Self.shard(limits)
        let file = try shard.file("file")
        let end = shard.time + 100 * Shard.second
        _ = try shard.done(Self.grant(file, expires: end))
        let next = DriveOperationAction.grantAccess(
            GrantAccess(item: .item(file), principal: AccessTests.team, role: .viewer))
        #expect(try shard.refused(next) == .tooManyGrants)
        shard.time = end
        _ = try shard.done(next)
        #expect(try shard.refused(Self.grant(file)) == .tooManyGrants)
        #expect(try shard.row()?.grantCount == 1)
        #expect(try shard.deliveries().map { $0.row.shared == nil } == [false, true])
        try shard.carryAll()
        #expect(try shard.problems() == [])
    }

    @Test func `earlier shares with another account are not listed`() throws {
        var shard = try Shard()
        _ = try shard.done(Self.grant(shard.file("file")))
        try shard.carryAll()
        _ = try shard.create(CreateDrive(drive: Self.other, owner: 21, byteCountMax: 1))
        #expect(try shard.shared(with: Self.other, as: Actor(user: 21)) == [])
        #expect(try shard.problems() == [])
    }

    @Test func `a drive that isn't created yet keeps a limited number of deliveries`() throws {
        var limits = Limits()
        limits.earlyCountMax = 2
        var shard = try Shard(limits: limits)
        let files = try (0..<3).map { try shard.file("file \($0)") }
        for file in files { _ = try shard.done(Self.grant(file)) }
        try shard.carryAll()
        _ = try shard.done(Self.grant(files[1], .editor))
        _ = try shard.done(Self.revoke(files[0]))
        _ = try shard.done(Self.revoke(files[2]))
        try shard.carryAll()
        _ = try shard.create(CreateDrive(drive: Self.other, owner: 20, byteCountMax: 1))
        let items = try shard.shared(with: Self.other)
        #expect(items.map(\.item) == [files[1]] && items.map(\.shared.role) == [.editor])
        #expect(try shard.problems() == [])
    }

    @Test func `a full outbox blocks grants, but never revocations`() throws {
        var limits = Limits()
        limits.deliveryCountMax = 1
        var shard = try Self.shard(limits)
        let (first, second) = (try shard.file("a"), try shard.file("b"))
        _ = try shard.done(Self.grant(first))
        #expect(try shard.refused(Self.grant(second)) == .outboxFull)
        _ = try shard.done(Self.revoke(first))
        try shard.carryAll()
        _ = try shard.done(Self.grant(second))
        #expect(try shard.problems() == [])
    }

    @Test func `deliveries from a rolled-back source are still accepted`() throws {
        var (source, target) = (try Self.shard(), try Self.shard())
        let files = try (0..<4).map { try source.file("file \($0)") }
        _ = try source.done(Self.grant(files[0]))
        try source.carryAll(to: &target, in: 1)
        let before = source
        _ = try source.done(Self.grant(files[1]))
        _ = try source.done(Self.grant(files[2]))
        try source.carryAll(to: &target, in: 1)

        try source.goBack(to: before)
        _ = try source.done(Self.grant(files[3]))
        try source.carryAll(to: &target, in: 2)
        // The list includes the share that the source lost, until it is granted and revoked again.
        #expect(try target.shared(with: Self.other).map(\.item) == files)
        _ = try source.done(Self.grant(files[1]))
        _ = try source.done(Self.revoke(files[1]))
        try source.carryAll(to: &target, in: 2)
        #expect(try target.shared(with: Self.other).map(\.item) == [files[0], files[2], files[3]])
        #expect(try source.problems() == [])
        #expect(try target.problems() == [])
    }

    @Test func `a rolled-back target accepts the following deliveries`() throws {
        var (source, target) = (try Self.shard(), try Self.shard())
        let files = try (0..<4).map { try source.file("file \($0)") }
        _ = try source.done(Self.grant(files[0]))
        try source.carryAll(to: &target, in: 1)
        let before = target
        _ = try source.done(Self.grant(files[1]))
        _ = try source.done(Self.grant(files[2]))
        try source.carryAll(to: &target, in: 1)

        try target.goBack(to: before)
        _ = try source.done(Self.grant(files[3]))
        try source.carryAll(to: &target, in: 1)
        #expect(try target.shared(with: Self.other).map(\.item) == [files[0], files[3]])
        _ = try source.done(Self.grant(files[1]))
        try source.carryAll(to: &target, in: 1)
        #expect(
            try target.shared(with: Self.other).map(\.item) == [files[0], files[1], files[3]])
        #expect(try source.problems() == [])
        #expect(try target.problems() == [])
    }

    @Test func `a delivery that follows an outdated position changes nothing`() throws {
        var shard = try Self.shard()
        let file = try shard.file("file")
        _ = try shard.done(Self.grant(file))
        _ = try shard.done(Self.revoke(file))
        let waiting = try shard.deliveries()
        #expect(try shard.deliver(waiting[0], in: 1) == nil)
        let refused = try shard.refusal(of: waiting[0], in: 2)
        #expect(refused?.code == .deliveryGap && refused?.value == 1 && refused?.limit == 1)
        let place = DeliveryPlace(series: 1, sequence: 1)
        for delivery in waiting { #expect(try shard.deliver(delivery, in: 2, after: place) == nil) }
        let before = try shard.rows.pairs()
        // A duplicate of the first delivery, from either series, must not share the item again.
        #expect(try shard.deliver(waiting[0], in: 1) == .deliveryGap)
        #expect(try shard.deliver(waiting[0], in: 2, after: place) == nil)
        let isUnchanged = try shard.rows.pairs() == before
        #expect(isUnchanged)
        #expect(try shard.shared(with: Self.other) == [])
    }

    /// The courier loses its state, repeats deliveries, and runs at random times.
    @Test(arguments: 0..<20 as Range<UInt64>)
    func `the other drive eventually lists the items shared with it`(_ seed: UInt64) throws {
        var draws = SeededRandom(seed: seed)
        var shard = try Self.shard()
        let items = try (0..<5).map { try shard.file("file \($0)") }
        var shared: Set<UInt64> = []
        var seen: [Delivery] = []
        for _ in 0..<100 {
            let item = draws.pick(items)
            switch draws.below(6) {
            case 0..<2:
                _ = try shard.done(Self.grant(item, draws.pick([.viewer, .editor])))
                shared.insert(item)
            case 2 where shared.contains(item):
                _ = try shard.done(Self.revoke(item))
                shared.remove(item)
            case 3:
                seen += try shard.deliveries().prefix(3)
            case 4 where !seen.isEmpty:
                _ = try shard.deliver(draws.pick(seen))
            default:
                guard let first = try shard.deliveries().first else { continue }
                #expect(try shard.deliver(first) == nil)
                if draws.chance(50) { try shard.clear(first) }
            }
        }
        try shard.carryAll()
        let listed = Set(try shard.shared(with: Self.other).map(\.item))
        #expect(listed == shared, "seed \(seed)")
        #expect(try shard.problems() == [], "seed \(seed)")
    }
}

extension Shard {
    func deliveries() throws -> [Delivery] {
        let query = DeliveriesQuery(countMax: 1_000)
        guard
            case .deliveries(let answer) = try machine.answer(
                ShardQuery(question: .deliveries(query)), from: rows)
        else { return [] }
        return answer.deliveries
    }

    mutating func deliver(
        _ delivery: Delivery, in series: UInt64 = 1, after place: DeliveryPlace? = nil
    ) throws -> DriveErrorCode? {
        try refusal(of: delivery, in: series, after: place)?.code
    }

    mutating func refusal(
        of delivery: Delivery, in series: UInt64, after place: DeliveryPlace? = nil
    ) throws -> DriveError? {
        try apply(
            .deliver(
                DeliverToDrive(
                    source: delivery.source, drive: delivery.target, sequence: delivery.sequence,
                    delivery: delivery.row, series: series, after: place))
        ).refused
    }

    mutating func clear(_ delivery: Delivery) throws {
        let refused = try apply(
            .clear(
                ClearDelivery(
                    drive: delivery.source, target: delivery.target, sequence: delivery.sequence))
        ).refused
        #expect(refused == nil)
    }

    /// Delivers until the outbox is empty, as a leader does.
    mutating func carryAll() throws {
        while let delivery = try deliveries().first {
            #expect(try deliver(delivery) == nil)
            try clear(delivery)
        }
    }

    /// Delivers to another shard, which reports its last accepted sequence if there is a gap.
    mutating func carryAll(to target: inout Shard, in series: UInt64) throws {
        while let delivery = try deliveries().first {
            if let refused = try target.refusal(of: delivery, in: series) {
                let place = DeliveryPlace(
                    series: refused.value ?? 0, sequence: refused.limit ?? 0)
                #expect(refused.code == .deliveryGap)
                #expect(try target.deliver(delivery, in: series, after: place) == nil)
            }
            try clear(delivery)
        }
    }

    /// Rolls the shard back, as a recovery from an outdated member does.
    mutating func goBack(to before: Shard) throws {
        let time = time
        self = before
        self.time = time
        try move(to: MemoryStore(on: InMemoryDisk()))
    }

    func shared(
        with drive: UInt64, as actor: Actor = Actor(user: 20)
    ) throws -> [SharedItem] {
        let query = DriveQuery(
            drive: drive, actor: actor, time: time,
            question: .shared(SharedQuery(countMax: 1_000)))
        guard
            case .drive(let answer) = try machine.answer(
                ShardQuery(question: .drive(query)), from: rows),
            case .shared(let shared) = answer.answer
        else { return [] }
        return shared.items
    }
}
