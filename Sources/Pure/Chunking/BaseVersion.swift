internal import Crypto

/// The chunk list of an earlier version of a file, indexed by offset and by hash.
struct BaseVersion: Sendable {
    /// A list with a larger chunk is ignored, because a chunk is held in memory to be hashed.
    private static let chunkByteCountMax = 64 << 20

    let chunks: [ChunkInfo]
    private(set) var offsets: [Int] = []
    private(set) var byteCount = 0
    private(set) var offsetsByHash: [Digest: Int] = [:]

    init(_ chunks: [ChunkInfo]) {
        let isValid = chunks.allSatisfy { (1...Self.chunkByteCountMax).contains($0.byteCount) }
        self.chunks = isValid ? chunks : []
        for chunk in self.chunks {
            offsets.append(byteCount)
            if offsetsByHash[chunk.hash] == nil { offsetsByHash[chunk.hash] = byteCount }
            byteCount += chunk.byteCount
        }
    }

    /// The indices of the chunks that start within `range`.
    func indices(startingIn range: Range<Int>) -> Range<Int> {
        firstIndex(from: range.lowerBound)..<firstIndex(from: range.upperBound)
    }

    private func firstIndex(from offset: Int) -> Int {
        var (low, high) = (0, offsets.count)
        while low < high {
            let middle = (low + high) / 2
            if offsets[middle] < offset { low = middle + 1 } else { high = middle }
        }
        return low
    }
}
