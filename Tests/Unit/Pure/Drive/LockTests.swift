import Drive
import DriveModel
import KeyValue
import Schema
import Testing

@Suite struct LockTests {
    private static let editor: UInt64 = 20

    /// The tree `/outer/inner/file`, in which another user may edit `inner`.
    private struct Story {
        var shard: Shard
        let outer, inner, file: UInt64

        init(limits: Limits = Limits()) throws {
            shard = try Shard(limits: limits)
            outer = try shard.folder("outer")
            inner = try shard.folder("inner", in: outer)
            file = try shard.file("file", in: inner)
            let principal = Principal(kind: .user, number: editor)
            _ = try shard.done(
                .grantAccess(GrantAccess(item: .item(inner), principal: principal, role: .editor)))
        }

        mutating func act(as user: UInt64 = Shard.owner, with tokens: UInt8...) {
            shard.actor = Actor(user: user)
            shard.actor.locks = tokens.map { ActorLock(token: token($0)) }
        }

        func locks(on item: UInt64, children: Bool = false) throws -> [LockInfo] {
            let query = LocksQuery(item: item, wantsChildren: children)
            guard case .locks(let answer) = try shard.ask(.locks(query)) else { return [] }
            return answer.locks
        }
    }

    private static func token(_ byte: UInt8) -> FixedBytes<16> { FixedBytes { _ in byte } }

    private func lock(
        _ item: UInt64, _ token: UInt8, shared: Bool = false, deep: Bool = false,
        for duration: UInt64 = .max
    ) -> DriveOperationAction {
        .lock(
            LockItem(
                item: .item(item), token: Self.token(token), isShared: shared, isDeep: deep,
                duration: duration, owner: "somebody"))
    }

    private func unlock(_ item: UInt64, _ token: UInt8? = nil) -> DriveOperationAction {
        .unlock(UnlockItem(item: .item(item), token: token.map(Self.token)))
    }

    private func write(_ item: UInt64) -> DriveOperationAction {
        .write(
            WriteFile(item: .item(item), content: Content(source: .small(SmallContent(data: [1])))))
    }

    private func trash(_ item: UInt64) -> DriveOperationAction {
        .trash(TrashItem(item: .item(item)))
    }

    @Test func `only the holder with the token changes a locked file or its ancestors`() throws {
        var story = try Story()
        let (file, outer) = (story.file, story.outer)
        story.act(as: Self.editor)
        _ = try story.shard.done(lock(file, 1))
        let changes: [DriveOperationAction] = [
            write(file), .rename(file, "other"), trash(file),
            .setDetails(SetDetails(item: .item(file), description: "text")),
            .setDetails(SetDetails(item: .item(file))),
            .beginUpload(BeginUpload(item: .item(file), draft: FileDraft())),
            .beginUpload(BeginUpload(item: .item(story.inner), replaced: file)),
        ]
        for change in changes { #expect(try story.shard.refused(change) == .locked) }
        story.act(with: 1)
        for change in changes + [.rename(outer, "other"), trash(outer)] {
            #expect(try story.shard.refused(change) == .locked)
        }
        let copy = try #require(try story.shard.done(.copy(file, to: story.inner, "copy")).item)
        #expect(try story.locks(on: copy).isEmpty)
        _ = try story.shard.done(.putComment(PutComment(item: .item(file), text: "hello")))
        story.act(as: Self.editor, with: 1)
        _ = try story.shard.done(write(file))
        #expect(try story.locks(on: file).map(\.token) == [Self.token(1)])
    }

    @Test func `a shallow lock protects a folder's names, and a deep one its files too`() throws {
        var story = try Story()
        let stray = try story.shard.file("stray")
        _ = try story.shard.done(lock(story.inner, 1))
        for change in [
            .make("new", in: story.inner), .rename(story.file, "other"), trash(story.file),
            .move(stray, to: story.inner),
        ] {
            #expect(try story.shard.refused(change) == .locked)
        }
        _ = try story.shard.done(write(story.file))
        _ = try story.shard.done(unlock(story.inner, 1), lock(story.outer, 2, deep: true))
        #expect(try story.shard.refused(write(story.file)) == .locked)
        story.act(with: 2)
        _ = try story.shard.done(.move(stray, to: story.inner))
        #expect(try story.locks(on: stray).map(\.distance) == [2])
    }

    @Test func `locks overlap only if both are shared, and either token then suffices`() throws {
        var story = try Story()
        _ = try story.shard.done(lock(story.file, 1, shared: true))
        #expect(try story.shard.refused(lock(story.file, 2)) == .locked)
        #expect(try story.shard.refused(lock(story.outer, 2, deep: true)) == .locked)
        _ = try story.shard.done(lock(story.outer, 2, shared: true, deep: true))
        #expect(try story.shard.refused(write(story.file)) == .locked)
        for token: UInt8 in [1, 2] {
            story.act(with: token)
            _ = try story.shard.done(write(story.file))
        }
    }

    @Test func `moving or trashing a folder ends the locks below it`() throws {
        var story = try Story()
        story.act(with: 1)
        for change in [.move(story.inner, to: WellKnownItem.root), trash(story.inner)] {
            _ = try story.shard.done(lock(story.file, 1))
            _ = try story.shard.done(change)
            #expect(try story.shard.row()?.lockCount == nil)
            #expect(try story.shard.problems() == [])
        }
    }

    @Test func `a lock ends after an hour unless it is refreshed, and is then swept`() throws {
        var story = try Story()
        let hour = 3_600 * Shard.second
        let refresh = DriveOperationAction.refreshLock(
            RefreshLock(item: .item(story.file), duration: .max))
        #expect(try story.shard.done(lock(story.file, 1)).lock?.remaining == hour)
        #expect(try story.shard.refused(refresh) == .noLock)
        story.shard.time += hour / 2
        story.act(with: 1)
        _ = try story.shard.done(refresh)
        story.act()
        story.shard.time += hour - 2 * Shard.second
        try story.shard.sweep()
        #expect(try story.shard.refused(write(story.file)) == .locked)
        _ = try story.shard.done(write(story.file))
        story.act(with: 1)
        #expect(try story.shard.refused(refresh) == .noLock)
        try story.shard.sweep()
        #expect(try story.shard.row()?.lockCount == nil)
        #expect(try story.shard.problems() == [])
    }

    @Test func `owners break any lock, and editors only their own`() throws {
        var story = try Story()
        _ = try story.shard.done(lock(story.file, 1, shared: true))
        story.act(as: Self.editor)
        #expect(try story.shard.refused(unlock(story.file, 1)) == .forbidden)
        #expect(try story.shard.refused(unlock(story.file)) == .forbidden)
        #expect(try story.shard.refused(unlock(story.file, 9)) == .noLock)
        _ = try story.shard.done(lock(story.file, 2, shared: true))
        #expect(try story.shard.done(unlock(story.inner)).count == 1)
        _ = try story.shard.done(lock(story.file, 2, shared: true))
        story.act()
        #expect(try story.shard.done(unlock(WellKnownItem.root)).count == 2)
    }

    @Test func `a lock reveals neither its token nor a hidden folder to other users`() throws {
        var story = try Story()
        _ = try story.shard.done(lock(story.outer, 1, deep: true))
        story.act(as: Self.editor)
        let seen = try #require(try story.locks(on: story.file).first)
        #expect(seen.token == nil && seen.row.owner == nil && seen.distance == 1)
        let refusal = try story.shard.apply([write(story.file)]).refused
        #expect(refusal == DriveError(code: .locked, operation: 0))
    }

    @Test func `other users can't take all of a drive's locks`() throws {
        var limits = Limits()
        limits.lockCountMax = 4
        var story = try Story(limits: limits)
        story.act(as: Self.editor)
        for token: UInt8 in 1...3 {
            _ = try story.shard.done(lock(story.file, token, shared: true))
        }
        #expect(try story.shard.refused(lock(story.inner, 4)) == .tooManyLocks)
        story.act()
        _ = try story.shard.done(lock(story.inner, 4))
        #expect(try story.locks(on: story.inner, children: true).count == 4)
        #expect(try story.shard.refused(lock(story.outer, 5)) == .tooManyLocks)
    }

    @Test func `a deleted drive loses its locks`() throws {
        var story = try Story()
        _ = try story.shard.done(lock(WellKnownItem.root, 1, deep: true))
        _ = try story.shard.apply(.deleteDrive(DeleteDrive(drive: Shard.drive)))
        try story.shard.sweep()
        #expect(try ConsistencyChecker.drives(in: story.shard.rows).isEmpty)
    }
}
