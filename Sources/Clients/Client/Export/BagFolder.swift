internal import APIModel
internal import Crypto
internal import Descriptors
internal import Glibc

/// Writes a bag into a local folder.
///
/// 1. The folder must be empty, or hold an interrupted run of the same export. A marker says so.
/// 2. A resumed run keeps the files whose checksums match, and removes those that it doesn't list.
/// 3. All other files are on disk before `bagit.txt` is written.
final class BagFolder: BagWriter {
    typealias Request = (Bag.Version, _ range: String?) -> any APIOperation

    /// Files are synced together, up to this many.
    private static let batchCount = 64

    private let root: LocalPath
    private let marker: String
    private let client: APIClient
    private let request: Request
    private var folders: Set<LocalPath> = []
    private var files: Set<LocalPath> = []
    private var open: (file: PartialFile, path: LocalPath)?
    private var unsynced: [(file: PartialFile, path: LocalPath)] = []

    /// `export` identifies what is exported.
    init(_ folder: String, for export: String, _ client: APIClient, request: @escaping Request)
        throws
    {
        root = LocalPath(root: folder)
        marker = ".cairn-export-" + SHA256.digest(array: Array(export.utf8)).hex.prefix(16)
        (self.client, self.request) = (client, request)
        let isNew = try root.status() == nil
        try root.createFolder()
        let names = try root.list()
        guard names.isEmpty || names.contains(Array(marker.utf8)) else {
            throw TransferError("\(folder) isn't empty; choose a new folder")
        }
        try root.openFolder().use { folder in
            if isNew { _ = fchmod(folder, 0o700) }
            _ = try OwnedFileDescriptor(
                unsafe openat(folder, marker, O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0o600),
                orCannot: "create a file")
        }
    }

    func addFolder(_ path: String) throws { try createFolder(localPath(path)) }

    func beginFile(_ path: String) throws {
        if path == "bagit.txt" { try settle() }
        let path = try prepareFile(path)
        let file = try PartialFile(for: path)
        try file.restart()
        open = (file, path)
    }

    func write(_ bytes: [UInt8]) throws { try open?.file.append(bytes) }

    func endFile() throws {
        if let file = open.take() { unsynced.append(file) }
    }

    func copy(_ version: Bag.Version) throws -> Digest {
        let path = try prepareFile(version.path)
        if let checksum = version.checksum, try path.status()?.byteCount == version.size,
            try SourceFile(path).checksum() == checksum
        {
            files.insert(path)
            return checksum
        }
        let file = try PartialFile(for: path)
        try file.restart()
        do {
            try client.download(of: version.size, file.append) { request(version, $0) }
        } catch {
            file.discard()
            guard let refusal = error as? APIClient.Refused, refusal.concernsOneFile else {
                throw error
            }
            throw Bag.Unavailable(refusal.description)
        }
        try file.setAttributes(modified: version.modified, mode: nil, replacing: nil)
        let checksum = file.finish()
        unsynced.append((file, path))
        if unsynced.count >= Self.batchCount || version.size > 1 << 20 { try flush() }
        return checksum
    }

    func close() throws {
        try flush()
        try remove(marker, in: root)
        try root.openFolder().sync()
    }

    private func flush() throws {
        try PartialFile.sync(unsynced.map(\.file))
        for (file, path) in exchange(&unsynced, with: []) {
            try file.rename(expecting: path.status())
            files.insert(path)
        }
    }

    private func settle() throws {
        try flush()
        try removeLeftovers(in: localPath("data"))
        for folder in folders { try folder.openFolder().sync() }
    }

    // MARK: Paths

    private func localPath(_ path: String) throws -> LocalPath {
        try path.pathComponents.reduce(root) { $0.appending(try FileName($1)) }
    }

    private func prepareFile(_ text: String) throws -> LocalPath {
        let path = try localPath(text)
        try createFolder(path.parent)
        return path
    }

    private func createFolder(_ path: LocalPath) throws {
        guard folders.insert(path).inserted, path != root else { return }
        try createFolder(path.parent)
        if try path.status() == nil { try path.createFolder() }
    }

    private func removeLeftovers(in folder: LocalPath) throws {
        for name in try folder.list().map({ String(decoding: $0, as: UTF8.self) }) {
            guard let path = try? folder.appending(FileName(name)) else {
                try remove(name, in: folder)
                continue
            }
            if files.contains(path) { continue }
            let isFolder = try path.status()?.kind == .folder
            if isFolder { try removeLeftovers(in: path) }
            if !folders.contains(path) { try remove(name, in: folder, isFolder: isFolder) }
        }
    }

    private func remove(_ name: String, in folder: LocalPath, isFolder: Bool = false) throws {
        try folder.openFolder().use { folder in
            guard unsafe unlinkat(folder, name, isFolder ? AT_REMOVEDIR : 0) == 0 else {
                throw TransferError(cannot: "remove \(name)")
            }
        }
    }
}
