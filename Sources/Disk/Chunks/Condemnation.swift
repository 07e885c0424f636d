package import Crypto

/// Says that a chunk may soon be deleted. Until it ends, the chunk counts as missing and can be read.
package struct Condemnation: Equatable, Sendable {
    /// Never used again. A deletion has to quote it.
    package var number: UInt64
    /// Nanoseconds since 1970. Afterwards it is as if there had been none.
    package var end: UInt64

    package init(number: UInt64, end: UInt64) {
        self.number = number
        self.end = end
    }

    package func isInForce(at time: UInt64) -> Bool { time < end }
}

/// What a disk has of a chunk.
package struct StoredChunk: Equatable, Sendable {
    /// Nil if the chunk isn't stored.
    package var byteCount: Int?
    package var condemnation: Condemnation?
    /// When it was deleted. Its bytes are kept for some days.
    package var deleted: UInt64?
    package var byteCountDeleted: Int?
}

/// How far the reading of all chunks is.
package struct VerificationProgress: Equatable, Sendable {
    /// The last chunk that was read.
    package var last: Digest?
    package var began: UInt64

    package init(last: Digest?, began: UInt64) {
        self.last = last
        self.began = began
    }
}
