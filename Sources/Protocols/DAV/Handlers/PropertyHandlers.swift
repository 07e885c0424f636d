internal import Files
internal import HTTP
internal import Identity
internal import XML

// Handlers for PROPFIND and PROPPATCH.
extension DAVService {
    func findProperties(_ call: DAVCall) async throws -> Response {
        // The standard's default is infinity, but clients that send no depth want one resource.
        let depth = try call.depth() ?? .one
        let selection = try PropertySelection(propfind: try await readXML(call))
        let (path, details) = (call.path, selection.details)
        guard depth == .one else {
            let entry = try await files.entry(at: path, including: details, for: call.caller)
            if depth == .infinity, entry.item.isFolder { throw DAVError.infiniteDepth }
            let locks = try await lockDiscovery(of: entry, .zero, selection, call)
            return try await multistatus(of: [(path, entry)], selection, call, locks: locks)
        }
        let listing = try await files.listing(at: path, including: details, for: call.caller)
        let isFolder = listing.entry.item.isFolder
        var writer = try await entryWriter(selection, hasFolders: isFolder, call)
        writer.locks = try await lockDiscovery(of: listing.entry, .one, selection, call)
        let href = call.href(of: path, isFolder: isFolder)
        // The apps expect the folder itself to come first.
        var (first, isFirst): ([TreeEntry]?, Bool) = ([listing.entry], true)
        return try await multistatus(call) { [files] in
            var page = first.take()
            if page == nil { page = try await listing.next() }
            try await writer.prepare(page ?? [], files)
            return page
        } write: { (entry: TreeEntry, body) in
            writer.write(entry, href: href, appendsName: !isFirst, to: &body.xml)
            isFirst = false
        }
    }

    /// Answers with entries from anywhere in the caller's tree.
    func multistatus(
        of entries: [(path: [String], entry: TreeEntry)], _ selection: PropertySelection,
        _ call: DAVCall, locks: LockDiscovery? = nil
    ) async throws -> Response {
        let hasFolders = entries.contains { $0.entry.item.isFolder }
        var writer = try await entryWriter(selection, hasFolders: hasFolders, call)
        writer.locks = locks
        try await writer.prepare(entries.map(\.entry), files)
        var page = Optional(entries)
        return try await multistatus(call) {
            page.take()
        } write: { found, body in
            let href = call.href(of: found.path, isFolder: found.entry.item.isFolder)
            writer.write(found.entry, href: href, to: &body.xml)
        }
    }

    func entryWriter(_ selection: PropertySelection, hasFolders: Bool, _ call: DAVCall)
        async throws -> EntryWriter
    {
        var writer = EntryWriter(
            selection: selection, caller: call.caller, epoch: await files.epoch &+ rollbackCount(),
            site: call.origin.url)
        if hasFolders, selection.live.contains(where: { $0 == .quotaUsed || $0 == .quotaAvailable })
        {
            writer.usage = try await files.usage(for: call.caller)
        }
        return writer
    }

    /// Applies all instructions or none.
    func patchProperties(_ call: DAVCall) async throws -> Response {
        var patch = try PropertyPatch(try await readXML(call))
        let precondition = try await writePrecondition(of: call)
        if patch.isValid, !patch.isEmpty {
            do {
                try await files.update(
                    at: call.path, patch.update, if: precondition, for: call.caller)
            } catch  where ServiceError(error)?.code == "details_too_large" {
                patch.refuseStoredProperties()
                if patch.isValid { throw error }
            }
        } else {
            // A missing resource is a 404, whatever the instructions are.
            _ = try await files.entry(at: call.path, for: call.caller)
        }
        let body = Multistatus()
        let href = call.href(of: call.path, isFolder: call.request.target.path.hasSuffix("/"))
        body.add(href: href, groups: patch.groups)
        return body.response()
    }
}

extension DAVError {
    fileprivate static var infiniteDepth: DAVError {
        var error = DAVError(
            403, "infinite_depth", "a whole tree can't be listed at once; send `Depth: 1`")
        error.condition = XMLElement(.dav("propfind-finite-depth"))
        return error
    }
}
