internal import Coding
internal import World

/// One open file of a database. SQLite itself doesn't notice flipped bits, so each page is checked
/// here when it is read.
final class IndexFile {
    enum Role {
        /// Each page ends with a checksum of its offset and its content.
        case database
        /// SQLite verifies the log only when it opens it. The checksums for later reads stay in
        /// memory.
        case log
        /// The rollback journal exists only while a database is created.
        case journal
    }

    static let pageByteCount = 4096
    /// SQLite leaves this many bytes unused at the end of each page.
    static let checksumByteCount = 4
    /// SQLite reads parts of a database's header before it knows the size of a page.
    private static let headerByteCount = 100

    let vfs: IndexVFS
    private let file: any File
    private let role: Role
    private var buffer = AlignedBuffer(capacity: 2 * IndexFile.pageByteCount)
    private var logChecksums: [Int: UInt32] = [:]
    private var isFolderSynced = false

    init(_ file: any File, role: Role, vfs: IndexVFS) {
        self.file = file
        self.role = role
        self.vfs = vfs
    }

    /// Fills `target`, with zeros beyond the end of the file. Returns whether the file had enough.
    func read(into target: UnsafeMutableRawBufferPointer, at offset: Int) throws -> Bool {
        let count = target.count
        clearBuffer(for: count)
        try buffer.withCapacityLimit(count) { () throws(FileError) in
            try file.read(into: buffer, at: offset)
        }
        let isComplete = buffer.byteCount == count
        guard isIntact(requestedCount: count, at: offset) else {
            throw TextIndexError.damaged("the page at offset \(offset) has a wrong checksum")
        }
        buffer.appendZeros(byteCount: count - buffer.byteCount)
        unsafe target.copyMemory(from: buffer.storage)
        return isComplete
    }

    func write(_ bytes: RawSpan, at offset: Int) throws {
        clearBuffer(for: bytes.byteCount)
        _ = buffer.append(bytes)
        if bytes.byteCount == Self.pageByteCount {
            let checksum = checksum(at: offset)
            if role == .log { logChecksums[offset] = checksum }
            if role == .database {
                buffer.withMutableBytes {
                    $0.storeBytes(
                        of: checksum.littleEndian, toByteOffset: Self.checksumOffset,
                        as: UInt32.self)
                }
            }
        }
        try file.write([buffer], at: offset)
    }

    func truncate(byteCount: Int) throws {
        logChecksums = logChecksums.filter { $0.key < byteCount }
        try file.truncate(byteCount: byteCount)
    }

    /// Also makes the file's name durable, because a database is inconsistent without its log.
    func sync() throws {
        try file.syncData()
        guard !isFolderSynced, role != .database else { return }
        try vfs.files.syncFolder(vfs.folder)
        isFolderSynced = true
    }

    func byteCount() throws -> Int { try file.byteCount() }

    private static let checksumOffset = pageByteCount - checksumByteCount

    private func clearBuffer(for count: Int) {
        buffer.removeAll()
        guard count > buffer.capacity else { return }
        buffer = AlignedBuffer(
            capacity: (count / AlignedBuffer.alignment + 1) * AlignedBuffer.alignment)
    }

    private func isIntact(requestedCount: Int, at offset: Int) -> Bool {
        let isPage = requestedCount == Self.pageByteCount && buffer.byteCount == requestedCount
        switch role {
        case .journal: return true
        case .log:
            guard requestedCount == Self.pageByteCount else { return true }
            return isPage && logChecksums[offset].map { $0 == checksum(at: offset) } ?? true
        case .database:
            if offset + requestedCount <= Self.headerByteCount { return true }
            return isPage
                && checksum(at: offset)
                    == buffer.withBytes {
                        UInt32(
                            littleEndian: unsafe $0.unsafeLoadUnaligned(
                                fromByteOffset: Self.checksumOffset, as: UInt32.self))
                    }
        }
    }

    /// The checksum of the page in the buffer. It includes the offset, to detect misplaced pages.
    private func checksum(at offset: Int) -> UInt32 {
        var checksum = CRC32C(UInt32(truncatingIfNeeded: offset / Self.pageByteCount + 1))
        buffer.withBytes { checksum.update($0.extracting(first: Self.checksumOffset)) }
        return checksum.value
    }
}
