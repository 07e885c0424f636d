/// One pattern in the syntax of `.gitignore`, matched on bytes.
///
/// A pattern without a slash matches a name at any depth. One with a slash matches a path from the
/// top, where `**` stands for any number of folders. A trailing slash matches only folders.
///
/// Matching takes at most time proportional to the pattern's length times the path's length.
package struct PathPattern: Sendable {
    /// A wildcard matches any number of units, and any other element exactly one.
    private enum Element<Test: Sendable>: Sendable {
        case wildcard
        case one(Test)
    }

    private typealias NamePattern = [Element<ByteSet>]

    /// Whether the pattern matches a whole path, and not only its last name.
    package let isAnchored: Bool
    private let isForFolders: Bool
    /// This is empty if the pattern is malformed.
    private var names: [Element<NamePattern>] = []

    private static let slash = UInt8(ascii: "/")

    package init(_ pattern: some Sequence<UInt8>) {
        var rest = ArraySlice(pattern)
        isForFolders = rest.last == Self.slash
        if isForFolders { rest.removeLast() }
        isAnchored = rest.contains(Self.slash)
        if rest.first == Self.slash { rest.removeFirst() }
        guard let parsed = Self.parse(rest) else { return }
        for (index, name) in parsed.enumerated() {
            let isOnlyStars = name.allSatisfy { if case .wildcard = $0 { true } else { false } }
            guard isAnchored, isOnlyStars, name.count >= 2 else {
                names.append(.one(name))
                continue
            }
            // A trailing `**` matches everything in a folder, but not the folder itself.
            if index == parsed.count - 1 { names.append(.one([.wildcard])) }
            names.append(.wildcard)
        }
    }

    /// Whether the pattern matches `path`, whose names are separated by single slashes.
    package func matches(_ path: [UInt8], isFolder: Bool) -> Bool {
        matches(path[...], name: Self.lastName(of: path[...]), isFolder: isFolder)
    }

    static func lastName(of path: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        path.lastIndex(of: slash).map { path[($0 + 1)...] } ?? path
    }

    func matches(_ path: ArraySlice<UInt8>, name: ArraySlice<UInt8>, isFolder: Bool) -> Bool {
        guard isFolder || !isForFolders, let last = names.last else { return false }
        // Most paths fail at their last name, before they need to be split.
        if case .one(let pattern) = last, !Self.matches(pattern, name: name) { return false }
        guard isAnchored else { return true }
        return Self.matches(names, path.split(separator: Self.slash)[...], Self.matches(_:name:))
    }

    private static func matches(_ pattern: NamePattern, name: ArraySlice<UInt8>) -> Bool {
        if case .one(let set) = pattern.last, let byte = name.last, !set.contains(byte) {
            return false
        }
        return matches(pattern, name) { $0.contains($1) }
    }

    /// After a mismatch, only the latest wildcard takes one more unit. Earlier wildcards never need
    /// to, so the time is not exponential.
    private static func matches<Test, Unit>(
        _ pattern: [Element<Test>], _ units: ArraySlice<Unit>, _ passes: (Test, Unit) -> Bool
    ) -> Bool {
        var (element, unit) = (0, units.startIndex)
        var retry: (element: Int, unit: Int)?
        while element < pattern.count || unit < units.endIndex {
            switch element < pattern.count ? pattern[element] : nil {
            case .wildcard:
                element += 1
                retry = (element, unit + 1)
            case .one(let test) where unit < units.endIndex && passes(test, units[unit]):
                element += 1
                unit += 1
            default:
                guard let point = retry, point.unit <= units.endIndex else { return false }
                (element, unit) = point
                retry = (element, unit + 1)
            }
        }
        return true
    }

    /// Returns the pattern of each name, or nil if the text is malformed.
    private static func parse(_ text: ArraySlice<UInt8>) -> [NamePattern]? {
        var rest = text
        var names: [NamePattern] = [[]]
        while var byte = rest.popFirst() {
            switch byte {
            case UInt8(ascii: "*"):
                names[names.count - 1].append(.wildcard)
            case UInt8(ascii: "?"):
                names[names.count - 1].append(.one(ByteSet(0...255)))
            case UInt8(ascii: "["):
                guard let set = ByteSet(parsingBrackets: &rest) else { return nil }
                names[names.count - 1].append(.one(set))
            case UInt8(ascii: "\\"):
                guard let escaped = rest.popFirst() else { return nil }
                byte = escaped
                fallthrough
            default:
                if byte == slash {
                    names.append([])
                } else {
                    names[names.count - 1].append(.one(ByteSet(byte...byte)))
                }
            }
        }
        return names
    }
}
