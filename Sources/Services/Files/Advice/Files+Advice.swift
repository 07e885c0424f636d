package import Identity
internal import Schema
internal import Synchronization
internal import World

/// What a user could delete, and the bytes of content by which that would lower their usage. The
/// sections overlap: a duplicate may also be a large file.
package struct StorageAdvice: Sendable {
    package struct File: Sendable {
        package let item: Item
        /// What deleting the file permanently frees.
        package let byteCount: UInt64
    }

    package struct DuplicateSet: Sendable {
        /// The first few files, oldest first.
        package let files: [File]
        package let count: Int
        /// What deleting all files but the oldest frees.
        package let byteCount: UInt64
    }

    /// A file's earlier versions, except those that are kept forever.
    package struct OldVersions: Sendable {
        package let item: Item
        package let count: UInt64
        package let byteCount: UInt64
    }

    package struct Total: Sendable {
        package var count: UInt64 = 0
        package var byteCount: UInt64 = 0
    }

    package enum Omission: Sendable { case files, smallDuplicates, versions }

    package var duplicates: [DuplicateSet] = []
    package var largeFiles: [File] = []
    package var oldVersions: [OldVersions] = []
    /// The totals include what isn't listed.
    package var duplicateTotal = Total()
    package var oldVersionTotal = Total()
    package var trashTotal = Total()
    package var omissions: [Omission] = []
}

/// The accounts whose drives a gateway is examining for advice. Thread-safe.
///
/// An account has one examination at a time, and that has one short query at a time. So asking
/// often takes no more of a shard than asking once, and leaves places for others.
final class AdviceAdmission: Sendable {
    private let accounts = Mutex<Set<AccountID>>([])

    func enter(_ account: AccountID, countMax: Int) throws(ServiceError) {
        let obstacle: String? = accounts.withLock { accounts in
            if accounts.contains(account) { return "your storage is already being examined" }
            if accounts.count >= countMax { return "too many drives are being examined" }
            accounts.insert(account)
            return nil
        }
        guard let obstacle else { return }
        throw ServiceError(
            .tooManyRequests, "advice_busy", "\(obstacle); try again in a few seconds")
    }

    func leave(_ account: AccountID) { _ = accounts.withLock { $0.remove(account) } }
}

extension Files {
    /// Examines the caller's own drive, and changes nothing. Each list has at most `limit` elements.
    package func storageAdvice(limit: Int, for caller: Caller) async throws -> StorageAdvice {
        try adviceAdmission.enter(caller.account, countMax: settings.advice.driveCountMax)
        defer { adviceAdmission.leave(caller.account) }
        var tally = UsageTally(
            listedCountMax: limit, comparedCountMax: settings.advice.comparedCountMax)
        let end = clock.now() + settings.advice.timeMax
        var cursor: [UInt8]?
        repeat {
            try Task.checkCancellation()
            let question = FileUsageQuery(cursor: cursor, byteCountMin: tally.byteCountMin)
            let page = try await query(question, in: caller.drive, caller)
            tally.add(page)
            cursor = page.cursor
        } while cursor != nil && clock.now() < end
        var advice = try await advice(from: tally, limit: limit, caller)
        if cursor != nil { advice.omissions.append(.files) }
        if tally.comparedByteCountMin > 1 { advice.omissions.append(.smallDuplicates) }
        if tally.lacksVersions { advice.omissions.append(.versions) }
        return advice
    }

    /// Adds names and paths, and leaves out the files that have changed since they were examined.
    private func advice(
        from tally: UsageTally, limit: Int, _ caller: Caller
    ) async throws -> StorageAdvice {
        let copyCountMax = settings.advice.listedCopyCountMax
        let sets = tally.duplicates()
        let numbers =
            (tally.largest + tally.versioned).map(\.item)
            + sets.prefix(limit).flatMap { $0.prefix(copyCountMax).map(\.item) }
        let found = try await lookUp(
            Set(numbers).sorted().map { ItemID(drive: caller.drive, number: $0) },
            wantsProperties: false, wantsAncestors: true, caller)
        func item(_ number: UInt64, _ version: UInt64) -> Item? {
            guard let stored = found[ItemID(drive: caller.drive, number: number)],
                stored.info.entry.version == version
            else { return nil }
            var item = Item(stored.info, in: caller.drive)
            let folders = stored.ancestors.dropFirst().map(\.name)
            item.path = "/" + (folders + [item.name]).joined(separator: "/")
            return item
        }
        var advice = StorageAdvice()
        advice.largeFiles = tally.largest.compactMap { file in
            item(file.item, file.version).map { .init(item: $0, byteCount: file.byteCountCharged) }
        }
        advice.oldVersions = tally.versioned.compactMap { file in
            item(file.item, file.version).map {
                .init(item: $0, count: file.oldVersionCount, byteCount: file.oldByteCount)
            }
        }
        for (place, examined) in sets.enumerated() {
            var (copies, files) = (examined, [] as [StorageAdvice.File])
            for copy in examined.prefix(place < limit ? copyCountMax : 0) {
                if let item = item(copy.item, copy.version) {
                    files.append(.init(item: item, byteCount: copy.byteCountCharged))
                } else {
                    copies.removeAll { $0 == copy }
                }
            }
            let byteCount = UsageTally.byteCountFreed(by: copies)
            advice.duplicateTotal.count += UInt64(copies.dropFirst().count)
            advice.duplicateTotal.byteCount.addClamping(byteCount)
            guard files.count > 1 else { continue }
            advice.duplicates.append(.init(files: files, count: copies.count, byteCount: byteCount))
        }
        (advice.oldVersionTotal.count, advice.oldVersionTotal.byteCount) = tally.oldVersions
        (advice.trashTotal.count, advice.trashTotal.byteCount) = tally.trash
        return advice
    }
}
