internal import Assembly
internal import Chunking
internal import Crypto
internal import Files
internal import Identity
internal import Reconcile
internal import Sync
internal import SyncDevices
internal import World

/// The synced folder in a simulated cluster. It calls the file service as the API's handlers do.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class ClusterConnection: SyncServer, @unchecked Sendable {
    private let device: Device
    private let deviceID: UInt64
    private let folder: ItemID
    private let user: Person
    private let office: Office
    private let pageSize: Int
    private var interruptions: [() -> Void] = []

    init(
        from device: Device, id: UInt64, to folder: ItemID, pageSize: Int,
        as user: Person, in office: Office
    ) {
        (self.device, deviceID, self.folder, self.pageSize) = (device, id, folder, pageSize)
        (self.user, self.office) = (user, office)
    }

    var root: SyncID { SyncID(folder.number) }

    func tree(below id: SyncID, page: String?) async throws -> TreePage {
        do {
            return try await send { [self] files, caller in
                let page = try await files.subtree(
                    of: item(id), page: page, limit: pageSize, for: caller)
                return TreePage(
                    items: page.items.map(ServerItem.init), nextPage: page.nextPage,
                    cursor: page.cursor, root: ServerItem(page.root))
            }
        } catch let error as ServerError where error.kind == .folderGone && id != root {
            throw ServerError(.notFound, error.description)
        }
    }

    func changes(since cursor: String, wait: Duration) async throws -> Sync.ChangePage {
        try await send(isInterruptible: wait > .zero) { [self] files, caller in
            let page = try await files.changes(
                below: folder, since: cursor, limit: pageSize, wait: wait, for: caller)
            return Sync.ChangePage(
                items: page.items.map(ServerItem.init), gone: page.gone.map { SyncID($0.number) },
                relist: page.relist.map { SyncID($0.number) }, cursor: page.cursor,
                hasMore: page.hasMore, root: ServerItem(page.root))
        }
    }

    func commit(_ changes: [ServerChange], key: String, cursor: String) async throws
        -> [ChangeOutcome]
    {
        let converted = changes.map { ConditionalChange(action(of: $0), isJoined: $0.isJoined) }
        let outcomes = try await send(key: key) { [folder] files, caller in
            try await files.commit(converted, in: folder, cursor: cursor, for: caller)
                .map(ChangeOutcome.init)
        }
        for (change, outcome) in zip(changes, outcomes) {
            device.note("commits: \(change.text { "#\($0.rawValue)" }) -> \(outcome.text)")
            if case .refused = outcome { office.cluster.count("sync changes refused") }
        }
        return outcomes
    }

    func outcomes(ofCommit key: String, cursor: String) async throws -> [ChangeOutcome]? {
        office.cluster.count("sync commits looked up")
        return try await send(key: key) { [folder] files, caller in
            try await files.closeCommit(in: folder, cursor: cursor, for: caller)?
                .map(ChangeOutcome.init)
        }
    }

    func fetch(_ ranges: [VersionRange]) async throws -> [Result<[UInt8], ServerError>] {
        let ranges = ranges.map {
            FileRange(
                file: item($0.id), version: $0.version,
                range: UInt64($0.range.lowerBound)..<UInt64($0.range.upperBound))
        }
        return try await send { files, caller in
            try await files.fetch(ranges, for: caller).results
                .map { $0.mapError { ServerError(from: $0) } }
        }
    }

    func chunks(of id: SyncID, version: UInt64) async throws -> [ChunkInfo] {
        try await send { [self] files, caller in
            var (chunks, page) = ([ChunkInfo](), PageRequest(limit: pageSize))
            repeat {
                let found = try await files.chunks(
                    of: item(id), version: version, page, for: caller
                ).chunks
                chunks += found.elements.map { ChunkInfo(hash: $0.hash, byteCount: $0.byteCount) }
                page.cursor = found.cursor
            } while page.cursor != nil
            return chunks
        }
    }

    func versions(of id: SyncID) async throws -> [ServerVersion] {
        try await send { [self] files, caller in
            var (versions, page) = ([FileVersion](), PageRequest())
            repeat {
                let found = try await files.versions(of: item(id), page, for: caller)
                versions += found.elements
                page.cursor = found.cursor
            } while page.cursor != nil
            return versions.map {
                ServerVersion(
                    number: $0.number,
                    content: SyncItem.Content(digest: $0.digest, byteCount: Int($0.byteCount)),
                    saved: $0.saved,
                    device: SyncDevice(id: "\($0.device?.id ?? 0)", name: $0.device?.name ?? ""))
            }
        }
    }

    func deletedFiles() async throws -> [Sync.DeletedFile] {
        defer { device.noteCopiesAsLookalikes() }
        return try await send { [self] files, caller in
            var (found, cursor) = ([] as [Sync.DeletedFile], nil as String?)
            repeat {
                let page = try await files.deletedFiles(
                    below: folder, PageRequest(limit: pageSize, cursor: cursor), for: caller)
                found += page.elements.map {
                    .init(byteCount: Int($0.byteCount), fingerprints: $0.fingerprints)
                }
                cursor = page.cursor
            } while cursor != nil
            return found
        }
    }

    func beginUpload(of chunks: [ChunkInfo], replacing id: SyncID?) async throws
        -> PendingUpload
    {
        try await send { [self] files, caller in
            let size = files.settings.uploads.chunkCountPerPage
            func page(_ index: Int) -> DeclaredChunks {
                let page = chunks.dropFirst(index * size).prefix(size)
                return DeclaredChunks(page.map(\.hash), byteCounts: page.map(\.byteCount))
            }
            let upload = try await files.beginUpload(
                forCommitIn: folder, replacing: id.map(item),
                byteCount: chunks.reduce(0) { $0 + $1.byteCount }, digest: Digest(ofChunks: chunks),
                chunks: page(0), for: caller)
            var hashes = upload.missing
            for index in (0..<(chunks.count + size - 1) / size).dropFirst() {
                hashes += try await files.uploads.declare(
                    page(index), page: index, of: upload.id, for: caller
                ).missing
            }
            let missing = hashes.compactMap { hash in chunks.firstIndex { $0.hash == hash } }
            return PendingUpload(id: upload.id.description, missing: missing)
        }
    }

    func uploadChunk(_ bytes: [UInt8], _ chunk: ChunkInfo, at index: Int, of upload: String)
        async throws
    {
        try await send { files, caller in
            _ = try await files.uploads.receive(
                chunk: chunk.hash, of: UploadID(upload)!, from: InMemoryByteSource(bytes),
                for: caller)
        }
    }

    func cancelUpload(_ upload: String) async throws {
        try await send { try await $0.uploads.cancelUpload(UploadID(upload)!, for: $1) }
    }

    func reportSynced(cursor: String) async throws {
        try await send { [deviceID, folder] in
            try await $0.recordSync(of: deviceID, in: folder, at: cursor, for: $1)
        }
    }

    func interruptWaiting() {
        for interrupt in interruptions { interrupt() }
        interruptions = []
    }

    private func send<Answer: Sendable>(
        key: String? = nil, isInterruptible: Bool = false,
        _ request: @escaping @Sendable (Files, Caller) async throws -> Answer
    ) async throws -> Answer {
        do {
            return try await device.send { [self] answer in
                if isInterruptible {
                    interruptions = [{ answer(.failure(ServerError(.unavailable, "interrupted"))) }]
                }
                let answer = MutableBox(answer)
                Task.detached(executorPreference: office.cluster.lane) { [self] in
                    do {
                        let value = try await office.attempt { [self] in
                            var caller = try await $0.admit(user.token ?? "", key: key)
                            caller.device = deviceID
                            return try await request($0.services.files, caller)
                        }
                        answer.value(.success(value))
                    } catch { answer.value(.failure(error)) }
                }
            }
        } catch {
            let error = ServerError(from: error)
            device.note("gets the error \(error.kind): \(error)")
            if error.kind == .resync { office.cluster.count("sync feeds too old") }
            throw error
        }
    }

    private func item(_ id: SyncID) -> ItemID { ItemID(drive: folder.drive, number: id.rawValue) }

    private func action(of change: ServerChange) -> ConditionalChange.Action {
        switch change.action {
        case .create(let target, let content, let restoring):
            .create(state(of: target), source: content.map(source), restoring: restoring.map(item))
        case .update(let id, let revision, let target, let content):
            .update(
                item(id), revision: revision, to: state(of: target), source: content.map(source))
        case .trash(let id, let revision): .trash(item(id), revision: revision)
        }
    }

    private func state(of target: SyncItem) -> ConditionalChange.State {
        ConditionalChange.State(
            kind: target.kind == .folder ? .folder : target.kind == .file ? .file : .symlink,
            parent: item(target.place.parent), name: target.place.name, mode: UInt32(target.mode),
            modified: target.modified)
    }

    private func source(_ content: ContentSource) -> ConditionalChange.Source {
        switch content {
        case .bytes(let bytes, let checksum): .bytes(bytes[...], checksum: checksum)
        case .upload(let upload): .upload(UploadID(upload)!)
        case .version(let id, let number): .version(of: item(id), number)
        }
    }
}

extension ServerItem {
    fileprivate init(_ synced: SyncedItem) {
        let isFolder = synced.kind == .folder
        let item = SyncItem(
            kind: isFolder ? .folder : synced.kind == .file ? .file : .symlink,
            place: SyncItem.Place(parent: SyncID(synced.parent.number), name: synced.name),
            content: synced.digest.map { .init(digest: $0, byteCount: Int(synced.byteCount)) }
                ?? .empty, mode: UInt16(synced.mode & 0o777),
            modified: isFolder ? WallTime(nanosecondsSince1970: 0) : synced.modified)
        self.init(
            id: SyncID(synced.id.number), item: item, revision: synced.revision,
            version: synced.version, isWritable: synced.isWritable, saved: synced.saved,
            driveHides: synced.driveHides)
    }
}

extension ChangeOutcome {
    fileprivate init(_ outcome: CommitOutcome) {
        switch outcome {
        case .success(let item): self = .applied(item.map(ServerItem.init))
        case .failure(let reason): self = .refused(ServerError(from: reason))
        }
    }
}

extension ServerError {
    /// Sorts errors as the real client does.
    fileprivate init(from error: any Error) {
        guard let refusal = ServiceError(error) else {
            self = error as? ServerError ?? ServerError(.unavailable, "\(error)")
            return
        }
        let kind: Kind =
            switch (refusal.kind, refusal.code) {
            case (_, "folder_gone"): .folderGone
            case (_, "rewound"), (_, "cursor_invalid"): .rewound
            case (_, "resync"): .resync
            case (_, "checksum_mismatch"): .unavailable
            case (.forbidden, _): .forbidden
            case (.quotaExceeded, _), (.storageFull, _): .noSpace
            case (.locked, _): .locked
            case (.notFound, _): .notFound
            case (_, "name_taken"), (_, "cycle"), (.preconditionFailed, _): .conflict
            case (.invalid, _), (.tooLarge, _), (.keyReused, _): .invalid
            default: .unavailable
            }
        self.init(kind, refusal.description)
    }
}
