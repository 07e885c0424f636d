internal import Crypto
internal import World

/// The changes in the cluster that an upload will make.
package struct UploadPlan: Sendable {
    struct File: Sendable {
        let source: LocalPath
        /// The local file's `stat` result when the plan was made. Nil for a pipe.
        var status: FileStatus?
        let folder: RemoteFolder
        let name: FileName
        /// The version to replace. The save fails if the cluster has a different version by then.
        let existing: RemoteFile?

        var isLink: Bool { status?.kind == .symbolicLink }
        var destination: String { folder.path.appending(name.text).text }
    }

    var files: [File] = []
    /// The cluster has the content of these files, but with a different mtime or permissions.
    var touchedFiles: [File] = []
    /// These folders exist in the cluster, but with a different mtime or permissions.
    var touchedFolders: [(source: String, id: String, status: FileStatus)] = []
    /// The folders that are missing in the cluster. Parents come first.
    var missingFolders: [RemoteFolder] = []
    /// Missing folders that no file will create, because their source is empty.
    var emptyFolders: [(source: String, folder: RemoteFolder)] = []

    fileprivate mutating func add(_ other: UploadPlan) {
        files += other.files
        touchedFolders += other.touchedFolders
        missingFolders += other.missingFolders
        emptyFolders += other.emptyFolders
    }
}

extension Transfers {
    private struct Entry: Sendable {
        let source: LocalPath
        /// The local file's status, or nil for a pipe.
        let status: FileStatus?
        /// The name in the cluster.
        let name: FileName
    }

    private struct FolderMapping: Sendable {
        let local: LocalPath
        let remote: RemoteFolder
    }

    /// Compares the sources with the cluster, and reports files that are unchanged or can't be
    /// uploaded. Throws only if the destination is unusable.
    ///
    /// Sources go into the folder `destination`, which is created if it is missing. `FOLDER/.`
    /// means the content of a folder. A single file gets the path `destination` itself, unless that
    /// is a folder or ends in a slash.
    package func planUpload(_ sources: [String], to destination: String) async throws -> UploadPlan
    {
        let (top, pairs) = try await run { try self.planSources(sources, to: destination, $0) }
        let parts = await walk(folders: pairs, listing: \.remote.existing) {
            pair, listed -> (UploadPlan, [FolderMapping]) in
            do { return try await self.run { try self.planFolder(pair, listed, $0) } } catch {
                self.report(.failed(pair.local.text, error))
                return (UploadPlan(), [])
            }
        }
        var plan = top
        for part in parts { plan.add(part) }
        // Handing a small file to a thread costs more than reading it.
        var groups: [[UploadPlan.File]] = []
        var weight = Int.max / 2
        for file in plan.files {
            if weight >= 2 << 20 {
                groups.append([])
                weight = 0
            }
            groups[groups.count - 1].append(file)
            weight += max(file.existing?.byteCount ?? 0, 16 << 10)
        }
        let compared = await inParallel(groups) { files in
            (try? await self.run { client in files.map { self.compare($0, client) } })
                ?? files.map { ($0, .differs) }
        }.joined()
        plan.files = compared.filter { $0.comparison == .differs }.map(\.file).filter(mayUpload)
        plan.touchedFiles = compared.filter { $0.comparison == .attributesDiffer }.map(\.file)
        return plan
    }

    /// Whether the file may be uploaded. Reports a local file that differs from the remote one and
    /// is older: it is probably stale, and would hide a later save.
    private func mayUpload(_ file: UploadPlan.File) -> Bool {
        guard !options.overwrites, let status = file.status, let existing = file.existing,
            existing.modified > status.modified
        else { return true }
        let error = TransferError(
            "\(file.destination) is newer in the cluster, modified \(existing.modified.text); "
                + "add --overwrite to replace it")
        report(.failed(file.source.text, error))
        return false
    }

    private func planSources(
        _ sources: [String], to destination: String, _ client: APIClient
    ) throws -> (UploadPlan, [FolderMapping]) {
        guard !Self.wasRepaired(destination) else {
            throw TransferError("the destination \(destination) is not valid UTF-8")
        }
        var path = RemotePath(destination)
        var newName: String?
        if sources.count == 1, !path.names.isEmpty, destination.lastName != nil,
            !destination.hasTrailingSlash,
            (try? LocalPath(root: sources[0]).status())?.kind != .folder,
            try client.resolveIfExists(path.text)?.isFolder != true
        {
            (path, newName) = (path.parent, path.names.last)
        }
        let folder = try RemoteFolder.find(path, client)
        var entries: [Entry] = []
        var emptySource: String?
        for source in sources {
            do {
                let local = LocalPath(root: source)
                let status = source == "-" ? nil : try sourceStatus(of: local)
                if status?.kind == .folder, source.lastName == nil {
                    let content = try self.entries(in: local)
                    entries += content.entries
                    if content.isEmpty { emptySource = source }
                } else if let entry = try entry(for: local, status, named: newName) {
                    entries.append(entry)
                }
            } catch { report(.failed(source, error)) }
        }
        var (plan, pairs) = try planEntries(entries, in: folder, client)
        if !entries.isEmpty || emptySource != nil {
            plan.missingFolders = folder.missingFolders + plan.missingFolders
        }
        if let emptySource { plan.emptyFolders.append((emptySource, folder)) }
        return (plan, pairs)
    }

    /// Returns the status of a local source, or nil for a pipe.
    private func sourceStatus(of source: LocalPath) throws -> FileStatus? {
        guard let status = try source.status() else {
            throw Self.wasRepaired(source.root)
                ? Self.notUTF8 : TransferError("no such file or folder on this machine")
        }
        return status.kind == .stream ? nil : status
    }

    /// Returns nil if the source is excluded.
    private func entry(
        for source: LocalPath, _ status: FileStatus?, named newName: String?
    ) throws -> Entry? {
        let ownName = source.root.lastName ?? source.root
        if options.exclusions.contains(ownName, in: nil, isFolder: status?.kind == .folder) {
            report(.excluded(source.text))
            return nil
        }
        let isUnnamed = ["/dev/stdin", "/dev/fd/", "/proc/self/fd/"].contains {
            source.root.hasPrefix($0)
        }
        guard newName != nil || source.root != "-" && !isUnnamed else {
            throw TransferError("a pipe has no name; give the path of a file as the destination")
        }
        return Entry(source: source, status: status, name: try FileName(newName ?? ownName))
    }

    private static let notUTF8 = TransferError(
        "the name is not valid UTF-8; rename it, for example with convmv")

    private func planFolder(
        _ pair: FolderMapping, _ listed: [RemoteItem]?, _ client: APIClient
    ) throws -> (UploadPlan, [FolderMapping]) {
        let content = try entries(in: pair.local)
        var (plan, pairs) = try planEntries(
            content.entries, in: pair.remote, listed: listed, client)
        if content.isEmpty { plan.emptyFolders.append((pair.local.text, pair.remote)) }
        return (plan, pairs)
    }

    /// Lists a local folder. It counts as empty if it has nothing but excluded entries.
    private func entries(in folder: LocalPath) throws -> (entries: [Entry], isEmpty: Bool) {
        var entries: [Entry] = []
        var hasFailures = false
        let folders = folder.names.map(\.text)
        let opened = try folder.openFolder()
        for bytes in try folder.list() {
            let text = String(validating: bytes, as: UTF8.self)
            let shown = text ?? bytes.map(Self.escaped).joined()
            let path = LocalPath.join(folder.text, shown)
            guard !options.exclusions.contains(shown, in: folders, isFolder: false) else {
                report(.excluded(path))
                continue
            }
            do {
                guard let text else { throw Self.notUTF8 }
                let name = try FileName(text)
                let source = folder.appending(name)
                guard let status = try source.status(in: opened) else {
                    throw TransferError("was deleted while its folder was being read")
                }
                if status.kind == .folder,
                    options.exclusions.contains(text, in: folders, isFolder: true)
                {
                    report(.excluded(path))
                } else {
                    entries.append(Entry(source: source, status: status, name: name))
                }
            } catch {
                hasFailures = true
                report(.failed(path, error))
            }
        }
        return (entries, entries.isEmpty && !hasFailures)
    }

    private static func escaped(_ byte: UInt8) -> String {
        byte < 0x80 ? String(Unicode.Scalar(byte)) : "\\x" + String(byte, radix: 16)
    }

    private func planEntries(
        _ entries: [Entry], in folder: RemoteFolder, listed: [RemoteItem]? = nil,
        _ client: APIClient
    ) throws -> (UploadPlan, [FolderMapping]) {
        let entries = withoutCollisions(
            entries, name: { $0.name }, source: { $0.source.text },
            destination: { folder.path.appending($0.text).text })
        let items = try folder.items(named: entries.map(\.name.text), listed: listed, client)
        var plan = UploadPlan()
        var pairs: [FolderMapping] = []
        for entry in entries {
            var item = items[entry.name.text]
            let path = folder.path.appending(entry.name.text)
            let kind = entry.status?.kind ?? .file
            do {
                // The listing doesn't decide this, because the server could hide the vault.
                if folder.vaultKey == nil, try client.knownVaults().entry(containing: path) != nil {
                    item = try client.resolve(path.text)
                }
                guard kind == .file || kind == .folder || kind == .symbolicLink else {
                    throw TransferError("is \(kind.noun), which cannot be uploaded")
                }
                if let item, item.kind != kind {
                    throw TransferError(
                        "is \(kind.noun), but \(path.text) is \(item.kind.noun) "
                            + "in the cluster; rename or remove one of them")
                }
                if kind != .folder {
                    plan.files.append(
                        UploadPlan.File(
                            source: entry.source, status: entry.status, folder: folder,
                            name: entry.name, existing: try item.map { try RemoteFile($0) }))
                    continue
                }
                let remote =
                    try item.map { try RemoteFolder($0, at: path, client) }
                    ?? RemoteFolder(missing: entry.name.text, in: folder, like: entry.status)
                if item == nil { plan.missingFolders.append(remote) }
                if let item, let status = entry.status, client.link == nil,
                    item.mode != status.permissions || item.modificationTime != status.modified
                {
                    plan.touchedFolders.append((entry.source.text, item.id, status))
                }
                pairs.append(FolderMapping(local: entry.source, remote: remote))
            } catch { report(.failed(entry.source.text, error)) }
        }
        return (plan, pairs)
    }

    private enum FileComparison: Sendable { case equal, attributesDiffer, differs }

    /// Compares a local file with its remote version, and reports it if unchanged. A read error is
    /// left for the upload to report.
    private func compare(
        _ file: UploadPlan.File, _ client: APIClient
    ) -> (file: UploadPlan.File, comparison: FileComparison) {
        guard !options.uploadsAll, let status = file.status, let existing = file.existing,
            existing.byteCount == status.byteCount
        else { return (file, .differs) }
        var current = status
        if options.comparesContent || !existing.isEvidentCopy(of: status) {
            guard let checksum = checksum(of: existing, client),
                let read = try? SourceFile(file.source, isLink: file.isLink),
                (try? read.checksum()) == checksum
            else { return (file, .differs) }
            current = read.status
        }
        guard current.modified == existing.modified, current.permissions == existing.mode else {
            var file = file
            file.status = current
            return (file, .attributesDiffer)
        }
        report(.unchanged(file.source.text))
        return (file, .equal)
    }

    /// The server knows no checksum of a file in a vault, so the file is read.
    private func checksum(of file: RemoteFile, _ client: APIClient) -> Digest? {
        guard file.encrypted != nil else { return file.checksum }
        var hasher = SHA256()
        do { try client.download(file, from: 0) { hasher.update(array: $0) } } catch { return nil }
        return hasher.finish()
    }
}
