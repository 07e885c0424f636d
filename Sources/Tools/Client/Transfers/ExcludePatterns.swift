internal import Glibc

/// Patterns for files and folders to leave out, written as in `.gitignore`.
///
/// A pattern without a slash matches a name at any depth. One with a slash matches a path from the
/// source folder, where `**` stands for any number of folders. A trailing slash matches only
/// folders.
package struct ExcludePatterns: Sendable {
    private let patterns: [(parts: [String], isAnchored: Bool, isForFolders: Bool)]

    package init(_ patterns: [String] = []) {
        self.patterns = patterns.map { pattern in
            let parts = pattern.pathComponents
            return (parts, parts.count > 1 || pattern.hasLeadingSlash, pattern.hasTrailingSlash)
        }
    }

    /// Whether an item is excluded. `folders` is the path from the source folder to the item, or
    /// nil for a source itself.
    func contains(_ name: String, in folders: [String]?, isFolder: Bool) -> Bool {
        patterns.contains { pattern in
            guard isFolder || !pattern.isForFolders else { return false }
            guard pattern.isAnchored else { return Self.matches(pattern.parts[...], [name]) }
            guard let folders else { return false }
            return Self.matches(pattern.parts[...], (folders + [name])[...])
        }
    }

    private static func matches(_ parts: ArraySlice<String>, _ names: ArraySlice<String>) -> Bool {
        guard let part = parts.first, let name = names.first else {
            return parts.isEmpty && names.isEmpty
        }
        guard part == "**", parts.count > 1 else {
            let isMatch = unsafe fnmatch(part, name, 0) == 0
            return isMatch && matches(parts.dropFirst(), names.dropFirst())
        }
        return matches(parts.dropFirst(), names) || matches(parts, names.dropFirst())
    }
}
