internal import Descriptors
internal import Glibc
internal import World

/// An open file. The handle stays on one inode and version, even if the name is replaced.
///
/// `@unchecked Sendable`: the store's lock protects all mutable properties.
package final class OpenFile: @unchecked Sendable {
    let inode: Inode
    let isUserWriter: Bool
    /// Whether the kernel may keep the pages that it cached while the file was open before.
    package let keepsPages: Bool
    var readAhead = ReadAhead()
    var lastWrite: Instant?
    /// Whether a user has called `fsync` on the file since it was opened.
    var wasSynced = false

    init(_ inode: Inode, isUserWriter: Bool) {
        (self.inode, self.isUserWriter) = (inode, isUserWriter)
        keepsPages = inode.data.map { $0.isDirty || !$0.cached.isEmpty } ?? false
    }
}

// Reading and writing. In each call, `isAbandoned` tells whether the caller has stopped waiting.
extension MountStore {
    package func open(_ number: UInt64, flags: Int32) throws -> OpenFile {
        try locked {
            let inode = try visibleInode(number)
            _ = try data(of: inode)
            let isWriter = flags & O_ACCMODE != O_RDONLY
            if isWriter || flags & O_TRUNC != 0 { try checkWritable(inode) }
            let handle = open(inode, isUserWriter: isWriter)
            guard flags & O_TRUNC != 0 else { return handle }
            do {
                try truncate(inode, to: 0) { false }
            } catch {
                release(handle)
                throw error
            }
            report(inode.name, in: inode.parent)
            return handle
        }
    }

    package func close(_ handle: OpenFile) { try? locked { release(handle) } }

    /// Returns the number of bytes read, which is short only at the end of the file.
    package func read(
        _ handle: OpenFile, into buffer: UnsafeMutableRawBufferPointer, at offset: Int,
        isAbandoned: () -> Bool = { false }
    ) throws -> Int {
        let capacity = buffer.count
        return try locked {
            let inode = handle.inode
            while true {
                let data = try data(of: inode)
                guard offset < data.byteCount, capacity > 0 else { return 0 }
                let range = offset..<offset + min(capacity, data.byteCount - offset)
                data.lastUse = clock.now()
                data.pins.append(range)
                defer { data.unpin(range) }
                if !data.isDirty {
                    if offset == 0 { fetchNeighbours(of: inode, data) }
                    handle.readAhead.record(range, windowMax: readAheadByteCountMax)
                    try fetch(range, of: inode, ahead: handle.readAhead.range, isAbandoned)
                }
                guard inode.data === data else { continue }
                let file = try descriptor(of: data)
                let part = unsafe UnsafeMutableRawBufferPointer(rebasing: buffer[..<range.count])
                let count = try monitor.unlocked { try unsafe file.read(into: part, at: offset) }
                // The kernel would fill a short read with zeros.
                guard count == range.count || offset + count >= data.byteCount else {
                    throw Errno(EIO)
                }
                return count
            }
        }
    }

    /// Returns the number of bytes written, which is short if the disk is full.
    package func write(
        _ handle: OpenFile, _ bytes: UnsafeRawBufferPointer, at offset: Int,
        isAbandoned: () -> Bool = { false }
    ) throws -> Int {
        try locked {
            let inode = handle.inode
            if handle.isUserWriter { try checkWritable(inode) }
            let data = try makeDirty(inode, isAbandoned)
            let file = try descriptor(of: data)
            markWritten(inode)
            // The engine uploads an open file that has been quiet, and must hear when that ends.
            let now = clock.now()
            if handle.lastWrite.map({ now - $0 >= .seconds(1) }) ?? true {
                report(inode.name, in: inode.parent)
            }
            handle.lastWrite = now
            data.activeWriteCount += 1
            defer {
                data.activeWriteCount -= 1
                markWritten(inode)
            }
            let growth = min(bytes.count, offset + bytes.count - data.byteCount)
            let count = try retryingAfterEviction {
                try monitor.unlocked {
                    if handle.isUserWriter { try cache.checkSpace(for: growth) }
                    return try unsafe file.writeSome(bytes, at: offset)
                }
            }
            if count > 0 { data.byteCount = max(data.byteCount, offset + count) }
            return count
        }
    }

    func data(of inode: Inode) throws -> FileData {
        guard let data = inode.data else { throw Errno(inode.entries == nil ? EINVAL : EISDIR) }
        return data
    }

    func open(_ inode: Inode, isUserWriter: Bool) -> OpenFile {
        let handle = OpenFile(inode, isUserWriter: isUserWriter)
        inode.handles.append(handle)
        inode.data?.lastUse = clock.now()
        return handle
    }

    func release(_ handle: OpenFile) {
        let inode = handle.inode
        inode.handles.removeAll { $0 === handle }
        if handle.isUserWriter, !inode.hasWriter {
            if inode.data?.isDirty == true { save(inode) }
            report(inode.name, in: inode.parent)
        }
        if !inode.handles.contains(where: \.isUserWriter) { finishSave(of: inode) }
        applyKeepMode(inode)
        guard inode.handles.isEmpty else { return }
        inode.data?.descriptor = nil
        freeIfUnused(inode)
    }

    /// The file must be open, unless `byteCount` is zero.
    func truncate(_ inode: Inode, to byteCount: Int, isAbandoned: () -> Bool) throws {
        let old = try data(of: inode)
        guard byteCount != old.byteCount else {
            if byteCount == 0 { beginSave(of: inode) }
            inode.modified = clock.wallTime()
            return markChanged(inode)
        }
        if byteCount == 0 {
            try commit()
            startEmpty(inode)
        } else {
            let data = try makeDirty(inode, isAbandoned)
            try descriptor(of: data).truncate(to: byteCount)
            data.byteCount = byteCount
        }
        markWritten(inode)
        save(inode)
    }

    /// It releases the lock meanwhile.
    func sync(_ inode: Inode) throws {
        if let data = inode.data, data.isDirty {
            try monitor.unlocked { try cache.sync([data.number]) }
            save(inode)
        }
        try syncTable()
    }

    func descriptor(of data: FileData) throws -> Descriptor {
        if let descriptor = data.descriptor { return descriptor }
        do {
            let descriptor = try cache.open(data.number, creating: data.byteCount == 0)
            data.descriptor = descriptor
            return descriptor
        } catch let error as Errno where error.code == ENOENT {
            throw Errno(EIO)
        }
    }

    func markWritten(_ inode: Inode) {
        guard let data = inode.data else { return }
        inode.changed = tick()
        inode.modified = clock.wallTime()
        data.written = inode.changed
        unflushed.insert(data.number)
    }

    private func startEmpty(_ inode: Inode) {
        beginSave(of: inode)
        let data = FileData(number: tick().nanosecondsSince1970, replacing: inode.data?.source)
        replaceData(of: inode, with: data)
        markWritten(inode)
    }

    /// Prepares a file for a write. It releases the lock meanwhile.
    ///
    /// The order keeps a crash from leaving dirty data with holes, or changed data that counts as
    /// clean. First the whole content becomes durable, and then the row that says it is dirty.
    func makeDirty(_ inode: Inode, _ isAbandoned: () -> Bool) throws -> FileData {
        while true {
            try commit()
            let data = try data(of: inode)
            if data.isDirty {
                if data.dirtyChange <= lastDurableChange { return data }
                try syncTable()
                continue
            }
            guard data.byteCount > 0 else {
                startEmpty(inode)
                continue
            }
            guard try fitsOnDisk(inode) else {
                guard !usage.garbage.isEmpty else {
                    warn("cannot change \"\(inode.path)\": the whole file doesn't fit on the disk")
                    throw Errno(ENOSPC)
                }
                try collectGarbage()
                continue
            }
            let all = data.all
            data.pins.append(all)
            defer { data.unpin(all) }
            try fetch(all, of: inode, ahead: all, isAbandoned)
            if data.durable != data.cached {
                try monitor.unlocked { try cache.sync([data.number]) }
            }
            guard inode.data === data, !data.isDirty else { continue }
            beginSave(of: inode)
            markDirty(inode, data)
        }
    }

    /// The data must be complete and durable.
    func markDirty(_ inode: Inode, _ data: FileData) {
        (data.isDirty, data.cached, data.durable) = (true, ByteRanges(), ByteRanges())
        data.generation += 1
        markChanged(inode)
        (data.written, data.dirtyChange) = (inode.changed, lastChange)
        applyKeepMode(inode)
    }
}
