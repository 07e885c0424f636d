internal import Crypto
internal import World

package enum Side: Sendable, CaseIterable {
    case local, remote

    package var other: Side { self == .local ? .remote : .local }
}

extension SyncItem {
    /// The parts of an item that merge separately.
    package struct Attributes: OptionSet, Hashable, Sendable {
        package var rawValue: UInt8

        package init(rawValue: UInt8) { self.rawValue = rawValue }

        package static let place = Attributes(rawValue: 1)
        package static let content = Attributes(rawValue: 2)
        package static let mode = Attributes(rawValue: 4)
        package static let modified = Attributes(rawValue: 8)
        package static let all: Attributes = [.place, .content, .mode, .modified]
    }

    func attributes(equalIn other: SyncItem) -> Attributes {
        var equal: Attributes = []
        if place == other.place { equal.insert(.place) }
        if content == other.content { equal.insert(.content) }
        if mode == other.mode { equal.insert(.mode) }
        if modified == other.modified { equal.insert(.modified) }
        return equal
    }

    func taking(_ attributes: Attributes, from other: SyncItem) -> SyncItem {
        var item = self
        if attributes.contains(.place) { item.place = other.place }
        if attributes.contains(.content) { item.content = other.content }
        if attributes.contains(.mode) { item.mode = other.mode }
        if attributes.contains(.modified) { item.modified = other.modified }
        return item
    }

    func moved(to place: Place) -> SyncItem {
        var item = self
        item.place = place
        return item
    }
}

extension SyncItem.Content {
    /// The synced content of two files that were paired by name and differ. No file has it.
    package static let unknown = Self(digest: Digest(bytes: .init(repeating: 0)), byteCount: 0)
}

extension SyncRecord {
    package subscript(side: Side) -> SyncItem? { side == .local ? local?.item : remote?.item }

    package var isEmpty: Bool { local == nil && remote == nil && synced == nil }

    package var differs: Bool { local?.item != synced || remote?.item != synced }

    /// The side that still has an item which the other side has deleted.
    var remainingSide: Side? {
        guard synced != nil, (local == nil) != (remote == nil) else { return nil }
        return local == nil ? .remote : .local
    }

    /// A move that the server has made too counts until the planner has seen it, because the server
    /// may have made it later, and other changes in between.
    var hasUnsentMove: Bool {
        guard let local, let before = synced ?? remote?.item else { return false }
        return local.item.place.parent != before.place.parent
    }

    var hasUnappliedMove: Bool {
        guard let local, let place = remote?.item.place else { return false }
        return place != local.item.place && place != synced?.place
    }

    var hasContentConflict: Bool {
        guard let local = local?.item.content, let remote = remote?.item.content else {
            return false
        }
        return local != remote && local != synced?.content && remote != synced?.content
    }

    /// The three-way merge. The server's value holds if both sides have changed an attribute, but
    /// the modification time of an edit holds against a mere change of the time.
    var merged: SyncItem? {
        guard let local = local?.item, let remote = remote?.item, let synced else {
            return self[.remote] ?? self[.local]
        }
        var fromLocal = remote.attributes(equalIn: synced)
        if fromLocal.contains(.content), local.content != synced.content,
            local.modified != synced.modified
        {
            fromLocal.insert(.modified)
        }
        return remote.taking(fromLocal, from: local)
    }
}
