internal import CFUSE
internal import Glibc
internal import MountStore
internal import Platform
internal import World

/// Translates the kernel's requests into calls of a `MountedTree`.
///
/// The kernel handles what is missing here. It keeps locks locally, checks permissions, and refuses
/// extended attributes. It doesn't cache writes, so a write that has returned has reached the tree.
enum FUSEOperations {
    static func make() -> fuse_lowlevel_ops {
        var operations = fuse_lowlevel_ops()
        unsafe operations.`init` = { _, connection in
            unsafe FUSEOperations.configure(&connection!.pointee)
        }
        addLookups(to: &operations)
        addListing(to: &operations)
        addCreation(to: &operations)
        addChanges(to: &operations)
        addOpening(to: &operations)
        addContent(to: &operations)
        addControl(to: &operations)
        return operations
    }

    private static func configure(_ connection: inout fuse_conn_info) {
        let wanted = FUSE_CAP_CACHE_SYMLINKS | FUSE_CAP_PARALLEL_DIROPS | FUSE_CAP_IOCTL_DIR
        // An inode's content changes only through the kernel, since a new version is a new inode.
        // The kernel itself clears the setuid bit on a write.
        let unwanted =
            FUSE_CAP_AUTO_INVAL_DATA | FUSE_CAP_READDIRPLUS_AUTO | FUSE_CAP_HANDLE_KILLPRIV
        connection.want |= UInt32(wanted) & connection.capable
        connection.want &= ~UInt32(unwanted)
        // Reads that wait for the network must leave space for other reads and for closing files.
        (connection.max_background, connection.congestion_threshold) = (256, 192)
    }

    private static func addLookups(to operations: inout fuse_lowlevel_ops) {
        unsafe operations.lookup = { native, folder, name in
            unsafe FUSERequest.handle(native) { request, store in
                let name = unsafe bytes(name)
                try store.awaitItems(of: folder, or: name, isAbandoned: request.isAbandoned)
                request.reply(entry: try store.lookUp(name, in: folder), store)
            }
        }
        unsafe operations.forget = { native, number, count in
            unsafe FUSERequest.handle(native) { _, store in
                store.forget(number, count: count)
                unsafe fuse_reply_none(native)
            }
        }
        unsafe operations.getattr = { native, number, _ in
            unsafe FUSERequest.handle(native) { request, store in
                request.reply(attributes: try store.attributes(of: number))
            }
        }
        unsafe operations.readlink = { native, number in
            unsafe FUSERequest.handle(native) { _, store in
                unsafe fuse_reply_readlink(native, cString(try store.target(ofLink: number)))
            }
        }
    }

    private static func addListing(to operations: inout fuse_lowlevel_ops) {
        // After this error, the kernel opens folders without asking and caches their listings.
        unsafe operations.opendir = { native, _, _ in unsafe fuse_reply_err(native, ENOSYS) }
        unsafe operations.readdirplus = { native, folder, capacity, position, _ in
            unsafe FUSERequest.handle(native) { request, store in
                try unsafe request.reply(capacity: capacity) { buffer in
                    let start = unsafe buffer.baseAddress!.assumingMemoryBound(to: CChar.self)
                    var used = 0
                    try store.awaitItems(of: folder, or: nil, isAbandoned: request.isAbandoned)
                    try store.list(folder, after: position) { name, attributes, position in
                        var entry = FUSERequest.entry(attributes)
                        let size = unsafe fuse_add_direntry_plus(
                            native, start + used, capacity - used, cString(name), &entry, position)
                        guard used + size <= capacity else { return false }
                        used += size
                        return true
                    }
                    return used
                }
            }
        }
    }

    private static func addCreation(to operations: inout fuse_lowlevel_ops) {
        unsafe operations.mknod = { native, folder, name, mode, _ in
            unsafe FUSERequest.handle(native) { request, store in
                let item = try store.create(unsafe bytes(name), in: folder, mode: mode, target: [])
                request.reply(entry: item, store)
            }
        }
        unsafe operations.mkdir = { native, folder, name, mode in
            unsafe FUSERequest.handle(native) { request, store in
                let item = try store.create(
                    unsafe bytes(name), in: folder, mode: S_IFDIR | mode, target: [])
                request.reply(entry: item, store)
            }
        }
        unsafe operations.symlink = { native, target, folder, name in
            unsafe FUSERequest.handle(native) { request, store in
                let item = try unsafe store.create(
                    bytes(name), in: folder, mode: S_IFLNK | 0o777, target: bytes(target))
                request.reply(entry: item, store)
            }
        }
        // EPERM is the error of file systems without hard links. Programs such as git expect it.
        unsafe operations.link = { native, _, _, _ in unsafe fuse_reply_err(native, EPERM) }
    }

    private static func addChanges(to operations: inout fuse_lowlevel_ops) {
        unsafe operations.unlink = { native, folder, name in
            unsafe FUSERequest.handle(native) { request, store in
                try store.remove(unsafe bytes(name), in: folder, isFolder: false)
                request.succeed()
            }
        }
        unsafe operations.rmdir = { native, folder, name in
            unsafe FUSERequest.handle(native) { request, store in
                try store.remove(unsafe bytes(name), in: folder, isFolder: true)
                request.succeed()
            }
        }
        unsafe operations.rename = { native, folder, name, newFolder, newName, flags in
            unsafe FUSERequest.handle(native) { request, store in
                // The flags are RENAME_NOREPLACE and RENAME_EXCHANGE.
                let modes: [UInt32: RenameMode] = [0: .replace, 1: .noReplace, 2: .exchange]
                guard let mode = modes[flags] else { throw Errno(EINVAL) }
                try unsafe store.rename(
                    bytes(name), in: folder, to: bytes(newName), in: newFolder, mode: mode)
                request.succeed()
            }
        }
        unsafe operations.setattr = { native, number, status, fields, _ in
            unsafe FUSERequest.handle(native) { request, store in
                let status = unsafe status!.pointee
                try FUSERequest.checkOwner(status, changing: fields)
                var modified = fields & FUSE_SET_ATTR_MTIME != 0 ? WallTime(status.st_mtim) : nil
                if fields & FUSE_SET_ATTR_MTIME_NOW != 0 {
                    modified = SystemClock.shared.wallTime()
                }
                let attributes = try store.setAttributes(
                    of: number, mode: fields & FUSE_SET_ATTR_MODE != 0 ? status.st_mode : nil,
                    modified: modified,
                    byteCount: fields & FUSE_SET_ATTR_SIZE != 0 ? status.st_size : nil,
                    isAbandoned: request.isAbandoned)
                request.reply(attributes: attributes)
            }
        }
    }

    private static func addOpening(to operations: inout fuse_lowlevel_ops) {
        unsafe operations.open = { native, number, file in
            unsafe FUSERequest.handle(native) { _, store in
                let handle = try store.open(number, flags: unsafe file!.pointee.flags)
                unsafe file!.pointee.handle = handle
                if unsafe fuse_reply_open(native, file) != 0 { store.close(handle) }
            }
        }
        unsafe operations.create = { native, folder, name, mode, file in
            unsafe FUSERequest.handle(native) { _, store in
                let (attributes, handle) = try unsafe store.createAndOpen(
                    bytes(name), in: folder, mode: mode, flags: file!.pointee.flags)
                unsafe file!.pointee.handle = handle
                var entry = FUSERequest.entry(attributes)
                if unsafe fuse_reply_create(native, &entry, file) != 0 {
                    store.close(handle)
                    store.forget(attributes.number, count: 1)
                }
            }
        }
        unsafe operations.flush = { native, _, file in
            unsafe FUSERequest.handle(native) { request, store in
                try store.flush(unsafe file!.pointee.handle)
                request.succeed()
            }
        }
        unsafe operations.release = { native, _, file in
            unsafe FUSERequest.handle(native) { request, store in
                store.close(unsafe file!.pointee.handle)
                request.succeed()
            }
        }
    }

    private static func addContent(to operations: inout fuse_lowlevel_ops) {
        unsafe operations.read = { native, _, count, offset, file in
            unsafe FUSERequest.handle(native) { request, store in
                try unsafe request.reply(capacity: count) { buffer in
                    try unsafe store.read(
                        file!.pointee.handle, into: buffer, at: offset,
                        isAbandoned: request.isAbandoned)
                }
            }
        }
        unsafe operations.write = { native, _, start, count, offset, file in
            unsafe FUSERequest.handle(native) { request, store in
                let written = try unsafe store.write(
                    file!.pointee.handle, UnsafeRawBufferPointer(start: start, count: count),
                    at: offset, isAbandoned: request.isAbandoned)
                unsafe fuse_reply_write(native, written)
            }
        }
        unsafe operations.fsync = { native, number, _, _ in
            unsafe FUSERequest.handle(native) { request, store in
                try store.sync(number)
                request.succeed()
            }
        }
        unsafe operations.fsyncdir = operations.fsync
    }

    private static func addControl(to operations: inout fuse_lowlevel_ops) {
        unsafe operations.statfs = { native, _ in
            unsafe FUSERequest.handle(native) { _, store in
                let space = try store.space()
                var status = statvfs()
                (status.f_bsize, status.f_frsize) = (4096, 4096)
                status.f_blocks = UInt(space.byteCount / 4096)
                status.f_bfree = UInt(min(space.freeByteCount, space.byteCount) / 4096)
                status.f_bavail = status.f_bfree
                status.f_namemax = UInt(MountStore.nameByteCountMax)
                unsafe fuse_reply_statfs(native, &status)
            }
        }
        unsafe operations.ioctl = { native, number, command, _, _, _, input, inputCount, _ in
            unsafe FUSERequest.handle(native) { _, store in
                guard command == cairn_keep_command, inputCount == MemoryLayout<cairn_keep>.size
                else { throw Errno(ENOTTY) }
                let request = unsafe input!.loadUnaligned(as: cairn_keep.self)
                if let mode = KeepMode(rawValue: request.mode) {
                    try store.setKeepMode(mode, of: number)
                }
                var answer = cairn_keep(try store.keepProgress(of: number))
                answer.mode = try store.keepMode(of: number).rawValue
                unsafe fuse_reply_ioctl(native, 0, &answer, inputCount)
            }
        }
    }
}

private func bytes(_ text: UnsafePointer<CChar>?) -> [UInt8] {
    unsafe Array(UnsafeRawBufferPointer(start: text, count: strlen(text!)))
}

func cString(_ bytes: [UInt8]) -> [CChar] { bytes.map(CChar.init(truncatingIfNeeded:)) + [0] }

extension fuse_file_info {
    /// The store keeps a handle alive until it is closed.
    fileprivate var handle: OpenFile {
        get {
            unsafe Unmanaged.fromOpaque(UnsafeRawPointer(bitPattern: UInt(fh))!)
                .takeUnretainedValue()
        }
        set {
            fh = unsafe UInt64(UInt(bitPattern: Unmanaged.passUnretained(newValue).toOpaque()))
            keep_cache = newValue.keepsPages ? 1 : 0
        }
    }
}

extension cairn_keep {
    fileprivate init(_ progress: KeepProgress) {
        self.init(
            mode: 0, is_disk_full: progress.isDiskFull ? 1 : 0,
            missing_count: Int64(progress.missingCount),
            missing_byte_count: Int64(progress.missingByteCount),
            failed_count: Int64(progress.failedCount), unsynced_count: Int64(progress.unsyncedCount)
        )
    }
}
