internal import APIModel
internal import Coding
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
    static let chunkCountPerPage = 1_024
    /// Consecutive chunks share a request up to this size.
    private static let requestByteCountMax = 8 << 20

    /// Returns the saved file, or nil for an upload-only link.
    func upload(_ file: ChunkedFile) async throws -> API.Item? {
        let start = API.StartUpload {
            ($0.upload.file, $0.upload.size) = (file.fields, file.source.byteCount)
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
                var answer = first == 0 ? begun : try await run { try $0.call(page) }
                countReused(among: chunks, missing: answer.missing)
                let sentCount = try await sendDirectly(answer.directURLs, chunks, of: file.source)
                if sentCount > 0 {
                    // Only the gateway can tell what the storage nodes have really stored.
                    let expectedCount = answer.missing.count - sentCount
                    answer = try await run { try $0.call(page) }
                    if answer.missing.count > expectedCount { nodes.pause() }
                }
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

    static func fields(of chunks: ArraySlice<ChunkedFile.Chunk>) -> API.ChunkFields {
        var fields = API.ChunkFields()
        (fields.hashes, fields.sizes) = (chunks.map(\.hash), chunks.map(\.range.count))
        return fields
    }

    private func countReused(among chunks: ArraySlice<ChunkedFile.Chunk>, missing: [Digest]) {
        var missing = Set(missing)
        for chunk in chunks where missing.remove(chunk.hash) == nil {
            pool.progress.sent.wrappingAdd(chunk.range.count, ordering: .relaxed)
            pool.progress.reused.wrappingAdd(chunk.range.count, ordering: .relaxed)
        }
    }

    /// Sends the chunks that have a URL to their storage nodes. Returns how many those have taken.
    private func sendDirectly(
        _ urls: [Digest: SignedURL], _ chunks: ArraySlice<ChunkedFile.Chunk>, of source: SourceFile
    ) async throws -> Int {
        var urls = urls
        let jobs = chunks.compactMap { chunk in
            urls.removeValue(forKey: chunk.hash).map { (url: $0, range: chunk.range) }
        }
        let sentCount = Atomic(0)
        try await send(jobs, byteCount: \.range.count) { job, client in
            guard self.nodes.accepts(job.url) else { return }
            let bytes = try source.read(job.range)
            try source.verifyUnchanged()
            let (body, headers) = self.encoded(bytes)
            guard client.upload(body, headers: headers, to: job.url, self.nodes) else { return }
            self.pool.progress.sent.wrappingAdd(bytes.count - body.count, ordering: .relaxed)
            sentCount.add(1, ordering: .relaxed)
        }
        return sentCount.load(ordering: .relaxed)
    }

    /// Runs requests in parallel within the memory budget, and stops at the first failure.
    private func send<Job: Sendable>(
        _ jobs: [Job], byteCount: (Job) -> Int,
        _ request: @escaping @Sendable (Job, APIClient) throws -> Void
    ) async throws {
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (index, job) in jobs.enumerated() {
                if index >= pool.connectionCount { try await group.next() }
                let byteCount = byteCount(job)
                group.addTask {
                    try await self.budget.holding(byteCount) {
                        try Task.checkCancellation()
                        try await self.run { try request(job, $0) }
                    }
                }
            }
            try await group.waitForAll()
        }
    }

    /// Sends chunks through the gateway.
    private func send(
        _ missing: Set<Digest>, among chunks: ArraySlice<ChunkedFile.Chunk>, of source: SourceFile,
        for upload: String
    ) async throws {
        var missing = missing
        var runs: [ArraySlice<ChunkedFile.Chunk>] = []
        for (index, chunk) in zip(chunks.indices, chunks) where missing.remove(chunk.hash) != nil {
            if let run = runs.last, run.endIndex == index,
                run.count < API.UploadChunks.countMax,
                chunk.range.upperBound - run[run.startIndex].range.lowerBound
                    <= Self.requestByteCountMax
            {
                runs[runs.count - 1] = chunks[run.startIndex...index]
            } else {
                runs.append(chunks[index...index])
            }
        }
        try await send(runs, byteCount: { $0.reduce(0) { $0 + $1.range.count } }) {
            try self.send($0, of: source, for: upload, $1)
        }
    }

    /// Sends consecutive chunks of one page in one request. Their indices are those in the file.
    private func send(
        _ chunks: ArraySlice<ChunkedFile.Chunk>, of source: SourceFile, for upload: String,
        _ client: APIClient
    ) throws {
        guard let first = chunks.first, let last = chunks.last else { return }
        let bytes = try source.read(first.range.lowerBound..<last.range.upperBound)
        try source.verifyUnchanged()
        guard chunks.count > 1 else {
            let request = API.UploadChunk { ($0.upload, $0.hash) = (upload, first.hash) }
            try send(bytes, with: request, client)
            return
        }
        let request = API.UploadChunks {
            ($0.upload, $0.count) = (upload, chunks.count)
            $0.page = chunks.startIndex / Self.chunkCountPerPage
            $0.first = chunks.startIndex % Self.chunkCountPerPage
        }
        try send(bytes, with: request, client)
    }

    private func send(_ bytes: [UInt8], with request: some APIOperation, _ client: APIClient) throws
    {
        let (body, headers) = encoded(bytes)
        try client.call(request, body: .bytes(body), headers: headers)
        // The progress display counts the file's bytes.
        pool.progress.sent.wrappingAdd(bytes.count - body.count, ordering: .relaxed)
    }

    private func encoded(_ bytes: [UInt8]) -> (body: [UInt8], headers: [String]) {
        guard options.compresses, let body = unsafe ContentEncoding.zstd.compress(bytes.span.bytes)
        else { return (bytes, []) }
        return (body, ["Content-Encoding: zstd"])
    }

    /// Completes an upload. For a very large file this takes several requests, while the server
    /// checks its chunks.
    static func complete(_ upload: String, _ client: APIClient) throws -> API.Item? {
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
