internal import APIModel
internal import Crypto
internal import World

/// The local changes that a download will make.
package struct DownloadPlan: Sendable {
    struct File: Sendable {
        let source: RemotePath
        let remote: RemoteFile
        let destination: LocalPath
        /// The local file when the plan was made. It is not replaced if it has changed since.
        let existing: FileStatus?
        let isLink: Bool
        /// The number of downloaded folders that contain the file.
        let depth: Int
        let mode: UInt32?

        /// The same download, of the version that the file has now.
        func current(_ client: APIClient) throws -> File {
            let item = RemoteItem(try client.call(API.GetItem { $0.id = self.remote.id }))
            let remote = try RemoteFile(item)
            return File(
                source: source, remote: remote, destination: destination, existing: existing,
                isLink: item.isSymbolicLink(byteCount: remote.byteCount), depth: depth,
                mode: item.mode)
        }
    }

    struct Folder: Sendable {
        let path: LocalPath
        var mode: UInt32?
        var modified: WallTime?
    }

    var files: [File] = []
    /// The local folders to create. Parents come first.
    var missingFolders: [Folder] = []
    /// The folders that an interrupted download has created. Parents come first.
    var unfinishedFolders: [Folder] = []
}

extension Transfers {
    /// The cluster allows 100 levels. This limit stops endless recursion if a faulty server reports
    /// a cycle.
    private static let depthMax = 128

    private struct RemoteEntry: Sendable {
        let source: RemotePath
        let item: RemoteItem
        /// The name that the item gets on the local disk.
        let name: FileName
        /// The remote folders from the download's source argument down to this entry's parent.
        /// Empty for the source itself.
        let ancestors: [(id: String, name: String)]
    }

    private struct FolderJob: Sendable {
        let entry: RemoteEntry
        let local: LocalPath
        let isMissing: Bool
    }

    /// Compares the sources with the local files, and reports files that are unchanged or can't be
    /// downloaded. Throws only if the destination is unusable.
    ///
    /// Sources and destination follow the rules of `planUpload`.
    package func planDownload(
        _ sources: [String], to destination: String, asOf past: PointInTime? = nil
    ) async throws -> DownloadPlan {
        let (top, jobs) = try await run { try self.planSources(sources, to: destination, past, $0) }
        let parts = await walk(folders: jobs, listing: { past == nil ? $0.entry.item : nil }) {
            job, listed -> (DownloadPlan, [FolderJob]) in
            do { return try await self.run { try self.planFolder(job, listed, past, $0) } } catch {
                self.report(.failed(job.entry.source.text, error))
                return (DownloadPlan(), [])
            }
        }
        let files = await inParallel(top.files + parts.flatMap(\.files)) {
            file -> DownloadPlan.File? in
            do { return try await self.isNeeded(file) ? file : nil } catch {
                self.report(.failed(file.destination.text, error))
                return nil
            }
        }
        return DownloadPlan(
            files: files.compactMap(\.self),
            missingFolders: top.missingFolders + parts.flatMap(\.missingFolders),
            unfinishedFolders: parts.flatMap(\.unfinishedFolders))
    }

    private func planSources(
        _ sources: [String], to destination: String, _ past: PointInTime?, _ client: APIClient
    ) throws -> (DownloadPlan, [FolderJob]) {
        var folder = LocalPath(root: destination)
        // An earlier download may have created this symbolic link, so it is followed only if the
        // path ends in a slash.
        let isLink = (try? folder.linkTarget()) != nil
        let isFolder = try !isLink && destinationStatus(of: folder)?.kind == .folder
        let mayRename = sources.count == 1 && !isFolder && !destination.hasTrailingSlash
        var entries: [RemoteEntry] = []
        var hasContentSource = false
        for source in sources {
            let path = RemotePath(source)
            do {
                let item = try past?.item(at: path, client) ?? client.resolve(path.text)
                guard !item.isFolder || source.lastName != nil else {
                    entries += try self.entries(in: item, at: path, [(item.id, "")], past, client)
                    hasContentSource = true
                    continue
                }
                // The local name is the one that the user typed. A bare ID or public link uses the
                // remote name.
                var name = path.lastName ?? item.name
                var isTyped = path.lastName != nil
                guard !options.exclusions.contains(name, in: nil, isFolder: item.isFolder) else {
                    report(.excluded(path.text))
                    continue
                }
                if mayRename, !item.isFolder, let newName = destination.lastName {
                    let above = String(
                        decoding: destination.utf8.dropLast(newName.utf8.count), as: UTF8.self)
                    (folder, name) = (LocalPath(root: above.isEmpty ? "." : above), newName)
                    isTyped = true
                }
                guard isTyped || name.utf8.first != UInt8(ascii: ".") else {
                    let advice = item.isFolder ? "add /. to get its content" : "give a file as DEST"
                    throw TransferError("the server suggests the hidden name \(name); \(advice)")
                }
                entries.append(
                    RemoteEntry(source: path, item: item, name: try FileName(name), ancestors: []))
            } catch { report(.failed(path.text, error)) }
        }
        guard !entries.isEmpty || hasContentSource else { return (DownloadPlan(), []) }
        guard !isLink || folder.root != destination else {
            throw TransferError(
                "\(destination) is a symbolic link; write \(destination)/ to follow it")
        }
        let kind = try destinationStatus(of: folder)?.kind
        if let kind, kind != .folder {
            throw TransferError(
                "\(folder.text) is \(kind.noun); choose a folder as the destination")
        }
        var (plan, jobs) = planEntries(entries, in: folder, isMissing: kind == nil, past, client)
        if kind == nil { plan.missingFolders = [DownloadPlan.Folder(path: folder)] }
        return (plan, jobs)
    }

    private func destinationStatus(of path: LocalPath) throws -> FileStatus? {
        do {
            let status = try path.status()
            guard status != nil || !Self.wasRepaired(path.root) else {
                throw TransferError("the name is not valid UTF-8; choose another destination")
            }
            return status
        } catch { throw TransferError("\(path.text): \(error)") }
    }

    private func planFolder(
        _ job: FolderJob, _ listed: [RemoteItem]?, _ past: PointInTime?, _ client: APIClient
    ) throws -> (DownloadPlan, [FolderJob]) {
        let folder = job.entry
        guard folder.ancestors.count < Self.depthMax,
            !folder.ancestors.contains(where: { $0.id == folder.item.id })
        else { throw TransferError("the server lists this folder inside itself, or too deep") }
        let ancestors = folder.ancestors + [(id: folder.item.id, name: folder.name.text)]
        let entries = try entries(
            in: folder.item, at: folder.source, ancestors, listed: listed, past, client)
        var (plan, jobs) = planEntries(
            entries, in: job.local, isMissing: job.isMissing, past, client)
        let local = DownloadPlan.Folder(
            path: job.local, mode: folder.item.mode, modified: folder.item.modificationTime)
        if job.isMissing {
            plan.missingFolders = [local]
        } else if job.local.isUnfinished() {
            plan.unfinishedFolders = [local]
        }
        return (plan, jobs)
    }

    /// Lists a remote folder, which is the last of `ancestors`.
    private func entries(
        in folder: RemoteItem, at path: RemotePath, _ ancestors: [(id: String, name: String)],
        listed: [RemoteItem]? = nil, _ past: PointInTime?, _ client: APIClient
    ) throws -> [RemoteEntry] {
        let folders = ancestors.dropFirst().map(\.name)
        let listing =
            try (past?.items(in: folder, client) ?? listed).map { FolderListing(items: $0) }
            ?? client.listing(of: folder, at: path)
        for problem in listing.problems { report(.failed(path.text, problem)) }
        if APIClient.isVault(holding: listing.items) {
            let advice = past == nil ? "; run `cairn vault unlock` first to get its files" : ""
            report(.warning(path.text, message: "this vault is downloaded as ciphertext\(advice)"))
        }
        for item in past == nil ? try client.unencryptedItems(in: folder, at: path) : [] {
            let error = VaultAccessError(
                "it is in the vault's folder, but not encrypted; `cairn get id:\(item.id)` downloads it"
            )
            report(.failed(path.appending(item.name).text, error))
        }
        return listing.items.compactMap { item in
            let source = path.appending(item.name)
            guard !options.exclusions.contains(item.name, in: folders, isFolder: item.isFolder)
            else {
                report(.excluded(source.text))
                return nil
            }
            do {
                let name = try FileName(item.name)
                let item = past == nil ? try client.entering(item, at: source) : item
                return RemoteEntry(source: source, item: item, name: name, ancestors: ancestors)
            } catch {
                report(.failed(source.text, error))
                return nil
            }
        }
    }

    private func planEntries(
        _ entries: [RemoteEntry], in folder: LocalPath, isMissing: Bool, _ past: PointInTime?,
        _ client: APIClient
    ) -> (DownloadPlan, [FolderJob]) {
        let entries = withoutCollisions(
            entries, name: { $0.name }, source: { $0.source.text },
            destination: { folder.appending($0).text })
        var local = LocalNameMatcher(in: folder)
        var plan = DownloadPlan()
        var jobs: [FolderJob] = []
        for entry in entries {
            var path = folder.appending(entry.name)
            do {
                var status: FileStatus?
                if !isMissing { (path, status) = try local.find(entry.name) }
                let kind = entry.item.kind
                if let status, status.kind != kind {
                    throw TransferError(
                        "is \(status.kind.noun), but \(entry.source.text) is \(kind.noun) in the "
                            + "cluster; rename or remove one of them")
                }
                if kind == .folder {
                    jobs.append(FolderJob(entry: entry, local: path, isMissing: status == nil))
                    continue
                }
                let remote =
                    try past?.version(of: entry.item, client) ?? RemoteFile(entry.item)
                plan.files.append(
                    DownloadPlan.File(
                        source: entry.source, remote: remote, destination: path, existing: status,
                        isLink: entry.item.isSymbolicLink(byteCount: remote.byteCount),
                        depth: entry.ancestors.count, mode: entry.item.mode))
            } catch { report(.failed(path.text, error)) }
        }
        return (plan, jobs)
    }

    /// Whether the file has to be downloaded. Reports it if it is unchanged, and throws if the
    /// local file differs and must not be replaced.
    func isNeeded(_ file: DownloadPlan.File) async throws -> Bool {
        guard let existing = file.existing else { return true }
        if existing.byteCount == file.remote.byteCount {
            var isEqual = !options.comparesContent && file.remote.isEvidentOriginal(of: existing)
            if !isEqual {
                // Without a checksum, the file must be downloaded to see whether it differs.
                guard let checksum = file.remote.checksum else { return true }
                isEqual = try await run { _ in
                    try SourceFile(file.destination, isLink: file.isLink).checksum() == checksum
                }
            }
            if isEqual {
                report(.unchanged(file.destination.text))
                return false
            }
        }
        guard options.overwrites else { throw Self.notReplaced }
        return true
    }

    static let notReplaced = TransferError(
        "the local file has different content, and was kept; --overwrite overwrites it")
}

/// Matches remote names to the entries of one local folder.
private struct LocalNameMatcher {
    private struct ClaimedLocalName: Hashable {
        let lowercasedName: String
        let identity: FileStatus.Identity
    }

    private let folder: LocalPath
    /// The folder's names in their local spelling. Only names outside ASCII need this listing.
    private var spellings: Set<FileName>?
    private var claims: Set<ClaimedLocalName> = []

    init(in folder: LocalPath) { self.folder = folder }

    mutating func find(_ name: FileName) throws -> (LocalPath, FileStatus?) {
        var path = folder.appending(name)
        var status = try path.status()
        // The cluster normalizes names, so the local file may be spelled differently.
        if status == nil, name.text.utf8.contains(where: { $0 >= 0x80 }) {
            if spellings == nil {
                let texts = try folder.list().compactMap { String(validating: $0, as: UTF8.self) }
                spellings = Set(texts.compactMap { try? FileName($0) })
            }
            if let spellings, let index = spellings.firstIndex(of: name) {
                path = folder.appending(spellings[index])
                status = try path.status()
            }
        }
        guard let status else { return (path, nil) }
        let claim = ClaimedLocalName(
            lowercasedName: name.text.lowercased(), identity: status.identity)
        guard claims.insert(claim).inserted else {
            throw TransferError(
                "another remote name differs only in case, and leads to the same local file; "
                    + "rename one of them")
        }
        return (path, status)
    }
}
