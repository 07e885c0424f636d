import Crypto
import Drive
import DriveModel
import KeyValue
import RandomDraws
import Schema
import Testing

/// The subtree, the feed and the content of a folder, as a sync client reads them.
@Suite struct SyncedFolderTests {
    private static let owner = Actor(user: Shard.owner)
    private static let guest = Actor(user: 8)

    private static func grant(_ role: AccessRole, on item: UInt64, until expires: UInt64? = nil)
        -> DriveOperationAction
    {
        let principal = Principal(kind: .user, number: guest.user)
        return .grantAccess(
            GrantAccess(item: .item(item), principal: principal, role: role, expires: expires))
    }

    /// Describes everything below a folder by ordinary listings.
    private func contents(of folder: UInt64, _ shard: Shard, as actor: Actor) throws -> [UInt64:
        String]
    {
        var (shard, found) = (shard, [:] as [UInt64: String])
        shard.actor = actor
        for info in try shard.items(in: folder, by: .name, isDescending: false, countMax: 1_000) {
            let (number, role) = (info.entry.item, try shard.stat(info.entry.item)?.role)
            let isWritable = role == .owner || role == .editor
            found[number] = "\(folder)/\(info.name) \(info.entry.revision) \(isWritable)"
            guard info.entry.kind == .folder else { continue }
            found.merge(try contents(of: number, shard, as: actor)) { $1 }
        }
        return found
    }

    private func expectEqual(_ mirror: FolderMirror, _ shard: Shard) throws {
        let found = mirror.items.mapValues {
            "\($0.parent)/\($0.name) \($0.revision) \($0.isWritable)"
        }
        #expect(try found == contents(of: mirror.root, shard, as: mirror.actor))
    }

    private func refusal(_ cursor: FolderCursor?, of folder: UInt64, _ shard: Shard) throws
        -> DriveErrorCode?
    {
        let query = FolderChangesQuery(folder: folder, cursor: try #require(cursor), countMax: 9)
        guard case .refused(let error) = try shard.ask(.folderChanges(query)) else { return nil }
        return error.code
    }

    /// Random changes inside and outside a shared folder. Refused changes have no effect.
    private struct Changes {
        var shard: Shard
        var random: SeededRandom
        let root: UInt64
        var folders: [UInt64]
        var items: [UInt64] = []

        init(seed: UInt64) throws {
            shard = try Shard()
            random = SeededRandom(seed: seed)
            root = try shard.folder("synced")
            folders = [root, root, root, WellKnownItem.root]
            _ = try shard.done(grant(.editor, on: root))
            for index in 0..<24 { try create(index % 2 == 0 ? .folder : .file) }
        }

        mutating func pick<Value>(_ values: [Value]) -> Value {
            values[Int(random.next() % UInt64(values.count))]
        }

        mutating func create(_ kind: ItemKind) throws {
            let action = DriveOperationAction.make(name(), in: pick(folders), kind, .rename)
            guard let item = try shard.apply([action]).results.first?.item else { return }
            items.append(item)
            if kind == .folder { folders.append(item) }
        }

        mutating func name() -> String { pick(["a", "f", "m", "s", "z"]) }

        mutating func change() throws {
            let item = pick(items)
            let action: DriveOperationAction
            switch random.next() % 16 {
            case 0: return try create(pick([.file, .folder]))
            case 1...7: action = .move(item, to: pick(folders), .rename)
            case 8, 9: action = .rename(item, name(), .rename)
            case 10: action = .trash(TrashItem(item: .item(item)))
            case 11:
                let trashed = try shard.items(
                    in: WellKnownItem.trash, by: .name, isDescending: false, countMax: 100)
                let target = ItemReference.item(pick(trashed.map(\.entry.item) + [item]))
                action =
                    random.next() % 5 == 0
                    ? .deleteItem(DeleteItem(item: target)) : .restore(RestoreItem(item: target))
            case 12: action = grant(pick([.denied, .viewer, .editor]), on: item)
            case 13: action = grant(pick([.viewer, .editor]), on: pick([root, item, item]))
            default: action = .setDetails(SetDetails(item: .item(item), modified: shard.time))
            }
            _ = try shard.apply([action])
            try shard.sweep()
        }

        func itemsInside() throws -> [UInt64] {
            var (found, next) = ([root], 0)
            while next < found.count {
                found += try shard.items(
                    in: found[next], by: .name, isDescending: false, countMax: 1_000
                ).map(\.entry.item)
                next += 1
            }
            return found
        }
    }

    @Test(arguments: 0..<40 as Range<UInt64>)
    func `the pages and the feed give the whole subtree and nothing else, whatever moves`(
        seed: UInt64
    ) throws {
        var changes = try Changes(seed: seed)
        var everInside = Set(try changes.itemsInside())
        var mirrors: [FolderMirror] = []
        for _ in 0..<3 {
            mirrors =
                mirrors.suffix(2)
                + [Self.owner, Self.guest].map {
                    FolderMirror(of: changes.root, as: $0)
                }
            for _ in 0..<8 {
                for _ in 0..<changes.pick([1, 1, 2, 5]) {
                    try changes.change()
                    everInside.formUnion(try changes.itemsInside())
                }
                for index in mirrors.indices
                where try mirrors[index].step(changes.shard, countMax: changes.pick([1, 2, 4])) {
                    try expectEqual(mirrors[index], changes.shard)
                }
            }
            for index in mirrors.indices {
                try mirrors[index].catchUp(changes.shard, countMax: 3)
                try expectEqual(mirrors[index], changes.shard)
                #expect(mirrors[index].mentioned.isSubset(of: everInside))
            }
        }
        #expect(try changes.shard.problems() == [])
    }

    @Test func `a folder that leaves, changes and returns between two reads is listed again`()
        throws
    {
        var shard = try Shard()
        let root = try shard.folder("synced")
        let inner = try shard.folder("inner", in: root)
        var mirror = FolderMirror(of: root, as: Self.owner)
        try mirror.catchUp(shard)
        _ = try shard.done(.move(inner, to: WellKnownItem.root))
        let file = try shard.file("new", in: inner)
        _ = try shard.done(.move(inner, to: root))
        _ = try mirror.step(shard, countMax: 1)
        _ = try shard.done(.move(inner, to: WellKnownItem.root))
        _ = try shard.done(.move(inner, to: root))
        try mirror.catchUp(shard)
        #expect(mirror.items[file] != nil)
    }

    @Test func `a folder that moves out of a subtree while that is listed keeps its children`()
        throws
    {
        var shard = try Shard()
        let root = try shard.folder("synced")
        let (outer, other) = (try shard.folder("outer", in: root), try shard.folder("b", in: root))
        let inner = try shard.folder("inner", in: outer)
        _ = try shard.file("file", in: inner)
        var mirror = FolderMirror(of: root, as: Self.owner)
        try mirror.catchUp(shard)
        _ = try shard.done(.move(outer, to: other))
        for _ in 0..<2 { _ = try mirror.step(shard, countMax: 1) }
        _ = try shard.done(.move(inner, to: root))
        try mirror.catchUp(shard)
        try expectEqual(mirror, shard)
    }

    @Test func `a listing is repeated if the synced folder had other rights meanwhile`() throws {
        var shard = try Shard()
        let (writable, readOnly) = (try shard.folder("writable"), try shard.folder("read-only"))
        let root = try shard.folder("synced", in: writable)
        let inner = try shard.folder("inner")
        _ = try shard.done(
            .make("file", in: inner), Self.grant(.editor, on: writable),
            Self.grant(.viewer, on: readOnly))
        var mirror = FolderMirror(of: root, as: Self.guest)
        try mirror.catchUp(shard)
        for (item, parent) in [(inner, root), (root, readOnly), (root, writable)] {
            _ = try shard.done(.move(item, to: parent))
            _ = try mirror.step(shard, countMax: 9)
        }
        try mirror.catchUp(shard)
        try expectEqual(mirror, shard)
    }

    @Test func `renaming a folder costs one entry, also for a recipient`() throws {
        var shard = try Shard()
        let root = try shard.folder("synced")
        let inner = try shard.folder("inner", in: root)
        _ = try shard.done(.make("file", in: inner), Self.grant(.editor, on: root))
        var mirror = FolderMirror(of: root, as: Self.guest)
        try mirror.catchUp(shard)
        _ = try shard.done(.rename(inner, "other"))
        #expect(try mirror.step(shard, countMax: 1))
        try expectEqual(mirror, shard)
    }

    @Test func `rights that expire reach the client, and an expired share is gone`() throws {
        var shard = try Shard()
        let root = try shard.folder("synced")
        let inner = try shard.folder("inner", in: root)
        _ = try shard.done(
            .make("file", in: inner),
            Self.grant(.viewer, on: root, until: shard.time + 200 * Shard.second),
            Self.grant(.editor, on: inner, until: shard.time + 100 * Shard.second))
        var mirror = FolderMirror(of: root, as: Self.guest)
        try mirror.catchUp(shard)
        #expect(mirror.items.values.map(\.isWritable) == [true, true])
        shard.time += 150 * Shard.second
        try mirror.catchUp(shard)
        #expect(mirror.items.values.map(\.isWritable) == [false, false])
        shard.time += 150 * Shard.second
        shard.actor = Self.guest
        #expect(try refusal(mirror.cursor, of: root, shard) == .folderGone)
    }

    @Test(arguments: [AccessRole.denied, .viewer, .editor])
    func `a poll reads few rows, however many grants the actor has`(_ role: AccessRole) throws {
        var limits = Limits()
        limits.readRowCountMax = 150
        var shard = try Shard(limits: limits)
        let root = try shard.folder("synced")
        _ = try shard.done(.make("file", in: root), Self.grant(.editor, on: root))
        for index in 0..<200 {
            let expires = shard.time + 9_000 * Shard.second
            _ = try shard.done(Self.grant(role, on: shard.file("\(index)"), until: expires))
        }
        var mirror = FolderMirror(of: root, as: Self.guest)
        try mirror.catchUp(shard)
        try expectEqual(mirror, shard)
    }

    @Test func `a poll ignores the grants above the one that decides`() throws {
        var limits = Limits()
        limits.lookupCountMax = 300
        var shard = try Shard(limits: limits)
        var root = WellKnownItem.root
        for _ in 0..<20 {
            root = try shard.folder("nested", in: root)
            _ = try shard.done(Self.grant(.editor, on: root))
        }
        let groups = (1...20).map { ActorGroup(group: $0) }
        var mirror = FolderMirror(of: root, as: Actor(user: Self.guest.user, groups: groups))
        try mirror.catchUp(shard)
        try expectEqual(mirror, shard)
    }

    @Test func `a grant ends for the client at the very time of its expiry`() throws {
        var shard = try Shard()
        let root = try shard.folder("synced")
        let ends = [100, 200].map { shard.time + $0 * Shard.second }
        _ = try shard.done(Self.grant(.viewer, on: root))
        for end in ends {
            _ = try shard.done(Self.grant(.denied, on: shard.file("\(end)", in: root), until: end))
        }
        var mirror = FolderMirror(of: root, as: Self.guest)
        for (time, count) in [(ends[0] - 1, 0), (ends[0], 1), (ends[1], 2)] {
            shard.time = time
            try mirror.catchUp(shard)
            #expect(mirror.items.count == count)
        }
    }

    @Test(arguments: ["denied", "revoked", "moved", "deleted"])
    func `a conflicted copy follows its original, although the feed skips that`(how: String) throws
    {
        var limits = Limits()
        limits.pageCountMax = 4
        var story = try AccessTests.AccessFixture(limits: limits)
        let (copy, other) = (try story.conflictedCopy(), try story.shard.folder("other"))
        let (file, user) = (story.file, Principal(kind: .user, number: Self.guest.user))
        let isApart = how == "denied" || how == "revoked"
        _ = try story.grant(story.middle, user, .viewer)
        if isApart { _ = try story.shard.done(.move(file, to: other)) }
        if how != "denied" { _ = try story.grant(file, user, isApart ? .denied : .editor) }
        var mirror = FolderMirror(of: story.middle, as: Self.guest)
        try mirror.catchUp(story.shard)
        let before = mirror.items[copy]?.isWritable
        switch how {
        case "denied": _ = try story.grant(file, user, .denied)
        case "revoked": _ = try story.revoke(file, user)
        case "moved": _ = try story.shard.done(.move(file, to: other))
        default:
            _ = try story.shard.done(.trash(TrashItem(item: .item(file))))
            _ = try story.shard.done(.deleteItem(DeleteItem(item: .item(file))))
        }
        for index in 0..<9 { _ = try story.shard.file("\(index)", in: other) }
        try mirror.catchUp(story.shard)
        #expect(mirror.items[copy]?.isWritable != before)
        try expectEqual(mirror, story.shard)
        #expect(try story.shard.problems() == [])
    }

    @Test func `a cursor expires only if the folder has changed`() throws {
        var limits = Limits()
        limits.changeCountMax = 4
        var shard = try Shard(limits: limits)
        let root = try shard.folder("synced")
        let inner = try shard.folder("inner", in: root)
        var mirror = FolderMirror(of: root, as: Self.owner)
        try mirror.catchUp(shard)
        for index in 0..<10 { _ = try shard.file("\(index)") }
        #expect(try refusal(mirror.cursor, of: root, shard) == nil)
        _ = try shard.file("new", in: inner)
        #expect(try refusal(mirror.cursor, of: root, shard) == .resync)
        _ = try shard.done(.trash(TrashItem(item: .item(root))))
        #expect(try refusal(mirror.cursor, of: root, shard) == .folderGone)
    }

    @Test func `a cursor of a discarded history is rewound, even after the feed is trimmed`() throws
    {
        var limits = Limits()
        (limits.changeCountMax, limits.pauseCountMax) = (4, 2)
        var (lost, kept) = (try Shard(limits: limits), try Shard(limits: limits))
        let root = try lost.folder("synced")
        #expect(try kept.folder("synced") == root)
        var mirror = FolderMirror(of: root, as: Self.owner)
        try mirror.catchUp(lost)
        let common = mirror.cursor
        _ = try lost.done(.make("a", in: root), .make("b", in: root))
        // The client hasn't read past the common history, but has seen a later state.
        _ = try mirror.step(lost, countMax: 1)
        var discarded = mirror.cursor
        discarded?.sequence = 1
        kept.time = lost.time + 600 * Shard.second
        for index in 0..<12 {
            #expect(try refusal(discarded, of: root, kept) == .rewound)
            #expect(try refusal(common, of: root, kept) == nil)
            _ = try kept.file("\(index)")
            kept.time += 60 * Shard.second
        }
    }

    @Test func `a digest is the hash of the bytes or of the chunk list`() throws {
        func hash(_ bytes: [UInt8]) -> [UInt8] { unsafe SHA256.digest(of: bytes.span.bytes).array }
        let (one, two) = (ContentTests.chunk(1), ContentTests.chunk(2))
        var shard = try Shard()
        _ = try shard.done(
            .make("a"), ContentTests.make("b", Content(source: .small(SmallContent(data: [7])))),
            ContentTests.make("c", ContentTests.content(one)),
            ContentTests.make("d", ContentTests.content(one, two)))
        let expected = [
            hash([]), hash([7]), ContentTests.id(1), hash(ContentTests.id(1) + ContentTests.id(2)),
        ]
        var mirror = FolderMirror(of: WellKnownItem.root, as: Self.owner)
        try mirror.catchUp(shard)
        let items = mirror.items.values.sorted { $0.name < $1.name }
        #expect(items.map { $0.digest?.array } == expected)
        #expect(try items.map { try shard.info($0.name)?.entry.contentDigest?.array } == expected)
        #expect(
            try shard.versions(of: items[3].item).first?.version.digest?.array == expected[3])
    }

    @Test func `a fetch answers each range alone, with bytes or with the chunks that it covers`()
        throws
    {
        var shard = try Shard()
        let content = Content(source: .small(SmallContent(data: [1, 2, 3])))
        let small = try #require(try shard.done(ContentTests.make("a", content)).item)
        let chunks = [1, 2, 3].map { ContentTests.chunk($0) }
        let list = ContentTests.content(chunks[0], chunks[1], chunks[2])
        let large = try #require(try shard.done(ContentTests.make("b", list)).item)
        _ = try shard.done(
            ContentTests.save(small, base: 1, content), Self.grant(.viewer, on: small))
        let query = FetchQuery(ranges: [
            FetchRange(item: small, version: 2, offset: 1, byteCount: .max),
            FetchRange(item: small, version: 1, offset: 0, byteCount: 1),
            FetchRange(item: large, version: 1, offset: 100, byteCount: 101),
            FetchRange(item: large, version: 1, offset: .max, byteCount: .max),
        ])
        func parts() throws -> [FetchPart] {
            guard case .fetch(let answer) = try shard.ask(.fetch(query)) else { return [] }
            return answer.parts
        }
        #expect(try parts().map(\.data) == [[2, 3], [1], nil, []])
        #expect(
            try parts()[2] == FetchPart(chunks: chunks[1] + chunks[2], start: 100, byteCount: 300))
        shard.actor = Self.guest
        #expect(try parts().map(\.refused?.code) == [nil, .noVersion, .noItem, .noItem])
    }

    @Test func `a viewer may finish reading a replaced version that it has seen`() throws {
        var shard = try Shard()
        let content = ContentTests.content(ContentTests.chunk(1, byteCount: 300_000))
        let file = try #require(try shard.done(ContentTests.make("a", content)).item)
        let seen = try #require(try shard.info("a")?.entry.digest)
        let next = ContentTests.content(ContentTests.chunk(2))
        _ = try shard.done(ContentTests.save(file, base: 1, next), Self.grant(.viewer, on: file))
        let other = try shard.info("a")?.entry.digest
        func refusals() throws -> [DriveErrorCode?] {
            let ranges = [seen, other, nil].map {
                FetchRange(item: file, version: 1, offset: 0, byteCount: 1, digest: $0)
            }
            guard case .fetch(let answer) = try shard.ask(.fetch(FetchQuery(ranges: ranges)))
            else { return [] }
            return answer.parts.map(\.refused?.code)
        }
        shard.actor = Self.guest
        #expect(try refusals() == [nil, .noVersion, .noVersion])
        shard.time += 6 * 3600 * Shard.second
        #expect(try refusals() == [.noVersion, .noVersion, .noVersion])
    }
}
