internal import APIModel
internal import Chunking
internal import Client
internal import Reconcile
internal import Sync
internal import Synchronization

/// The signed URLs that a `RESTSyncServer` has for its latest large downloads. Each download keeps
/// one page of them, and asks for another when it gets further or they expire.
struct DirectRecords {

    struct Download {
        let id: SyncID
        let version: UInt64
        let chunks: [Range<Int>: (chunk: ChunkInfo, url: SignedURL)]
    }

    var downloads: [Download] = []
    /// When the gateway last had no storage node to offer for a download.
    var declined: ContinuousClock.Instant?

    static let countMax = 16
    /// After this time, the gateway is asked again.
    static let lifetime = Duration.seconds(600)
}

// Direct downloads of chunks from the storage nodes. They only save time: the gateway moves
// every chunk that they don't, and reports the errors.
extension RESTSyncServer {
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
}
