internal import APIModel
internal import Chunking
internal import Crypto

// Downloads of large files from the storage nodes, several chunks at once.
//
// 1. The chunks are appended in order, so a partial file has no holes and can be resumed.
// 2. A chunk takes its memory after all earlier chunks, and frees it once it is written. So files
//    can't wait for each other's memory.
// 3. Each chunk is checked against its hash. It comes from the gateway if its node fails in any way.
// 4. Without storage nodes, a file travels in one request. The gateway reads ahead, and parallel
//    ranges would cost both sides more.
extension Transfers {
    /// A smaller file, or rest of a file, is downloaded in one request.
    private static let directByteCountMin = 8 << 20
    private static let chunkByteCountMax = 16 << 20

    /// Appends as much of the file as the storage nodes offer. The caller downloads the rest.
    func downloadDirectly(_ file: RemoteFile, into partial: PartialFile) async throws {
        let resumed = partial.byteCount
        guard file.encrypted == nil, file.byteCount - resumed >= Self.directByteCountMin else {
            return
        }
        var request = API.ListFileChunks { ($0.id, $0.version) = (file.id, file.version) }
        request.paging.limit = 1_000
        var end = 0
        var appends: [Task<Void, any Error>] = []
        do {
            pages: while let page = try await chunkPage(request), page.isDirect {
                for chunk in page.chunks.items {
                    guard chunk.offset == end, (1...Self.chunkByteCountMax).contains(chunk.size),
                        chunk.size <= file.byteCount - end
                    else { break pages }
                    end += chunk.size
                    guard end > resumed else { continue }
                    if appends.count >= pool.connectionCount {
                        try await appends.removeFirst().value
                    }
                    await budget.acquire(chunk.size)
                    appends.append(append(chunk, of: file, to: partial, after: appends.last))
                }
                guard let cursor = page.chunks.cursor, !page.chunks.items.isEmpty else { break }
                request.paging.cursor = cursor
            }
        } catch {
            _ = await appends.last?.result
            throw error
        }
        try await appends.last?.value
    }

    /// Returns nil if the server refuses the list.
    private func chunkPage(_ request: API.ListFileChunks) async throws -> API.FileChunks? {
        try await run { client in
            do { return try client.call(request) } catch  where !APIClient.affectsAllRequests(error)
            {
                return nil
            }
        }
    }

    /// The task ends after `previous`, and fails if that one has failed.
    private func append(
        _ chunk: API.FileChunk, of file: RemoteFile, to partial: PartialFile,
        after previous: Task<Void, any Error>?
    ) -> Task<Void, any Error> {
        Task {
            defer { budget.release(chunk.size) }
            let bytes: [UInt8]
            do { bytes = try await run { try self.bytes(of: chunk, of: file, $0) } } catch {
                try await previous?.value
                throw error
            }
            try await previous?.value
            try await run { _ in
                // An interrupted download may have left the start of this chunk.
                let known = partial.byteCount - chunk.offset
                try partial.append(known == 0 ? bytes : Array(bytes[known...]))
            }
        }
    }

    private func bytes(of chunk: API.FileChunk, of file: RemoteFile, _ client: APIClient) throws
        -> [UInt8]
    {
        let info = ChunkInfo(hash: chunk.hash, byteCount: chunk.size)
        if let url = chunk.url.flatMap({ SignedURL($0) }),
            let bytes = client.download(info, from: url, nodes)
        {
            return bytes
        }
        var bytes: [UInt8] = []
        try client.download(file, from: chunk.offset, upTo: chunk.offset + chunk.size) {
            bytes += $0
        }
        guard SHA256.digest(array: bytes) == chunk.hash else { throw RemoteFile.damaged }
        return bytes
    }
}
