internal import World

/// The volume file that records are currently appended to.
final class Volume {
    let number: UInt32
    private let file: any File
    private let preallocationByteCount: Int
    /// The preallocated size of the file.
    private var byteCountReserved = 0
    /// The bytes that are written and synced, or reserved for a sliced write.
    private(set) var byteCount = 0

    var position: ChunkIndex.Position {
        ChunkIndex.Position(
            volume: number, blockCount: UInt32(byteCount / RecordHeader.blockByteCount))
    }

    static func name(_ number: UInt32) -> String {
        let text = String(number, radix: 16)
        return String(repeating: "0", count: 8 - text.count) + text + suffix
    }

    static func number(of name: String) -> UInt32? {
        guard name.hasSuffix(suffix) else { return nil }
        let number = UInt32(name.dropLast(suffix.count), radix: 16)
        return number.flatMap { Self.name($0) == name ? $0 : nil }
    }

    private static let suffix = ".volume"

    /// `file` must be empty, and its directory entry durable.
    init(_ number: UInt32, _ file: any File, preallocationByteCount: Int) {
        self.number = number
        self.file = file
        self.preallocationByteCount = preallocationByteCount
    }

    /// The reserved space after the last durable record, where a failed write may have left bytes.
    var tail: ChunkLocation? {
        guard byteCountReserved > byteCount else { return nil }
        return ChunkLocation(
            volume: number, block: position.blockCount,
            byteCount: UInt32(clamping: byteCountReserved - byteCount - RecordHeader.byteCount))
    }

    /// All of the records are durable when this returns.
    func append(_ records: [AlignedBuffer]) throws(FileError) {
        let end = records.reduce(byteCount) { $0 + $1.byteCount }
        try reserve(through: end)
        try write(records, at: byteCount)
        byteCount = end
    }

    /// Writes only the first block of a record of `count` bytes, and leaves space for the rest.
    func append(_ first: AlignedBuffer, ofByteCount count: Int) throws(FileError) {
        try reserve(through: byteCount + count)
        try write([first], at: byteCount)
        byteCount += count
    }

    func write(_ buffers: [AlignedBuffer], at offset: Int) throws(FileError) {
        try file.write(buffers, at: offset)
        try file.syncData()
        try file.checkNotDeleted()
    }

    private func reserve(through end: Int) throws(FileError) {
        while byteCountReserved < end {
            byteCountReserved += preallocationByteCount
            do throws(FileError) { try file.preallocate(byteCount: byteCountReserved) } catch {
                // A nearly full disk may still have space for the write, such as that of a removal.
                guard error.kind == .full else { throw error }
            }
        }
    }
}
