internal import Crypto
internal import World

/// How the content of a file is encrypted.
package enum CipherMode: UInt8, Sendable {
    /// AES-256-XTS allows any access, including writing in place.
    case xts = 1
    /// AES-256-CTR is for RocksDB's files. Each byte may be written only once.
    case ctr = 2
}

/// The first block of an encrypted file. It holds these fields twice, in different sectors.
/// Integers are little-endian.
///
///      0   8  "CAIRNENC"
///      8   1  version
///      9   1  mode
///     10   6  zeros
///     16   8  the id of the data key
///     24  32  salt
///     56   4  the CRC-32C of all bytes before
struct FileHeader: Equatable {
    static let byteCount = AlignedBuffer.alignment
    private static let copyOffsets = [0, 2048]
    private static let copyByteCount = 60
    private static let magic = Array("CAIRNENC".utf8)
    private static let version: UInt8 = 1

    let mode: CipherMode
    let keyID: KeyID
    let salt: [UInt8]

    /// What the first block of a file says about the file.
    enum Finding: Equatable {
        case header(FileHeader)
        /// The file has no content, and its header was never written or didn't survive a crash.
        case empty
        case plain
        case damaged
        case unknownKey(KeyID)
        case unknownFormat
    }

    var block: AlignedBuffer {
        var copy = Self.magic + [Self.version, mode.rawValue, 0, 0, 0, 0, 0, 0]
        copy.append(integer: keyID.rawValue)
        copy += salt
        copy.append(integer: copy.checksum)
        let block = AlignedBuffer(capacity: Self.byteCount)
        for offset in Self.copyOffsets {
            block.appendZeros(byteCount: offset - block.byteCount)
            _ = block.append(RawSpan(_elements: copy.span))
        }
        block.appendZeros()
        return block
    }

    func fileKey(from key: DataKey) -> SecretBytes {
        HKDF.deriveKey(
            from: key.secret, salt: salt,
            info: Array((mode == .xts ? "cairn file xts" : "cairn file ctr").utf8),
            byteCount: mode == .xts ? 64 : 32)
    }

    /// Examines the first block of a file of `fileByteCount` stored bytes.
    ///
    /// A plain file can't pass for an encrypted one, because it is older than the keys and so can't
    /// contain their ids.
    static func examine(
        _ block: AlignedBuffer, fileByteCount: Int, keys: DataKeys, mayBePlain: Bool
    ) -> Finding {
        block.appendZeros()
        let bytes = block.withBytes { [UInt8](copying: $0) }
        let copies = copyOffsets.map { Array(bytes[$0..<$0 + copyByteCount]) }
        func keyID(_ copy: [UInt8]) -> KeyID { KeyID(rawValue: copy.integer(at: 16)) }
        func isIntact(_ copy: [UInt8]) -> Bool { copy.starts(with: magic) && copy.endsWithChecksum }

        // A user may have chosen the bytes of a plain file at the place of the second copy.
        if mayBePlain, !isIntact(copies[0]), copies.allSatisfy({ keys[keyID($0)] == nil }),
            fileByteCount > byteCount || !isBlank(bytes)
        {
            return .plain
        }
        guard let copy = copies.first(where: isIntact) else {
            return fileByteCount <= byteCount && isBlank(bytes) ? .empty : .damaged
        }
        guard copy[8] == version, let mode = CipherMode(rawValue: copy[9]) else {
            return .unknownFormat
        }
        guard keys[keyID(copy)] != nil else { return .unknownKey(keyID(copy)) }
        return .header(FileHeader(mode: mode, keyID: keyID(copy), salt: Array(copy[24..<56])))
    }

    /// Whether a block has at most a part of a header, as an interrupted write leaves it.
    private static func isBlank(_ bytes: [UInt8]) -> Bool {
        guard let last = bytes.lastIndex(where: { $0 != 0 }) else { return true }
        return last < copyByteCount - 1 && bytes.starts(with: magic.prefix(last + 1))
    }
}

extension FileHeader {
    init(mode: CipherMode, keyID: KeyID, random: any RandomSource) {
        var salt: [UInt8] = []
        for _ in 0..<4 { salt.append(integer: random.next()) }
        self.init(mode: mode, keyID: keyID, salt: salt)
    }
}
