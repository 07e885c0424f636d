internal import Chunks
internal import Coding
internal import Identity
internal import KeyValue
internal import World

// Receiving chunks in a compressed body. The declared lengths of the chunks bound both the body and
// what it may expand to, so a small body can't take much memory or time.
extension Files {
    /// Reads a compressed body, and returns its consecutive chunks without their hashes.
    func expand(
        _ source: some ByteSource, _ encoding: ContentEncoding, into byteCounts: [Int],
        for caller: Caller
    ) async throws -> [ChunkBuffer] {
        let total = byteCounts.reduce(0, +)
        guard total <= ChunkBuffer.byteCountMax else {
            throw ServiceError(
                .tooLarge, "body_too_large",
                "a compressed body holds at most \(ChunkBuffer.byteCountMax) bytes; send fewer chunks"
            )
        }
        // Content that doesn't compress gets a little longer.
        let bodyByteCountMax = total + total / 64 + 1_024
        let head = try await fillBuffer(
            upTo: min(bodyByteCountMax, settings.uploads.secondBufferByteCount), from: source,
            for: caller.client)
        // Reserving memory for the body and its content together prevents a deadlock.
        let hasMore = head.byteCountFree == 0 && head.byteCount < bodyByteCountMax
        let cost = (hasMore ? bodyByteCountMax : 0) + total * min(2, byteCounts.count)
        let lease = try await admission.memory.acquire(
            min(cost, admission.memory.limits.perClient * 3 / 4), for: caller.client)
        let body = hasMore ? allocate(ChunkBuffer.capacity(for: bodyByteCountMax), lease) : head
        if hasMore {
            _ = head.withBytes { body.append($0) }
            try await body.fill { try await source.read(into: $0) }
        }
        let chunks = byteCounts.map { allocate(ChunkBuffer.capacity(for: $0), lease) }
        let content =
            chunks.count == 1 ? chunks[0] : allocate(ChunkBuffer.capacity(for: total), lease)
        // A body of tiny blocks takes seconds, and must not delay the hashing of other uploads.
        return try await hashing.runUntrusted {
            let count = body.withBytes { bytes -> Int? in
                guard encoding != .zstd || Self.isStandardFrame(bytes) else { return nil }
                return content.append(atMost: total) { encoding.decompress(bytes, into: &$0) }
            }
            guard count == total, body.byteCountFree > 0 else {
                throw ServiceError(
                    .invalid, "bad_encoding",
                    "the body must be one \(encoding) stream of exactly the declared \(total) bytes"
                )
            }
            var start = 0
            for (chunk, count) in zip(chunks, byteCounts) where chunk !== content {
                start += content.withBytes { chunk.append($0.extracting(start..<start + count)) }
            }
            return chunks
        }
    }

    /// libzstd also has decoders for its formats from before 1.0, which no client needs to reach.
    private static func isStandardFrame(_ body: RawSpan) -> Bool {
        body.byteCount >= 4 && [UInt8](copying: body.extracting(0..<4)) == [0x28, 0xB5, 0x2F, 0xFD]
    }
}
