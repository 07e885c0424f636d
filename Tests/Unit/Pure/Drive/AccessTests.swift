import Drive
import DriveModel
import KeyValue
import Schema
import Testing

@Suite struct AccessTests {
    /// A fixture with three nested folders, a file, and actors.
    struct AccessFixture {
        var shard: Shard
        let (top, middle, file): (UInt64, UInt64, UInt64)

        init(limits: Limits = Limits()) throws {
            shard = try Shard(limits: limits)
            top = try shard.folder("top")
            middle = try shard.folder("middle", in: top)
            file = try shard.file("file", in: middle)
        }

        mutating func grant(
            _ item: UInt64, _ principal: Principal, _ role: AccessRole, expires: UInt64? = nil,
            by actor: Actor = Actor(user: Shard.owner)
        ) throws -> DriveErrorCode? {
            shard.actor = actor
            return try shard.apply([
                .grantAccess(
                    GrantAccess(
                        item: .item(item), principal: principal, role: role, expires: expires))
            ]).refused?.code
        }

        mutating func revoke(
            _ item: UInt64, _ principal: Principal, by actor: Actor = Actor(user: Shard.owner)
        ) throws -> DriveErrorCode? {
            shard.actor = actor
            return try shard.apply([
                .revokeAccess(RevokeAccess(item: .item(item), principal: principal))
            ]).refused?.code
        }

        mutating func role(_ item: UInt64, _ actor: Actor) throws -> AccessRole? {
            shard.actor = actor
            return try shard.stat(item)?.role
        }

        /// The drive's shared items, read in pages of `countMax`.
        func shares(countMax: UInt32 = 1_000) throws -> [ItemShares] {
            var query = SharesQuery(countMax: countMax)
            var items: [ItemShares] = []
            repeat {
                guard case .shares(let page) = try shard.ask(.shares(query)) else { return items }
                items += page.items
                query.before = page.before
            } while query.before != nil
            return items
        }
    }

    static let ann = Principal(kind: .user, number: 20)
    static let asAnn = Actor(
        user: 20, groups: [ActorGroup(group: 30), ActorGroup(group: 31)], domain: "Example.org")
    static let team = Principal(kind: .group, number: 30)
    static let otherTeam = Principal(kind: .group, number: 31)
    static let domain = Principal(kind: .domain, domain: "example.ORG")
    static let owner = Actor(user: Shard.owner)

    @Test(arguments: [ann, team, domain])
    func `a grant covers the item and its descendants, for its principal only`(
        _ principal: Principal
    ) throws {
        var story = try AccessFixture()
        #expect(try story.role(story.file, Self.asAnn) == nil)
        #expect(try story.grant(story.middle, principal, .viewer) == nil)
        #expect(try story.role(story.file, Self.asAnn) == .viewer)
        #expect(try story.role(story.middle, Self.asAnn) == .viewer)
        #expect(try story.role(story.top, Self.asAnn) == nil)
        #expect(try story.role(story.file, Actor(user: 21)) == nil)
        #expect(try story.revoke(story.middle, principal) == nil)
        #expect(try story.role(story.file, Self.asAnn) == nil)
        #expect(try story.shard.problems() == [])
    }

    @Test func `the nearest grant or denial counts`() throws {
        var story = try AccessFixture()
        _ = try story.grant(story.top, Self.ann, .editor)
        _ = try story.grant(story.middle, Self.ann, .denied)
        #expect(try story.role(story.top, Self.asAnn) == .editor)
        #expect(try story.role(story.file, Self.asAnn) == nil)
        #expect(try story.shard.names(in: story.top) == [])
        _ = try story.grant(story.file, Self.ann, .commenter)
        #expect(try story.role(story.file, Self.asAnn) == .commenter)
    }

    @Test func `a grant to many users doesn't lower a higher role`() throws {
        var story = try AccessFixture()
        _ = try story.grant(story.top, Self.ann, .editor)
        _ = try story.grant(story.file, Self.domain, .viewer)
        _ = try story.grant(story.file, Self.team, .commenter)
        #expect(try story.role(story.file, Self.asAnn) == .editor)
        #expect(try story.role(story.file, Actor(user: 21, domain: "example.org")) == .viewer)
        // A grant to the account itself can lower the role, because it ends the search.
        _ = try story.grant(story.top, Self.otherTeam, .editor)
        _ = try story.grant(story.file, Self.ann, .viewer)
        #expect(try story.role(story.file, Self.asAnn) == .viewer)
        // A group's grant can also lower the role that the same group inherits.
        _ = try story.revoke(story.top, Self.ann)
        _ = try story.revoke(story.file, Self.ann)
        _ = try story.revoke(story.file, Self.team)
        _ = try story.grant(story.file, Self.otherTeam, .viewer)
        #expect(try story.role(story.file, Self.asAnn) == .viewer)
    }

    @Test func `an editor's grant neither lowers a role nor overrides a denial`() throws {
        var story = try AccessFixture()
        let carl = Actor(user: 22)
        _ = try story.grant(story.top, Principal(kind: .user, number: 22), .editor)
        _ = try story.grant(story.top, Self.team, .owner)
        #expect(try story.grant(story.top, Self.ann, .viewer, by: carl) == nil)
        #expect(try story.role(story.file, Self.asAnn) == .owner)
        _ = try story.grant(story.middle, Self.team, .denied)
        #expect(try story.grant(story.file, Self.ann, .viewer, by: carl) == nil)
        #expect(try story.role(story.top, Self.asAnn) == .owner)
        #expect(try story.role(story.file, Self.asAnn) == nil)
        _ = try story.grant(story.middle, Self.ann, .viewer)
        #expect(try story.role(story.file, Self.asAnn) == .viewer)
        #expect(try story.shard.problems() == [])
    }

    @Test func `only owners can change an owner's grant`() throws {
        var story = try AccessFixture()
        _ = try story.grant(story.top, Self.ann, .editor)
        _ = try story.grant(story.file, Self.ann, .viewer)
        #expect(try story.revoke(story.file, Self.ann, by: Self.asAnn) == .forbidden)
        #expect(try story.role(story.file, Self.asAnn) == .viewer)
        let carl = Actor(user: 22)
        _ = try story.grant(story.top, Principal(kind: .user, number: 22), .editor)
        #expect(try story.revoke(story.file, Self.ann, by: carl) == .roleTooHigh)
        #expect(try story.grant(story.file, Self.ann, .editor, by: carl) == .roleTooHigh)
        #expect(try story.revoke(story.top, Self.ann, by: Self.asAnn) == nil)
        #expect(try story.revoke(story.file, Self.ann, by: Self.asAnn) == nil)
        #expect(try story.shard.problems() == [])
    }

    @Test func `on one item, the account's grant precedes group denials, then group grants`()
        throws
    {
        var story = try AccessFixture()
        _ = try story.grant(story.top, Self.team, .viewer)
        _ = try story.grant(story.top, Self.otherTeam, .editor)
        #expect(try story.role(story.file, Self.asAnn) == .editor)
        _ = try story.grant(story.top, Self.team, .denied)
        #expect(try story.role(story.file, Self.asAnn) == nil)
        _ = try story.grant(story.top, Self.ann, .viewer)
        #expect(try story.role(story.file, Self.asAnn) == .viewer)
    }

    @Test func `a grant expires`() throws {
        var story = try AccessFixture()
        let end = story.shard.time + 100 * Shard.second
        _ = try story.grant(story.top, Self.ann, .viewer, expires: end)
        #expect(try story.role(story.file, Self.asAnn) == .viewer)
        story.shard.time = end
        #expect(try story.role(story.file, Self.asAnn) == nil)
    }

    @Test func `each role allows exactly its operations`() throws {
        var story = try AccessFixture()
        for role in [AccessRole.viewer, .commenter, .editor, .owner] {
            _ = try story.grant(story.top, Self.ann, role)
            story.shard.actor = Self.asAnn
            let rename = try story.shard.apply([.rename(story.file, "by \(role)")]).refused?.code
            #expect(rename == (role.rawValue >= AccessRole.editor.rawValue ? nil : .forbidden))
            let made = try story.shard.apply([.make("new \(role)", in: story.middle)]).refused
            #expect((made == nil) == (role.rawValue >= AccessRole.editor.rawValue))
        }
        #expect(try story.shard.problems() == [])
    }

    @Test func `an editor can grant and revoke no more than their own access`() throws {
        var story = try AccessFixture()
        let bob = Principal(kind: .user, number: 21)
        _ = try story.grant(story.top, Self.ann, .editor)
        #expect(try story.grant(story.file, bob, .editor, by: Self.asAnn) == nil)
        #expect(try story.grant(story.file, bob, .owner, by: Self.asAnn) == .roleTooHigh)
        #expect(try story.grant(story.file, bob, .denied, by: Self.asAnn) == .roleTooHigh)
        #expect(try story.revoke(story.file, bob, by: Self.asAnn) == nil)
        _ = try story.grant(story.file, bob, .owner)
        #expect(try story.revoke(story.file, bob, by: Self.asAnn) == .roleTooHigh)
        #expect(try story.grant(story.file, bob, .viewer, by: Self.asAnn) == .roleTooHigh)
        _ = try story.grant(story.top, Self.ann, .viewer)
        #expect(try story.grant(story.file, bob, .viewer, by: Self.asAnn) == .forbidden)
        #expect(try story.revoke(story.top, Self.ann, by: Self.asAnn) == nil)
        #expect(try story.role(story.top, Self.asAnn) == nil)
    }

    @Test func `the access query reports who can see an item, and why`() throws {
        var story = try AccessFixture()
        _ = try story.grant(story.top, Self.team, .viewer)
        _ = try story.grant(story.file, Self.ann, .editor)
        story.shard.actor = Self.owner
        guard case .access(let answer) = try story.shard.ask(.access(AccessQuery(item: story.file)))
        else {
            Issue.record("no answer")
            return
        }
        #expect(answer.owner == Shard.owner)
        #expect(answer.grants.map(\.item) == [story.file, story.top])
        #expect(answer.grants.map(\.grant.principal) == [Self.ann, Self.team])
        #expect(answer.grants.allSatisfy { $0.grant.grantedBy == Shard.owner })
        #expect(answer.grants.map(\.role) == [.editor, .viewer])
    }

    @Test func `the feed shows other users visible items, and reports the rest as gone`() throws {
        var story = try AccessFixture()
        _ = try story.grant(story.middle, Self.ann, .viewer)
        story.shard.actor = Self.owner
        _ = try story.shard.done(.rename(story.file, "renamed"))
        _ = try story.shard.file("secret", in: story.top)
        _ = try story.shard.done(.move(story.file, to: story.top))
        story.shard.actor = Self.asAnn
        let changes = try story.shard.changes().map(\.change)
        #expect(!changes.contains { $0.name == "secret" || $0.name == "renamed" })
        #expect(changes.last?.kind == .deleted && changes.last?.item == story.file)
    }

    @Test func `the feed hides from other users what happened before they had access`() throws {
        var story = try AccessFixture()
        let other = try story.shard.folder("other", in: story.top)
        _ = try story.shard.done(.rename(story.file, "dismissals"))
        _ = try story.grant(story.file, Principal(kind: .user, number: 21), .viewer)
        _ = try story.shard.done(.rename(story.file, "plan"), .move(story.file, to: other))
        _ = try story.grant(story.file, Self.ann, .viewer)
        _ = try story.shard.done(Self.link(story.file))
        for actor in [Self.asAnn, Self.byLink] {
            story.shard.actor = actor
            let changes = try story.shard.changes().map(\.change)
            #expect(
                changes.map(\.kind)
                    == [.created, .moved, .access, .moved, .moved, .access, .access])
            #expect(changes.allSatisfy { $0.name == "plan" && $0.parent == other })
            #expect(changes.allSatisfy { $0.parentBefore == nil && $0.principal == nil })
            guard
                case .activity(let activity) = try story.shard.ask(
                    .activity(ActivityQuery(countMax: 99)))
            else { throw Unanswered() }
            #expect(activity.changes.map(\.change) == changes.reversed())
        }
        _ = try story.grant(story.top, Self.ann, .viewer)
        story.shard.actor = Self.asAnn
        let folders = try story.shard.changes().compactMap(\.change.parentBefore)
        #expect(folders == [story.middle, story.middle, story.middle])
    }

    @Test func `only the owner and the user who trashed an item can restore it`() throws {
        var story = try AccessFixture()
        _ = try story.grant(story.top, Self.ann, .editor)
        _ = try story.grant(story.top, Self.otherTeam, .editor)
        story.shard.actor = Self.asAnn
        _ = try story.shard.done(.trash(TrashItem(item: .item(story.middle))))
        let restore = DriveOperationAction.restore(RestoreItem(item: .item(story.middle)))
        story.shard.actor = Actor(user: 21, groups: [ActorGroup(group: 31)])
        #expect(try story.shard.refused(restore) == .noItem)
        story.shard.actor = Self.asAnn
        _ = try story.shard.done(restore)
        #expect(try story.role(story.file, Self.asAnn) == .editor)
    }

    @Test func `the trash gives no more access than the former folder, and none once revoked`()
        throws
    {
        var story = try AccessFixture()
        _ = try story.grant(story.top, Self.ann, .editor)
        let group = Principal(kind: .group, number: 77)
        _ = try story.grant(story.file, group, .denied)
        var member = Self.asAnn
        member.groups = [ActorGroup(group: 77)]
        story.shard.actor = member
        #expect(try story.shard.refused(.trash(TrashItem(item: .item(story.middle)))) == .forbidden)
        // She joins the group only after she has trashed the folder.
        story.shard.actor = Self.asAnn
        _ = try story.shard.done(.trash(TrashItem(item: .item(story.middle))))
        #expect(try story.role(story.middle, member) == .editor)
        #expect(try story.role(story.file, member) == nil)
        _ = try story.revoke(story.top, Self.ann)
        #expect(try story.role(story.middle, Self.asAnn) == nil)
        story.shard.actor = Self.asAnn
        let restore = DriveOperationAction.restore(RestoreItem(item: .item(story.middle)))
        #expect(try story.shard.refused(restore) == .noItem)
    }

    @Test func `a temporary editor can't grant access that outlasts their own`()
        throws
    {
        var story = try AccessFixture()
        let end = story.shard.time + 100 * Shard.second
        let bob = Principal(kind: .user, number: 21)
        _ = try story.grant(story.top, Self.ann, .editor, expires: end)
        #expect(try story.grant(story.file, bob, .viewer, by: Self.asAnn) == .expiryTooLate)
        #expect(try story.grant(story.file, Self.ann, .editor, by: Self.asAnn) == .expiryTooLate)
        #expect(try story.grant(story.file, bob, .viewer, expires: end, by: Self.asAnn) == nil)
        story.shard.actor = Self.asAnn
        #expect(try story.shard.refused(Self.link(story.file)) == .expiryTooLate)
        #expect(try story.shard.done(Self.link(story.file, expires: end)).item == story.file)
    }

    @Test func `a guest can't overwrite a symbolic link`() throws {
        var shard = try Shard()
        let file = try shard.file("a")
        let content = Content(source: .small(SmallContent(data: [1])))
        var write = WriteFile(item: .item(file), content: content)
        guard case .putLink(var link) = Self.link(file) else { throw Unanswered() }
        link.role = .editor
        _ = try shard.done(.putLink(link))
        shard.actor = Self.byLink
        _ = try shard.done(.write(write))
        shard.actor = Actor(user: Shard.owner)
        write.type = "inode/symlink"
        _ = try shard.done(.write(write))
        shard.actor = Self.byLink
        write.type = nil
        #expect(try shard.refused(.write(write)) == .forbidden)
        #expect(try shard.refused(ContentTests.save(file, base: 2, content)) == .forbidden)
        shard.actor = Actor(user: Shard.owner)
        _ = try shard.done(.write(write))
        shard.actor = Self.byLink
        let restore = RestoreVersion(item: .item(file), version: 2)
        #expect(try shard.refused(.restoreVersion(restore)) == .forbidden)
    }

    @Test func `an editor can't grant access below a denial`() throws {
        var story = try AccessFixture()
        let bob = Principal(kind: .user, number: 21)
        _ = try story.grant(story.top, Self.ann, .editor)
        _ = try story.grant(story.middle, bob, .denied)
        _ = try story.grant(story.middle, Principal(kind: .link), .denied)
        #expect(try story.grant(story.file, bob, .viewer, by: Self.asAnn) == .roleTooHigh)
        story.shard.actor = Self.asAnn
        #expect(try story.shard.refused(Self.link(story.file)) == .roleTooHigh)
        #expect(try story.grant(story.file, bob, .viewer) == nil)
    }

    @Test func `an editor can't move an item out from under an owner's denial`() throws {
        var story = try AccessFixture()
        let other = try story.shard.folder("other", in: story.top)
        _ = try story.grant(story.top, Self.ann, .editor)
        _ = try story.grant(story.middle, Principal(kind: .user, number: 21), .denied)
        story.shard.actor = Self.asAnn
        #expect(try story.shard.refused(.move(story.file, to: other)) == .accessKept)
        _ = try story.shard.done(.trash(TrashItem(item: .item(story.file))))
        let restore = RestoreItem(item: .item(story.file), parent: .item(other))
        #expect(try story.shard.refused(.restore(restore)) == .accessKept)
        story.shard.actor = Self.owner
        _ = try story.shard.done(.restore(restore))
    }

    @Test func `an editor can't move an item to where a user has more access than owners gave`()
        throws
    {
        var story = try AccessFixture()
        _ = try story.grant(story.top, Self.ann, .editor)
        _ = try story.grant(story.top, Self.team, .editor)
        _ = try story.grant(story.middle, Self.team, .viewer)
        let move = DriveOperationAction.move(story.file, to: story.top)
        story.shard.actor = Self.asAnn
        #expect(try story.shard.refused(move) == .accessKept)
        _ = try story.revoke(story.middle, Self.team)
        story.shard.actor = Self.asAnn
        _ = try story.shard.done(move)
    }

    @Test func `a move makes no user an owner, whatever their groups`() throws {
        var story = try AccessFixture()
        let bob = Actor(user: 21, groups: [ActorGroup(group: 30)])
        _ = try story.grant(story.top, Self.team, .owner)
        _ = try story.grant(story.top, Principal(kind: .user, number: 22), .editor)
        _ = try story.grant(story.middle, Principal(kind: .user, number: 21), .viewer)
        #expect(try story.role(story.file, bob) == .viewer)
        story.shard.actor = Actor(user: 22)
        #expect(try story.shard.refused(.move(story.file, to: story.top)) == .accessKept)
    }

    @Test func `a user's access to part of a shared folder doesn't block moves by others`() throws {
        var story = try AccessFixture()
        _ = try story.grant(story.top, Self.team, .editor)
        _ = try story.grant(story.middle, Principal(kind: .user, number: 21), .viewer)
        story.shard.actor = Self.asAnn
        _ = try story.shard.done(.move(story.file, to: story.top))
        _ = try story.shard.done(.move(story.file, to: story.middle))
    }

    @Test func `a user who is denied an item is denied its copy`() throws {
        var story = try AccessFixture()
        _ = try story.grant(story.top, Self.ann, .editor)
        _ = try story.grant(story.middle, Self.ann, .denied)
        _ = try story.grant(story.middle, Principal(kind: .user, number: 21), .viewer)
        let copy = try #require(
            try story.shard.done(.copy(story.middle, to: story.top, "copy")).item)
        #expect(try story.role(copy, Self.asAnn) == nil)
        #expect(try story.role(copy, Actor(user: 21)) == nil)
        // The user who makes the copy keeps access.
        _ = try story.grant(story.middle, Self.team, .denied)
        _ = try story.grant(story.middle, Self.ann, .viewer)
        story.shard.actor = Self.asAnn
        let own = try #require(
            try story.shard.done(.copy(story.middle, to: story.top, "own")).item)
        #expect(try story.role(own, Self.asAnn) == .viewer)
        _ = try story.grant(story.middle, Self.ann, .denied)
        _ = try story.shard.done(.trash(TrashItem(item: .item(own))))
        let whole = try #require(
            try story.shard.done(.copy(story.top, to: WellKnownItem.root, "whole")).item)
        _ = try story.grant(whole, Self.ann, .viewer)
        #expect(try story.shard.info("whole/copy/file") != nil)
        story.shard.actor = Self.asAnn
        #expect(try story.shard.names(in: whole) == [])
        #expect(try story.shard.problems() == [])
    }

    @Test func `a transaction examines a limited number of grants`() throws {
        var limits = Limits()
        limits.comparedGrantCountMax = 5
        var story = try AccessFixture(limits: limits)
        for user in 20..<23 as Range<UInt64> {
            _ = try story.grant(story.top, Principal(kind: .user, number: user), .editor)
        }
        story.shard.actor = Self.asAnn
        #expect(
            try story.shard.refused(.move(story.file, to: story.top)) == .transactionTooLarge)
    }

    @Test func `an editor can't admit a user whom an owner has denied`() throws {
        var story = try AccessFixture()
        let other = try story.shard.folder("other", in: story.top)
        _ = try story.grant(story.top, Self.ann, .editor)
        _ = try story.grant(story.top, Self.otherTeam, .denied)
        _ = try story.grant(other, Self.otherTeam, .viewer)
        story.shard.actor = Actor(user: 20)
        #expect(try story.shard.refused(.move(story.file, to: other)) == .accessKept)
    }

    @Test func `an item trashed before its folder keeps the folder's denials`() throws {
        var story = try AccessFixture()
        let other = try story.shard.folder("other", in: story.top)
        let bob = Principal(kind: .user, number: 21)
        _ = try story.grant(story.top, Self.ann, .editor)
        _ = try story.grant(story.top, bob, .viewer)
        _ = try story.grant(story.middle, bob, .denied)
        story.shard.actor = Self.asAnn
        for item in [story.file, story.middle] {
            _ = try story.shard.done(.trash(TrashItem(item: .item(item))))
        }
        #expect(try story.role(story.file, Self.asAnn) == .editor)
        let restore = RestoreItem(item: .item(story.file), parent: .item(other))
        #expect(try story.shard.refused(.restore(restore)) == .accessKept)
    }

    @Test func `an editor's grant counts where an owner has granted access again`() throws {
        var story = try AccessFixture()
        let carl = Actor(user: 22)
        let bob = Actor(user: 21, groups: [ActorGroup(group: 30)])
        _ = try story.grant(story.top, Principal(kind: .user, number: 22), .editor)
        _ = try story.grant(story.top, Self.team, .denied)
        _ = try story.grant(story.middle, Self.team, .viewer)
        let asOne = Principal(kind: .user, number: 21)
        #expect(try story.grant(story.file, asOne, .editor, by: carl) == nil)
        #expect(try story.role(story.file, bob) == .editor)
        #expect(try story.role(story.middle, bob) == .viewer)
        #expect(try story.role(story.top, bob) == nil)
    }

    @Test func `an editor can't grant themselves access that outlasts their own`() throws {
        var story = try AccessFixture()
        _ = try story.grant(story.top, Self.ann, .editor)
        #expect(try story.grant(story.middle, Self.ann, .editor, by: Self.asAnn) == .roleTooHigh)
    }

    @Test func `a hidden path is refused like a missing path`() throws {
        var story = try AccessFixture()
        _ = try story.shard.folder("shared")
        story.shard.actor = Self.asAnn
        for path in ["top/middle/file", "top/middle", "top/nothing", "nothing"] {
            guard case .refused(let error) = try story.shard.ask(.stat(StatQuery(path: path)))
            else {
                Issue.record("\(path) is shown")
                continue
            }
            #expect(error == DriveError(code: .noItem, item: WellKnownItem.root))
        }
    }

    @Test func `a drive belongs to an account`() throws {
        var shard = try Shard()
        let answer = try shard.create(CreateDrive(drive: 9, owner: 0, byteCountMax: 1))
        #expect(answer.refused?.code == .principalMalformed)
    }

    // MARK: Links

    @Test func `access from a link can't be passed on`() throws {
        var story = try AccessFixture()
        _ = try story.shard.done(
            .putLink(
                PutLink(
                    item: .item(story.middle), token: Self.token, role: .editor, isDisabled: false))
        )
        let linked = Actor(user: 20, link: ActorLink(token: Self.token))
        #expect(try story.role(story.file, linked) == .editor)
        #expect(try story.grant(story.file, Self.ann, .editor, by: linked) == .forbidden)
    }

    @Test func `guests can't access each other's uploads`() throws {
        var story = try AccessFixture()
        var actors: [Actor] = []
        for byte in [1, 2] as [UInt8] {
            let token = FixedBytes<32> { _ in byte }
            _ = try story.shard.done(
                .putLink(
                    PutLink(
                        item: .item(story.middle), token: token, role: .editor, isDisabled: false)))
            actors.append(Actor(user: 0, link: ActorLink(token: token)))
        }
        story.shard.actor = actors[0]
        let begin = BeginUpload(byteCount: 10, item: .item(story.middle))
        let upload = try #require(try story.shard.done(.beginUpload(begin)).upload)
        story.shard.actor = actors[1]
        let cancel = DriveOperationAction.cancelUpload(CancelUpload(upload: upload))
        #expect(try story.shard.refused(cancel) == .noUpload)
        story.shard.actor = actors[0]
        _ = try story.shard.done(cancel)
    }

    @Test func `a disabled link counts no downloads, not even the owner's`() throws {
        var story = try AccessFixture()
        _ = try story.shard.done(Self.link(story.middle, isDisabled: true))
        story.shard.actor = Actor(user: Shard.owner, link: ActorLink(token: Self.token))
        #expect(try story.shard.refused(.countDownload(CountDownload())) == .noLink)
    }

    @Test func `an update keeps the fields that it doesn't name, and creates no share`() throws {
        var story = try AccessFixture()
        let enable = DriveOperationAction.updateLink(
            UpdateLink(item: .item(story.middle), token: Self.token, isDisabled: false))
        #expect(try story.shard.refused(enable) == .noLink)
        let promote = UpdateGrant(item: .item(story.file), principal: Self.ann, role: .editor)
        #expect(try story.shard.refused(.updateGrant(promote)) == .noGrant)
        _ = try story.shard.done(Self.link(story.middle, password: [1], isDisabled: true))
        _ = try story.shard.done(enable)
        let informed = Actor(user: 0, link: ActorLink(token: Self.token, password: [1]))
        #expect(try story.role(story.file, informed) == .viewer)
        #expect(try story.role(story.file, Self.byLink) == nil)
    }

    static let token = FixedBytes<32> { UInt8($0) }
    static let byLink = Actor(user: 0, link: ActorLink(token: token))

    static func link(
        _ item: UInt64, expires: UInt64? = nil, password: [UInt8]? = nil, max: UInt64? = nil,
        isDisabled: Bool = false
    ) -> DriveOperationAction {
        .putLink(
            PutLink(
                item: .item(item), token: token, role: .viewer, expires: expires,
                password: password, downloadCountMax: max, isDisabled: isDisabled))
    }

    @Test func `a link opens its item and the descendants until it is disabled`() throws {
        var story = try AccessFixture()
        _ = try story.shard.done(Self.link(story.middle))
        #expect(try story.role(story.file, Self.byLink) == .viewer)
        #expect(try story.role(story.top, Self.byLink) == nil)
        #expect(try story.shard.refused(.rename(story.file, "x")) == .forbidden)
        for off in [
            Self.link(story.middle, isDisabled: true),
            Self.link(story.middle, password: [1]),
            .removeLink(RemoveLink(token: Self.token)),
        ] {
            story.shard.actor = Self.owner
            _ = try story.shard.done(off)
            #expect(try story.role(story.file, Self.byLink) == nil)
        }
        story.shard.actor = Self.owner
        let end = story.shard.time + 10 * Shard.second
        _ = try story.shard.done(Self.link(story.middle, expires: end))
        story.shard.time = end
        #expect(try story.role(story.file, Self.byLink) == nil)
        #expect(try story.shard.problems() == [])
    }

    @Test func `an expiry in the past is refused, and access stays`() throws {
        var story = try AccessFixture()
        _ = try story.grant(story.top, Self.ann, .editor)
        let past = story.shard.time
        #expect(try story.grant(story.top, Self.ann, .viewer, expires: past) == .expiryInPast)
        #expect(try story.shard.refused(Self.link(story.top, expires: past)) == .expiryInPast)
        #expect(try story.role(story.file, Self.asAnn) == .editor)
    }

    @Test func `the access query reports the role that a link still gives`() throws {
        var story = try AccessFixture()
        _ = try story.shard.done(Self.link(story.middle, password: [1]))
        _ = try story.grant(story.file, Principal(kind: .link), .denied)
        for (item, role) in [(story.middle, AccessRole.viewer), (story.file, nil)] {
            guard case .access(let answer) = try story.shard.ask(.access(AccessQuery(item: item)))
            else { throw Unanswered() }
            #expect(answer.links.map(\.role) == [role])
        }
    }

    private struct Unanswered: Error {}

    @Test func `a link's password has to be the one that was checked`() throws {
        var story = try AccessFixture()
        _ = try story.shard.done(Self.link(story.middle, password: [1, 2]))
        let asked = Actor(user: 0, link: ActorLink(token: Self.token, password: [1, 2]))
        #expect(try story.role(story.file, asked) == .viewer)
        story.shard.actor = Self.owner
        _ = try story.shard.done(Self.link(story.middle, password: [3]))
        #expect(try story.role(story.file, asked) == nil)
    }

    @Test func `a link enforces its download limit`() throws {
        var story = try AccessFixture()
        _ = try story.shard.done(Self.link(story.middle, max: 2))
        story.shard.actor = Self.byLink
        #expect(try story.shard.done(.countDownload(CountDownload())).count == 1)
        #expect(try story.shard.done(.countDownload(CountDownload())).count == 2)
        #expect(try story.shard.refused(.countDownload(CountDownload())) == .linkExhausted)
    }

    @Test func `an owner's link works below a folder where links are denied`() throws {
        var story = try AccessFixture()
        _ = try story.grant(story.top, Self.ann, .editor)
        story.shard.actor = Self.asAnn
        _ = try story.shard.done(Self.link(story.file))
        #expect(try story.role(story.file, Self.byLink) == .viewer)
        _ = try story.grant(story.middle, Principal(kind: .link), .denied)
        #expect(try story.role(story.file, Self.byLink) == nil)
        story.shard.actor = Self.owner
        _ = try story.shard.done(Self.link(story.file))
        #expect(try story.role(story.file, Self.byLink) == .viewer)
    }

    @Test func `only owners can change an owner's link`() throws {
        var story = try AccessFixture()
        _ = try story.grant(story.top, Self.ann, .editor)
        story.shard.actor = Self.owner
        _ = try story.shard.done(Self.link(story.file, isDisabled: true))
        story.shard.actor = Self.asAnn
        #expect(try story.shard.refused(Self.link(story.file)) == .roleTooHigh)
        let remove = DriveOperationAction.removeLink(RemoveLink(token: Self.token))
        #expect(try story.shard.refused(remove) == .roleTooHigh)
    }

    @Test func `an item where links are denied stays hidden from a link on its ancestor`() throws {
        var story = try AccessFixture()
        _ = try story.shard.done(Self.link(story.top))
        _ = try story.grant(story.middle, Principal(kind: .link), .denied)
        #expect(try story.role(story.top, Self.byLink) == .viewer)
        #expect(try story.role(story.file, Self.byLink) == nil)
    }

    @Test func `the owner can list all shared items with their principals`() throws {
        var story = try AccessFixture()
        let end = story.shard.time + 100 * Shard.second
        _ = try story.grant(story.top, Self.ann, .editor)
        _ = try story.grant(story.top, Self.team, .viewer, expires: end)
        _ = try story.grant(story.middle, Self.otherTeam, .denied)
        story.shard.actor = Self.owner
        _ = try story.shard.done(Self.link(story.file))
        for countMax in 1...4 as ClosedRange<UInt32> {
            let shares = try story.shares(countMax: countMax)
            #expect(shares.map(\.info.name) == ["file", "top"])
            #expect(shares.map(\.grants.count) == [0, 2] && shares.map(\.links.count) == [1, 0])
            #expect(shares.last?.grants.map(\.grant.principal) == [Self.ann, Self.team])
        }
        // Expired shares and trashed items aren't listed.
        story.shard.time = end
        #expect(try story.shares().last?.grants.count == 1)
        _ = try story.shard.done(.trash(TrashItem(item: .item(story.file))))
        #expect(try story.shares().map(\.info.name) == ["top"])
        story.shard.actor = Self.asAnn
        #expect(try story.shard.ask(.shares(SharesQuery(countMax: 9))).isRefused)
    }

    @Test func `grants and links are removed with their item, and are limited in number`() throws {
        var limits = Limits()
        limits.grantCountMax = 1
        limits.linkCountMax = 1
        var story = try AccessFixture(limits: limits)
        _ = try story.grant(story.middle, Self.ann, .viewer)
        #expect(try story.grant(story.middle, Self.team, .viewer) == .tooManyGrants)
        #expect(
            try story.grant(story.middle, Principal(kind: .user), .viewer) == .principalMalformed)
        #expect(
            try story.grant(story.middle, Principal(kind: .link), .viewer) == .principalMalformed)
        story.shard.actor = Self.owner
        _ = try story.shard.done(Self.link(story.middle))
        let second = PutLink(
            item: .item(story.middle), token: FixedBytes { _ in 9 }, role: .viewer,
            isDisabled: false)
        #expect(try story.shard.refused(.putLink(second)) == .tooManyLinks)
        _ = try story.shard.done(.trash(TrashItem(item: .item(story.middle))))
        #expect(try story.role(story.file, Self.asAnn) == nil)
        #expect(try story.role(story.file, Self.byLink) == nil)
        story.shard.actor = Self.owner
        _ = try story.shard.done(.emptyTrash(EmptyTrash()))
        try story.shard.sweep()
        #expect(try story.shard.row()?.grantCount ?? 0 == 0)
        #expect(try story.shard.problems() == [])
    }
}
