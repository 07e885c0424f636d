internal import Crypto
package import Identity
internal import Schema
internal import Storage
internal import World

// Locks. The drive enforces them, so the other use cases only pass on the caller's tokens.
extension Files {
    package func lock(
        _ id: ItemID, _ request: LockRequest, for caller: Caller
    ) async throws -> ItemLock {
        let lock = try operation(locking: id.reference, request)
        return try await changeLock([lock], in: id.drive, caller)
    }

    /// Creates an empty file and locks it, or does neither. The name must be free.
    package func lockNewFile(
        _ name: String, in folder: ItemID, _ request: LockRequest, for caller: Caller
    ) async throws -> ItemLock {
        let empty: [UInt8] = []
        let checksum = unsafe SHA256.digest(of: empty.span.bytes)
        let create = CreateItem(
            parent: folder.reference, name: name, kind: .file, onClash: .refuse,
            type: MediaType.of(name),
            content: Content(checksum: checksum.fixed, source: .small(SmallContent(data: empty))))
        let lock = try operation(locking: ItemReference(operation: 0), request)
        return try await changeLock([.create(create), lock], in: folder.drive, caller)
    }

    /// Restarts the lifetime of a lock that covers the item, and whose token the caller has
    /// submitted.
    package func refreshLock(
        on id: ItemID, duration: Duration, for caller: Caller
    ) async throws -> ItemLock {
        let refresh = RefreshLock(item: id.reference, duration: duration.lockNanoseconds)
        return try await changeLock([.refreshLock(refresh)], in: id.drive, caller)
    }

    package func unlock(_ id: ItemID, token: LockToken, for caller: Caller) async throws {
        let unlock = UnlockItem(item: id.reference, token: token.stored)
        _ = try await change(.unlock(unlock), in: id.drive, caller, request: caller.request)
    }

    /// Removes the locks that cover an item or are below it, and returns their number. Owners can
    /// remove any lock, and editors their own.
    package func breakLocks(on id: ItemID, for caller: Caller) async throws -> Int {
        let unlock = UnlockItem(item: id.reference)
        let result = try await change(
            .unlock(unlock), in: id.drive, caller, request: caller.request)
        return Int(clamping: result.count ?? 0)
    }

    /// The locks that cover an item, nearest first, and optionally those on its children.
    package func locks(
        on id: ItemID, includingChildren: Bool = false, for caller: Caller
    ) async throws -> [ItemLock] {
        let question = LocksQuery(item: id.number, wantsChildren: includingChildren ? true : nil)
        guard case .locks(let answer) = try await query(.locks(question), in: id.drive, caller)
        else { throw ServiceError.unexpectedAnswer }
        return answer.locks.map { ItemLock($0, in: id.drive) }
    }

    private func operation(
        locking item: ItemReference, _ request: LockRequest
    ) throws -> DriveOperationAction {
        guard request.owner?.utf8.count ?? 0 <= LockRequest.ownerByteCountMax else {
            throw ServiceError(
                .invalid, "lock_owner_too_long",
                "a lock's owner can have \(LockRequest.ownerByteCountMax) bytes; shorten it")
        }
        return .lock(
            LockItem(
                item: item, token: newLockToken(), isShared: request.isShared,
                isDeep: request.isDeep, duration: request.duration.lockNanoseconds,
                owner: request.owner))
    }

    /// A random UUID of version 4.
    private func newLockToken() -> FixedBytes<16> {
        let high = authenticator.random.next() & ~0xf000 | 0x4000
        let low = authenticator.random.next() >> 2 | 1 << 63
        return FixedBytes { UInt8(truncatingIfNeeded: ($0 < 8 ? high : low) >> (56 - $0 % 8 * 8)) }
    }

    private func changeLock(
        _ actions: [DriveOperationAction], in drive: DriveID, _ caller: Caller
    ) async throws -> ItemLock {
        let answer = try await change(
            actions.map { DriveOperation(action: $0) }, in: drive, caller, request: caller.request)
        guard let info = answer.results.last?.lock else { throw ServiceError.unexpectedAnswer }
        return ItemLock(info, in: drive)
    }
}

extension Duration {
    /// The duration for a command. The drive shortens it further.
    fileprivate var lockNanoseconds: UInt64 {
        UInt64(clamping: min(self, .seconds(Int32.max)).nanoseconds)
    }
}
