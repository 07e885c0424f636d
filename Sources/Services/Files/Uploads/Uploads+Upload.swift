internal import Crypto
package import Identity
internal import Schema
internal import Storage
internal import World

// Uploads in one request, and the steps that all kinds of upload share.
extension Uploads {
    /// Saves the source's bytes as a file. Rights, conditions and space are checked before the
    /// first byte is read, unless the file is small enough to travel in its command.
    /// `trailer` is called after the last byte, and returns further headers.
    package func upload(
        _ file: UploadRequest, from source: some ByteSource, for caller: Caller,
        trailer: () -> [ContentHeader] = { [] }
    ) async throws -> SavedFile {
        try file.check(for: caller)
        let stream = try StreamedUpload(
            files, file.beginning, in: file.drive, caller, chargingMemoryTo: caller.client,
            hasher: FileHasher(for: file))
        if file.byteCount ?? .max > files.settings.smallByteCountMax {
            try await stream.checkMayBegin()
        }
        return try await stream.save(from: source) {
            var file = file
            file.headers.append(ifTheyFit: trailer())
            return file
        }
    }

    /// Saves a file whose name `describe` supplies only after the last byte, as in a multipart
    /// form. Until then its quota is reserved at `place`, a folder or file that the caller may
    /// edit. `place` defaults to the folder of the caller's link, or to the caller's own drive.
    package func upload(
        from source: some ByteSource, reservingAt place: ItemID?, for caller: Caller,
        describe: () async throws -> UploadRequest
    ) async throws -> SavedFile {
        let link = caller.link.flatMap { caller.account == .guest || $0.isUploadOnly ? $0 : nil }
        let place =
            place ?? link.map { ItemID(drive: $0.drive, number: $0.item) }
            ?? .root(of: caller.drive)
        let stream = try StreamedUpload(
            files, BeginUpload(item: place.reference), in: place.drive, caller,
            chargingMemoryTo: caller.client)
        return try await stream.save(from: source, as: describe)
    }

    func smallContent(_ data: [UInt8], _ checksum: Digest, of file: UploadRequest) throws -> Content
    {
        try check(checksum, file.checksum)
        return Content(checksum: checksum.fixed, source: .small(SmallContent(data: data)))
    }

    func check(_ found: Digest, _ announced: Digest?) throws {
        if let announced, found != announced {
            throw ServiceError(
                .invalid, "checksum_mismatch",
                "the content has SHA-256 \(found), not \(announced) as declared; send it again")
        }
    }

    // MARK: Saving

    /// Saves a file in one command, which first ends the upload `reserved` that held its quota. The
    /// gateway reads nothing from the drive beforehand, so the shard recognises a retry before any
    /// check can fail.
    func save(
        _ content: Content, as file: UploadRequest, _ caller: Caller, request: IdempotencyKey?,
        after earlier: [DriveOperation] = [], reserved: UInt64? = nil, checked: UInt64? = nil
    ) async throws -> DriveAnswer {
        var operations = earlier
        if let reserved {
            let release = CancelUpload(upload: reserved, isSaved: true)
            operations.append(DriveOperation(action: .cancelUpload(release)))
        }
        operations.append(file.write(content))
        if file.description != nil || !file.tags.isEmpty || !file.properties.isEmpty {
            let set = SetDetails(
                item: ItemReference(operation: UInt32(operations.count - 1)),
                description: file.description,
                properties: file.properties.map { Property(name: $0.name, value: $0.value) },
                tags: file.tags)
            operations.append(DriveOperation(action: .setDetails(set)))
        }
        operations[operations.count - 1].wantsOutcome = true
        let caller = file.copiesOnConflict ? try await namingDevice(of: caller) : caller
        return try await files.change(
            operations, in: file.drive, caller, request: request, checked: checked)
    }

    /// Adds the name of the caller's registered device, which conflicted copies are named after.
    /// The devices are in the caller's own drive, which may be on another shard than the file.
    func namingDevice(of caller: Caller) async throws -> Caller {
        guard let device = caller.device, caller.account != .guest,
            case .devices(let answer) = try await files.query(
                .devices(DevicesQuery()), in: caller.drive, caller)
        else { return caller }
        var caller = caller
        caller.actor.deviceName = answer.devices.first { $0.device == device }?.row.name
        return caller
    }

    /// Frees an upload's reserved space. If this fails, the upload expires later. The caller isn't
    /// checked again, because the end of its access may be why the upload has failed.
    func cancel(_ upload: UInt64, in drive: DriveID, _ caller: Caller, isSaved: Bool = false) async
    {
        let cancel = CancelUpload(upload: upload, isSaved: isSaved ? true : nil)
        _ = caller.takeReadPoint(for: drive)
        _ = try? await files.changeOnce(
            DriveTransaction(
                drive: drive.rawValue, actor: caller.actor,
                operations: [DriveOperation(action: .cancelUpload(cancel))]))
    }

    // MARK: Pages of chunks

    /// Checks that a page of chunks has enough replicas, and repairs those that don't. The result
    /// stays valid if an upload refers to the chunks, which protects them from garbage collection.
    func checkStored(
        _ chunks: [(id: Digest, byteCount: Int)], in drive: DriveID, _ caller: Caller
    ) async throws {
        for chunk in try await unstored(chunks, in: drive) {
            try await storeAgain(chunk, in: drive, caller)
        }
    }

    /// Returns the chunks that are cold or have too few pieces. Checks the lengths of the others.
    func unstored(
        _ chunks: [(id: Digest, byteCount: Int)], in drive: DriveID
    ) async throws -> [(id: Digest, byteCount: Int)] {
        var lengths: [Digest: Int] = [:]
        var distinct: [(id: Digest, byteCount: Int)] = []
        for chunk in chunks {
            switch lengths.updateValue(chunk.byteCount, forKey: chunk.id) {
            case nil: distinct.append(chunk)
            case chunk.byteCount: break
            default: throw ServiceError.wrongChunkLength
            }
        }
        let found = try await files.storage(of: drive).storedByteCounts(
            of: distinct.map(\.id), until: files.clock.now() + files.settings.chunkTime)
        guard zip(distinct, found).allSatisfy({ $1 == nil || $1 == $0.byteCount }) else {
            throw ServiceError.wrongChunkLength
        }
        return zip(distinct, found).filter { $1 == nil }.map(\.0)
    }

    /// Writes a chunk's replicas from any tier, and checks its length.
    func storeAgain(
        _ chunk: (id: Digest, byteCount: Int), in drive: DriveID, _ caller: Caller
    ) async throws {
        let mayBeCold = await files.storage(of: drive).view?.coldStore != nil
        let turn = mayBeCold ? try await files.admission.coldReads.acquire(for: caller.client) : nil
        defer { turn?.release() }
        do throws(StorageError) {
            // This queries the owners again, which saves a cold read if another request has stored
            // the chunk while this one waited.
            try await files.storage(of: drive).keepStored([chunk], within: files.settings.chunkTime)
        } catch {
            guard error.kind == .refused(.malformed) else { throw error }
            throw ServiceError.wrongChunkLength
        }
    }
}

extension ServiceError {
    static let wrongChunkLength = ServiceError(
        .invalid, "checksum_mismatch",
        "a chunk's length differs from the declared length; start again with the right lengths")
}
