internal import APIModel
internal import HTTP
internal import JSON
internal import World

/// Serves `page`, `sort` and `order` for a list whose handler only follows cursors, and `limit` and
/// `cursor` for one whose handler returns everything. It sees only what the handler shows the caller.
struct ListPaginator {
    typealias Query = [(name: String, value: String)]

    private static let skippedCountMax = 10_000
    /// The maximum length of a list that can be sorted, since sorting happens in memory.
    private static let sortedCountMax = 2_000
    private static let readCountMax = 100
    /// Reading stops once the paths of all elements read, or of those kept, total this many bytes.
    private static let pathsByteCountMax = (read: 8 << 20, kept: 2 << 20)
    private static let offsetPrefix = "offset."
    /// The names of the JSON fields in which list responses hold their elements.
    private static let elementNames = ["items", "results", "versions"]

    private let list: any ListOperation.Type
    private let parameters: API.ListParameters
    private let added: [String]
    private let query: Query
    private let handler: (Query) async throws -> JSONValue

    init(
        _ list: any ListOperation.Type, _ query: Query,
        handler: @escaping (Query) async throws -> JSONValue
    ) throws {
        let names = API.ListParameters.fields.map(\.description.name)
        parameters = try API.ListParameters(
            path: [:], query: query.filter { names.contains($0.name) }, header: { _ in nil })
        added = list.addedParameters.map(\.name)
        self.list = list
        self.query = query
        self.handler = handler
    }

    private var limit: Int { parameters.limit ?? list.defaultLimit ?? 100 }
    private var cursor: String? { parameters.cursor?.nonEmpty }
    /// The number of elements to skip for the `page` parameter. Zero with a cursor, which takes
    /// precedence.
    private var skippedCount: Int { cursor == nil ? ((parameters.page ?? 1) - 1) * limit : 0 }

    func answer() async throws -> JSONValue {
        let key = try sortKey()
        let isPaged = query.contains {
            added.contains($0.name) && !["sort", "order"].contains($0.name)
        }
        guard key != nil || isPaged else {
            return try await handler(query.filter { !added.contains($0.name) })
        }
        let answer =
            key == nil && !added.contains("cursor")
            ? try await followCursors() : try await slice(sortedBy: key)
        return parameters.page.map { answer.setting("page", $0.json) } ?? answer
    }

    /// The key to sort the list by. Nil if the handler already returns the requested order.
    private func sortKey() throws -> API.Sorting.Key? {
        guard parameters.key != nil || parameters.order != nil else { return nil }
        switch list.order {
        case .sortable(let keys):
            let key = parameters.key ?? .name
            if keys.contains(key) { return key }
            let names = keys.map(\.rawValue).joined(separator: ", ")
            throw FieldError("must be one of \(names) for this list", name: "sort", in: .query)
        case .fixed(let key, let order, let text):
            let isSameKey = parameters.key == nil || parameters.key == key
            if isSameKey, parameters.order ?? order == order { return nil }
            throw FieldError(
                "asks for another order, but this list is always ordered \(text); leave it out",
                name: isSameKey ? "order" : "sort", in: .query)
        }
    }

    private func followCursors() async throws -> JSONValue {
        let tooFar = FieldError("is too far into the list; use `cursor`", name: "page", in: .query)
        guard skippedCount <= Self.skippedCountMax else { throw tooFar }
        let (last, elements) = try await read(
            from: cursor, skipping: skippedCount, count: limit, orThrow: tooFar)
        return Self.replacingElements(of: last, with: elements)
    }

    private func slice(sortedBy key: API.Sorting.Key?) async throws -> JSONValue {
        var start = skippedCount
        if let cursor {
            guard cursor.hasPrefix(Self.offsetPrefix),
                let offset = UInt32(cursor.dropFirst(Self.offsetPrefix.count))
            else {
                throw HTTPError(
                    status: 400, code: "cursor_invalid",
                    message: "the cursor doesn't belong to this list; start again without one")
            }
            start = Int(offset)
        }
        let tooLong = FieldError(
            "works for up to \(Self.sortedCountMax) items; narrow the list, or leave out `sort` and "
                + "`order`", name: "sort", in: .query)
        var (last, elements) = try await read(
            from: nil, skipping: 0, count: Self.sortedCountMax + 1, orThrow: tooLong)
        if let key {
            guard elements.count <= Self.sortedCountMax else { throw tooLong }
            elements = elements.map { (rank: Self.rank(of: $0, by: key), element: $0) }
                .sorted { $0.rank < $1.rank }.map(\.element)
            if parameters.order == .desc { elements.reverse() }
        }
        let hasMore = start + limit < elements.count
        last = Self.replacingElements(
            of: last, with: Array(elements.dropFirst(start).prefix(limit)))
        return last.setting("total", elements.count.json).setting("has_more", hasMore.json)
            .setting(
                "cursor", hasMore ? "\(Self.offsetPrefix)\(start + limit)".json : JSONValue(.null))
    }

    /// Reads `count` elements from the list's handler. Also returns the handler's last response,
    /// whose cursor continues after them.
    private func read(
        from start: String?, skipping skipped: Int, count: Int, orThrow error: FieldError
    )
        async throws -> (last: JSONValue, elements: [JSONValue])
    {
        let filters = query.filter { !(added + ["limit", "cursor"]).contains($0.name) }
        var (cursor, skipped, elements) = (start, skipped, [JSONValue]())
        var readByteCount = 0
        for _ in 0..<Self.readCountMax {
            var query = filters
            if !added.contains("limit") {
                query.append(("limit", "\(min(1_000, skipped + count - elements.count))"))
            }
            if let cursor { query.append(("cursor", cursor)) }
            let answer = try await handler(query)
            let found = Self.elementNames.compactMap { answer[$0] }.first?.items ?? []
            elements += found.dropFirst(skipped)
            skipped -= min(skipped, found.count)
            cursor = answer["cursor"]?.string
            if cursor == nil || elements.count >= count { return (answer, elements) }
            readByteCount += Self.pathByteCount(of: found)
            guard readByteCount < Self.pathsByteCountMax.read,
                Self.pathByteCount(of: elements) < Self.pathsByteCountMax.kept
            else {
                throw FieldError(
                    "can't be used, because the paths in this list are too long; leave out `page`, "
                        + "`sort` and `order`, and use `cursor`",
                    name: parameters.page == nil ? "sort" : "page", in: .query)
            }
        }
        throw error
    }

    private static func pathByteCount(of elements: [JSONValue]) -> Int {
        elements.reduce(0) { $0 + ($1["path"]?.string?.utf8.count ?? 0) }
    }

    private static func replacingElements(of answer: JSONValue, with elements: [JSONValue])
        -> JSONValue
    {
        elementNames.filter { answer[$0] != nil }
            .reduce(answer) { $0.setting($1, JSONValue(.array(elements))) }
    }

    /// An item's sort rank. Its name and ID break ties, so that all pages see the same order.
    private static func rank(of item: JSONValue, by key: API.Sorting.Key) -> (
        Int, String, String, String
    ) {
        func text(_ name: String) -> String { item[name]?.string ?? "" }
        var (number, type) = (0, "")
        switch key {
        case .name: break
        case .size: number = item["size"]?.integer ?? 0
        case .type: type = text("type") == "folder" ? "" : "file " + text("mime_type")
        case .time:
            let json = item["modified_at"] ?? item["shared_at"]
            let time = json.flatMap { try? WallTime(json: $0, .ignore) } ?? .zero
            number = Int(clamping: time.nanosecondsSince1970)
        }
        return (number, type, text("name").lowercased(), text("file_id"))
    }
}

extension JSONValue {
    fileprivate func setting(_ name: String, _ value: JSONValue) -> JSONValue {
        guard case .object(let members) = content else { return self }
        return JSONValue(.object(members.filter { $0.name != name } + [JSONMember(name, value)]))
    }
}
