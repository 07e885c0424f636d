package import Identity
internal import Schema

/// Identifies a lock. Only the lock's holder learns it, and it is useless to other accounts.
package struct LockToken: Hashable, Sendable, CustomStringConvertible {
    let stored: FixedBytes<16>

    init(_ stored: FixedBytes<16>) { self.stored = stored }

    /// Parses the form of `description`, in either case.
    package init?(_ text: some StringProtocol) {
        let digits = text.compactMap(\.hexDigitValue)
        guard digits.count == 32 else { return nil }
        stored = FixedBytes { UInt8(digits[2 * $0] << 4 | digits[2 * $0 + 1]) }
        guard description == text.lowercased() else { return nil }
    }

    /// The token in the form of a UUID.
    package var description: String {
        var text = ""
        for (place, digit) in stored.description.enumerated() {
            if [8, 12, 16, 20].contains(place) { text.append("-") }
            text.append(digit)
        }
        return text
    }
}

/// The lock that a client asks for.
package struct LockRequest: Sendable {
    package static let ownerByteCountMax = 1 << 10

    /// Whether other shared locks may cover the same items.
    package var isShared: Bool
    /// Whether the lock also covers everything below its folder.
    package var isDeep: Bool
    /// The lock ends after this time, or after an hour, unless it is refreshed.
    package var duration: Duration
    /// The client's description of the holder, which other clients show.
    package var owner: String?

    package init(isShared: Bool, isDeep: Bool, duration: Duration, owner: String? = nil) {
        self.isShared = isShared
        self.isDeep = isDeep
        self.duration = duration
        self.owner = owner
    }
}

/// A lock, as one caller sees it.
package struct ItemLock: Sendable {
    /// The path of the locked item in the caller's tree. If a folder above a share is locked, it is
    /// the path of the share.
    package let root: [String]
    /// Nil unless the caller is the holder.
    package let token: LockToken?
    package let isShared: Bool
    package let isDeep: Bool
    package let remaining: Duration
    package let owner: String?

    /// `path` and `place` are those of the item that the lock covers.
    init(_ info: LockInfo, at path: [String], _ place: TreeEntry.Place) {
        let top = place == .share || place == .insideShare ? 2 : 0
        root = Array(path.prefix(max(top, path.count - Int(info.distance))))
        let isOffice = info.row.isBearer == true
        token = isOffice ? nil : info.token.map(LockToken.init)
        isShared = info.row.isShared
        isDeep = info.row.isDeep
        remaining = .nanoseconds(info.remaining)
        owner = isOffice ? nil : info.row.owner
    }
}

/// The locks that cover an item and its children.
package struct EntryLocks: Sendable {
    package let item: ItemID
    /// The locks that cover the item itself, nearest first.
    package internal(set) var covering: [ItemLock] = []
    var ofChildren: [UInt64: [LockInfo]] = [:]

    package var isEmpty: Bool { covering.isEmpty && ofChildren.isEmpty }

    /// The locks that cover the item or one of its children.
    package func covering(_ entry: TreeEntry, at path: [String]) -> [ItemLock] {
        guard entry.item.id != item else { return covering }
        guard entry.place == .own || entry.place == .insideShare else { return [] }
        let own = ofChildren[entry.item.id.number] ?? []
        return own.map { ItemLock($0, at: path, entry.place) } + covering.filter(\.isDeep)
    }
}

extension Caller {
    /// Lets the request change the items that these locks cover, if the caller holds them.
    package mutating func submit(_ tokens: [LockToken]) throws {
        let countMax = 64
        guard tokens.count <= countMax else {
            throw ServiceError(
                .invalid, "too_many_lock_tokens",
                "a request can submit \(countMax) lock tokens; release some locks first")
        }
        actor.locks = tokens.map { ActorLock(token: $0.stored) }
    }
}
