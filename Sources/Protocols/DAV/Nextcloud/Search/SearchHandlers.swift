internal import Files
internal import HTTP
internal import Identity

// SEARCH and REPORT. The indexes of `Files` give the candidates, and the gateway checks the exact
// condition. So a name is found by the beginnings of its words, as in the web page.
extension DAVService {
    private static let candidatePageCount = 500
    /// Limits the candidates of one search to 100,000. The indexes return the newest first.
    private static let candidatePageCountMax = 200
    private static let resultPageCount = 100

    func search(_ call: DAVCall) async throws -> Response {
        var request = try SearchRequest(basicSearch: try await readXML(call)) {
            try Self.path(ofScope: $0, call)
        }
        guard call.request.header("X-NC-Paginate") == "true" else {
            return try await answer(request, call)
        }
        let numbers = ["Offset", "Count"].map {
            call.request.header("X-NC-Paginate-\($0)").flatMap { Int($0) }
        }
        request.paginate(offset: numbers[0] ?? 0, count: numbers[1] ?? 100)
        var response = try await answer(request, call)
        response.headers += [
            HeaderField("X-NC-Paginate", "true"), HeaderField("X-NC-Paginate-Token", "any"),
        ]
        return response
    }

    func report(_ call: DAVCall) async throws -> Response {
        try await answer(try SearchRequest(report: try await readXML(call), in: call.path), call)
    }

    /// The apps give a scope as `/files/USER/PATH`, without percent-encoding.
    private static func path(ofScope text: String, _ call: DAVCall) throws -> [String] {
        let names = text.split(separator: "/").map { String($0) }
        if names.count >= 2, names[0] == "files" {
            try call.requireOwner(names[1])
            return Array(names[2...])
        }
        guard let path = try call.treePath(ofURL: text) else {
            throw DAVError(400, "bad_search", "the scope must be /files/\(call.caller.name)/PATH")
        }
        return path
    }

    private func answer(_ request: SearchRequest, _ call: DAVCall) async throws -> Response {
        var ids = try await matches(of: request, call).dropFirst(request.offset ?? 0)
        var countLeft = request.limit
        let writer = try await entryWriter(request.selection, hasFolders: !ids.isEmpty, call)
        return try await multistatus(call) { [files] in
            guard !ids.isEmpty, countLeft > 0 else { return nil }
            let page = Array(ids.prefix(Self.resultPageCount))
            ids = ids.dropFirst(page.count)
            let found = try await files.entries(
                of: page, including: request.selection.details, for: call.caller)
            let shown = found.filter { request.isInScope($0.path) }.prefix(countLeft)
            countLeft -= shown.count
            try await writer.prepare(shown.map(\.entry), files)
            return Array(shown)
        } write: { (found: (path: [String], entry: TreeEntry), body) in
            let href = call.href(of: found.path, isFolder: found.entry.item.isFolder)
            writer.write(found.entry, href: href, to: &body.xml)
        }
    }

    private func matches(of request: SearchRequest, _ call: DAVCall) async throws -> [ItemID] {
        let caller = call.caller
        let scope = try await files.entry(at: request.scope, for: caller)
        var matches = SearchMatches(for: request)
        let requirements = request.condition.requirements
        for case .compare(.fileID, .eq, .number(let number)) in requirements {
            let found = try await files.entry(numbered: UInt64(clamping: number), for: caller)
            matches.consider(found.map { [$0.entry.item] } ?? [])
            return matches.finish()
        }
        // The root and "Shared with me" reach into several drives.
        let folder = scope.place == .root || scope.place == .sharedWithMe ? nil : scope.item.id
        // Nil stands for the list of starred items.
        let filters: [SearchFilter?] =
            requirements.contains(.isStarred) ? [nil] : request.condition.filters(in: folder)
        for filter in filters {
            var page = PageRequest(limit: Self.candidatePageCount)
            for _ in 0..<Self.candidatePageCountMax / filters.count where !matches.isFinal {
                try Task.checkCancellation()
                let (items, cursor) = try await candidates(filter, page, caller)
                matches.consider(items)
                guard let cursor else { break }
                page.cursor = cursor
            }
        }
        return matches.finish()
    }

    private func candidates(_ filter: SearchFilter?, _ page: PageRequest, _ caller: Caller)
        async throws -> (items: [Item], cursor: String?)
    {
        guard let filter else {
            let starred = try await files.search.starred(page, for: caller)
            return (starred.elements, starred.cursor)
        }
        let found = try await files.search.find(filter, page, for: caller)
        return (found.items, found.cursor)
    }
}
