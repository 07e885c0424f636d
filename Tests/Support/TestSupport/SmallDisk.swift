internal import Glibc

/// A small in-memory file system, which stays mounted until this object is released.
package final class SmallDisk: Sendable {
    private let path: String

    /// Whether this process may mount. Root in a container often may not.
    package static let isAvailable: Bool = {
        guard let folder = try? ScratchFolder() else { return false }
        return withExtendedLifetime(folder) { SmallDisk(at: folder.path, byteCount: 4096) != nil }
    }()

    /// Mounts the file system; nil if this process isn't allowed to mount.
    package init?(at path: String, byteCount: Int) {
        self.path = path
        _ = unsafe mkdir(path, 0o700)
        guard unsafe mount("tmpfs", path, "tmpfs", 0, "size=\(byteCount)") == 0 else { return nil }
    }

    deinit { _ = unsafe umount2(path, Int32(MNT_DETACH)) }
}
