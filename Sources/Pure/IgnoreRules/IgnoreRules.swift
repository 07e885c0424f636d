/// Decides which items of a synced folder are ignored: by the user's rules, which have the syntax
/// of `.gitignore`, or by the built-in names of temporary files.
///
/// A path is relative to the top of the folder, with one slash between names and none at its ends.
package struct IgnoreRules: Sendable {
    package enum Reason: Sendable {
        /// A rule of the user ignores the item. It may also have a built-in name.
        case userRule
        /// The item is a temporary file of another program. This never applies to a folder, and the
        /// user's rules can't override it.
        case builtIn
    }

    /// The name of the file with the user's rules, at the top of the folder.
    package static let fileName = ".cairnignore"

    private static let builtIn = [
        ".*.sw?", ".#*", ".~lock.*#", "~$*", ".DS_Store", "*.cairn-part",
    ].map { PathPattern($0.utf8) }
    private static let lockName = PathPattern("*.lock".utf8)
    private static let gitLock = PathPattern("**/.git/**/*.lock".utf8)

    private var rules: [(pattern: PathPattern, isNegated: Bool)] = []

    /// Parses the content of an ignore file. As in git, a malformed pattern matches nothing.
    package init(_ text: [UInt8] = []) {
        let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]
        let text = text.dropFirst(text.starts(with: byteOrderMark) ? byteOrderMark.count : 0)
        for var line in text.split(separator: UInt8(ascii: "\n"))
        where line.first != UInt8(ascii: "#") {
            if line.last == UInt8(ascii: "\r") { line.removeLast() }
            line = Self.trimmingSpaces(line)
            let isNegated = line.first == UInt8(ascii: "!")
            if isNegated { line.removeFirst() }
            if !line.isEmpty { rules.append((PathPattern(line), isNegated)) }
        }
    }

    /// Tells why an item is ignored, or returns nil. The folders above it are not examined, which
    /// suits a scan that doesn't enter ignored folders.
    package func reason(for path: [UInt8], isFolder: Bool) -> Reason? {
        let path = path[...]
        let name = PathPattern.lastName(of: path)
        if isIgnoredByUser(path, name: name, isFolder: isFolder) { return .userRule }
        guard !isFolder else { return nil }
        func matches(_ pattern: PathPattern) -> Bool {
            pattern.matches(path, name: name, isFolder: false)
        }
        let isBuiltIn =
            Self.builtIn.contains(where: matches) || matches(Self.lockName) && matches(Self.gitLock)
        return isBuiltIn ? .builtIn : nil
    }

    /// Tells why an item or a folder above it is ignored, or returns nil.
    package func reasonIncludingParents(for path: [UInt8], isFolder: Bool) -> Reason? {
        for end in path.indices where !rules.isEmpty && path[end] == UInt8(ascii: "/") {
            let parent = path[..<end]
            if isIgnoredByUser(parent, name: PathPattern.lastName(of: parent), isFolder: true) {
                return .userRule
            }
        }
        return reason(for: path, isFolder: isFolder)
    }

    private func isIgnoredByUser(_ path: ArraySlice<UInt8>, name: ArraySlice<UInt8>, isFolder: Bool)
        -> Bool
    {
        rules.last { $0.pattern.matches(path, name: name, isFolder: isFolder) }?.isNegated == false
    }

    /// Removes the spaces at the end of a line, except one that a backslash escapes.
    private static func trimmingSpaces(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        let spaces = line.reversed().prefix { $0 == UInt8(ascii: " ") }.count
        let backslashes = line.dropLast(spaces).reversed().prefix { $0 == UInt8(ascii: "\\") }.count
        return line.dropLast(max(0, spaces - backslashes % 2))
    }
}
