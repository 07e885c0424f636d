internal import Files
internal import World
internal import XML

/// The `where` of a search (RFC 5323, section 5.5).
indirect enum SearchCondition: Equatable, Sendable {
    enum Comparison: String { case eq, lt, lte, gt, gte }

    case all([SearchCondition])
    case any([SearchCondition])
    case not(SearchCondition)
    case isFolder
    case compare(SearchProperty, Comparison, SearchProperty.Value)
    case like(SearchProperty, LikePattern)

    static let isStarred = compare(.isStarred, .eq, .number(1))

    /// These limits bound the time that one item takes.
    private struct Budget {
        var conditionCount = 32
        var literalByteCount = 512
    }

    init(_ element: XMLElement) throws {
        var budget = Budget()
        try self.init(element, &budget)
    }

    private init(_ element: XMLElement, _ budget: inout Budget) throws {
        budget.conditionCount -= 1
        budget.literalByteCount -= element.child(.dav("literal"))?.text.utf8.count ?? 0
        guard budget.conditionCount >= 0, budget.literalByteCount >= 0 else {
            throw DAVError(400, "bad_search", "the search is too long; use fewer conditions")
        }
        switch element.name.local {
        case "where", "and", "or", "not":
            let parts = try element.children.map { try SearchCondition($0, &budget) }
            let joined: SearchCondition =
                parts.count == 1 ? parts[0] : element.name.local == "or" ? .any(parts) : .all(parts)
            self = element.name.local == "not" ? .not(joined) : joined
        case "is-collection": self = .isFolder
        default: try self.init(comparison: element)
        }
    }

    private init(comparison element: XMLElement) throws {
        let (word, comparison) = (element.name.local, Comparison(rawValue: element.name.local))
        guard comparison != nil || word == "like",
            let name = element.child(.dav("prop"))?.children.first?.name,
            let literal = element.child(.dav("literal"))?.text
        else { throw DAVError(400, "bad_search", "this `\(word)` is not a supported condition") }
        // No item has a value for an unknown property.
        guard let property = SearchProperty(name) else {
            self = .any([])
            return
        }
        if let comparison {
            guard let value = property.value(parsing: literal) else {
                throw DAVError(400, "bad_search", "\(literal) is not a value of `\(name.local)`")
            }
            self = .compare(property, comparison, value)
        } else {
            self = .like(property, LikePattern(literal.lowercased()))
        }
    }

    func holds(for item: Item) -> Bool {
        switch self {
        case .all(let parts): return parts.allSatisfy { $0.holds(for: item) }
        case .any(let parts): return parts.contains { $0.holds(for: item) }
        case .not(let part): return !part.holds(for: item)
        case .isFolder: return item.isFolder
        case .like(let property, let pattern):
            guard case .text(let text) = property.value(of: item) else { return false }
            return pattern.matches(text)
        case .compare(let property, let comparison, let literal):
            guard let value = property.value(of: item) else { return false }
            return switch comparison {
            case .eq: value == literal
            case .lt: value < literal
            case .lte: value <= literal
            case .gt: value > literal
            case .gte: value >= literal
            }
        }
    }

    // MARK: Finding candidates

    /// The conditions that every match meets.
    var requirements: [SearchCondition] {
        if case .all(let parts) = self { parts.flatMap(\.requirements) } else { [self] }
    }

    /// Filters for the search of `Files`, whose results together are the candidates. The apps ask
    /// for images or videos, which is one filter for each.
    func filters(in folder: ItemID?) -> [SearchFilter] {
        var common = SearchFilter()
        common.folder = folder
        // A filter needs at least one condition.
        common.modifiedAfter = WallTime(nanosecondsSince1970: 0)
        var alternatives: [SearchCondition] = []
        for requirement in requirements {
            requirement.narrow(&common)
            if case .any(let parts) = requirement, parts.count <= 4,
                parts.allSatisfy({ $0.narrowed(SearchFilter()) != SearchFilter() })
            {
                if alternatives.isEmpty { alternatives = parts }
            }
        }
        return alternatives.isEmpty ? [common] : alternatives.map { $0.narrowed(common) }
    }

    private func narrowed(_ filter: SearchFilter) -> SearchFilter {
        var filter = filter
        for requirement in requirements { requirement.narrow(&filter) }
        return filter
    }

    /// The filter may let more through than the condition does.
    private func narrow(_ filter: inout SearchFilter) {
        switch self {
        case .isFolder: filter.type = "folder"
        case .like(.name, let pattern): filter.text = pattern.words
        case .compare(.name, .eq, .text(let name)): filter.text = name
        case .like(.mediaType, let pattern): Self.narrow(&filter, toType: pattern.prefix)
        case .compare(.mediaType, .eq, .text(let type)): Self.narrow(&filter, toType: type)
        case .compare(.modified, let comparison, .number(let second)):
            func time(_ second: Int64) -> WallTime {
                let limit = Int64.max / 1_000_000_000
                return WallTime(nanosecondsSince1970: min(max(second, 0), limit) * 1_000_000_000)
            }
            if ![.lt, .lte].contains(comparison) { filter.modifiedAfter = time(second - 1) }
            if ![.gt, .gte].contains(comparison) { filter.modifiedBefore = time(second + 1) }
        case .compare(.byteCount, let comparison, .number(let count)):
            if ![.lt, .lte].contains(comparison) { filter.byteCountMin = UInt64(clamping: count) }
            if ![.gt, .gte].contains(comparison) { filter.byteCountMax = UInt64(clamping: count) }
        default: break
        }
    }

    private static func narrow(_ filter: inout SearchFilter, toType prefix: String) {
        // Folders have this type only in the apps' dialect.
        if !"httpd/unix-directory".hasPrefix(prefix) { filter.mediaType = prefix }
    }
}
