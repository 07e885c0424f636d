internal import KeyValue
internal import Schema

// The chunks that files consist of, for garbage collection and for backups.
extension Drive {
    /// Reports which chunks are referenced. Garbage collection relies on this, so no reference may
    /// be missed.
    func references(
        _ query: ReferencesQuery, in state: some StoreReader
    ) throws(Failure) -> ReferencesAnswer {
        guard query.chunks.count % ChunkList.idByteCount == 0 else {
            throw refusal(.chunksMalformed)
        }
        var found: [UInt8] = []
        var rowCountLeft = limits.readRowCountMax
        for start in stride(from: 0, to: query.chunks.count, by: ChunkList.idByteCount) {
            let id = query.chunks[start..<(start + ChunkList.idByteCount)]
            let isFound =
                try query.isOfFiles == true
                ? isInFile(id, in: state, &rowCountLeft) : hasReference(to: id, in: state)
            found.append(isFound ? 1 : 0)
        }
        return ReferencesAnswer(areReferenced: found)
    }

    /// Lists referenced chunks, in order to find chunks that no storage server has.
    func referencedChunks(
        _ query: ReferencedChunksQuery, in state: some StoreReader
    ) throws(Failure) -> ReferencedChunksAnswer {
        let space = KeyRange(prefix: [DriveKeys.referenceSpace])
        let known = query.after.flatMap { after in
            KeyRange(
                prefix: after.withBytes { DriveKeys.references(to: [UInt8](copying: $0)[...]) }
            ).upper
        }
        var chunks: [UInt8] = []
        var rowCount = 0
        try Failure.rethrowing { () throws(StoreError) in
            try state.scan(KeyRange(from: known ?? space.lower, to: space.upper)) { key, _ in
                let id = [UInt8](copying: key.extracting(1..<(1 + ChunkList.idByteCount)))
                if !chunks.suffix(ChunkList.idByteCount).elementsEqual(id) { chunks += id }
                rowCount += 1
                return rowCount < limits.listedReferenceCountMax
            }
        }
        return ReferencedChunksAnswer(chunks: chunks)
    }

    private func hasReference(
        to chunk: ArraySlice<UInt8>, in state: some StoreReader
    ) throws(Failure) -> Bool {
        try firstKey(in: KeyRange(prefix: DriveKeys.references(to: chunk)), state) != nil
    }

    /// Whether a saved file version contains the chunk. Uploads in progress don't count, because
    /// the chunk's bytes may not have arrived yet. But any number of uploads may list a chunk, so
    /// once the read budget is spent, every reference counts.
    /// Retained versions don't count either, or a lost chunk in a held drive would stop all backups.
    private func isInFile(
        _ chunk: ArraySlice<UInt8>, in state: some StoreReader, _ rowCountLeft: inout Int
    ) throws(Failure) -> Bool {
        let references = KeyRange(prefix: DriveKeys.references(to: chunk))
        var start = references.lower
        while rowCountLeft > 0 {
            let next = try firstKey(in: KeyRange(from: start, to: references.upper), state)
            guard let key = next else { return false }
            rowCountLeft -= 2
            start = key + [0]
            var reader = KeyReader(key[(1 + ChunkList.idByteCount)...])
            guard let drive = reader.fixed(), let table = reader.byte() else { continue }
            if table == DriveKeys.Table.retained.rawValue { continue }
            guard let number = reader.ordered() else { continue }
            if table == DriveKeys.Table.version.rawValue { return true }
            let row = try Failure.rethrowing { () throws(StoreError) in
                try state.read(DriveKeys(drive: drive).manifest(number))
            }
            guard let manifest = row.flatMap({ decoded(ManifestRow.self, $0) }) else { return true }
            if manifest.upload == nil, manifest.retainedCount != manifest.versionCount {
                return true
            }
        }
        return try hasReference(to: chunk, in: state)
    }

    // MARK: Backups

    /// The prefix of reference keys. The id of the chunk follows.
    package static let referencePrefix = [DriveKeys.referenceSpace]

    /// The concatenated 32-byte ids of the chunks that a command lists. The command may have been
    /// refused. Any other reference that a command adds is a copy of one that the shard has.
    package static func chunks(in operation: ArraySlice<UInt8>) -> [UInt8] {
        switch decoded(DriveCommand.self, operation)?.body {
        case .setRetention: []
        case .transaction(let transaction): ids(in: transaction)
        case .importRows(let piece): piece.rows.flatMap { ids(in: $0) }
        case .createDrive, .sweep, .setQuota, .setTeam, .setDelegator, .deliver, .clear,
            .deleteDrive, .openSlots,
            .stepSlot,
            .job, nil:
            []
        }
    }

    /// A backup captures shards at different moments, so neither state may have a moved row.
    private static func ids(in row: SlotPair) -> [UInt8] {
        guard let value = row.value else { return [] }
        switch DriveKeys.RowLocation(row.key)?.table {
        case .version: return ids(in: decoded(VersionRow.self, value)?.chunks ?? [])
        case .retained: return ids(in: decoded(RetainedRow.self, value)?.version?.chunks ?? [])
        case .part: return ids(in: decoded(PartRow.self, value)?.chunks ?? [])
        case .page: return ids(in: decoded(ManifestPage.self, value)?.chunks ?? [])
        default: return []
        }
    }

    private static func ids(in transaction: DriveTransaction) -> [UInt8] {
        let inCommit = (transaction.commit?.changes ?? []).flatMap { ids(of: $0.content) }
        let inOperations = transaction.operations.flatMap { operation in
            switch operation.action {
            case .create(let create): ids(of: create.content)
            case .save(let save): ids(of: save.content)
            case .write(let write): ids(of: write.content)
            case .editing(let change):
                if case .save(let save) = change.step { ids(of: save.content) } else { [UInt8]() }
            case .setText(let set): ids(in: set.chunks ?? [])
            case .addChunks(let pages): ids(in: pages.chunks)
            case .multipart(let change):
                if case .put(let put) = change.step { ids(of: put.content) } else { [UInt8]() }
            default: [UInt8]()
            }
        }
        return inCommit + inOperations
    }

    private static func ids(of content: Content?) -> [UInt8] {
        guard case .inlineChunks(let short) = content?.source else { return [] }
        return ids(in: short.chunks)
    }

    private static func ids(in chunks: [UInt8]) -> [UInt8] {
        var ids: [UInt8] = []
        ChunkList(chunks)?.forEachID { ids += $0 }
        return ids
    }
}
