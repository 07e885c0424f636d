internal import Glibc
internal import Platform

/// An absolute path without symbolic links. The item needn't exist, so the path of a folder stays
/// the same while its disk isn't mounted.
struct RealPath: Hashable, Sendable, CustomStringConvertible {
    private(set) var names: [String] = []

    init(_ path: String) throws {
        var rest = Self.split(path)[...]
        if path.utf8.first != UInt8(ascii: "/") {
            var buffer = [CChar](repeating: 0, count: Int(PATH_MAX))
            guard unsafe getcwd(&buffer, buffer.count) != nil else {
                throw SyncClientError(cannot: "find the working directory")
            }
            names = Self.split(try Self.text(buffer))
        }
        var linkCount = 0
        while let name = rest.popFirst() {
            guard name != ".." else {
                _ = names.popLast()
                continue
            }
            names.append(name)
            var buffer = [CChar](repeating: 0, count: Int(PATH_MAX) + 1)
            guard unsafe readlink(description, &buffer, Int(PATH_MAX)) > 0 else { continue }
            linkCount += 1
            guard linkCount <= 40 else {
                throw SyncClientError("\(path) has too many levels of symbolic links")
            }
            let target = try Self.text(buffer)
            names.removeLast(target.utf8.first == UInt8(ascii: "/") ? names.count : 1)
            rest = (Self.split(target) + rest)[...]
        }
    }

    /// The path of an item that may itself be a symbolic link.
    init(ofItem path: String) throws {
        var names = Self.split(path)
        guard let last = names.popLast(), last != ".." else {
            try self.init(path)
            return
        }
        try self.init(
            (path.utf8.first == UInt8(ascii: "/") ? "/" : "") + names.joined(separator: "/"))
        self.names.append(last)
    }

    /// Takes a path that was resolved earlier.
    init(resolved path: String) { names = Self.split(path) }

    private static func split(_ path: String) -> [String] {
        path.utf8.split(separator: UInt8(ascii: "/")).map { String(decoding: $0, as: UTF8.self) }
            .filter { $0 != "." }
    }

    private static func text(_ buffer: [CChar]) throws -> String {
        guard let text = String(validating: buffer.prefix { $0 != 0 }, as: UTF8.self) else {
            throw SyncClientError("the path of a synced folder must be valid UTF-8")
        }
        return text
    }

    var description: String { "/" + names.joined(separator: "/") }

    /// The path as a word of a shell command.
    var quoted: String { shellWord(description) }

    /// The path from `folder`, which is empty for the folder itself. Nil if it isn't in `folder`.
    func relative(to folder: RealPath) -> String? {
        names.starts(with: folder.names)
            ? names.dropFirst(folder.names.count).joined(separator: "/") : nil
    }

    var exists: Bool { unsafe access(description, F_OK) == 0 || errno != ENOENT }

    /// Creates the folder and its missing parents.
    func create(mode: mode_t) throws {
        var path = ""
        for name in names {
            path += "/" + name
            guard unsafe mkdir(path, mode) == 0 || errno == EEXIST else {
                throw SyncClientError(cannot: "create the folder \(path)")
            }
        }
    }

    static func makeTemporaryFolder() throws -> RealPath {
        let above = unsafe getenv("TMPDIR").map { unsafe String(cString: $0) } ?? "/tmp"
        var template = Array((above + "/cairn-XXXXXX").utf8CString)
        guard unsafe mkdtemp(&template) != nil else {
            throw SyncClientError(cannot: "create a temporary folder in \(above)")
        }
        return try RealPath(text(template))
    }

    /// Removes the folder and everything in it.
    func removeAll() throws {
        for name in try SmallFile.names(in: description) {
            var item = self
            item.names.append(name)
            guard unsafe unlink(item.description) != 0, errno != ENOENT else { continue }
            guard errno == EISDIR else { throw SyncClientError(cannot: "remove \(item)") }
            try item.removeAll()
        }
        guard unsafe rmdir(description) == 0 else {
            throw SyncClientError(cannot: "remove \(self)")
        }
    }
}

/// Quotes text for a shell, unless it needs no quotes.
func shellWord(_ text: String) -> String {
    let isPlain = text.allSatisfy { $0.isLetter || $0.isNumber || "/._-+:@".contains($0) }
    return isPlain ? text : "'" + text.replacing("'", with: "'\\''") + "'"
}
