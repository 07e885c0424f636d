internal import Chunking
internal import Crypto
internal import Reconcile

/// What a remote operation or a conflict needs next.
enum NextStep {
    case commit(CommitRequest)
    case local(SyncOperation)
    /// A job has started, or the trees have changed. A later plan has the item again.
    case planAgain
}

extension SyncEngine {
    func prepare(_ operation: SyncOperation) async throws -> NextStep {
        guard operation.action != .resolve else { return try await resolve(operation) }
        if let reason = refusal(of: operation) { return try setAside(operation, because: reason) }
        if operation.action == .deleteRemote || operation.action == .moveRemote {
            try checkStillVacated(operation.id)
        }
        guard !startRescue(before: operation), let change = try change(for: operation) else {
            return .planAgain
        }
        return .commit(CommitRequest(operation: operation, changes: [ServerChange(change)]))
    }

    /// Returns nil while the content is being uploaded.
    func change(for operation: SyncOperation) throws -> ServerChange.Action? {
        let revision = operation.remote?.revision ?? 0
        guard operation.action != .deleteRemote else {
            return .trash(operation.id, revision: revision)
        }
        var source: ContentSource?
        if operation.changesContent {
            source = try contentSource(for: operation)
            guard source != nil else { return nil }
        }
        return operation.action == .createRemote
            ? .create(operation.target, source: source, restoring: operation.restoring)
            : .update(operation.id, revision: revision, to: operation.target, source: source)
    }

    /// Fails if a new item has the old name, as when an editor is in the middle of a save.
    private func checkStillVacated(_ id: SyncID) throws {
        guard let synced = trees[id].synced, path(of: synced.place.parent) != nil,
            trees[id].local == nil || synced.kind != .folder,
            FolderPath.isValid(name: synced.place.name.utf8)
        else { return }
        let parent = try verifiedPath(ofFolder: synced.place.parent)
        let name = scanner.missing.entries[id]?.last?.rawName ?? Array(synced.place.name.utf8)
        guard let status = try folder.status(of: parent.appending(name)),
            status.kind == synced.kind,
            trees.ids(with: status.identity).isEmpty,
            !isIgnored(synced.place, isFolder: synced.kind == .folder)
        else { return }
        throw ItemFailure.changedLocally
    }

    private func contentSource(for operation: SyncOperation) throws -> ContentSource? {
        let (id, content) = (operation.id, operation.target.content)
        if let source = placeholderSource(of: id), source.id.drive == drive(of: id) {
            return .version(of: source.id, source.version)
        }
        guard isLarge(operation.target) else { return try smallSource(id, content) }
        if let uploaded = work.uploaded[id], uploaded.content == content,
            uploaded.drive == drive(of: id)
        {
            return .upload(uploaded.upload)
        }
        if let twin = work.largeFiles[content.digest].flatMap({ trees[$0].remote }),
            twin.item.content == content, twin.id.drive == drive(of: id), work.failures[id] == nil
        {
            return .version(of: twin.id, twin.version)
        }
        guard let chunks = chunkList(of: content.digest) else {
            distrustContent(of: id)
            if let identity = identity(of: id) {
                startHashing(identity, byteCount: content.byteCount)
            }
            throw ItemFailure.changedLocally
        }
        startTransfer(of: id, byteCount: content.byteCount, isUpload: true) { engine, epoch in
            try await engine.uploadFile(id, content, chunks, epoch)
        }
        return nil
    }

    /// The first attempt doesn't hash a file again if it looks unchanged, since the server does.
    private func smallSource(_ id: SyncID, _ content: SyncItem.Content) throws -> ContentSource {
        if work.failures[id] == nil, let local = trees[id].local, local.item.kind == .file {
            let file = try folder.open(requirePath(of: id))
            let bytes = try file.read(at: 0, count: content.byteCount)
            if try file.status().vouches(for: local, on: saved.attributes) {
                return .bytes(bytes, checksum: content.digest)
            }
        }
        return .bytes(try readSmall(id, expecting: content))
    }

    /// Reads a file or a symbolic link whole, and fails unless it has the content that was hashed.
    func readSmall(_ id: SyncID, expecting content: SyncItem.Content) throws -> [UInt8] {
        let path = try requirePath(of: id)
        let bytes =
            trees[id].local?.item.kind == .symlink
            ? try folder.readLink(path)
            : try folder.open(path).read(at: 0, count: content.byteCount + 1)
        guard SyncItem.Content(of: bytes) == content || bytes.has(chunkList(of: content.digest))
        else {
            distrustContent(of: id)
            throw ItemFailure.changedLocally
        }
        return bytes
    }

    /// Runs a transfer as a job. The item gets no operation until it has ended.
    func startTransfer(
        of id: SyncID, byteCount: Int, isUpload: Bool,
        _ body: @escaping @Sendable (isolated SyncEngine, Int) async throws -> Void
    ) {
        work.transferring.insert(id)
        let isHuge = byteCount >= Jobs.Queue.hugeByteCountMin
        enqueue(in: isHuge ? .hugeTransfer : .transfer) { engine, epoch in
            engine.work.progress[id] = TransferProgress(
                path: engine.displayPath(of: id), isUpload: isUpload, doneByteCount: 0,
                byteCount: byteCount)
            do {
                if engine.schedule.outage == nil { try await body(engine, epoch) }
            } catch {
                if epoch == engine.jobs.epoch { engine.fail(id, error) }
            }
            guard epoch == engine.jobs.epoch else { return }
            engine.work.transferring.remove(id)
            engine.work.progress[id] = nil
        }
    }

    /// A transfer that makes progress is resumed however often the network interrupts it.
    func noteProgress(of id: SyncID, byteCount: Int) {
        work.progress[id]?.doneByteCount += byteCount
        if work.failures[id]?.failure.kind == .remoteRace { work.failures[id]?.count = 1 }
    }

    private func uploadFile(
        _ id: SyncID, _ content: SyncItem.Content, _ chunks: [ChunkInfo], _ epoch: Int
    ) async throws {
        guard let local = trees[id].local, local.item.content == content else { return }
        let (file, drive) = (try folder.open(requirePath(of: id)), drive(of: id))
        let upload = try await beginUpload(of: chunks, for: id, isNewVersion: true)
        do {
            try await send(chunks, to: upload, for: id, epoch) { run, range in
                guard trees[id].local?.item.content == content else {
                    throw ItemFailure.changedLocally
                }
                let bytes = try file.read(at: range.lowerBound, count: range.count)
                let isVouched = try file.status().vouches(for: local, on: saved.attributes)
                guard (isVouched && bytes.count == range.count) || bytes.has(run) else {
                    throw ServerError(.invalid, "a chunk doesn't match its hash")
                }
                return bytes
            }
        } catch let error as ServerError where error.kind == .invalid {
            try checkEpoch(epoch)
            // The file no longer has the bytes that were hashed.
            scanner.suspects.append(id)
            try? await server.cancelUpload(upload.id)
            throw ItemFailure.changedLocally
        } catch let failure as ItemFailure {
            try? await server.cancelUpload(upload.id)
            throw failure
        }
        try checkEpoch(epoch)
        work.uploaded[id] = (content, upload.id, drive)
    }

    /// The source of a new version whose bytes are in memory.
    func contentSource(
        of bytes: [UInt8], _ chunks: [ChunkInfo], for id: SyncID, isNewVersion: Bool
    ) async throws -> ContentSource {
        guard bytes.count > settings.chunkSizes.minimum else { return .bytes(bytes) }
        let upload = try await beginUpload(of: chunks, for: id, isNewVersion: isNewVersion)
        try await send(chunks, to: upload, for: id, jobs.epoch) { Array(bytes[$1]) }
        return .upload(upload.id)
    }

    private func beginUpload(
        of chunks: [ChunkInfo], for id: SyncID, isNewVersion: Bool
    ) async throws -> PendingUpload {
        let record = trees[id]
        let replaced = isNewVersion ? record.remote?.id : nil
        do {
            let drive = drive(of: id)
            return try await server.beginUpload(
                of: chunks, replacing: replaced ?? (drive == 0 ? nil : SyncID(0, in: drive)))
        } catch let error as ServerError where error.kind == .forbidden && replaced == nil {
            // The user may be an editor of the file's folder, but not of the synced folder.
            guard let parent = record.local?.item.place.parent, !parent.isProvisional else {
                throw error
            }
            return try await server.beginUpload(of: chunks, replacing: parent)
        }
    }

    private func send(
        _ chunks: [ChunkInfo], to upload: PendingUpload, for id: SyncID, _ epoch: Int,
        read: ([ChunkInfo], Range<Int>) throws -> [UInt8]
    ) async throws {
        guard upload.missing.allSatisfy(chunks.indices.contains) else {
            throw ItemFailure.malformedAnswer
        }
        let offsets = chunks.offsets
        let missingByteCount = upload.missing.reduce(0) { $0 + chunks[$1].byteCount }
        work.progress[id]?.doneByteCount = max(0, offsets[chunks.count] - missingByteCount)
        try await runRequests(for: ChunkInfo.runs(of: upload.missing, offsets)) { [server] run in
            try checkEpoch(epoch)
            let part = Array(chunks[run])
            let bytes = try read(part, offsets[run.lowerBound]..<offsets[run.upperBound])
            return { @Sendable in
                try await server.uploadChunks(bytes, part, at: run.lowerBound, of: upload.id)
            }
        } finish: { run, result in
            try result.get()
            let byteCount = offsets[run.upperBound] - offsets[run.lowerBound]
            totals.uploadedByteCount += byteCount
            noteProgress(of: id, byteCount: byteCount)
        }
        let unconfirmed = try await server.unconfirmedChunks(of: upload.id)
        guard !unconfirmed.isEmpty else { return }
        let rest = PendingUpload(id: upload.id, missing: unconfirmed)
        try await send(chunks, to: rest, for: id, epoch, read: read)
    }

}

extension [UInt8] {
    /// Whether the bytes consist of exactly these chunks.
    func has(_ chunks: [ChunkInfo]?) -> Bool {
        guard let chunks, case let offsets = chunks.offsets, offsets.last == count else {
            return false
        }
        return chunks.indices.allSatisfy { index in
            let bytes = chunks.count == 1 ? self : Array(self[offsets[index]..<offsets[index + 1]])
            return SyncItem.Content(of: bytes).digest == chunks[index].hash
        }
    }
}
