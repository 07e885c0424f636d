internal import Crypto

/// Data keys in their locked form, which may be stored beside the data. Each unlock key wraps the
/// current data key, like a key slot of LUKS. The current data key wraps the older ones.
package struct Keyring: Equatable, Sendable {
    package static let unlockKeyCountMax = 4
    static let olderKeyCountMax = 16

    /// Grows with each change, so that the newest of several copies can be found.
    package internal(set) var generation: UInt64 = 1
    package internal(set) var currentKeyID: KeyID
    /// Each slot has the id of its unlock key.
    var slots: [WrappedKey]
    /// Each entry has the id of the data key that it contains.
    var older: [WrappedKey] = []

    package var unlockKeyIDs: [KeyID] { slots.map(\.id) }
    package var olderKeyIDs: [KeyID] { older.map(\.id) }
}

extension Keyring {
    /// Creates a keyring with a new, random data key.
    package init(unlockKey: UnlockKey) throws(KeyError) {
        let key = try KeyError.catching(DataKey.random)
        self.init(
            currentKeyID: key.id,
            slots: [try WrappedKey(key, id: unlockKey.id, under: unlockKey.secret)])
    }

    package func unlock(with unlockKey: UnlockKey) throws(KeyError) -> DataKeys {
        guard let slot = slots.first(where: { $0.id == unlockKey.id }) else {
            throw .wrongKey(unlockKey.id, expected: unlockKeyIDs)
        }
        let current = try slot.unwrap(currentKeyID, with: unlockKey.secret)
        return DataKeys(
            current: current,
            older: try older.map { key throws(KeyError) in
                try key.unwrap(key.id, with: current.secret)
            })
    }

    /// Adds an unlock key, unless the keyring has it already.
    package mutating func add(_ added: UnlockKey, unlockingWith known: UnlockKey) throws(KeyError) {
        let keys = try unlock(with: known)
        guard !unlockKeyIDs.contains(added.id) else { return }
        guard slots.count < Self.unlockKeyCountMax else { throw .tooManyUnlockKeys }
        slots.append(try WrappedKey(keys.current, id: added.id, under: added.secret))
        generation += 1
    }

    package mutating func remove(unlockKey id: KeyID) throws(KeyError) {
        guard unlockKeyIDs.contains(id) else { throw .wrongKey(id, expected: unlockKeyIDs) }
        guard slots.count > 1 else { throw .lastUnlockKey }
        slots.removeAll { $0.id == id }
        generation += 1
    }

    /// Replaces the data key, and keeps the previous one for the files that still use it. This needs
    /// all unlock keys, because the previous data key may have leaked and must not open the new one.
    package mutating func renew(with unlockKeys: [UnlockKey]) throws(KeyError) {
        let missing = unlockKeyIDs.filter { !unlockKeys.map(\.id).contains($0) }
        let given = try unlockKeys.map { key throws(KeyError) in try unlock(with: key) }
        guard missing.isEmpty, let previous = given.first?.all else {
            throw .missingUnlockKeys(missing)
        }
        guard previous.count <= Self.olderKeyCountMax else { throw .tooManyDataKeys }
        let key = try KeyError.catching(DataKey.random)
        self = Keyring(
            generation: generation + 1, currentKeyID: key.id,
            slots: try unlockKeyIDs.compactMap { id in unlockKeys.first { $0.id == id } }
                .map { unlockKey throws(KeyError) in
                    try WrappedKey(key, id: unlockKey.id, under: unlockKey.secret)
                },
            older: try previous.map { old throws(KeyError) in
                try WrappedKey(old, id: old.id, under: key.secret)
            })
    }

    /// Forgets the older data keys. This keyring then can't open files that use them.
    package mutating func removeOlderKeys() {
        guard !older.isEmpty else { return }
        older = []
        generation += 1
    }
}

/// A data key, encrypted with AES-256-GCM. Its id is the associated data.
struct WrappedKey: Equatable, Sendable {
    static let byteCount = Nonce.byteCount + DataKey.byteCount + Tag.byteCount

    let id: KeyID
    /// The nonce, the ciphertext and the tag.
    let bytes: [UInt8]
}

extension WrappedKey {
    init(_ key: DataKey, id: KeyID, under secret: SecretBytes) throws(KeyError) {
        let bytes = try KeyError.catching { () throws(CryptoError) in
            var cipher = try Self.cipher(secret)
            let nonce = try Nonce.random()
            let header = Array(key.id.description.utf8)
            var sealed = key.secret.withBytes { [UInt8](copying: $0) }
            var span = sealed.mutableSpan
            var raw = unsafe span.mutableBytes
            let tag = cipher.seal(&raw, nonce: nonce, header: RawSpan(_elements: header.span))
            return nonce.withBytes { [UInt8](copying: $0) } + sealed
                + tag.withBytes { [UInt8](copying: $0) }
        }
        self.init(id: id, bytes: bytes)
    }

    func unwrap(_ keyID: KeyID, with secret: SecretBytes) throws(KeyError) -> DataKey {
        try KeyError.catching { () throws(CryptoError) in
            var cipher = try Self.cipher(secret)
            let header = Array(keyID.description.utf8)
            let tagOffset = Self.byteCount - Tag.byteCount
            var opened = Array(bytes[Nonce.byteCount..<tagOffset])
            var span = opened.mutableSpan
            var raw = unsafe span.mutableBytes
            try cipher.open(
                &raw, tag: Tag(bytes: .init { bytes[tagOffset + $0] }),
                nonce: Nonce(bytes: .init { bytes[$0] }), header: RawSpan(_elements: header.span))
            return DataKey(SecretBytes(copying: raw.bytes))
        }
    }

    private static func cipher(_ secret: SecretBytes) throws(CryptoError) -> AESGCM {
        try AESGCM(key: HKDF.deriveKey(from: secret, info: Array("cairn key wrap".utf8)))
    }
}
