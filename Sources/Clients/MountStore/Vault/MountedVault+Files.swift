internal import Glibc
internal import Vault

// Opens, reads and writes files.
extension MountedVault {
    /// Sizes and offsets stay far from an overflow.
    private static let fileByteCountMax = 1 << 59

    package func open(_ number: UInt64, flags: Int32) throws -> OpenFile {
        let (handle, file) = try store.locked {
            try open(file: store.visibleInode(number), flags: flags)
        }
        do {
            try reportingDamage(of: handle, to: "open") {
                if flags & O_TRUNC != 0 { try file.truncate(to: 0, handle) { false } }
                // This fails if the size is impossible.
                _ = try file.read(0..<0, handle) { false }
            }
        } catch {
            close(handle)
            throw error
        }
        return handle
    }

    package func read(
        _ handle: OpenFile, into buffer: UnsafeMutableRawBufferPointer, at offset: Int,
        isAbandoned: () -> Bool
    ) throws -> Int {
        guard offset < Self.fileByteCountMax else { return 0 }
        let range = offset..<offset + buffer.count
        let bytes = try reportingDamage(of: handle, to: "read") {
            try file(of: handle).read(range, handle, isAbandoned)
        }
        unsafe bytes.withUnsafeBytes { unsafe buffer.copyMemory(from: $0) }
        return bytes.count
    }

    package func write(
        _ handle: OpenFile, _ bytes: UnsafeRawBufferPointer, at offset: Int, isAbandoned: () -> Bool
    ) throws -> Int {
        guard offset < Self.fileByteCountMax else { throw Errno(EFBIG) }
        try store.locked { try store.checkWritable(handle.inode) }
        let copy = unsafe [UInt8](bytes)
        try reportingDamage(of: handle, to: "write") {
            try file(of: handle).write(copy, at: offset, handle, isAbandoned)
        }
        return copy.count
    }

    package func flush(_ handle: OpenFile) throws {
        if handle.isUserWriter { try file(of: handle).commit() }
    }

    /// Pages of a mapped file may have been written after `flush`.
    package func close(_ handle: OpenFile) {
        let isCommitted = (try? flush(handle)) != nil
        try? store.locked { if isCommitted { release(handle) } else { unclosed.append(handle) } }
    }

    package func closeAllFiles() { store.closeAllFiles() }

    package func sync(_ number: UInt64) throws {
        try store.locked { openFiles[number] }?.commit(isSyncing: true)
        // A folder needs only the table, which the root's call syncs as well as any.
        try store.sync(store.locked { directories[number] == nil ? number : root.number })
    }

    package func target(ofLink number: UInt64) throws -> [UInt8] {
        let (handle, file) = try store.locked {
            try open(file: store.inode(number), flags: O_RDONLY)
        }
        defer { close(handle) }
        return try reportingDamage(of: handle, to: "read") {
            let target = try file.read(0..<Int(PATH_MAX), handle) { false }
            guard 1..<Int(PATH_MAX) ~= target.count, !target.contains(0) else {
                throw VaultError.damaged("the link has an invalid target")
            }
            return Array(target)
        }
    }

    func truncate(_ number: UInt64, to byteCount: Int, isAbandoned: () -> Bool) throws {
        guard byteCount < Self.fileByteCountMax else { throw Errno(EFBIG) }
        let (handle, file, hadWriter) = try store.locked {
            let inode = try store.inode(number)
            let hadWriter = inode.handles.contains(where: \.isUserWriter)
            guard hadWriter || !inode.isHidden else { throw Errno(ESTALE) }
            let (handle, file) = try open(file: inode, flags: O_WRONLY)
            return (handle, file, hadWriter)
        }
        defer {
            // Programs often set a new file's size first. A commit would slow their writes down.
            let isLeftOpen = try? store.locked {
                let others = handle.inode.handles.count(where: \.isUserWriter) - 1
                if others > 0 { release(handle) }
                return others > 0
            }
            if isLeftOpen != true { close(handle) }
        }
        try reportingDamage(of: handle, to: "write") {
            try file.truncate(to: byteCount, handle, isAbandoned)
        }
        if !hadWriter { try file.commit() }
    }

    /// Makes the writes to a file durable, but not its row.
    func syncContent(of inode: Inode) throws {
        try store.locked { openFiles[inode.number] }?.commit(isSyncing: true)
        try store.locked {
            guard let number = inode.data?.number, store.unflushed.contains(number) else { return }
            try store.monitor.unlocked { try store.cache.sync([number]) }
        }
    }

    /// Expects the lock to be held.
    func open(file inode: Inode, flags: Int32, isNew: Bool = false) throws
        -> (handle: OpenFile, file: VaultFile)
    {
        guard directories[inode.number] == nil else { throw Errno(EISDIR) }
        _ = try store.data(of: inode)
        let isWriter = flags & O_ACCMODE != O_RDONLY || flags & O_TRUNC != 0
        if isWriter { try store.checkWritable(inode) }
        let file = openFiles[inode.number] ?? VaultFile(inode, in: store, key: key, isNew: isNew)
        openFiles[inode.number] = file
        file.handleCount += 1
        return (store.open(inode, isUserWriter: isWriter), file)
    }

    private func release(_ handle: OpenFile) {
        let number = handle.inode.number
        openFiles[number]?.handleCount -= 1
        if openFiles[number]?.handleCount == 0 { openFiles[number] = nil }
        store.release(handle)
    }

    private func file(of handle: OpenFile) throws -> VaultFile {
        guard let file = try store.locked({ openFiles[handle.inode.number] }) else {
            throw Errno(EBADF)
        }
        return file
    }

    private func reportingDamage<Result>(
        of handle: OpenFile, to verb: String, _ body: () throws -> Result
    ) throws -> Result {
        do {
            return try body()
        } catch  where !(error is Errno) {
            try store.locked {
                store.warn("cannot \(verb) \"\(path(of: handle.inode))\": \(error)")
            }
            throw Errno(EIO)
        }
    }

    // MARK: Small files

    func encrypted(_ plaintext: [UInt8]) throws -> [UInt8] {
        let cipher = try FileCipher(key: key)
        return try cipher.header + cipher.encrypt(plaintext)
    }

    func decrypted(_ file: [UInt8]) throws -> [UInt8] {
        let cipher = try FileCipher(
            header: Array(file.prefix(FileCipher.headerByteCount)), key: key)
        return try cipher.decrypt(file.dropFirst(FileCipher.headerByteCount))
    }
}
