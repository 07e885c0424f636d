internal import Chunks
internal import Cluster
internal import Crypto
package import Identity
internal import KeyValue
package import Schema
internal import Storage
package import World

/// A stream of the bytes of an upload.
package protocol ByteSource {
    /// Fills the free part of the buffer. Reads fewer bytes only at the end of the stream.
    nonisolated(nonsending) func read(into buffer: AlignedBuffer) async throws
}

/// A source whose bytes are all in memory.
///
/// `@unchecked Sendable`: only one upload reads it.
package final class InMemoryByteSource: ByteSource, @unchecked Sendable {
    private let bytes: [UInt8]
    private var position = 0

    package init(_ bytes: [UInt8]) { self.bytes = bytes }

    nonisolated(nonsending) package func read(into buffer: AlignedBuffer) async throws {
        let bytes = bytes
        let rest = bytes.span.extracting(position...)
        position += unsafe buffer.append(rest.bytes)
    }
}

// Streamed uploads.
//
// 1. Small files are stored inline, in the command that saves them.
// 2. Larger files are split into chunks. Each chunk has enough replicas before a command refers to
//    it.
// 3. The command lists up to eight chunks itself. More chunks are declared page by page in an
//    upload on the shard, which protects them from garbage collection and reserves space.
// 4. Buffers come from the storage client's pool. When the pool is low, chunks are smaller, so that
//    slow senders with half-filled buffers don't block other uploads.
// 5. One command saves the file, and nothing is read before it. So the shard recognises a repeated
//    request before it checks any condition.
extension Files {
    /// The maximum number of chunks that a command lists itself.
    fileprivate static let shortCount = 8
    static let pageCount = 1_024
    private static let pieceByteCountMin = 64 << 10

    /// `amend` runs after the last byte, for protocols that name the target after the content.
    package func upload(
        _ order: UploadRequest, from source: some ByteSource, _ caller: Caller,
        amend: (inout UploadRequest) async throws -> Void = { _ in }
    ) async throws -> DriveResult {
        if caller.isReadOnly { throw ServiceError.readOnly }
        var order = order
        // Use the cluster time, since this machine's clock may be wrong.
        let begun = await groups.timeAgreed()
        let first = try await buffer(for: order.byteCount ?? 0)
        try await first.fill { try await source.read(into: $0) }
        if first.byteCount <= settings.smallByteCountMax, first.byteCountFree > 0 {
            let data = first.withBytes { [UInt8](copying: $0) }
            try await amend(&order)
            let content = try smallContent(data, order)
            order.completeRequest(with: content.checksum)
            return try await save(content, order, caller, checked: nil)
        }
        var chunks = ChunkedUpload(self, order, caller)
        do {
            try await chunks.receive(first, from: source)
            try await amend(&order)
            let checksum = chunks.checksum()
            order.completeRequest(with: checksum.fixed)
            let content = try await chunks.finish(as: order, checksum)
            let result = try await save(content, order, caller, checked: begun)
            // A repeated request leaves its own upload unused.
            if result.upload != chunks.upload { await chunks.cancel() }
            return result
        } catch let error as Schema.Failure {
            throw error  // the shard doesn't answer, so the upload has to expire
        } catch {
            await chunks.cancel()
            // The first attempt may have filled the quota that this one wants to reserve.
            guard error is DriveError,
                let known = try await firstAnswer(to: order.request, in: order.drive, caller)
            else { throw error }
            return known.saved
        }
    }

    func smallContent(_ data: [UInt8], _ order: UploadRequest) throws -> Content {
        let checksum = unsafe SHA256.digest(of: data.span.bytes)
        try check(checksum, order.checksum)
        return Content(checksum: checksum.fixed, source: .small(SmallContent(data: data)))
    }

    func check(_ found: Digest, _ announced: Digest?) throws {
        if let announced, found != announced {
            throw ServiceError(
                .invalid, "checksum_mismatch",
                "the content has SHA-256 \(found), not \(announced) as declared; send it again")
        }
    }

    // MARK: Memory

    /// Takes a buffer from the pool (invariant 4). `byteCount` is the number of remaining bytes, if
    /// it is known.
    fileprivate func buffer(for byteCount: Int) async throws -> ChunkBuffer {
        let end = deadline
        while true {
            let pool = storage.pool
            let hasPlenty = pool.byteCountUsed < pool.byteCountMax / 2
            let wanted = min(max(byteCount, Self.pieceByteCountMin), settings.chunkByteCount)
            for size in hasPlenty ? [wanted, Self.pieceByteCountMin] : [Self.pieceByteCountMin] {
                if let buffer = pool.buffer(capacity: ChunkBuffer.capacity(for: size)) {
                    return ChunkBuffer(in: buffer)
                }
            }
            guard clock.now() < end else { throw ServiceError.noMemory }
            await storage.sleep(.milliseconds(50))
        }
    }

    /// Returns a larger buffer with the same bytes, or nil if no memory is available.
    fileprivate func larger(_ chunk: ChunkBuffer) -> ChunkBuffer? {
        let byteCount = min(4 * chunk.byteCount, settings.chunkByteCount)
        let pool = storage.pool
        guard byteCount > chunk.byteCount,
            let buffer = pool.buffer(
                capacity: ChunkBuffer.capacity(for: byteCount), sparing: pool.byteCountMax / 4)
        else { return nil }
        let larger = ChunkBuffer(in: buffer)
        _ = chunk.withBytes { larger.append($0) }
        return larger
    }

    // MARK: Saving

    func save(
        _ content: Content, _ order: UploadRequest, _ caller: Caller, checked: UInt64?
    ) async throws -> DriveResult {
        var operations = [order.write(content)]
        if order.description != nil || !order.tags.isEmpty {
            let set = SetDetails(
                item: ItemReference(operation: 0), description: order.description, tags: order.tags)
            operations.append(DriveOperation(action: .setDetails(set)))
        }
        operations[operations.count - 1].wantsOutcome = true
        let answer = try await change(
            operations, in: order.drive, caller, request: order.request, checked: checked)
        return answer.saved
    }

    /// Frees an upload's reserved space. If this fails, the upload expires later.
    func cancel(_ upload: UInt64, in drive: DriveID, _ caller: Caller) async {
        _ = try? await change(.cancelUpload(CancelUpload(upload: upload)), in: drive, caller)
    }
}

extension DriveAnswer {
    /// The result of a save, with the outcome after its details were set.
    var saved: DriveResult {
        var result = results.first ?? DriveResult()
        result.outcome = results.last?.outcome
        return result
    }
}

/// The chunks of one upload, on their way to storage nodes.
private struct ChunkedUpload {
    private let files: Files
    private var order: UploadRequest
    private let caller: Caller
    /// The chunks that are stored or in flight, in file order.
    private var chunks: [(id: Digest, byteCount: Int)] = []
    private var tasks: [Task<Void, any Error>] = []
    private let whole = FileHasher()
    private let begun: Instant
    private(set) var upload: UInt64?
    private var pageNext: UInt32 = 0
    private var namedCount = 0
    /// The error with which the shard refused a manifest page. The request may be a retry, so the
    /// remaining bytes are still hashed: the checksum distinguishes a retry from another request.
    private var refusal: DriveError?

    init(_ files: Files, _ order: UploadRequest, _ caller: Caller) {
        self.files = files
        self.order = order
        self.caller = caller
        begun = files.clock.now()
    }

    mutating func receive(_ first: ChunkBuffer, from source: some ByteSource) async throws {
        var chunk = first
        var byteCount = 0
        while true {
            // The buffer is full, or the stream has ended.
            while chunk.byteCountFree == 0, let larger = files.larger(chunk) {
                chunk = larger
                try await chunk.fill { try await source.read(into: $0) }
            }
            let isEnd = chunk.byteCountFree > 0
            if chunk.byteCount > 0 { try await send(chunk, isLast: isEnd) }
            byteCount += chunk.byteCount
            if isEnd { break }
            chunk = try await files.buffer(for: (order.byteCount ?? .max) - byteCount)
            try await chunk.fill { try await source.read(into: $0) }
        }
    }

    private mutating func send(_ chunk: ChunkBuffer, isLast: Bool) async throws {
        // If the file has a single chunk, that chunk's id is the file's checksum, so the bytes are
        // hashed only once.
        await files.hashing.computeHash(
            chunk, chunks.count, of: isLast && chunks.isEmpty ? nil : whole)
        guard refusal == nil else { return }
        chunks.append((chunk.id, chunk.byteCount))
        let deadline = files.clock.now() + files.settings.chunkTime
        tasks.append(await files.storage.storing(chunk, until: deadline))
        if tasks.count >= files.settings.chunkCountAtOnce { try await tasks.removeFirst().value }
        guard chunks.count - namedCount >= Files.pageCount else { return }
        do { try await declarePage() } catch let error as DriveError {
            guard try await files.isUsed(order.request, in: order.drive, caller) else {
                throw error
            }
            refusal = error
        }
    }

    /// Call this once, after the last byte.
    func checksum() -> Digest { chunks.count == 1 ? chunks[0].id : whole.finish() }

    mutating func finish(as amended: UploadRequest, _ checksum: Digest) async throws -> Content {
        if let refusal { throw refusal }
        try files.check(checksum, amended.checksum)
        // An upload belongs to one drive. If the target drive changed, all chunks are declared
        // again.
        if amended.drive != order.drive { await cancel() }
        order = amended
        // The shard refuses a command whose chunks were stored long ago.
        let isSlow = files.clock.now() - begun > .seconds(900)
        guard upload != nil || chunks.count > Files.shortCount || isSlow else {
            for task in tasks { try await task.value }
            let content = ShortContent(chunks: ChunkList.encoded(chunks))
            return Content(checksum: checksum.fixed, source: .inlineChunks(content))
        }
        while namedCount < chunks.count { try await declarePage() }
        for task in tasks { try await task.value }
        try await files.checkStored(chunks)
        return Content(
            checksum: checksum.fixed, source: .upload(UploadReference(number: upload ?? 0)))
    }

    mutating func cancel() async {
        guard let number = upload else { return }
        (upload, pageNext, namedCount) = (nil, 0, 0)
        await files.cancel(number, in: order.drive, caller)
    }

    /// Declares a page of chunks to the shard, which protects them from garbage collection.
    private mutating func declarePage() async throws {
        let page = chunks[namedCount...].prefix(Files.pageCount)
        if upload == nil {
            let begin = BeginUpload(
                byteCount: order.byteCount.map { UInt64($0) },
                item: ItemReference(number: order.target.item))
            upload = try await files.change(.beginUpload(begin), in: order.drive, caller).upload
        }
        let add = AddChunks(upload: upload ?? 0, page: pageNext, chunks: ChunkList.encoded(page))
        _ = try await files.change(.addChunks(add), in: order.drive, caller)
        pageNext += 1
        namedCount += page.count
    }
}

extension Files {
    func checkStored(_ chunks: [(id: Digest, byteCount: Int)]) async throws {
        for start in stride(from: 0, to: chunks.count, by: Self.pageCount) {
            let page = chunks[start..<min(start + Self.pageCount, chunks.count)]
            do throws(StorageError) {
                try await storage.keepStored(Array(page), within: settings.chunkTime)
            } catch {
                guard error.kind == .refused(.malformed) else { throw error }
                throw ServiceError(
                    .invalid, "checksum_mismatch",
                    "a chunk's length differs from the declared length")
            }
        }
    }
}
