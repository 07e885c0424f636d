package import Crypto
internal import World

/// The headers and keys of files in the mode `ctr`, for RocksDB, which does its own file access.
package enum AppendOnlyFile {
    package static let headerByteCount = FileHeader.byteCount

    package enum Key {
        case found(SecretBytes)
        case damaged
        /// The header is intact, but has an unknown key or format.
        case foreign
    }

    /// Returns the header and the key for a new file.
    package static func create(under keys: DataKeys) -> (header: [UInt8], key: SecretBytes) {
        let salt = (0..<4).reduce(into: [UInt8]()) { salt, _ in
            salt.append(integer: UInt64.random(in: 0...UInt64.max))
        }
        let header = FileHeader(mode: .ctr, keyID: keys.current.id, salt: salt)
        return (header.block.withBytes { [UInt8](copying: $0) }, header.fileKey(from: keys.current))
    }

    /// Returns the key of a file that has content after `header`.
    package static func key(of header: RawSpan, under keys: DataKeys) -> Key {
        let block = AlignedBuffer(capacity: headerByteCount)
        _ = block.append(header)
        switch FileHeader.examine(block, fileByteCount: .max, keys: keys, mayBePlain: false) {
        case .header(let header) where header.mode == .ctr:
            return keys[header.keyID].map { .found(header.fileKey(from: $0)) } ?? .foreign
        case .header, .unknownKey, .unknownFormat: return .foreign
        case .empty, .plain, .damaged: return .damaged
        }
    }

    /// The offset from which the content counts as zeros, because a power cut has left zeros that
    /// were never written. `SequentialReader` in `CRocksDBEncryption` explains the rule.
    static func zeroTail(of stored: any File) throws(FileError) -> Int? {
        let size = try stored.byteCount()
        let page = AlignedBuffer(capacity: AlignedBuffer.alignment)
        var end = size
        while end > headerByteCount {
            let start = (end - 1).rounded(downTo: page.capacity)
            page.removeAll()
            try stored.read(into: page, at: start)
            let last = page.withBytes { [UInt8](copying: $0) }.lastIndex { $0 != 0 }
            end = last.map { start + $0 + 1 } ?? start
            if last != nil { break }
        }
        return size - end >= 7 ? end + 4 - headerByteCount : nil
    }
}
