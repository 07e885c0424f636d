internal import DriveModel
internal import Files
internal import Identity
internal import Schema

/// An entry of a user's tree, as a walk through all of it has found it.
struct WalkedEntry {
    let path: [String]
    let entry: TreeEntry
}

/// What a sync client remembers of a folder.
struct WalkedFolder {
    let tag: EntityTag
    /// The names, ids and file tags of everything below the folder.
    let contents: [String]
    /// For a folder of the user's own drive: the model's latest change below it.
    let changeLast: UInt64?
}

// Users who see their files as one tree by path, as WebDAV clients do.
//
// 1. Each folder lists exactly what the models let the user see, with the right roles and sizes.
// 2. A folder has a new tag if anything below it differs from the user's previous walk.
// 3. A folder of the user's own drive has the same tag if nothing below it has changed, whichever
//    gateway answers.
extension SharingTeam {
    func takeTreeStep() async throws {
        if chance(0.5) { try await walkTree() } else { try await placeByPath() }
    }

    private func walkTree() async throws {
        await settle()
        let (visitor, before) = (anyUser(), fingerprint)
        let pageItemCount = UInt32(pick([1, 3, 100]))
        let result = try await send(as: visitor) { files, caller in
            var files = files
            files.settings.tree.pageItemCount = pageItemCount
            return try await Self.walk([], files, caller)
        }
        guard fingerprint == before else { return }
        guard case .success(let walked) = result else {
            throw Flaw(text: "the tree of \(visitor) can't be walked: \(result)")
        }
        for folder in walked where folder.entry.item.isFolder {
            let below = walked.filter { $0.path.starts(with: folder.path) }.dropFirst()
            try checkListing(of: folder, Array(below), visitor)
            try checkTag(of: folder, Array(below), visitor)
        }
    }

    /// Returns the folder and everything below it.
    private static func walk(
        _ path: [String], _ files: Files, _ caller: Caller
    ) async throws -> [WalkedEntry] {
        let listing = try await files.listing(at: path, including: .folderSizes, for: caller)
        var found = [WalkedEntry(path: path, entry: listing.entry)]
        while let page = try await listing.next() {
            for child in page {
                let below = path + [child.item.name]
                guard child.item.isFolder else {
                    found.append(WalkedEntry(path: below, entry: child))
                    continue
                }
                // A client compares the tag in the parent's listing with the folder's own.
                let inner = try await walk(below, files, caller)
                found += [WalkedEntry(path: below, entry: child)] + inner.dropFirst()
                if inner[0].entry.tag != child.tag { found.append(inner[0]) }
            }
        }
        return found
    }

    private func checkListing(
        of folder: WalkedEntry, _ below: [WalkedEntry], _ visitor: Visitor
    ) throws {
        let (id, text) = (folder.entry.item.id, "the folder \(folder.path) of \(visitor)")
        let children = below.filter { $0.path.count <= folder.path.count + 1 }.map(\.entry)
        guard folder.entry.place != .sharedWithMe else {
            return try compare(
                text, children.map { "\($0.item.id)" }.sorted(), confirmedShares(visitor).sorted())
        }
        if folder.entry.place == .root, !confirmedShares(visitor).isEmpty,
            !children.contains(where: { $0.place == .sharedWithMe })
        {
            throw Flaw(text: "\(text) lacks the shares")
        }
        let view = try view(of: id.drive.rawValue, for: visitor)
        let expected = view.model.children(of: id.number).filter { view.isVisible($0.number) }
        try compare(
            text,
            children.filter { $0.place != .sharedWithMe }
                .map { joined([$0.item.id, $0.item.name, $0.role]) }.sorted(),
            expected.map {
                joined([view.id($0.number), $0.item.name, view.model.effectiveRole(at: $0.number)])
            }.sorted())
        guard let byteCount = folder.entry.byteCount else { return }
        let files = below.filter { $0.entry.item.id.drive == id.drive }.map(\.entry.item.file)
        try compare(
            "the size of \(text)", ["\(byteCount)"],
            ["\(files.reduce(0) { $0 + ($1?.byteCount ?? 0) })"])
    }

    private func confirmedShares(_ visitor: Visitor) -> [String] {
        drives.compactMap { try? view(of: $0, for: visitor) }.flatMap { view in
            view.incomingShares.map(\.number).filter { view.isVisible($0) && view.isInTree($0) }
                .map { "\(view.id($0))" }
        }
    }

    private func checkTag(of folder: WalkedEntry, _ below: [WalkedEntry], _ visitor: Visitor) throws
    {
        let (id, isOwn) = (folder.entry.item.id, folder.entry.place == .own)
        let now = WalkedFolder(
            tag: folder.entry.tag,
            contents: below.map {
                let item = $0.entry.item
                return joined([Array($0.path[folder.path.count...]), item.id, item.file?.tag])
            }.sorted(),
            changeLast: isOwn
                ? shards.model(of: id.drive.rawValue)?.items[id.number]?.changeLast ?? 0 : nil)
        guard let known = knownFolders.updateValue(now, forKey: "\(visitor.account) \(id)") else {
            return
        }
        cluster.count("folder tag checked")
        let text = "the folder \(folder.path) of \(visitor)"
        if known.tag == now.tag, known.contents != now.contents {
            throw Flaw(text: "\(text) has changed below, but still has the tag \(now.tag)")
        }
        if isOwn, (known.tag == now.tag) != (known.changeLast == now.changeLast) {
            throw Flaw(text: "\(text) has the tag \(now.tag) after \(known.tag), without a reason")
        }
    }

    /// Moves or copies an item of a user's own drive to a name that is often taken.
    private func placeByPath() async throws {
        let visitor = anyUser()
        let drive = SharingDirectory.drive(of: visitor.account)
        guard let model = shards.model(of: drive) else { return }
        let paths = model.items.keys.sorted().filter { $0 > 2 && model.way(up: $0).last == 1 }.map {
            model.way(up: $0).dropLast().reversed().compactMap { model.items[$0]?.name }
        }
        guard let source = pickIfAny(paths) else { return }
        let target = maybe(0.5, paths) ?? (maybe(0.7, paths) ?? []) + [pick(Self.names)]
        let isCopy = model.items.count < 16 && chance(0.5)
        var options = PlacementOptions()
        (options.overwrites, options.isShallow) = (chance(0.8), isCopy && chance(0.2))
        func reference(_ path: [String]) -> ItemReference {
            ItemReference(number: 1, path: path.joined(separator: "/"))
        }
        let place = PlaceItem(
            item: reference(source), target: reference(target.dropLast()), name: target.last,
            isCopy: isCopy, isShallow: options.isShallow,
            conditions: options.overwrites ? [] : [FileCondition(isNegated: true, isAny: true)],
            epoch: 1)
        var intention = Intention(
            "\(isCopy ? "copying" : "moving") \(source) to \(target)", in: DriveID(rawValue: drive),
            by: visitor, [.place(place)])
        intention.answer = { [try $0.line(of: $1[0].item ?? 0), "\($1[0].isReplacement == true)"] }
        try await change(intention) { [options] in
            let placed =
                try await isCopy
                ? $0.copy(from: source, to: target, options, for: $1)
                : $0.move(from: source, to: target, options, for: $1)
            return [placed.item?.line ?? "", "\(placed.isReplacement)"]
        }
    }
}
