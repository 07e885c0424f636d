import Drive
import DriveModel
import DriveShards
import HuntRunner
import KeyValue
import Schema
import Testing

private let root = WellKnownItem.root
private let day = 86_400 * Shard.second
private let editor: UInt64 = 8

@Suite struct RewindTests {
    @Test func `rewound folders equal the past of a model`() {
        var lines: [String] = []
        let isPassed = Hunt.rewinds.run(seeds: 1...12) { lines.append($0) }
        #expect(isPassed, "\(lines)")
    }

    @Test func `swapped names and nested folders return, and a second rewind has nothing to do`()
        throws
    {
        var shard = try Shard(rewinding: Limits())
        let (one, two) = (try shard.put("one", 1), try shard.put("two", 2))
        let outer = try shard.folder("outer")
        let inner = try shard.folder("inner", in: outer)
        let past = shard.time
        _ = try shard.done(.rename(one, "x"), .rename(two, "one"), .rename(one, "two"))
        _ = try shard.done(.move(inner, to: root), .move(outer, to: inner))
        try shard.put("two", 9)
        try shard.put("ransom", 9)
        let counts = try shard.rewind(to: past).rewinds[0].counts
        #expect(
            counts
                == RewindCounts(restored: 0, reverted: 1, moved: 3, trashed: 1, skipped: 0, done: 5)
        )
        #expect(try shard.names() == ["one", "outer", "two"])
        #expect(try shard.names(in: outer) == ["inner"])
        #expect(try shard.names(in: WellKnownItem.trash) == ["ransom"])
        #expect(try shard.versions(of: one).map(\.version.byteCount) == [1, 9, 1])
        #expect(try shard.rewind(to: past).items.isEmpty)
    }

    @Test func `deleted versions and an emptied trash return, even to a full drive`() throws {
        var shard = try Shard(rewinding: Limits())
        let (folder, file) = (try shard.folder("folder"), try shard.put("file", 1))
        try shard.put("inside", 2, in: folder)
        let past = shard.time
        try shard.put("file", 9)
        _ = try shard.done(.deleteVersion(DeleteVersion(item: .item(file), version: 1)))
        _ = try shard.done(.trash(TrashItem(item: .item(folder))), .emptyTrash(EmptyTrash()))
        try shard.sweep()
        try shard.put("filler", 60_000)
        _ = try shard.apply(.setQuota(SetQuota(drive: Shard.drive, byteCountMax: 50_000)))
        #expect(try shard.rewind(to: past).skipped.isEmpty)
        #expect(try shard.size("file") == 1)
        #expect(try shard.size("folder/inside") == 2)
    }

    @Test(arguments: [true, false]) func `only the changes of one user or device are undone`(
        isByDevice: Bool
    ) throws {
        var shard = try Shard(rewinding: Limits())
        for name in ["theirs", "both", "mine"] { try shard.put(name, 1) }
        let past = shard.time
        try shard.put("theirs", 2)
        shard.actor = Actor(user: isByDevice ? Shard.owner : editor, device: 5)
        for name in ["theirs", "both"] { try shard.put(name, 9) }
        let folder = try shard.folder("new")
        shard.actor = Actor(user: Shard.owner)
        for name in ["both", "mine"] { try shard.put(name, 3) }
        try shard.put("work", 4, in: folder)
        let target = RewindTarget(
            folder: root, time: past, user: isByDevice ? nil : editor, device: isByDevice ? 5 : nil)
        #expect(
            try shard.step(.begin(BeginRewind(target: target, isConfirmed: true))).skipped == [
                "both": .changedByOthers, "new": .notEmpty,
            ])
        #expect(try ["theirs", "both", "mine", "new/work"].map(shard.size) == [2, 3, 3, 4])
    }

    @Test func `changes after the preview stay, and so do locked files`() throws {
        var shard = try Shard(rewinding: Limits())
        let files = try ["edited", "locked", "renamed", "late"].map { try shard.put($0, 1) }
        let past = shard.time
        for name in ["edited", "locked"] { try shard.put(name, 9) }
        _ = try shard.done(.rename(files[2], "other"))
        let folder = try shard.folder("new")
        let preview = try shard.rewind(to: past, isConfirmed: false)
        #expect(preview.rewinds[0].phase == .ready && preview.items.count == 4)
        for name in ["edited", "late"] { try shard.put(name, 3) }
        try shard.put("work", 4, in: folder)
        let lock = LockItem(
            item: .item(files[1]), token: FixedBytes { _ in 1 }, isShared: false, isDeep: false,
            duration: day)
        _ = try shard.done(.lock(lock))
        try shard.put("renamed", 5)
        let result = try shard.step(.confirm(preview.reference))
        #expect(
            result.items.map(\.row.skipped) == [
                .changedMeanwhile, .locked, .nameTaken, .changedMeanwhile, .notEmpty,
                .changedMeanwhile, .changedMeanwhile,
            ])
        #expect(
            try ["edited", "locked", "late", "new/work", "renamed", "renamed (1)"].map(shard.size)
                == [3, 9, 3, 4, 5, 1])
    }

    @Test func `items that were moved in go back, and never to the trash`() throws {
        var shard = try Shard(rewinding: Limits())
        let (folder, gone) = (try shard.folder("folder"), try shard.folder("gone"))
        let (guest, orphan) = (try shard.put("guest", 1), try shard.put("orphan", 1, in: gone))
        let past = shard.time
        _ = try shard.done(
            .move(guest, to: folder), .move(orphan, to: folder),
            .trash(TrashItem(item: .item(gone))))
        try shard.put("guest", 2, in: folder)
        #expect(try shard.rewind(folder, to: past).skipped == ["orphan": .folderGone])
        #expect(try ["guest", "folder/orphan"].map(shard.size) == [2, 1])
    }

    @Test func `a refusal halfway through an item skips only that item`() throws {
        var limits = Limits()
        limits.childCountMax = 2
        var shard = try Shard(rewinding: limits)
        try shard.put("first", 1)
        let second = try shard.put("second", 1)
        let past = shard.time
        _ = try shard.done(.trash(TrashItem(item: .item(second))))
        for name in ["first", "new"] { try shard.put(name, 9) }
        #expect(try shard.rewind(to: past).skipped == ["second": .limit])
        #expect(try shard.size("first") == 1)
    }

    @Test func `only the owner of the drive can rewind, and it is audited`() throws {
        var shard = try Shard(rewinding: Limits())
        let reference = try shard.rewind(to: shard.time, isConfirmed: false).reference
        for (user, code) in [(editor, DriveErrorCode.forbidden), (99, .noItem)] {
            shard.actor.user = user
            for step in [.to(shard.time), .confirm(reference), RewindChangeStep.cancel(reference)] {
                #expect(try shard.refusal(of: step) == code)
            }
            for number in [nil, reference.number] {
                #expect(
                    try shard.ask(.rewinds(RewindsQuery(folder: root, number: number)))
                        == .refused(DriveError(code: code, item: root)))
            }
        }
        shard.actor.user = Shard.owner
        _ = try shard.step(.confirm(reference))
        guard case .audit(let trail) = try shard.ask(.audit(DriveAuditQuery(countMax: 9))) else {
            throw DriveError(code: .malformed)
        }
        #expect(trail.items.map(\.row.kind) == [.rewound, .granted])
    }

    @Test func `rewinds can be cancelled, are limited, and expire`() throws {
        var shard = try Shard(rewinding: Limits())
        let past = shard.time
        try shard.put("new", 1)
        let reference = try shard.rewind(to: past, isConfirmed: false).reference
        #expect(try shard.step(.cancel(reference)).rewinds[0].phase == .cancelled)
        #expect(try shard.refusal(of: .confirm(reference)) == .noRewind)
        for _ in 0..<4 { _ = try shard.done(.rewind(RewindChange(step: .to(past)))) }
        #expect(try shard.refusal(of: .to(past)) == .tooManyRewinds)
        try shard.sweep()
        shard.time += day
        try shard.sweep()
        #expect(try shard.row()?.rewindDue == nil)
        #expect(try shard.problems().isEmpty)
    }

    @Test func `the feed keeps the rewind time up to its limit, and is trimmed in batches`() throws
    {
        var limits = Limits()
        (limits.changeCountMax, limits.rewind.changeCountMax, limits.raisedChangeCount) = (4, 20, 2)
        var shard = try Shard(rewinding: limits)
        let past = shard.time
        for size in 1...21 { try shard.put("file", size) }
        #expect(try shard.refusal(of: .to(past)) == .rewindTooFar)
        #expect(try shard.refusal(of: .to(shard.time + day)) == .rewindInFuture)
        _ = try shard.rewind(to: past + Shard.second)
        #expect(try shard.size("file") == 1)
        shard.time += 8 * day
        #expect(try shard.refusal(of: .to(shard.time - 7 * day)) == .rewindTooFar)
        try shard.put("file", 2)
        #expect(try shard.row().map { $0.changeNext - $0.changeFirst } == 18)
    }

    @Test func `an editor can't push changes out of the history`() throws {
        var limits = Limits()
        (limits.changeCountMax, limits.rewind.changeCountMax, limits.raisedChangeCount) = (4, 20, 2)
        var shard = try Shard(rewinding: limits)
        let file = try shard.put("file", 1)
        let editor = Principal(kind: .user, number: 20)
        _ = try shard.done(
            .grantAccess(
                GrantAccess(item: .item(WellKnownItem.root), principal: editor, role: .editor)))
        let past = shard.time
        shard.actor = Actor(user: 20)
        let refusals = try (0..<30).map { try shard.apply([.rename(file, "\($0)")]).refused?.code }
        #expect(refusals[0] == nil && refusals[29] == .historyFull)
        shard.actor = Actor(user: Shard.owner)
        _ = try shard.rewind(to: past)
        #expect(try shard.names() == ["file"])
        shard.time += 8 * day
        shard.actor = Actor(user: 20)
        _ = try shard.done(.rename(file, "later"))
    }

    @Test func `answers hide former names`() throws {
        var shard = try Shard()
        let file = try shard.put("secret", 1)
        let past = shard.time
        _ = try shard.apply(.setRetention(SetRetention(drive: Shard.drive, time: day)))
        _ = try shard.done(.rename(file, "public"))
        #expect(try shard.changes().allSatisfy { $0.change.before == nil })
        #expect(try shard.rewind(to: past).items.map(\.path) == ["secret"])
    }

    @Test func `an alert counts each existing item once, and offers the time before the attack`()
        throws
    {
        var limits = Limits()
        limits.rewind.alertCount = 3
        var shard = try Shard(rewinding: limits)
        let files = try ["a", "b", "c", "d"].map { try shard.put($0, 1) }
        shard.actor.user = editor
        try shard.put("d", 2)
        shard.time += 800 * Shard.second
        for name in ["note", "a", "a", "new", "new"] { try shard.put(name, 9) }
        _ = try shard.done(.rename(files[1], "b.locked"))
        #expect(try shard.alerts().isEmpty)
        shard.time += 500 * Shard.second
        _ = try shard.done(.trash(TrashItem(item: .item(files[2]))))
        try shard.put("d", 9)
        let alert = try #require(try shard.alerts().first)
        #expect(alert.account == editor && alert.count == 3)
        shard.actor.user = Shard.owner
        _ = try shard.rewind(to: alert.since ?? 0)
        #expect(try shard.names().map(shard.size) == [1, 1, 1, 2])
        #expect(try shard.alerts().count == 1)
    }
}

extension Shard {
    /// A drive that can be rewound by a week, and whose root is shared with an editor.
    fileprivate init(rewinding limits: Limits) throws {
        try self.init(limits: limits)
        _ = try apply(.setRetention(SetRetention(drive: Self.drive, time: 7 * day)))
        let principal = Principal(kind: .user, number: editor)
        _ = try done(
            .grantAccess(GrantAccess(item: .item(root), principal: principal, role: .editor)))
    }

    @discardableResult
    fileprivate mutating func put(_ name: String, _ size: Int, in folder: UInt64 = root) throws
        -> UInt64
    {
        let content = Content(source: .small(SmallContent(data: Array(repeating: 1, count: size))))
        return try done(.write(WriteFile(item: .item(folder), name: name, content: content))).item
            ?? 0
    }

    fileprivate func size(_ path: String) throws -> UInt64? { try info(path)?.entry.byteCount }

    fileprivate mutating func rewind(
        _ folder: UInt64 = root, to time: UInt64, isConfirmed: Bool = true
    ) throws -> RewindsAnswer {
        try step(
            .begin(
                BeginRewind(
                    target: RewindTarget(folder: folder, time: time), isConfirmed: isConfirmed)))
    }

    fileprivate mutating func step(_ step: RewindChangeStep) throws -> RewindsAnswer {
        let rewind = try #require(try done(.rewind(RewindChange(step: step))).rewind)
        try sweep()
        #expect(try problems() == [])
        let query = RewindsQuery(folder: rewind.target.folder, number: rewind.number, countMax: 99)
        guard case .rewinds(let answer) = try ask(.rewinds(query)) else {
            throw DriveError(code: .noRewind)
        }
        return answer
    }

    fileprivate mutating func refusal(of step: RewindChangeStep) throws -> DriveErrorCode? {
        try refused(.rewind(RewindChange(step: step)))
    }

    mutating func alerts() throws -> [Alert] {
        let user = actor.user
        defer { actor.user = user }
        actor.user = Self.owner
        guard case .notices(let page) = try ask(.notices(NoticesQuery(after: 0, countMax: 9)))
        else { return [] }
        return page.notices.compactMap(\.row.alert)
    }
}

extension RewindChangeStep {
    fileprivate static func to(_ time: UInt64) -> Self {
        .begin(BeginRewind(target: RewindTarget(folder: root, time: time), isConfirmed: true))
    }
}

extension RewindsAnswer {
    fileprivate var reference: RewindReference {
        RewindReference(folder: rewinds[0].target.folder, number: rewinds[0].number)
    }

    fileprivate var skipped: [String: RewindSkipReason] {
        items.reduce(into: [:]) { $0[$1.path] = $1.row.skipped }
    }
}
