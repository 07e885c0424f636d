internal import Chunking
internal import Crypto
internal import Reconcile
internal import Sync
internal import World

/// The content of one file, and the cache file that holds all or part of it.
///
/// Truncating a file to zero or evicting all of it gives the inode new data with a new number. So
/// a row that was saved earlier never describes a cache file with other content.
///
/// `@unchecked Sendable`: the store's lock protects all mutable properties.
final class FileData: @unchecked Sendable {
    /// The name of the cache file.
    let number: Int64
    var byteCount: Int
    /// Whether the server may lack this content. The cache file of dirty data is complete.
    var isDirty: Bool
    /// The version that clean data equals. Dirty data remembers the version that it replaced.
    var source: FileVersion?
    /// Whether the server won't keep `source`, so that the content must be fetched and kept.
    var needsRescue = false
    /// The inode's change time at the last write.
    var written = WallTime(nanosecondsSince1970: 0)
    /// Writes must wait until this change of the table is durable, which marks the data as dirty.
    var dirtyChange = 0
    var activeWriteCount = 0
    /// Set while a crash would roll writes back.
    var undo: UndoLog?

    /// The parts of clean data that are in the cache file.
    var cached = ByteRanges()
    /// The parts of `cached` that are durable. Only these are saved in the table.
    var durable = ByteRanges()
    /// Changes when cached bytes are evicted or overwritten, which spoils a sync that is under way.
    var generation = 0
    /// The ranges that calls are reading or waiting for, which must not be evicted.
    var pins: [Range<Int>] = []
    var lastUse = Instant(nanoseconds: 0)
    /// The cache file, while the file is open.
    var descriptor: Descriptor?
    var download = Download()

    /// Creates empty dirty data.
    init(number: Int64, replacing source: FileVersion?) {
        (self.number, self.source, byteCount, isDirty) = (number, source, 0, true)
    }

    /// Creates a placeholder.
    init(number: Int64, of source: FileVersion) {
        (self.number, self.source, isDirty) = (number, source, false)
        byteCount = source.content.byteCount
    }

    var all: Range<Int> { 0..<byteCount }
    var isComplete: Bool { isDirty || cached.byteCount == byteCount }
    var isInUse: Bool { !pins.isEmpty || !download.ranges.isEmpty }

    func unpin(_ range: Range<Int>) {
        if let index = pins.firstIndex(of: range) { pins.remove(at: index) }
    }
}

/// A version of a file on the server.
struct FileVersion: Equatable, Sendable {
    var id: SyncID
    var number: UInt64
    var content: SyncItem.Content

    func range(_ range: Range<Int>) -> VersionRange {
        VersionRange(id: id, version: number, range: range, digest: content.digest)
    }
}

extension FileVersion {
    init(_ item: ServerItem) {
        self.init(id: item.id, number: item.version, content: item.item.content)
    }
}

/// The state of the requests for one file's content.
struct Download {
    struct Failure {
        var error: Errno
        var reason: String
        var time: Instant
        /// Whether a retry may succeed soon.
        var isTransient: Bool
        /// Whether the server no longer has the version.
        var isLost = false
    }

    /// The ranges that are being fetched. Two requests never overlap.
    var ranges = ByteRanges()
    var chunks: ChunkMap?
    var isListing = false
    var isProbing = false
    /// Whether a small file has turned out not to be a single chunk with the expected hash.
    var needsChunkList = false
    var lastAnswer = Instant(nanoseconds: 0)
    /// The last failure, unless content has arrived since.
    var failure: Failure?
}

/// The chunks of a version, which match its digest.
struct ChunkMap: Sendable {
    private var chunks: [(range: Range<Int>, hash: Digest)] = []
    /// When the server confirmed that the version has these chunks.
    let confirmed: Instant

    /// Returns nil unless the list describes `content`.
    init?(_ list: [ChunkInfo], of content: SyncItem.Content, confirmed: Instant) {
        var end = 0
        for chunk in list {
            guard 1...SyncLimits.chunkByteCountMax ~= chunk.byteCount else { return nil }
            chunks.append((end..<end + chunk.byteCount, chunk.hash))
            end += chunk.byteCount
        }
        guard end == content.byteCount, Digest(ofChunks: list) == content.digest else { return nil }
        self.confirmed = confirmed
    }

    func chunks(overlapping range: Range<Int>) -> ArraySlice<(range: Range<Int>, hash: Digest)> {
        let first = chunks.partitionPoint { $0.range.upperBound > range.lowerBound }
        return chunks[first..<chunks.partitionPoint { $0.range.lowerBound >= range.upperBound }]
    }
}
