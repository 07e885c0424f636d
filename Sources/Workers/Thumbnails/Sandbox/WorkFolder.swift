internal import Glibc
internal import Platform

/// Creates the files that programs work on. Programs need them unencrypted, so an encrypted node
/// keeps them in its own memory, where no other user can take their space. All calls block.
package final class WorkFolder: Sendable {
    private static let sharedMemory = "/dev/shm"

    /// The size limit for a file that is read in full, and for each file that is made from it.
    let fileByteCountMax: Int
    /// The size limit for all documents that are being viewed.
    let documentsByteCountMax: Int
    /// The folder in memory that takes the files of other regions. Nil if this one is in memory.
    let companion: WorkFolder?
    private let path: String
    /// Tells this node's folders from those of other nodes on the machine.
    private let prefix: String

    private var isInMemory: Bool { companion == nil }

    /// Uses the folder of the thumbnails, unless `isInMemory`. Removes the leftovers of crashes.
    package init(in dataFolder: String, isInMemory: Bool) {
        var status = stat()
        _ = unsafe stat(dataFolder, &status)
        path = "\(dataFolder)/\(ThumbnailCache.folder)"
        prefix = "work-cairn-\(status.st_dev)-\(status.st_ino)-"
        guard isInMemory else {
            companion = WorkFolder(in: dataFolder, isInMemory: true)
            fileByteCountMax = SandboxedTool.documentByteCountMax
            documentsByteCountMax = 512 << 20
            return
        }
        companion = nil
        let limit = max(48 << 20, (ProcessMemory().byteCountMax ?? 0) / 32)
        fileByteCountMax = min(limit, SandboxedTool.documentByteCountMax)
        documentsByteCountMax = fileByteCountMax
        for (parent, prefix) in [(path, "work-"), (Self.sharedMemory, prefix)] {
            for name in (try? SmallFile.names(in: parent)) ?? [] where name.hasPrefix(prefix) {
                Self.remove("\(parent)/\(name)")
            }
        }
    }

    func makeFile() throws(SandboxFailure) -> WorkFile {
        guard !isInMemory else { return try .inMemory() }
        let name = newPath(in: path)
        defer { _ = unsafe unlink(name) }
        return try WorkFile(unsafe open(name, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0o600))
    }

    /// Creates a private folder, and returns its path. It is in memory if it has to be.
    func makeFolder(holdsContent: Bool) throws(SandboxFailure) -> String {
        var parent = path
        if holdsContent, isInMemory {
            parent = Self.sharedMemory
            let mount = ((try? SmallFile.text(at: "/proc/self/mounts")) ?? "")
                .split(separator: "\n").map { $0.split(separator: " ") }
                .last { $0.count > 2 && $0[1] == parent }
            guard mount?[2] == "tmpfs" else {
                throw SandboxFailure(
                    description: "encrypted files and those of other regions are read in memory; "
                        + "mount a writable tmpfs at \(parent)")
            }
        }
        let folder = newPath(in: parent)
        guard unsafe mkdir(folder, 0o700) == 0 else { throw SandboxFailure("create \(folder)") }
        return folder
    }

    /// Throws if the disk is so full that an output may be incomplete.
    func checkSpace() throws(SandboxFailure) { if !isInMemory { try Self.checkSpace(in: path) } }

    static func checkSpace(in folder: String) throws(SandboxFailure) {
        var status = statvfs()
        guard unsafe statvfs(folder, &status) == 0, status.f_bavail * status.f_frsize < 1 << 20
        else { return }
        throw SandboxFailure(description: "the file system of \(folder) is full; free some space")
    }

    /// A program may have filled the folder with a tree of any depth.
    static func remove(_ folder: String) {
        _ = HelperProcess.run(["/bin/rm", "-rf", "--", folder], within: .seconds(60))
    }

    private func newPath(in parent: String) -> String {
        "\(parent)/\(prefix)\(UInt64.random(in: 0 ... .max))"
    }
}
