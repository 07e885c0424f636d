package import Crypto

/// One chunk in the chunk list of a file.
package struct ChunkInfo: Hashable, Sendable {
    package var hash: Digest
    package var byteCount: Int

    package init(hash: Digest, byteCount: Int) {
        self.hash = hash
        self.byteCount = byteCount
    }

    /// Joins the indices of consecutive chunks into ranges that fit one upload request each. A range
    /// has at most 8 MiB, and stays within an aligned group of 16 chunks, and so within a page.
    package static func runs(of indices: [Int], _ offsets: [Int]) -> [Range<Int>] {
        var runs: [Range<Int>] = []
        for index in indices {
            if let last = runs.last, last.upperBound == index, !index.isMultiple(of: 16),
                offsets[index + 1] - offsets[last.lowerBound] <= 8 << 20
            {
                runs[runs.count - 1] = last.lowerBound..<index + 1
            } else {
                runs.append(index..<index + 1)
            }
        }
        return runs
    }
}

extension Digest {
    /// The digest of a file's content: the SHA-256 of its bytes if it has at most one chunk, and
    /// otherwise the SHA-256 of its chunks' hashes.
    ///
    /// Files with the same size and digest are equal. The reverse holds only if they were cut at
    /// the same places.
    package init(ofChunks chunks: [ChunkInfo]) {
        if chunks.count == 1 {
            self = chunks[0].hash
            return
        }
        var hasher = SHA256()
        for chunk in chunks { chunk.hash.withBytes { hasher.update($0) } }
        self = hasher.finish()
    }
}

extension [ChunkInfo] {
    /// The offset of each chunk, followed by the total size.
    package var offsets: [Int] { reduce(into: [0]) { $0.append($0[$0.count - 1] + $1.byteCount) } }
}
