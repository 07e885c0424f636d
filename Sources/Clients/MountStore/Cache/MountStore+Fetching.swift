internal import Descriptors
internal import Chunking
internal import Crypto
internal import Glibc
internal import Reconcile
internal import Sync
internal import World

/// The requests for content that are under way.
struct Fetches {
    /// Reading ahead stops while this many bytes are in flight. Waiting reads aren't limited.
    static let byteCountMax = 24 << 20
    /// A request for a chunk list counts as this many bytes.
    static let listByteCount = 2 << 20

    var byteCount = 0
    /// Whether a read has timed out, and the server hasn't answered since.
    var isOffline = false
    var lastMessage = ""
    /// The small file that a user has last read from the server, or from what was fetched with it.
    var lastSmallRead: (inode: UInt64, time: Instant, streak: Int)?
}

/// A range of a file that is fetched in one piece.
struct Piece: Sendable {
    let inode: Inode
    let data: FileData
    let source: FileVersion
    let range: Range<Int>
    /// The expected hash, if the range is a whole chunk.
    let hash: Digest?
    /// Whether `hash` is only the file's digest, in the hope that the file is a single chunk.
    let isGuess: Bool
}

// Fetching content from the server.
//
// After a cluster is restored from a backup, an id and a version number may mean other content. So
// a version's chunk list is checked against the placeholder's digest, and whole chunks against the
// list. A part of a chunk has no hash, and is fetched only soon after the list was confirmed.
extension MountStore {
    private static let confirmationLifetime = Duration.seconds(30)
    private static let retryDelay = Duration.milliseconds(250)

    /// The window must fit into the cache, and on a small disk.
    var readAheadByteCountMax: Int {
        min(32 << 20, settings.cacheByteCountMax / 4, max(1 << 20, 4 * cache.floorByteCount))
    }

    /// Waits until `range` is cached, or the file has other data. The caller must pin the range.
    /// It also starts to fetch the range `ahead`. It releases the lock while it waits.
    func fetch(_ range: Range<Int>, of inode: Inode, ahead: Range<Int>, _ isAbandoned: () -> Bool)
        throws
    {
        let data = try data(of: inode)
        let start = clock.now()
        var nextCheck = start + Self.retryDelay
        while inode.data === data, !data.isDirty {
            let gap = data.cached.gaps(in: range).first
            let now = clock.now()
            if data.download.failure.map({ now - $0.time >= Self.retryDelay }) ?? true {
                let needed = gap?.prefix(SyncLimits.batchByteCountMax) ?? 0..<0
                send(plan(needed, of: inode, wholeChunks: !ahead.isEmpty, byteCountMax: .max))
                send(plan(ahead, of: inode, wholeChunks: true, byteCountMax: Fetches.byteCountMax))
            }
            guard let gap else { return }
            try checkProgress(of: inode, data, at: gap.lowerBound, since: start)
            if now >= nextCheck {
                if isAbandoned() { throw Errno(EINTR) }
                nextCheck = now + Self.retryDelay
            }
            monitor.wait(atMost: min(Self.retryDelay, settings.timeout / 14))
            guard !isClosed else { throw Errno(ENOTCONN) }
        }
    }

    /// Throws if the download has failed, or if the server has been silent for too long.
    private func checkProgress(
        of inode: Inode, _ data: FileData, at offset: Int, since start: Instant
    ) throws {
        let failure = data.download.failure
        if let failure, !failure.isTransient, failure.time >= start {
            log(failure.reason, about: inode)
            throw failure.error
        }
        let silence = clock.now() - max(start, data.download.lastAnswer)
        let timeout = fetches.isOffline ? settings.timeout / 7 : settings.timeout
        if silence >= timeout {
            fetches.isOffline = true
            let reason = failure?.reason ?? "the server doesn't answer"
            log("its content isn't on this computer, and \(reason)", about: inode)
            throw Errno(EIO)
        }
        if silence >= timeout / 4, failure.map({ $0.time < start }) ?? true {
            probe(data, at: offset)
        }
    }

    private func log(_ reason: String, about inode: Inode) {
        let message = "cannot read \"\(inode.path)\": \(reason)"
        guard message != fetches.lastMessage else { return }
        fetches.lastMessage = message
        monitor.unlocked { settings.log(message) }
    }

    /// Chooses the pieces that `range` lacks, and marks them as being fetched. It stops when
    /// `byteCountMax` bytes are in flight. The caller must `send` them.
    func plan(_ range: Range<Int>, of inode: Inode, wholeChunks: Bool, byteCountMax: Int) -> [Piece]
    {
        guard let data = inode.data, !data.isDirty, let source = data.source else { return [] }
        let gaps = data.cached.gaps(in: range.clamped(to: data.all))
            .flatMap(data.download.ranges.gaps)
        guard !gaps.isEmpty, fetches.byteCount < byteCountMax else { return [] }
        let isGuess =
            data.byteCount <= SyncLimits.smallByteCountMax
            && !data.download.needsChunkList
        guard let map = chunkMap(of: data, isGuess: isGuess, mustBeRecent: !wholeChunks) else {
            requestChunkList(of: data, source)
            return []
        }
        var pieces: [Piece] = []
        for gap in gaps {
            for chunk in map.chunks(overlapping: gap) {
                guard fetches.byteCount < byteCountMax else { return pieces }
                let range = wholeChunks || isGuess ? chunk.range : gap.clamped(to: chunk.range)
                guard !data.download.ranges.overlaps(range) else { continue }
                data.download.ranges.insert(range)
                fetches.byteCount += range.count
                pieces.append(
                    Piece(
                        inode: inode, data: data, source: source, range: range,
                        hash: range == chunk.range ? chunk.hash : nil, isGuess: isGuess))
            }
        }
        return pieces
    }

    /// Sends the pieces in as few requests as the server's limits allow.
    func send(_ pieces: [Piece]) {
        var rest = pieces[...]
        while let first = rest.popFirst() {
            var (batch, byteCount) = ([first], first.range.count)
            while let next = rest.first, batch.count < SyncLimits.batchCountMax,
                byteCount + next.range.count <= SyncLimits.batchByteCountMax
            {
                batch.append(rest.removeFirst())
                byteCount += next.range.count
            }
            Task.detached { [batch] in await self.download(batch) }
        }
    }

    private func chunkMap(of data: FileData, isGuess: Bool, mustBeRecent: Bool) -> ChunkMap? {
        if isGuess, let content = data.source?.content {
            let chunk = ChunkInfo(hash: content.digest, byteCount: content.byteCount)
            return ChunkMap([chunk], of: content, confirmed: clock.now())
        }
        guard let map = data.download.chunks,
            !mustBeRecent || clock.now() - map.confirmed < Self.confirmationLifetime
        else { return nil }
        return map
    }

    private func requestChunkList(of data: FileData, _ source: FileVersion) {
        guard !data.download.isListing else { return }
        data.download.isListing = true
        fetches.byteCount += Fetches.listByteCount
        Task.detached { [self] in
            let result: Result<ChunkMap, any Error>
            do {
                let list = try await server.chunks(of: source.id, version: source.number)
                let map = ChunkMap(list, of: source.content, confirmed: clock.now())
                result = map.map { .success($0) } ?? .failure(OtherContent())
            } catch {
                result = .failure(error)
            }
            finishRequest {
                data.download.isListing = false
                fetches.byteCount -= Fetches.listByteCount
                guard data.source == source else { return }
                switch result {
                case .success(let map):
                    data.download.chunks = map
                    noteAnswer(for: data)
                case .failure(let error): noteFailure(error, for: data)
                }
            }
        }
    }

    /// Asks for a single byte, to tell a slow connection from a server that doesn't answer.
    private func probe(_ data: FileData, at offset: Int) {
        guard !data.download.isProbing, let source = data.source else { return }
        data.download.isProbing = true
        Task.detached { [self] in
            let results = try? await server.fetch([source.range(offset..<offset + 1)])
            finishRequest {
                data.download.isProbing = false
                if case .success = results?.first { noteAnswer(for: data) }
            }
        }
    }

    private func download(_ pieces: [Piece]) async {
        var errors: [(any Error)?]
        do {
            errors = zip(pieces, try await contents(of: pieces)).map { piece, content in
                do { try store(content.get(), piece) } catch { return error }
                return nil
            }
        } catch {
            errors = pieces.map { _ in error }
        }
        finishRequest {
            for (piece, error) in zip(pieces, errors) { finish(piece, error: error) }
            // Waiting reads needn't wait for the evictions.
            monitor.wakeAll()
            try? evictIfOverLimit()
        }
    }

    private func contents(of pieces: [Piece]) async throws -> [Result<[UInt8], ServerError>] {
        let limit = SyncLimits.batchByteCountMax
        guard let large = pieces.first, large.range.count > limit else {
            let results = try await server.fetch(pieces.map { $0.source.range($0.range) })
            guard results.count == pieces.count else { throw OtherContent() }
            return results
        }
        // A chunk may be larger than a request. Then it is alone in its batch.
        var bytes: [UInt8] = []
        for start in stride(from: large.range.lowerBound, to: large.range.upperBound, by: limit) {
            let range = (start..<start + limit).clamped(to: large.range)
            bytes += try await server.fetch([large.source.range(range)]).first?.get() ?? []
        }
        return [.success(bytes)]
    }

    /// Verifies a piece and writes it to its cache file. This runs without the lock.
    private func store(_ bytes: [UInt8], _ piece: Piece) throws {
        guard bytes.count == piece.range.count,
            piece.hash == nil || piece.hash == SyncItem.Content(of: bytes).digest
        else { throw OtherContent() }
        let write = {
            try self.cache.checkSpace(for: bytes.count)
            try self.cache.open(piece.data.number, creating: true)
                .write(bytes, at: piece.range.lowerBound)
        }
        do {
            try write()
        } catch let error as Errno where error.code == ENOSPC {
            try locked { try retryingAfterEviction { try monitor.unlocked(write) } }
        }
    }

    private func finish(_ piece: Piece, error: (any Error)?) {
        let data = piece.data
        data.download.ranges.remove(piece.range)
        fetches.byteCount -= piece.range.count
        // The write may have recreated a cache file that was already deleted.
        guard piece.inode.data === data else { return usage.garbage.append(data.number) }
        if error is OtherContent, piece.isGuess {
            data.download.needsChunkList = true
        } else if let error {
            if data.source == piece.source { noteFailure(error, for: data) }
        } else {
            data.cached.insert(piece.range)
            data.download.failure = nil
            data.lastUse = clock.now()
            noteAnswer(for: data)
            usage.unrecorded[piece.inode.number] = piece.inode
        }
        applyKeepMode(piece.inode)
    }

    private func finishRequest(_ body: () -> Void) {
        try? locked {
            body()
            prefetch()
            monitor.wakeAll()
        }
    }

    private func noteAnswer(for data: FileData) {
        data.download.lastAnswer = clock.now()
        (fetches.isOffline, fetches.lastMessage) = (false, "")
    }

    func noteFailure(_ error: any Error, for data: FileData) {
        let kind = (error as? ServerError)?.kind
        let isBlocked = kind == .infected || kind == .scanPending
        data.download.chunks = nil
        data.download.failure = Download.Failure(
            error: Errno(isBlocked ? EACCES : Errno(error).code == ENOSPC ? ENOSPC : EIO),
            reason: kind == .unavailable ? "the server is unavailable (\(error))" : "\(error)",
            time: clock.now(), isTransient: kind == .unavailable, isLost: kind == .notFound)
    }
}

private struct OtherContent: Error, CustomStringConvertible {
    let description = "the server sent content that doesn't match the file's checksum"
}
