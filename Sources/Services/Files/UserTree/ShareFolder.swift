internal import Crypto
internal import Drive
internal import Identity
internal import KeyValue
internal import Names
internal import Schema
internal import World

/// The folder "Shared with me" of one user's tree.
///
/// 1. The folder exists while the user's lists of shares aren't empty. If the user's drive has an
///    item with its name, the folder's name gets a number.
/// 2. A share has the name that its item had when it was shared. So its path is found without asking
///    other sharers' drives, and stays when the owner renames the item.
/// 3. Of several shares with one name, the oldest keeps it. So a new share never takes over the
///    path of another.
/// 4. The folder shows the shares that their drives confirm. A drive that doesn't answer is an error.
struct ShareFolder: Sendable {
    struct Share: Sendable {
        let id: ItemID
        let name: String
    }

    static let usualName = "Shared with me"
    /// The folder's item number in the user's drive. Drives give it to no item.
    static let number: UInt64 = 4

    let name: String
    /// The creation time of the user's drive.
    let created: UInt64
    /// The shares, in the order of their ids. Nil if there are too many.
    fileprivate(set) var known: [Share]?

    var shares: [Share] {
        get throws {
            if let known { return known }
            throw ServiceError(
                .forbidden, "too_many_shares",
                "too many items are shared with you to show them in one folder; use the web page")
        }
    }

    fileprivate static func named(_ shares: [IncomingShare]) -> [Share] {
        var named = shares.map { Share(id: $0.item, name: $0.name) }
        var taken: Set<String> = []
        for index in shares.indices.sorted(by: { (shares[$0].shared, $0) < (shares[$1].shared, $1) }
        ) {
            let share = shares[index]
            var (name, attempt) = (share.name, 0)
            // Many clients' file systems ignore case.
            while !taken.insert(Names.folded(name)).inserted {
                attempt += 1
                let mark = fingerprint(Array("\(share.item) \(attempt)".utf8)) % 1_000_000
                name = Names.numbered(share.name, mark)
            }
            named[index] = Share(id: share.item, name: name)
        }
        return named
    }

    /// Describes the folder itself. `children` are the shares that their drives have confirmed.
    func entry(with children: [TreeEntry], in drive: DriveID) -> TreeEntry {
        var bytes = Array(name.utf8)
        for child in children {
            let (item, tag) = (child.item, child.tag.stored)
            for number in [
                item.id.drive.rawValue, tag.item, tag.version, tag.saved, item.modified.stored,
                UInt64(child.role.stored.rawValue),
            ] { bytes.append(fixed: number) }
            bytes += item.name.utf8
            bytes.append(0)
        }
        let entry = EntryRow(
            item: Self.number, kind: .folder, created: created, modified: created, user: 0,
            revision: 0,
            folder: FolderShape(childCount: UInt32(children.count), height: 0, isOrdered: false))
        let info = ItemInfo(parent: WellKnownItem.root, name: name, entry: entry)
        let found = BrowsedItem(info: info, role: .viewer, stamp: Self.fingerprint(bytes))
        return TreeEntry(found, in: drive, at: .sharedWithMe)
    }

    private static func fingerprint(_ bytes: [UInt8]) -> UInt64 {
        let hash = unsafe SHA256.digest(of: bytes.span.bytes)
        return (0..<8).reduce(0) { $0 << 8 | UInt64(hash.bytes[$1]) }
    }
}

extension Files {
    /// Returns nil if nothing is shared with the caller.
    func shareFolder(for caller: Caller) async throws -> ShareFolder? {
        var question = browsing(ItemID.root(of: caller.drive).reference)
        question.wantedName = ShareFolder.usualName
        return try await shareFolder(beside: browse(question, in: caller.drive, caller), caller)
    }

    /// `root` is the answer about the root of the caller's drive, with a free name for the folder.
    func shareFolder(beside root: BrowseAnswer, _ caller: Caller) async throws -> ShareFolder? {
        guard root.hasShares == true || Self.shareLists(of: caller).count > 1 else { return nil }
        let shares = try await allIncomingShares(for: caller)
        if let shares, shares.isEmpty { return nil }
        guard let name = root.freeName else {
            throw ServiceError(
                .conflict, "name_taken",
                "too many of your items are named like \"\(ShareFolder.usualName)\"; rename some")
        }
        return ShareFolder(
            name: name, created: root.item.info.entry.created, known: shares.map(ShareFolder.named))
    }

    /// Returns nil if there are too many.
    private func allIncomingShares(for caller: Caller) async throws -> [IncomingShare]? {
        var (shares, position) = ([] as [IncomingShare], nil as [UInt8]?)
        // The pages are short if the caller is in many groups, and empty if shares have expired.
        for _ in 0..<200 {
            let page = try await incomingShares(after: position, for: caller)
            shares += page.shares
            guard shares.count <= settings.tree.shareCountMax else { return nil }
            guard let next = page.next else { return shares }
            position = next
        }
        return nil
    }

    /// Asks the shares' drives for their items, and leaves out those that are gone (invariant 4).
    func confirmed(
        _ shares: [ShareFolder.Share], wantsProperties: Bool = false, _ caller: Caller
    ) async throws -> [TreeEntry] {
        let found = try await lookUp(shares.map(\.id), wantsProperties: wantsProperties, caller)
        return shares.compactMap { share in
            found[share.id].map { TreeEntry($0, in: share.id.drive, at: .share, named: share.name) }
        }
    }
}
