internal import APIModel
internal import Chunking
internal import Synchronization

// Resumable uploads. The chunks are declared page by page, and each page's missing chunks are sent
// before the next page. A later run repeats the same requests, and so finds the same upload.
extension Transfers {
    /// Returns the saved file, or nil for an upload-only link.
    func upload(_ chunks: [ChunkInfo], of source: SourceFile, as fields: API.FileFields)
        async throws -> API.Item?
    {
        let start = API.StartUpload {
            ($0.upload.file, $0.upload.size) = (fields, source.byteCount)
            $0.upload.chunks = ChunkUploader.fields(of: chunks)
            $0.upload.hasMore = chunks.count > ChunkUploader.chunkCountPerPage
        }
        let begun = try await run { try $0.call(start) }
        let uploader = ChunkUploader(
            begun.id, of: chunks, over: self)
        let offsets = chunks.offsets

        /// Runs requests in parallel within the memory budget, and stops at the first failure.
        func send(_ indices: [Int]) async throws {
            try await withThrowingTaskGroup(of: Void.self) { group in
                for (number, run) in ChunkInfo.runs(of: indices, offsets).enumerated() {
                    if number >= pool.connectionCount { try await group.next() }
                    let start = offsets[run.lowerBound]
                    group.addTask {
                        try await self.budget.holding(offsets[run.upperBound] - start) {
                            try Task.checkCancellation()
                            try await uploader.send(Array(chunks[run]), at: run.lowerBound) {
                                let bytes = try source.read(
                                    start + $0.lowerBound..<start + $0.upperBound)
                                try source.verifyUnchanged()
                                return bytes
                            }
                        }
                    }
                }
                try await group.waitForAll()
            }
        }

        do {
            for page in uploader.pages {
                let missing = try await uploader.missingChunks(onPage: page, begun: begun)
                let reused =
                    chunks[(page * ChunkUploader.chunkCountPerPage)...]
                    .prefix(ChunkUploader.chunkCountPerPage).reduce(0) { $0 + $1.byteCount }
                    - missing.reduce(0) { $0 + chunks[$1].byteCount }
                pool.progress.sent.wrappingAdd(reused, ordering: .relaxed)
                pool.progress.reused.wrappingAdd(reused, ordering: .relaxed)
                try await send(missing)
                try await send(uploader.unconfirmedChunks())
            }
            return try await run { client in
                try source.verifyUnchanged()
                return try Self.complete(begun.id, client)
            }
        } catch let error as SourceFile.ChangedWhileReading {
            // Cancel the upload: no later `cairn put` can resume it, so it would only hold quota.
            _ = try? await run { try $0.call(API.CancelUpload { $0.upload = begun.id }) }
            throw error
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

extension Transfers: TransferConnections {
    package func run<Value: Sendable>(
        sending _: Int, _ request: @escaping @Sendable (APIClient, [String]) throws -> Value
    ) async throws -> Value {
        try await run { try request($0, []) }
    }

    package func runDirectly<Value: Sendable>(
        _ request: @escaping @Sendable (APIClient) throws -> Value?
    ) async -> Value? {
        try? await run(request)
    }
}
