internal import Descriptors
internal import CLinuxFiles
internal import Glibc
internal import Reconcile
internal import Sync
internal import Synchronization

/// Resolves paths below a synced folder.
///
/// 1. No descriptor outlives a call, so the folder's disk can be unmounted.
/// 2. Paths are resolved only in the folder that `refresh` saw last. If that folder is gone, calls
///    fail with `.other`: `.notFound` could be taken for a deletion.
final class FolderRoot: Sendable {
    struct Identity: Equatable {
        let device: UInt64
        let file: FileIdentity

        init(_ status: statx) { (device, file) = (status.device, status.identity) }
    }

    let path: String
    private let accepted = Mutex<Identity?>(nil)
    private let hasOpenAt2: Atomic<Bool>

    init(path: String, usesOpenAt2: Bool) {
        self.path = path
        hasOpenAt2 = Atomic(usesOpenAt2)
    }

    /// The folder that has the path now, or nil if none has.
    func current() throws(FolderError) -> (folder: Descriptor, status: statx)? {
        let flags = Int32(open_path_only) | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC
        let number = unsafe Glibc.open(path, flags)
        if number < 0, [ENOENT, ENOTDIR, ELOOP].contains(errno) { return nil }
        let folder = try Descriptor(number)
        return (folder, try folder.status(of: [0]))
    }

    /// Accepts the folder that has the path now (2).
    func refresh() throws(FolderError) -> LocalStatus? {
        guard let (_, status) = try current() else { return nil }
        accepted.withLock { $0 = Identity(status) }
        return LocalStatus(status)
    }

    /// Opens a folder. Unless `isReadable`, it can only be used to reach the names in it.
    func openFolder(
        _ path: FolderPath, isReadable: Bool = false
    ) throws(FolderError) -> (folder: Descriptor, device: UInt64) {
        guard let (root, status) = try current(), isAccepted(Identity(status)) else {
            throw FolderError(.other, "The synced folder was unmounted, moved or replaced")
        }
        let flags = O_DIRECTORY | (isReadable ? O_RDONLY : Int32(open_path_only))
        if path.bytes.isEmpty {
            return (isReadable ? try root.open(terminated(".".utf8), flags) : root, status.device)
        }
        if hasOpenAt2.load(ordering: .relaxed) {
            let text = terminated(path.bytes)
            let number = root.use { unsafe open_beneath($0, text, flags | O_CLOEXEC) }
            switch number < 0 ? errno : 0 {
            case ENOSYS, EPERM: hasOpenAt2.store(false, ordering: .relaxed)
            // The whole path may be too long although each of its names is not.
            case ENAMETOOLONG, EAGAIN, EINTR: break
            default: return (try Descriptor(number), status.device)
            }
        }
        return (try walk(path, from: root, on: status.device, flags: flags), status.device)
    }

    private func isAccepted(_ identity: Identity) -> Bool {
        accepted.withLock { accepted in
            if accepted == nil { accepted = identity }
            return accepted == identity
        }
    }

    /// Does the work of `openat2` name by name.
    private func walk(
        _ path: FolderPath, from root: Descriptor, on device: UInt64, flags: Int32
    ) throws(FolderError) -> Descriptor {
        var folder = root
        let names = path.names
        for (index, name) in names.enumerated() {
            let isLast = index == names.count - 1
            folder = try folder.open(
                terminated(name), isLast ? flags : O_DIRECTORY | Int32(open_path_only))
            if try folder.status(of: [0]).isMountPoint(on: device) {
                throw FolderError(code: EXDEV)
            }
        }
        return folder
    }

    /// A name in an open folder.
    struct Entry {
        let folder: Descriptor
        let name: [CChar]
        let device: UInt64
        let isTop: Bool

        func status() throws(FolderError) -> LocalStatus {
            let status = try folder.status(of: name)
            return isTop ? LocalStatus(status) : LocalStatus(status, on: device)
        }
    }

    func entry(_ path: FolderPath) throws(FolderError) -> Entry {
        let (folder, device) = try openFolder(path.parent)
        let isTop = path.bytes.isEmpty
        let name = isTop ? terminated(".".utf8) : terminated(path.name)
        return Entry(folder: folder, name: name, device: device, isTop: isTop)
    }
}
