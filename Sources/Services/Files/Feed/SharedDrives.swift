internal import Identity
internal import KeyValue

/// The drives that share items with a caller, as far as one request reads them.
struct SharedDrives: Sendable {
    /// The sharing drives, in ascending order.
    fileprivate(set) var drives: [DriveID] = []
    fileprivate var shares: [DriveID: [IncomingShare]] = [:]
    /// Whether no further drives follow.
    fileprivate(set) var isComplete = false

    /// The drive's first shares, ordered by their items' numbers.
    subscript(drive: DriveID) -> [IncomingShare] { shares[drive] ?? [] }
}

extension Files {
    /// The rest of a drive's shares is skipped, so that one sharer can't crowd out the others.
    private static let shareCountPerDriveMax = 250
    private static let sharePageCountMax = 12

    func sharedDrives(after start: DriveID? = nil, for caller: Caller) async throws -> SharedDrives
    {
        func end(of drive: DriveID) -> [UInt8] { [UInt8](fixed: drive.rawValue) + [0xFF] }
        var found = SharedDrives()
        var position = start.map(end)
        for _ in 0..<Self.sharePageCountMax where !found.isComplete {
            let page = try await incomingShares(after: position, countMax: 500, for: caller)
            for share in page.shares
            where found[share.item.drive].count < Self.shareCountPerDriveMax {
                if found.drives.last != share.item.drive { found.drives.append(share.item.drive) }
                found.shares[share.item.drive, default: []].append(share)
            }
            found.isComplete = page.next == nil
            position = page.next
            var reader = KeyReader((page.next ?? [])[...])
            guard let last = reader.fixed().map({ DriveID(rawValue: $0) }) else { continue }
            // A page that has only expired shares also ends the reading of that drive's shares.
            if found[last].count == Self.shareCountPerDriveMax || page.shares.isEmpty {
                if found.drives.last != last { found.drives.append(last) }
                position = end(of: last)
            }
        }
        return found
    }
}
