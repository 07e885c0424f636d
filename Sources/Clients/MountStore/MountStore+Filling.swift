internal import Descriptors
internal import Glibc
internal import World

/// The state of a store whose first sync hasn't ended.
struct Filling {
    /// A file that exists meanwhile, so that an interrupted first sync isn't taken for a whole one.
    let markerPath: String
    var filled: Set<UInt64> = []
    var awaited: [UInt64: Inode] = [:]
    var problem: String?
}

// During the first sync, a user who opens a folder waits for that folder only. Programs never see a
// folder that lacks items.
extension MountStore {
    /// Call it before users arrive. It has no effect if a first sync has ended.
    package func fillOnDemand() throws {
        let path = folder + "/filling"
        guard unsafe monitor.locked({ inodes.count == 1 }) || access(path, F_OK) == 0 else {
            return
        }
        guard unsafe mknod(path, S_IFREG | 0o600, 0) == 0 || errno == EEXIST else {
            throw Errno(errno)
        }
        monitor.locked { filling = Filling(markerPath: path) }
    }

    package func awaitItems(of folder: UInt64, or name: [UInt8]?, isAbandoned: () -> Bool) throws {
        try locked { try awaitItems(of: inodes[folder], or: name, isAbandoned) }
    }

    func lacksItems(_ folder: Inode) -> Bool {
        folder.entries != nil && !folder.isHidden
            && filling?.filled.contains(folder.number) == false
    }

    /// Waits until a folder has its items, or the one with this name. It releases the lock meanwhile.
    func awaitItems(
        of folder: Inode?, or name: [UInt8]? = nil, _ isAbandoned: () -> Bool = { false }
    ) throws {
        while let folder, lacksItems(folder), name.flatMap({ folder.entries?[$0] }) == nil {
            if isAbandoned() { throw Errno(EINTR) }
            if let problem = filling?.problem {
                warn("cannot list \"\(folder.path)\" yet: \(problem)")
                throw Errno(EIO)
            }
            if filling?.awaited.updateValue(folder, forKey: folder.number) == nil {
                monitor.unlocked { [eventHandler] in eventHandler?() }
            } else {
                monitor.wait(atMost: .milliseconds(250))
            }
            guard !isClosed else { throw Errno(ENOTCONN) }
        }
    }

    /// Nil stands for all folders.
    func markFilled(_ folder: Inode?) {
        if let folder {
            filling?.filled.insert(folder.number)
            filling?.awaited[folder.number] = nil
        } else if let path = filling.take()?.markerPath {
            unsafe Glibc.unlink(path)
        }
        monitor.wakeAll()
    }
}
