internal import Chunking
internal import Crypto
internal import Synchronization

// Delta transfers: only the chunks that the other side lacks are sent or fetched.
//
// 1. A local file is cut like the remote version wherever their bytes match.
// 2. A delta only saves time. Without a chunk list or a readable local file, all bytes travel.
// 3. A download verifies each local chunk again when it copies it.
extension Transfers {
    /// A file up to this size travels whole, which is faster than asking for a chunk list first.
    static let wholeByteCountMax = 1 << 20

    /// Returns no chunks if the server refuses the list, for example because the version is gone.
    static func chunks(of remote: RemoteFile, _ client: APIClient) throws -> [ChunkInfo] {
        // Each version of a file in a vault has its own key, so no chunk is used twice.
        guard remote.encrypted == nil else { return [] }
        do {
            let chunks = try client.chunkList(ofFile: remote.id, version: remote.version)
            return chunks.reduce(0) { $0 + $1.byteCount } == remote.byteCount ? chunks : []
        } catch let error as APIClient.Refused where !APIClient.affectsAllRequests(error) {
            return []
        }
    }

    // MARK: Uploads

    /// Cuts a file into chunks. Its checksum comes from the same read, so they always match.
    func cut(_ source: SourceFile, like base: RemoteFile?) async throws
        -> (chunks: [ChunkInfo], checksum: Digest)
    {
        let known = try await run { client in try base.map { try Self.chunks(of: $0, client) } ?? []
        }
        var step = CuttingStep(chunker: Chunker(byteCount: source.byteCount, base: known))
        var chunks: [ChunkInfo] = []
        var hasher = SHA256()
        // Three threads share the work: one cuts the next step, and two hash the previous one.
        repeat {
            let done = step
            async let next = run { _ in try done.next(in: source, hasBase: !known.isEmpty) }
            async let hashed = done.chunks.map {
                $0.known
                    ?? ChunkInfo(hash: SHA256.digest(slice: $0.bytes), byteCount: $0.bytes.count)
            }
            for chunk in done.chunks { hasher.update(slice: chunk.bytes) }
            chunks += await hashed
            step = try await next
        } while !step.chunks.isEmpty
        try await run { _ in try source.verifyUnchanged() }
        return (chunks, hasher.finish())
    }

    /// A few consecutive chunks of a file. Comparing them with a base version also hashes them.
    private struct CuttingStep: Sendable {
        private static let byteCount = 8 << 20

        var chunker: Chunker
        var chunks: [(bytes: ArraySlice<UInt8>, known: ChunkInfo?)] = []

        func next(in source: SourceFile, hasBase: Bool) throws -> CuttingStep {
            var step = CuttingStep(chunker: chunker)
            let read: Chunker.Read = { try source.read($0..<$0 + $1) }
            while step.chunker.offset < chunker.offset + Self.byteCount {
                if hasBase {
                    guard let chunk = try step.chunker.next(read: read) else { break }
                    step.chunks.append((Array(step.chunker.lastBytes)[...], chunk))
                } else {
                    guard let bytes = try step.chunker.nextBytes(read: read) else { break }
                    step.chunks.append((bytes, nil))
                }
            }
            return step
        }
    }

    // MARK: Downloads

    /// Appends to the partial file the chunks that the file at the destination has, and downloads
    /// those between them. The caller downloads the rest.
    func reuseLocalChunks(for file: DownloadPlan.File, in partial: PartialFile, _ client: APIClient)
        throws
    {
        // Each range would count against the download limit of a public link.
        guard client.login.link == nil, file.remote.encrypted == nil, let existing = file.existing,
            min(existing.byteCount, file.remote.byteCount) > Self.wholeByteCountMax,
            let local = try? SourceFile(file.destination)
        else { return }
        let chunks = try Self.chunks(of: file.remote, client)
        guard chunks.count > 1 else { return }
        let offsets = Self.offsets(in: local, cutLike: chunks)
        var end = 0
        for chunk in chunks {
            let start = end
            end += chunk.byteCount
            guard end > partial.byteCount, let offset = offsets[chunk],
                let bytes = try? local.read(offset..<offset + chunk.byteCount),
                SHA256.digest(array: bytes) == chunk.hash
            else { continue }
            try client.download(file.remote, from: partial.byteCount, upTo: start) {
                try partial.append($0)
            }
            // An interrupted download may have left the first part of this chunk.
            let rest =
                partial.byteCount == start ? bytes : Array(bytes[(partial.byteCount - start)...])
            try partial.append(rest)
            pool.progress.received.wrappingAdd(rest.count, ordering: .relaxed)
            pool.progress.reused.wrappingAdd(rest.count, ordering: .relaxed)
        }
    }

    /// Where each chunk of a local file starts, as far as the file can be read.
    private static func offsets(in file: SourceFile, cutLike base: [ChunkInfo]) -> [ChunkInfo: Int]
    {
        var chunker = Chunker(byteCount: file.status.byteCount, base: base)
        var offsets: [ChunkInfo: Int] = [:]
        while let chunk = try? chunker.next(read: { try file.read($0..<$0 + $1) }) {
            offsets[chunk] = chunker.offset - chunk.byteCount
        }
        return offsets
    }
}
