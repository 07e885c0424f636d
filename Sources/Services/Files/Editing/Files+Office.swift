internal import Crypto
package import Identity
internal import Schema
internal import World

/// The lock of an office editor. It belongs to its text, which the editor chooses for each session.
package struct OfficeLock: Sendable {
    fileprivate static let duration = UInt64(Duration.seconds(30 * 60).nanoseconds)

    fileprivate let text: String
    fileprivate let token: FixedBytes<16>

    /// Returns nil unless the text has 1 to 1,024 printable ASCII characters.
    package init?(_ text: String) {
        let bytes = Array(text.utf8)
        guard (1...LockRequest.ownerByteCountMax).contains(bytes.count),
            bytes.allSatisfy({ 32...126 ~= $0 })
        else { return nil }
        let hash = unsafe SHA256.digest(of: bytes.span.bytes)
        (self.text, token) = (text, FixedBytes { hash.bytes[$0] })
    }
}

/// What an office editor says about a save.
package struct OfficeSaveRequest: Sendable {
    package var lock: OfficeLock?
    /// When the version was saved that the editor has loaded, in microseconds since 1970. Nil
    /// overwrites any version.
    package var base: Int64?
    package var isAutosave = false

    package init() {}
}

// Editing in an office editor. The rules are in `Drive`'s `Transaction+OfficeSaves`.
extension Files {
    /// The text of the editor's lock on a file. It is empty if another kind of client has locked the
    /// file, and nil if none has.
    package func officeLock(on id: ItemID, for caller: Caller) async throws -> String? {
        let answer = try await query(LocksQuery(item: id.number), in: id.drive, caller)
        return answer.locks.first.map { $0.row.isBearer == true ? $0.row.owner ?? "" : "" }
    }

    /// Releases the lock `old`, and takes or refreshes the lock `new`, in one step.
    package func replaceOfficeLock(
        _ old: OfficeLock?, with new: OfficeLock?, on id: ItemID, for caller: Caller
    ) async throws {
        var actions: [DriveOperationAction] = []
        if let old { actions.append(.unlock(UnlockItem(item: id.reference, token: old.token))) }
        if let new {
            actions.append(
                .lock(
                    LockItem(
                        item: id.reference, token: new.token, isShared: false, isDeep: false,
                        duration: OfficeLock.duration, owner: new.text, isBearer: true)))
        }
        _ = try await change(actions.map { DriveOperation(action: $0) }, in: id.drive, caller)
    }

    package func refresh(_ lock: OfficeLock, on id: ItemID, for caller: Caller) async throws {
        var caller = caller
        caller.actor.locks = [ActorLock(token: lock.token)]
        let refresh = RefreshLock(item: id.reference, duration: OfficeLock.duration)
        _ = try await change(.refreshLock(refresh), in: id.drive, caller)
    }

    /// Returns the new version, or nil if the content has become a conflicted copy.
    package func save(
        _ request: OfficeSaveRequest, of id: ItemID, from source: some ByteSource,
        for caller: Caller
    ) async throws -> Item.File? {
        let item = try await item(id, for: caller)
        guard let current = item.file else { throw DriveError(code: .notAFile) }
        var file = UploadRequest(.file(id))
        file.office = OfficeSave(isAutosave: request.isAutosave)
        if let base = request.base {
            let isCurrent = base == current.saved.nanosecondsSince1970 / 1_000
            file.precondition.ifMatch = .tags(isCurrent ? [current.tag] : [])
        }
        // An editor without a lock keeps its base for as long as its saves conflict.
        let session = request.lock ?? OfficeLock("\(caller.account) \(request.base ?? 0)")
        let label = String(session?.token.description.prefix(6) ?? "")
        var caller = caller
        caller.actor.locks = request.lock.map { [ActorLock(token: $0.token)] } ?? []
        caller.actor.deviceName = "office editor \(label)"
        do {
            let saved = try await uploads.upload(from: source, reservingAt: id, for: caller) {
                file
            }
            return saved.isConflict ? nil : saved.item?.file
        } catch let error as DriveError where error.code == .quotaExceeded {
            try await authenticator.notifier.reportRefusedSave(
                of: item.name, in: id.drive,
                to: caller.account == .guest ? id.drive.owner : caller.account)
            throw error
        }
    }
}
