internal import APIModel
internal import Crypto
internal import Synchronization

// Downloads.
//
// 1. A file is renamed to its destination only when it is complete, matches its checksum and is on
//    disk.
// 2. An interrupted download resumes if a checksum can verify the bytes of the earlier run.
// 3. Symbolic links are created with any target, and `LocalPath` never follows them.
// 4. Viewers can start to read only a file's current version. If a save replaces the planned
//    version, they get the new one, in one request, which outlasts further saves.
extension Transfers {
    package func preview(_ plan: DownloadPlan) {
        for folder in plan.missingFolders { report(.folderPlanned(folder.path.text)) }
        for file in plan.files { reportDownloaded(file) }
    }

    package func execute(_ plan: DownloadPlan) async {
        for file in plan.files {
            plannedByteCount.wrappingAdd(file.remote.byteCount, ordering: .relaxed)
        }
        // Read the umask before any file is created, because reading it changes it briefly.
        _ = LocalPath.creationMask
        let failedFolders = await pool.run { _ in self.createFolders(of: plan) }
        var changedFolders = Set(
            plan.missingFolders.map(\.path).filter { !failedFolders.contains($0) }.map(\.parent))
        let batched = await downloadInBatches(
            plan.files.filter { !failedFolders.contains($0.destination.parent) })
        changedFolders.formUnion(batched.folders)
        let left =
            batched.left + plan.files.filter { failedFolders.contains($0.destination.parent) }
        let written = await inParallel(left) { file -> LocalPath? in
            do {
                guard !failedFolders.contains(file.destination.parent) else { throw Self.noFolder }
                try await self.downloadFollowingSave(file)
                return file.destination.parent
            } catch {
                self.report(.failed(file.destination.text, error))
                return nil
            }
        }
        // New names survive a crash only after their folder is synced.
        await inParallel(Array(changedFolders.union(written.compactMap(\.self)))) { folder in
            do { try await self.pool.run { _ in try folder.openFolder().sync() } } catch {
                self.report(.failed(folder.text, error))
            }
        }
        // Set the permissions of subfolders first, because a parent's permissions may deny access
        // to them.
        let unfinished = plan.unfinishedFolders + plan.missingFolders
        await pool.run { _ in
            for folder in unfinished.reversed() where !failedFolders.contains(folder.path) {
                do {
                    try folder.path.finishFolder(mode: folder.mode, modified: folder.modified)
                } catch { self.report(.failed(folder.path.text, error)) }
            }
        }
    }

    /// Returns the folders that could not be created. This call blocks.
    private func createFolders(of plan: DownloadPlan) -> Set<LocalPath> {
        var failed: Set<LocalPath> = []
        for folder in plan.missingFolders {
            do {
                guard !failed.contains(folder.path.parent) else { throw Self.noFolder }
                try folder.path.createFolder(mode: folder.mode)
                if folder.mode != nil || folder.modified != nil { try folder.path.markUnfinished() }
            } catch {
                failed.insert(folder.path)
                report(.failed(folder.path.text, error))
            }
        }
        return failed
    }

    private static let noFolder = TransferError("its folder could not be created")

    static func partialFile(for file: DownloadPlan.File) throws -> PartialFile {
        let partial = try PartialFile(for: file.destination)
        // The final permissions may be restrictive, so only the owner may read the partial file.
        if file.existing != nil || file.mode != nil { partial.setPermissions(0o600) }
        return partial
    }

    private static func isForbidden(_ error: any Error) -> Bool {
        (error as? APIClient.Refused)?.code == "forbidden"
    }

    private func downloadFollowingSave(_ file: DownloadPlan.File) async throws {
        do {
            try await download(file, mayUseParts: true)
        } catch  where Self.isForbidden(error) {
            guard file.remote.encrypted == nil,
                let current = try? await run({ try file.current($0) }),
                current.remote.version != file.remote.version, current.isLink == file.isLink
            else { throw error }
            plannedByteCount.wrappingAdd(current.remote.byteCount, ordering: .relaxed)
            // The permission to replace a local file depends on the version too.
            if try await isNeeded(current) { try await download(current, mayUseParts: false) }
        }
    }

    private func download(_ file: DownloadPlan.File, mayUseParts: Bool) async throws {
        guard !file.isLink else { return try await run { try self.downloadLink(file, $0) } }
        let partial = try await run { _ in try Self.partialFile(for: file) }
        let checksum: Digest
        do {
            if mayUseParts {
                try await run { try self.reuseLocalBytes(for: file, in: partial, $0) }
                try await downloadDirectly(file.remote, into: partial)
            } else {
                try await run { _ in try partial.restart() }
            }
            checksum = try await run { try Self.complete(partial, with: file.remote, $0) }
        } catch {
            if partial.byteCount == 0 || file.remote.checksum == nil || Self.isForbidden(error) {
                await pool.run { _ in partial.discard() }
            }
            throw error
        }
        try await pool.run { _ in try self.commit(partial, as: file, checksum) }
    }

    private func commit(_ partial: PartialFile, as file: DownloadPlan.File, _ checksum: Digest)
        throws
    {
        do {
            if file.remote.checksum == nil, file.existing?.byteCount == file.remote.byteCount {
                guard try SourceFile(file.destination).checksum() != checksum else {
                    partial.discard()
                    return report(.unchanged(file.destination.text))
                }
                guard options.overwrites else { throw Self.notReplaced }
            }
            try partial.commit(
                modified: file.remote.modified, mode: file.mode, expecting: file.existing)
        } catch {
            partial.discard()
            throw error
        }
        reportDownloaded(file)
    }

    private func downloadLink(_ file: DownloadPlan.File, _ client: APIClient) throws {
        var target: [UInt8] = []
        try client.download(file.remote, from: 0) { target += $0 }
        if let checksum = file.remote.checksum, SHA256.digest(array: target) != checksum {
            throw RemoteFile.damaged
        }
        if file.existing != nil {
            guard try file.destination.linkTarget() != target else {
                return report(.unchanged(file.destination.text))
            }
            guard options.overwrites else { throw Self.notReplaced }
        }
        guard
            try options.allowsUnsafeLinks || Self.staysInside(target, depth: file.depth)
                || isOwnVersion(file.remote, client)
        else {
            throw TransferError(
                "someone else saved this symbolic link, and it may lead out of the downloaded "
                    + "folder; `cairn cat` shows its target, and --unsafe-links creates it")
        }
        try file.destination.createLink(
            to: target, modified: file.remote.modified, expecting: file.existing)
        reportDownloaded(file)
    }

    /// Whether a symbolic link's target stays within the `depth` folders that enclose the link. A
    /// `..` after a name may lead anywhere, because that name may be a symbolic link too.
    private static func staysInside(_ target: [UInt8], depth: Int) -> Bool {
        let (slash, dot) = (UInt8(ascii: "/"), UInt8(ascii: "."))
        let names = target.split(separator: slash).filter { $0 != [dot] }
        let upCount = names.prefix { $0 == [dot, dot] }.count
        return target.first != slash && upCount < depth
            && !names.dropFirst(upCount).contains([dot, dot])
    }

    /// Whether the current user saved this version of the file. The item's `modified_by` can't
    /// tell, since a rename changes it.
    private func isOwnVersion(_ file: RemoteFile, _ client: APIClient) throws -> Bool {
        guard client.login.link == nil else { return false }
        let version = try client.versions(ofFile: file.id).first { $0.id == "\(file.version)" }
        return try version?.savedBy == client.call(API.GetMe()).id
    }

    /// Takes what an interrupted download has left, and what the file at the destination has.
    private func reuseLocalBytes(
        for file: DownloadPlan.File, in partial: PartialFile, _ client: APIClient
    ) throws {
        let remote = file.remote
        try partial.resume(byteCountMax: remote.checksum == nil ? 0 : remote.byteCount)
        pool.progress.received.wrappingAdd(partial.byteCount, ordering: .relaxed)
        pool.progress.reused.wrappingAdd(partial.byteCount, ordering: .relaxed)
        try reuseLocalChunks(for: file, in: partial, client)
    }

    /// Completes the partial file and returns its checksum. A corrupt partial file is downloaded
    /// again.
    private static func complete(
        _ partial: PartialFile, with remote: RemoteFile, _ client: APIClient
    ) throws -> Digest {
        for _ in 0..<2 {
            try client.download(remote, from: partial.byteCount) { try partial.append($0) }
            let checksum = partial.finish()
            if remote.checksum == nil || remote.checksum == checksum { return checksum }
            try partial.restart()
        }
        throw RemoteFile.damaged
    }

    func reportDownloaded(_ file: DownloadPlan.File) {
        report(
            .transferred(
                source: file.source.text, destination: file.destination.text,
                byteCount: file.remote.byteCount))
    }
}
