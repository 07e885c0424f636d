internal import Crypto
internal import Platform
internal import World

/// Second copies of the small files that have no checksum, and without which a node can't start.
///
/// 1. A copy has the file's bytes as they are on the disk, and their hash in its name.
/// 2. The node removes the copy before it changes a file. So a file that differs from an intact copy
///    is damaged, unless the operator has installed another certificate.
///
/// All calls block.
struct SpareCopies {
    static let folderName = "spare"
    private static let names = [
        "node.json", "disks.json", "tls/authority.crt", "tls/authority.key", "tls/node.crt",
        "tls/node.key",
    ]

    private let path: String

    init(in path: String) { self.path = path }

    private var exist: Bool { !copies.isEmpty }

    private var copies: [String] {
        ((try? SmallFile.names(in: "\(path)/\(Self.folderName)")) ?? []).map {
            "\(Self.folderName)/\($0)"
        }
    }

    /// Replaces damaged and missing files, and returns their names.
    func repair() throws(FileError) -> [String] {
        var repaired: [String] = []
        for name in Self.names {
            guard let copy = intactCopy(of: name), case let found = read(name), found != copy,
                !(name.hasPrefix("tls/node.") && Self.isReplacement(found ?? [], of: copy))
            else { continue }
            try SmallFile.makeFolder(path + "/tls")
            try SmallFile.write(bytes: copy, to: "\(path)/\(name)")
            repaired.append(name)
        }
        return repaired
    }

    /// Reads a file that only the node writes, as `repair` would leave it. Nil if it doesn't exist.
    func text(of name: String) throws(FileError) -> String? {
        if let copy = intactCopy(of: name) { return String(decoding: copy, as: UTF8.self) }
        guard try SmallFile.names(in: path).contains(name) else { return nil }
        return try SmallFile.text(at: "\(path)/\(name)")
    }

    /// Copies the files that have no current copy.
    func update() throws(FileError) {
        for name in Self.names { try update(name) }
    }

    /// Invariant 2.
    func changing(_ name: String, _ change: () throws(FileError) -> Void) throws(FileError) {
        let isKept = exist
        try remove(copiesOf: name)
        try change()
        // A full disk must not fail the change. The next start makes the copy, or reports why it can't.
        if isKept { try? update(name) }
    }

    func remove(copiesOf name: String) throws(FileError) {
        let root = try OSFileSystem(root: path)
        for copy in copies where copy.hasPrefix(Self.prefix(of: name)) {
            try root.remove(copy)
            try root.syncFolder(Self.folderName)
        }
    }

    private func update(_ name: String) throws(FileError) {
        guard let bytes = read(name), bytes != intactCopy(of: name) else { return }
        try remove(copiesOf: name)
        try SmallFile.makeFolder("\(path)/\(Self.folderName)")
        try SmallFile.write(bytes: bytes, to: "\(path)/\(Self.copyName(of: name, bytes))")
    }

    private func read(_ name: String) -> [UInt8]? { try? SmallFile.bytes(at: "\(path)/\(name)") }

    private func intactCopy(of name: String) -> [UInt8]? {
        for copy in copies where copy.hasPrefix(Self.prefix(of: name)) {
            if let bytes = read(copy), copy == Self.copyName(of: name, bytes) { return bytes }
        }
        return nil
    }

    private static func prefix(of name: String) -> String {
        "\(folderName)/\(name.split(separator: "/").last ?? "")-"
    }

    private static func copyName(of name: String, _ bytes: [UInt8]) -> String {
        let hash = unsafe SHA256.digest(of: bytes.span.bytes).hex
        return prefix(of: name) + hash.prefix(16)
    }

    /// Another key or signature is whole PEM text, and differs in many places.
    private static func isReplacement(_ bytes: [UInt8], of old: [UInt8]) -> Bool {
        bytes.allSatisfy { 10..<127 ~= $0 } && bytes.count { $0 == UInt8(ascii: "-") } >= 20
            && zip(bytes, old).count { $0 != $1 } > 16
    }
}
