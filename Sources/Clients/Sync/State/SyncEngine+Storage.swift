internal import Chunking
internal import Crypto
internal import Reconcile

/// How the engine's memory relates to the store.
struct StorageState {
    var isLoaded = false
    /// Whether a run that changes nothing has rejoined, so that the folder's marker doesn't match.
    var isMarkerUnwritten = false
    /// The copy of `SyncEngine.saved` that the store has.
    var stored = SavedState()
    /// The changed records that were already taken from the trees.
    var unsavedIDs: [SyncID] = []
    /// The rows that go with the next commit.
    var writes: [StateWrite] = []
    /// Whether the next commit advances the pass number, which also makes it durable.
    var advancesPass = false
    /// Whether the store has a synced item. Until it does, a rejoin forgets nothing.
    var hasBase = false
    var hasNewChunkLists = false
}

extension SyncEngine {
    /// Forgets everything that a crash would, so that the next pass loads the state again.
    func unload() {
        cancelJobs()
        trees = SyncTrees(root: server.root)
        storage = StorageState()
        scanner = ScannerState()
        work = WorkState()
        feed.forget()
    }

    func loadIfNeeded() throws {
        guard !storage.isLoaded else { return }
        do {
            try load()
        } catch let error as StateError where error.isDamaged {
            try discardDamagedState()
        }
    }

    /// Empties the store, but keeps the user's choices if they could still be read.
    func discardDamagedState() throws {
        unload()
        saved.marker.pairing = 0
        if !isReadOnly { try store.reset() }
        storage.isLoaded = true
    }

    private func load() throws {
        saved = SavedState()
        if let row = try store.value(for: SavedState.key, in: .settings) {
            saved = try SavedState(decoding: row)
        }
        storage.stored = saved
        if saved.root != server.root { saved.marker.pairing = 0 }
        try forEachRow(in: .items) { key, value in
            let record = try SyncRecord(decoding: value)
            if record.synced != nil { storage.hasBase = true }
            trees.load(record, as: SyncID(key: key))
            noteLargeFile(record.remote)
        }
        // Ids that no loaded item has are given out again.
        if let end = saved.joinedIDsEnd, end.isProvisional {
            saved.joinedIDsEnd = min(end, trees.newProvisionalID())
        }
        trees.pruneRemoved()
        try forEachRow(in: .intents) { key, value in
            if key == LocalIntent.key {
                work.localIntents = try [LocalIntent](decoding: value)
            } else {
                work.commits.append(try CommitIntent(decoding: value))
            }
        }
        findMissingItems()
        storage.isLoaded = true
    }

    private func forEachRow(
        in table: StateTable, _ body: (_ key: [UInt8], _ value: [UInt8]) throws -> Void
    ) throws {
        var failure: (any Error)?
        try store.forEach(in: table) { key, value in
            guard failure == nil else { return }
            do { try body([UInt8](row: key), [UInt8](row: value)) } catch { failure = error }
        }
        if let failure { throw failure }
    }

    func keys(in table: StateTable) throws -> [[UInt8]] {
        var keys: [[UInt8]] = []
        try store.forEach(in: table) { key, _ in keys.append([UInt8](row: key)) }
        return keys
    }

    /// Adds the creation or removal of an intent to the next commit.
    func setIntent(_ value: [UInt8]?, for key: [UInt8]) {
        storage.writes.append(StateWrite(.intents, key: key, value: value))
        storage.advancesPass = true
    }

    /// Commits everything that has changed in memory.
    func save(isDurable: Bool = false) throws {
        // The ids stay until they are stored. A later save would otherwise store the cursor alone.
        storage.unsavedIDs += trees.takeUnsaved()
        let ids = storage.unsavedIDs
        guard !isReadOnly else { return storage.unsavedIDs = [] }
        guard !ids.isEmpty || !storage.writes.isEmpty || saved != storage.stored else { return }
        if storage.advancesPass { try advanceMarker() }

        // The first save of a large folder is split to bound memory. A crash in it means a rejoin.
        let sliceCount = 20_000
        var rest = ids[...]
        let maySplit = !storage.hasBase && storage.writes.isEmpty
        while maySplit, rest.count > sliceCount {
            var incomplete = saved
            incomplete.marker.pairing = 0
            try store.commit(
                rows(of: rest.prefix(sliceCount)) + [row(incomplete)], isDurable: false)
            storage.stored = incomplete
            rest = rest.dropFirst(sliceCount)
        }
        var writes = rows(of: rest) + storage.writes
        if saved != storage.stored { writes.append(row(saved)) }
        try store.commit(writes, isDurable: isDurable || storage.advancesPass)
        storage.stored = saved
        storage.unsavedIDs = []
        storage.writes = []
        storage.advancesPass = false
        guard onDemandFolder != nil else { return }
        ids.forEach(releaseIfSynced)
        work.changedSources?.formUnion(ids)
    }

    /// Commits only the list of the unlocked folders.
    func saveUnlockedFolders() throws {
        var state = storage.stored
        state.unlockedFolders = saved.unlockedFolders
        try store.commit([row(state)], isDurable: true)
        storage.stored = state
    }

    private func row(_ state: SavedState) -> StateWrite {
        StateWrite(.settings, key: SavedState.key, value: state.encoded)
    }

    private func rows(of ids: ArraySlice<SyncID>) -> [StateWrite] {
        ids.map { id in
            let record = trees[id]
            if record.synced != nil { storage.hasBase = true }
            return StateWrite(.items, key: id.key, value: record.isEmpty ? nil : record.encoded)
        }
    }

    /// Tells an on-demand folder whether an item may be changed, and if it may evict a file's bytes.
    private func releaseIfSynced(_ id: SyncID) {
        let record = trees[id]
        if let local = record.local {
            onDemandFolder?.setWritable(isWritable(id), for: local.identity)
        }
        guard let local = record.local, let remote = record.remote, local.item.kind == .file,
            local.item.content == remote.item.content, local.changeTime != .zero
        else { return }
        onDemandFolder?.markSynced(local.identity, changeTime: local.changeTime, as: remote)
    }

    // MARK: Chunk lists

    /// The cuts at which large content has its digest, if this device has seen them.
    func chunkList(of digest: Digest) -> [ChunkInfo]? {
        guard let row = try? store.value(for: digest.array, in: .chunks),
            let chunks = try? [ChunkInfo](decoding: row), Digest(ofChunks: chunks) == digest
        else { return nil }
        return chunks
    }

    func saveChunkList(_ chunks: [ChunkInfo]) throws {
        guard !isReadOnly else { return }
        let key = Digest(ofChunks: chunks).array
        try store.commit([StateWrite(.chunks, key: key, value: chunks.encoded)], isDurable: false)
        storage.hasNewChunkLists = true
    }

    func removeUnusedChunkLists() throws {
        guard storage.hasNewChunkLists else { return }
        var unused = Set(
            try keys(in: .chunks).filter { $0.count == Digest.byteCount }.map(Digest.init(array:)))
        for id in trees.allIDs {
            let record = trees[id]
            for case let item? in [record.local?.item, record.synced, record.remote?.item] {
                unused.remove(item.content.digest)
            }
        }
        // A displaced file is compared with its expected content before it is removed.
        // A power cut could bring back one whose removal isn't durable.
        guard unused.isEmpty || (try? folder.sync(.privateFolder)) != nil,
            let displaced = try? folder.list(.privateFolder).entries
        else { return }
        for (name, _) in displaced { unused.subtract(SwapName(name)?.expendable ?? []) }
        storage.writes += unused.sorted().map { StateWrite(.chunks, key: $0.array, value: nil) }
        storage.hasNewChunkLists = false
    }

    /// Whether an item's content is hashed and transferred in chunks, by a job.
    func isLarge(_ item: SyncItem) -> Bool {
        item.kind == .file && item.content.byteCount > settings.chunkSizes.minimum
    }
}
