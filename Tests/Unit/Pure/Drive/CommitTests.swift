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

    init() throws { try self.init(Limits(), byteCountMax: 1_000) }

    private init(_ limits: Limits, byteCountMax: UInt64) throws {
        var limits = limits
        (limits.examinedChangeCountMax, limits.chargesMetadata) = (10, false)
        shard = try Shard(limits: limits, byteCountMax: byteCountMax)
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
        of total: UInt32? = nil, reservation: UInt64? = nil, in root: UInt64? = nil,
        rights: UInt64? = nil
    ) throws -> DriveAnswer {
        keyCount += 1
        let id = key ?? keyCount
        let part = CommitPart(
            folder: root ?? top, sequence: seen, head: FeedPosition(sequence: seen),
            changeCount: total ?? UInt32(changes.count), first: first, changes: changes,
            reservation: reservation, rights: rights)
        return try shard.apply(
            DriveTransaction(
                drive: Shard.drive, actor: shard.actor, request: FixedBytes { _ in id },
                checked: shard.time, commit: part))
    }

    @Test func `a backup learns which chunks a commit lists`() throws {
        var change = create("a")
        change.content?.source = .inlineChunks(ShortContent(chunks: ContentTests.chunk(7)))
        let part = CommitPart(
            folder: top, sequence: 0, head: FeedPosition(sequence: 0), changeCount: 1, first: 0,
            changes: [change])
        let commit = DriveTransaction(drive: Shard.drive, actor: shard.actor, commit: part)
        let command = try DriveCommand(body: .transaction(commit)).encoded()
        #expect(Drive.chunks(in: command[...]) == ContentTests.id(7))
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

    @Test mutating func `the chunks of later parts stay reserved until they arrive`() throws {
        var changes = [create("a"), create("b")]
        changes[0].content = ContentTests.content(ContentTests.chunk(7))
        changes[1].content = ContentTests.content(ContentTests.chunk(8))
        let size: UInt64 = 100
        let begin = BeginUpload(byteCount: 2 * size, item: .item(top), byteCountStored: 2 * size)
        let upload = try shard.done(.beginUpload(begin)).upload
        #expect(try send([changes[0]], key: 100, of: 2, reservation: upload).codes == [nil])
        #expect(try shard.row()?.byteCountReserved == size && shard.problems() == [])
        let last = try send([changes[1]], key: 100, first: 1, of: 2, reservation: upload)
        #expect(try last.codes == [nil] && shard.row()?.byteCountReserved == 0)
        #expect(try shard.row()?.abandonedByOwner == nil && shard.problems() == [])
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

    @Test(arguments: ["moved in", "renamed", "saved", "given a mode", "restored"])
    mutating func `every unseen change below a folder keeps it from the trash`(kind: String) throws
    {
        let folder = try shard.folder("folder", in: top)
        let inner = try shard.folder("inner", in: folder)
        let file = try shard.file("f", in: kind == "moved in" ? top : inner)
        var change = create(kind == "renamed" ? "g" : "f", restoring: file)
        change.state?.parent = inner
        if kind == "restored" {
            #expect(try send([trash(file)]).codes == [nil])
        } else {
            let entry = try #require(try shard.stat(file)).info.entry
            (change.action, change.revision) = (.update, entry.revision)
            change.state?.mode = kind == "given a mode" ? 0o755 : entry.mode ?? 0o644
            change.state?.modified = entry.modified
            if kind != "saved" { change.content = nil }
        }
        let seen = try cursor()
        if kind == "moved in" {
            // A commit could set the file's details too, which would hide the move.
            _ = try shard.done(
                .move(MoveItem(item: .item(file), parent: .item(inner), onClash: .refuse)))
        } else {
            #expect(try send([change]).codes == [nil])
        }
        #expect(try send([trash(folder)], since: seen).codes == [.changedBelow])
        #expect(try send([trash(folder)], since: cursor()).codes == [nil])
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
        #expect(answer.codes == [nil, .forbidden, nil])
        #expect(zip(files, answer.results).map { $0 == $1.item } == [false, false, true])
    }

    enum PastAccess: CaseIterable { case certain, throughGroup, deniedForAWhile, groupDenied }

    @Test(arguments: PastAccess.allCases)
    mutating func `an editor gets no deleted file that may have been closed to them`(
        _ access: PastAccess
    ) throws {
        let (user, group) = (Principal(kind: .user, number: 20), Principal(kind: .group, number: 5))
        let folder = try shard.folder("folder", in: top)
        let file = try #require(try send([create("file")]).results.first?.item)
        let editor = access == .throughGroup ? group : user
        _ = try shard.done(
            .move(file, to: folder),
            .grantAccess(GrantAccess(item: .item(top), principal: editor, role: .editor)))
        if access == .deniedForAWhile || access == .groupDenied {
            let denial = GrantAccess(
                item: .item(folder), principal: access == .groupDenied ? group : user,
                role: .denied, expires: access == .groupDenied ? nil : shard.time + 9 * Shard.second
            )
            _ = try shard.done(.grantAccess(denial))
        }
        _ = try shard.done(.trash(TrashItem(item: .item(file))))
        shard.time += 60 * Shard.second
        shard.actor = Actor(user: 20, groups: access == .throughGroup ? [ActorGroup(group: 5)] : [])
        var copy = create("copy")
        (copy.content, copy.version) = (nil, VersionReference(item: file, version: 1))
        let answer = try send([copy, create("back", restoring: file)])
        #expect(answer.codes == [access == .certain ? nil : .noVersion, nil])
        #expect((answer.results.last?.item == file) == (access == .certain))
    }

    @Test(
        arguments: ["never", "by expiring", "by leaving the group", "soon after joining"], [0, 3])
    mutating func `a folder is trashed only by a device that knows of a denial's end`(
        ends how: String, earlierGrantCount: Int
    ) throws {
        var limits = Limits()
        limits.searchedGrantCountMax = 2
        self = try Self(limits, byteCountMax: 1_000)
        let (user, group) = (Principal(kind: .user, number: 20), Principal(kind: .group, number: 5))
        for index in 0..<earlierGrantCount {
            let other = try shard.folder("\(index)")
            _ = try shard.done(
                .grantAccess(GrantAccess(item: .item(other), principal: user, role: .editor)))
        }
        let folder = try shard.folder("folder", in: top)
        let denial = GrantAccess(
            item: .item(try shard.folder("hidden", in: folder)), principal: group, role: .denied,
            expires: shard.time + 600 * Shard.second)
        _ = try shard.done(
            .grantAccess(GrantAccess(item: .item(top), principal: user, role: .editor)),
            .grantAccess(denial))
        shard.actor = Actor(
            user: 20, groups: how == "soon after joining" ? [] : [ActorGroup(group: 5)])
        var seen = try catchUp()
        if how == "soon after joining" { shard.actor.joinCount = 1 }
        if how == "by expiring" { shard.time += 700 * Shard.second }
        if how == "by leaving the group" { shard.actor = Actor(user: 20) }
        for code in how == "never" ? [DriveErrorCode.forbidden] : [.changedBelow, nil] {
            let answer = try send([trash(folder)], since: seen.sequence, rights: seen.rights)
            #expect(answer.codes == [code])
            seen = try catchUp()
        }
    }

    @Test(arguments: [20 as UInt64, 21])
    mutating func `a device learns that a role has expired, however many grants the drive has`(
        grantee: UInt64
    ) throws {
        var limits = Limits()
        limits.searchedGrantCountMax = 3
        self = try Self(limits, byteCountMax: 1_000)
        for index in 0..<3 {
            let other = try shard.folder("\(index)")
            let principal = Principal(kind: .user, number: grantee)
            _ = try shard.done(
                .grantAccess(GrantAccess(item: .item(other), principal: principal, role: .editor)))
        }
        let (user, folder) = (Principal(kind: .user, number: 20), try shard.folder("a", in: top))
        let expires = shard.time + 10 * Shard.second
        _ = try shard.done(
            .grantAccess(GrantAccess(item: .item(top), principal: user, role: .viewer)),
            .grantAccess(
                GrantAccess(item: .item(folder), principal: user, role: .editor, expires: expires)))
        var device = FolderMirror(of: top, as: Actor(user: 20))
        for isWritable in [true, false] {
            try device.catchUp(shard)
            #expect(device.items[folder]?.isWritable == isWritable)
            shard.time += 20 * Shard.second
        }
    }

    private func catchUp() throws -> FolderCursor {
        var device = FolderMirror(of: top, as: shard.actor)
        try device.catchUp(shard)
        return try #require(device.cursor)
    }

    @Test(arguments: [
        "deleted", "deleted with its parent purged", "denied", "denied and deleted", "moved out",
    ])
    mutating func `a folder is revived after a deletion, but not after a loss of access`(
        how: String
    ) throws {
        let group = Principal(kind: .group, number: 5)
        let parent = try shard.folder("parent", in: top)
        let folder = try shard.folder("folder", in: parent)
        _ = try shard.done(
            .grantAccess(GrantAccess(item: .item(top), principal: group, role: .editor)))
        if how.hasPrefix("denied") {
            _ = try shard.done(
                .grantAccess(GrantAccess(item: .item(parent), principal: group, role: .denied)))
        }
        if how == "moved out" { _ = try shard.done(.move(folder, to: WellKnownItem.root)) }
        if how.contains("deleted") { _ = try shard.done(.trash(TrashItem(item: .item(folder)))) }
        if how.contains("purged") {
            _ = try shard.done(.trash(TrashItem(item: .item(parent))))
            _ = try shard.done(.deleteItem(DeleteItem(item: .item(parent))))
        }
        shard.actor = Actor(user: 20, groups: [ActorGroup(group: 5)])
        var change = create("renamed", restoring: folder)
        change.state?.kind = .folder
        change.content = nil
        #expect(try send([change]).codes == [how.hasPrefix("deleted") ? nil : .forbidden])
    }

    @Test mutating func `a group's editor copies a deleted version only with its digest`() throws {
        let saved = try #require(try send([create("file")]).results.first?.synced)
        let group = Principal(kind: .group, number: 5)
        _ = try shard.done(
            .grantAccess(GrantAccess(item: .item(top), principal: group, role: .editor)),
            .trash(TrashItem(item: .item(saved.item))))
        shard.actor = Actor(user: 20, groups: [ActorGroup(group: 5)])
        let changes = [nil, FixedBytes<32> { _ in 1 }, saved.digest].map { digest in
            var change = create("back", restoring: saved.item)
            change.content = nil
            change.version = VersionReference(item: saved.item, version: 1)
            change.sourceDigest = digest
            return change
        }
        let answer = try send(changes)
        #expect(answer.codes == [.noVersion, .noVersion, nil])
        let copy = try #require(answer.results.last?.synced)
        #expect(copy.item != saved.item && copy.digest == saved.digest)
    }

    @Test(arguments: [false, true])
    mutating func `an editor revives the file of a deleted folder by reference`(isTeam: Bool) throws
    {
        let folder = try shard.folder("folder", in: top)
        let saved = try #require(try send([create("file")]).results.first?.synced)
        if isTeam {
            let manager = TeamManager(user: 19, drive: Shard.drive + 1)
            let team = SetTeam(
                drive: Shard.drive, name: "design", firstManager: manager, isClosed: false,
                changed: 1)
            #expect(try shard.apply(.setTeam(team)).refused == nil)
            shard.actor.user = manager.user
        }
        let editor = Principal(kind: .user, number: 20)
        _ = try shard.done(
            .move(saved.item, to: folder),
            .grantAccess(
                GrantAccess(
                    item: .item(isTeam ? WellKnownItem.root : top), principal: editor, role: .editor
                )))
        _ = try shard.done(.trash(TrashItem(item: .item(folder))))
        shard.actor = Actor(user: 20)
        var change = create("file", restoring: saved.item)
        (change.content, change.version) = (nil, VersionReference(item: saved.item, version: 1))
        change.sourceDigest = saved.digest
        #expect(try send([change]).results.first?.synced?.item == saved.item)
    }

    @Test mutating func `a file that is synced by itself can only be saved`() throws {
        let saved = try #require(try send([create("file")]).results.first?.synced)
        let (file, editor) = (saved.item, Principal(kind: .user, number: 20))
        _ = try shard.done(
            .grantAccess(GrantAccess(item: .item(file), principal: editor, role: .editor)))
        shard.actor = Actor(user: 20)
        let removal = try trash(file)
        var update = create("ignored", size: 2, restoring: file)
        (update.action, update.revision, update.isJoined) = (.update, removal.revision, true)
        #expect(try send([removal, create("other")], in: file).codes == [.root, .changed])
        let items = try send([update, update], in: file).results.compactMap(\.synced)
        #expect(items.map(\.version) == [2, 3])
        #expect(items.allSatisfy { $0.parent == file && $0.name == "file" })
    }

    @Test(arguments: [1, 2, 100] as [UInt32])
    mutating func `deleted files are listed for those who could see them`(countMax: UInt32) throws {
        let folder = try shard.folder("folder", in: top)
        let (inner, closed) = (
            try shard.folder("inner", in: folder), try shard.folder("closed", in: folder)
        )
        let (first, outside) = (try shard.file("a", in: inner), try shard.file("outside"))
        for (name, parent) in [
            ("b", inner), ("c", inner), ("z", folder), ("secret", closed), ("kept", top),
        ] {
            _ = try shard.file(name, in: parent)
        }
        let user = Principal(kind: .user, number: 20)
        _ = try shard.done(
            .grantAccess(GrantAccess(item: .item(top), principal: user, role: .viewer)),
            .grantAccess(GrantAccess(item: .item(closed), principal: user, role: .denied)))
        for item in [first, outside, folder] {
            _ = try shard.done(.trash(TrashItem(item: .item(item))))
        }
        shard.actor = Actor(user: 20)
        var (query, names) = (DeletedFilesQuery(folder: top, countMax: countMax), [] as [String])
        for _ in 0..<20 {
            guard case .deletedFiles(let page) = try shard.ask(.deletedFiles(query)) else { break }
            names += page.files.map(\.name)
            query.position = page.position
            if page.position == nil { break }
        }
        #expect(names.sorted() == ["a", "b", "c", "z"] && query.position == nil)
    }

    /// A change that saves a new upload with four pages of 256 chunks.
    private mutating func createLarge(_ name: String) throws -> CommitChange {
        let page = (0..<256).flatMap { _ in ContentTests.chunk(1, byteCount: 1) }
        let begin = BeginUpload(byteCount: 1_024, item: .item(top))
        let upload = try #require(try shard.done(.beginUpload(begin)).upload)
        for index in 0..<4 as Range<UInt32> {
            _ = try shard.done(.addChunks(AddChunks(upload: upload, page: index, chunks: page)))
        }
        var change = create(name)
        change.content = Content(source: .upload(UploadReference(number: upload)))
        return change
    }

    @Test func `long chunk lists count against the budget, and each is hashed once`() throws {
        var limits = Limits()
        limits.readRowCountMax = 800
        var test = try Self(limits, byteCountMax: 1 << 20)
        var changes = try (0..<8).map { try test.createLarge("\($0)") }
        func joined(_ changes: [CommitChange]) -> [CommitChange] {
            changes.map {
                var change = $0
                change.isJoined = true
                return change
            }
        }
        #expect(try test.send(joined(changes)).codes == changes.map { _ in .readLimit })
        let codes = try test.send(changes).codes
        #expect((1...3).contains(codes.count) && codes.allSatisfy { $0 == nil })
        for index in changes.indices {
            changes[index].content = changes[0].content
            changes[index].state?.name = "copy \(index)"
        }
        #expect(try test.send(joined(changes)).codes == changes.map { _ in nil })
    }

    @Test func `large stored answers are evicted sooner than small ones`() throws {
        var limits = Limits()
        limits.requestCountMax = 8
        var test = try Self(limits, byteCountMax: 1_000)
        for key in 1...4 as ClosedRange<UInt8> {
            let names = (0..<20).map { "\(key) \($0) " + String(repeating: "n", count: 240) }
            _ = try test.send(names.map { test.create($0) }, key: key)
        }
        #expect(try test.send([], key: 4).results.count == 20)
        #expect(try test.send([], key: 1).commitChangeCount == 0)
        #expect(try test.shard.problems() == [])
    }
}

extension DriveAnswer {
    fileprivate var codes: [DriveErrorCode?] { results.map { $0.refused?.code } }
}
