internal import Chunks
internal import Coding
internal import Identity
internal import KeyValue

// Receiving chunks in a compressed body. The declared lengths of the chunks bound both the body and
// what it may expand to, so a small body can't take much memory or time.
extension Uploads {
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
            upTo: min(bodyByteCountMax, files.settings.uploads.secondBufferByteCount), from: source,
            for: caller.client)
        // Reserving memory for the body and its content together prevents a deadlock.
        let hasMore = head.byteCountFree == 0 && head.byteCount < bodyByteCountMax
        let cost = (hasMore ? bodyByteCountMax : 0) + total * min(2, byteCounts.count)
        let lease = try await files.admission.memory.acquire(
            min(cost, files.admission.memory.limits.perClient * 3 / 4), for: caller.client)
        let body = hasMore ? allocate(ChunkBuffer.capacity(for: bodyByteCountMax), lease) : head
        if hasMore {
            _ = head.withBytes { body.append($0) }
            try await body.fill { try await source.read(into: $0) }
        }
        let chunks = byteCounts.map { allocate(ChunkBuffer.capacity(for: $0), lease) }
        let content =
            chunks.count == 1 ? chunks[0] : allocate(ChunkBuffer.capacity(for: total), lease)
        let turn = try await files.admission.decompressions.acquire(for: caller.client)
        defer { turn.release() }
        // A crafted body is slow, and must not delay the hashing of other uploads.
        return try await files.hashing.runUntrusted {
            let count = body.withBytes { bytes -> Int? in
                guard encoding != .zstd || Self.isOrdinaryFrame(bytes, total) else { return nil }
                return content.append(atMost: total) { encoding.decompress(bytes, into: &$0) }
            }
            guard count == total, body.byteCountFree > 0 else {
                throw ServiceError(
                    .invalid, "bad_encoding",
                    "the body must be one \(encoding) stream of exactly the declared \(total) bytes, "
                        + "in blocks of ordinary size"
                )
            }
            var start = 0
            for (chunk, count) in zip(chunks, byteCounts) where chunk !== content {
                start += content.withBytes { chunk.append($0.extracting(start..<start + count)) }
            }
            return chunks
        }
    }

    /// Whether a zstd frame has the standard format, and no more blocks than a compressor makes for
    /// `contentByteCount`. libzstd also has decoders for its formats from before 1.0, which no client
    /// needs to reach. And each block can cost microseconds, however little it holds.
    private static func isOrdinaryFrame(_ body: RawSpan, _ contentByteCount: Int) -> Bool {
        func number(at offset: Int, byteCount: Int) -> Int? {
            guard offset + byteCount <= body.byteCount else { return nil }
            return [UInt8](copying: body.extracting(offset..<offset + byteCount)).reversed()
                .reduce(0) { $0 << 8 | Int($1) }
        }
        guard number(at: 0, byteCount: 4) == 0xFD2F_B528, let flags = number(at: 4, byteCount: 1)
        else { return false }
        // RFC 8878, 3.1.1.1: the window's size, the dictionary's ID, and the content's size.
        let singleSegment = flags >> 5 & 1
        let dictionaryByteCount: Int = [0, 1, 2, 4][flags & 3]
        let sizeByteCount: Int = [singleSegment, 2, 4, 8][flags >> 6]
        var offset = 6 - singleSegment + dictionaryByteCount + sizeByteCount
        for _ in 0..<64 + contentByteCount / 1_024 {
            guard let header = number(at: offset, byteCount: 3) else { return false }
            if header & 1 == 1 { return true }
            let isRepeatedByte = header >> 1 & 3 == 1
            offset += 3 + (isRepeatedByte ? 1 : header >> 3)
        }
        return false
    }
}
