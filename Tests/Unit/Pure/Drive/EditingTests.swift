import Drive
import DriveModel
import KeyValue
import Schema
import Testing

@Suite struct EditingTests {
    private static let gateway = Actor(user: Shard.owner, ignoresScan: true)
    private static let (editor, viewer) = (Actor(user: 20), Actor(user: 21))
    private var shard: Shard
    private let file: UInt64
    private var counter: UInt64 = 0

    /// The file has five code points. Its session keeps four edits, and takes two editors.
    init() throws {
        var limits = Limits()
        (limits.editing.editCountMax, limits.editing.editorCountMax) = (4, 2)
        limits.editing.unsavedTimeMax = 7 * Shard.second
        limits.versionCount = 3
        limits.rewind.alertCount = 2
        shard = try Shard(limits: limits)
        let made = try shard.done(ContentTests.make("a.txt", Self.content("hello")))
        file = try #require(made.item)
        for (actor, role) in [(Self.editor, AccessRole.editor), (Self.viewer, .viewer)] {
            let user = Principal(kind: .user, number: actor.user)
            _ = try shard.done(
                .grantAccess(GrantAccess(item: .item(file), principal: user, role: role)))
        }
    }

    private static func content(_ text: String) -> Content {
        Content(source: .small(SmallContent(data: Array(text.utf8))))
    }

    private func ask(as actor: Actor, after: TextRevision?) throws -> EditsAnswer {
        var shard = shard
        shard.actor = actor
        switch try shard.ask(.edits(EditsQuery(item: file, after: after))) {
        case .edits(let answer): return answer
        case .refused(let error): throw error
        default: throw DriveError(code: .malformed)
        }
    }

    private func state() throws -> EditsAnswer { try ask(as: Self.gateway, after: nil) }

    private func refusal(of actor: Actor, after: TextRevision? = nil) -> DriveErrorCode? {
        do { _ = try ask(as: actor, after: after) } catch { return (error as? DriveError)?.code }
        return nil
    }

    private func versions() throws -> [UInt64] { try shard.versions(of: file).map(\.number) }

    private mutating func send(_ step: EditingChangeStep, as actor: Actor) throws -> DriveErrorCode?
    {
        shard.actor = actor
        defer { shard.actor = Actor(user: Shard.owner) }
        let answer = try shard.apply([.editing(EditingChange(item: file, step: step))])
        #expect(try shard.problems() == [])
        return answer.refused?.code
    }

    @discardableResult
    private mutating func type(
        _ text: String = "x", at place: UInt32 = 0, after base: TextRevision? = nil,
        client: UInt64 = 1, as actor: Actor = editor, length: UInt32? = 5
    ) throws -> DriveErrorCode? {
        counter += 1
        let submit = SubmitEdit(
            revision: try base ?? state().session.latest, client: client, counter: counter,
            steps: [EditStep(keepCount: place, text: Array(text.utf8))],
            selection: TextSelection(anchor: place, head: place + 1), baseLength: length)
        return try send(.submit(submit), as: actor)
    }

    @discardableResult
    private mutating func save(
        _ outside: OutsideSave? = nil, from seen: EditsAnswer? = nil, as actor: Actor = gateway
    ) throws -> DriveErrorCode? {
        let seen = try seen ?? state()
        let save = SaveEdits(
            revision: seen.session.latest, saved: seen.session.saved, version: seen.version,
            content: Self.content("text \(counter)"), outside: outside,
            steps: [EditStep(deleteCount: 2)])
        return try send(.save(save), as: actor)
    }

    /// The list of one chunk of 1 MiB.
    private static func chunks(_ id: UInt8) -> [UInt8] {
        [UInt8](repeating: id, count: 32) + [0, 0, 16, 0]
    }

    private mutating func saveChunk(_ id: UInt8) throws {
        let seen = try state()
        let save = SaveEdits(
            revision: seen.session.latest, saved: seen.session.saved, version: seen.version,
            content: Content(source: .inlineChunks(ShortContent(chunks: Self.chunks(id)))))
        #expect(try send(.save(save), as: Self.gateway) == nil)
    }

    private mutating func saveOutside() throws {
        let base = try state().version
        _ = try shard.done(
            .save(SaveFile(item: .item(file), baseVersion: base, content: Self.content("llo"))))
    }

    private mutating func leasesJob() throws -> Bool {
        let lease = JobCommand(
            drive: Shard.drive, kind: .edit, step: .lease(LeaseJobs(countMax: 1)))
        return try shard.apply(.job(lease)).job?.jobs.isEmpty == false
    }

    @Test mutating func `an outdated edit and all selections are transformed`() throws {
        let start = try state().session.latest
        try type("😀b", at: 2)
        try type(at: 2, after: start, client: 2)
        #expect(try state().edits.last?.steps == [EditStep(keepCount: 4), EditStep(text: [120])])
        #expect(try state().session.editors.map(\.selection.head) == [3, 5])
        try type()
        #expect(try state().session.editors.map(\.selection.head) == [6, 1])
        #expect(try state().session.length == 9)
    }

    @Test mutating func `a repeated edit counts once, unless another user sends it`() throws {
        let start = try state().session.latest
        for (actor, count) in [(Self.editor, 1), (Self.editor, 1), (shard.actor, 2)] {
            counter = 0
            #expect(try type(after: start, as: actor) == nil)
            #expect(try state().edits.count == count)
        }
    }

    @Test mutating func `edits that don't fit the text or its history are refused`() throws {
        #expect(try type(length: nil) == .revisionGone)
        #expect(try type(length: 1 << 20) == .textTooLong)
        #expect(try type(at: 6) == .editInvalid)
        #expect(try type("\0") == .editInvalid)
        #expect(try type(client: 0) == .editInvalid)
        #expect(try type(String(repeating: "x", count: 65_537)) == .editTooLarge)
        #expect(try type(at: 5) == nil)
        #expect(try type(after: TextRevision(number: 1, stamp: 1)) == .revisionGone)
        #expect(refusal(of: Self.editor, after: TextRevision(number: 1, stamp: 1)) == .revisionGone)
    }

    @Test mutating func `viewers follow, but neither edit nor read the past`() throws {
        let start = try state().session.latest
        #expect(try type(as: Self.viewer) == .forbidden)
        #expect(refusal(of: Actor(user: 99)) == .noItem)
        try type()
        #expect(try ask(as: Self.viewer, after: start).mayEdit == false)
        #expect(try save(as: Actor(user: Shard.owner)) == .forbidden)
        #expect(try send(.tidy(TidyEditing()), as: Self.editor) == .forbidden)
        try save()
        #expect(refusal(of: Self.viewer, after: start) == .revisionGone)
        #expect(refusal(of: Self.editor, after: start) == nil)
    }

    @Test mutating func `only saved edits are trimmed`() throws {
        let start = try state().session.latest
        for _ in 0..<4 { #expect(try type() == nil) }
        #expect(try type() == .editsPaused)
        try save()
        #expect(try type(after: start) == nil)
        #expect(try type(after: start) == .revisionGone)
    }

    @Test mutating func `editors are limited, until one leaves or falls silent`() throws {
        try type(client: 1)
        try type(client: 2)
        _ = try send(.leave(LeaveEditing(client: 1)), as: Self.viewer)
        #expect(try type(client: 3) == .tooManyEditors)
        _ = try send(.leave(LeaveEditing(client: 1)), as: Self.editor)
        #expect(try type(client: 3) == nil)
        shard.time += 90 * Shard.second
        #expect(try state().session.editors == [])
        #expect(try type(client: 4) == nil)
    }

    @Test mutating func `a save replaces only the session's own recent version`() throws {
        for (pause, expected) in [(0, [2, 1]), (500, [3, 1]), (100, [4, 3, 1])]
            as [(UInt64, [UInt64])]
        {
            shard.time += pause * Shard.second
            try type()
            try save()
            #expect(try versions() == expected)
        }
        _ = try shard.done(.keepVersion(KeepVersion(item: .item(file), version: 4, isKept: true)))
        try type()
        try save()
        try saveOutside()
        try save(.merge)
        #expect(try versions() == [7, 6, 5, 4, 3, 1])
    }

    @Test mutating func `replaced saves make no older version expire`() throws {
        for _ in 0..<5 {
            try type()
            try save()
        }
        shard.time += 40 * 86_400 * Shard.second
        try shard.sweep()
        #expect(try versions() == [6, 1])
    }

    @Test mutating func `edits that arrive during a save stay unsaved`() throws {
        try type()
        let seen = try state()
        try type()
        #expect(try save(from: seen) == nil)
        #expect(try save(from: seen) == .changed)
        #expect(try state().edits.count == 1)
        #expect(try shard.changes().last?.change.user == Self.editor.user)
    }

    @Test mutating func `a save from outside pauses edits until it is merged`() throws {
        try type()
        let seen = try state()
        try saveOutside()
        #expect(try type() == .editsPaused)
        #expect(try save(from: seen) == .changed)
        #expect(try save() == .changed)
        let deletion = DriveOperationAction.deleteVersion(
            DeleteVersion(item: .item(file), version: 1))
        #expect(try shard.refused(deletion) == .editsPaused)
        #expect(try save(.merge) == nil)
        #expect(try type(at: 6, after: seen.session.latest) == nil)
        #expect(try state().edits.map(\.steps.first?.keepCount) == [4])
        _ = try shard.done(deletion)
    }

    @Test mutating func `text that can't be merged becomes a conflicted copy`() throws {
        try type()
        try saveOutside()
        try save(.conflict)
        #expect(try shard.names().count == 2 && versions() == [2, 1] && !state().hasSession)
    }

    @Test mutating func `acknowledged edits are saved in a full drive, and in the trash`() throws {
        try type(length: 100_000)
        _ = try shard.apply(.setQuota(SetQuota(drive: Shard.drive, byteCountMax: 50_000)))
        #expect(try type() == .quotaExceeded)
        _ = try shard.apply(.setQuota(SetQuota(drive: Shard.drive, byteCountMax: 1_200)))
        _ = try shard.done(.trash(TrashItem(item: .item(file))))
        #expect(refusal(of: shard.actor) != nil)
        #expect(try save() == nil)
        #expect(try versions() == [2, 1] && shard.row()?.byteCountMax == 1_200)
    }

    @Test mutating func `replaced saves can't fill the disks`() throws {
        _ = try shard.apply(.setQuota(SetQuota(drive: Shard.drive, byteCountMax: 4 << 20)))
        for turn in UInt8(1)...33 {
            #expect(try type() == nil)
            try saveChunk(turn)
        }
        #expect(try type() == .tooManyAbandoned)
        #expect(try type(as: shard.actor) == nil)
    }

    @Test mutating func `a lock stops edits and saves`() throws {
        try type()
        let lock = LockItem(
            item: .item(file), token: FixedBytes { _ in 1 }, isShared: false, isDeep: false,
            duration: 60 * Shard.second)
        _ = try shard.done(.lock(lock))
        #expect(try type() == .locked)
        #expect(try save() == .locked)
    }

    @Test mutating func `an infected file can't be read or edited`() throws {
        try type()
        try save()
        shard.actor = Self.gateway
        let verdict = ScanVerdict(version: 2, scan: VersionScan(state: .infected))
        _ = try shard.done(.setScan(SetScan(item: file, verdicts: [verdict])))
        #expect(try type() == .infected)
        #expect(refusal(of: Self.viewer) == .infected)
    }

    @Test(arguments: [(1, 5), (2, 5), (4, 4)] as [(Int, UInt64)])
    mutating func `a save is due after a pause, or after a while of typing`(
        count: Int, wait: UInt64
    ) throws {
        for _ in 0..<count { try type() }
        shard.time += wait * Shard.second - 1
        #expect(try !state().isSaveDue)
        shard.time += 1
        #expect(try state().isSaveDue)
        #expect(try leasesJob() == true)
    }

    @Test mutating func `a session ends only when it is saved and unused`() throws {
        try type()
        try save()
        _ = try send(.tidy(TidyEditing()), as: Self.gateway)
        #expect(try state().hasSession)
        try type()
        shard.time += 5 * Shard.second
        #expect(try leasesJob() == true)
        shard.time += 86_400 * Shard.second
        _ = try send(.tidy(TidyEditing()), as: Self.gateway)
        #expect(try save() == nil)
        _ = try send(.tidy(TidyEditing()), as: Self.gateway)
        #expect(try !state().hasSession && shard.row()?.jobQueues == [])
    }

    @Test mutating func `a deleted file loses its session`() throws {
        try type()
        _ = try shard.done(
            .trash(TrashItem(item: .item(file))), .deleteItem(DeleteItem(item: .item(file))))
        try shard.sweep()
        _ = try send(.tidy(TidyEditing()), as: Self.gateway)
        #expect(try shard.row()?.fees == nil)
    }

    private mutating func retainDeletedData() throws {
        _ = try shard.apply(
            .setRetention(SetRetention(drive: Shard.drive, time: 86_400 * Shard.second)))
    }

    @Test mutating func `unsaved edits stay while their deleted file is retained`() throws {
        try retainDeletedData()
        try type()
        _ = try shard.done(
            .trash(TrashItem(item: .item(file))), .deleteItem(DeleteItem(item: .item(file))))
        for isRetained in [true, false] {
            try shard.sweep()
            #expect(try send(.tidy(TidyEditing()), as: Self.gateway) == nil)
            #expect(try (shard.row()?.fees != nil) == isRetained)
            shard.time += 86_400 * Shard.second
        }
    }

    @Test mutating func `saves that replace each other are no mass change`() throws {
        try retainDeletedData()
        for turn in 0..<8 {
            try type(as: turn % 2 == 0 ? Self.editor : shard.actor)
            #expect(try save() == nil)
        }
        #expect(try shard.alerts().isEmpty)
    }

    @Test(arguments: [OutsideSave.merge, .restart, .conflict])
    mutating func `the base of unsaved edits expires only after their save`(outside: OutsideSave)
        throws
    {
        try type()
        try saveOutside()
        #expect(try shard.problems() == [])
        try saveOutside()
        shard.time += 366 * 86_400 * Shard.second
        try shard.sweep()
        #expect(try versions() == [3, 1])
        #expect(try save(outside) == nil)
        try shard.sweep()
        #expect(try !versions().contains(1))
    }

    @Test mutating func `replaced saves push no deleted data out`() throws {
        try retainDeletedData()
        _ = try shard.apply(.setQuota(SetQuota(drive: Shard.drive, byteCountMax: 5 << 20)))
        try saveOutside()
        _ = try shard.done(.deleteVersion(DeleteVersion(item: .item(file), version: 1)))
        for turn in UInt8(1)...14 {
            try type()
            try saveChunk(turn)
        }
        // Now the one retained save alone exceeds the limit on deleted data.
        _ = try shard.apply(.setQuota(SetQuota(drive: Shard.drive, byteCountMax: 100_000)))
        try shard.sweep()
        let retention = try #require(try shard.row()?.retention)
        #expect(retention.lost == nil && retention.byteCount >> 20 == 1)
        shard.time += 86_400 * Shard.second
        try shard.sweep()
        #expect(try shard.row()?.retention?.replacedByteCount == nil)
    }

    @Test mutating func `a hold merges the replaced saves beyond their limit`() throws {
        let hold = SetRetention(drive: Shard.drive, hold: .init(isOnHold: true, changed: 1))
        _ = try shard.apply(.setRetention(hold))
        _ = try shard.apply(.setQuota(SetQuota(drive: Shard.drive, byteCountMax: 9 << 20)))
        for turn in UInt8(1)...6 {
            try type()
            try saveChunk(turn)
        }
        let retention = try #require(try shard.row()?.retention)
        #expect(retention.byteCount >> 20 == 2)
    }

    @Test mutating func `a refused save counts once, unless a version has its chunk`() throws {
        try type()
        try saveChunk(1)
        for id: UInt8 in [1, 2, 2, 3] {
            let refused = AbandonSave(chunks: Self.chunks(id), user: Self.editor.user)
            #expect(try send(.abandon(refused), as: Self.editor) == .forbidden)
            #expect(try send(.abandon(refused), as: Self.gateway) == nil)
        }
        let row = try #require(try shard.row())
        #expect(row.abandonedByOthers?.byteCount == 2_097_152 && row.abandonedByOwner == nil)
    }

    @Test mutating func `a gateway can read a base that the quarantine has deleted`() throws {
        try retainDeletedData()
        try type()
        try saveOutside()
        let owner = shard.actor
        shard.actor = Self.gateway
        let verdict = ScanVerdict(version: 1, scan: VersionScan(state: .infected))
        _ = try shard.done(.setScan(SetScan(item: file, verdicts: [verdict])))
        let review = ReviewVersion(action: .delete, item: file, version: 1, administrator: 1)
        _ = try shard.apply(
            .job(JobCommand(drive: Shard.drive, kind: .scan, step: .review(review))))
        #expect(try versions() == [2])
        for actor in [owner, Self.gateway] {
            shard.actor = actor
            let answer = try shard.ask(.manifest(ManifestQuery(item: file, version: 1, page: 0)))
            let isRead = if case .manifest = answer { true } else { false }
            #expect(isRead == (actor == Self.gateway))
        }
    }

    @Test func `a backup finds the chunk of a save`() throws {
        let (hash, start) = ([UInt8](repeating: 7, count: 32), try state().session.latest)
        let content = Content(source: .inlineChunks(ShortContent(chunks: hash + [1, 0, 0, 0])))
        let save = SaveEdits(revision: start, saved: start, version: 1, content: content)
        let operation = DriveOperation(
            action: .editing(EditingChange(item: file, step: .save(save))))
        let command = DriveTransaction(
            drive: Shard.drive, actor: Self.gateway, operations: [operation])
        #expect(
            Drive.chunks(in: try DriveCommand(body: .transaction(command)).encoded()[...]) == hash)
    }
}
