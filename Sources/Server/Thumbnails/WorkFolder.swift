internal import Glibc
internal import Platform
internal import Synchronization
internal import World

/// Holds the workspaces and the documents that are being viewed. External programs need these files
/// unencrypted, so an encrypted node keeps them in memory. All calls block.
package final class WorkFolder: Sendable {
    private struct Claim {
        let path: String
        /// Tells other nodes on this machine that the folder is no leftover.
        let lock: FolderLock
    }

    private static let memory = "/dev/shm"
    private static let prefix = "cairn-work-"

    /// The size limit for a file that is read in full, and for each file that is made from it.
    let fileByteCountMax: Int
    /// The size limit for all documents that are being viewed.
    let documentsByteCountMax: Int
    /// The folder in memory that takes the files of other regions. Nil if this one is in memory.
    let companion: WorkFolder?
    private let pathOnDisk: String?
    private let claim = Mutex<Claim?>(nil)

    /// Uses the folder of the thumbnails, unless `isInMemory`. Removes the leftovers of crashes.
    package init(in dataFolder: String, isInMemory: Bool) {
        let folder = "\(dataFolder)/\(ThumbnailCache.folder)"
        Self.removeWorkspaces(in: folder)
        companion = isInMemory ? nil : WorkFolder(in: dataFolder, isInMemory: true)
        guard isInMemory else {
            pathOnDisk = folder
            (fileByteCountMax, documentsByteCountMax) = (
                SandboxedTool.documentByteCountMax, 512 << 20
            )
            return
        }
        pathOnDisk = nil
        var limit = max(48 << 20, (ProcessMemory().byteCountMax ?? 0) / 32)
        var status = statvfs()
        if unsafe statvfs(Self.memory, &status) == 0, status.f_blocks > 0 {
            limit = min(limit, Int(status.f_blocks * status.f_frsize) / 4)
        }
        fileByteCountMax = min(limit, SandboxedTool.documentByteCountMax)
        documentsByteCountMax = fileByteCountMax
        Self.removeAbandonedFolders()
    }

    /// Creates a folder, and returns its path.
    func makeFolder(_ name: String) throws -> String {
        let path = try "\(pathOnDisk ?? pathInMemory())/work-\(name)"
        try SmallFile.makeFolder(path)
        return path
    }

    /// Frees the memory, which would outlast the process.
    package func close() {
        companion?.close()
        guard let claim = claim.withLock({ $0.take() }) else { return }
        withExtendedLifetime(claim) { Self.remove(claim.path) }
    }

    private func pathInMemory() throws -> String {
        try claim.withLock { claim in
            // systemd empties a user's shared memory when the user logs out.
            if let claim, Self.isOwnFolder(claim.path) { return claim.path }
            let new = try Self.claimFolder()
            claim = new
            return new.path
        }
    }

    /// The name is random, because all users share the parent. It gets its prefix once it is locked.
    private static func claimFolder() throws -> Claim {
        let mount = ((try? SmallFile.text(at: "/proc/self/mounts")) ?? "").split(separator: "\n")
            .map { $0.split(separator: " ") }.last { $0.count > 2 && $0[1] == memory }
        var template = Array("\(memory)/cairn-new-XXXXXX".utf8CString)
        guard mount?[2] == "tmpfs", unsafe mkdtemp(&template) != nil else {
            throw SandboxFailure(
                description: "encrypted files and those of other regions are read in memory;  "
                    + "mount a writable tmpfs at \(memory)")
        }
        let draft = String(decoding: template.dropLast().map(UInt8.init), as: UTF8.self)
        let claim = Claim(
            path: "\(memory)/\(prefix)\(draft.suffix(6))", lock: try FolderLock(folder: draft))
        try SmallFile.rename(draft, to: claim.path)
        return claim
    }

    private static func removeAbandonedFolders() {
        for name in (try? SmallFile.names(in: memory)) ?? [] where name.hasPrefix(prefix) {
            let path = "\(memory)/\(name)"
            guard isOwnFolder(path), let lock = try? FolderLock(folder: path) else { continue }
            withExtendedLifetime(lock) { remove(path) }
        }
    }

    private static func isOwnFolder(_ path: String) -> Bool {
        var status = stat()
        return unsafe lstat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR
            && status.st_uid == geteuid()
    }

    private static func remove(_ folder: String) {
        removeWorkspaces(in: folder)
        ThumbnailCache.remove(folder)
    }

    private static func removeWorkspaces(in folder: String) {
        for name in (try? SmallFile.names(in: folder)) ?? [] where name.hasPrefix("work-") {
            ThumbnailCache.remove("\(folder)/\(name)")
        }
    }
}
