import Drive
import DriveModel
import KeyValue
import Schema
import Testing

/// A drive whose owner has shared a folder with an editor. One command checks only a few grants.
@Suite struct DelegationTests {
    private let editor: UInt64 = 21
    private let friend: UInt64 = 22
    private var shard: Shard
    private let owner: UInt64
    private let folder: UInt64

    init() throws {
        var limits = Limits()
        limits.delegationWorkMax = 300
        shard = try Shard(limits: limits)
        owner = shard.actor.user
        folder =
            try shard.done(
                .create(
                    CreateItem(
                        parent: .item(WellKnownItem.root), name: "a", kind: .folder,
                        onClash: .refuse))
            ).item ?? 0
        try share(with: editor, by: owner)
    }

    private mutating func share(
        with user: UInt64, by creator: UInt64, on item: UInt64? = nil, role: AccessRole = .editor,
        expires: UInt64? = nil
    ) throws {
        shard.actor.user = creator
        _ = try shard.done(
            .grantAccess(
                GrantAccess(
                    item: .item(item ?? folder), principal: Principal(kind: .user, number: user),
                    role: role, expires: expires)))
    }

    private mutating func revoke(_ user: UInt64) throws {
        shard.actor.user = owner
        _ = try shard.done(
            .revokeAccess(
                RevokeAccess(item: .item(folder), principal: Principal(kind: .user, number: user))))
    }

    private mutating func role(of user: UInt64, on item: UInt64? = nil) throws -> AccessRole? {
        shard.actor.user = user
        return try shard.stat(item ?? folder)?.role
    }

    private mutating func child() throws -> UInt64 {
        shard.actor.user = owner
        return try shard.done(
            .create(CreateItem(parent: .item(folder), name: "b", kind: .folder, onClash: .rename))
        ).item ?? 0
    }

    private let token = FixedBytes<32> { _ in 1 }

    private mutating func link(_ item: UInt64) throws {
        shard.actor.user = editor
        _ = try shard.done(
            .putLink(PutLink(item: .item(item), token: token, role: .viewer, isDisabled: false)))
    }

    private mutating func linkOpens(_ item: UInt64) throws -> Bool {
        shard.actor = Actor(user: 0, link: ActorLink(token: token))
        defer { shard.actor.link = nil }
        return try shard.stat(item) != nil
    }

    private mutating func setEditor(isActive: Bool) throws {
        _ = try shard.apply(
            .setDelegator(
                SetDelegator(
                    drive: Shard.drive, user: editor, row: DelegatorRow(isActive: isActive))))
    }

    enum Loss: CaseIterable { case revoked, expired, expiredAsOwner, revokedWhileDisabled }

    @Test(arguments: Loss.allCases)
    mutating func `a link stays ended when its creator's access returns`(loss: Loss) throws {
        try link(folder)
        try setEditor(isActive: loss != .revokedWhileDisabled)
        if loss == .expired || loss == .expiredAsOwner {
            try share(
                with: editor, by: owner, role: loss == .expired ? .editor : .owner,
                expires: shard.time + 10 * Shard.second)
            shard.time += 20 * Shard.second
        } else {
            try revoke(editor)
        }
        try share(with: editor, by: owner)
        try setEditor(isActive: true)
        #expect(try !linkOpens(folder))

        shard.actor.user = owner
        var update = UpdateLink(item: .item(folder), token: token)
        (update.adopts, update.expires) = (true, OptionalNumber())
        _ = try shard.done(.updateLink(update))
        #expect(try linkOpens(folder))
    }

    @Test mutating func `a link outlasts its creator's promotion and suspension`() throws {
        let child = try child()
        try link(child)
        try share(
            with: editor, by: owner, on: child, role: .owner,
            expires: shard.time + 10 * Shard.second)
        try setEditor(isActive: false)
        shard.time += 20 * Shard.second
        try setEditor(isActive: true)
        #expect(try linkOpens(child))
    }

    @Test mutating func `users who share with each other lose their access together`() throws {
        let child = try child()
        try share(with: friend, by: editor, on: child)
        try share(with: editor, by: friend, on: child)
        try revoke(editor)
        #expect(try [role(of: editor, on: child), role(of: friend, on: child)] == [nil, nil])
        // Access that returns revives nothing.
        try share(with: editor, by: owner)
        #expect(try role(of: friend, on: child) == nil)
    }

    @Test mutating func `sweeps end the grants that one command can't`() throws {
        let users = Array(100..<160 as Range<UInt64>)
        for user in users { try share(with: user, by: editor) }
        try revoke(editor)
        try #require(users.contains { try role(of: $0) != nil })
        for _ in 0..<40 { _ = try shard.apply(.sweep(SweepDrives())) }
        #expect(try users.allSatisfy { try role(of: $0) == nil })
    }

    @Test mutating func `an ended grant still restricts`() throws {
        let child = try child()
        try share(with: friend, by: owner, role: .owner)
        try share(with: editor, by: friend, on: child, role: .viewer)
        try revoke(friend)
        #expect(try role(of: editor, on: child) == .viewer)
        try revoke(editor)
        #expect(try role(of: editor, on: child) == nil)
    }

    @Test mutating func `a grant lasts no longer than its creator's shortened access`() throws {
        try share(with: friend, by: editor)
        try share(with: editor, by: owner, expires: shard.time + 100 * Shard.second)
        #expect(try role(of: friend) == .editor)
        shard.time += 200 * Shard.second
        #expect(try role(of: friend) == nil)
    }

    @Test mutating func `the grants of a disabled account end, and the owner's stay`() throws {
        try share(with: friend, by: editor)
        for user in [owner, editor] {
            let set = SetDelegator(
                drive: Shard.drive, user: user, row: DelegatorRow(isActive: false))
            #expect(try shard.apply(.setDelegator(set)).refused == nil)
        }
        #expect(try [role(of: editor), role(of: friend)] == [.editor, nil])
    }
}
