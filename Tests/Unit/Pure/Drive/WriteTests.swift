import Drive
import DriveModel
import KeyValue
import Schema
import Testing

/// Conditional saves, and transactions whose operations fail independently.
@Suite struct WriteTests {
    private static let absent = FileCondition(isNegated: true, isAny: true)
    private static let present = FileCondition(isNegated: false, isAny: true)

    private static func unchanged(_ result: DriveResult) -> FileCondition {
        let tag = FileTag(
            item: result.item ?? 0, version: result.version ?? 0, saved: result.written?.saved ?? 0)
        return FileCondition(isNegated: false, isAny: false, tags: [tag])
    }

    private static func write(
        _ name: String, in folder: UInt64 = WellKnownItem.root, _ conditions: FileCondition...,
        chunk: UInt8 = 1
    ) -> DriveOperationAction {
        var content = ContentTests.content(ContentTests.chunk(chunk))
        content.checksum = FixedBytes { _ in chunk }
        return .write(
            WriteFile(item: .item(folder), name: name, content: content, conditions: conditions))
    }

    @Test func `permission bits survive saves and copies, and never include setuid`() throws {
        var shard = try Shard()
        let content = ContentTests.content(ContentTests.chunk(1))
        let write = WriteFile(
            item: .item(WellKnownItem.root), name: "a", content: content, mode: 0o6755)
        let file = ItemReference.item(try shard.done(.write(write)).item ?? 0)
        #expect(try shard.done(Self.write("a", chunk: 2)).written?.mode == 0o755)
        _ = try shard.done(
            .copy(
                CopyItem(item: file, parent: .item(WellKnownItem.root), name: "b", onClash: .refuse)
            ))
        _ = try shard.done(.setDetails(SetDetails(item: file, mode: 0o600)))
        #expect(try shard.info("a")?.entry.mode == 0o600)
        #expect(try shard.info("b")?.entry.mode == 0o755)
    }

    @Test func `a write by name replaces only the version that it expects`() throws {
        var shard = try Shard()
        #expect(try shard.refused(Self.write("a", Self.present)) == .changed)
        let first = try shard.done(Self.write("a", Self.absent))
        #expect(try shard.refused(Self.write("a", Self.absent)) == .changed)
        let second = try shard.done(Self.write("a", Self.unchanged(first), chunk: 2))
        #expect(second.item == first.item && second.written?.checksum?[0] == 2)
        #expect(try shard.refused(Self.write("a", Self.unchanged(first))) == .changed)
        _ = try shard.done(.trash(TrashItem(item: .item(second.item ?? 0))))
        #expect(try shard.refused(Self.write("a", Self.unchanged(second))) == .changed)
        for _ in 0..<2 { _ = try shard.done(Self.write("a")) }
        #expect(try shard.refused(Self.write("a", Self.unchanged(second))) == .changed)
        _ = try shard.folder("folder")
        #expect(try shard.refused(Self.write("folder")) == .nameTaken)
        #expect(try shard.problems() == [])
    }

    @Test func `an independent operation fails alone, even after it has changed rows`() throws {
        var limits = Limits()
        limits.childCountMax = 3
        var shard = try Shard(limits: limits)
        let full = try shard.folder("full")
        for name in ["x", "y", "z"] { _ = try shard.file(name, in: full) }
        let actions = [
            Self.write("a"), Self.write("a", Self.absent), Self.write("b", in: full, chunk: 2),
            Self.write("c"),
        ]
        let transaction = DriveTransaction(
            drive: Shard.drive, actor: shard.actor,
            operations: actions.map { DriveOperation(action: $0) }, request: FixedBytes { _ in 1 },
            checked: shard.time, isIndependent: true)
        let answer = try shard.apply(transaction)
        #expect(answer.results.map(\.refused?.code) == [nil, .changed, .folderFull, nil])
        #expect(try shard.row()?.byteCountUsed == 200)
        #expect(try shard.areReferenced([1, 2].map(ContentTests.id)) == [true, false])
        #expect(try shard.problems() == [])
        #expect(try shard.apply(transaction) == answer)

        var foreign = transaction
        foreign.actor = Actor(user: 99)
        let before = try shard.rows.pairs()
        #expect(try shard.apply(foreign).results.allSatisfy { $0.refused?.code == .noItem })
        let isUnchanged = try shard.rows.pairs() == before
        #expect(isUnchanged)
    }

    @Test func `independent operations stop when too much work was discarded`() throws {
        var limits = Limits()
        (limits.childCountMax, limits.changedRowCountMax) = (3, 100)
        var shard = try Shard(limits: limits)
        let full = try shard.folder("full")
        for name in ["x", "y", "z"] { _ = try shard.file(name, in: full) }
        let actions = [Self.write("a")] + Array(repeating: Self.write("b", in: full), count: 100)
        let transaction = DriveTransaction(
            drive: Shard.drive, actor: shard.actor,
            operations: actions.map { DriveOperation(action: $0) }, checked: shard.time,
            isIndependent: true)
        let codes = try shard.apply(transaction).results.map(\.refused?.code)
        #expect(codes[0] == nil && codes[1] == .folderFull)
        #expect(codes[50...].allSatisfy { $0 == .transactionTooLarge })
        #expect(try shard.problems() == [])
    }

    @Test func `a backup learns of the chunks that a write names`() {
        let transaction = DriveTransaction(
            drive: Shard.drive, actor: Actor(user: Shard.owner),
            operations: [DriveOperation(action: Self.write("a", chunk: 7))])
        let command = encoded(DriveCommand(body: .transaction(transaction)))
        #expect(Drive.chunks(in: command[...]) == ContentTests.id(7))
    }
}
