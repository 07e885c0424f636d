internal import APIModel
package import Chunking
internal import Client
internal import Crypto
internal import JSON
package import Reconcile
package import Sync
internal import Synchronization
internal import World

/// What a `RESTSyncServer` remembers about its uploads.
struct UploadRecords {
    /// The uploads that this process has begun, and has neither committed nor cancelled.
    var running: Set<String> = []
    /// The uploads that the latest commits have used, oldest first.
    var committed: [String] = []
    /// Whether the uploads of the device's earlier runs have been cancelled.
    var areLeftoversCancelled = false
    /// The latest uploads that go to storage nodes, until their chunks are confirmed.
    var direct: [ChunkUploader] = []

    static let countMax = 4_096
}

// Commits, and the uploads that they complete.
extension RESTSyncServer {
    /// The API takes times up to the end of the year 2261.
    private static let nanosecondsMax: Int64 = 9_214_646_400 * 1_000_000_000 - 1

    package func commit(_ changes: [ServerChange], key: String, cursor: String) async throws
        -> [ChangeOutcome]
    {
        guard !changes.isEmpty else { return [] }
        recordUploads(of: changes)
        let answer: [API.CommitOutcome]
        do { answer = try await send(changes, key: key, cursor: cursor) ?? [] } catch let error
            as ServerError where error.kind == .forbidden
        {
            // The token is read-only.
            return changes.map { _ in .refused(error) }
        }
        try ServerError.require(answer.count == changes.count, "a commit has the wrong outcomes")
        let outcomes = try answer.map(outcome)
        var isOutOfSpace = false
        for (change, outcome) in zip(changes, outcomes) {
            switch outcome {
            case .applied(let item):
                try ServerError.require(
                    change.fits(item, in: root), "an outcome is about another item")
                if let id = change.upload { uploads.withLock { _ = $0.running.remove(id) } }
            case .refused(let error): if error.kind == .noSpace { isOutOfSpace = true }
            }
        }
        if isOutOfSpace { _ = try? await cancelLeftoverUploads() }
        return outcomes
    }

    package func outcomes(ofCommit key: String, cursor: String) async throws -> [ChangeOutcome]? {
        try await send([], key: key, cursor: cursor)?.map(outcome)
    }

    private func send(_ changes: [ServerChange], key: String, cursor: String) async throws
        -> [API.CommitOutcome]?
    {
        let byteCount = changes.reduce(0) { $0 + ($1.bytes?.count ?? 0) }
        return try await connections.run(.write(byteCount)) { [self] client, headers in
            let header = API.CommitHeader {
                ($0.folder, $0.cursor) = (folder.text(root), cursor)
                $0.changes = changes.map(describe)
            }
            var body = Array(header.json.text.utf8) + [10]
            body.reserveCapacity(body.count + byteCount)
            for change in changes { body += change.bytes ?? [] }
            return try client.call(
                API.CommitChanges(), body: .bytes(body), headers: headers, key: key
            ).outcomes
        }
    }

    private func describe(_ change: ServerChange) -> API.CommitChange {
        var described = API.CommitChange { $0.isJoined = change.isJoined ? true : nil }
        switch change.action {
        case .create(let item, _, let restoring):
            (described.action, described.id) = (.create, restoring.map(folder.text))
            describe(item, in: &described)
        case .update(let id, let revision, let item, _):
            (described.action, described.id) = (.update, folder.text(id))
            described.revision = Int(clamping: revision)
            describe(item, in: &described)
        case .trash(let id, let revision):
            (described.action, described.id) = (.trash, folder.text(id))
            described.revision = Int(clamping: revision)
        }
        switch change.source {
        case .bytes(let bytes, let checksum):
            described.size = bytes.count
            described.checksum = checksum ?? SyncItem.Content(of: bytes).digest
        case .upload(let id): described.upload = id
        case .version(let id, let version):
            (described.source, described.sourceVersion) = (folder.text(id), Int(clamping: version))
            described.sourceDigest = change.target?.content.digest
        case nil: break
        }
        return described
    }

    private func describe(_ item: SyncItem, in change: inout API.CommitChange) {
        (change.parent, change.name) = (folder.text(item.place.parent), item.place.name)
        change.mode = API.Mode(UInt32(item.mode & 0o777))
        let nanoseconds = min(max(0, item.modified.nanosecondsSince1970), Self.nanosecondsMax)
        change.modified = WallTime(nanosecondsSince1970: nanoseconds)
        change.kind =
            switch item.kind {
            case .file: .file
            case .folder: .folder
            case .symlink: .symlink
            }
    }

    private func outcome(_ outcome: API.CommitOutcome) throws -> ChangeOutcome {
        guard let error = outcome.error else {
            return .applied(try outcome.item.map(folder.converted))
        }
        var reason = ServerError(status: error.status, code: error.code, error.message)
        // The file or the network has changed the bytes. The next attempt hashes the file again.
        if error.code == "checksum_mismatch" { reason.kind = .unavailable }
        // A storage node may have dropped what it was sent, so the next attempt uses the gateway.
        if error.code == "chunks_missing" { connections.nodes.pause() }
        return .refused(reason)
    }

    // MARK: Uploads

    package func beginUpload(of chunks: [ChunkInfo], replacing id: SyncID?) async throws
        -> PendingUpload
    {
        do { return try await declare(chunks, replacing: id) } catch let error as ServerError
            where error.kind == .noSpace
        {
            guard try await cancelLeftoverUploads() else { throw error }
            return try await declare(chunks, replacing: id)
        }
    }

    private func declare(_ chunks: [ChunkInfo], replacing file: SyncID?) async throws
        -> PendingUpload
    {
        let start = API.StartCommitUpload {
            ($0.folder, $0.replacing) = (folder.text(root), file.map(folder.text))
            ($0.size, $0.digest) = (
                chunks.reduce(0) { $0 + $1.byteCount }, Digest(ofChunks: chunks)
            )
            $0.chunks = ChunkUploader.fields(of: chunks)
        }
        let begun = try await connections.call(start, .write(0))
        _ = try folder.id(begun.id)
        uploads.withLock {
            if $0.running.count < UploadRecords.countMax { $0.running.insert(begun.id) }
        }
        let uploader = ChunkUploader(begun.id, of: chunks, over: connections)
        var (missing, seen) = ([] as [Int], Set<Digest>())
        for page in uploader.pages {
            missing += try await uploader.missingChunks(onPage: page, begun: begun)
                .filter { seen.insert(chunks[$0].hash).inserted }
        }
        uploads.withLock {
            guard uploader.isDirect, !$0.direct.contains(where: { $0.id == begun.id }) else {
                return
            }
            $0.direct = $0.direct.suffix(DirectRecords.countMax - 1) + [uploader]
        }
        return PendingUpload(id: begun.id, missing: missing)
    }

    package func uploadChunk(
        _ bytes: [UInt8], _ chunk: ChunkInfo, at index: Int, of upload: String
    ) async throws {
        try await uploadChunks(bytes, [chunk], at: index, of: upload)
    }

    package func uploadChunks(
        _ bytes: [UInt8], _ chunks: [ChunkInfo], at index: Int, of upload: String
    ) async throws {
        // An uploader that has declared no page uses only the gateway.
        let uploader =
            uploads.withLock { $0.direct.first { $0.id == upload } }
            ?? ChunkUploader(upload, of: [], over: connections)
        do {
            try await uploader.send(chunks, at: index) {
                $0.count == bytes.count ? bytes : Array(bytes[$0.clamped(to: bytes.indices)])
            }
        } catch let error as ServerError where error.kind == .notFound {
            // Equal files share an upload. After the first one's commit, the others need no chunks.
            guard uploads.withLock({ $0.committed.contains(upload) }) else { throw error }
        }
    }

    package func unconfirmedChunks(of upload: String) async throws -> [Int] {
        let uploader = uploads.withLock { records in
            records.direct.firstIndex { $0.id == upload }.map { records.direct.remove(at: $0) }
        }
        do { return try await uploader?.unconfirmedChunks() ?? [] } catch let error as ServerError
            where error.kind == .notFound
        {
            // Equal files share an upload, which ends with the first one's commit.
            return []
        }
    }

    package func cancelUpload(_ upload: String) async throws {
        uploads.withLock { _ = $0.running.remove(upload) }
        do {
            _ = try await connections.call(API.CancelUpload { $0.upload = upload }, .write(0))
        } catch let error as ServerError where error.kind == .notFound {}
    }

    private func recordUploads(of changes: [ServerChange]) {
        uploads.withLock { records in
            records.committed += changes.compactMap(\.upload)
            records.committed.removeFirst(max(0, records.committed.count - UploadRecords.countMax))
        }
    }

    /// Frees the quota that killed runs of this device have reserved. Such uploads stay resumable
    /// until the quota is full. Returns false if there is nothing to do.
    private func cancelLeftoverUploads() async throws -> Bool {
        let kept = uploads.withLock { $0.areLeftoversCancelled ? nil : $0.running.sorted() }
        guard let kept, device != nil else { return false }
        let operation = API.CancelCommitUploads { ($0.folder, $0.kept) = (folder.text(root), kept) }
        _ = try await connections.call(operation, .write(0))
        uploads.withLock { $0.areLeftoversCancelled = true }
        return true
    }
}

extension ServerChange {
    fileprivate var source: ContentSource? {
        switch action {
        case .create(_, let source, _), .update(_, _, _, let source): source
        case .trash: nil
        }
    }

    fileprivate var target: SyncItem? {
        switch action {
        case .create(let item, _, _), .update(_, _, let item, _): item
        case .trash: nil
        }
    }

    fileprivate var bytes: [UInt8]? { if case .bytes(let bytes, _) = source { bytes } else { nil } }
    fileprivate var upload: String? { if case .upload(let id) = source { id } else { nil } }

    /// Whether this change can have left this item.
    fileprivate func fits(_ found: ServerItem?, in root: SyncID) -> Bool {
        switch action {
        case .create(let item, _, _): found?.item.place == item.place
        case .update(let id, _, let item, _):
            found?.id == id && (id == root || found?.item.place == item.place)
        case .trash: found == nil
        }
    }
}
