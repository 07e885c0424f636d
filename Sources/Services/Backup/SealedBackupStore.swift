internal import Coding
package import Crypto
internal import Encryption
package import World

/// Compresses and encrypts the objects of another store, and encrypts their names.
///
///     FOLDER/[xx/]base64url(AES-SIV(the rest of the name))[.damaged]
///
/// The suffix of a damaged blob is neither encrypted nor authenticated, so setting a blob aside
/// rewrites nothing. Names that don't decrypt are left alone.
package struct SealedBackupStore: BackupStore {
    /// The limit for an object's content, and so for decompression.
    package static let byteCountMax = 256 << 20

    private let store: any BackupStore
    private let sealer: ObjectSealer
    private let nameCipher: AESSIV
    private let random: @Sendable (Int) throws -> [UInt8]

    /// `random` returns that many unpredictable bytes. Only a simulation replaces it.
    package init(
        _ store: any BackupStore, key: SecretBytes,
        random: @escaping @Sendable (Int) throws -> [UInt8] = { try Random.bytes(count: $0) }
    ) throws(CryptoError) {
        self.store = store
        sealer = ObjectSealer(key: key, purpose: "cairn backup object")
        self.random = random
        nameCipher = try AESSIV(
            key: HKDF.deriveKey(
                from: key, info: Array("cairn backup names".utf8), byteCount: AESSIV.keyByteCount))
    }

    package var threads: (any BackupThreads)? { store.threads }

    package func names(in folder: String) throws(FileError) -> [String] {
        try store.names(in: folder).compactMap(plainName).sorted()
    }

    package func forEachName(in folder: String, _ body: (String) -> Void) throws(FileError) {
        try store.forEachName(in: folder) { if let name = plainName($0) { body(name) } }
    }

    package func contains(_ name: String) throws(FileError) -> Bool {
        try store.contains(sealedName(name))
    }

    package func read(_ name: String) throws(FileError) -> [UInt8] {
        let path = sealedName(name)
        guard
            let content = sealer.open(
                try store.read(path), as: Self.split(name).base, byteCountMax: Self.byteCountMax)
        else {
            throw FileError(
                kind: .corrupt, operation: "decrypt", path: path,
                reason: "it is damaged, or was modified")
        }
        return content
    }

    package func write(_ name: String, _ bytes: [UInt8]) throws(FileError) {
        func failure(_ reason: String) -> FileError {
            FileError(kind: .other(code: 0), operation: "encrypt", path: name, reason: reason)
        }
        guard bytes.count <= Self.byteCountMax else { throw failure("it is too large") }
        let sealed: [UInt8]
        do {
            sealed = try sealer.seal(
                RawSpan(_elements: bytes.span), as: Self.split(name).base,
                salt: random(ObjectSealer.saltByteCount))
        } catch { throw failure("\(error)") }
        try store.write(sealedName(name), sealed)
    }

    package func rename(_ name: String, to other: String) throws(FileError) {
        precondition(Self.split(name).base == Self.split(other).base, "a name is authenticated")
        try store.rename(sealedName(name), to: sealedName(other))
    }

    package func remove(_ name: String) throws(FileError) { try store.remove(sealedName(name)) }
    package func sync() throws(FileError) { try store.sync() }
    package func sweep() throws(FileError) { try store.sweep() }

    // MARK: Names

    private static func split(_ name: String) -> (base: String, suffix: String) {
        let suffix = name.hasSuffix(BackupArchive.aside) ? BackupArchive.aside : ""
        return (String(name.dropLast(suffix.count)), suffix)
    }

    /// The first folder of a name with its slash, or nothing.
    private static func folder(of name: String) -> String {
        name.firstIndex(of: "/").map { String(name[...$0]) } ?? ""
    }

    private func sealedName(_ name: String) -> String {
        let (base, suffix) = Self.split(name)
        let folder = Self.folder(of: base)
        let sealed = nameCipher.seal(
            Array(base.utf8.dropFirst(folder.utf8.count)), associatedData: [Array(folder.utf8)])
        // The subfolder is hexadecimal, because some file systems ignore the case of letters.
        let subfolder = folder == BackupArchive.blobs + "/" ? hex([sealed[0]]) + "/" : ""
        return folder + subfolder + Base64URL.encode(sealed) + suffix
    }

    private func plainName(_ path: String) -> String? {
        let (base, suffix) = Self.split(path)
        let folder = Self.folder(of: base)
        guard let sealed = base.split(separator: "/").last.flatMap({ Base64URL.decode($0) }),
            let rest = try? nameCipher.open(sealed, associatedData: [Array(folder.utf8)])
        else { return nil }
        let name = folder + String(decoding: rest, as: UTF8.self) + suffix
        // An object in the wrong subfolder can't be read, so it must not count as stored.
        return sealedName(name) == path ? name : nil
    }
}
