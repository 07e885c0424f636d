import Drive
import DriveModel
import Schema
import Testing

@Suite struct HotFolderTests {
    private var shard: Shard
    private let folder: UInt64
    private let file: UInt64
    private let anna = Actor(user: 20, domain: "example.org")
    private let ben = Actor(user: 21, domain: "example.org")
    private let stranger = Actor(user: 22)
    private let domain = Principal(kind: .domain, domain: "example.org")

    init() throws {
        var shard = try Shard()
        folder = try shard.folder("news")
        file = try shard.file("a", in: folder)
        _ = try shard.file("b", in: folder)
        self.shard = shard
        try grant(folder, domain, .viewer)
    }

    private mutating func grant(
        _ item: UInt64, _ principal: Principal, _ role: AccessRole, seconds: UInt64? = nil
    ) throws {
        let expires = seconds.map { shard.time + $0 * Shard.second }
        _ = try shard.done(
            .grantAccess(
                GrantAccess(item: .item(item), principal: principal, role: role, expires: expires)))
    }

    // MARK: Listeners

    private func audience(after position: FeedPosition?) throws -> AudienceAnswer? {
        let query = AudienceQuery(after: position, actors: [anna, ben, stranger])
        guard case .audience(let answer) = try shard.ask(.audience(query)) else { return nil }
        return answer
    }

    private mutating func visibilities(of actions: [DriveOperationAction]) throws
        -> [ChangeVisibility]?
    {
        let start = try audience(after: nil)?.head
        for action in actions { _ = try shard.done(action) }
        return try audience(after: start)?.visibilities.compactMap {
            ChangeVisibility(rawValue: $0)
        }
    }

    @Test mutating func `each listener is checked with its own rights`() throws {
        let inner = try shard.folder("inner", in: folder)
        try grant(inner, Principal(kind: .user, number: ben.user), .denied)
        #expect(try visibilities(of: []) == [.hidden, .hidden, .hidden])
        #expect(
            try visibilities(of: (0..<40).map { .make("private \($0)") }) == [
                .hidden, .hidden, .hidden,
            ])
        #expect(try visibilities(of: [.make("c", in: inner)]) == [.visible, .hidden, .hidden])
        #expect(
            try visibilities(of: [.make("d", in: inner), .make("d", in: folder)]) == [
                .visible, .visible, .hidden,
            ])
    }

    @Test mutating func `a loss of access is never hidden`() throws {
        #expect(
            try visibilities(of: [.move(file, to: WellKnownItem.root)]) == [
                .visible, .visible, .unknown,
            ])
        let revoke = RevokeAccess(item: .item(folder), principal: domain)
        #expect(try visibilities(of: [.revokeAccess(revoke)]) == [.unknown, .unknown, .unknown])
    }

    @Test mutating func `changes that weren't examined are never hidden`() throws {
        let folders = try (0..<20).map { try shard.folder("private \($0)") } + [folder]
        #expect(
            try visibilities(of: folders.map { .make("c", in: $0) }) == [
                .unknown, .unknown, .unknown,
            ])
    }

    @Test func `a position from another history is refused`() throws {
        #expect(try audience(after: FeedPosition(sequence: .max)) == nil)
        #expect(try audience(after: FeedPosition(sequence: 1, time: 5)) == nil)
    }

    // MARK: Pages

    private var pages: [FixedBytes<32>: [ItemInfo]] = [:]

    /// Lists the folder as a gateway with a cache does, and compares that with a plain listing.
    private mutating func isCached(for actor: Actor, countMax: UInt32 = 10) throws -> Bool {
        shard.actor = actor
        defer { shard.actor = Actor(user: Shard.owner) }
        var query = ListQuery(folder: folder, order: .name, isDescending: false, countMax: countMax)
        let plain = try shard.ask(.list(query))
        query.knownFingerprints = pages.keys.flatMap { $0.array }
        let found = try shard.ask(.list(query))
        guard case .list(var answer) = found, let fingerprint = answer.fingerprint.take() else {
            #expect(found == plain)
            return false
        }
        let known = pages[fingerprint]
        answer.items += known ?? []
        pages[fingerprint] = answer.items
        #expect(.list(answer) == plain)
        return known != nil
    }

    @Test mutating func `actors with the same view share a page, until it changes`() throws {
        #expect(
            try [isCached(for: anna), isCached(for: ben), isCached(for: stranger)] == [
                false, true, false,
            ])
        _ = try shard.done(.make("private"))
        #expect(try isCached(for: ben))
        _ = try shard.done(.rename(file, "a2"))
        #expect(try [isCached(for: anna), isCached(for: ben)] == [false, true])
        var scanned = anna
        scanned.scan = ScanPolicy(byteCountMax: 1)
        #expect(try !isCached(for: scanned))
    }

    @Test(arguments: [1, 10] as [UInt32])
    mutating func `denials and expiries apply to cached pages at once`(countMax: UInt32) throws {
        func check() throws {
            for actor in [Actor(user: Shard.owner), anna, ben, anna, ben] {
                _ = try isCached(for: actor, countMax: countMax)
            }
        }
        try grant(folder, domain, .viewer, seconds: 200)
        try check()
        try grant(shard.folder("private"), domain, .denied, seconds: 100)
        try check()
        try grant(file, Principal(kind: .user, number: ben.user), .denied, seconds: 100)
        for _ in 0..<3 {
            try check()
            shard.time += 150 * Shard.second
        }
        #expect(try !isCached(for: anna, countMax: countMax))
    }

    @Test mutating func `stars are not shared through cached pages`() throws {
        shard.actor = anna
        _ = try shard.done(.setStar(SetStar(item: .item(file), isStarred: true)))
        #expect(
            try [isCached(for: anna), isCached(for: ben), isCached(for: anna)] == [
                false, false, true,
            ])
    }
}
