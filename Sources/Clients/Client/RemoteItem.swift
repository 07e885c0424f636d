package import APIModel
package import JSON
internal import World

/// A file or folder in the cluster.
package struct RemoteItem: Sendable {
    package let metadata: API.Item
    /// The server's answer, if it had other fields than those of an item.
    private var answer: JSONValue?
    /// Set for a vault's root and the items in it, whose metadata then describes the plaintext.
    package internal(set) var vault: VaultItem?

    /// A symbolic link is stored as a file of this media type, whose content is its target.
    static let symbolicLinkType = "inode/symlink"

    package init(_ metadata: API.Item) { self.metadata = metadata }

    /// Parses a response that has at least an item's ID, name and type, such as the description of
    /// a public link.
    package init(_ json: JSONValue) throws {
        guard let id = json["file_id"]?.string, let name = json["name"]?.string,
            let kind = json["type"]?.string.flatMap(API.ItemKind.init(rawValue:))
        else { throw APIClient.Refused.malformed }
        metadata =
            (try? API.Item(json: json, .ignore))
            ?? API.Item { ($0.id, $0.name, $0.kind) = (id, name, kind) }
        answer = json
    }

    package var id: String { metadata.id }
    package var name: String { metadata.name }
    package var isFolder: Bool { metadata.kind == .folder }
    package var byteCount: Int { metadata.size ?? 0 }
    /// The modification time in RFC 3339 format, to the second.
    package var modified: String { secondsText(metadata.modified.preciseText) }
    package var version: Int { metadata.version ?? 0 }
    /// The POSIX permission bits, if a client has stored them.
    package var mode: UInt32? { metadata.mode.map { $0.bits & 0o777 } }
    package var json: JSONValue { answer ?? metadata.json }

    /// Whether the item is a symbolic link. It counts as a regular file if its size is impossible
    /// for a link target.
    package var isSymbolicLink: Bool { isSymbolicLink(byteCount: byteCount) }

    var kind: FileStatus.Kind { isFolder ? .folder : isSymbolicLink ? .symbolicLink : .file }

    var modificationTime: WallTime? { metadata.modified }

    func isSymbolicLink(byteCount: Int) -> Bool {
        metadata.mediaType == Self.symbolicLinkType && (1..<4_096).contains(byteCount)
    }
}
