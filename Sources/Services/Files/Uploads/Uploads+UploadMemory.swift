internal import Chunks
package import Coding
package import Identity
internal import KeyValue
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

/// A body that counts towards its client's memory for as long as this value lives.
package struct BufferedBody: Sendable {
    package let bytes: [UInt8]
    let lease: (any AnyObject & Sendable)?
}

// The memory of uploads.
//
// 1. Every buffer is charged to its client's share, until the last replica of its chunk is sent.
// 2. A buffer grows as its bytes arrive, so announcing a large chunk takes little memory.
// 3. A request waits for memory only while it holds a small buffer. So the requests of one client
//    can't fill its share and then wait for each other.
extension Uploads {
    /// Reads a whole body that has to be parsed in memory. `byteCount` is its size, if known.
    package func read(
        bodyOf byteCount: Int?, atMost byteCountMax: Int, from source: some ByteSource,
        encoding: ContentEncoding? = nil, for caller: Caller
    ) async throws -> BufferedBody {
        let tooLarge = ServiceError(
            .tooLarge, "body_too_large", "the body has more than \(byteCountMax) bytes; split it")
        guard byteCount ?? 0 <= byteCountMax else { throw tooLarge }
        if let encoding {
            let (content, lease) = try await expand(
                source, encoding, atMost: byteCountMax, copyCount: 1, for: caller)
            guard let content else { throw Self.badEncoding(encoding, "at most \(byteCountMax)") }
            // The caller may wait for more memory while it holds this.
            lease.reduce(to: content.byteCount)
            return BufferedBody(bytes: content.withBytes { [UInt8](copying: $0) }, lease: lease)
        }
        let body = try await fillBuffer(
            upTo: (byteCount ?? byteCountMax) + 1, from: source, for: caller.client)
        guard body.byteCount <= byteCountMax else { throw tooLarge }
        return BufferedBody(bytes: body.withBytes { [UInt8](copying: $0) }, lease: body.lease)
    }

    /// Reads about `byteCountMax` bytes, or fewer at the end of the source. The buffer has free space
    /// only if the source has ended. Without a client, the source's bytes are charged already.
    ///
    /// With `mayStopEarly`, a full buffer is returned if a larger one isn't available at once.
    /// `expected` is the buffer size justified by the bytes that the client has already sent.
    func fillBuffer(
        upTo byteCountMax: Int, expecting expected: Int = 0, mayStopEarly: Bool = false,
        from source: some ByteSource, for client: ClientID?
    ) async throws -> ChunkBuffer {
        let smallest = min(files.settings.uploads.firstBufferByteCount, byteCountMax)
        var chunk: ChunkBuffer
        if expected > smallest, let large = availableBuffer(min(expected, byteCountMax), client) {
            chunk = large
        } else {
            chunk = try await buffer(smallest, client)
        }
        while true {
            try await chunk.fill { try await source.read(into: $0) }
            guard chunk.byteCountFree == 0, chunk.byteCount < byteCountMax else { return chunk }
            let isSmall = chunk.byteCount < files.settings.uploads.secondBufferByteCount
            let size =
                isSmall
                ? min(files.settings.uploads.secondBufferByteCount, byteCountMax) : byteCountMax
            let larger =
                mayStopEarly ? availableBuffer(size, client) : try await buffer(size, client)
            guard let larger else { return chunk }
            _ = chunk.withBytes { larger.append($0) }
            chunk = larger
        }
    }

    private func buffer(_ byteCount: Int, _ client: ClientID?) async throws -> ChunkBuffer {
        let capacity = ChunkBuffer.capacity(for: byteCount)
        guard let client else { return allocate(capacity, nil) }
        return allocate(capacity, try await files.admission.memory.acquire(capacity, for: client))
    }

    func availableBuffer(_ byteCount: Int, _ client: ClientID?) -> ChunkBuffer? {
        let capacity = ChunkBuffer.capacity(for: byteCount)
        guard let client else { return allocate(capacity, nil) }
        return files.admission.memory.tryAcquire(capacity, for: client).map {
            allocate(capacity, $0)
        }
    }

    /// Allocates an upload buffer. The buffer pool only serves to avoid page faults here, so half
    /// of it is left for reads.
    func allocate(_ capacity: Int, _ lease: FairShare.Lease?) -> ChunkBuffer {
        let pool = files.localStorage.pool
        let pooled = pool.buffer(capacity: capacity, sparing: pool.byteCountMax / 2)
        let chunk = ChunkBuffer(in: pooled ?? AlignedBuffer(capacity: capacity))
        chunk.lease = lease
        return chunk
    }
}
