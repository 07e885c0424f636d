internal import Chunks
package import Coding
package import Crypto
package import Identity
internal import Schema
internal import Storage
internal import World

// Receiving the chunks of a resumable upload.
//
// 1. A chunk may be sent more than once.
// 2. Its space is reserved before it is stored, and it counts as received only after it is stored.
// 3. Chunks that arrive in one request share these two commands, which cost more than a small chunk.
// 4. A request stores the chunks that it holds before it waits for more memory.
extension Uploads {
    private typealias ArrivedChunk = (chunk: ChunkBuffer, place: ChunkPlace)

    /// Stores a chunk of an upload.
    package func receive(
        chunk hash: Digest, of id: UploadID, from source: some ByteSource,
        encoding: ContentEncoding? = nil, for caller: Caller
    ) async throws {
        let question = UploadQuery(upload: id.number, chunk: hash.fixed)
        guard let place = try await resumable(question, in: id.drive, caller).0.found else {
            throw ServiceError(
                .notFound, "no_chunk", "the upload has no chunk \(hash); declare it first")
        }
        if let encoding {
            return try await receive([(hash, place)], of: id, from: source, encoding, caller)
        }
        // One extra byte detects a body that is too long.
        let chunk = try await fillBuffer(
            upTo: Int(place.byteCount) + 1, from: source, for: caller.client)
        try await verify(chunk, hash, at: place)
        try await store([(chunk, place)], of: id, caller)
    }

    /// Stores consecutive chunks of a page, whose bytes follow each other in `source`. After an
    /// error, the first of them may have been received.
    package func receive(
        chunks places: Range<Int>, onPage page: Int, of id: UploadID, from source: some ByteSource,
        encoding: ContentEncoding? = nil, for caller: Caller
    ) async throws {
        let question = UploadQuery(upload: id.number, page: UInt32(clamping: page))
        let found = try await resumable(question, in: id.drive, caller).0
        let declared = ChunkList.decoded(found.chunks ?? [])
        guard places.lowerBound >= 0, places.upperBound <= declared.count else {
            throw ServiceError(
                .notFound, "no_chunk",
                "page \(page) has \(declared.count) chunks; declare them first")
        }
        let expected: [(hash: Digest, place: ChunkPlace)] = places.map { index in
            let (hash, byteCount) = declared[index]
            let place = ChunkPlace(
                page: UInt32(page), place: UInt32(index), byteCount: UInt32(byteCount),
                isMissing: found.missing?.dropFirst(index).first == 1)
            return (hash, place)
        }
        if let encoding {
            return try await receive(expected, of: id, from: source, encoding, caller)
        }
        let lease = try await files.admission.memory.acquire(
            files.settings.uploads.splitBufferByteCount, for: caller.client)
        defer { lease.release() }
        let body = SplitSource(source, bufferByteCount: files.settings.uploads.splitBufferByteCount)
        var held: [ArrivedChunk] = []
        for (index, (hash, place)) in zip(places, expected) {
            // The last part is one byte longer, to detect a body that is too long.
            body.byteCountLeft = Int(place.byteCount) + (index == places.last ? 1 : 0)
            let chunk = try await read(body, after: &held, of: id, caller)
            try await verify(chunk, hash, at: place)
            held.append((chunk, place))
        }
        try await store(held, of: id, caller)
    }

    private func receive(
        _ expected: [(hash: Digest, place: ChunkPlace)], of id: UploadID,
        from source: some ByteSource, _ encoding: ContentEncoding, _ caller: Caller
    ) async throws {
        let chunks = try await expand(
            source, encoding, into: expected.map { Int($0.place.byteCount) }, for: caller)
        for (chunk, (hash, place)) in zip(chunks, expected) {
            try await verify(chunk, hash, at: place)
        }
        try await store(zip(chunks, expected).map { ($0, $1.place) }, of: id, caller)
    }

    /// Reads the current part of the body. Unless memory is at hand, it first stores the chunks
    /// that are held (invariant 4).
    private func read(
        _ body: SplitSource<some ByteSource>, after held: inout [ArrivedChunk], of id: UploadID,
        _ caller: Caller
    ) async throws -> ChunkBuffer {
        let heldByteCount = held.reduce(0) { $0 + $1.chunk.byteCount }
        // The bytes that have arrived must justify a buffer of the full size.
        if heldByteCount < files.settings.uploads.heldByteCountMax,
            body.byteCountLeft <= 16 * heldByteCount,
            let chunk = availableBuffer(body.byteCountLeft, caller.client)
        {
            try await chunk.fill { try await body.read(into: $0) }
            return chunk
        }
        try await store(held, of: id, caller)
        held = []
        return try await fillBuffer(upTo: body.byteCountLeft, from: body, for: caller.client)
    }

    private func verify(_ chunk: ChunkBuffer, _ hash: Digest, at place: ChunkPlace) async throws {
        guard chunk.byteCount == place.byteCount else {
            throw ServiceError(
                .invalid, "checksum_mismatch",
                "the chunk was declared with \(place.byteCount) bytes; send exactly that many")
        }
        await files.computeHash(chunk, Int(place.place), of: nil)
        try check(chunk.id, hash)
    }

    private func store(_ chunks: [ArrivedChunk], of id: UploadID, _ caller: Caller) async throws {
        guard !chunks.isEmpty else { return }
        // The upload may have ended while the bytes arrived. Storing a chunk that isn't missing
        // replaces lost replicas. It needs space too, because it may repeat a chunk that was never
        // sent. The shard reserves no more than the file's size.
        let space = ReserveSpace(
            upload: id.number, byteCount: chunks.reduce(0) { $0 + UInt64($1.place.byteCount) })
        _ = try await files.change(.reserveSpace(space), in: id.drive, caller)
        let deadline = files.clock.now() + files.settings.chunkTime
        var writes: [Task<Void, any Error>] = []
        for (chunk, _) in chunks {
            writes.append(files.storage(of: id.drive).storing(chunk, until: deadline))
        }
        for write in writes { try await write.value }
        let missing = chunks.map(\.place).filter(\.isMissing)
        guard !missing.isEmpty else { return }
        let receipts = missing.map {
            let receipt = ReceiveChunk(upload: id.number, page: $0.page, place: $0.place)
            return DriveOperation(action: .receiveChunk(receipt))
        }
        _ = try await files.change(receipts, in: id.drive, caller)
    }
}

/// Divides a source into parts. It seems to end when `byteCountLeft` bytes have been read.
private final class SplitSource<Source: ByteSource>: ByteSource {
    var byteCountLeft = 0
    private let source: Source
    private let buffer: AlignedBuffer
    private var position = 0
    private var hasEnded = false

    init(_ source: Source, bufferByteCount: Int) {
        self.source = source
        buffer = AlignedBuffer(capacity: bufferByteCount)
    }

    nonisolated(nonsending) func read(into target: AlignedBuffer) async throws {
        while byteCountLeft > 0, target.byteCountFree > 0 {
            if position == buffer.byteCount {
                guard !hasEnded else { return }
                buffer.removeAll()
                position = 0
                try await source.read(into: buffer)
                hasEnded = buffer.byteCountFree > 0
            }
            let end = min(buffer.byteCount, position + byteCountLeft)
            let count = buffer.withBytes { target.append($0.extracting(position..<end)) }
            position += count
            byteCountLeft -= count
        }
    }
}
