package import Identity
internal import Schema

// Reading the user's tree by path. A path is a list of names, and the empty path is the root.
extension Files {
    package func entry(
        at path: [String], including details: TreeDetails = [], for caller: Caller
    ) async throws -> TreeEntry {
        try await read(path, details, wantsChildren: false, caller).entry
    }

    /// Lists an item and its children. A file has none.
    package func listing(
        at path: [String], including details: TreeDetails = [], for caller: Caller
    ) async throws -> TreeListing {
        try await read(path, details, wantsChildren: true, caller)
    }

    /// Looks up the current version of a file.
    package func content(at path: [String], for caller: Caller) async throws -> FileContent {
        switch try await resolve(path, caller) {
        case .sharedWithMe: throw DriveError(code: .notAFile, item: ShareFolder.number)
        case .unknownShare: throw ServiceError.noItem(at: path)
        case .stored(let location):
            return try await naming(path) {
                try await content(of: location.base, path: location.path, for: caller)
            }
        }
    }

    private func read(
        _ path: [String], _ details: TreeDetails, wantsChildren: Bool, _ caller: Caller
    ) async throws -> TreeListing {
        switch try await resolve(path, caller) {
        case .unknownShare: throw ServiceError.noItem(at: path)
        case .sharedWithMe(let folder):
            return try await read(folder, details, wantsChildren: wantsChildren, caller)
        case .stored(let location):
            return try await naming(path) {
                try await read(location, details, wantsChildren: wantsChildren, caller)
            }
        }
    }

    private func read(
        _ location: TreeLocation, _ details: TreeDetails, wantsChildren: Bool, _ caller: Caller
    ) async throws -> TreeListing {
        let (drive, place) = (location.base.drive, location.place)
        var question = browsing(try location.reference, wantsChildren: wantsChildren)
        question.wantsProperties = details.contains(.properties)
        if place == .root { question.wantedName = ShareFolder.usualName }
        let answer = try await browse(question, in: drive, caller)
        var entry = TreeEntry(
            answer.item, in: drive, at: place, named: place == .share ? location.shareName : nil)
        entry.item.mayBeLocked = answer.mayBeLocked == true
        var children = answer.children.map { TreeEntry($0, in: drive, at: place.below) }
        if place == .root, let folder = try await shareFolder(beside: answer, caller) {
            let shares = folder.entry(
                with: try await confirmed(folder.known ?? [], caller), in: drive)
            var tag = entry.tag.stored
            tag.saved ^= shares.tag.stored.saved
            entry.tag = EntityTag(tag)
            if wantsChildren { children.append(shares) }
        }
        // Later pages name the folder by its number, because it may be moved meanwhile.
        (question.item, question.wantedName) = (entry.item.id.reference, nil)
        question.position = answer.position
        let listing = TreeListing(
            entry, first: children, rest: answer.position == nil ? .none : .folder(question),
            details, self, caller)
        if details.contains(.folderSizes) {
            await listing.addSizes(isWhole: wantsChildren && listing.isComplete)
        }
        return listing
    }

    private func read(
        _ folder: ShareFolder, _ details: TreeDetails, wantsChildren: Bool, _ caller: Caller
    ) async throws -> TreeListing {
        let shares = try wantsChildren ? folder.shares : folder.known ?? []
        let children = try await confirmed(shares, caller)
        let isPaged = wantsChildren && details.contains(.properties)
        let listing = TreeListing(
            folder.entry(with: children, in: caller.drive),
            first: wantsChildren && !isPaged ? children : [],
            rest: isPaged ? .shares(shares[...]) : .none, details, self, caller)
        if details.contains(.folderSizes) { await listing.addSizes(isWhole: false) }
        return listing
    }

    // MARK: Queries

    func browsing(_ item: ItemReference, wantsChildren: Bool = false) -> BrowseQuery {
        BrowseQuery(
            item: item, epoch: epoch, countMax: wantsChildren ? settings.tree.pageItemCount : 0,
            wantsProperties: false)
    }

    func browse(
        _ question: BrowseQuery, in drive: DriveID, _ caller: Caller
    ) async throws -> BrowseAnswer {
        try await query(question, in: drive, caller)
    }
}
