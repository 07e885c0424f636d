internal import Files
internal import HTTP
internal import Identity
internal import World
internal import XML

// The trash of the caller's own drive, at `/remote.php/dav/trashbin/USER/trash`. Several items there
// may have had the same name, so each is listed as `NAME.dNUMBER`, with the item's number.
extension DAVService {
    func trashRoute(for names: [String], _ method: String) throws -> DAVRoute? {
        guard names.first == "trash" else { return nil }
        let path = Array(names.dropFirst())
        func route(
            _ name: String, _ access: DAVRoute.Access,
            _ run: @escaping ([String], DAVCall) async throws -> Response
        ) -> DAVRoute {
            DAVRoute(name: name, access: access) { try await run(path, $0) }
        }
        return switch (method, path.count) {
        case ("PROPFIND", 0): route("dav_trash_list", .read, listTrash)
        case ("PROPFIND", _): route("dav_trash_list", .read, describeTrashed)
        case ("GET", 1...), ("HEAD", 1...): route("dav_trash_get", .read, getTrashed)
        case ("DELETE", 0): route("dav_trash_delete", .write, emptyTrash)
        case ("DELETE", 1): route("dav_trash_delete", .write, deleteTrashed)
        case ("MOVE", 1): route("dav_trash_restore", .write, restoreTrashed)
        case ("DELETE", _), ("MOVE", 2...):
            throw DAVError(
                403, "forbidden", "this item was deleted with its folder; restore the whole folder")
        default: throw DAVError.methodUnsupported
        }
    }

    private func listTrash(_: [String], _ call: DAVCall) async throws -> Response {
        let pages = Pages { [files] in try await files.listTrash($0, for: call.caller) }
        return try await describe(.folderProperties, call) { [self] in
            guard let items = try await pages.next() else { return nil }
            let folders = try await formerFolders(of: items, call)
            return items.compactMap { item in
                guard let (time, from) = item.trashed else { return nil }
                return Member(
                    name: Self.listedName(of: item), isFolder: item.isFolder,
                    properties: Self.properties(of: item, in: folders[from] ?? [], trashed: time))
            }
        }
    }

    private func describeTrashed(_ path: [String], _ call: DAVCall) async throws -> Response {
        let (top, time, from) = try await trashed(path[0], call)
        let (item, inner) = try await member(of: top, at: path, call)
        let location = (try await formerFolders(of: [top], call)[from] ?? []) + [top.name] + inner
        let own = Self.properties(of: item, in: location.dropLast(), trashed: time)
        guard item.isFolder else { return try await describe(own, call) }
        let pages = Pages { [files] in try await files.list(item.id, $0, for: call.caller) }
        return try await describe(own, call) {
            try await pages.next()?.map {
                Member(
                    name: Self.listedName(of: $0), isFolder: $0.isFolder,
                    properties: Self.properties(of: $0, in: location, trashed: time))
            }
        }
    }

    private func getTrashed(_ path: [String], _ call: DAVCall) async throws -> Response {
        let top = try await trashed(path[0], call).item
        let item = try await member(of: top, at: path, call).item
        return try await download(try await files.content(of: item.id, for: call.caller), call)
    }

    private func restoreTrashed(_ path: [String], _ call: DAVCall) async throws -> Response {
        try call.requireRestoreDestination()
        try await files.restore(try await trashed(path[0], call).item.id, for: call.caller)
        return Response(status: 201)
    }

    private func deleteTrashed(_ path: [String], _ call: DAVCall) async throws -> Response {
        try await files.deleteFromTrash(try await trashed(path[0], call).item.id, for: call.caller)
        return Response(status: 204)
    }

    private func emptyTrash(_: [String], _ call: DAVCall) async throws -> Response {
        try await files.emptyTrash(for: call.caller)
        return Response(status: 204)
    }

    // MARK: Names

    private static func listedName(of item: Item) -> String { "\(item.name).d\(item.id.number)" }

    private static let notInTrash = DAVError(404, "no_item", "this item is not in the trash")

    private func id(listedAs name: String, _ call: DAVCall) throws -> ItemID {
        guard let mark = name.lastIndex(of: "."), name[mark...].hasPrefix(".d"),
            let number = UInt64(name[mark...].dropFirst(2))
        else { throw Self.notInTrash }
        return ItemID(drive: call.caller.drive, number: number)
    }

    /// Finds an item that is directly in the trash.
    private func trashed(_ name: String, _ call: DAVCall) async throws -> (
        item: Item, time: WallTime, from: ItemID
    ) {
        let item = try await files.item(try id(listedAs: name, call), for: call.caller)
        guard let (time, from) = item.trashed else { throw Self.notInTrash }
        return (item, time, from)
    }

    /// Finds the item at the end of a path that begins with `top`, and its real names below `top`.
    private func member(of top: Item, at path: [String], _ call: DAVCall) async throws -> (
        item: Item, names: [String]
    ) {
        guard let name = path.dropFirst().last else { return (top, []) }
        let item = try await files.item(
            try id(listedAs: name, call), including: .ancestors, for: call.caller)
        let folders = (item.ancestors ?? []).drop { $0.id != top.id }
        guard !folders.isEmpty else { throw Self.notInTrash }
        return (item, folders.dropFirst().map(\.name) + [item.name])
    }

    // MARK: Properties

    /// The paths of the folders that the items were in. A folder that has left the tree has no
    /// path, and its items are restored to the root.
    private func formerFolders(of items: [Item], _ call: DAVCall) async throws -> [ItemID: [String]]
    {
        let ids = Set(items.compactMap { $0.trashed?.from })
        let found = try await files.entries(of: Array(ids), for: call.caller)
        return Dictionary(found.map { ($0.entry.item.id, $0.path) }) { first, _ in first }
    }

    private static func properties(of item: Item, in folder: [String], trashed: WallTime)
        -> [XMLElement]
    {
        let standard: [XMLElement] =
            item.file.map {
                .fileProperties(byteCount: $0.byteCount, type: $0.mediaType, modified: trashed)
            } ?? .folderProperties + [XMLElement(.dav("getlastmodified"), text: trashed.httpText)]
        let location = (folder + [item.name]).joined(separator: "/")
        return standard + [
            XMLElement(.dav("displayname"), text: item.name),
            XMLElement(.ownCloud("id"), text: item.id.ownCloudID),
            XMLElement(.ownCloud("fileid"), text: "\(item.id.number)"),
            XMLElement(.ownCloud("permissions"), text: "GD"),
            XMLElement(.nextcloud("trashbin-filename"), text: item.name),
            XMLElement(.nextcloud("trashbin-original-location"), text: location),
            XMLElement(.nextcloud("trashbin-deletion-time"), text: "\(trashed.secondsSince1970)"),
        ]
    }
}
