internal import Crypto

/// A summary of a disk's chunks. For each partition (the first 12 bits of a hash), it has the chunk
/// count and the XOR of 8 bytes of each hash. Disks with equal digests hold the same chunks.
package struct PartitionDigests: Equatable, Sendable {
    package struct Partition: Equatable, Sendable {
        package var count: UInt32 = 0
        package var names: UInt64 = 0
    }

    static let partitionCount = 4096
    private static let byteCountEach = 12

    package private(set) var partitions = [Partition](repeating: Partition(), count: partitionCount)
    package private(set) var count = 0
    /// The total size of all chunks.
    package private(set) var byteCount = 0

    package init() {}

    static func partition(of id: Digest) -> Int { Int(id.bytes[0]) << 4 | Int(id.bytes[1]) >> 4 }

    mutating func add(_ id: Digest, byteCount: Int) { change(id, by: 1, byteCount) }
    mutating func remove(_ id: Digest, byteCount: Int) { change(id, by: -1, -byteCount) }

    /// Adds the chunks of another disk. The two disks must have no chunk in common.
    package mutating func merge(_ other: PartitionDigests) {
        for (number, partition) in other.partitions.enumerated() {
            partitions[number].count += partition.count
            partitions[number].names ^= partition.names
        }
        count += other.count
        byteCount += other.byteCount
    }

    private mutating func change(_ id: Digest, by difference: Int, _ byteCount: Int) {
        let partition = Self.partition(of: id)
        let name = (8..<16).reduce(0 as UInt64) { $0 << 8 | UInt64(id.bytes[$1]) }
        partitions[partition].count = UInt32(Int(partitions[partition].count) + difference)
        partitions[partition].names ^= name
        count += difference
        self.byteCount += byteCount
    }

    // MARK: On the wire

    /// The wire format: 12 bytes for each partition, little-endian. Nil selects all partitions.
    package func encoded(_ selected: [Int]? = nil) -> [UInt8] {
        let count = selected?.count ?? partitions.count
        var bytes = [UInt8](repeating: 0, count: count * Self.byteCountEach)
        var span = bytes.mutableSpan
        for place in 0..<count {
            let partition = partitions[selected?[place] ?? place]
            guard partition != Partition() else { continue }
            let number = UInt128(partition.names) << 32 | UInt128(partition.count)
            for index in 0..<Self.byteCountEach {
                span[place * Self.byteCountEach + index] = UInt8(
                    truncatingIfNeeded: number >> (8 * index))
            }
        }
        return bytes
    }

    /// Returns nil if the input has the wrong length. Partitions that aren't selected are empty.
    package static func decoded(_ bytes: [UInt8], _ selected: [Int]? = nil) -> [Partition]? {
        let selectedCount = selected?.count ?? partitionCount
        guard bytes.count == selectedCount * byteCountEach else { return nil }
        var partitions = [Partition](repeating: Partition(), count: partitionCount)
        let raw = unsafe bytes.span.bytes
        for place in 0..<selectedCount {
            let start = place * byteCountEach
            partitions[selected?[place] ?? place] = Partition(
                count: raw.uint32(at: start), names: raw.uint64(at: start + 4))
        }
        return partitions
    }
}
