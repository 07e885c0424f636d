import Drive
import DriveModel
import KeyValue
import Schema
import Testing

/// The conditions of commits. `ModelTests` covers their combinations.
@Suite struct CommitTests {
    private var shard: Shard
    private let top: UInt64
    private var keyCount: UInt8 = 0

    init() throws {
        var limits = Limits()
        (limits.examinedChangeCountMax, limits.chargesMetadata) = (10, false)
        shard = try Shard(limits: limits, byteCountMax: 1_000)
        top = try shard.folder("top")
    }

    private func create(_ name: String, size: Int = 1, restoring: UInt64? = nil) -> CommitChange {
        CommitChange(
            action: .create, item: restoring,
            state: CommitState(parent: top, name: name, kind: .file, mode: 0o644, modified: 1),
            content: Content(source: .small(SmallContent(data: Array(repeating: 1, count: size)))))
    }

    private func trash(_ item: UInt64) throws -> CommitChange {
        CommitChange(
            action: .trash, item: item, revision: try shard.stat(item)?.info.entry.revision)
    }

    private func cursor() throws -> UInt64 { try #require(try shard.row()).changeNext - 1 }

    private mutating func send(
        _ changes: [CommitChange], since seen: UInt64 = 0, key: UInt8? = nil, first: UInt32 = 0,
        of total: UInt32? = nil
    ) throws -> DriveAnswer {
        keyCount += 1
        let id = key ?? keyCount
        let part = CommitPart(
            folder: top, sequence: seen, head: FeedPosition(sequence: seen),
            changeCount: total ?? UInt32(changes.count), first: first, changes: changes)
        return try shard.apply(
            DriveTransaction(
                drive: Shard.drive, actor: shard.actor, request: FixedBytes { _ in id },
                commit: part))
    }

    @Test mutating func `a refusal affects only the changes that are joined to it`() throws {
        var joined = create("d", size: 2_000)
        joined.isJoined = true
        let outside = try trash(shard.file("outside"))
        let answer = try send([
            create("a"), create("a"), outside, create("b", size: 2_000), create("e"),
        ])
        #expect(answer.codes == [nil, .nameTaken, .changed, .quotaExceeded, nil])
        #expect(
            try send([create("f"), create("c"), joined]).codes == [
                nil, .quotaExceeded, .quotaExceeded,
            ])
        #expect(try shard.names(in: top) == ["a", "e", "f"] && shard.problems() == [])
    }

    @Test mutating func `a closed commit keeps its outcomes and takes no more changes`() throws {
        #expect(try send([], key: 100).commitChangeCount == 0)
        #expect(try send([create("late")], key: 100).refused?.code == .commitClosed)
        let first = try send([create("a")], key: 101, of: 2)
        #expect(try send([create("a")], key: 101, of: 2) == first)
        #expect(try send([], key: 101).codes == [nil, .commitClosed])
        #expect(try send([create("b")], key: 101, first: 1, of: 2).codes == [.commitClosed])
        #expect(try shard.names(in: top) == ["a"])
    }

    @Test mutating func `only unseen items keep a folder from the trash`() throws {
        let folder = try shard.folder("folder", in: top)
        let inner = try shard.folder("inner", in: folder)
        var seen = try cursor()
        _ = try shard.file("new", in: inner)
        #expect(try send([trash(folder)], since: seen).codes == [.changedBelow])
        seen = try cursor()
        for index in 0..<20 { _ = try shard.file("elsewhere \(index)") }
        #expect(try send([trash(folder)], since: seen).codes == [nil])
    }

    @Test mutating func `an editor restores only what was deleted while it was shared`() throws {
        let (earlier, secret) = (try shard.file("earlier", in: top), try shard.file("secret"))
        let folder = try shard.folder("folder", in: top)
        let later = try shard.file("later", in: folder)
        _ = try shard.done(.trash(TrashItem(item: .item(earlier))))
        let editor = Principal(kind: .user, number: 20)
        _ = try shard.done(
            .grantAccess(GrantAccess(item: .item(top), principal: editor, role: .editor)))
        for item in [secret, folder] { _ = try shard.done(.trash(TrashItem(item: .item(item)))) }
        shard.actor = Actor(user: 20)
        let files = [earlier, secret, later]
        let answer = try send(files.map { create("\($0)", restoring: $0) })
        #expect(answer.codes == [nil, nil, nil])
        #expect(zip(files, answer.results).map { $0 == $1.item } == [false, false, true])
    }
}

extension DriveAnswer {
    fileprivate var codes: [DriveErrorCode?] { results.map { $0.refused?.code } }
}
