internal import Crypto
internal import KeyValue
internal import Raft
internal import Schema
internal import World

/// Parts of a snapshot that its receiver already has in the state that the snapshot will replace.
///
/// A block begins after the last key of the previous one and ends by its size. So two nodes with
/// the same pairs from there on make identical blocks. The receiver builds the next blocks from its
/// own state and sends their checksums with its request. The sender skips identical blocks, and the
/// receiver uses its own. After a different block both continue from the same key, so one changed
/// pair costs one block. The complete file is verified before it replaces anything.
struct LocalSnapshotBlocks: Sendable {
    let id: SnapshotID
    private let source: GroupStateSnapshot
    /// The number of snapshot bytes stored so far. Nil once a received piece has ended in the
    /// middle of a block.
    private var offset: Int? = 0
    /// The last stored key, without the group. Empty before the first pair. Nil before the first
    /// block, which has no pairs.
    private var keyLast: [UInt8]?
    /// The next blocks, built from the local state for the latest pull.
    private var blocks: [[UInt8]] = []
    /// The number of requests since a locally built block last matched the sender's. Each miss
    /// doubles the number of requested blocks.
    private var missCount = 0

    private static let blockCountMax = 64

    /// Resumes after the part of the file that is already stored.
    init(
        _ id: SnapshotID, _ source: GroupStateSnapshot, path: String, in files: any FileSystem
    ) throws(FileError) {
        self.id = id
        self.source = source
        while let start = offset, let body = try SnapshotFile.body(at: start, of: path, in: files) {
            passed(body[...])
        }
    }

    /// The options for requesting the snapshot from offset `start`: which blocks the sender can
    /// leave out.
    mutating func pull(from start: Int, byteCountMax: Int, blockByteCount: Int)
        -> SnapshotPullOptions
    {
        blocks = []
        guard start == offset else { return SnapshotPullOptions() }
        guard let keyLast else { return SnapshotPullOptions(blockCountMax: 1) }
        make(after: keyLast, byteCountMax: byteCountMax, blockByteCount: blockByteCount)
        // Without local blocks to compare, request the rest of the snapshot in full.
        guard !blocks.isEmpty else { return SnapshotPullOptions() }
        var terms = SnapshotPullOptions(blockCountMax: 1 << min(missCount, 6))
        for block in blocks {
            unsafe SHA256.digest(of: block.span.bytes).withBytes {
                terms.sums += [UInt8](copying: $0)
            }
        }
        return terms
    }

    private mutating func make(after key: [UInt8], byteCountMax: Int, blockByteCount: Int) {
        var walk = StateScan(source, after: key)
        var pairs: [UInt8] = []
        do {
            let isAtEnd = try walk.goOn(byteCountMax: byteCountMax) { key, value in
                SnapshotFile.append(key[GroupKeys.groupByteCount...], value, to: &pairs)
                guard pairs.count >= blockByteCount else { return }
                blocks.append(SnapshotFile.block(pairs))
                pairs.removeAll(keepingCapacity: true)
            }
            if isAtEnd, !pairs.isEmpty { blocks.append(SnapshotFile.block(pairs)) }
        } catch {
            // Pairs that can't be read locally are fetched from the sender. The periodic state
            // check reports the damage.
        }
        var byteCount = 0
        blocks = Array(
            blocks.prefix(Self.blockCountMax).prefix {
                byteCount += $0.count
                return byteCount <= byteCountMax
            })
    }

    /// The snapshot's bytes from `start` on, as built from the local state. Nil if they weren't
    /// built for the latest request.
    func bytes(at start: Int, byteCount: Int) -> [UInt8]? {
        guard start == offset else { return nil }
        var bytes: [UInt8] = []
        for block in blocks where bytes.count < byteCount { bytes += block }
        return bytes.count == byteCount ? bytes : nil
    }

    /// Records that these bytes were added to the file. The first `heldByteCount` came from the
    /// receiver's own state.
    mutating func stored(_ bytes: [UInt8], heldByteCount: Int) {
        missCount = heldByteCount > 0 ? 0 : missCount + 1
        blocks = []
        var rest = bytes[...]
        while !rest.isEmpty {
            guard let body = SnapshotFile.takeBlock(from: &rest) else {
                offset = nil
                return
            }
            passed(body)
        }
    }

    private mutating func passed(_ body: ArraySlice<UInt8>) {
        guard let start = offset else { return }
        offset = start + SnapshotFile.blockHeaderByteCount + body.count
        guard keyLast != nil else {
            keyLast = []
            return
        }
        do throws(SnapshotFile.Damaged) {
            try SnapshotFile.forEachPair(of: Array(body)) { key, _ in keyLast = Array(key) }
        } catch {
            // Stop reusing local blocks. The verification of the whole snapshot will find the
            // damage.
            offset = nil
        }
    }
}

/// The options of a snapshot pull request: the blocks that needn't be sent, and how many others are
/// wanted.
package struct SnapshotPullOptions: Sendable {
    /// The checksums of the next blocks as the receiver built them, 32 bytes each.
    var sums: [UInt8] = []
    /// The maximum number of blocks to send. Nil requests as many bytes as fit, regardless of block
    /// boundaries.
    var blockCountMax: Int?
}

extension SnapshotPullOptions {
    /// How many of the leading `bytes` the receiver has, and whether all its checksums matched.
    func held(of bytes: [UInt8]) -> (byteCount: Int, isAll: Bool) {
        var rest = bytes[...]
        var sums = sums[...]
        var byteCount = 0
        while sums.count >= Digest.byteCount, SnapshotFile.takeBlock(from: &rest) != nil {
            let block = bytes[byteCount..<rest.startIndex]
            let sum = unsafe SHA256.digest(of: block.span.bytes)
            guard sum.withBytes({ sums.starts(with: [UInt8](copying: $0)) }) else { break }
            sums = sums.dropFirst(Digest.byteCount)
            byteCount = rest.startIndex
        }
        return (byteCount, sums.isEmpty)
    }

    /// The requested blocks out of `bytes`, or all of `bytes` if no block is complete.
    func wanted(of bytes: [UInt8]) -> [UInt8] {
        guard let blockCountMax else { return bytes }
        var rest = bytes[...]
        var blockCount = 0
        while blockCount < blockCountMax, SnapshotFile.takeBlock(from: &rest) != nil {
            blockCount += 1
        }
        let wanted = bytes[..<rest.startIndex]
        return wanted.isEmpty ? bytes : Array(wanted)
    }
}
