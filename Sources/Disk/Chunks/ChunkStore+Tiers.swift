package import Crypto
package import Placement

// The operations that tiers and compression need.
extension ChunkStore {
    /// Records a use of the chunks whose last use is at least `granularity` seconds old. A crash
    /// may undo this.
    package func touch(_ ids: [Digest], at time: UInt64, granularity: UInt32) throws(ChunkError) {
        try catchUp()
        let now = UInt32(secondsOf: time)
        var touched: [(id: Digest, entry: ChunkIndex.Entry)] = []
        for id in ids {
            guard var entry = try index.entry(of: id), entry.lastUse < now,
                now - entry.lastUse >= granularity
            else { continue }
            entry.lastUse = now
            touched.append((id, entry))
        }
        try index.update(touched)
    }

    /// Removes the chunks that still have deletion marks with these numbers, and frees their space.
    /// The record of an earlier deletion is freed too, because a read would revive it.
    package func remove(
        _ chunks: [(id: Digest, number: UInt64)], at time: UInt64
    ) throws(ChunkError) {
        try catchUp()
        let ids = try marked(chunks, at: time).map(\.id)
        try purge(ids)
        try remove(ids)
    }

    /// Whether the chunk is stored without a mark, and a crash can't remove it.
    package func isDurable(_ id: Digest, at time: UInt64) throws(ChunkError) -> Bool {
        try catchUp()
        guard failure == nil, !mayHaveStrayRemoval, let entry = try index.entry(of: id) else {
            return false
        }
        return !entry.isCondemned(at: time) && !damaged.contains(id)
    }

    /// Replaces a chunk's record with the smaller one that `ChunkBuffer.compress` has prepared.
    /// A chunk that was removed or marked for deletion since it was read stays as it is.
    package func shrink(_ chunk: ChunkBuffer, at time: UInt64) throws(ChunkError) {
        try catchUp()
        guard chunk.compressed != nil, let entry = try index.entry(of: chunk.id),
            !entry.isCompressed, !entry.isCondemned(at: time)
        else { return }
        chunk.lastUse = entry.lastUse
        try write([chunk], at: time, areReplaced: true)
    }
}

extension ChunkStore.Settings {
    /// The settings for a disk's store of this kind of piece, given those for its replicas.
    package func storing(_ kind: PieceKind) -> Self {
        guard kind != .replica else { return self }
        var settings = self
        settings.kind = kind
        // A disk has a store for each fragment index.
        settings.preallocationByteCount = min(preallocationByteCount, 1 << 20)
        settings.openVolumeCountMax = min(openVolumeCountMax, 4)
        // A full disk must accept fragments, because erasure coding then frees space.
        settings.reservedByteCount /= 2
        return settings
    }
}

extension UInt32 {
    /// Converts nanoseconds since 1970 to the unit of a last use.
    init(secondsOf time: UInt64) { self.init(clamping: time / 1_000_000_000) }
}
