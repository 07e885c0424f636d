internal import KeyValue
internal import Synchronization
package import World

/// Stores backups in a folder. An object is written under a temporary name, synced, and then
/// renamed. So an object with its final name is complete.
package final class FolderBackupStore: BackupStore {
    private let files: any FileSystem
    /// The folders that `sync` must cover. A folder that was only looked at counts too, because an
    /// interrupted backup may have left objects in it that aren't durable.
    private let unsynced = Mutex<Set<String>>([])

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
        noteUse(of: "\(folder)/.")
        for name in found {
            let path = "\(folder)/\(name)"
            // A name of two characters is a subfolder of blobs, so list its contents too.
            if name.utf8.count == 2 { names += try list(path) } else { names.append(path) }
        }
        return names
    }

    package func read(_ name: String) throws(FileError) -> [UInt8] {
        let file = try files.open(name, OpenMode(.mustExist, isReadOnly: true))
        noteUse(of: name)
        let page = AlignedBuffer.alignment
        let byteCount = try file.byteCount()
        let buffer = AlignedBuffer(capacity: max(page, (byteCount + page - 1) / page * page))
        try file.read(into: buffer, at: 0)
        return buffer.withBytes {
            [UInt8](copying: $0.extracting(0..<min(byteCount, $0.byteCount)))
        }
    }

    package func contains(_ name: String) throws(FileError) -> Bool {
        do throws(FileError) {
            _ = try files.open(name, OpenMode(.mustExist, isReadOnly: true))
        } catch {
            guard error.kind == .notFound else { throw error }
            return false
        }
        noteUse(of: name)
        return true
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
            noteUse(of: name)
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
        noteUse(of: other)
    }

    package func remove(_ name: String) throws(FileError) {
        try files.remove(name)
        noteUse(of: name)
    }

    private func noteUse(of name: String) {
        let parts = name.split(separator: "/")
        let folders = parts.indices.map { $0 == 0 ? "." : parts[..<$0].joined(separator: "/") }
        unsynced.withLock { $0.formUnion(folders) }
    }

    package func sync() throws(FileError) {
        let folders = unsynced.withLock { exchange(&$0, with: []) }
        do throws(FileError) {
            for folder in folders.sorted(by: >) { try files.syncFolder(folder) }
        } catch {
            unsynced.withLock { $0.formUnion(folders) }
            throw error
        }
    }

    package func sweep() throws(FileError) {
        for folder in [BackupArchive.blobs, BackupArchive.backups] {
            for name in try list(folder) where name.hasSuffix(Self.draft) {
                try files.remove(name)
            }
        }
    }
}
