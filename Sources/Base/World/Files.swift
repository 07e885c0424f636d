/// The files of one node. All calls block, so they must run on a blocking lane: the owner of a file
/// collects operations and completes them in batches. Paths are relative to the folder that the
/// file system was opened on, with `/` as the separator; `.` is that folder itself.
///
/// Durability is that of a real disk. Written bytes are durable after `syncData` on their file. A
/// creation, rename or removal is durable after `syncFolder` on its folder. Until then a crash may
/// keep any subset of the changes, in any order.
package protocol FileSystem: AnyObject, Sendable {
    func open(_ path: String, _ mode: OpenMode) throws(FileError) -> any File
    func makeFolder(_ path: String) throws(FileError)
    /// The names in a folder, sorted.
    func list(_ folder: String) throws(FileError) -> [String]
    /// Atomically replaces any file at `target`.
    func rename(_ source: String, to target: String) throws(FileError)
    /// Removes a file or an empty folder.
    func remove(_ path: String) throws(FileError)
    func syncFolder(_ path: String) throws(FileError)
    /// The free space that is available to this process.
    func byteCountFree() throws(FileError) -> Int
}

extension FileSystem {
    /// The folder is durable only after `syncFolder` on its parent.
    package func makeFolderIfMissing(_ path: String) throws(FileError) {
        do { try makeFolder(path) } catch {
            guard error.kind == .exists else { throw error }
        }
    }
}

package struct OpenMode: Sendable, Hashable {
    package enum CreationPolicy: Sendable, Hashable {
        case mustExist
        case mustBeNew
        case createIfMissing
    }

    package var existence: CreationPolicy
    package var isReadOnly: Bool
    /// Bypasses the page cache. Offsets, lengths and memory addresses must then be multiples of
    /// `AlignedBuffer.alignment`.
    package var isDirect: Bool
    /// Whether the system may read more into the page cache than was requested.
    package var readsAhead = true

    package init(_ existence: CreationPolicy, isReadOnly: Bool = false, isDirect: Bool = false) {
        self.existence = existence
        self.isReadOnly = isReadOnly
        self.isDirect = isDirect
    }
}

/// An open file, which is closed when it is released. It must not be used concurrently.
package protocol File: AnyObject, Sendable {
    /// Reserves space from the file's end up to `byteCount`, so that writes there can't fail for
    /// lack of space. The file's size becomes at least `byteCount`. Unwritten bytes read as zero.
    func preallocate(byteCount: Int) throws(FileError)
    /// Writes the filled parts of all `buffers` consecutively, or throws. After an error any part
    /// may have been written.
    func write(_ buffers: [AlignedBuffer], at offset: Int) throws(FileError)
    /// Fills the free part of `buffer`. Reads less only at the end of the file.
    func read(into buffer: AlignedBuffer, at offset: Int) throws(FileError)
    /// Returns when all writes and the file's size are durable. After an error the file's content
    /// is unknown, and a retry proves nothing. The process has to exit and read its files again at
    /// the next start.
    func syncData() throws(FileError)
    func byteCount() throws(FileError) -> Int
    func truncate(byteCount: Int) throws(FileError)
    /// Frees the disk space of a byte range, if the file system supports that. They read as zero
    /// afterwards. The range must cover whole pages.
    func punchHole(_ range: Range<Int>) throws(FileError)
    /// Fails if the file was deleted since it was opened. Writes and syncs still succeed then.
    func checkNotDeleted() throws(FileError)
}

extension File {
    package func checkNotDeleted() throws(FileError) {}

    package func punchHole(_ range: Range<Int>) throws(FileError) { try writeZeros(range) }

    /// Overwrites the range with zeros, for file systems that can't punch holes.
    package func writeZeros(_ range: Range<Int>) throws(FileError) {
        let zeros = AlignedBuffer(capacity: 16 * AlignedBuffer.alignment)
        var offset = range.lowerBound
        while offset < range.upperBound {
            zeros.removeAll()
            zeros.appendZeros(byteCount: min(zeros.capacity, range.upperBound - offset))
            try write([zeros], at: offset)
            offset += zeros.byteCount
        }
    }
}

/// The error of a file operation. Each kind needs different handling.
package struct FileError: Error, Equatable, Sendable, CustomStringConvertible {
    package enum Kind: Equatable, Sendable {
        case notFound
        case exists
        case notPermitted
        /// The device is full, or a quota is exceeded. Nothing is damaged, but the node has to stop
        /// accepting new data.
        case full
        /// The device failed: the data may be gone.
        case inputOutput
        /// The file system reports corrupt data or metadata.
        case corrupt
        case tooManyOpenFiles
        case isFolder
        case notFolder
        case folderNotEmpty
        case readOnly
        case other(code: Int32)
    }

    package let kind: Kind
    /// The verb for a message such as "cannot sync": open, read, write, …
    package let operation: String
    package let path: String
    /// The system's error message.
    package let reason: String

    package init(kind: Kind, operation: String, path: String, reason: String) {
        self.kind = kind
        self.operation = operation
        self.path = path
        self.reason = reason
    }

    package var description: String {
        "cannot \(operation) \(path): \(reason)\(advice)"
    }

    private var advice: String {
        switch kind {
        case .full: "; free space on this disk, or move the data folder to a larger one"
        case .notPermitted: "; the user that runs cairn must own the data folder"
        case .tooManyOpenFiles: "; raise the limit on open files (ulimit -n, LimitNOFILE=)"
        case .inputOutput: "; check the disk (dmesg, smartctl) before using it again"
        case .corrupt: "; check the file system (fsck) before using it again"
        case .readOnly: "; remount the file system read-write"
        case .notFound, .exists, .isFolder, .notFolder, .folderNotEmpty, .other: ""
        }
    }
}
