import Drive
import DriveModel
import KeyValue
import Schema
import Testing

/// A team drive with a manager, an editor and a viewer. The manager acts at first.
@Suite struct TeamDriveTests {
    private let manager: UInt64 = 20
    private let editor: UInt64 = 21
    private let viewer: UInt64 = 22
    private let outsider: UInt64 = 23
    private let root = WellKnownItem.root
    private let managersDrive = Shard.drive + 1
    private var shard: Shard

    init() throws {
        var limits = Limits()
        limits.unorderedCountMax = 4
        shard = try Shard(limits: limits)
        try setTeam(changed: 1)
        shard.actor.user = manager
        _ = try shard.done(grant(editor, .editor), grant(viewer, .viewer))
    }

    private mutating func setTeam(isClosed: Bool = false, changed: UInt64) throws {
        let set = SetTeam(
            drive: Shard.drive, name: "design",
            firstManager: TeamManager(user: manager, drive: managersDrive),
            isClosed: isClosed, changed: changed)
        #expect(try shard.apply(.setTeam(set)).refused == nil)
    }

    private func grant(
        _ number: UInt64, _ role: AccessRole, on item: UInt64 = WellKnownItem.root,
        kind: PrincipalKind = .user, expires: UInt64? = nil
    ) -> DriveOperationAction {
        .grantAccess(
            GrantAccess(
                item: .item(item), principal: Principal(kind: kind, number: number), role: role,
                expires: expires))
    }

    private func remove(_ user: UInt64) -> DriveOperationAction {
        .revokeAccess(
            RevokeAccess(item: .item(root), principal: Principal(kind: .user, number: user)))
    }

    private mutating func role(of actor: Actor, on item: UInt64) throws -> AccessRole? {
        let before = shard.actor
        defer { shard.actor = before }
        shard.actor = actor
        return try shard.stat(item)?.role
    }

    private mutating func trashNames(for user: UInt64) throws -> [String] {
        shard.actor.user = user
        var query = TrashedQuery(countMax: 10)
        query.includesOthers = true
        guard case .list(let page) = try shard.ask(.trashed(query)) else { return ["refused"] }
        return page.items.map(\.name)
    }

    /// Creates a link to the root, and returns its guest.
    private mutating func guest() throws -> Actor {
        let token = FixedBytes<32> { _ in 1 }
        _ = try shard.done(
            .putLink(PutLink(item: .item(root), token: token, role: .viewer, isDisabled: false)))
        return Actor(user: 0, link: ActorLink(token: token))
    }

    @Test mutating func `the last manager can't leave, step down or expire`() throws {
        #expect(try shard.refused(remove(manager)) == .lastManager)
        #expect(try shard.refused(grant(manager, .editor)) == .lastManager)
        #expect(
            try shard.refused(grant(manager, .owner, expires: 2 * shard.time)) == .managerInvalid)
        #expect(try shard.refused(grant(5, .owner, kind: .group)) == .managerInvalid)
        let guest = try guest()
        #expect(try role(of: guest, on: root) == .viewer)
        _ = try shard.done(grant(editor, .owner), remove(manager))
        #expect(try shard.stat(root) == nil)
        #expect(try role(of: guest, on: root) == nil)
        #expect(try shard.problems() == [])
    }

    @Test mutating func `a team has at most 50 managers`() throws {
        for user in 101..<150 as Range<UInt64> { _ = try shard.done(grant(user, .owner)) }
        #expect(try shard.refused(grant(editor, .owner)) == .tooManyManagers)
    }

    @Test mutating func `only managers choose members, and read the audit trail`() throws {
        let folder = try shard.folder("plans")
        _ = try shard.done(grant(viewer, .owner, on: folder))
        for user in [manager, viewer, editor] {
            shard.actor.user = user
            let answer = try shard.ask(.audit(DriveAuditQuery(countMax: 1)))
            #expect((answer == .refused(DriveError(code: .noDrive))) == (user != manager))
        }
        #expect(try shard.refused(grant(outsider, .viewer)) == .forbidden)
        _ = try shard.done(grant(outsider, .viewer, on: folder), remove(editor))
    }

    @Test mutating func `a device that listed a folder during a demotion lists it again`() throws {
        let (synced, moved) = (try shard.folder("synced"), try shard.folder("moved"))
        let secret = try shard.file("secret", in: moved)
        _ = try shard.done(grant(editor, .denied, on: secret), grant(editor, .owner))
        var device = FolderMirror(of: synced, as: Actor(user: editor))
        try device.catchUp(shard)
        _ = try shard.done(.move(moved, to: synced))
        #expect(try !device.step(shard, countMax: 9))
        _ = try shard.done(grant(editor, .editor))
        #expect(try !device.step(shard, countMax: 9) && device.items[secret] == nil)
        _ = try shard.done(grant(editor, .owner))
        try device.catchUp(shard)
        #expect(device.items[secret] != nil)
    }

    @Test mutating func `a trashed item has the rights of its former place, wherever that moves`()
        throws
    {
        let (open, secret) = (try shard.folder("open"), try shard.folder("secret"))
        let (plan, pay) = (try shard.file("plan", in: open), try shard.file("pay", in: secret))
        _ = try shard.done(
            grant(editor, .denied, on: secret), .trash(TrashItem(item: .item(plan))),
            .trash(TrashItem(item: .item(pay))), .rename(secret, "renamed"))
        #expect(try trashNames(for: viewer) == [])
        #expect(try trashNames(for: editor) == ["plan"])
        #expect(try shard.refused(.restore(RestoreItem(item: .item(pay)))) == .noItem)
        #expect(try shard.refused(.deleteItem(DeleteItem(item: .item(plan)))) == .forbidden)
        #expect(try shard.refused(.emptyTrash(EmptyTrash())) == .noItem)
        #expect(try trashNames(for: manager) == ["pay", "plan"])
        _ = try shard.done(.move(open, to: secret))
        #expect(try trashNames(for: editor) == [])
    }

    @Test mutating func `a closed drive refuses everyone, and a late command changes nothing`()
        throws
    {
        let guest = try guest()
        try setTeam(isClosed: true, changed: 3)
        try setTeam(changed: 2)
        #expect(try shard.refused(.make("a")) == .noDrive)
        #expect(try role(of: guest, on: root) == nil)
        #expect(try role(of: Actor(user: Shard.owner), on: root) == .owner)
        try setTeam(changed: 4)
        #expect(try role(of: guest, on: root) == .viewer)
        #expect(try shard.stat(root)?.info.name == "design")
    }

    @Test(arguments: [false, true])
    mutating func `an appointment reaches the managers' own drives`(isCreatedLate: Bool) throws {
        let create = CreateDrive(drive: managersDrive, owner: manager, byteCountMax: 1 << 20)
        if !isCreatedLate { _ = try shard.create(create) }
        shard.actor.user = outsider
        _ = try shard.done(
            .appointManager(AppointManager(manager: TeamManager(user: viewer), name: "vera")))
        #expect(try role(of: Actor(user: viewer), on: root) == .owner)
        let outbox = ShardQuery(question: .deliveries(DeliveriesQuery(countMax: 100)))
        guard case .deliveries(let waiting) = try shard.machine.answer(outbox, from: shard.rows)
        else { throw DriveError(code: .malformed) }
        for message in waiting.deliveries {
            let deliver = DeliverToDrive(
                source: message.source, drive: message.target, sequence: message.sequence,
                delivery: message.row, series: 1)
            _ = try shard.apply(.deliver(deliver))
        }
        #expect(try shard.problems() == [])
        if isCreatedLate { _ = try shard.create(create) }
        let query = DriveQuery(
            drive: managersDrive, actor: Actor(user: manager), time: shard.time,
            question: .notices(NoticesQuery(after: 0, countMax: 10)))
        guard
            case .drive(let answer) = try shard.machine.answer(
                ShardQuery(question: .drive(query)), from: shard.rows),
            case .notices(let found) = answer.answer
        else { throw DriveError(code: .malformed) }
        let notice = try #require(found.notices.first { $0.row.event == .managerAppointed }).row
        #expect(notice.user == outsider && notice.drive == Shard.drive)
    }

    @Test mutating func `a personal drive keeps its grants when it goes to a team`() throws {
        shard = try Shard()
        _ = try shard.done(
            grant(editor, .owner), grant(5, .owner, kind: .group), grant(manager, .denied))
        let appoint = AppointManager(manager: TeamManager(user: outsider), name: "otto")
        #expect(try shard.refused(.appointManager(appoint)) == .noDrive)
        try setTeam(changed: 1)
        #expect(try shard.row()?.team?.managers.map(\.user) == [manager, editor])
        #expect(
            try role(of: Actor(user: viewer, groups: [ActorGroup(group: 5)]), on: root) == .editor)
        #expect(try shard.problems() == [])
    }

    @Test mutating func `the team's bucket gives each member only their rights`() throws {
        for key in ["a", "b/", "b/1", "c/1", "d", "e"] {
            _ = try shard.done(.putObject("t/" + key))
        }
        for name in ["c", "d"] {
            let item = try #require(try shard.info(name)).entry.item
            _ = try shard.done(grant(editor, .denied, on: item))
        }
        shard.actor.user = editor
        #expect(try shard.keys(in: "t/", countMax: 1) == ["a", "b/", "b/1", "e"])
        #expect(try shard.keys(in: "t/", delimiter: "/") == ["a", "b/", "e"])
        #expect(try shard.keys(in: "t/c/") == [])
        #expect(try shard.keys(in: "t/", start: Array("c/0".utf8)) == ["e"])
        #expect(try shard.refusal(ofObject: "t/c/1") == .noItem)
        for key in ["c/", "c/2", "d"] { #expect(try shard.refused(.putObject("t/" + key)) != nil) }
        _ = try shard.done(.putObject("t/f/g/1"), .deleteObject(at: "t/a"))
        shard.actor.user = viewer
        for key in ["h", "h/", "b/"] {
            #expect(try shard.refused(.putObject("t/" + key)) == .forbidden)
        }
        for key in ["e", "b/"] {
            #expect(try shard.refused(.deleteObject(at: "t/" + key)) == .forbidden)
        }
        shard.actor.user = outsider
        #expect(try shard.refusal(ofObject: "t/") == .noBucket)
        #expect(throws: DriveError.self) { try shard.keys(in: "") }
        #expect(try shard.problems() == [])
    }

    @Test mutating func `a multipart upload belongs to the editor who began it`() throws {
        let begin = DriveOperationAction.multipart(
            MultipartChange(step: .begin(BeginMultipart(name: "a", isUnique: false))))
        let upload = try #require(try shard.done(begin).upload)
        shard.actor.user = viewer
        #expect(try shard.refused(begin) == .forbidden)
        shard.actor.user = editor
        let own = try shard.done(begin).upload
        let finish = FinishMultipart(upload: upload, revision: 1, byteCountSaved: 0)
        #expect(try shard.refused(.multipart(MultipartChange(step: .finish(finish)))) == .noUpload)
        guard
            case .multiparts(let found) = try shard.ask(
                .multiparts(MultipartsQuery(prefix: [], countMax: 9)))
        else { throw DriveError(code: .malformed) }
        #expect(found.uploads.map(\.number) == [own])
        _ = try shard.done(.cancelUpload(CancelUpload(upload: own ?? 0)))
        #expect(try shard.problems() == [])
    }
}
