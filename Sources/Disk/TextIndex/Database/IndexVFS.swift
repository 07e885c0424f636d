internal import CSQLite
internal import SQLite
internal import World

/// Makes one SQLite connection use a `FileSystem`, so that it works in the simulator and behind
/// any wrapper of files. The connection is the only user of its files, so locks do nothing.
@safe final class IndexVFS: SQLiteVFS {
    let files: any FileSystem
    let folder: String
    private(set) var name = ""
    /// Statements are interrupted after this time.
    var deadline: Instant?
    /// While this is set, all file operations fail without effect, as if the process had ended.
    var isDetached = false

    private let clock: any Clock
    private let native = UnsafeMutablePointer<sqlite3_vfs>.allocate(capacity: 1)
    /// The first error of a file operation. SQLite passes on only a code, and ignores some errors.
    private var failure: (any Error)?

    init(files: any FileSystem, folder: String, clock: any Clock) {
        self.files = files
        self.folder = folder
        self.clock = clock
        name = "cairn-\(UInt(bitPattern: ObjectIdentifier(self)))"
        unsafe native.initialize(to: Self.callbacks)
        unsafe native.pointee.pAppData = Unmanaged.passUnretained(self).toOpaque()
        let copy = UnsafeMutableBufferPointer<CChar>.allocate(capacity: name.utf8CString.count)
        _ = unsafe copy.initialize(from: name.utf8CString)
        unsafe native.pointee.zName = UnsafePointer(copy.baseAddress)
        unsafe sqlite3_vfs_register(native, 0)
    }

    deinit {
        unsafe sqlite3_vfs_unregister(native)
        unsafe native.pointee.zName.deallocate()
        unsafe native.deallocate()
    }

    func configure(_ connection: OpaquePointer) -> Int32 {
        unsafe sqlite3_progress_handler(
            connection, 10_000,
            { unsafe IndexVFS.object(at: $0).isPastDeadline() ? 1 : 0 }, native.pointee.pAppData)
        var reserved = Int32(IndexFile.checksumByteCount)
        unsafe sqlite3_file_control(connection, "main", SQLITE_FCNTL_RESERVE_BYTES, &reserved)
        // With an exclusive lock, the log needs no shared memory.
        let settings = "PRAGMA locking_mode = EXCLUSIVE; PRAGMA temp_store = MEMORY"
        let code = unsafe sqlite3_exec(connection, settings, nil, nil, nil)
        return code == SQLITE_OK ? unsafe registerOccurrences(with: connection) : code
    }

    /// Runs statements. If a file operation fails meanwhile, its error is thrown.
    func checked<Result>(_ body: () throws -> Result) throws -> Result {
        failure = nil
        let result = Swift.Result(catching: body)
        if let failure { throw failure }
        return try result.get()
    }

    func isPastDeadline() -> Bool {
        guard let deadline, clock.now() >= deadline else { return false }
        failure = failure ?? TextIndexError.timedOut
        return true
    }

    /// Runs a file operation, and converts its error to a result code. After a failure nothing more
    /// is written, because the state of the files is unknown.
    private func perform(_ operation: () throws -> Int32) -> Int32 {
        guard !isDetached, failure == nil else { return SQLITE_IOERR }
        do {
            return try operation()
        } catch {
            failure = error
            return SQLITE_IOERR
        }
    }

    private func open(_ path: String, flags: Int32) throws -> IndexFile {
        let role: IndexFile.Role =
            flags & SQLITE_OPEN_MAIN_DB != 0
            ? .database : flags & SQLITE_OPEN_WAL != 0 ? .log : .journal
        return IndexFile(try files.open(path, OpenMode(.createIfMissing)), role: role, vfs: self)
    }
}

// MARK: Callbacks

extension IndexVFS {
    private static func object(at address: UnsafeMutableRawPointer?) -> IndexVFS {
        guard let address = unsafe address else { preconditionFailure("SQLite lost the VFS") }
        return unsafe Unmanaged<IndexVFS>.fromOpaque(address).takeUnretainedValue()
    }

    /// SQLite allocates space for a reference to the `IndexFile` after each `sqlite3_file`.
    private static func slot(
        of file: UnsafeMutablePointer<sqlite3_file>?
    ) -> UnsafeMutablePointer<IndexFile> {
        guard let file = unsafe file else { preconditionFailure("SQLite lost a file") }
        return unsafe UnsafeMutableRawPointer(file + 1).assumingMemoryBound(to: IndexFile.self)
    }

    private static func perform(
        on file: UnsafeMutablePointer<sqlite3_file>?, _ operation: (IndexFile) throws -> Void
    ) -> Int32 {
        let file = unsafe slot(of: file).pointee
        return file.vfs.perform {
            try operation(file)
            return SQLITE_OK
        }
    }

    private static var callbacks: sqlite3_vfs {
        var vfs = unsafe sqlite3_vfs()
        unsafe vfs.iVersion = 1
        unsafe vfs.szOsFile = Int32(MemoryLayout<sqlite3_file>.size + MemoryLayout<IndexFile>.size)
        unsafe vfs.mxPathname = 1024
        unsafe vfs.xOpen = { native, path, file, flags, openedFlags in
            unsafe file?.pointee.pMethods = nil
            // Temporary files have no name, and are kept in memory.
            guard let path = unsafe path else { return SQLITE_CANTOPEN }
            let vfs = unsafe IndexVFS.object(at: native?.pointee.pAppData)
            return vfs.perform {
                let opened = try vfs.open(unsafe String(cString: path), flags: flags)
                unsafe IndexVFS.slot(of: file).initialize(to: opened)
                unsafe file?.pointee.pMethods = IndexVFS.fileCallbacks
                unsafe openedFlags?.pointee = flags
                return SQLITE_OK
            }
        }
        unsafe vfs.xDelete = { native, path, syncsFolder in
            guard let path = unsafe path else { return SQLITE_MISUSE }
            let vfs = unsafe IndexVFS.object(at: native?.pointee.pAppData)
            return vfs.perform {
                let wasThere = try vfs.files.removeIfPresent(unsafe String(cString: path))
                if wasThere, syncsFolder != 0 { try vfs.files.syncFolder(vfs.folder) }
                return SQLITE_OK
            }
        }
        unsafe vfs.xAccess = { native, path, _, result in
            guard let path = unsafe path else { return SQLITE_MISUSE }
            let vfs = unsafe IndexVFS.object(at: native?.pointee.pAppData)
            return vfs.perform {
                unsafe result?.pointee = try vfs.files.exists(String(cString: path)) ? 1 : 0
                return SQLITE_OK
            }
        }
        unsafe vfs.xFullPathname = { _, path, capacity, result in
            guard let path = unsafe path else { return SQLITE_MISUSE }
            let count = unsafe String(cString: path).utf8CString.count
            guard count <= capacity else { return SQLITE_CANTOPEN }
            unsafe result?.update(from: path, count: count)
            return SQLITE_OK
        }
        unsafe vfs.xSleep = { _, _ in 0 }
        unsafe vfs.xCurrentTime = { _, _ in SQLITE_ERROR }
        return unsafe vfs
    }

    /// The table is never changed or freed.
    nonisolated(unsafe) private static let fileCallbacks: UnsafePointer<sqlite3_io_methods> = {
        var table = sqlite3_io_methods()
        table.iVersion = 1
        unsafe table.xClose = { file in
            unsafe IndexVFS.slot(of: file).deinitialize(count: 1)
            return SQLITE_OK
        }
        unsafe table.xRead = { file, bytes, count, offset in
            let file = unsafe IndexVFS.slot(of: file).pointee
            // FTS5 may read a long list of positions without calling the progress handler.
            guard !file.vfs.isPastDeadline() else { return SQLITE_INTERRUPT }
            return file.vfs.perform {
                let target = unsafe UnsafeMutableRawBufferPointer(start: bytes, count: Int(count))
                let isComplete = try unsafe file.read(into: target, at: Int(offset))
                // The second code is `SQLITE_IOERR_SHORT_READ`, a macro that Swift can't see.
                return isComplete ? SQLITE_OK : SQLITE_IOERR | 2 << 8
            }
        }
        unsafe table.xWrite = { file, bytes, count, offset in
            let source = unsafe UnsafeRawBufferPointer(start: bytes, count: Int(count))
            return unsafe IndexVFS.perform(on: file) {
                try unsafe $0.write(source.bytes, at: Int(offset))
            }
        }
        unsafe table.xTruncate = { file, size in
            unsafe IndexVFS.perform(on: file) { try $0.truncate(byteCount: Int(size)) }
        }
        unsafe table.xSync = { file, _ in unsafe IndexVFS.perform(on: file) { try $0.sync() } }
        unsafe table.xFileSize = { file, size in
            unsafe IndexVFS.perform(on: file) { unsafe size?.pointee = Int64(try $0.byteCount()) }
        }
        unsafe table.xLock = { _, _ in SQLITE_OK }
        unsafe table.xUnlock = { _, _ in SQLITE_OK }
        unsafe table.xCheckReservedLock = { _, isLocked in
            unsafe isLocked?.pointee = 0
            return SQLITE_OK
        }
        unsafe table.xFileControl = { _, _, _ in SQLITE_NOTFOUND }
        unsafe table.xSectorSize = { _ in Int32(IndexFile.pageByteCount) }
        unsafe table.xDeviceCharacteristics = { _ in SQLITE_IOCAP_POWERSAFE_OVERWRITE }
        let stored = UnsafeMutablePointer<sqlite3_io_methods>.allocate(capacity: 1)
        unsafe stored.initialize(to: table)
        return unsafe UnsafePointer(stored)
    }()
}
