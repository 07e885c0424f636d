internal import Crypto
internal import Drive
package import Identity
internal import KeyValue
internal import Schema

// Commits: the writing side of syncing a folder.
//
// 1. The shard decides every outcome and stores it under the commit's idempotency key. The gateway
//    only marks the changes whose content it couldn't store or verify.
// 2. A commit is one log entry if its small contents fit. Otherwise its parts follow each other, and
//    each begins at the first change without an outcome. Joined changes are in one part.
// 3. The key's digest covers the changes but not the cursor, so a retry may bring a newer cursor.
extension Files {
    package static let commitChangeCountMax = Limits.commitChangeCountMax
    /// The limits on content that travels with a commit: for one change, and for all together.
    package static let commitContentByteCountMax = 256 << 10
    package static let commitByteCountMax = 4 << 20

    /// An upper bound on the size of an encoded change, without its name and content.
    private static let changeByteCount = 256

    /// Applies changes in order, and returns an outcome for each. `caller.request` is required. The
    /// caller has already accounted for twice the memory of the contents.
    package func commit(
        _ changes: [ConditionalChange], in folder: ItemID, cursor: String, for caller: Caller
    ) async throws -> [CommitOutcome] {
        try Self.checkLimits(of: changes)
        var part = try await emptyPart(in: folder, cursor, caller)
        var commands = changes.map { $0.command(in: folder.drive) }
        let identity = try [UInt8](fixed: folder.number) + commands.flatMap { try $0.encoded() }
        let request = caller.request?.including(identity)
        try await verifyUploads(of: &commands, in: folder.drive, caller)
        let stored = try await storeContents(of: changes, in: &commands, folder, caller)
        part.changeCount = UInt32(commands.count)
        part.reservation = stored?.reservation
        var results: [DriveResult] = []
        while results.count < commands.count {
            part.first = UInt32(results.count)
            part.changes = leadingGroups(of: commands[results.count...])
            do {
                let added = try await send(part, folder, caller, request, stored?.checked).results
                guard !added.isEmpty else { throw ServiceError.unexpectedAnswer }
                results += added
            } catch let error as DriveError {
                if let upload = part.reservation {
                    await uploads.cancel(upload, in: folder.drive, caller)
                }
                guard error.code == .commitClosed else { throw error }
                results += commands[results.count...].map { _ in DriveResult(refused: error) }
            }
        }
        for (index, command) in zip(results.indices, commands) {
            results[index].refused?.name = command.state?.name
        }
        return try await outcomes(results, in: folder.drive, caller)
    }

    /// Returns the outcomes of the commit with the key in `caller.request`, and refuses its changes
    /// that haven't arrived yet. Nil means that the commit has never arrived, or is forgotten.
    package func closeCommit(
        in folder: ItemID, cursor: String, for caller: Caller
    ) async throws -> [CommitOutcome]? {
        let part = try await emptyPart(in: folder, cursor, caller)
        let answer = try await send(part, folder, caller, caller.request, nil)
        guard answer.commitChangeCount != 0 else { return nil }
        return try await outcomes(answer.results, in: folder.drive, caller)
    }

    private static func checkLimits(of changes: [ConditionalChange]) throws {
        let sizes = changes.map { $0.bytes?.count ?? 0 }
        guard (1...commitChangeCountMax).contains(changes.count),
            sizes.allSatisfy({ $0 <= commitContentByteCountMax }),
            sizes.reduce(0, +) <= commitByteCountMax
        else {
            throw ServiceError(
                .invalid, "bad_commit",
                "a commit has 1 to \(commitChangeCountMax) changes, with contents of up to 256 KiB "
                    + "each and 4 MiB together; split it, and upload larger contents first")
        }
    }

    private func emptyPart(
        in folder: ItemID, _ cursor: String, _ caller: Caller
    ) async throws -> CommitPart {
        if caller.isReadOnly { throw ServiceError.readOnly }
        guard caller.request != nil else {
            throw ServiceError(
                .invalid, "key_required", "a commit needs an idempotency key; send a random one")
        }
        let seen = try await folderCursor(cursor, of: folder, for: caller)
        return CommitPart(
            folder: folder.number, sequence: seen.sequence, head: seen.head, changeCount: 0,
            first: 0, rights: seen.rights)
    }

    /// Returns as many groups of joined changes as fit into a part, and at least one.
    private func leadingGroups(of changes: ArraySlice<CommitChange>) -> [CommitChange] {
        var (byteCount, end) = (0, changes.startIndex)
        for (index, change) in zip(changes.indices, changes) {
            if change.isJoined != true { end = index }
            byteCount += Self.changeByteCount + (change.state?.name.utf8.count ?? 0)
            if case .small(let small) = change.content?.source { byteCount += small.data.count }
            if byteCount > settings.commitPartByteCountMax, end > changes.startIndex {
                return Array(changes[..<end])
            }
        }
        return Array(changes)
    }

    private func send(
        _ part: CommitPart, _ folder: ItemID, _ caller: Caller, _ request: IdempotencyKey?,
        _ checked: UInt64?
    ) async throws -> DriveAnswer {
        let actor = try await authenticator.current(caller).actor
        let transaction = DriveTransaction(
            drive: folder.drive.rawValue, actor: actor, request: request?.id,
            checked: checked, requestDigest: request?.digest, commit: part)
        do { return try await changeOnce(transaction) } catch let error as DriveError
            where error.code == .noDrive
        { throw DriveError(code: .folderGone, item: folder.number) }
    }

    private func outcomes(
        _ results: [DriveResult], in drive: DriveID, _ caller: Caller
    ) async throws -> [CommitOutcome] {
        var outcomes: [CommitOutcome] = []
        var budget = DigestBudget(settings)
        for result in results {
            if let reason = result.refused {
                outcomes.append(.failure(reason.serviceError))
            } else if let info = result.synced {
                let item = try await committedItem(info, in: drive, &budget, caller)
                outcomes.append(.success(item))
            } else {
                outcomes.append(.success(nil))
            }
        }
        return outcomes
    }

    /// The digest of a very large file comes from its chunk list. If that is gone by now or exceeds
    /// the budget, the item gets a digest that matches no content. The commit must have an answer.
    private func committedItem(
        _ info: SyncedItemInfo, in drive: DriveID, _ budget: inout DigestBudget, _ caller: Caller
    ) async throws -> SyncedItem {
        do { return try await syncedItem(info, in: drive, &budget, caller) } catch let error
            as ServiceError where error == .changedWhileListed || error == .digestsTooLarge
        {
            return SyncedItem(info, in: drive, digest: Digest(bytes: .init { _ in 0 }))
        }
    }
}
