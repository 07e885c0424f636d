internal import Assembly
internal import Chunks
internal import Cluster
internal import Crypto
package import Encryption
internal import KeyValue
internal import Platform
internal import Replication
internal import RocksDB
internal import World

// Exporting from a stopped node. Its disks may be failing, so nothing is written to them: the
// metadata is opened in a copy, and the chunks get a new index.
extension FileExport {
    /// Exports what this node has. `key` is called only if the folder is encrypted.
    package static func run(
        fromNode data: String, key: () throws -> UnlockKey?, to folder: String, account: String?,
        path: String
    ) async throws -> Counts {
        let record = try DataFolder(reading: data).readRecord()
        let data = try DataFolder(salvaging: data, key: record.isEncrypted ? key() : nil)
        return try await run(to: folder, account: account, path: path) { scratch, lane in
            let (applier, logGaps) = try data.openCopy(of: data.replicas, in: scratch, on: lane)
            var gaps = logGaps
            var readers: [ChunkReader] = []
            for (number, disk) in try DiskList(in: data.path).disks.enumerated() {
                do {
                    let volumes = UnchangedFiles(try data.anyVolumes(on: disk))
                    let index = try RocksStore(in: "\(scratch)/index-\(number)")
                    readers.append(try ChunkStore(files: volumes, index: index).reader())
                } catch { gaps.append("the disk \(disk.path) can't be read (\(error))") }
            }
            let now = SystemClock.shared.wallTime().stored
            return Source(
                applier: applier, time: now,
                read: { [readers] ids, take in
                    for id in ids { try take(bytes(of: id, in: readers)) }
                }, gaps: gaps)
        }
    }

    private static func bytes(of id: Digest, in readers: [ChunkReader]) throws -> [UInt8] {
        for reader in readers {
            if let chunk = try? reader.read(id, into: { AlignedBuffer(capacity: $0) }) {
                return chunk.withBytes { [UInt8](copying: $0) }
            }
        }
        throw DiskError("this node has no intact replica of its chunk \(id)")
    }
}

extension DataFolder {
    /// Copies a folder of replicas to `scratch`, and loads as much of their states as can be read.
    func openCopy(of replicas: String, in scratch: String, on lane: EventLoop) throws
        -> (applier: Applier, gaps: [String])
    {
        let source = UnchangedFiles(try OSFileSystem(root: replicas))
        let (target, record) = (try OSFileSystem(root: scratch), try readRecord())
        for folder in [Node.journalFolder, Node.snapshotFolder, Node.stateFolder]
        where try source.list(".").contains(folder) {
            try target.makeFolder(folder)
            // A file that can't be opened counts as lost.
            for path in try source.list(folder).map({ "\(folder)/\($0)" })
            where (try? source.open(path, OpenMode(.mustExist))) != nil {
                try Self.copyTree(path, from: source, to: target)
            }
        }
        let system = try World.system(folder: scratch, tls: nil)
        let world = World(
            clock: system.clock, files: try files(at: scratch), messages: system.messages,
            random: system.random, makeLane: system.makeLane)
        var setup = NodeSetup(
            identity: NodeIdentity(
                cluster: record.cluster, node: record.node, incarnation: record.incarnation),
            endpoint: Endpoint(host: "", port: 0), groups: [:], store: record.store, isNew: false)
        // Opening the folder has checked that this release supports its version.
        setup.versions.max = max(setup.versions.max, record.clusterVersion)
        return try Node.salvage(
            setup,
            openStore: { () throws(StoreError) in
                try RocksStore(in: "\(scratch)/\(Node.stateFolder)", storeSettings)
            }, machine: StateMachineFactory(), world: world, on: lane)
    }
}

/// Reads files as far as they can be read, and ignores all changes. Unreadable pages give zeros,
/// which no checksum accepts.
private final class UnchangedFiles: FileSystem {
    private let base: any FileSystem

    init(_ base: any FileSystem) { self.base = base }

    func open(_ path: String, _ mode: OpenMode) throws(FileError) -> any File {
        Reader(try base.open(path, OpenMode(.mustExist, isReadOnly: true)))
    }

    func list(_ folder: String) throws(FileError) -> [String] { try base.list(folder) }
    func makeFolder(_ path: String) {}
    func rename(_ source: String, to target: String) {}
    func remove(_ path: String) {}
    func syncFolder(_ path: String) {}
    func byteCountFree() -> Int { 0 }

    private final class Reader: File {
        private let base: any File

        init(_ base: any File) { self.base = base }

        func read(into buffer: AlignedBuffer, at offset: Int) {
            let first = buffer.byteCount
            guard (try? base.read(into: buffer, at: offset)) == nil else { return }
            let page = AlignedBuffer(capacity: AlignedBuffer.alignment)
            while buffer.byteCountFree > 0, offset + buffer.byteCount - first < byteCount() {
                page.removeAll()
                try? base.read(into: page, at: offset + buffer.byteCount - first)
                page.appendZeros()
                _ = page.withBytes { buffer.append($0) }
            }
        }

        /// A file whose header of encryption is damaged counts as empty.
        func byteCount() -> Int { (try? base.byteCount()) ?? 0 }
        func preallocate(byteCount: Int) {}
        func write(_ buffers: [AlignedBuffer], at offset: Int) {}
        func syncData() {}
        func truncate(byteCount: Int) {}
        func punchHole(_ range: Range<Int>) {}
    }
}
