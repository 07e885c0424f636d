package import APIModel
package import Chunking
internal import Crypto
internal import Synchronization

/// The connections that carry the requests of a `ChunkUploader`.
package protocol TransferConnections: Sendable {
    var nodes: DirectNodes { get }
    /// Runs a request to a gateway, with this many bytes of content and the headers to send.
    func run<Value: Sendable>(
        sending byteCount: Int, _ request: @escaping @Sendable (APIClient, [String]) throws -> Value
    ) async throws -> Value
    /// Runs a request to a storage node. Returns nil if it fails in any way.
    func runDirectly<Value: Sendable>(_ request: @escaping @Sendable (APIClient) throws -> Value?)
        async -> Value?
}

extension TransferConnections {
    /// Runs a request to a storage node for each job that isn't nil, in parallel.
    package func runDirectly<Job: Sendable, Value: Sendable>(
        _ jobs: [Job?], _ request: @escaping @Sendable (APIClient, Job) throws -> Value?
    ) async -> [Value?] {
        let tasks = jobs.map {
            $0.map { job in Task { await runDirectly { try request($0, job) } } }
        }
        var values: [Value?] = []
        for task in tasks { values.append(await task?.value) }
        return values
    }
}

/// Sends the chunks of one resumable upload, for `cairn put`, sync and mounts.
///
/// The caller starts the upload with the first page of chunks. For each page it calls
/// `missingChunks`, and passes those to `send`. Before it completes the upload, it sends the
/// `unconfirmedChunks` again.
///
/// Chunks go straight to their storage nodes if the gateway offers that. That only saves time: the
/// gateway gets every chunk that a node doesn't take, and reports the errors.
package final class ChunkUploader: Sendable {
    private struct State {
        var isDirect = false
        /// The signed URLs of one page. They are requested again for another page, or when old.
        var urls: (page: Int, byHash: [Digest: SignedURL], received: ContinuousClock.Instant)?
        /// The pages with chunks that only a storage node has confirmed.
        var unconfirmedPages: Set<Int> = []
    }

    package static let chunkCountPerPage = 1_024
    private static let urlLifetime = Duration.seconds(600)

    package let id: String
    private let chunks: [ChunkInfo]
    private let connections: any TransferConnections
    private let state = Mutex(State())

    package init(
        _ id: String, of chunks: [ChunkInfo], over connections: any TransferConnections
    ) {
        (self.id, self.chunks, self.connections) = (id, chunks, connections)
    }

    /// The numbers of the pages. An empty file has none.
    package var pages: Range<Int> {
        0..<(chunks.count + Self.chunkCountPerPage - 1) / Self.chunkCountPerPage
    }

    /// Whether the gateway has offered storage nodes for any page.
    package var isDirect: Bool { state.withLock { $0.isDirect } }

    package static func fields(of chunks: [ChunkInfo], page: Int = 0) -> API.ChunkFields {
        let page = chunks.dropFirst(page * chunkCountPerPage).prefix(chunkCountPerPage)
        return API.ChunkFields { ($0.hashes, $0.sizes) = (page.map(\.hash), page.map(\.byteCount)) }
    }

    /// Declares a page, or repeats it, and returns the indices of its chunks that the cluster lacks.
    /// The answer that began the upload saves the request for the first page.
    package func missingChunks(onPage page: Int, begun: API.ResumableUpload? = nil) async throws
        -> [Int]
    {
        let request = API.DeclareChunks {
            ($0.upload, $0.page, $0.chunks) = (id, page, Self.fields(of: chunks, page: page))
        }
        let answer =
            if page == 0, let begun { begun } else {
                try await connections.run(sending: 0) { try $0.call(request, headers: $1) }
            }
        state.withLock {
            $0.isDirect = $0.isDirect || answer.isDirect
            $0.urls = (page, answer.directURLs, .now)
        }
        var missing = Set(answer.missing)
        return chunks.indices.dropFirst(page * Self.chunkCountPerPage)
            .prefix(Self.chunkCountPerPage).filter { missing.remove(chunks[$0].hash) != nil }
    }

    /// Sends consecutive chunks of one page, of which the first has this index in the file. `read`
    /// gets offsets from the start of that chunk, and runs on a connection's thread.
    package func send(
        _ run: [ChunkInfo], at index: Int, read: @escaping @Sendable (Range<Int>) throws -> [UInt8]
    ) async throws {
        let (page, first) = index.quotientAndRemainder(dividingBy: Self.chunkCountPerPage)
        let offsets = run.offsets
        let urls = await urls(onPage: page)
        if !urls.isEmpty { state.withLock { _ = $0.unconfirmedPages.insert(page) } }
        let jobs = run.indices.map { place in
            urls[run[place].hash].flatMap { connections.nodes.accepts($0) ? ($0, place) : nil }
        }
        let areTaken = await connections.runDirectly(jobs) { [self] client, job in
            let (url, place) = job
            let bytes = try read(offsets[place]..<offsets[place + 1])
            return client.upload(bytes, to: url, connections.nodes)
        }
        for places in run.indices.split(whereSeparator: { areTaken[$0] == true }) {
            let range = offsets[places.startIndex]..<offsets[places.endIndex]
            let request = API.UploadChunks {
                ($0.upload, $0.page) = (id, page)
                ($0.first, $0.count) = (first + places.startIndex, places.count)
            }
            _ = try await connections.run(sending: range.count) { client, headers in
                try client.call(request, body: .bytes(read(range)), headers: headers)
            }
        }
    }

    /// The indices of the chunks that a storage node has taken, but not stored. Only the gateway can
    /// tell that. If there are any, all chunks go through the gateway for some minutes.
    package func unconfirmedChunks() async throws -> [Int] {
        var indices: [Int] = []
        for page in state.withLock({ exchange(&$0.unconfirmedPages, with: []) }).sorted() {
            indices += try await missingChunks(onPage: page)
        }
        if !indices.isEmpty { connections.nodes.pause() }
        return indices
    }

    private func urls(onPage page: Int) async -> [Digest: SignedURL] {
        func known() -> [Digest: SignedURL]? {
            state.withLock { $0.urls }.flatMap {
                $0.page == page && .now < $0.received + Self.urlLifetime ? $0.byHash : nil
            }
        }
        guard isDirect, !connections.nodes.isPaused else { return [:] }
        if known() == nil { _ = try? await missingChunks(onPage: page) }
        return known() ?? [:]
    }
}
