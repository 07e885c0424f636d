internal import KeyValue
package import World

/// Stores backups as named objects, as in a folder or an S3-compatible store. There is only one
/// writer at a time. All calls block.
package protocol BackupStore: Sendable {
    /// The objects whose names begin with `folder/`, sorted.
    func names(in folder: String) throws(FileError) -> [String]
    /// Throws a `notFound` error if the object doesn't exist.
    func read(_ name: String) throws(FileError) -> [UInt8]
    /// Atomically creates or replaces an object. It is durable after `sync`.
    func write(_ name: String, _ bytes: [UInt8]) throws(FileError)
    func rename(_ name: String, to other: String) throws(FileError)
    func remove(_ name: String) throws(FileError)
    func sync() throws(FileError)
    /// Removes the leftovers of interrupted writes.
    func sweep() throws(FileError)
}

/// Stores backups in a folder. An object is written under a temporary name, synced, and then
/// renamed. So an object with its final name is complete.
package struct FolderBackupStore: BackupStore {
    private let files: any FileSystem

    private static let draft = ".part"

    package init(_ files: any FileSystem) {
        self.files = files
    }

    package func names(in folder: String) throws(FileError) -> [String] {
        try list(folder).filter { !$0.hasSuffix(Self.draft) }
    }

    private func list(_ folder: String) throws(FileError) -> [String] {
        var names: [String] = []
        let found: [String]
        do throws(FileError) { found = try files.list(folder) } catch {
            guard error.kind == .notFound || error.kind == .notFolder else { throw error }
            return []
        }
        for name in found {
            let path = "\(folder)/\(name)"
            // A name of two characters is a subfolder of blobs, so list its contents too.
            if name.utf8.count == 2 { names += try list(path) } else { names.append(path) }
        }
        return names
    }

    package func read(_ name: String) throws(FileError) -> [UInt8] {
        let file = try files.open(name, OpenMode(.mustExist, isReadOnly: true))
        let page = AlignedBuffer.alignment
        let byteCount = try file.byteCount()
        let buffer = AlignedBuffer(capacity: max(page, (byteCount + page - 1) / page * page))
        try file.read(into: buffer, at: 0)
        return buffer.withBytes {
            [UInt8](copying: $0.extracting(0..<min(byteCount, $0.byteCount)))
        }
    }

    package func write(_ name: String, _ bytes: [UInt8]) throws(FileError) {
        try makeFolders(above: name)
        let draft = name + Self.draft
        let file = try files.open(draft, OpenMode(.createIfMissing))
        do throws(FileError) {
            try file.truncate(byteCount: 0)
            let page = AlignedBuffer.alignment
            let buffer = AlignedBuffer(
                capacity: max(page, (bytes.count + page - 1) / page * page))
            _ = unsafe buffer.append(bytes.span.bytes)
            if !bytes.isEmpty { try file.write([buffer], at: 0) }
            try file.syncData()
            try files.rename(draft, to: name)
        } catch {
            // Remove the temporary file to free its space, in case the disk is full.
            do throws(FileError) { try files.remove(draft) } catch {}
            throw error
        }
    }

    private func makeFolders(above name: String) throws(FileError) {
        var path = ""
        for part in name.split(separator: "/").dropLast() {
            path += path.isEmpty ? String(part) : "/\(part)"
            try files.makeFolderIfMissing(path)
        }
    }

    package func rename(_ name: String, to other: String) throws(FileError) {
        try files.rename(name, to: other)
    }

    package func remove(_ name: String) throws(FileError) {
        try files.remove(name)
    }

    package func sync() throws(FileError) {
        let found = try files.list(".")
        for folder in [BackupArchive.blobs, BackupArchive.backups] where found.contains(folder) {
            for name in try files.list(folder) where name.utf8.count == 2 {
                try files.syncFolder("\(folder)/\(name)")
            }
            try files.syncFolder(folder)
        }
        try files.syncFolder(".")
    }

    package func sweep() throws(FileError) {
        for folder in [BackupArchive.blobs, BackupArchive.backups] {
            for name in try list(folder) where name.hasSuffix(Self.draft) {
                try files.remove(name)
            }
        }
    }
}
