package import World

/// Encrypts the content of the files of another file system. Names and sizes stay visible. Content
/// isn't authenticated: the users' own checksums detect damage.
///
/// Files keep the promises of `File`, for any pattern of access. These errors are added:
/// - Reading or writing a file with a damaged header is `corrupt`. The file can still be opened,
///   shortened, overwritten as a whole, and removed.
/// - Opening a file of a key that isn't in `keys` is `FileError.Kind.unknownKey`.
/// - Plain files and RocksDB's files can be read and shortened, but not written.
package final class EncryptedFileSystem: FileSystem {
    package let keys: DataKeys
    let base: any FileSystem
    let random: any RandomSource
    let spareHeaders: SpareHeaders
    let mayBePlain: @Sendable (_ path: String) -> Bool

    /// `random` provides the salts. `mayBePlain` names the files that may be left from the time
    /// before encryption. It should be as exact as possible: such a file passes for plain if both
    /// copies of its header are destroyed.
    package init(
        _ base: any FileSystem, keys: DataKeys, random: any RandomSource,
        spareHeaders: SpareHeaders = .ignored,
        mayBePlain: @escaping @Sendable (_ path: String) -> Bool = { _ in false }
    ) {
        self.base = base
        self.keys = keys
        self.random = random
        self.spareHeaders = spareHeaders
        self.mayBePlain = mayBePlain
    }

    package func open(_ path: String, _ mode: OpenMode) throws(FileError) -> any File {
        try EncryptedFile(path, mode, in: self)
    }

    /// Whether a file is empty or encrypted with the current key, so that it needs no conversion.
    package func isUnderCurrentKey(_ path: String) throws(FileError) -> Bool {
        switch try EncryptedFile(path, OpenMode(.mustExist, isReadOnly: true), in: self).content() {
        case .empty: true
        case .encrypted(let cipher): cipher.header.keyID == keys.current.id
        case .plain, .damaged: false
        }
    }

    package func makeFolder(_ path: String) throws(FileError) { try base.makeFolder(path) }
    package func list(_ folder: String) throws(FileError) -> [String] { try base.list(folder) }
    package func syncFolder(_ path: String) throws(FileError) { try base.syncFolder(path) }
    package func byteCountFree() throws(FileError) -> Int { try base.byteCountFree() }

    package func remove(_ path: String) throws(FileError) {
        try removeSpareHeader(of: path)
        try base.remove(path)
    }

    package func rename(_ source: String, to target: String) throws(FileError) {
        try base.rename(source, to: target)
    }
}

extension FileError.Kind {
    /// The file is intact, but its key isn't available. The code is Linux's `ENOKEY`.
    package static let unknownKey = Self.other(code: 126)
    /// The code is Linux's `EOPNOTSUPP`.
    static let unsupported = Self.other(code: 95)
}
