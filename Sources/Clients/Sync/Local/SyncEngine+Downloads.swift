internal import Chunking
internal import Crypto
internal import Reconcile
internal import World

extension SyncEngine {
    /// Builds the new files and folders of a batch in `.cairn/`. Returns the intents of the
    /// operations that can run now.
    func stage(_ operations: [SyncOperation]) async throws -> [LocalIntent] {
        var intents: [LocalIntent] = []
        var small: [SyncOperation] = []
        var byteCount = 0
        var spare = spareByteCount()
        for operation in operations {
            do {
                try checkTarget(of: operation)
                guard operation.stagesItem else {
                    intents.append(LocalIntent(operation, token: random.next()))
                    continue
                }
                let target = operation.target
                try reserveSpace(for: operation, from: &spare)
                if target.kind == .symlink
                    || (target.kind == .file && onDemandFolder == nil && !isLarge(target))
                {
                    byteCount += target.content.byteCount
                    if byteCount <= Self.passByteCountMax || small.isEmpty {
                        small.append(operation)
                    }
                } else if try stageWithoutFetch(operation) {
                    intents.append(try finishStaging(operation))
                }
            } catch {
                fail(operation.id, error)
            }
        }
        return try await intents + fetchAndStage(small)
    }

    /// The spare space that the running and queued downloads don't need.
    private func spareByteCount() -> Int {
        work.transferring.reduce(folder.spareByteCount() ?? .max) { spare, id in
            guard trees.expectedAction(for: id)?.side == .local else { return spare }
            let byteCount = trees[id].remote?.item.content.byteCount ?? 0
            return spare - max(0, byteCount - (work.progress[id]?.doneByteCount ?? 0))
        }
    }

    private func reserveSpace(for operation: SyncOperation, from spare: inout Int) throws {
        let content = operation.target.content
        var needed = content.byteCount
        if needed > spare, isLarge(operation.target) {
            needed -= try folder.status(of: .part(of: operation.id, content))?.byteCount ?? 0
        }
        guard needed <= max(0, spare) else {
            throw FolderError(.noSpace, "there isn't enough free space on this disk")
        }
        spare -= needed
    }

    /// Fails early, before anything is downloaded for an operation that can't succeed.
    private func checkTarget(of operation: SyncOperation) throws {
        let target = operation.target
        guard FolderPath.isValid(name: target.place.name.utf8),
            target.kind != .symlink || (1..<4096).contains(target.content.byteCount)
        else { throw ItemFailure.invalidRemoteItem }
        guard operation.stagesItem else { return }
        if let local = operation.local {
            try checkReplaceable(local, at: requirePath(of: operation.id))
        } else if work.failures[operation.id] != nil,
            try folder.status(of: targetPath(of: operation)) != nil
        {
            throw ItemFailure.nameTaken
        }
    }

    /// Returns false if a job has to download the content first.
    private func stageWithoutFetch(_ operation: SyncOperation) throws -> Bool {
        guard let remote = operation.remote else { throw ItemFailure.invalidRemoteItem }
        let (id, content) = (operation.id, operation.target.content)
        let path = FolderPath.part(of: id, content)
        if operation.target.kind == .folder {
            try replacingPart(path) { try folder.createFolder(path, mode: 0o700) }
        } else if let onDemandFolder {
            try replacingPart(path) { try onDemandFolder.createPlaceholder(path, for: remote) }
        } else if work.downloaded.removeValue(forKey: id) != content {
            startTransfer(of: id, byteCount: content.byteCount, isUpload: false) { engine, epoch in
                try await engine.downloadFile(remote, epoch)
            }
            return false
        }
        return true
    }

    private func replacingPart(_ path: FolderPath, _ create: () throws -> Void) throws {
        do {
            try create()
        } catch let error as FolderError where error.kind == .exists || error.kind == .denied {
            try removePart(path)
            try create()
        }
    }

    func removePart(_ path: FolderPath) throws {
        guard let status = try folder.status(of: path) else { return }
        try status.kind == .folder ? folder.removeFolder(path) : folder.removeFile(path)
    }

    private func finishStaging(_ operation: SyncOperation, written: LocalStatus? = nil) throws
        -> LocalIntent
    {
        let target = operation.target
        let path = FolderPath.part(of: operation.id, target.content)
        guard let status = try written ?? folder.status(of: path), status.kind == target.kind,
            target.kind != .file || status.byteCount == target.content.byteCount
        else { throw ItemFailure.changedLocally }
        // A folder can be moved only while it is writable.
        let mode = target.kind == .folder ? target.mode | 0o700 : target.mode
        try folder.setAttributes(
            of: path, status.identity, mode: target.kind == .symlink ? nil : mode,
            modified: target.kind == .folder ? nil : target.modified)
        return LocalIntent(operation, staged: status.identity, token: random.next())
    }

    // MARK: Small files

    private func fetchAndStage(_ operations: [SyncOperation]) async throws -> [LocalIntent] {
        var intents = operations.filter { $0.target.content == .empty }.compactMap {
            stage([], for: $0)
        }
        // A file that keeps failing is fetched alone, because it may fail its whole batch.
        let groups = batches(of: operations.filter { $0.target.content != .empty }) {
            let isSuspect = work.failures[$0.id]?.count ?? 0 >= 3
            return (isSuspect ? settings.batchCountMax : 1, $0.target.content.byteCount)
        }
        var mismatches: [(SyncOperation, [UInt8])] = []
        var failureCount = 0
        let hashingLane = settings.hashingLane ?? lane
        try await runRequests(for: groups) { [server] group in
            let isHopeless = failureCount >= 2 * Self.requestWidth
            let ranges = group.map {
                VersionRange(
                    id: $0.id, version: $0.remote?.version ?? 0,
                    range: 0..<$0.target.content.byteCount)
            }
            return { @Sendable in
                if isHopeless { throw ServerError(.unavailable, "the server doesn't answer") }
                let files = try await server.fetch(ranges)
                let hashing = Task.detached(executorPreference: hashingLane) {
                    files.map { try? SyncItem.Content(of: $0.get()) }
                }
                return (files: files, contents: await hashing.value)
            }
        } finish: { group, result in
            if case .failure = result { failureCount += 1 } else { failureCount = 0 }
            for (index, operation) in group.enumerated() {
                do {
                    let bytes = try received(result.get().files, at: index)
                    if try result.get().contents[index] != operation.target.content {
                        mismatches.append((operation, bytes))
                    } else if let intent = stage(bytes, for: operation) {
                        intents.append(intent)
                    }
                } catch {
                    fail(operation.id, error)
                }
            }
        }
        return await intents + stageIfChunked(mismatches)
    }

    /// Stages the small files whose digests differ only because they have several chunks.
    private func stageIfChunked(_ files: [(SyncOperation, [UInt8])]) async -> [LocalIntent] {
        var intents: [LocalIntent] = []
        for (operation, bytes) in files {
            do {
                let version = operation.remote?.version ?? 0
                try await verify(bytes, operation.id, version, operation.target.content)
                if let intent = stage(bytes, for: operation) { intents.append(intent) }
            } catch {
                fail(operation.id, error)
            }
        }
        return intents
    }

    private func stage(_ bytes: [UInt8], for operation: SyncOperation) -> LocalIntent? {
        do {
            return try finishStaging(operation, written: write(bytes, for: operation))
        } catch {
            fail(operation.id, error)
            return nil
        }
    }

    private func received(_ results: [Result<[UInt8], ServerError>], at index: Int) throws
        -> [UInt8]
    {
        guard results.indices.contains(index) else { throw ItemFailure.malformedAnswer }
        let bytes = try results[index].get()
        totals.downloadedByteCount += bytes.count
        return bytes
    }

    /// Returns the status of a regular file.
    private func write(_ bytes: [UInt8], for operation: SyncOperation) throws -> LocalStatus? {
        var status: LocalStatus?
        let path = FolderPath.part(of: operation.id, operation.target.content)
        try replacingPart(path) {
            guard operation.target.kind == .file else {
                guard !bytes.contains(0) else { throw ItemFailure.invalidRemoteItem }
                return try folder.createLink(path, to: bytes)
            }
            let file = try folder.openForWriting(path)
            if !bytes.isEmpty { try file.write(bytes, at: 0) }
            status = try file.status()
        }
        return status
    }

    /// The verified bytes of a version that fits one request.
    func download(_ id: SyncID, _ version: UInt64, _ content: SyncItem.Content) async throws
        -> [UInt8]
    {
        guard content != .empty else { return [] }
        let range = VersionRange(id: id, version: version, range: 0..<max(0, content.byteCount))
        let bytes = try received(await server.fetch([range]), at: 0)
        if SyncItem.Content(of: bytes) != content { try await verify(bytes, id, version, content) }
        return bytes
    }

    private func verify(
        _ bytes: [UInt8], _ id: SyncID, _ version: UInt64, _ content: SyncItem.Content
    ) async throws {
        let chunks = try await chunks(of: id, version, content)
        guard bytes.has(chunks) else { throw ItemFailure.damagedDownload }
        try saveChunkList(chunks)
    }

    // MARK: Large files

    /// The chunk list of a version, checked against its digest.
    func chunks(
        of id: SyncID, _ version: UInt64, _ content: SyncItem.Content
    ) async throws -> [ChunkInfo] {
        var chunks = chunkList(of: content.digest) ?? []
        if chunks.isEmpty { chunks = try await server.chunks(of: id, version: version) }
        guard chunks.allSatisfy({ (1...SyncLimits.chunkByteCountMax).contains($0.byteCount) }),
            chunks.offsets.last == content.byteCount, Digest(ofChunks: chunks) == content.digest
        else { throw ItemFailure.damagedDownload }
        return chunks
    }

    private func downloadFile(_ remote: ServerItem, _ epoch: Int) async throws {
        let (id, content) = (remote.id, remote.item.content)
        func checkWanted() throws {
            try checkEpoch(epoch)
            guard trees[id].remote?.item.content == content else { throw Interruption.cancelled }
        }

        try checkWanted()
        let chunks = try await chunks(of: id, remote.version, content)
        try checkWanted()
        work.hasPartialFiles = true
        let path = FolderPath.part(of: id, content)
        if let status = try folder.status(of: path), status.mode != 0o600 {
            try folder.setAttributes(of: path, status.identity, mode: 0o600, modified: nil)
        }
        let file = try folder.openForWriting(path)
        let offsets = chunks.offsets
        do {
            let missing = try await copyLocalChunks(chunks, of: remote, to: file, checkWanted)
            try await runRequests(for: batches(of: missing) { (1, chunks[$0].byteCount) }) {
                [server] group in
                try checkWanted()
                let ranges = group.map {
                    VersionRange(
                        id: id, version: remote.version, range: offsets[$0]..<offsets[$0 + 1])
                }
                return { @Sendable in try await server.fetch(ranges) }
            } finish: { group, result in
                try checkWanted()
                for (position, index) in group.enumerated() {
                    let bytes = try received(result.get(), at: position)
                    guard bytes.has([chunks[index]]) else { throw ItemFailure.damagedDownload }
                    try file.write(bytes, at: offsets[index])
                    noteProgress(of: id, byteCount: bytes.count)
                }
            }
        } catch let error as FolderError where error.kind == .noSpace {
            // The space is freed, so that smaller files still sync.
            try? folder.removeFile(path)
            throw error
        }
        try saveChunkList(chunks)
        work.downloaded[id] = content
    }

    /// Fills `file` with the chunks that this device has, and returns the indices of the others.
    private func copyLocalChunks(
        _ chunks: [ChunkInfo], of remote: ServerItem, to file: any FolderFile,
        _ checkWanted: () throws -> Void
    ) async throws -> [Int] {
        let resumedByteCount = try file.status().byteCount
        let twin = work.largeFiles[remote.item.content.digest].flatMap {
            path(of: $0) == nil ? nil : $0
        }
        let sourceID = twin ?? remote.id
        let source = path(of: sourceID).flatMap { try? folder.open($0) }
        let sourceChunks =
            trees[sourceID].local.flatMap { chunkList(of: $0.item.content.digest) } ?? []
        let sourceOffsets = Dictionary(zip(sourceChunks, sourceChunks.offsets)) { first, _ in first
        }
        var missing: [Int] = []
        for (index, (chunk, offset)) in zip(chunks, chunks.offsets).enumerated() {
            if offset + chunk.byteCount <= resumedByteCount,
                try file.read(at: offset, count: chunk.byteCount).has([chunk])
            {
                work.progress[remote.id]?.doneByteCount += chunk.byteCount
            } else if let from = sourceOffsets[chunk],
                let bytes = try? source?.read(at: from, count: chunk.byteCount), bytes.has([chunk])
            {
                try file.write(bytes, at: offset)
                work.progress[remote.id]?.doneByteCount += chunk.byteCount
            } else {
                missing.append(index)
                guard offset < resumedByteCount else { continue }
            }
            await Task.yield()
            try checkWanted()
        }
        return missing
    }

    /// Removes the partial files, except for downloads that may resume.
    func removePartialFiles() {
        guard work.hasPartialFiles, let listing = try? folder.list(.privateFolder) else { return }
        work.hasPartialFiles = false
        let wanted = Set(
            work.failures.keys.compactMap { id in
                trees[id].remote.flatMap {
                    isLarge($0.item) ? FolderPath.part(of: id, $0.item.content) : nil
                }
            })
        work.downloaded = [:]
        for (name, _) in listing.entries where name.starts(with: FolderPath.partPrefix.utf8) {
            let path = FolderPath.privateFolder.appending(name)
            if wanted.contains(path) { work.hasPartialFiles = true } else { try? removePart(path) }
        }
    }
}

extension SyncOperation {
    /// Whether a new file or folder is built in `.cairn/` for this local operation.
    var stagesItem: Bool { action == .createLocal || (action == .updateLocal && changesContent) }
}
