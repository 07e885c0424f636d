internal import Descriptors
internal import Glibc

/// The writes to a file since their last commit.
struct UndoLog {
    /// The file's size at the last commit. Bytes beyond it need no record.
    let byteCount: Int
    /// Whether the log protects against a power cut too, and not only against a kill.
    let isDurable: Bool
    /// The ranges whose old bytes are in the table.
    var saved = ByteRanges()
    /// Whether a write has failed halfway. The file then waits for the rollback at the next start.
    var isTorn = false
}

/// What a rollback restores.
enum UndoRecord {
    case size(Int)
    case bytes([UInt8], offset: Int)
}

// Writes that a crash can't tear. Half of a write is harmless in plaintext, but in a vault it makes
// a whole chunk unreadable, including the bytes that were there before.
//
// As in SQLite's rollback journal, old bytes are recorded before they are overwritten, and the next
// start restores them unless the writes were committed. The rollback needs no key. The engine takes
// a file with uncommitted writes for open. Uploading such a file commits its writes.
//
// These calls take the lock. The caller must make only one at a time for each file.
extension MountStore {
    /// Writes are committed when their records reach this size, which bounds the table.
    private static let undoByteCountMax = 16 << 20

    /// The first write after a commit decides with `isDurable` whether it waits for the disk.
    func writeUndoably(
        _ handle: OpenFile, _ bytes: [UInt8], at offset: Int, isDurable: Bool,
        isAbandoned: () -> Bool
    ) throws {
        let inode = handle.inode
        if try locked({ inode.data?.undo?.saved.byteCount ?? 0 }) >= Self.undoByteCountMax {
            try commitWrites(to: inode)
        }
        let (data, size, old) = try locked {
            let data = try prepareForUndo(inode, isDurable: isDurable, isAbandoned)
            let range = (offset..<offset + bytes.count).clamped(to: data.all)
            let old = try descriptor(of: data).read(range.count, at: offset)
            guard old.count == range.count else { throw Errno(EIO) }
            var undo = data.undo ?? UndoLog(byteCount: data.byteCount, isDurable: isDurable)
            var records: [UndoRecord] = data.undo == nil ? [.size(undo.byteCount)] : []
            for gap in undo.saved.gaps(in: range.clamped(to: 0..<undo.byteCount)) {
                let part = old[gap.lowerBound - offset..<gap.upperBound - offset]
                records.append(.bytes(Array(part), offset: gap.lowerBound))
                undo.saved.insert(gap)
            }
            try record(records, undo, for: inode)
            return (data, data.byteCount, old)
        }
        do {
            try writeAll(handle, bytes, at: offset)
        } catch {
            // A full disk takes a part of the bytes. Putting the old ones back needs no space.
            try? replaceBytes(of: handle, data, with: old, at: offset, newByteCount: size)
            throw error
        }
    }

    /// Shortens a file, so that it ends with `bytes` at `offset`. The records describe the new state
    /// instead of the old one, because the bytes that are cut off may be many.
    func replaceTail(
        _ handle: OpenFile, with bytes: [UInt8], at offset: Int, isAbandoned: () -> Bool
    ) throws {
        let (inode, size) = (handle.inode, offset + bytes.count)
        try commitWrites(to: inode)
        let data = try locked {
            let data = try prepareForUndo(inode, isDurable: true, isAbandoned)
            let records: [UndoRecord] = bytes.isEmpty ? [] : [.bytes(bytes, offset: offset)]
            try record(
                records + [.size(size)], UndoLog(byteCount: size, isDurable: true), for: inode)
            return data
        }
        try replaceBytes(of: handle, data, with: bytes, at: offset, newByteCount: size)
        try commitWrites(to: inode)
    }

    /// Replaces all content with a few bytes, in one step.
    func replaceContent(of inode: Inode, with bytes: [UInt8], isDurable: Bool) throws {
        try locked {
            let old = try withNewData([bytes], isDurable: isDurable) { new in
                let old = try data(of: inode)
                try commit()
                beginSave(of: inode)
                new[0].source = old.source
                replaceData(of: inode, with: new[0])
                markWritten(inode)
                return old
            }
            try commit()
            if old.undo != nil { try table.removeUndoRecords(of: old.number) }
        }
    }

    /// Keeps a crash from undoing the writes so far.
    func commitWrites(to inode: Inode) throws {
        try locked {
            guard let data = inode.data, let undo = data.undo else { return }
            guard !undo.isTorn else { throw Errno(EIO) }
            if undo.isDurable { try monitor.unlocked { try cache.sync([data.number]) } }
            try table.removeUndoRecords(of: data.number)
            data.undo = nil
            save(inode)
            if undo.isDurable { try syncTable() }
        }
    }

    /// Restores the files whose writes a crash has interrupted.
    static func rollBack(_ inodes: some Sequence<Inode>, _ table: InodeTable, _ cache: CacheFolder)
        throws
    {
        let records = Dictionary(grouping: try table.loadUndoRecords(), by: \.data)
        guard !records.isEmpty else { return }
        let dirty = Set(inodes.compactMap { $0.data?.isDirty == true ? $0.data?.number : nil })
        let sizes = try cache.sizes()
        for (number, records) in records {
            if dirty.contains(number), let actualSize = sizes[number] {
                let file = try cache.open(number, creating: false)
                for (_, record) in records {
                    switch record {
                    case .size(let size): try file.truncate(to: min(size, actualSize))
                    case .bytes(let bytes, let offset): try file.write(bytes, at: offset)
                    }
                }
                try file.sync()
            }
            try table.removeUndoRecords(of: number)
        }
    }

    /// Makes the data dirty, and makes the state durable to which a rollback returns.
    private func prepareForUndo(_ inode: Inode, isDurable: Bool, _ isAbandoned: () -> Bool) throws
        -> FileData
    {
        let data = try makeDirty(inode, isAbandoned)
        guard data.undo?.isTorn != true else { throw Errno(EIO) }
        // An upload that ends meanwhile must not make the data clean again.
        markWritten(inode)
        if data.undo == nil, isDurable { try monitor.unlocked { try cache.sync([data.number]) } }
        return data
    }

    private func record(_ records: [UndoRecord], _ undo: UndoLog, for inode: Inode) throws {
        guard !records.isEmpty else { return }
        let data = try data(of: inode)
        try retryingAfterEviction { try table.add(records, of: data.number) }
        data.undo = undo
        save(inode)
        do {
            if undo.isDurable { try syncTable() }
        } catch {
            data.undo?.isTorn = true
            throw error
        }
    }

    /// It leaves the table alone, which can't be written while the disk is full.
    private func replaceBytes(
        of handle: OpenFile, _ data: FileData, with bytes: [UInt8], at offset: Int,
        newByteCount: Int
    ) throws {
        try locked {
            do {
                let file = try descriptor(of: data)
                try file.truncate(to: newByteCount)
                data.byteCount = newByteCount
                markWritten(handle.inode)
                try file.write(bytes, at: offset)
            } catch {
                data.undo?.isTorn = true
                warn(
                    "cannot write \"\(handle.inode.path)\": \(Errno(error)); mount again to repair "
                        + "the file")
                throw error
            }
        }
    }

    func writeAll(_ handle: OpenFile, _ bytes: [UInt8], at offset: Int) throws {
        var done = 0
        while done < bytes.count {
            done += try unsafe bytes[done...].withUnsafeBytes {
                try unsafe write(handle, $0, at: offset + done)
            }
        }
    }
}
