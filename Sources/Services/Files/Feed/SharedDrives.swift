internal import Identity
internal import KeyValue

/// The drives that share items with a caller. One request may load only a part of this list.
struct SharedDrives: Sendable {
    /// The drives that share items with the caller, in ascending order of id.
    fileprivate(set) var drives: [DriveID] = []
    fileprivate var shares: [DriveID: [IncomingShare]] = [:]
    /// Whether the list of drives is complete, with no further drives to load.
    fileprivate(set) var isComplete = false

    /// The first items that this drive shares with the caller, ordered by item number.
    subscript(drive: DriveID) -> [IncomingShare] { shares[drive] ?? [] }
}

extension Files {
    /// The maximum number of shares read per drive. The rest are skipped, so that one sharer can't
    /// crowd out the others.
    private static let shareCountPerDriveMax = 250
    private static let sharePageCountMax = 12

    func sharedDrives(after start: DriveID? = nil, for caller: Caller) async throws -> SharedDrives
    {
        func end(of drive: DriveID) -> [UInt8] { [UInt8](fixed: drive.rawValue) + [0xFF] }
        var found = SharedDrives()
        var position = start.map(end)
        for pageNumber in 0..<Self.sharePageCountMax where !found.isComplete {
            let page = try await sharing.incomingShares(after: position, countMax: 500, for: caller)
            for share in page.shares
            where found[share.item.drive].count < Self.shareCountPerDriveMax {
                if found.drives.last != share.item.drive { found.drives.append(share.item.drive) }
                found.shares[share.item.drive, default: []].append(share)
            }
            found.isComplete = page.next == nil
            position = page.next
            var reader = KeyReader((page.next ?? [])[...])
            guard let last = reader.fixed().map({ DriveID(rawValue: $0) }) else { continue }
            // Skip the rest of a drive's shares if it has reached the limit. Pages of expired shares
            // may take half of the budget. The lists of groups also have the caller's own items.
            let maySkip = last == caller.drive || pageNumber >= Self.sharePageCountMax / 2
            if found[last].count == Self.shareCountPerDriveMax || page.shares.isEmpty && maySkip {
                if last != caller.drive, found.drives.last != last { found.drives.append(last) }
                position = end(of: last)
            }
        }
        return found
    }
}
