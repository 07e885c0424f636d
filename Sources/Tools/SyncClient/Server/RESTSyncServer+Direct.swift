internal import APIModel
internal import Chunking
internal import Client
internal import Crypto
internal import Reconcile
internal import Sync
internal import Synchronization

/// The signed URLs that a `RESTSyncServer` has for its latest large transfers. Each transfer keeps
/// one page of them, and asks for another when it gets further or they expire.
struct DirectRecords {
    struct Upload {
        let id: String
        let chunks: [ChunkInfo]
        var page: (number: Int, urls: [Digest: SignedURL], received: ContinuousClock.Instant)?
        /// The pages with chunks that only a storage node has confirmed.
        var unconfirmedPages: Set<Int> = []
    }

    struct Download {
        let id: SyncID
        let version: UInt64
        let chunks: [Range<Int>: (chunk: ChunkInfo, url: SignedURL)]
    }

    var uploads: [Upload] = []
    var downloads: [Download] = []
    /// When the gateway last had no storage node to offer for a download.
    var declined: ContinuousClock.Instant?

    static let countMax = 16
    /// After this time, the gateway is asked again.
    static let lifetime = Duration.seconds(600)
}

// Direct transfers of chunks, to and from the storage nodes. They only save time: the gateway moves
// every chunk that they don't, and reports the errors.
extension RESTSyncServer {
    // MARK: Downloads

    /// Returns the bytes of those ranges that are whole chunks, and that a storage node delivers.
    func fetchDirectly(_ ranges: [VersionRange]) async -> [[UInt8]?] {
        // Asking for URLs costs a request, which pays off only within one large file.
        guard let first = ranges.first, ranges.contains(where: { $0.range.lowerBound > 0 }),
            first.range.count >= ChunkSizes.standard.minimum, !connections.nodes.isPaused,
            ranges.allSatisfy({ $0.id == first.id && $0.version == first.version }),
            case let known = await chunkURLs(from: first), !known.isEmpty
        else { return ranges.map { _ in nil } }
        return await connections.runDirectly(ranges.map { known[$0.range] }) { client, found in
            client.download(found.chunk, from: found.url, self.connections.nodes)
        }
    }

    private func chunkURLs(from start: VersionRange) async
        -> [Range<Int>: (chunk: ChunkInfo, url: SignedURL)]
    {
        let (known, declined) = direct.withLock { records in
            let known = records.downloads.last {
                $0.id == start.id && $0.version == start.version
                    && $0.chunks[start.range]?.url.isFresh == true
            }
            return (known, records.declined)
        }
        if let known { return known.chunks }
        if let declined, declined.duration(to: .now) < DirectRecords.lifetime { return [:] }
        let list = API.ListFileChunks {
            ($0.id, $0.version) = (folder.text(start.id), Int(clamping: start.version))
            ($0.offset, $0.paging.limit) = (start.range.lowerBound, 256)
        }
        var chunks: [Range<Int>: (chunk: ChunkInfo, url: SignedURL)] = [:]
        if let page = try? await connections.call(list, .chunkList), page.isDirect {
            for item in page.chunks.items.prefix(256)
            where item.offset < 1 << 50 && item.size <= SyncLimits.chunkByteCountMax {
                chunks[item.offset..<item.offset + item.size] = item.url.flatMap { SignedURL($0) }
                    .map { (ChunkInfo(hash: item.hash, byteCount: item.size), $0) }
            }
        }
        direct.withLock { [chunks] records in
            guard !chunks.isEmpty else { return records.declined = .now }
            records.downloads = records.downloads.suffix(DirectRecords.countMax - 1)
            records.downloads.append(.init(id: start.id, version: start.version, chunks: chunks))
        }
        return chunks
    }

    // MARK: Uploads

    /// Remembers an upload, with the gateway's answer for its first page.
    func recordDirectUpload(_ begun: API.ResumableUpload, of chunks: [ChunkInfo]) {
        let upload = DirectRecords.Upload(
            id: begun.id, chunks: chunks, page: (0, begun.directURLs, .now))
        direct.withLock { records in
            guard !records.uploads.contains(where: { $0.id == upload.id }) else { return }
            records.uploads = records.uploads.suffix(DirectRecords.countMax - 1) + [upload]
        }
    }

    /// Sends consecutive chunks of one page, and tells for each whether a storage node took it.
    func uploadDirectly(_ bytes: [UInt8], _ chunks: [ChunkInfo], at index: Int, of upload: String)
        async -> [Bool]
    {
        let page = index / Self.chunkCountPerPage
        guard !connections.nodes.isPaused,
            case let urls = await uploadURLs(onPage: page, of: upload), !urls.isEmpty
        else { return chunks.map { _ in false } }
        update(upload) { $0.unconfirmedPages.insert(page) }
        var end = 0
        let jobs = chunks.map { chunk in
            end += chunk.byteCount
            return urls[chunk.hash].map { (url: $0, range: end - chunk.byteCount..<end) }
        }
        return await connections.runDirectly(jobs) { client, job in
            client.upload(Array(bytes[job.range]), to: job.url, self.connections.nodes)
        }.map { $0 == true }
    }

    package func unconfirmedChunks(of upload: String) async throws -> [Int] {
        let record = direct.withLock { records in
            records.uploads.firstIndex { $0.id == upload }.map { records.uploads.remove(at: $0) }
        }
        guard let record else { return [] }
        var indices: [Int] = []
        for page in record.unconfirmedPages.sorted() {
            var missing: Set<Digest>
            do { missing = Set(try await declare(page: page, of: record).missing) } catch let error
                as ServerError where error.kind == .notFound
            {
                // Equal files share an upload, which ends with the first one's commit.
                return []
            }
            indices += record.chunks.indices.dropFirst(page * Self.chunkCountPerPage)
                .prefix(Self.chunkCountPerPage)
                .filter { missing.remove(record.chunks[$0].hash) != nil }
        }
        if !indices.isEmpty { connections.nodes.pause() }
        return indices
    }

    private func uploadURLs(onPage page: Int, of upload: String) async -> [Digest: SignedURL] {
        guard let record = direct.withLock({ $0.uploads.first { $0.id == upload } }) else {
            return [:]
        }
        if let known = record.page, known.number == page,
            known.received.duration(to: .now) < DirectRecords.lifetime
        {
            return known.urls
        }
        let urls = (try? await declare(page: page, of: record))?.directURLs ?? [:]
        update(upload) { $0.page = (page, urls, .now) }
        return urls
    }

    /// Repeats a page, which tells the chunks that are still missing.
    private func declare(page: Int, of upload: DirectRecords.Upload) async throws
        -> API.ResumableUpload
    {
        let request = API.DeclareChunks {
            ($0.upload, $0.page) = (upload.id, page)
            $0.chunks = Self.page(of: upload.chunks, at: page * Self.chunkCountPerPage)
        }
        return try await connections.call(request, .write(0))
    }

    private func update(_ upload: String, _ change: (inout DirectRecords.Upload) -> Void) {
        direct.withLock { records in
            guard let index = records.uploads.firstIndex(where: { $0.id == upload }) else { return }
            change(&records.uploads[index])
        }
    }
}
