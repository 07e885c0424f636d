import Drive
import DriveModel
import KeyValue
import Schema
import Testing

@Suite struct PolicyTests {
    private static let (manager, member, outsider): (UInt64, UInt64, UInt64) = (20, 21, 22)
    private static let minute = 60 * Shard.second
    private static let root = WellKnownItem.root

    /// A team drive, whose manager is the actor.
    private var shard: Shard
    private let file: UInt64

    init() throws {
        var limits = Limits()
        limits.sweptFileCount = 2
        shard = try Shard(limits: limits)
        let team = SetTeam(
            drive: Shard.drive, name: "design", firstManager: TeamManager(user: Self.manager),
            isClosed: false, changed: 1)
        _ = try shard.apply(.setTeam(team))
        shard.actor = Actor(user: Self.manager)
        file = try shard.file("file")
        _ = try shard.done(Self.grant(Self.root, to: Self.member))
    }

    private static func policy(_ kind: PolicyKind, _ limit: UInt64 = 0) -> DrivePolicy {
        DrivePolicy(rules: [PolicyRule(kind: kind, limit: limit)])
    }

    private static func set(_ kind: PolicyKind, _ limit: UInt64? = 0) -> DriveOperationAction {
        .setPolicy(SetPolicy(kind: kind, limit: limit))
    }

    private static func grant(
        _ item: UInt64, to user: UInt64, _ role: AccessRole = .editor, groups: [ActorGroup] = []
    ) -> DriveOperationAction {
        .grantAccess(
            GrantAccess(
                item: .item(item), principal: Principal(kind: .user, number: user), role: role,
                granteeGroups: groups))
    }

    private func admits(_ actor: Actor, under policy: DrivePolicy? = nil) throws -> Bool {
        var actor = actor
        actor.policy = policy
        return try shard.machine.role(
            of: actor, on: file, in: Shard.drive, time: shard.time, from: shard.rows) != nil
    }

    private func link() throws -> ShareLinkInfo? {
        guard case .access(let found) = try shard.ask(.access(AccessQuery(item: file))) else {
            return nil
        }
        return found.links.first
    }

    private mutating func setCluster(_ policy: DrivePolicy) throws {
        let actor = exchange(&shard.actor, with: Actor(user: Shard.owner))
        _ = try shard.done(.setRetention(SetRetentionTimes(policy: policy)))
        shard.actor = actor
    }

    private mutating func sweep(after time: UInt64) throws {
        shard.time += time
        try shard.sweep()
        #expect(try shard.problems() == [])
    }

    @Test(arguments: [PolicyKind.noLinks, .linkPassword, .linkAge, .membersOnly])
    mutating func `a rule blocks an existing link until it is lifted`(kind: PolicyKind) throws {
        let limit = kind.limits.lowerBound
        _ = try shard.done(AccessTests.link(file))
        shard.time += Self.minute
        #expect(try !admits(AccessTests.byLink, under: Self.policy(kind, limit)))
        _ = try shard.done(Self.set(kind, limit))
        #expect(try !admits(AccessTests.byLink))
        #expect(
            try shard.ask(.link(LinkQuery(token: AccessTests.token)))
                == .refused(DriveError(code: .noLink)))
        #expect(try link()?.blockedBy == kind)
        let refusal = try shard.apply([AccessTests.link(file)]).refused
        #expect(refusal?.description.contains(kind.settingName) == true)
        _ = try shard.done(Self.set(kind, nil))
        #expect(try admits(AccessTests.byLink))
        #expect(try shard.audits().prefix(2).map(\.kind) == [.policyReset, .policySet])
    }

    @Test mutating func `a blocked link can be disabled, or given a password`() throws {
        _ = try shard.done(AccessTests.link(file), Self.set(.linkPassword))
        _ = try shard.done(AccessTests.link(file, isDisabled: true))
        _ = try shard.done(AccessTests.link(file, password: [1]))
        #expect(try link()?.role == .viewer)
    }

    @Test mutating func `a link gets the shorter of both ages, and can't be extended`() throws {
        _ = try shard.done(Self.set(.linkAge, 9 * Self.minute))
        shard.actor.policy = Self.policy(.linkAge, Self.minute)
        #expect(
            try shard.refused(AccessTests.link(file, expires: shard.time + 2 * Self.minute))
                == .policy)
        _ = try shard.done(AccessTests.link(file))
        let end = shard.time + Self.minute
        #expect(try shard.refused(AccessTests.link(file, expires: end + 1)) == .policy)
        shard.actor.policy = nil
        #expect(try link()?.link.expires == end)
    }

    @Test mutating func `only managers set rules, and only stricter ones`() throws {
        #expect(try shard.refused(Self.set(.trashTime, Limits().trashTime + 1)) == .policy)
        #expect(try shard.refused(Self.set(.linkAge, .max)) == .malformed)
        shard.actor.policy = Self.policy(.linkAge, Self.minute)
        #expect(try shard.refused(Self.set(.linkAge, Self.minute + 1)) == .policy)
        #expect(
            try shard.refused(.setRetention(SetRetentionTimes(policy: DrivePolicy()))) == .noDrive)
        shard.actor = Actor(user: Self.member)
        #expect(try shard.refused(Self.set(.noLinks)) == .forbidden)
    }

    @Test mutating func `a node that was paused can't set old retention times or an old quota`()
        throws
    {
        shard.actor = Actor(user: Shard.owner)
        let read = shard.time
        let times = SetRetentionTimes(policy: Self.policy(.trashTime, Self.minute))
        let bodies: [DriveCommandBody] = [
            .transaction(
                DriveTransaction(
                    drive: Shard.drive, actor: shard.actor,
                    operations: [DriveOperation(action: .setRetention(times))])),
            .setRetention(SetRetention(drive: Shard.drive, time: Self.minute)),
            .setQuota(SetQuota(drive: Shard.drive, byteCountMax: 1)),
        ]
        for body in bodies {
            for (age, code) in [(31, .checkTooOld), (29, nil)] as [(UInt64, DriveErrorCode?)] {
                let before = try shard.rows.pairs()
                let answer = try shard.machine.apply(
                    DriveCommand(read: read, body: body), time: read + age * Self.minute,
                    to: &shard.rows)
                #expect(answer.refused?.code == code)
                #expect(try (shard.rows.pairs() == before) == (code != nil))
            }
        }
    }

    @Test mutating func `with members-only, older shares give outsiders nothing`() throws {
        let outsider = Actor(user: Self.outsider)
        _ = try shard.done(Self.grant(file, to: Self.outsider))
        #expect(try admits(outsider))
        #expect(try !admits(outsider, under: Self.policy(.membersOnly)))
        _ = try shard.done(Self.set(.membersOnly))
        #expect(try !admits(outsider))
        #expect(try admits(Actor(user: Self.member)))
        shard.actor = outsider
        #expect(try shard.allChanges(after: 0, countMax: 10) == nil)
    }

    @Test mutating func `with members-only, new shares are for members, and managers add those`()
        throws
    {
        shard.actor.policy = Self.policy(.membersOnly)
        let group = GrantAccess(
            item: .item(Self.root), principal: Principal(kind: .group, number: 30), role: .viewer)
        _ = try shard.done(
            .grantAccess(group), Self.grant(file, to: Self.member),
            Self.grant(file, to: 23, .denied))
        #expect(try shard.refused(Self.grant(file, to: Self.outsider)) == .policy)
        _ = try shard.done(Self.grant(file, to: Self.outsider, groups: [ActorGroup(group: 30)]))
        shard.actor.user = Self.member
        #expect(try shard.refused(Self.grant(Self.root, to: 24)) != nil)
    }

    @Test func `members-only leaves personal drives alone`() throws {
        var own = try Shard()
        own.actor.policy = Self.policy(.membersOnly)
        let file = try own.file("file")
        _ = try own.done(Self.grant(file, to: Self.outsider), AccessTests.link(file))
        #expect(try own.refused(Self.set(.noLinks)) == .forbidden)
    }

    @Test mutating func `a new trash time applies to the items that are in the trash`() throws {
        _ = try shard.done(.trash(TrashItem(item: .item(file))))
        try setCluster(Self.policy(.trashTime, 3 * Limits().trashTime))
        try sweep(after: 2 * Limits().trashTime)
        #expect(try shard.stat(file) != nil)
        _ = try shard.done(Self.set(.trashTime, Self.minute))
        try sweep(after: 0)
        #expect(try shard.stat(file) == nil)
    }

    @Test(arguments: [false, true])
    mutating func `a request gives its times only to a drive that has none`(hasTimes: Bool) throws {
        if hasTimes { try setCluster(DrivePolicy()) }
        shard.actor.policy = Self.policy(.trashTime, Self.minute)
        _ = try shard.done(.trash(TrashItem(item: .item(file))))
        try sweep(after: 2 * Self.minute)
        #expect(try (shard.stat(file) != nil) == hasTimes)
    }

    @Test mutating func `a new versions time applies to all old versions, except kept ones`() throws
    {
        let files = try (0..<7).map { try shard.file("\($0)") }
        for file in files {
            for base in 0..<2 as Range<UInt8> {
                let content = Content(source: .small(SmallContent(data: [base])))
                _ = try shard.done(
                    .save(SaveFile(item: .item(file), baseVersion: UInt64(base), content: content)))
            }
        }
        _ = try shard.done(
            .keepVersion(KeepVersion(item: .item(files[0]), version: 1, isKept: true)))
        try setCluster(Self.policy(.versionTime, .max))
        try sweep(after: 2 * Limits().versionAgeMax)
        #expect(try files.map { try shard.versions(of: $0).count } == [2, 2, 2, 2, 2, 2, 2])
        _ = try shard.done(Self.set(.versionTime, Self.minute))
        try sweep(after: 0)
        #expect(try files.map { try shard.versions(of: $0).count } == [2, 1, 1, 1, 1, 1, 1])
        #expect(try shard.row()?.agingCheck == nil)
    }
}
