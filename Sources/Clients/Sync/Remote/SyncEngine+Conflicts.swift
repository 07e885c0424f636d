internal import Chunking
internal import Crypto
internal import Names
internal import Reconcile
internal import TextMerge
internal import World

extension SyncEngine {
    /// Decides what happens to a file whose content has changed on both sides.
    func resolve(_ operation: SyncOperation) async throws -> NextStep {
        guard let local = operation.local, let remote = operation.remote else { return .planAgain }
        _ = try verifiedStatus(of: local, at: requirePath(of: operation.id))
        if try await localFile(operation.id, equals: remote.version, remote.item.content) {
            var equal = local
            equal.item.content = remote.item.content
            trees.setLocal(operation.id, equal)
            return .planAgain
        }
        let refusal = refusal(of: operation)
        var versions: [ServerVersion] = []
        do {
            versions = try await server.versions(of: remote.id)
        } catch let error as ServerError where error.kind == .forbidden && refusal != nil {}
        let current = versions.first { $0.number == remote.version }
        let base = trees[operation.id].synced?.content ?? .unknown
        if base == .unknown {
            let isLost = refusal == nil && current != nil && isLostByRewind(remote)
            // Once a device has been in sync, an old content at a new place is its user's doing.
            let earlier = versions.filter { $0.number < remote.version && saved.lastSynced == nil }
            // If both hold, either file may be the newer one, as after two restores in a row.
            if try await localFile(operation.id, isAmong: earlier) != isLost {
                if isLost { return try saveLocalContent(operation, after: nil) }
                if !mayBeUsersChange(operation.id) { return .local(operation.overwritingLocal) }
            }
        } else if refusal == nil, let version = versions.first(where: { $0.content == base }),
            let request = try await merge(operation, local, remote, base: version)
        {
            return .commit(request)
        }
        if let refusal { return try setAside(operation, because: refusal) }
        return try keepBoth(operation, local.item, remote, savedBy: current?.device)
    }

    /// Whether a user has edited a file, or may have moved it here from a place that now loses it.
    private func mayBeUsersChange(_ id: SyncID) -> Bool {
        let content = trees[id].local?.item.content
        return identity(of: id).map(saved.changedFiles.contains) == true
            || trees.differing.lazy.map { self.trees[$0] }.contains { other in
                other.remote?.item.content == content && other.local?.item.content != content
                    && (other.local != nil || other.synced != nil)
            }
    }

    private func localFile(_ id: SyncID, isAmong versions: [ServerVersion]) async throws -> Bool {
        let content = trees[id].local?.item.content
        if versions.contains(where: { $0.content == content }) { return true }
        for version in versions.filter({ $0.content.byteCount == content?.byteCount }).prefix(4) {
            if try await localFile(id, equals: version.number, version.content) { return true }
        }
        return false
    }

    /// Whether the local file has a version's bytes, although the two were cut differently.
    private func localFile(
        _ id: SyncID, equals version: UInt64, _ content: SyncItem.Content
    ) async throws -> Bool {
        guard let local = trees[id].local, local.item.kind == .file, content.byteCount > 0,
            local.item.content.byteCount == content.byteCount
        else { return false }
        let remoteChunks = try await chunks(of: id, version, content)
        let localOffsets =
            chunkList(of: local.item.content.digest)?.offsets ?? [0, content.byteCount]
        guard localOffsets != remoteChunks.offsets,
            let chunker = Chunker(byteCount: content.byteCount, cutLike: remoteChunks)
        else { return false }
        let file = try folder.open(requirePath(of: id))
        let status = try file.status()
        guard status.matches(local, on: saved.attributes) else { throw ItemFailure.changedLocally }
        guard try await hash(file, status, with: chunker, jobs.epoch) == remoteChunks else {
            return false
        }
        try saveChunkList(remoteChunks)
        return true
    }

    /// The file with the later modification time keeps the name and the id.
    private func keepBoth(
        _ operation: SyncOperation, _ local: SyncItem, _ remote: ServerItem, savedBy: SyncDevice?
    ) throws -> NextStep {
        var options = planOptions
        guard (local.modified, settings.device.id) > (remote.item.modified, savedBy?.id ?? ""),
            isWritable(remote.item.place.parent)
        else {
            return .local(operation.settingAside(as: try freeCopyName(for: local.place)))
        }
        options.deviceName = savedBy.flatMap { $0.name.isEmpty ? nil : $0.name } ?? "server"
        var copy = remote.item
        copy.place.name = trees.freeCopyName(for: copy.place, options)
        let source = ContentSource.version(of: remote.id, remote.version)
        return try saveLocalContent(operation, after: .create(copy, source: source, restoring: nil))
    }

    private func saveLocalContent(
        _ conflict: SyncOperation, after copy: ServerChange.Action?
    ) throws -> NextStep {
        let operation = conflict.overwritingRemote
        guard let update = try change(for: operation) else { return .planAgain }
        let changes =
            copy.map { [ServerChange($0), ServerChange(update, isJoined: true)] }
            ?? [ServerChange(update)]
        return .commit(
            CommitRequest(
                operation: operation, changes: changes, resolution: copy == nil ? nil : .keepBoth))
    }

    // MARK: Merging

    func mayMerge(_ id: SyncID) -> Bool {
        let record = trees[id]
        return settings.mergesText && gitLocation(of: id) == nil
            && [record.local?.item, record.remote?.item, record.synced].allSatisfy {
                $0?.kind == .file && $0?.content != .unknown
                    && $0?.content.byteCount ?? 0 <= TextMerge.byteCountMax
            }
    }

    /// Saves the local text and then the merged text in one transaction, so that both inputs are
    /// versions. The merged text comes back like any remote change.
    private func merge(
        _ conflict: SyncOperation, _ local: LocalItem, _ remote: ServerItem, base: ServerVersion
    ) async throws -> CommitRequest? {
        let id = conflict.id
        guard mayMerge(id) else { return nil }
        let ours = try readSmall(id, expecting: local.item.content)
        guard TextMerge.canMerge(ours) else { return nil }
        let theirs = try await download(id, remote.version, remote.item.content)
        let baseText: [UInt8]
        do {
            baseText = try await download(id, base.number, base.content)
        } catch let error as ServerError where error.kind == .notFound || error.kind == .forbidden {
            return nil
        }
        guard let merged = TextMerge.merge(base: baseText, ours: ours, theirs: theirs) else {
            return nil
        }
        let operation = conflict.overwritingRemote
        let ourChunks =
            chunkList(of: local.item.content.digest)
            ?? Chunker.chunks(of: ours, sizes: settings.chunkSizes)
        let ourSource = try await contentSource(of: ours, ourChunks, for: id, isNewVersion: true)
        var changes = [
            ServerChange(
                .update(id, revision: remote.revision, to: operation.target, source: ourSource))
        ]
        if merged != ours {
            let chunks = Chunker.chunks(of: merged, base: ourChunks, sizes: settings.chunkSizes)
            var item = operation.target
            item.content = SyncItem.Content(
                digest: Digest(ofChunks: chunks), byteCount: merged.count)
            item.modified = max(lane.clock.wallTime(), local.item.modified, remote.item.modified)
            // A second upload for the same file would cancel the first.
            let source = try await contentSource(of: merged, chunks, for: id, isNewVersion: false)
            changes.append(
                ServerChange(
                    .update(id, revision: remote.revision, to: item, source: source), isJoined: true
                ))
        }
        return CommitRequest(operation: operation, changes: changes, resolution: .merge)
    }

    /// Gives a local item the name of a conflicted copy of `place`, in the folder at `parent`.
    func renameAsCopy(_ path: FolderPath, of place: SyncItem.Place, in parent: FolderPath) throws {
        try folder.rename(path, to: parent.appending(freeCopyName(for: place)))
    }

    /// A name for a conflicted copy that no item has, not even one that doesn't sync.
    func freeCopyName(for place: SyncItem.Place) throws -> String {
        let parent = try requirePath(of: place.parent)
        let first = trees.freeCopyName(for: place, planOptions)
        for number in UInt64(1)...1000 {
            let name = number == 1 ? first : Names.numbered(first, number)
            if trees.child(named: name, in: place.parent, on: .remote) == nil,
                !isHeld(.init(parent: place.parent, name: name), at: "\(parent.appending(name))"),
                try folder.status(of: parent.appending(name)) == nil
            {
                return name
            }
        }
        throw ItemFailure.nameTaken
    }
}
