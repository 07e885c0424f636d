package import Crypto
internal import Synchronization

/// A deletion mark on a chunk. Until the mark expires, the chunk is reported as missing but can
/// still be read.
package struct DeletionMark: Equatable, Sendable {
    /// The mark's unique number. A request to delete the chunk must state it.
    package var number: UInt64
    /// The expiry, in nanoseconds since 1970. An expired mark has no effect.
    package var end: UInt64

    package init(number: UInt64, end: UInt64) {
        self.number = number
        self.end = end
    }

    /// Stands for damage in `ChunkInventory`, where the chunk then counts as missing without an end.
    static let damaged = DeletionMark(number: 0, end: .max)

    package func isActive(at time: UInt64) -> Bool { time < end }
}

/// Issues the numbers of deletion marks. All stores of a node share an instance, so that no two
/// disks use the same number.
package final class DeletionMarkNumbers: Sendable {
    private let last = Mutex<UInt64>(0)

    package init() {}

    func next(at time: UInt64) -> UInt64 {
        last.withLock { last in
            // Deriving the numbers from the time keeps them increasing across restarts.
            last = max(last + 1, time)
            return last
        }
    }
}

/// A replica or fragment in a node's list.
package struct ListedPiece: Equatable, Sendable {
    package var id: Digest
    package var byteCount: Int
    /// The chunk's last use, in seconds since 1970.
    package var lastUse: UInt32
    package var isCondemned: Bool

    package init(id: Digest, byteCount: Int, lastUse: UInt32, isCondemned: Bool) {
        self.id = id
        self.byteCount = byteCount
        self.lastUse = lastUse
        self.isCondemned = isCondemned
    }
}

/// The state of a chunk on one disk.
package struct StoredChunk: Equatable, Sendable {
    /// Nil if the chunk isn't stored.
    package var byteCount: Int?
    package var condemnation: DeletionMark?
    /// When the chunk was deleted. Its bytes are retained for some days.
    package var deleted: UInt64?
    package var byteCountDeleted: Int?
    package var isDamaged = false

    package static let absent = StoredChunk()
}

/// The progress of the current scrub.
package struct ChunkScrubProgress: Equatable, Sendable {
    /// The last chunk that was read.
    package var last: Digest?
    package var began: UInt64

    package init(last: Digest?, began: UInt64) {
        self.last = last
        self.began = began
    }
}
