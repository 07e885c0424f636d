internal import Control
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
/// 2. A share gets its name when it is first seen here, and the user's drive stores it. So its path
///    is found without asking other sharers' drives, and stays when the owner renames the item.
/// 3. A name never passes to another share, even after its own has ended. No other share gets the
///    name of a team.
/// 4. The folder shows the shares that their drives confirm. A drive that doesn't answer is an error.
struct ShareFolder: Sendable {
    struct Share: Sendable {
        let id: ItemID
        let name: String
        let expires: WallTime?
    }

    static let usualName = "Shared with me"
    /// The folder's item number in the user's drive. Drives give it to no item.
    static let number: UInt64 = 4

    let name: String
    /// The creation time of the user's drive.
    let created: UInt64
    /// The shares, in the order of their ids. Nil if there are too many.
    fileprivate(set) var known: [Share]?

    fileprivate init(beside root: BrowseAnswer, _ shares: [Share]?) throws {
        guard let free = root.freeName else {
            throw ServiceError(
                .conflict, "name_taken",
                "too many of your items are named like \"\(Self.usualName)\"; rename some")
        }
        (name, created, known) = (free, root.item.info.entry.created, shares)
    }

    var shares: [Share] {
        get throws {
            if let known { return known }
            throw ServiceError(
                .forbidden, "too_many_shares",
                "too many items are shared with you to show them in one folder; decline some on the web page, or block their senders"
            )
        }
    }

    /// A name that needs no storing, because it contains the share's id.
    fileprivate static func uniqueName(of share: IncomingShare) -> String {
        Names.marked(share.name, "[\(share.item)]")
    }

    /// Whether a name could be mistaken for the `uniqueName` of another share.
    fileprivate static func looksUnique(_ name: String) -> Bool {
        name.split(separator: "[", omittingEmptySubsequences: false).dropFirst().contains {
            ItemID(String($0.prefix { $0 != "]" })) != nil
        }
    }

    /// Whether programs such as git might take the share for their settings. They look for those in
    /// all folders above a project, and so also beside the user's other shares.
    fileprivate static func mayConfigureTools(_ share: IncomingShare) -> Bool {
        let name = Names.folded(share.name)
        guard !name.hasPrefix(".") else { return true }
        guard !share.isFolder else { return name == "node_modules" }
        return MediaType.of(name) == nil
            || [".js", ".json", ".md", ".xml", ".yaml", ".yml"].contains(where: name.hasSuffix)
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
        try await shareFolder(beside: rootWithFreeName(caller), caller)
    }

    /// The folder as it is, or as it would be if something were shared with the caller.
    func possiblyEmptyShareFolder(for caller: Caller) async throws -> ShareFolder {
        try await ShareFolder(beside: rootWithFreeName(caller), namedShares(for: caller))
    }

    private func rootWithFreeName(_ caller: Caller) async throws -> BrowseAnswer {
        var question = browsing(ItemID.root(of: caller.drive).reference)
        question.wantedName = ShareFolder.usualName
        return try await browse(question, in: caller.drive, caller)
    }

    /// `root` is the answer about the root of the caller's drive, with a free name for the folder.
    func shareFolder(beside root: BrowseAnswer, _ caller: Caller) async throws -> ShareFolder? {
        guard root.hasShares == true || Sharing.shareLists(of: caller).count > 1 else { return nil }
        let shares = try await namedShares(for: caller)
        if let shares, shares.isEmpty { return nil }
        return try ShareFolder(beside: root, shares)
    }

    /// Returns nil if there are too many.
    private func namedShares(for caller: Caller) async throws -> [ShareFolder.Share]? {
        var (shares, position) = ([] as [IncomingShare], nil as [UInt8]?)
        var marked: [UInt64: Set<UInt64>] = [:]
        // The pages are short if the caller is in many groups, and empty if shares have expired.
        for _ in 0..<400 {
            let page = try await sharing.incomingShares(after: position, for: caller)
            shares += page.shares
            for mark in page.marks { marked[mark.drive, default: []].insert(mark.item) }
            guard shares.count <= settings.tree.shareCountMax else { return nil }
            guard let next = page.next else {
                let names = try await giveNames(
                    to: shares.filter { $0.treeName == nil }, marked.mapValues(\.count), caller)
                // A team may have been created after another share got its name. That path then ends.
                let teams = Set(shares.filter(\.isTeam).map { Names.folded($0.name) })
                for index in shares.indices
                where !shares[index].isTeam
                    && teams.contains(Names.folded(shares[index].treeName ?? ""))
                {
                    shares[index].treeName = nil
                }
                return shares.map {
                    ShareFolder.Share(
                        id: $0.item,
                        name: $0.treeName ?? names[$0.item] ?? ShareFolder.uniqueName(of: $0),
                        expires: $0.expires)
                }
            }
            position = next
        }
        return nil
    }

    /// Stores names for new shares (invariant 3). `counts` are the names that each drive has used.
    private func giveNames(to shares: [IncomingShare], _ counts: [UInt64: Int], _ caller: Caller)
        async throws -> [ItemID: String]
    {
        var counts = counts
        let wanting = shares.sorted {
            ($0.isTeam ? 0 : 1, $0.shared) < ($1.isTeam ? 0 : 1, $1.shared)
        }.filter {
            counts[$0.item.drive.rawValue, default: 0] += 1
            return $0.isTeam
                || counts[$0.item.drive.rawValue, default: 0] <= settings.tree.namedShareCountMax
                    && !ShareFolder.looksUnique($0.name)
        }
        // A read-only token must see the same paths.
        let owner = Caller(
            account: caller.account, name: caller.name, drive: caller.drive, quota: caller.quota,
            rewindTime: caller.rewindTime)
        var names: [ItemID: String] = [:]
        let batchSize = settings.tree.namedShareCountPerCommand
        for start in stride(from: 0, to: wanting.count, by: batchSize) {
            let batch = Array(wanting[start...].prefix(batchSize))
            let operations = try await concurrently(batch) { share in
                let naming = NameShare(
                    drive: share.item.drive.rawValue, item: share.item.number,
                    choices: try await nameChoices(for: share).map { ShareName(name: $0) })
                return DriveOperation(
                    action: .changeIncomingShares(ChangeIncomingShares(step: .name(naming))))
            }
            let answer = try await change(operations, in: caller.drive, owner, isIndependent: true)
            for (share, result) in zip(batch, answer.results) { names[share.item] = result.name }
        }
        return names
    }

    private func nameChoices(for share: IncomingShare) async throws -> [String] {
        // A name is reserved if it is a team's, or claims a sender as in "plans (anna)".
        let claimed = Names.folded(share.name).split(
            separator: "(", omittingEmptySubsequences: false
        ).dropFirst().suffix(4)
            .map { String($0.prefix { $0 != ")" }) }
        var isReserved = claimed.contains("team") || ShareFolder.mayConfigureTools(share)
        for name in [TeamMark.prefix + share.name] + claimed
        where !share.isTeam && name.utf8.count < 64 {
            if case .account = try await directory.ask(.account(AccountQuery(name: name))) {
                isReserved = true
            }
        }
        let sender =
            share.isTeam ? "team" : await directory.userName(of: share.sharedBy) ?? "shared"
        return (isReserved ? [] : [share.name]) + [
            Names.marked(share.name, "(\(sender))"), ShareFolder.uniqueName(of: share),
        ]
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
