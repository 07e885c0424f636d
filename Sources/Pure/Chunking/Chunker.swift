internal import Crypto

/// Cuts a file into content-defined chunks (FastCDC) and hashes them, one chunk per call.
///
/// With the chunk list of a base version, the chunker keeps the base's chunks wherever it finds
/// their bytes, however the base was cut. It looks for them in three places: in line with the last
/// chunk that it found, at the same distance from the end of the file, and at its own cuts.
///
/// - `next` reads the file once, in order, and the hashes are those of the bytes that were read.
/// - Empty content has no chunks, and content up to `ChunkSizes.minimum` has one.
/// - Longer content that equals the base gets exactly the base's list.
/// - A new chunk is below the minimum only at the end of the file, so edits don't fragment a file.
package struct Chunker: Sendable {
    /// Returns `count` bytes of the file from `offset`, or fewer at its end.
    package typealias Read = (_ offset: Int, _ count: Int) throws -> [UInt8]

    /// The file ended before the size that the chunker was given.
    package struct FileShrank: Error {}

    /// The chunks so far.
    package private(set) var chunks: [ChunkInfo] = []
    /// The offset of the next chunk.
    package private(set) var offset = 0

    private let byteCount: Int
    private let sizes: ChunkSizes
    private let base: BaseVersion
    /// The sizes of the chunks, if the caller has chosen them.
    private var givenCuts: [Int] = []
    /// How far the last chunk that was found in the base has moved.
    private var shift = 0
    private var window: [UInt8] = []
    private var windowOffset = 0
    private var readsBlocks = false
    /// The hashes of ranges at or after `offset`, so that no range is hashed twice.
    private var hashes: [Range<Int>: Digest] = [:]

    /// Prepares to cut a file of `byteCount` bytes.
    package init(byteCount: Int, base: [ChunkInfo] = [], sizes: ChunkSizes = .standard) {
        self.byteCount = byteCount
        self.sizes = sizes
        self.base = BaseVersion(byteCount > sizes.minimum ? base : [])
    }

    /// Prepares to hash a file at the cuts of another version, whether or not the bytes match.
    /// Returns nil unless the sizes of `chunks` are valid and add up to `byteCount`.
    package init?(byteCount: Int, cutLike chunks: [ChunkInfo]) {
        let version = BaseVersion(chunks)
        guard version.byteCount == byteCount, version.chunks.count == chunks.count else {
            return nil
        }
        self.init(byteCount: byteCount)
        givenCuts = chunks.map(\.byteCount)
    }

    /// The chunks of content that is in memory.
    package static func chunks(
        of bytes: [UInt8], base: [ChunkInfo] = [], sizes: ChunkSizes = .standard
    ) -> [ChunkInfo] {
        var chunker = Chunker(byteCount: bytes.count, base: base, sizes: sizes)
        chunker.window = bytes
        while (try? chunker.next { _, _ in [] }) != nil {}
        return chunker.chunks
    }

    /// The bytes of the chunk that `next` has just returned.
    package var lastBytes: ArraySlice<UInt8> {
        let end = offset - windowOffset
        return window[(end - (chunks.last?.byteCount ?? 0))..<end]
    }

    /// Returns the next chunk, or nil after the last.
    ///
    /// - Throws: The errors of `read`, and `FileShrank`.
    package mutating func next(read: Read) throws -> ChunkInfo? {
        guard offset < byteCount else { return nil }
        let end = try nextCut(read)
        let chunk = ChunkInfo(hash: try hash(offset..<end, read), byteCount: end - offset)
        if try !startsBaseChunk(offset, shift: shift, read),
            let baseOffset = base.offsetsByHash[chunk.hash]
        {
            shift = offset - baseOffset
        }
        chunks.append(chunk)
        offset = end
        hashes = hashes.filter { $0.key.lowerBound >= end }
        return chunk
    }

    /// Returns the bytes of the next chunk, so that the caller can hash them on another thread.
    /// This replaces `next` for a file without a base, and adds nothing to `chunks`.
    ///
    /// It copies no bytes. Instead it reads large blocks, each from the start of a chunk, so the
    /// end of a block is read twice.
    package mutating func nextBytes(read: Read) throws -> ArraySlice<UInt8>? {
        guard offset < byteCount else { return nil }
        readsBlocks = true
        let end = try contentDefinedCut(read)
        try fillWindow(upTo: end, read)
        defer { offset = end }
        return window[offset - windowOffset..<end - windowOffset]
    }

    private mutating func nextCut(_ read: Read) throws -> Int {
        guard givenCuts.isEmpty else { return offset + givenCuts[chunks.count] }
        let shifts = [shift, byteCount - base.byteCount]
        for shift in shifts where try startsBaseChunk(offset, shift: shift, read) {
            self.shift = shift
            let index = base.indices(startingIn: offset - shift..<offset - shift + 1).lowerBound
            return offset + base.chunks[index].byteCount
        }
        let cut = try contentDefinedCut(read)
        // A base chunk that starts just after the cut would be too close for the following cut.
        let range = offset + sizes.minimum..<cut + sizes.minimum
        var earliest: Int?
        for shift in shifts {
            let indices = base.indices(
                startingIn: range.lowerBound - shift..<range.upperBound - shift)
            for index in indices where try matches(index, shift: shift, read) {
                earliest = min(earliest ?? .max, base.offsets[index] + shift)
                break
            }
        }
        guard let earliest else { return cut }
        return earliest - offset <= sizes.maximum ? earliest : earliest - sizes.minimum
    }

    private mutating func startsBaseChunk(_ start: Int, shift: Int, _ read: Read) throws -> Bool {
        guard let index = base.indices(startingIn: start - shift..<start - shift + 1).first else {
            return false
        }
        return try matches(index, shift: shift, read)
    }

    /// Whether the file has the base's chunk `index`, moved by `shift` bytes.
    private mutating func matches(_ index: Int, shift: Int, _ read: Read) throws -> Bool {
        let chunk = base.chunks[index]
        let start = base.offsets[index] + shift
        let end = start + chunk.byteCount
        // Keeping a short last chunk would leave one more behind after each append.
        let isShortTail = index == base.chunks.count - 1 && chunk.byteCount < sizes.minimum
        guard isShortTail ? end == byteCount : end <= byteCount else { return false }
        return try hash(start..<end, read) == chunk.hash
    }

    /// Cuts are four times as likely after the first stretch as in it, which keeps sizes close to
    /// the average. FastCDC calls this normalized chunking.
    private mutating func contentDefinedCut(_ read: Read) throws -> Int {
        let limit = min(byteCount, offset + sizes.maximum)
        let stretchEnd = offset + (sizes.minimum + sizes.average) / 2
        var start = offset + sizes.minimum
        while start < limit {
            let isEarly = start < stretchEnd
            let end = min(limit, isEarly ? stretchEnd : start + sizes.minimum)
            try fillWindow(upTo: end, read)
            let cut = GearHash.firstCut(
                in: window, range: start - windowOffset..<end - windowOffset,
                chunkStart: offset - windowOffset,
                spacing: isEarly ? sizes.average * 2 : sizes.average / 2)
            if let cut { return windowOffset + cut }
            start = end
        }
        return limit
    }

    private mutating func hash(_ range: Range<Int>, _ read: Read) throws -> Digest {
        if let known = hashes[range] { return known }
        try fillWindow(upTo: range.upperBound, read)
        let inWindow = range.lowerBound - windowOffset..<range.upperBound - windowOffset
        let hash = unsafe SHA256.digest(of: window.span.extracting(inWindow).bytes)
        hashes[range] = hash
        return hash
    }

    private mutating func fillWindow(upTo end: Int, _ read: Read) throws {
        var (start, end) = (windowOffset + window.count, end)
        guard start < end else { return }
        if readsBlocks { (start, end) = (offset, min(byteCount, offset + 2 * sizes.maximum)) }
        let bytes = try read(start, end - start)
        guard bytes.count == end - start else { throw FileShrank() }
        if start == offset {
            window = bytes
        } else {
            window.removeFirst(offset - windowOffset)
            window += bytes
        }
        windowOffset = offset
    }
}
