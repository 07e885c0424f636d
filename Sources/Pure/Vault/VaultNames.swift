internal import Coding
internal import Crypto
internal import Names

/// The names under which a vault stores its files and folders.
///
/// Each folder has a random directory id, and keeps its entries in `d/XX/YYY…`, which derives from
/// that id. An entry is a file, or a folder that holds one of the files named below.
package struct VaultNames: Sendable {
    package static let rootID: [UInt8] = []
    package static let dataFolder = "d"
    /// Holds a folder's directory id, unencrypted.
    package static let directoryFile = "dir.c9r"
    package static let symbolicLinkFile = "symlink.c9r"
    /// Holds the content of a file whose name is shortened.
    package static let contentsFile = "contents.c9r"
    /// Holds the whole encrypted name of an entry whose name is shortened.
    package static let longNameFile = "name.c9s"
    /// Lies among a folder's entries, and holds its encrypted directory id, for recovery.
    package static let backupFile = "dirid.c9r"

    package struct Entry: Equatable, Sendable {
        package let name: String
        /// The content of `longNameFile`, if `name` is shortened.
        package let longName: String?
    }

    private let key: VaultKey
    private let threshold: Int

    package init(_ key: VaultKey, _ configuration: VaultConfiguration) {
        (self.key, threshold) = (key, configuration.shorteningThreshold)
    }

    /// The path from the vault's folder to the entries of the folder with this id.
    package func path(ofDirectory id: [UInt8]) -> [String] {
        let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567")
        let hash = Self.sha1(key.siv.seal(id)) + [0]
        let base32 = stride(from: 0, to: 160, by: 5).map { bit -> Character in
            let pair = Int(hash[bit / 8]) << 8 | Int(hash[bit / 8 + 1])
            return letters[pair >> (11 - bit % 8) & 31]
        }
        return [Self.dataFolder, String(base32[..<2]), String(base32[2...])]
    }

    /// Checks the content of a `directoryFile`, which isn't authenticated.
    package static func directoryID(in content: [UInt8]) throws -> [UInt8] {
        guard (1...36).contains(content.count), content.allSatisfy({ $0 < 128 }) else {
            throw VaultError.damaged("the folder has an invalid id")
        }
        return content
    }

    package func entry(for name: String, inDirectory id: [UInt8]) throws -> Entry {
        entry(sealed: key.siv.seal(Array(try Names.validated(name).utf8), associatedData: [id]))
    }

    package static func isShortened(_ entryName: String) -> Bool { entryName.hasSuffix(".c9s") }

    /// Decrypts the name of an entry. It is safe to use as the name of a local file.
    package func name(ofEntry stored: String, longName: String?, inDirectory id: [UInt8]) throws
        -> String
    {
        let letters = (longName ?? stored).dropLast(4).prefix { $0 != "=" }
        guard let sealed = Base64URL.decode(letters), entry(sealed: sealed).name == stored,
            let bytes = try? key.siv.open(sealed, associatedData: [id])
        else { throw UnreadableName() }
        guard let name = String(validating: bytes, as: UTF8.self),
            let normal = try? Names.validated(name), normal.utf8.elementsEqual(bytes)
        else {
            throw VaultError.damaged(
                "it has the invalid name \"\(String(decoding: bytes.prefix(255), as: UTF8.self))\"")
        }
        return name
    }

    package struct UnreadableName: Error, CustomStringConvertible {
        package var description: String {
            "its name doesn't decrypt, so it is a conflicted copy, damaged, or was put there "
                + "without encryption; Cryptomator's apps recover conflicted copies"
        }
    }

    private func entry(sealed: [UInt8]) -> Entry {
        let name = Self.padded(sealed) + ".c9r"
        guard name.utf8.count > threshold else { return Entry(name: name, longName: nil) }
        return Entry(name: Self.padded(Self.sha1(Array(name.utf8))) + ".c9s", longName: name)
    }

    private static func padded(_ bytes: [UInt8]) -> String {
        Base64URL.encode(bytes) + String(repeating: "=", count: (3 - bytes.count % 3) % 3)
    }

    private static func sha1(_ bytes: [UInt8]) -> [UInt8] {
        SHA1.digest(of: RawSpan(_elements: bytes.span)).array
    }
}
