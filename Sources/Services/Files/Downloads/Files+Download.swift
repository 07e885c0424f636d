package import Coding
internal import Crypto
internal import Drive
package import Identity
internal import Schema
internal import Storage
package import World

// Downloads.
//
// 1. A download reads its first chunk, and checks that the next ones are stored, before it is
//    counted or sends anything. Neither a sent status nor a link's counted download can be undone.
// 2. Each chunk in memory is charged to the caller's share. A download waits in turn for the chunk
//    that it needs next, and reads ahead only if the share has room.
// 3. A download holds a bounded number of manifest pages, whatever the size of the file.
// 4. A download ends within seconds after its token or its link is revoked.
extension Files {
    /// Starts to download `range`, which must lie within the file. It counts against the download
    /// limit of the caller's link.
    package func download(
        _ content: FileContent, _ range: Range<UInt64>? = nil, for caller: Caller
    ) async throws -> Download {
        let download = try Download(
            content, range ?? 0..<content.byteCount, .download, self, caller)
        try await download.start()
        // Media players request many ranges of a file. So a range that doesn't start at byte 0
        // counts as a download only if the public link has a download limit.
        if download.range.lowerBound == 0 || caller.link?.hasDownloadLimit == true {
            try await countDownload(of: content.id.number, in: content.id.drive, caller)
        }
        download.beginCounting()
        return download
    }

    /// Passes a file of a tree to `receive`, after `startDownload(of:for:)`.
    package func download(
        treeFile content: FileContent, for caller: Caller, _ receive: Download.Receiver
    ) async throws {
        let download = try Download(content, 0..<content.byteCount, .download, self, caller)
        download.beginCounting()
        try await download.read(receive)
    }

    /// Passes the bytes of `range` to `receive`, in order, without counting against a link's
    /// download limit. If `reserve` holds `reserveByteCount(for:)` bytes, the read never waits for
    /// memory. Thumbnails and jobs read like this, so it keeps no chunk in a faster tier.
    package func read(
        _ content: FileContent, _ range: Range<UInt64>, as purpose: ReadPurpose,
        reserve: FairShare.Lease? = nil,
        for caller: Caller, _ receive: Download.Receiver
    ) async throws {
        let download = try Download(content, range, purpose, self, caller)
        download.isUse = false
        try await download.read(hasReserve: reserve != nil, receive)
        withExtendedLifetime(reserve) {}
    }

    /// The memory to reserve for reading the file's largest possible chunk, capped at one client's
    /// memory allowance.
    package func reserveByteCount(for content: FileContent) -> Int {
        let largest = Int(min(content.byteCount, Limits.chunkByteCountMax))
        return min(
            StorageClient.bufferByteCount(forChunkOf: largest), admission.memory.limits.perClient)
    }

    /// Increments the download count of the caller's public link, if any. This write happens even
    /// if the caller's API token is read-only.
    func countDownload(of item: UInt64? = nil, in drive: DriveID, _ caller: Caller) async throws {
        guard caller.link != nil else { return }
        let transaction = DriveTransaction(
            drive: drive.rawValue, actor: caller.actor,
            operations: [DriveOperation(action: .countDownload(CountDownload(item: item)))])
        _ = try await changeOnce(transaction)
    }

    /// The maximum number of chunks in one query to a storage node.
    static let checkedChunkCountMax = 1_024
}

/// The bytes of a range of a file, which can be read once.
package final class Download {
    /// A callback that receives a range of a buffer. It must not change or keep the buffer.
    package typealias Receiver =
        nonisolated(nonsending) (AlignedBuffer, Range<Int>) async throws -> Void

    private struct ChunkRead {
        enum Source {
            case cache(ChunkBytes)
            case storage(PendingChunkRead)
        }

        let source: Source
        /// The memory lease for this chunk. Nil if the reader has reserved the memory in advance.
        let memory: FairShare.Lease?
        let cost: Int

        func bytes() async throws -> ChunkBytes {
            switch source {
            case .cache(let bytes): bytes
            case .storage(let read): try await read.bytes()
            }
        }
    }

    private static let pageByteCount = 40 << 10
    /// How many times a download in progress retries its wait for buffer memory before it fails.
    private static let waitCountMax = 10
    /// A download starts no further read once it has this many bytes or chunks ahead.
    private static let readAheadMax = (byteCount: 4 << 20, chunkCount: 8)

    let range: Range<UInt64>
    private let content: FileContent
    private let files: Files
    private let caller: Caller
    /// The offset of the first byte whose read hasn't been started yet.
    private var position: UInt64
    /// The chunks from `position` to the end of their manifest page.
    private var chunks: ArraySlice<FileChunk> = []
    private var earlyPages: [(page: ManifestAnswer, memory: FairShare.Lease)] = []
    private var reads: [ChunkRead] = []
    private var isCounted = false
    fileprivate var isUse = true
    /// Nil until a second chunk is in sight.
    private var hint: TierHint?

    init(
        _ content: FileContent, _ range: Range<UInt64>, _ purpose: ReadPurpose, _ files: Files,
        _ caller: Caller
    ) throws {
        try files.recordRead(of: content, as: purpose, by: caller)
        self.content = content
        self.range = range
        self.files = files
        self.caller = caller
        position = range.lowerBound
        use(content.firstPage)
    }

    /// The content of a small file that is stored inline. It takes less memory than a connection,
    /// so it doesn't count against the client's memory allowance.
    package var inlineBytes: [UInt8]? {
        content.firstPage.data.map { Array($0[Int(range.lowerBound)..<Int(range.upperBound)]) }
    }

    /// Chunks count only as they are sent, because media players abandon most of their requests.
    fileprivate func beginCounting() {
        isCounted = true
        count(content.firstPage.data == nil ? 0 : range.count)
    }

    private func count(_ byteCount: Int) {
        files.noteDownload(of: content.id, byteCount: byteCount, by: caller)
    }

    /// Passes the bytes to `receive`, in order.
    package func read(_ receive: Receiver) async throws {
        try await read(hasReserve: false, receive)
    }

    /// Takes the place of `read` for a range within one chunk. Returns nil, and leaves the download
    /// unread, if compression saves little or the client has no memory to spare.
    package func compressed(as encoding: ContentEncoding) async throws -> BufferedBody? {
        guard reads.count == 1, position == range.upperBound,
            let lease = memory.tryAcquire(2 * range.count, for: caller.client)
        else { return nil }
        let bytes = try await reads[0].bytes()
        let body = try await files.hashing.run(range.count) {
            bytes.buffer.withBytes { encoding.compress($0.extracting(bytes.range)) }
        }
        guard let body else { return nil }
        count(range.count)
        reads.removeFirst().memory?.release()
        return BufferedBody(bytes: body, lease: lease)
    }

    /// Whether the first chunk suggests that `readCompressed` saves much.
    package func isWorthCompressing() async throws -> Bool {
        guard let bytes = try await reads.first?.bytes() else { return false }
        return bytes.buffer.withBytes {
            ContentEncoding.isWorthCompressing($0.extracting(bytes.range))
        }
    }

    /// Passes the bytes to `receive` as zstd frames. A frame is small, so it isn't charged.
    package func readCompressed(_ receive: ([UInt8]) async throws -> Void) async throws {
        let frameByteCount = 256 << 10
        try await read { buffer, range in
            for start in stride(from: range.lowerBound, to: range.upperBound, by: frameByteCount) {
                let part = start..<min(start + frameByteCount, range.upperBound)
                let frame = try await files.hashing.run(Int(content.id.number % 1_024)) {
                    var compressor = try Compressor(level: 1)
                    return buffer.withBytes { compressor.compress($0.extracting(part)) }
                }
                try await receive(frame)
            }
        }
    }

    fileprivate func read(hasReserve: Bool, _ receive: Receiver) async throws {
        if let bytes = inlineBytes {
            let page = AlignedBuffer.alignment
            let buffer = AlignedBuffer(capacity: (bytes.count / page + 1) * page)
            _ = unsafe buffer.append(bytes.span.bytes)
            return try await receive(buffer, 0..<bytes.count)
        }
        try await finishingReads {
            let isOld = content.version < content.firstPage.info?.entry.version ?? 0
            let item = (content.id.drive, content.id.number, isOld)
            var revocation =
                isCounted ? RevocationCheck(of: caller, reading: item, files.authenticator) : nil
            while true {
                if reads.isEmpty {
                    guard let chunk = try await nextChunk() else { return }
                    startRead(of: chunk, hasReserve ? nil : try await waitForMemory(for: chunk))
                }
                try await revocation?.runIfDue()
                while wantsReadAhead, let chunk = try await nextChunk(),
                    let memory = memory.tryAcquire(Self.cost(of: chunk), for: caller.client)
                {
                    startRead(of: chunk, memory)
                }
                let bytes = try await reads[0].bytes()
                if isCounted { count(bytes.range.count) }
                try await receive(bytes.buffer, bytes.range)
                reads.removeFirst().memory?.release()
            }
        }
    }

    /// Reads the first chunk, and checks that the next ones and `others` are stored (rule 1).
    func start(checking others: [Digest] = []) async throws {
        guard content.firstPage.data == nil, let first = try await nextChunk() else { return }
        let lease = try await memory.acquire(Self.cost(of: first), for: caller.client)
        try await finishingReads {
            startRead(of: first, lease)
            let following = chunks.prefix { $0.offset < range.upperBound }.map(\.hash) + others
            if !following.isEmpty {
                try await files.storage(of: content.id.drive).checkReadable(
                    Array(following.prefix(Files.checkedChunkCountMax)), until: deadline)
            }
            try await fetchEarlyPages(from: chunks.last?.end ?? first.end)
            _ = try await reads[0].bytes()
        }
    }

    // MARK: Chunks

    private var memory: FairShare { files.admission.memory }
    private var deadline: Instant { files.clock.now() + files.settings.chunkTime }

    private var wantsReadAhead: Bool {
        let ahead = reads.dropFirst()
        return ahead.count < Self.readAheadMax.chunkCount
            && ahead.reduce(0) { $0 + $1.cost } < Self.readAheadMax.byteCount
    }

    /// The memory needed to read a chunk. Even for a small range, a storage node reads the whole
    /// chunk if it has no block checksums for it.
    private static func cost(of chunk: FileChunk) -> Int {
        StorageClient.bufferByteCount(forChunkOf: chunk.byteCount)
    }

    private func waitForMemory(for chunk: FileChunk) async throws -> FairShare.Lease {
        for _ in 1..<Self.waitCountMax {
            try Task.checkCancellation()
            if let lease = try? await memory.acquire(Self.cost(of: chunk), for: caller.client) {
                return lease
            }
        }
        return try await memory.acquire(Self.cost(of: chunk), for: caller.client)
    }

    private func startRead(of chunk: FileChunk, _ memory: FairShare.Lease?) {
        let end = min(range.upperBound, chunk.end)
        let part = Int(position - chunk.offset)..<Int(end - chunk.offset)
        position = end
        chunks.removeFirst()
        if hint == nil, end < range.upperBound { hint = TierHint() }
        let source =
            isUse
            ? source(of: part, chunk)
            : LastUse.$isRecorded.withValue(false) { self.source(of: part, chunk) }
        reads.append(ChunkRead(source: source, memory: memory, cost: Self.cost(of: chunk)))
    }

    private func source(of part: Range<Int>, _ chunk: FileChunk) -> ChunkRead.Source {
        let cache = files.storage(of: content.id.drive).cache
        if let bytes = cache.bytes(part, of: chunk.hash) { return .cache(bytes) }
        let fillsCache =
            part.count == chunk.byteCount && content.byteCount <= cache.fileByteCountMax
        return .storage(
            files.storage(of: content.id.drive).reading(
                chunk.hash, part, of: chunk.byteCount, hint: hint, fillsCache: fillsCache,
                until: deadline))
    }

    /// A chunk read can't be interrupted. So after a failure, its buffer counts against the
    /// client's memory allowance until the read ends.
    private func finishingReads(_ body: () async throws -> Void) async throws {
        do { try await body() } catch {
            while !reads.isEmpty {
                _ = try? await reads[0].bytes()
                reads.removeFirst().memory?.release()
            }
            throw error
        }
    }

    // MARK: Manifest pages

    /// Returns the chunk at `position`, or nil at the end of the range. A manifest that ends earlier
    /// is an error, not a shorter file.
    private func nextChunk() async throws -> FileChunk? {
        guard position < range.upperBound else { return nil }
        if chunks.isEmpty {
            use(earlyPages.isEmpty ? try await page(at: position) : earlyPages.removeFirst().page)
        }
        guard let chunk = chunks.first, chunk.offset <= position else {
            throw ServiceError.unexpectedAnswer
        }
        return chunk
    }

    private func use(_ page: ManifestAnswer) {
        chunks = page.fileChunks.drop { $0.end <= position }
    }

    private func page(at offset: UInt64) async throws -> ManifestAnswer {
        try await files.manifestPage(of: content.id, content.version, at: offset, caller)
    }

    private func fetchEarlyPages(from start: UInt64) async throws {
        var offset = start
        while offset < range.upperBound,
            earlyPages.count < files.settings.downloads.earlyPageCountMax - 1,
            let lease = memory.tryAcquire(Self.pageByteCount, for: caller.client)
        {
            let page = try await page(at: offset)
            earlyPages.append((page, lease))
            offset = page.fileChunks.last?.end ?? .max
        }
    }
}
