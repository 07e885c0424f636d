internal import IgnoreRules

/// Patterns for files and folders to leave out, written as in `.gitignore`. See `PathPattern`.
package struct ExcludePatterns: Sendable {
    private let patterns: [PathPattern]

    package init(_ patterns: [String] = []) {
        self.patterns = patterns.map { PathPattern($0.utf8) }
    }

    /// Whether an item is excluded. `folders` is the path from the source folder to the item, or
    /// nil for a source itself.
    func contains(_ name: String, in folders: [String]?, isFolder: Bool) -> Bool {
        guard !patterns.isEmpty else { return false }
        let path = Array(((folders ?? []) + [name]).joined(separator: "/").utf8)
        return patterns.contains {
            (folders != nil || !$0.isAnchored) && $0.matches(path, isFolder: isFolder)
        }
    }
}
