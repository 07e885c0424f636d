internal import APIModel
internal import Crypto
internal import JSON
internal import Synchronization

/// A large file whose chunks have been hashed.
struct ChunkedFile: Sendable {
    typealias Chunk = (hash: Digest, range: Range<Int>)

    let source: SourceFile
    let fields: API.FileFields
    let chunks: [Chunk]
}

// Resumable uploads. The chunks are declared page by page, and each page's missing chunks are sent
// before the next page. A later run repeats the same requests, and so finds the same upload.
extension Transfers {
    private static let chunkCountPerPage = 1_024

    /// Returns the saved file, or nil for an upload-only link.
    func upload(_ file: ChunkedFile) async throws -> API.Item? {
        let start = API.StartUpload {
            ($0.upload.file, $0.upload.size) = (file.fields, file.source.status.byteCount)
            $0.upload.chunks = Self.fields(of: file.chunks.prefix(Self.chunkCountPerPage))
            $0.upload.hasMore = file.chunks.count > Self.chunkCountPerPage
        }
        let begun = try await run { try $0.call(start) }
        do {
            for first in stride(from: 0, to: file.chunks.count, by: Self.chunkCountPerPage) {
                let chunks = file.chunks[first...].prefix(Self.chunkCountPerPage)
                let page = API.DeclareChunks {
                    ($0.upload, $0.page) = (begun.id, first / Self.chunkCountPerPage)
                    $0.chunks = Self.fields(of: chunks)
                }
                let answer = first == 0 ? begun : try await run { try $0.call(page) }
                try await send(Set(answer.missing), among: chunks, of: file.source, for: begun.id)
            }
            return try await run { client in
                try file.source.verifyUnchanged()
                return try Self.complete(begun.id, client)
            }
        } catch let error as SourceFile.ChangedWhileReading {
            // Cancel the upload: no later `cairn put` can resume it, so it would only hold quota.
            _ = try? await run { try $0.call(API.CancelUpload { $0.upload = begun.id }) }
            throw error
        }
    }

    private static func fields(of chunks: ArraySlice<ChunkedFile.Chunk>) -> API.ChunkFields {
        var fields = API.ChunkFields()
        (fields.hashes, fields.sizes) = (chunks.map(\.hash), chunks.map(\.range.count))
        return fields
    }

    /// Sends chunks in parallel, and stops at the first failure.
    private func send(
        _ missing: Set<Digest>, among chunks: ArraySlice<ChunkedFile.Chunk>, of source: SourceFile,
        for upload: String
    ) async throws {
        var missing = missing
        var wanted: [ChunkedFile.Chunk] = []
        for chunk in chunks {
            if missing.remove(chunk.hash) != nil {
                wanted.append(chunk)
            } else {
                pool.progress.sent.wrappingAdd(chunk.range.count, ordering: .relaxed)
            }
        }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (index, chunk) in wanted.enumerated() {
                if index >= pool.connectionCount { try await group.next() }
                group.addTask {
                    try await self.run { client in
                        let bytes = try source.read(chunk.range)
                        try source.verifyUnchanged()
                        let request = API.UploadChunk {
                            ($0.upload, $0.hash) = (upload, chunk.hash)
                        }
                        try client.call(request, body: .bytes(bytes))
                    }
                }
            }
            try await group.waitForAll()
        }
    }

    /// Completes an upload. For a very large file this takes several requests, while the server
    /// checks its chunks.
    private static func complete(_ upload: String, _ client: APIClient) throws -> API.Item? {
        var request = API.CompleteUpload { $0.upload = upload }
        while true {
            let response = try client.send(request)
            guard response.status == 202 else {
                return try APIClient.output(API.SavedFile.self, of: response).item
            }
            let unfinished = try APIClient.output(API.UploadVerificationCursor.self, of: response)
            request.cursor = unfinished.cursor
        }
    }
}
