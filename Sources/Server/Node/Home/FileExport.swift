internal import Assembly
package import Backup
internal import Cluster
internal import Crypto
internal import Glibc
internal import Platform
internal import Replication
internal import RocksDB
package import Schema
internal import Storage
internal import World

/// Writes the files of a backup or a stopped node as plain files, a folder for each account.
///
/// Existing files are left unchanged, so an interrupted export resumes. An existing file with a
/// different length or time is reported.
package struct FileExport {
    package struct Counts: Sendable {
        package var fileCount = 0
        package var byteCount = 0
        package var skippedCount = 0
        /// The paths that failed, each with the reason.
        package var failures: [String] = []
    }

    /// The drives to export, and their contents.
    struct Source {
        let applier: Applier
        let time: UInt64
        /// Passes the bytes of these chunks to the function, in order.
        let read: ([Digest], ([UInt8]) throws -> Void) throws -> Void
        /// The reasons why the drives may be incomplete.
        var gaps: [String] = []
    }

    private let source: Source
    private let folder: String
    private let files: OSFileSystem
    private var counts = Counts()
    /// A folder inside the target, for the metadata and the file being written.
    private static let scratch = ".cairn-export"

    /// Exports the files of all accounts, or of one account, as of `time`. `path` selects a folder.
    package static func run(
        _ archive: BackupArchive, _ manifest: BackupManifest, at time: UInt64, to folder: String,
        account: String?, path: String
    ) async throws -> Counts {
        try await run(to: folder, account: account, path: path) { scratch, lane in
            let applier = ClusterRestore.applier(
                on: try RocksStore(in: scratch), try OSFileSystem(root: scratch), folder: ".", lane)
            try applier.assumeIsolated { applier in
                for group in manifest.groups where group.group != StateMachineFactory.map {
                    try archive.restore(group, at: time, into: applier)
                }
            }
            return Source(applier: applier, time: time) { ids, take in
                for chunk in archive.blobs(ids.map(\.array)) { try take(chunk.bytes.get()) }
            }
        }
    }

    /// `open` gets the path of an empty folder, and runs on the lane that it gets.
    static func run(
        to folder: String, account: String?, path: String,
        open: @escaping @Sendable (_ scratch: String, EventLoop) throws -> Source
    ) async throws -> Counts {
        try SmallFile.makeFolder(folder, isWorldReadable: true)
        let files = try OSFileSystem(root: folder)
        let lane = try EventLoop(name: "export", mayBlock: true)
        defer { lane.stop() }
        return try await onLane(lane) {
            if try files.list(".").contains(scratch) {
                try DataFolder.removeTree(scratch, in: files)
            }
            try files.makeFolder(scratch)
            defer { try? DataFolder.removeTree(scratch, in: files) }
            let source = try open("\(folder)/\(scratch)", lane)
            var export = FileExport(source: source, folder: folder, files: files)
            export.counts.failures = source.gaps
            return try source.applier.assumeIsolated { applier in
                try export.export(account: account, path: path, from: applier)
                return export.counts
            }
        }
    }

    private init(source: Source, folder: String, files: OSFileSystem) {
        self.source = source
        self.folder = folder
        self.files = files
    }

    // MARK: Drives

    private mutating func export(
        account name: String?, path: String, from applier: isolated Applier
    ) throws {
        let drives = try RestoredUserDriveReader.all(at: source.time, in: applier).filter {
            name == nil || $0.ownerName == name
        }
        guard !drives.isEmpty else { throw RestoreError.refused("it has no account \(name ?? "")") }
        for drive in drives { try export(drive, path, to: drive.ownerName, applier) }
        sync()
    }

    private mutating func export(
        _ drive: RestoredUserDriveReader, _ path: String, to name: String,
        _ applier: isolated Applier
    ) throws {
        let names = path.split(separator: "/")
        let start: ItemInfo
        do {
            let query = StatQuery(path: names.isEmpty ? nil : names.joined(separator: "/"))
            guard case .stat(let answer) = try drive.ask(.stat(query), applier) else { return }
            start = answer.info
        } catch let error as DriveError where error.code == .noDrive {
            // The account has no drive yet, so there is nothing to export.
            return
        } catch let error as DriveError where error.code == .noItem {
            return counts.failures.append(
                "\(name): there was no \(path) at that time; try an earlier one")
        } catch { return counts.failures.append("\(name): \(path): \(error)") }
        try files.makeFolderIfMissing(name)
        var items = [(start, names.isEmpty ? name : "\(name)/\(start.name)")]
        while let (info, path) = items.popLast() {
            do {
                guard info.entry.kind == .folder else {
                    try export(info, to: path, drive, applier)
                    continue
                }
                try files.makeFolderIfMissing(path)
                items += try drive.children(of: info.entry.item, applier).reversed().map {
                    ($0, "\(path)/\($0.name)")
                }
            } catch let error as FileError where error.kind == .full {
                throw error
            } catch { counts.failures.append("\(path): \(error)") }
        }
    }

    // MARK: Files

    private mutating func export(
        _ info: ItemInfo, to path: String, _ drive: RestoredUserDriveReader,
        _ applier: isolated Applier
    ) throws {
        let byteCount = Int(info.entry.byteCount ?? 0)
        let (seconds, rest) = info.entry.modified.quotientAndRemainder(dividingBy: 1_000_000_000)
        let modified = timespec(tv_sec: Int(seconds), tv_nsec: Int(rest))
        var known = stat()
        if unsafe lstat("\(folder)/\(path)", &known) == 0 {
            guard known.st_size == byteCount, known.st_mtim.tv_sec == modified.tv_sec else {
                return counts.failures.append(
                    "\(path): a different file already exists; export into an empty folder")
            }
            return counts.skippedCount += 1
        }
        let part = "\(Self.scratch)/part"
        let file = try files.open(part, OpenMode(.createIfMissing))
        try file.truncate(byteCount: 0)
        var offset = 0
        var page: UInt32 = 0
        while info.entry.version != nil {
            let query = ManifestQuery(item: info.entry.item, page: page)
            guard case .manifest(let answer) = try drive.ask(.manifest(query), applier) else {
                break
            }
            if let data = answer.data { try write(data, to: file, &offset) }
            try source.read(ChunkList.decoded(answer.chunks).map(\.id)) {
                try write($0, to: file, &offset)
            }
            page += 1
            if page >= answer.pageCount { break }
        }
        guard offset == byteCount else {
            throw RestoreError.refused("it has \(offset) of \(byteCount) bytes")
        }
        try files.rename(part, to: path)
        _ = unsafe utimensat(AT_FDCWD, "\(folder)/\(path)", [modified, modified], 0)
        counts.fileCount += 1
        counts.byteCount += byteCount
    }

    private func write(_ bytes: [UInt8], to file: any File, _ offset: inout Int) throws {
        guard !bytes.isEmpty else { return }
        let page = AlignedBuffer.alignment
        let buffer = AlignedBuffer(capacity: (bytes.count + page - 1) / page * page)
        _ = unsafe buffer.append(bytes.span.bytes)
        try file.write([buffer], at: offset)
        offset += bytes.count
    }
}
