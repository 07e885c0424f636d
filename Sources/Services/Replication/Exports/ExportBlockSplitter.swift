internal import Coding
internal import Crypto
internal import KeyValue
internal import Schema

/// A state cut into blocks of pairs, in the order of their keys.
///
/// Above a minimum size, the hash of a key decides whether a block ends there. So a changed pair
/// changes only its own block, and a new pair moves only the block boundaries next to it. A
/// repeated copy of the state therefore transfers only what has changed.
struct ExportBlockSplitter {
    private let source: GroupStateSnapshot
    /// The minimum size of a block, except for the last one. The maximum is about eight times that.
    private let blockByteCount: Int

    private static let blockCountMax = 256
    private static let bodyByteCountMax = 1 << 20
    /// The limit for the bytes of state that are read for one page of an export, including blocks
    /// that aren't sent.
    private static let readByteCountMax = 8 << 20
    /// On average, one in this many keys ends a block that has reached its minimum size.
    private static let keyCount: UInt32 = 64

    init(_ source: GroupStateSnapshot, blockByteCount: Int) {
        self.source = source
        self.blockByteCount = blockByteCount
    }

    mutating func read(_ page: ExportPage) throws(StoreError) -> ExportedPage {
        let keys = GroupKeys(group: source.group)
        var (blocks, isAtEnd) = ([] as [ExportedBlock], true)
        var (digest, blockDigest) = (StateDigest(), StateDigest())
        let known = Set(
            stride(from: 0, to: page.known.count - page.known.count % Digest.byteCount, by: 32).map
            {
                Array(page.known[$0..<$0 + Digest.byteCount])
            })
        var pairs: [UInt8] = []
        var keyLast: [UInt8] = []
        var bodyByteCount = 0
        var readByteCount = 0
        let from = page.after.isEmpty ? keys.state.lower : keys.key(ofState: page.after[...]) + [0]
        let (most, goal) = (8 * blockByteCount, blockByteCount)
        func end() {
            let sum = unsafe SHA256.digest(of: pairs.span.bytes)
            let isKnown = known.contains(sum.array)
            blocks.append(
                ExportedBlock(
                    sum: FixedBytes(bytes: sum.bytes), byteCount: UInt32(pairs.count),
                    keyLast: keyLast, body: isKnown ? nil : pairs))
            if !isKnown { bodyByteCount += pairs.count }
            readByteCount += pairs.count
            digest.add(blockDigest)
            (pairs, blockDigest) = ([], StateDigest())
        }
        try source.snapshot.scan(KeyRange(from: from, to: keys.state.upper)) { key, value in
            let own = [UInt8](copying: key)[GroupKeys.groupByteCount...]
            keyLast = Array(own)
            SnapshotFile.append(own, [UInt8](copying: value), to: &pairs)
            unsafe blockDigest.add(KeyValueHash(keyLast.span.bytes, value))
            guard pairs.count >= goal else { return true }
            let checksum = unsafe CRC32C.checksum(of: keyLast.span.bytes)
            guard checksum % Self.keyCount == 0 || pairs.count >= most else { return true }
            end()
            isAtEnd =
                bodyByteCount < Self.bodyByteCountMax && readByteCount < Self.readByteCountMax
                && blocks.count < Self.blockCountMax
            return isAtEnd
        }
        if isAtEnd, !pairs.isEmpty { end() }
        return ExportedPage(blocks: blocks, isAtEnd: isAtEnd, digest: digest.bytes)
    }
}
