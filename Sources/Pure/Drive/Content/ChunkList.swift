/// A list of chunks as it is encoded in commands and rows. Each takes 36 bytes: its id, then its
/// length in little-endian.
struct ChunkList {
    static let idByteCount = 32
    static let itemByteCount = 36

    let bytes: [UInt8]
    /// The total length of the chunks.
    let byteCount: UInt64

    /// Nil unless `bytes` consists of whole items, each with a length of at least one.
    init?(_ bytes: [UInt8]) {
        guard bytes.count % Self.itemByteCount == 0 else { return nil }
        self.bytes = bytes
        var sum: UInt64 = 0
        for start in stride(from: 0, to: bytes.count, by: Self.itemByteCount) {
            let length = (0..<4).reduce(0 as UInt64) { length, place in
                length | UInt64(bytes[start + Self.idByteCount + place]) << UInt64(8 * place)
            }
            guard 1...Limits.chunkByteCountMax ~= length else { return nil }
            sum += length
        }
        byteCount = sum
    }

    var count: Int { bytes.count / Self.itemByteCount }

    subscript(place: Int) -> (id: ArraySlice<UInt8>, byteCount: UInt32) {
        let item = bytes[(place * Self.itemByteCount)...].prefix(Self.itemByteCount)
        let length = item.suffix(4).reversed().reduce(0) { $0 << 8 | UInt32($1) }
        return (item.prefix(Self.idByteCount), length)
    }

    var ids: Set<ArraySlice<UInt8>> {
        var ids: Set<ArraySlice<UInt8>> = []
        forEachID { ids.insert($0) }
        return ids
    }

    /// The index of a chunk's first occurrence in the list, and the length that is listed there.
    func first(_ id: ArraySlice<UInt8>) -> (place: Int, byteCount: UInt32)? {
        for place in 0..<count {
            let item = bytes[(place * Self.itemByteCount)...].prefix(Self.itemByteCount)
            guard item.first == id.first, item.starts(with: id) else { continue }
            return (place, self[place].byteCount)
        }
        return nil
    }

    func forEachID<E: Error>(_ body: (ArraySlice<UInt8>) throws(E) -> Void) throws(E) {
        for start in stride(from: 0, to: bytes.count, by: Self.itemByteCount) {
            try body(bytes[start..<(start + Self.idByteCount)])
        }
    }
}
