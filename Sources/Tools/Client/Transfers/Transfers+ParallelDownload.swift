internal import APIModel
internal import Chunking
internal import Crypto

// Downloads of large files, with several requests at once.
//
// 1. The parts are appended in order, so a partial file has no holes and can be resumed.
// 2. A part takes its memory after all earlier parts, and frees it once it is written. So files
//    can't wait for each other's memory.
// 3. A chunk from a storage node is checked against its hash, and is fetched from the gateway after
//    any failure. The file's checksum covers the gateway's bytes, or else their hashes do.
extension Transfers {
    /// Consecutive chunks that travel in one request.
    private struct Part: Sendable {
        let offset: Int
        var chunks: [ChunkInfo]
        var byteCount: Int
        let url: SignedURL?
    }

    /// A smaller file, or rest of a file, is downloaded in one request.
    static let parallelByteCountMin = 8 << 20
    /// Chunks from the gateway share a request up to this size.
    private static let partByteCountMax = 4 << 20
    private static let chunkByteCountMax = 16 << 20

    /// Appends as much of the file as its chunk list describes. The caller downloads the rest.
    func downloadInParallel(_ file: RemoteFile, into partial: PartialFile) async throws {
        var request = API.ListFileChunks { ($0.id, $0.version) = (file.id, file.version) }
        request.paging.limit = 1_000
        let resumed = partial.byteCount
        var listed = 0
        var appends: [Task<Void, any Error>] = []
        do {
            while let page = try await chunkPage(request) {
                guard let parts = parts(of: page, of: file, after: &listed) else { break }
                for part in parts where part.offset + part.byteCount > resumed {
                    if appends.count >= pool.connectionCount {
                        try await appends.removeFirst().value
                    }
                    await budget.acquire(part.byteCount)
                    appends.append(append(part, of: file, to: partial, after: appends.last))
                }
                guard let cursor = page.chunks.cursor, !parts.isEmpty else { break }
                request.paging.cursor = cursor
            }
        } catch {
            _ = await appends.last?.result
            throw error
        }
        try await appends.last?.value
    }

    /// Returns nil if the file should be downloaded in one request instead.
    private func chunkPage(_ request: API.ListFileChunks) async throws -> API.FileChunks? {
        try await run { client in
            do {
                let page = try client.call(request)
                guard !page.isDirect else { return page }
                // Each range would count against a link's download limit. And a viewer can't start
                // to read a version that has been replaced, but one request outlasts that.
                guard client.isLoggedIn else { return nil }
                let item = try client.call(API.GetItem { $0.id = request.id })
                return item.permissions?.contains(.write) == true ? page : nil
            } catch  where !APIClient.affectsAllRequests(error) {
                return nil
            }
        }
    }

    /// Groups the chunks of a page, and advances `end`. Returns nil if they don't continue the file.
    private func parts(of page: API.FileChunks, of file: RemoteFile, after end: inout Int)
        -> [Part]?
    {
        var parts: [Part] = []
        for listed in page.chunks.items {
            guard listed.offset == end, (1...Self.chunkByteCountMax).contains(listed.size),
                listed.size <= file.byteCount - end
            else { return nil }
            let chunk = ChunkInfo(hash: listed.hash, byteCount: listed.size)
            let url = page.isDirect ? listed.url.flatMap { SignedURL($0) } : nil
            if url == nil, let last = parts.last, last.url == nil,
                last.byteCount + listed.size <= Self.partByteCountMax
            {
                parts[parts.count - 1].chunks.append(chunk)
                parts[parts.count - 1].byteCount += listed.size
            } else {
                parts.append(Part(offset: end, chunks: [chunk], byteCount: listed.size, url: url))
            }
            end += listed.size
        }
        return parts
    }

    /// The task ends after `previous`, and fails if that one has failed.
    private func append(
        _ part: Part, of file: RemoteFile, to partial: PartialFile,
        after previous: Task<Void, any Error>?
    ) -> Task<Void, any Error> {
        Task {
            defer { budget.release(part.byteCount) }
            let bytes: [UInt8]
            do { bytes = try await run { try self.bytes(of: part, of: file, $0) } } catch {
                try await previous?.value
                throw error
            }
            try await previous?.value
            try await run { _ in
                // An interrupted download may have left the start of this part.
                let known = partial.byteCount - part.offset
                try partial.append(known == 0 ? bytes : Array(bytes[known...]))
                partial.startWriting(from: part.offset)
            }
        }
    }

    private func bytes(of part: Part, of file: RemoteFile, _ client: APIClient) throws -> [UInt8] {
        if let url = part.url, let bytes = client.download(part.chunks[0], from: url, nodes) {
            return bytes
        }
        var bytes: [UInt8] = []
        bytes.reserveCapacity(part.byteCount)
        try client.download(file, from: part.offset, upTo: part.offset + part.byteCount) {
            bytes += $0
        }
        guard file.checksum == nil else { return bytes }
        var rest = bytes[...]
        for chunk in part.chunks {
            guard SHA256.digest(slice: rest.prefix(chunk.byteCount)) == chunk.hash else {
                throw RemoteFile.damaged
            }
            rest = rest.dropFirst(chunk.byteCount)
        }
        return bytes
    }
}
