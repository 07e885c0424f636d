internal import Accounts
package import Assembly
internal import Glibc
internal import JSON
internal import Platform
internal import World

/// A folder in which a node stores chunks.
///
///     cairn-disk     the marker, which names the cluster, the node and the disk
///     index/         where each piece is
///     volumes/       the replicas, and a subfolder for each kind of fragment
package struct ChunkDisk: Equatable, Sendable {
    package let path: String
    package var isForFragments = false
    /// Nil for the folder `chunks`, until the node's next start marks it.
    var id: String?

    static let markerName = "cairn-disk"

    var markerPath: String { "\(path)/\(Self.markerName)" }

    package var device: UInt64? {
        var status = stat()
        return unsafe stat(path, &status) == 0 ? UInt64(status.st_dev) : nil
    }
}

/// A refused change of a node's disks, or the reason why a disk can't be used.
package struct DiskError: Error, CustomStringConvertible {
    package let description: String

    init(_ description: String) { self.description = description }
}

/// The disks of a node, stored in `disks.json`. Without that file, the next start lists the
/// folder `chunks`. A listed disk is used only while it has its marker, so an empty mount point is never
/// written to. All calls block, and changes need the data folder's lock.
package struct DiskList {
    static let fileName = "disks.json"
    private static let ownName = "chunks"
    private static let countMax = 32

    package private(set) var disks: [ChunkDisk]
    package let record: NodeRecord
    private let folder: String

    package init(in path: String) throws {
        record = try DataFolder(reading: path).readRecord()
        folder = Self.resolved(path)
        disks = [ChunkDisk(path: "\(folder)/\(Self.ownName)")]
        let file = "\(folder)/\(Self.fileName)"
        guard let text = try SpareCopies(in: folder).text(of: Self.fileName) else { return }
        let limits = JSONLimits(byteCountMax: 1 << 20, depthMax: 4)
        let items = (try? JSONValue(parsing: Array(text.utf8), limits: limits))?.items ?? []
        disks = items.compactMap { [folder] item in
            guard let id = item["id"]?.string, let path = item["path"]?.string else { return nil }
            return ChunkDisk(
                path: path.hasPrefix("/") ? path : "\(folder)/\(path)",
                isForFragments: item["warm"]?.boolean == true, id: id)
        }
        guard disks.count == items.count, 1...Self.countMax ~= disks.count else {
            throw DiskError("\(file) can't be parsed; delete it, and add the disks again")
        }
    }

    var ownPath: String { "\(folder)/\(Self.ownName)" }

    private func save() throws {
        try SpareCopies(in: folder).changing(Self.fileName, write)
    }

    private func write() throws(FileError) {
        guard !disks.isEmpty else {
            let root = try OSFileSystem(root: folder)
            try root.remove(Self.fileName)
            return try root.syncFolder(".")
        }
        let items = disks.map { disk in
            object([
                ("id", .string(disk.id ?? "")),
                // The data folder may be moved.
                ("path", .string(disk.path == ownPath ? Self.ownName : disk.path)),
                ("warm", .boolean(disk.isForFragments)),
            ])
        }
        try SmallFile.write(
            JSONValue(array(items)).indentedText + "\n", to: "\(folder)/\(Self.fileName)")
    }

    /// The absolute path without symbolic links, as far as the path exists.
    private static func resolved(_ path: String) -> String {
        if let full = unsafe realpath(path, nil) {
            defer { unsafe free(full) }
            return unsafe String(cString: full)
        }
        var names = path.split(separator: "/")
        guard let last = names.popLast(), last != "." else { return path }
        let parent = resolved((path.hasPrefix("/") ? "/" : "./") + names.joined(separator: "/"))
        return (parent == "/" ? "" : parent) + "/" + last
    }

    package func disk(at path: String) throws -> ChunkDisk {
        if let disk = disks.first(where: { Self.resolved($0.path) == Self.resolved(path) }) {
            return disk
        }
        throw DiskError("\(path) is not a disk of this node; `cairn admin disk list` shows them")
    }

    // MARK: Markers

    private var markerPrefix: String { "cluster \(record.cluster.hex)\nnode \(record.node)\ndisk " }

    /// The ID in the folder's marker, or nil if it has none. Throws if another node has written it.
    private func markedID(of disk: ChunkDisk) throws -> String? {
        let text: String
        do throws(FileError) { text = try SmallFile.text(at: disk.markerPath) } catch {
            guard error.kind == .notFound else { throw error }
            return nil
        }
        guard text.hasPrefix(markerPrefix) else {
            throw DiskError("\(disk.markerPath) names another node or cluster")
        }
        return String(text.dropFirst(markerPrefix.count).dropLast())
    }

    /// Throws unless the disk is at its path.
    package func requireMounted(_ disk: ChunkDisk) throws {
        guard let id = disk.id else { return }
        guard let found = try markedID(of: disk) else {
            throw DiskError("the marker \(ChunkDisk.markerName) is missing; is the disk mounted?")
        }
        guard found == id else { throw DiskError("another disk of this node is mounted there") }
    }

    private func marked(_ disk: ChunkDisk) throws -> ChunkDisk {
        var disk = disk
        let id = try disk.id ?? String(Secrets.word(), radix: 16)
        disk.id = id
        try SmallFile.makeFolder(disk.path)
        try SmallFile.write("\(markerPrefix)\(id)\n", to: disk.markerPath)
        return disk
    }

    /// Marks and lists the folder `chunks` if the node has no disk yet. If that is the only disk, a
    /// damaged marker is written again, because it would stop the node.
    mutating func markOwnDisk() throws {
        guard disks.count == 1, disks[0].path == ownPath else { return }
        if disks[0].id == nil {
            disks[0].id = try markedID(of: disks[0])
        } else if !hasDamagedMarker(disks[0]) {
            return
        }
        disks[0] = try marked(disks[0])
        try save()
    }

    /// Whether the disk has volumes, and its marker is missing, truncated, or wrong in one byte. The
    /// marker of another disk differs more, because it has another random ID.
    private func hasDamagedMarker(_ disk: ChunkDisk) -> Bool {
        guard (try? SmallFile.names(in: disk.path))?.contains("volumes") == true else {
            return false
        }
        let expected = Array("\(markerPrefix)\(disk.id ?? "")\n".utf8)
        let found = Array(((try? SmallFile.text(at: disk.markerPath)) ?? "").utf8)
        return found != expected && zip(found, expected).count(where: !=) <= 1
    }

    // MARK: Changes

    /// Adds an empty folder. A disk that this node has had keeps its chunks, and if it is listed,
    /// its path and purpose are updated.
    package mutating func add(_ path: String, isForFragments: Bool, isDryRun: Bool) throws
        -> ChunkDisk
    {
        var disk = ChunkDisk(path: Self.resolved(path), isForFragments: isForFragments)
        disk.id = try markedID(of: disk)
        let known = disks.firstIndex { $0.id != nil && $0.id == disk.id }
        try checkAdding(disk, replacing: known.map { disks[$0] })
        guard !isDryRun else { return disk }
        if disk.id != nil, known == nil, record.isEncrypted {
            // The disk may have missed a conversion.
            try DataFolder.requestConversion(in: folder)
        }
        disk = try marked(disk)
        if disks[0].id == nil { disks[0] = try marked(disks[0]) }
        if let known { disks[known] = disk } else { disks.append(disk) }
        try save()
        return disk
    }

    private func checkAdding(_ disk: ChunkDisk, replacing known: ChunkDisk?) throws {
        func overlaps(_ other: String) -> Bool {
            let other = Self.resolved(other) + "/"
            return other.hasPrefix(disk.path + "/") || (disk.path + "/").hasPrefix(other)
        }
        let others = disks.filter { $0 != known }
        if let other = others.first(where: { overlaps($0.path) }) {
            guard Self.resolved(other.path) == disk.path else {
                throw DiskError(
                    "\(disk.path) overlaps the disk \(other.path); choose a folder outside it")
            }
            throw DiskError(
                "the node already has the disk \(other.path); to replace a lost disk, first run "
                    + "`cairn admin disk remove \(other.path) --dead`")
        }
        guard disk.path == ownPath || !overlaps(folder) else {
            throw DiskError("\(disk.path) overlaps the data folder; choose a folder outside it")
        }
        guard others.count < Self.countMax else {
            throw DiskError("a node can have \(Self.countMax) disks; remove one, or add a node")
        }
        if let known, Self.resolved(known.path) != disk.path, (try? requireMounted(known)) != nil {
            throw DiskError("\(disk.path) is a copy of the disk \(known.path); unmount that first")
        }
        let names = try SmallFile.names(in: disk.path)
        guard
            disk.id != nil
                || Set(names).isSubset(of: ["lost+found", ChunkDisk.markerName + ".new"])
        else { throw DiskError("\(disk.path) is not empty; create an empty folder on that disk") }
        // The first disk gets its marker now, which must not land in an empty mount point.
        if disks[0].id == nil, record.hasStarted,
            (try? SmallFile.names(in: ownPath))?.contains("index") != true
        {
            throw DiskError(
                "\(ownPath) has no index; mount its disk, or start the node once if it is lost")
        }
    }

    /// Takes a disk off the list, and leaves its files. After the last one, the node uses `chunks`.
    package mutating func forget(_ disk: ChunkDisk) throws {
        disks.removeAll { $0 == disk }
        try save()
    }

    /// Throws if the node would be left without the chunks of its only working disk.
    package func checkRemoving(_ disk: ChunkDisk) throws {
        guard disks.count == 1, (try? requireMounted(disk)) != nil else { return }
        throw DiskError("\(disk.path) is the node's only disk; add another one first")
    }
}
