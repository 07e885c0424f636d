internal import Cluster
internal import Crypto
internal import Identity
internal import Schema
internal import Storage

// Copying the children of one folder.
//
// 1. Within a drive, the shard copies each item itself, with its denials.
// 2. For another drive, no chunk is read or sent. The target refers to the source's chunks as it does
//    to uploaded ones: a command lists a few, and more are declared in an upload. Either way the
//    storage nodes confirm them, so garbage collection spares them even if the source is deleted.
// 3. The owner of the source may have stated a false checksum for several chunks. So such a checksum
//    is only copied into the caller's own drive.
// 4. For another region, the chunks are always declared in an upload, and then their bytes are sent.
// 5. Cold chunks return to the disks, after the quota was checked and within the request's budget.
extension CopyOrMoveExecutor {
    /// An item that is ready to be created in the target.
    struct PreparedItem {
        var info: ItemInfo
        var content: Content?
        var details: DetailsRow?
        /// A time taken just before the storage nodes confirmed that they have the chunks in
        /// `content`.
        var checked: UInt64?

        fileprivate var inlineByteCount: Int {
            let headers = content?.headers.isEmpty == false ? 9 << 10 : 0
            let metadata = headers + (details == nil ? 0 : 24 << 10)
            guard case .small(let small) = content?.source else { return metadata }
            return metadata + small.data.count
        }
    }

    /// Copies children into a folder. Returns the item number of each copy, or nil for a skipped
    /// child. The whole result is nil if the request's work budget runs out in the middle of a
    /// large file; the next request then repeats the step.
    mutating func copy(_ children: [ItemInfo], into folder: UInt64) async throws -> [UInt64?]? {
        var copies: [UInt64: UInt64] = [:]
        var batch: [PreparedItem] = []
        for child in children {
            do {
                guard let draft = try await draft(of: child, into: folder) else { return nil }
                batch.append(draft)
            } catch let found as ExistingCopy {
                copies[child.entry.item] = found.number
            } catch is SourceItemDeleted {}
            guard let last = batch.last else { continue }
            // A large file is saved at once, so a transfer has only one upload in progress.
            if last.upload != nil
                || batch.reduce(0, { $0 + $1.inlineByteCount }) > limits.commandByteCountMax
            {
                try await place(batch, into: folder, &copies)
                batch = []
            }
        }
        try await place(batch, into: folder, &copies)
        work += children.count
        return children.map { copies[$0.entry.item] }
    }

    /// Creates the items in one command. It handles each alone if some exist already or are gone, or
    /// if the command is too large.
    private func place(
        _ drafts: [PreparedItem], into folder: UInt64, _ copies: inout [UInt64: UInt64]
    ) async throws {
        guard !drafts.isEmpty else { return }
        do {
            var results = try await commit(drafts, into: folder, .refuse).results[...]
            for draft in drafts {
                copies[draft.info.entry.item] = results.first?.item
                results = results.dropFirst(draft.details == nil ? 1 : 2)
            }
        } catch let error as DriveError
            where [.nameTaken, .noItem, .transactionTooLarge, .readLimit].contains(error.code)
        {
            for draft in drafts {
                let number = draft.info.entry.item
                if let found = try await existingCopy(of: draft.info, in: folder) {
                    copies[number] = found.number
                } else if drafts.count > 1 {
                    try await place([draft], into: folder, &copies)
                } else if error.code != .nameTaken,
                    error.code != .noItem || error.item != number || sourceDrive != targetDrive
                {
                    throw error
                }
            }
        }
    }

    func commit(
        _ drafts: [PreparedItem], into folder: UInt64, _ onClash: OnClash,
        request: IdempotencyKey? = nil
    ) async throws -> DriveAnswer {
        let parent = ItemReference(number: folder)
        var operations: [DriveOperation] = []
        for draft in drafts {
            let (entry, name) = (draft.info.entry, draft.info.name)
            guard sourceDrive != targetDrive else {
                let copy = CopyItem(
                    item: ItemReference(number: entry.item), parent: parent, name: name,
                    onClash: onClash, isShallow: true, keepsProperties: keepsProperties ? true : nil
                )
                operations.append(DriveOperation(action: .copy(copy)))
                continue
            }
            var create = CreateItem(
                parent: parent, name: name, kind: entry.kind, onClash: onClash,
                modified: entry.modified, type: entry.type, content: draft.content, mode: entry.mode
            )
            if state.isMove, let number = entry.version {
                create.moved = MovedVersion(number: number, replacedCount: entry.replacedCount)
            }
            operations.append(DriveOperation(action: .create(create)))
            guard let details = draft.details else { continue }
            let set = SetDetails(
                item: ItemReference(operation: UInt32(operations.count - 1)),
                description: details.description, properties: details.properties, tags: details.tags
            )
            operations.append(DriveOperation(action: .setDetails(set)))
        }
        do {
            return try await files.change(
                operations, in: targetDrive, caller, request: request,
                checked: drafts.compactMap(\.checked).min())
        } catch let error as DriveError {
            // A refused batch is tried again item by item, and still needs its upload.
            if drafts.count == 1, let upload = drafts[0].upload {
                await files.uploads.cancel(upload, in: targetDrive, caller)
            }
            throw error
        }
    }

    // MARK: Reading the source

    /// The item was deleted or hidden after its folder was listed.
    struct SourceItemDeleted: ServiceErrorConvertible {
        var serviceError: ServiceError { DriveError(code: .noItem).serviceError }
    }

    /// The target has an item with the source's name.
    private struct ExistingCopy: Error {
        /// The number of the existing item, or nil if it differs from the source.
        let number: UInt64?
    }

    /// Prepares an item's copy. Returns nil if the request's work budget runs out before all chunks
    /// of a large file are declared.
    mutating func draft(of info: ItemInfo, into folder: UInt64) async throws -> PreparedItem? {
        var draft = PreparedItem(info: info)
        guard sourceDrive != targetDrive else { return draft }
        let number = info.entry.item
        if state.isMove || keepsProperties, info.entry.hasDetails == true {
            let stat = try await read(StatQuery(item: number))
            draft.details =
                state.isMove ? stat.details : DetailsRow(properties: stat.details.properties)
        }
        guard info.entry.version != nil else { return draft }
        return try await self.draft(draft, ofVersion: nil, into: folder)
    }

    /// Adds the content of a version, or of the current one. `folder` is the target of its upload.
    mutating func draft(_ start: PreparedItem, ofVersion version: UInt64?, into folder: UInt64)
        async throws -> PreparedItem?
    {
        var draft = start
        let number = draft.info.entry.item
        let first = try await read(
            ManifestQuery(
                item: number, version: version, page: 0, wantsOrigin: state.isMove ? true : nil))
        try files.recordRead(
            of: ItemID(drive: sourceDrive, number: number), version: first.version,
            as: .copy(to: targetDrive), by: caller)
        draft.info.entry = first.info?.entry ?? draft.info.entry
        let chunks = ChunkList.decoded(first.chunks)
        // Invariant 3: a checksum that may be false stays out of other users' drives.
        let checksum = chunks.count <= 1 || targetDrive == caller.drive ? first.checksum : nil
        if chunks.isEmpty {
            let small = SmallContent(data: first.data ?? [])
            draft.content = Content(checksum: checksum, source: .small(small))
        } else if first.pageCount == 1, chunks.count <= files.settings.uploads.listedChunkCountMax,
            files.areInSameRegion(sourceDrive, targetDrive)
        {
            draft.checked = await files.groups.timeAgreed()
            let unstored = try await files.uploads.unstored(chunks, in: targetDrive)
            // The quota for a folder was checked before its copy was created.
            if !unstored.isEmpty, state.copy == nil {
                try await checkSpace(for: TransferCounts(itemCount: 0, byteCount: first.byteCount))
            }
            guard try await storeAgain(unstored) else { return nil }
            draft.content = Content(
                checksum: checksum, source: .inlineChunks(ShortContent(chunks: first.chunks)))
        } else {
            if version == nil, state.copy != nil,
                let found = try await existingCopy(of: draft.info, in: folder)
            {
                throw found
            }
            guard let upload = try await declare(first, of: number, in: folder) else { return nil }
            draft.content = Content(
                checksum: checksum, source: .upload(UploadReference(number: upload)))
        }
        draft.content?.hashes = first.hashes
        draft.content?.headers = first.headers
        draft.content?.origin = first.origin
        return draft
    }

    func read<Question: DriveQuestion>(_ question: Question) async throws -> Question.Answer {
        do { return try await files.query(question, in: sourceDrive, caller) } catch let error
            as DriveError where [.noItem, .noVersion, .forbidden].contains(error.code)
        { throw SourceItemDeleted() }
    }

    private func existingCopy(of source: ItemInfo, in folder: UInt64) async throws -> ExistingCopy?
    {
        let stat: StatAnswer
        do {
            let question = StatQuery(item: folder, path: source.name)
            stat = try await files.query(question, in: targetDrive, caller)
        } catch let error as DriveError where error.code == .noItem { return nil }
        let (found, wanted) = (stat.info.entry, source.entry)
        let isEqual =
            found.kind == wanted.kind && found.byteCount == wanted.byteCount
            && found.modified == wanted.modified && found.user == caller.account.rawValue
            && (found.checksum == nil || found.checksum == wanted.checksum)
        return ExistingCopy(number: isEqual ? found.item : nil)
    }

    // MARK: Large files

    /// Registers a file's chunks with an upload in the target drive. Returns nil if more pages of
    /// chunks remain for a later request.
    private mutating func declare(
        _ first: ManifestAnswer, of file: UInt64, in folder: UInt64
    ) async throws -> UInt64? {
        let (upload, declaredCount) = try await upload(for: first, of: file, in: folder)
        do {
            // Confirm the chunks of the last declared page again, since the previous request may
            // have failed while confirming them.
            for page in (max(declaredCount, 1) - 1)..<first.pageCount {
                if page >= declaredCount, isSpent { return nil }
                let question = ManifestQuery(item: file, version: first.version, page: page)
                let chunks = page == 0 ? first.chunks : try await read(question).chunks
                if page >= declaredCount {
                    let add = AddChunks(upload: upload, page: page, chunks: chunks)
                    _ = try await files.change(.addChunks(add), in: targetDrive, caller)
                    work += limits.pageWork
                }
                let list = ChunkList.decoded(chunks)
                guard try await send(list, for: upload) else { return nil }
                let unstored = try await files.uploads.unstored(list, in: targetDrive)
                guard try await storeAgain(unstored) else { return nil }
            }
        } catch let error as SourceItemDeleted {
            await files.uploads.cancel(upload, in: targetDrive, caller)
            throw error
        }
        return upload
    }

    /// Returns false if some chunks remain for a later request (invariant 5).
    private mutating func storeAgain(_ chunks: [(id: Digest, byteCount: Int)]) async throws -> Bool
    {
        for chunk in chunks {
            if isSpent, hasStoredChunk { return false }
            try await files.uploads.storeAgain(chunk, in: targetDrive, caller)
            hasStoredChunk = true
            work += 1
        }
        return true
    }

    /// Sends the chunks that the target's region lacks (invariant 4). Returns false if some remain
    /// for a later request.
    private mutating func send(
        _ chunks: [(id: Digest, byteCount: Int)], for upload: UInt64
    ) async throws -> Bool {
        guard !files.areInSameRegion(sourceDrive, targetDrive) else { return true }
        let found = try await files.storage(of: targetDrive).storedByteCounts(
            of: chunks.map(\.id), until: files.deadline)
        var sent: Set<Digest> = []
        for (chunk, stored) in zip(chunks, found) where stored == nil && !sent.contains(chunk.id) {
            if isSpent, !sent.isEmpty { return false }
            let space = ReserveSpace(upload: upload, byteCount: UInt64(chunk.byteCount))
            _ = try await files.change(.reserveSpace(space), in: targetDrive, caller)
            let id = try await files.copy(
                0..<chunk.byteCount, of: chunk, from: sourceDrive, to: targetDrive, caller)
            try files.uploads.check(id, chunk.id)
            sent.insert(id)
            work += 1
        }
        return true
    }

    /// Begins the upload for a version, or finds it again by its idempotency key. An upload that was
    /// cancelled is followed by one under the next key.
    private func upload(
        for version: ManifestAnswer, of file: UInt64, in folder: UInt64
    ) async throws -> (number: UInt64, pageCount: UInt32) {
        let begin = BeginUpload(byteCount: version.byteCount, item: ItemReference(number: folder))
        let base = [2, file, folder, version.version].reduce(key) { $0.part(Int(clamping: $1)) }
        for attempt in 1...100 {
            let number =
                try await files.change(
                    .beginUpload(begin), in: targetDrive, caller, request: base.part(attempt)
                ).upload ?? 0
            do {
                let answer = try await files.query(
                    UploadQuery(upload: number), in: targetDrive, caller)
                return (number, answer.upload.pageCount)
            } catch let error as DriveError where error.code == .noUpload {}
        }
        throw DriveError(code: .noUpload)
    }
}

extension CopyOrMoveExecutor.PreparedItem {
    var upload: UInt64? {
        guard case .upload(let reference) = content?.source else { return nil }
        return reference.number
    }
}
