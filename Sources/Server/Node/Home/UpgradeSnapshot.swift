internal import Assembly
internal import Platform
internal import Replication
internal import Schema
package import World

/// A copy of a single node's metadata, from before its format version rose.
///
/// 1. The node takes it before it starts its replicas. Copies of several nodes would be from
///    different times, so larger clusters rely on their backups instead.
/// 2. It has no chunks, because deleted chunks are retained. It expires before they do.
/// 3. It is a folder in `replicas/`, so a new data key converts it too. The folder's name has the
///    stage, so an interrupted rollback can continue.
///
/// All calls block.
package struct UpgradeSnapshot: Sendable {
    fileprivate enum Stage: String {
        /// The copy is being written or removed.
        case partial
        case complete
        /// A rollback is moving the node's files aside.
        case clearing
        /// A rollback is moving the copy into their place.
        case restoring
    }

    static let prefix = "upgrade-"
    private static let byteCountFreeMin = 512 << 20
    private static let lifetime = Duration.seconds(7 * 86_400)

    private let folder: DataFolder
    private var stage: Stage
    /// The format version of the copy.
    package let version: UInt32
    package let time: WallTime

    private var name: String { "\(Self.prefix)\(version)-\(time.nanosecondsSince1970)-\(stage)" }
    private var path: String { "\(folder.replicas)/\(name)" }
    private var age: Duration {
        .nanoseconds(SystemClock.shared.wallTime().nanosecondsSince1970 - time.nanosecondsSince1970)
    }

    package var isBeingRestored: Bool { stage == .clearing || stage == .restoring }

    /// The newest snapshot comes last.
    private static func all(in folder: DataFolder) throws -> [UpgradeSnapshot] {
        guard try SmallFile.names(in: folder.path).contains("replicas") else { return [] }
        return try SmallFile.names(in: folder.replicas).compactMap { name -> UpgradeSnapshot? in
            let words = name.split(separator: "-").map(String.init)
            guard name.hasPrefix(prefix), words.count == 4, let version = UInt32(words[1]),
                let time = Int64(words[2]), let stage = Stage(rawValue: words[3])
            else { return nil }
            return UpgradeSnapshot(
                folder: folder, stage: stage, version: version,
                time: WallTime(nanosecondsSince1970: time))
        }.sorted { ($0.version, $0.time) < ($1.version, $1.time) }
    }

    private mutating func advance(to next: Stage) throws {
        let old = path
        stage = next
        try SmallFile.rename(old, to: path)
    }

    // MARK: Starting a node

    static func requireNoRollback(in folder: DataFolder) throws {
        guard try all(in: folder).contains(where: \.isBeingRestored) else { return }
        throw DataFolder.UnusableFolder.halfRolledBack(folder.path)
    }

    static func take(of folder: DataFolder, at version: UInt32) throws {
        try removePartial(in: folder)
        let earlier = try all(in: folder).filter { $0.version == version }
        var snapshot = UpgradeSnapshot(
            folder: folder, stage: .partial, version: version, time: SystemClock.shared.wallTime())
        do {
            try SmallFile.makeFolder(snapshot.path)
            let (source, target) = (
                try OSFileSystem(root: folder.replicas), try OSFileSystem(root: snapshot.path)
            )
            for name in try folder.replicaFiles() {
                try DataFolder.copyTree(name, from: source, to: target)
            }
            try target.syncFolder(".")
            guard try target.byteCountFree() >= byteCountFreeMin else {
                throw DiskError("the copy would leave too little space in \(folder.replicas)")
            }
        } catch {
            try removePartial(in: folder)
            throw error
        }
        try snapshot.advance(to: .complete)
        for var old in earlier { try old.remove() }
    }

    /// `unprovenTime` is how far the clock may be ahead.
    static func removeExpired(in folder: DataFolder, unprovenTime: () async -> Duration)
        async throws
    {
        try removePartial(in: folder)
        for var snapshot in try all(in: folder) where snapshot.age > lifetime {
            if await snapshot.age - unprovenTime() > lifetime { try snapshot.remove() }
        }
    }

    private static func removePartial(in folder: DataFolder) throws {
        for var snapshot in try all(in: folder) where snapshot.stage == .partial {
            try snapshot.remove()
        }
    }

    private mutating func remove() throws {
        try advance(to: .partial)
        try DataFolder.removeTree(name, in: OSFileSystem(root: folder.replicas))
    }

    // MARK: Rolling back

    /// The snapshot to which a stopped node can return.
    package static func find(in folder: DataFolder) throws -> UpgradeSnapshot {
        let (record, snapshots) = (try folder.readRecord(), try all(in: folder))
        if let interrupted = snapshots.first(where: \.isBeingRestored) { return interrupted }
        let found = snapshots.last {
            $0.stage == .complete && $0.version < record.clusterVersion && $0.age <= lifetime
        }
        guard let found, record.peers.isEmpty else {
            throw DataFolder.UnusableFolder.noSnapshot(folder.path, record.clusterVersion)
        }
        return found
    }

    /// The files that were added, changed or deleted since the snapshot. Throws if the snapshot is
    /// unusable. The result is a failure if the disk is full, or if the current metadata can't be
    /// read, which may be the very reason for the rollback.
    package func laterChanges() async throws -> Result<[String], any Error> {
        try Self.removePartial(in: folder)
        let old: Contents
        let new: Contents
        do { old = try await contents(of: path) } catch let error as FileError
            where error.kind == .full
        {
            return .failure(error)
        }
        do { new = try await contents(of: folder.replicas) } catch { return .failure(error) }
        guard new.coldStore == nil || new.coldStore == old.coldStore else {
            throw DiskError(
                "the cold store was added after the upgrade, so a rollback would lose the files in "
                    + "it; start the node, and run `cairn admin cold remove` first")
        }
        let (before, after) = (old.files, new.files)
        let paths = Set(before.keys).union(after.keys).filter { before[$0] != after[$0] }
        return .success(
            paths.sorted().map {
                (before[$0] == nil ? "added " : after[$0] == nil ? "deleted " : "changed ") + $0
            })
    }

    private struct Contents {
        /// The item and the version at each path.
        var files: [String: [UInt64?]] = [:]
        /// The number of the cold store.
        var coldStore: UInt64?
    }

    private func contents(of replicas: String) async throws -> Contents {
        let lane = try EventLoop(name: "rollback", mayBlock: true)
        defer { lane.stop() }
        let now = SystemClock.shared.wallTime()
        var scratch = UpgradeSnapshot(folder: folder, stage: .partial, version: version, time: now)
        try SmallFile.makeFolder(scratch.path)
        // The node's next start removes what is left.
        defer { try? scratch.remove() }
        return try await onLane(lane) { [folder, scratch = scratch.path] in
            let (applier, gaps) = try folder.openCopy(of: replicas, in: scratch, on: lane)
            if let gap = gaps.first { throw DiskError("\(replicas): \(gap)") }
            return try applier.assumeIsolated { applier in
                var contents = Contents()
                if case .placement(let placement) = try RestoredUserDriveReader.control(
                    .placement(PlacementQuery()), applier)
                {
                    contents.coldStore = placement.coldStore?.number
                }
                let time = now.stored
                for drive in try RestoredUserDriveReader.all(at: time, in: applier) {
                    try drive.forEachFile(applier) { path, info in
                        contents.files[drive.ownerName + path] = [
                            info.entry.item, info.entry.version,
                        ]
                    }
                }
                return contents
            }
        }
    }

    /// Puts the snapshot in place. The node's newer metadata is set aside.
    package mutating func restore() throws {
        if stage != .restoring {
            try advance(to: .clearing)
            try folder.setAside()
            try advance(to: .restoring)
        }
        for name in try SmallFile.names(in: path) {
            try SmallFile.rename("\(path)/\(name)", to: "\(folder.replicas)/\(name)")
        }
        try OSFileSystem(root: folder.replicas).syncFolder(".")
        var record = try folder.readRecord()
        record.clusterVersion = version
        record.rollbackCount += 1
        try folder.write(record)
        try remove()
    }
}
