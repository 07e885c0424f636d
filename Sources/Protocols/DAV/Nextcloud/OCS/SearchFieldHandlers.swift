internal import Files
internal import HTTP
internal import JSON

// The search field of the apps, which Nextcloud calls unified search. Files are its only provider.
extension DAVService {
    private static let searchFieldResultCountMax = 50

    func searchProviders(_: DAVCall) async throws -> JSONValue.Content {
        .list([.members(["id": .string("files"), "name": .string("Files"), "order": number(0)])])
    }

    /// Returns a single page, because the app's cursor is a number and ours is not.
    func searchFiles(_ call: DAVCall) async throws -> JSONValue.Content {
        var filter = SearchFilter()
        filter.text = try await readFields(call).required("term")
        let page = PageRequest(limit: Self.searchFieldResultCountMax)
        let hits = try await files.search.searchNamesAndContent(filter, page, for: call.caller)
        let found = try await files.entries(of: hits.results.map(\.item.id), for: call.caller)
        let entries = found.map { path, entry -> JSONValue.Content in
            .members([
                "title": .string(path.last ?? ""),
                "subline": .string("/" + path.dropLast().joined(separator: "/")),
                "resourceUrl": .string(call.origin.url + entry.pagePath),
                "icon": .string(entry.item.isFolder ? "icon-folder" : ""),
                "thumbnailUrl": .string(""), "rounded": .boolean(false),
                "attributes": .members([
                    "fileId": .string("\(entry.item.id.number)"),
                    "path": .string("/" + path.joined(separator: "/")),
                ]),
            ])
        }
        return .members([
            "name": .string("Files"), "isPaginated": .boolean(false), "cursor": .null,
            "entries": .list(entries),
        ])
    }
}
