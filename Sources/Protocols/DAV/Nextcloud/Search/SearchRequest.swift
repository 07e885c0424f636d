internal import Files
internal import XML

/// The body of SEARCH, or of a REPORT of the starred items.
struct SearchRequest {
    /// The most results of one request.
    static let resultCountMax = 5_000

    let selection: PropertySelection
    /// The folder to search in, as a path in the caller's tree.
    let scope: [String]
    let condition: SearchCondition
    private(set) var order: [(property: SearchProperty, isDescending: Bool)] = []
    private(set) var limit = resultCountMax
    /// The number of matches before the page, if the client has asked for one.
    private(set) var offset: Int?

    /// `path` converts the URL of the scope.
    init(basicSearch root: XMLElement?, path: (String) throws -> [String]) throws {
        guard root?.name == .dav("searchrequest"), let search = root?.child(.dav("basicsearch")),
            let url = search.child(.dav("from"))?.child(.dav("scope"))?.child(.dav("href")),
            let conditions = search.child(.dav("where"))
        else {
            throw DAVError(
                400, "bad_search", "the body must be a `basicsearch` with a scope and a `where`")
        }
        selection = try Self.selection(search.child(.dav("select"))?.child(.dav("prop")))
        scope = try path(url.trimmedText)
        condition = try SearchCondition(conditions)
        for key in search.child(.dav("orderby"))?.children.prefix(4) ?? [] {
            guard let name = key.child(.dav("prop"))?.children.first?.name,
                let property = SearchProperty(name)
            else { continue }
            order.append((property, key.child(.dav("descending")) != nil))
        }
        if let text = search.child(.dav("limit"))?.child(.dav("nresults"))?.trimmedText {
            guard let count = Int(text), count >= 0 else {
                throw DAVError(400, "bad_search", "`nresults` must be a number")
            }
            if count > 0 { limit = min(count, limit) }
        }
    }

    init(report root: XMLElement?, in folder: [String]) throws {
        guard root?.name == .ownCloud("filter-files"),
            let rules = root?.child(.ownCloud("filter-rules"))?.children,
            rules.map(\.name) == [.ownCloud("favorite")]
        else {
            var error = DAVError(
                403, "unsupported_report", "the only report is `filter-files` for favorites")
            error.condition = XMLElement(.dav("supported-report"))
            throw error
        }
        selection = try Self.selection(root?.child(.dav("prop")))
        scope = folder
        condition = .isStarred
    }

    /// Only iOS asks for pages. It resumes without a token, so each page searches anew.
    mutating func paginate(offset: Int, count: Int) {
        (self.offset, limit) = (min(max(0, offset), 1 << 20), min(max(1, count), limit))
    }

    private static func selection(_ prop: XMLElement?) throws -> PropertySelection {
        try prop.map { try PropertySelection(prop: $0) } ?? PropertySelection(propfind: nil)
    }

    func isInScope(_ path: [String]) -> Bool {
        path.count > scope.count && path.starts(with: scope) { $0.lowercased() == $1.lowercased() }
    }
}

/// The best matches of a search so far. It keeps only their ids and sort keys.
struct SearchMatches {
    private let request: SearchRequest
    private var matches: [(id: ItemID, keys: [SearchProperty.Value])] = []
    private var ids: Set<ItemID> = []

    init(for request: SearchRequest) { self.request = request }

    private var countMax: Int { (request.offset ?? 0) + SearchRequest.resultCountMax }

    /// Whether further candidates can't change the result.
    var isFinal: Bool { request.order.isEmpty && matches.count >= countMax }

    mutating func consider(_ items: [Item]) {
        for item in items where request.condition.holds(for: item) && ids.insert(item.id).inserted {
            // iOS drops hidden files from a page, and then takes the short page for the last one.
            if request.offset != nil, item.path?.contains("/.") == true { continue }
            let keys = request.order.map { $0.property.value(of: item) ?? .number(.min) }
            matches.append((item.id, keys))
        }
        if matches.count >= 2 * countMax { ids = Set(finish()) }
    }

    /// Sorts the matches, and drops those beyond the limit of any search.
    mutating func finish() -> [ItemID] {
        let (request, order) = (request, request.order)
        matches.sort { left, right in
            for (index, key) in order.enumerated() where left.keys[index] != right.keys[index] {
                return (left.keys[index] < right.keys[index]) != key.isDescending
            }
            // Pages need the same order each time.
            return request.offset != nil && left.id.number > right.id.number
        }
        matches = Array(matches.prefix(countMax))
        return matches.map(\.id)
    }
}
