internal import Reconcile
internal import World

extension SyncEngine {
    /// Makes sure that the folder is the one that the state describes, and rejoins if it isn't.
    /// Returns false if the folder or its marker is missing.
    func checkPairing() throws -> Bool {
        guard let top = try topIdentity() else { return false }
        if saved.marker.pairing == 0 {
            try rejoin()
        } else if !storage.isMarkerUnwritten {
            guard let bytes = try readMarker() else { return false }
            let marker = Marker.parse(bytes)
            if try isIncompleteCopy() {
                try rejoin()
            } else if marker == saved.marker.next {
                // The last run ended between writing the marker and committing the state.
                if !isReadOnly { try flushMarker() }
                saved.marker = saved.marker.next
                try save(isDurable: true)
            } else if marker != saved.marker {
                try rejoin()
            }
        }
        if scanner.top != top {
            scanner.top = top
            scanner.watched = []
            scanner.needsFullScan = true
            scanner.hasProbed = false
        }
        probeAttributes()
        return true
    }

    /// Whether the folder was copied or restored together with its marker, and something is missing.
    /// The files that such a copy lacks weren't deleted, and those that it cut short weren't edited.
    private func isIncompleteCopy() throws -> Bool {
        let birthTime = try existingStatus(of: .privateFolder)?.identity.birthTime ?? .zero
        guard birthTime != .zero, onDemandFolder == nil else { return false }
        guard birthTime != saved.folderBirthTime else { return false }
        if saved.folderBirthTime != .zero, trees.allIDs.contains(where: isMissingOrShort) {
            return true
        }
        saved.folderBirthTime = birthTime
        return false
    }

    private func isMissingOrShort(_ id: SyncID) -> Bool {
        guard let item = trees[id].local?.item, let path = path(of: id) else { return false }
        guard let status = try? folder.status(of: path) else { return true }
        return item.kind == .file && status.byteCount < item.content.byteCount
    }

    /// Throws if the folder was unmounted or restored since `checkPairing`.
    func verifyMarker() throws {
        guard !isReadOnly else { return }
        guard try readMarker().flatMap(Marker.parse) == saved.marker else {
            throw Interruption.restart
        }
    }

    func advanceMarker() throws {
        try verifyMarker()
        let next = saved.marker.next
        try folder.openForWriting(.marker).write(next.line, at: next.offset)
        try flushMarker()
        saved.marker = next
    }

    /// Forgets the trees, so that the planner pairs both sides by path and deletes nothing.
    func rejoin() throws {
        guard let top = try topIdentity() else { throw Interruption.stop(.folderMissing) }
        let (old, stored) = (saved, storage.stored)
        unload()
        storage.isLoaded = true
        storage.stored = stored
        scanner.top = top
        saved = SavedState(
            root: server.root, isPaused: old.isPaused,
            exclusions: old.exclusions.map { SavedState.Exclusion(path: $0.path) },
            rewind: old.marker.pairing == 0 ? old.rewind : nil,
            unlockedFolders: old.unlockedFolders, attributes: old.attributes, holds: old.holds)
        saved.mayHaveLostRevocations = old.mayHaveLostRevocations
        saved.mayHaveHiddenItems = old.mayHaveHiddenItems
        saved.formerItems = old.formerItems
        saved.isJoining = saved.rewind == nil
        if saved.rewind != nil {
            (saved.changedFiles, saved.seenFiles) = (old.changedFiles, old.seenFiles)
        }
        saved.wasSynced = old.wasSynced || old.marker.pairing != 0 || (try? readMarker()) != nil
        guard !isReadOnly else {
            saved.marker.pairing = 1
            storage.isMarkerUnwritten = true
            return
        }
        for table in [StateTable.items, .intents] {
            storage.writes += try keys(in: table).map { StateWrite(table, key: $0, value: nil) }
        }
        try save(isDurable: true)

        try createMarker(Marker(pairing: random.next() | 1, pass: 0))
    }

    private func createMarker(_ marker: Marker) throws {
        if try folder.status(of: .privateFolder) == nil {
            try folder.createFolder(.privateFolder, mode: 0o700)
        }
        try folder.openForWriting(.marker).write(marker.line + marker.line, at: 0)
        try flushMarker()
        try folder.sync(.privateFolder)
        try folder.sync(.top)
        saved.folderBirthTime = try folder.status(of: .privateFolder)?.identity.birthTime ?? .zero
        saved.marker = marker
        try save(isDurable: true)
    }

    /// Writes a missing marker again, if the folder still has items that no copy of it could have.
    func restoreMarkerIfDeleted() throws {
        guard saved.marker.pairing != 0, work.localIntents.isEmpty, try topIdentity() != nil,
            try readMarker() == nil
        else {
            return
        }
        let isSameFolder = trees.children(of: trees.root, on: .local).contains { id in
            guard let identity = identity(of: id), let path = path(of: id) else { return false }
            return identity.birthTime != .zero
                && (try? folder.status(of: path))?.identity == identity
        }
        if isSameFolder { try createMarker(saved.marker) }
    }

    /// Whether a store holds the state of a folder, wherever that folder was.
    package static func isState(_ store: any SyncStateStore, of folder: any SyncFolder) -> Bool {
        guard let row = try? store.value(for: SavedState.key, in: .settings),
            let bytes = try? folder.open(.marker).read(at: 0, count: 2 * Marker.lineByteCount),
            let marker = Marker.parse(bytes)
        else { return false }
        return (try? SavedState(decoding: row))?.marker.pairing == marker.pairing
    }

    private func flushMarker() throws { try folder.sync(.marker) }

    private func topIdentity() throws -> FileIdentity? {
        try existingStatus(of: .top).flatMap { $0.kind == .folder ? $0.identity : nil }
    }

    private func readMarker() throws -> [UInt8]? {
        do {
            return try folder.open(.marker).read(at: 0, count: 2 * Marker.lineByteCount)
        } catch  where error.isAbsence {
            return nil
        }
    }
}
