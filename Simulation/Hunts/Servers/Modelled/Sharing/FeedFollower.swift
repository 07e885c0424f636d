internal import Drive
internal import DriveModel
internal import Files
internal import Identity
internal import Schema

/// A client that follows a change feed, and what its cursor must stand for.
///
/// 1. It gets each change that it may see once, and in its drive's order.
/// 2. It learns of each share that has begun or ended, even if no feed has a change for that.
/// 3. It gets nothing else. A `rescan` needs a reason: a trimmed feed, or too many shares.
struct FeedFollower {
    let visitor: SharingTeam.Visitor
    /// The one drive that is followed. Nil for the caller's own drive and all shared items.
    var drive: UInt64?
    /// The device whose own changes are left out.
    var device: UInt64?
    var start: ChangesRequest.Start
    /// For each followed drive, the number of its changes before the cursor.
    var positions: [UInt64: Int] = [:]
    /// For each followed drive of another user, the items that were shared at the last read.
    var shares: [UInt64: [UInt64]] = [:]

    var firstDrive: UInt64 { drive ?? SharingDirectory.drive(of: visitor.account) }

    func request(limit: Int) -> ChangesRequest {
        ChangesRequest(
            from: start, drive: drive.map { DriveID(rawValue: $0) }, device: device, limit: limit)
    }

    /// Whether the drive's feed may have lost the cursor's position.
    func isTrimmed(_ view: DriveView) -> Bool {
        positions[view.drive].map {
            view.model.changes.count - $0 >= view.model.limits.changeCountMax
        } ?? false
    }

    /// The changes of a drive's feed that the client hasn't read yet (invariant 1).
    func unread(in view: DriveView) -> [String] {
        guard let position = positions[view.drive], view.model.isFeedOpen else { return [] }
        return view.model.feed(after: position)
            .filter { device == nil || $0.device != device || $0.user != visitor.account }
            .map { view.line(of: $0, withPath: true) }
    }

    /// The shares that have begun or ended, and that the client must hear of (invariant 2).
    func unreadShares(in view: DriveView) -> [(kind: ItemChange.Kind, number: UInt64)] {
        guard drive == nil else { return [] }
        let (old, new) = (shares[view.drive] ?? [], view.incomingShares.map(\.number))
        let begun = new.filter { !old.contains($0) && view.isVisible($0) && view.isInTree($0) }
        let ended = old.filter { !new.contains($0) && !view.isVisible($0) }
        return begun.map { (.shared, $0) } + ended.map { (.deleted, $0) }
    }

    /// Compares the changes that the client has read from one drive with the drive's model.
    func flaw(of told: [ItemChange], _ view: DriveView, listedCountMax: Int) -> String? {
        let (old, new) = (shares[view.drive] ?? [], view.incomingShares.map(\.number))
        let isMerged = view.drive != firstDrive
        let isRescanned = told.contains { $0.kind == .rescan }
        var unread = unread(in: view)[...]
        let lostCount = view.model.changes.count - (positions[view.drive] ?? .max)
        if isRescanned, isTrimmed(view) {
            unread = []
        } else if lostCount > view.model.limits.changeCountMax, view.model.isFeedOpen {
            return "the feed of drive \(view.id(1)) has lost changes, and doesn't say so"
        }
        for change in told {
            if change.line == unread.first {
                unread.removeFirst()
                continue
            }
            let number = change.item.number
            let isRight =
                switch change.kind {
                case .shared: new.contains(number) && change.name == (try? view.item(number).name)
                case .deleted: old.contains(number) && !view.isVisible(number) && change.name == ""
                case .rescan: isTrimmed(view) || max(old.count, new.count) > listedCountMax
                default: false
                }
            guard isMerged, isRight else {
                return "it has `\(change.line)` in place of `\(unread.first ?? "nothing")`"
            }
        }
        if let missed = unread.first { return "it lacks `\(missed)`" }
        let missed = unreadShares(in: view).first { kind, number in
            !isRescanned && !told.contains { $0.kind == kind && $0.item.number == number }
        }
        return missed.map { "it doesn't report \(view.id($0.number)) as \($0.kind)" }
    }

    /// Moves the cursor to the end of these drives' feeds.
    mutating func advance(_ views: [DriveView]) {
        (positions, shares) = ([:], [:])
        for view in views {
            let shared = drive == nil ? view.incomingShares.map(\.number) : []
            guard view.drive == firstDrive || !shared.isEmpty else { continue }
            (positions[view.drive], shares[view.drive]) = (view.model.changes.count, shared)
        }
    }
}
