internal import Chunks
internal import Coding
internal import Identity
internal import KeyValue

// Receiving a compressed body. A limit on its content bounds the body too, so a small body can't
// take much memory or time.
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
        let (content, lease) = try await expand(
            source, encoding, atMost: total, copyCount: min(2, byteCounts.count), for: caller)
        guard let content, content.byteCount == total else {
            throw Self.badEncoding(encoding, "exactly the declared \(total)")
        }
        guard byteCounts.count > 1 else { return [content] }
        var start = 0
        return byteCounts.map { count in
            let chunk = allocate(ChunkBuffer.capacity(for: count), lease)
            start += content.withBytes { chunk.append($0.extracting(start..<start + count)) }
            return chunk
        }
    }

    /// Reads a compressed body. The content is nil if the body is invalid or expands too far. The
    /// lease covers the body, and `copyCount` times the content.
    func expand(
        _ source: some ByteSource, _ encoding: ContentEncoding, atMost byteCountMax: Int,
        copyCount: Int, for caller: Caller
    ) async throws -> (content: ChunkBuffer?, lease: FairShare.Lease) {
        // Content that doesn't compress gets a little longer.
        func bodyByteCountMax(_ byteCount: Int) -> Int { byteCount + byteCount / 64 + 1_024 }

        let head = try await fillBuffer(
            upTo: min(bodyByteCountMax(byteCountMax), files.settings.uploads.secondBufferByteCount),
            from: source, for: caller.client)
        let stated = head.withBytes {
            Self.hasStandardFormat($0) ? encoding.statedByteCount(in: $0) : nil
        }
        let total = min(byteCountMax, stated ?? .max)
        // Reserving memory for the body and its content together prevents a deadlock.
        let limit = bodyByteCountMax(total)
        let hasMore = head.byteCountFree == 0 && head.byteCount < limit
        let cost = (hasMore ? limit : 0) + total * copyCount
        let lease = try await files.admission.memory.acquire(
            min(cost, files.admission.memory.limits.perClient * 3 / 4), for: caller.client)
        let body = hasMore ? allocate(ChunkBuffer.capacity(for: limit), lease) : head
        if hasMore {
            _ = head.withBytes { body.append($0) }
            try await body.fill { try await source.read(into: $0) }
        }
        let content = allocate(ChunkBuffer.capacity(for: total), lease)
        let turn = try await files.admission.decompressions.acquire(for: caller.client)
        defer { turn.release() }
        // A crafted body is slow, and must not delay the hashing of other uploads.
        let count = try await files.hashing.runUntrusted {
            body.withBytes { bytes -> Int? in
                guard encoding != .zstd || Self.isOrdinaryFrame(bytes, total) else { return nil }
                return content.append(atMost: total) { encoding.decompress(bytes, into: &$0) }
            }
        }
        return (count != nil && body.byteCountFree > 0 ? content : nil, lease)
    }

    static func badEncoding(_ encoding: ContentEncoding, _ size: String) -> ServiceError {
        ServiceError(
            .invalid, "bad_encoding",
            "the body must be one \(encoding) stream of \(size) bytes, in blocks of ordinary size")
    }

    /// libzstd also has decoders for its formats from before 1.0, which no client needs to reach.
    private static func hasStandardFormat(_ body: RawSpan) -> Bool {
        [UInt8](copying: body.extracting(first: 4)) == [0x28, 0xB5, 0x2F, 0xFD]
    }

    /// Whether a zstd frame has the standard format, and no more blocks than a compressor makes for
    /// `contentByteCount`. Each block can cost microseconds, however little it holds.
    private static func isOrdinaryFrame(_ body: RawSpan, _ contentByteCount: Int) -> Bool {
        func number(at offset: Int, byteCount: Int) -> Int? {
            guard offset + byteCount <= body.byteCount else { return nil }
            return [UInt8](copying: body.extracting(offset..<offset + byteCount)).reversed()
                .reduce(0) { $0 << 8 | Int($1) }
        }
        guard hasStandardFormat(body), let flags = number(at: 4, byteCount: 1)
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
