internal import Chunks
internal import Cluster
internal import Crypto
internal import Drive
internal import Identity
internal import Schema
internal import Storage
internal import World

// The contents of a commit, before the shard sees them.
//
// 1. A small content travels in the command. A larger one becomes a chunk.
// 2. One upload reserves quota for all these chunks before they are stored. The commit's last part
//    ends it.
// 3. The shard accepts the chunks only for a while after `checked`. Garbage collection waits longer.
// 4. Each chunk of an upload has enough replicas before a commit completes the upload.
// 5. A failure that concerns one content refuses only its change.
// 6. The log keeps refused commands too. So a new file's content is dropped here if the caller's own
//    drive has a quota of zero, as after the restore of another region.
extension Files {
    /// Puts the bytes that came with the changes into their commands, or into chunks. Returns nil
    /// if no chunk was stored.
    func storeContents(
        of changes: [ConditionalChange], in commands: inout [CommitChange], _ folder: ItemID,
        _ caller: Caller
    ) async throws -> (reservation: UInt64, checked: UInt64)? {
        var chunks: [CommitChunk] = []
        var groupByteCount = 0
        let takesNothing =
            caller.quota == 0 && folder.drive == caller.drive && !caller.isInTeamDrive
        for (index, change) in changes.enumerated() {
            if !change.isJoined { groupByteCount = 0 }
            guard let bytes = change.bytes, let checksum = commands[index].content?.checksum
            else { continue }
            if takesNothing, commands[index].action == .create {
                commands[index].refuse(
                    DriveError(code: .quotaExceeded, value: UInt64(bytes.count), limit: 0))
            } else if bytes.count
                <= min(
                    settings.smallByteCountMax, settings.commitGroupByteCountMax - groupByteCount)
            {
                groupByteCount += bytes.count
                commands[index].content?.source = .small(SmallContent(data: Array(bytes)))
            } else {
                let hash = Digest(bytes: checksum.bytes)
                let list = ShortContent(chunks: ChunkList.encoded([(hash, bytes.count)]))
                commands[index].content?.source = .inlineChunks(list)
                chunks.append(CommitChunk(index: index, hash: hash, bytes: bytes))
            }
        }
        guard let reservation = try await reserveSpace(for: &chunks, of: &commands, folder, caller)
        else { return nil }
        let checked = await groups.timeAgreed()
        let failures = try await concurrently(chunks) { await store($0, in: folder.drive) }
        for (chunk, failure) in zip(chunks, failures) {
            if let failure { commands[chunk.index].refuse(DriveError(code: failure)) }
        }
        return (reservation, checked)
    }

    private struct CommitChunk {
        /// The index of the change that has this content.
        let index: Int
        let hash: Digest
        let bytes: ArraySlice<UInt8>
    }

    /// Reserves quota for as many chunks as fit. Removes the others, and refuses their changes.
    private func reserveSpace(
        for chunks: inout [CommitChunk], of commands: inout [CommitChange], _ folder: ItemID,
        _ caller: Caller
    ) async throws -> UInt64? {
        let targets = commands.map { $0.action == .create ? $0.state?.parent : $0.item }
        while let first = chunks.first {
            let byteCount = UInt64(chunks.reduce(0) { $0 + $1.bytes.count })
            let begin = BeginUpload(
                byteCount: byteCount, item: ItemReference(number: targets[first.index] ?? 0),
                label: Self.commitLabel(in: folder, caller), byteCountStored: byteCount)
            do {
                return try await change(.beginUpload(begin), in: folder.drive, caller).upload
            } catch let error as DriveError {
                var free = error.code == .quotaExceeded ? min(error.limit ?? 0, byteCount - 1) : 0
                chunks.removeAll { chunk in
                    var reason = error
                    switch error.code {
                    case .noItem, .forbidden:
                        guard targets[chunk.index] == targets[first.index] else { return false }
                        if error.code == .noItem { reason.code = .changed }
                    case .quotaExceeded where chunk.bytes.count <= free:
                        free -= UInt64(chunk.bytes.count)
                        return false
                    case .quotaExceeded:
                        (reason.value, reason.limit) = (UInt64(chunk.bytes.count), free)
                    default: break
                    }
                    commands[chunk.index].refuse(reason)
                    return true
                }
            }
        }
        return nil
    }

    /// Stores a chunk, and returns the reason if that fails.
    private func store(_ chunk: CommitChunk, in drive: DriveID) async -> DriveErrorCode? {
        let capacity = ChunkBuffer.capacity(for: chunk.bytes.count)
        let buffer = ChunkBuffer(chunk.hash, in: AlignedBuffer(capacity: capacity))
        let bytes = chunk.bytes
        _ = unsafe buffer.append(bytes.span.bytes)
        do {
            try await storage(of: drive).store(buffer, until: deadline)
            return nil
        } catch { return error.kind == .refused(.full) ? .storageFull : .storageUnavailable }
    }

    // MARK: Uploads

    /// Refuses the changes whose uploads aren't complete and stored.
    func verifyUploads(
        of commands: inout [CommitChange], in drive: DriveID, _ caller: Caller
    ) async throws {
        let numbers = commands.map { command -> UInt64? in
            if case .upload(let upload) = command.content?.source { upload.number } else { nil }
        }
        let distinct = Set(numbers.compactMap(\.self)).sorted()
        let results = try await concurrently(distinct) { number -> Result<Digest?, DriveError> in
            do {
                return .success(try await verify(UploadID(drive: drive, number: number), caller))
            } catch let error as DriveError { return .failure(error) }
        }
        for (number, result) in zip(distinct, results) {
            for index in numbers.indices where numbers[index] == number {
                switch result {
                case .success(let checksum): commands[index].content?.checksum = checksum?.fixed
                case .failure(let reason): commands[index].refuse(reason)
                }
            }
        }
    }

    /// Checks an upload's chunks (invariant 4). Returns the file's checksum if it has one chunk.
    private func verify(_ id: UploadID, _ caller: Caller) async throws -> Digest? {
        let found = try await query(
            UploadQuery(upload: id.number, page: 0), in: id.drive, caller)
        let manifest = found.upload
        var chunks = ChunkList.decoded(found.chunks ?? [])
        let checksum = manifest.pageCount == 1 && chunks.count == 1 ? chunks[0].id : nil
        // An earlier commit has verified and completed the upload.
        guard let mark = manifest.upload else { return checksum }
        let gone = DriveError(code: .noUpload, value: id.number)
        guard mark.label != nil else { throw gone }
        guard manifest.byteCount == mark.size, mark.missingCount == nil else {
            throw DriveError(code: .chunksMissing, value: mark.missingCount.map { UInt64($0) })
        }
        for page in 0..<manifest.pageCount {
            if page > 0 { chunks = try await self.uploads.chunks(onPage: page, of: id, caller) }
            do { try await uploads.checkStored(chunks, in: id.drive, caller) } catch {
                if let error = error as? StorageError, !error.isLoss {
                    throw DriveError(code: .storageUnavailable)
                }
                if let error = error as? ServiceError, error != .wrongChunkLength {
                    throw DriveError(code: .storageUnavailable)
                }
                if error is CancellationError { throw error }
                // A chunk is lost, or was declared with a wrong length. The client has to start over.
                await uploads.cancel(id.number, in: id.drive, caller)
                throw gone
            }
        }
        return checksum
    }
}
