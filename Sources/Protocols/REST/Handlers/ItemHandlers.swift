internal import APIModel
internal import Files
internal import HTTP
internal import Identity
internal import JSON
internal import World

// Handlers for files, folders and the trash.
extension RESTService {
    static let itemRoutes = [
        Route(findItem), Route(getItem), Route(responding: updateItem), Route(createFolder),
        Route(responding: listFolder), Route(listFolders), Route(breakLocks),
        Route(deleteItem), Route(restoreItem), Route(listTrash), Route(listSharedTrash),
        Route(emptyTrash), Route(getMovedItem),
    ]

    private func findItem(_ input: API.FindItem, _ call: APICall) async throws -> API.Item {
        var start = "root"
        if let number = input.number.map({ UInt64(clamping: $0) }) {
            let found = try await files.entry(numbered: number, for: call.caller)
            start = "\(found?.entry.item.id ?? ItemID(drive: call.caller.drive, number: number))"
        }
        let get = API.GetItem {
            ($0.id, $0.path, $0.includesAncestors) = (start, input.path, input.includesAncestors)
        }
        return try await getItem(get, call)
    }

    private func getItem(_ input: API.GetItem, _ call: APICall) async throws -> API.Item {
        let path = (input.path ?? "").utf8.split(separator: UInt8(ascii: "/"))
        return await describe(
            try await files.item(
                call.item(input.id), path: path.map { String(decoding: $0, as: UTF8.self) },
                including: input.includesAncestors == true
                    ? [.ancestors, .collaborators] : .collaborators, for: call.caller), call)
    }

    private func getMovedItem(_ input: API.GetMovedItem, _ call: APICall) async throws -> API.Item {
        await describe(try await files.movedItem(call.item(input.id), for: call.caller), call)
    }

    private func updateItem(_ input: API.UpdateItem, _ call: APICall) async throws -> Response {
        let update = ItemUpdate(
            name: input.name, parent: try input.parent.map(call.item),
            description: input.description, tags: input.tags, isStarred: input.isStarred,
            modified: input.modified, mediaType: input.mediaType?.text, mode: input.mode?.bits)
        let id = try call.item(input.id)
        let precondition = try Precondition(input.conditions)
        if let parent = update.parent, parent.drive != id.drive {
            let transfer = try await files.moveToAnotherDrive(
                id, update, if: precondition, for: call.caller)
            return await response(to: transfer, status: API.UpdateItem.status, call)
        }
        guard let item = try await files.update(id, update, if: precondition, for: call.caller)
        else { return Response(status: 204, headers: []) }
        return .json(await describe(item, call))
    }

    /// The response has no body if the caller can't see the item after a change.
    private func describe(ifVisible item: Item?, _ call: APICall) async -> API.Item {
        guard let item else {
            call.status = 204
            return API.Item()
        }
        return await describe(item, call)
    }

    private func createFolder(_ input: API.CreateFolder, _ call: APICall) async throws -> API.Item {
        await describe(
            try await files.createFolder(
                input.name, in: call.item(input.parent), modified: input.modified,
                mode: input.mode?.bits, for: call.caller), call)
    }

    private func listFolder(_ input: API.ListFolder, _ call: APICall) async throws -> Response {
        let folder = try call.item(input.id)
        if let page = try await cachedPage(folder, input, call) {
            return .json(page)
        }
        var page = await describe(
            try await files.list(
                folder, by: ItemOrder(input.sorting), PageRequest(input.paging),
                pageNumber: input.page ?? 1, for: call.caller), call)
        page.page = input.page
        return .json(page)
    }

    private func listFolders(_ input: API.ListFolders, _ call: APICall) async throws
        -> API.ListedFolders
    {
        var (answer, limit) = (API.ListedFolders(), API.ListFolders.itemCountMax)
        for id in input.ids where limit > 0 {
            let page = try await files.list(
                call.item(id), PageRequest(limit: limit), for: call.caller)
            limit -= page.elements.count
            guard page.cursor == nil else { continue }
            let items = await describe(page, call).items
            answer.folders.append(API.ListedFolder { ($0.id, $0.items) = (id, items) })
        }
        return answer
    }

    /// Returns nil unless the request is for a first page that was recently requested.
    private func cachedPage(_ folder: ItemID, _ input: API.ListFolder, _ call: APICall) async throws
        -> CachedListing?
    {
        let key = ListingPageCache.Key(
            folder: folder, order: ItemOrder(input.sorting), limit: input.paging.limit,
            isForGuest: call.caller.account == .guest)
        guard input.paging.cursor == nil, input.page == nil,
            let known = listingPages.variants(of: key, at: files.clock.now())
        else { return nil }
        let (page, fingerprint) = try await files.firstPage(
            of: folder, by: key.order, limit: key.limit, unless: known.map(\.fingerprint),
            for: call.caller)
        if let hit = known.first(where: { $0.fingerprint == fingerprint }) {
            return CachedListing(items: hit.items, total: page.total, cursor: page.cursor)
        }
        let described = await describe(page, call)
        var writer = JSONWriter()
        described.items.write(to: &writer)
        let items = writer.bytes
        if let fingerprint {
            listingPages.add(.init(fingerprint: fingerprint, items: items), for: key)
        }
        return CachedListing(items: items, total: page.total, cursor: page.cursor)
    }

    private func breakLocks(_ input: API.BreakLocks, _ call: APICall) async throws {
        try await files.breakLocks(on: call.item(input.id), for: call.caller)
    }

    // MARK: The trash

    private func deleteItem(_ input: API.DeleteItem, _ call: APICall) async throws {
        let id = try call.item(input.id)
        let precondition = try Precondition(input.conditions)
        if input.isPermanent == true {
            try await files.delete(id, if: precondition, for: call.caller)
        } else {
            try await files.trash(id, if: precondition, for: call.caller)
        }
    }

    private func restoreItem(_ input: API.RestoreItem, _ call: APICall) async throws -> API.Item {
        let item = try await files.restore(
            call.item(input.id), to: input.parent.map(call.item), for: call.caller)
        return await describe(ifVisible: item, call)
    }

    private func listTrash(_ input: API.ListTrash, _ call: APICall) async throws
        -> API.ResultPage<API.Item>
    {
        var page = await describe(
            try await files.listTrash(
                by: ItemOrder(input.sorting), PageRequest(input.paging),
                pageNumber: input.page ?? 1, for: call.caller), call)
        page.page = input.page
        return page
    }

    private func listSharedTrash(_ input: API.ListSharedTrash, _ call: APICall) async throws
        -> API.ResultPage<API.Item>
    {
        await describe(
            try await files.listSharedTrash(PageRequest(input.paging), for: call.caller), call)
    }

    private func emptyTrash(_: API.EmptyTrash, _ call: APICall) async throws {
        try await files.emptyTrash(for: call.caller)
    }
}

/// An `API.ResultPage` whose items are already JSON. Each caller gets a cursor of their own.
private struct CachedListing: JSONWritable {
    let items: [UInt8]
    let total: Int?
    let cursor: String?

    func write(to writer: inout JSONWriter) {
        writer.beginObject()
        writer.beginMember(literal: "items")
        writer.write(json: items)
        if let total {
            writer.beginMember(literal: "total")
            writer.write(total)
        }
        writer.beginMember(literal: "has_more")
        writer.write(cursor != nil)
        writer.beginMember(literal: "cursor")
        if let cursor { writer.write(cursor) } else { writer.writeNull() }
        writer.endObject()
    }
}

extension ItemOrder {
    init(_ sorting: API.Sorting) {
        let key: Key =
            switch sorting.key {
            case .name, nil: .name
            case .size: .size
            case .time: .time
            case .type: .type
            }
        self.init(key, isDescending: sorting.order == .desc)
    }
}
