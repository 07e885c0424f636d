internal import Crypto
package import Identity
package import Schema
package import Storage
internal import World

/// A version of a file, ready to be read.
package struct FileContent: Sendable {
    package let drive: DriveID
    package let item: UInt64
    package let version: UInt64
    /// The time at which the version was saved.
    let saved: UInt64
    package let byteCount: UInt64
    /// SHA-256 of the bytes, if it is known.
    package let checksum: FixedBytes<32>?
    /// The file's metadata at the time of the query.
    package let info: ItemInfo
    /// The content of a small file, which is stored inline.
    package let data: [UInt8]?
    /// The manifest pages that were already fetched, by page number.
    fileprivate var pages: [UInt32: ManifestAnswer]

    package var tag: FileTag { FileTag(item: item, version: version, saved: saved) }
}

extension Files {
    /// Opens a version of a file for reading, or the current version if `version` is nil.
    package func content(
        of item: UInt64, version: UInt64?, in drive: DriveID, _ caller: Caller
    ) async throws -> FileContent {
        let first = try await page(0, of: item, version, in: drive, caller)
        guard let info = first.info else { throw DriveError(code: .malformed) }
        var pages = [0 as UInt32: first]
        // Viewers lose access to this version with the next save. So all manifest pages are fetched
        // now, up to a limit.
        for number in 1..<max(1, min(first.pageCount, 16)) {
            pages[number] = try await page(number, of: item, first.version, in: drive, caller)
        }
        return FileContent(
            drive: drive, item: item, version: first.version, saved: first.saved ?? 0,
            byteCount: first.byteCount,
            checksum: first.checksum, info: info, data: first.data, pages: pages)
    }

    private func page(
        _ page: UInt32, of item: UInt64, _ version: UInt64?, offset: UInt64? = nil,
        in drive: DriveID, _ caller: Caller
    ) async throws -> ManifestAnswer {
        let question = ManifestQuery(item: item, version: version, page: page, offset: offset)
        guard case .manifest(let answer) = try await query(.manifest(question), in: drive, caller)
        else {
            throw DriveError(code: .malformed)
        }
        return answer
    }

    /// Passes the bytes of `range` to the callback, in order. The next chunk is prefetched
    /// meanwhile.
    package func read(
        _ content: FileContent, _ range: Range<UInt64>, _ caller: Caller,
        _ show: nonisolated(nonsending) (ChunkBytes) async throws -> Void
    ) async throws {
        var pieces = ChunkRanges(content, range)
        var reading: [Task<ChunkBytes, any Error>] = []
        defer { for task in reading { task.cancel() } }
        while true {
            while reading.count < 2 {
                guard let piece = try await next(of: &pieces, content, caller) else { break }
                reading.append(
                    await storage.reading(
                        piece.id, piece.range, until: clock.now() + settings.chunkTime))
            }
            guard !reading.isEmpty else { return }
            try await show(reading.removeFirst().value)
        }
    }

    /// Reads the bytes of `range` that lie in its first chunk, and checks that the next chunks are
    /// stored. So a download can fail before it has sent anything. Nil if the range is empty.
    package func readStart(
        of content: FileContent, _ range: Range<UInt64>, _ caller: Caller
    ) async throws -> ChunkBytes? {
        var pieces = ChunkRanges(content, range)
        guard let first = try await next(of: &pieces, content, caller) else { return nil }
        var following: [Digest] = []
        while following.count < Self.checkedCountMax, let piece = pieces.next() {
            following.append(piece.id)
        }
        return try await read(first, checking: following)
    }

    /// Throws if the first chunk of these files can't be read, or one of the following chunks is
    /// lost.
    package func checkReadable(_ contents: [FileContent]) async throws {
        let ids = contents.flatMap { ChunkList.decoded($0.pages[0]?.chunks ?? []) }.map(\.id)
        guard let first = ids.first else { return }
        let following = Array(ids.dropFirst().prefix(Self.checkedCountMax))
        _ = try await read(ChunkRanges.Piece(id: first, range: 0..<1), checking: following)
    }

    /// The maximum number of chunks in one query to a storage node.
    private static let checkedCountMax = 1_024

    private func read(_ piece: ChunkRanges.Piece, checking others: [Digest]) async throws
        -> ChunkBytes
    {
        let deadline = clock.now() + settings.chunkTime
        let reading = await storage.reading(piece.id, piece.range, until: deadline)
        if !others.isEmpty { try await storage.checkReadable(others, until: deadline) }
        return try await reading.value
    }

    /// Returns nil at the end of the range. A manifest that ends earlier is an error, not a shorter
    /// file.
    private func next(
        of pieces: inout ChunkRanges, _ content: FileContent, _ caller: Caller
    ) async throws -> ChunkRanges.Piece? {
        guard !pieces.isAtEnd else { return nil }
        if let piece = pieces.next() { return piece }
        if pieces.needsPage {
            pieces.page = try await page(
                0, of: content.item, content.version, offset: pieces.position, in: content.drive,
                caller)
        }
        guard let piece = pieces.next() else { throw DriveError(code: .malformed) }
        return piece
    }
}

/// The parts of chunks that make up a range of a file.
private struct ChunkRanges {
    struct Piece {
        let id: Digest
        let range: Range<Int>
    }

    private let content: FileContent
    private let end: UInt64
    private(set) var position: UInt64
    var page: ManifestAnswer? {
        didSet { beginPage() }
    }
    /// The remaining chunks of the manifest page, and their offset in the file.
    private var chunks: ArraySlice<(id: Digest, byteCount: Int)> = []
    private var start: UInt64 = 0

    init(_ content: FileContent, _ range: Range<UInt64>) {
        self.content = content
        position = range.lowerBound
        end = range.upperBound
        page = content.pages.values.filter { $0.start <= position }.max { $0.start < $1.start }
        beginPage()
    }

    private mutating func beginPage() {
        chunks = ChunkList.decoded(page?.chunks ?? [])[...]
        start = page?.start ?? 0
    }

    var isAtEnd: Bool { position >= end }

    /// Whether the page is exhausted before the end of the range.
    var needsPage: Bool {
        mutating get {
            guard position < end, let page else { return false }
            guard chunks.isEmpty else { return false }
            if let known = content.pages[page.page + 1] {
                self.page = known
                return false
            }
            return true
        }
    }

    mutating func next() -> Piece? {
        guard position < end else { return nil }
        while let (id, byteCount) = chunks.popFirst() {
            let begin = start
            start += UInt64(byteCount)
            guard start > position else { continue }
            let from = Int(position - begin)
            let to = Int(min(end - begin, UInt64(byteCount)))
            position = begin + UInt64(to)
            return Piece(id: id, range: from..<to)
        }
        return nil
    }
}
