package import World

/// An encoded keyring has these fields. Integers are little-endian.
///
///      0   8  "CAIRNKEY"
///      8   1  version
///      9   1  the number of slots
///     10   1  the number of older data keys
///     11   8  generation
///     19   8  the id of the current data key
///     27  68  for each slot, then for each older key: id (8), nonce (12), ciphertext (32), tag (16)
///          4  the CRC-32C of all bytes before
///
/// A keyring file has two pages. Each starts with the length (4) of the encoded keyring that follows.
extension Keyring {
    private static let magic = Array("CAIRNKEY".utf8)
    private static let version: UInt8 = 1
    private static let entriesOffset = 27
    private static let entryByteCount = 8 + WrappedKey.byteCount

    package var encoded: [UInt8] {
        var bytes = Self.magic + [Self.version, UInt8(slots.count), UInt8(older.count)]
        bytes.append(integer: generation)
        bytes.append(integer: currentKeyID.rawValue)
        for key in slots + older {
            bytes.append(integer: key.id.rawValue)
            bytes += key.bytes
        }
        bytes.append(integer: bytes.checksum)
        return bytes
    }

    package init(decoding bytes: [UInt8]) throws(KeyError) {
        guard bytes.count > Self.entriesOffset, bytes.starts(with: Self.magic),
            bytes.endsWithChecksum
        else { throw .damagedKeyring }
        guard bytes[8] == Self.version else { throw .unknownVersion(bytes[8]) }
        let (slotCount, olderCount) = (Int(bytes[9]), Int(bytes[10]))
        let end = Self.entriesOffset + (slotCount + olderCount) * Self.entryByteCount
        guard (1...Self.unlockKeyCountMax).contains(slotCount), olderCount <= Self.olderKeyCountMax,
            bytes.count == end + 4, bytes.integer(at: 11) < UInt64(Int64.max)
        else { throw .damagedKeyring }
        let keys = stride(from: Self.entriesOffset, to: end, by: Self.entryByteCount).map {
            WrappedKey(
                id: KeyID(rawValue: bytes.integer(at: $0)),
                bytes: Array(bytes[$0 + 8..<$0 + Self.entryByteCount]))
        }
        self.init(
            generation: bytes.integer(at: 11), currentKeyID: KeyID(rawValue: bytes.integer(at: 19)),
            slots: Array(keys[..<slotCount]), older: Array(keys[slotCount...]))
    }

    /// Reads a keyring file from a plain file system. Returns nil if there is no such file.
    package static func read(_ path: String, in files: any FileSystem) throws(KeyError) -> Keyring?
    {
        var failure = KeyError.damagedKeyring
        for offset in [0, AlignedBuffer.alignment] {
            let page = AlignedBuffer(capacity: AlignedBuffer.alignment)
            do throws(FileError) {
                try files.open(path, OpenMode(.mustExist, isReadOnly: true))
                    .read(into: page, at: offset)
            } catch {
                if error.kind == .notFound { return nil }
                failure = .file(error)
                continue
            }
            page.appendZeros()
            let bytes = page.withBytes { [UInt8](copying: $0) }
            let count: UInt32 = bytes.integer(at: 0)
            do throws(KeyError) {
                return try Keyring(decoding: Array(bytes.dropFirst(4).prefix(Int(count))))
            } catch {
                if error != .damagedKeyring { throw error }
            }
        }
        throw failure
    }

    /// Replaces a keyring file atomically and durably. The file has two copies, because all other
    /// files are lost without it.
    package func write(to path: String, in files: any FileSystem) throws(FileError) {
        var bytes: [UInt8] = []
        bytes.append(integer: UInt32(encoded.count))
        bytes += encoded
        let page = AlignedBuffer(capacity: AlignedBuffer.alignment)
        _ = page.append(RawSpan(_elements: bytes.span))
        page.appendZeros()
        try files.replace(path) { draft throws(FileError) in
            let file = try files.open(draft, OpenMode(.mustBeNew))
            try file.write([page, page], at: 0)
            try file.syncData()
        }
    }
}
