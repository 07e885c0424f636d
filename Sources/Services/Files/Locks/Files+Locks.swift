internal import Crypto
package import Identity
internal import Schema
internal import Storage
internal import World

// Locks. The drive enforces them, so the other use cases only pass on the caller's tokens.
extension Files {
    /// Locks the item at a path of the caller's tree. A free name gets an empty file.
    package func lock(
        at path: [String], _ request: LockRequest, if precondition: Precondition = Precondition(),
        for caller: Caller
    ) async throws -> (lock: ItemLock, isNewFile: Bool) {
        let location = try await locateDestination(path, caller)
        let (drive, item) = (location.base.drive, try location.reference)
        let expectation = Expectation(item: item, conditions: precondition.conditions)
        let existing = DriveOperation(
            expectations: precondition.isEmpty ? [] : [expectation],
            action: try operation(locking: item, request))
        var answer: DriveAnswer
        do {
            answer = try await change([existing], in: drive, caller, request: caller.request)
        } catch let error as DriveError where error.code == .noItem {
            guard let name = location.path.last else { throw error }
            guard precondition.ifMatch == nil else { throw DriveError(code: .changed, name: name) }
            let operations = [
                Self.creatingEmptyFile(name, in: try location.parent),
                try operation(locking: ItemReference(operation: 0), request),
            ].map { DriveOperation(action: $0) }
            do {
                answer = try await change(operations, in: drive, caller, request: caller.request)
            } catch let error as DriveError where error.code == .nameTaken {
                // Another client has just created the file.
                answer = try await change([existing], in: drive, caller, request: caller.request)
            } catch let error as DriveError where [.noItem, .notAFolder].contains(error.code) {
                throw DriveError(code: .parentMissing)
            }
        }
        guard let info = answer.results.last?.lock else { throw ServiceError.unexpectedAnswer }
        return (ItemLock(info, at: path, location.place), answer.results.count > 1)
    }

    /// Restarts the lifetime of a lock that covers the item, and whose token the caller has
    /// submitted.
    package func refreshLock(
        at path: [String], duration: Duration, for caller: Caller
    ) async throws -> ItemLock {
        let location = try await locate(path, for: caller)
        let refresh = RefreshLock(item: try location.reference, duration: duration.lockNanoseconds)
        let result = try await naming(path) {
            try await change(
                .refreshLock(refresh), in: location.base.drive, caller, request: caller.request)
        }
        guard let info = result.lock else { throw ServiceError.unexpectedAnswer }
        return ItemLock(info, at: path, location.place)
    }

    package func unlock(at path: [String], token: LockToken, for caller: Caller) async throws {
        let location = try await locate(path, for: caller)
        let unlock = UnlockItem(item: try location.reference, token: token.stored)
        _ = try await naming(path) {
            try await change(
                .unlock(unlock), in: location.base.drive, caller, request: caller.request)
        }
    }

    /// Removes the locks that cover an item or are below it. Owners can remove any lock, and editors
    /// their own and those of office editors.
    package func breakLocks(on id: ItemID, for caller: Caller) async throws {
        let unlock = UnlockItem(item: id.reference)
        _ = try await change(.unlock(unlock), in: id.drive, caller, request: caller.request)
    }

    /// Finds the locks that cover an entry, and optionally the locks of its children.
    package func locks(
        of entry: TreeEntry, at path: [String], includingChildren: Bool = false, for caller: Caller
    ) async throws -> EntryLocks {
        let id = entry.item.id
        var locks = EntryLocks(item: id)
        guard entry.mayBeLocked, entry.place != .sharedWithMe else { return locks }
        let question = LocksQuery(item: id.number, wantsChildren: includingChildren ? true : nil)
        let answer = try await naming(path) { try await query(question, in: id.drive, caller) }
        for info in answer.locks {
            if info.item == id.number {
                locks.covering.append(ItemLock(info, at: path, entry.place))
            } else {
                locks.ofChildren[info.item, default: []].append(info)
            }
        }
        return locks
    }

    /// Refuses an item that a lock keeps in its place, before a long transfer that ends by removing
    /// or replacing it. The lock may be on the item, above it, or anywhere below it.
    func checkUnlocked(_ item: UInt64, in drive: DriveID, _ caller: Caller) async throws {
        // This is a trial. The second operation refers to its own result, so the drive always
        // refuses it, and undoes the first.
        let operations = [ItemReference(number: item), ItemReference(operation: 1)].map {
            DriveOperation(action: .trash(TrashItem(item: $0)))
        }
        do { _ = try await change(operations, in: drive, caller) } catch let error as DriveError {
            if error.code == .locked { throw error }
        }
    }

    private static func creatingEmptyFile(
        _ name: String, in folder: ItemReference
    ) -> DriveOperationAction {
        let empty: [UInt8] = []
        let checksum = unsafe SHA256.digest(of: empty.span.bytes)
        let content = Content(checksum: checksum.fixed, source: .small(SmallContent(data: empty)))
        return .create(
            CreateItem(
                parent: folder, name: name, kind: .file, onClash: .refuse, type: MediaType.of(name),
                content: content))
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
}

extension Duration {
    /// The duration for a command. The drive shortens it further.
    fileprivate var lockNanoseconds: UInt64 {
        UInt64(clamping: min(self, .seconds(Int32.max)).nanoseconds)
    }
}
