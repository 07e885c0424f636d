internal import Archives
internal import Assembly
internal import Backup
internal import Encryption
internal import Schema
internal import World

/// The archive of scheduled backups. Its calls block.
///
/// The object `cluster` marks the archive as this cluster's. Nothing is written without that marker,
/// not even the lock, so the folder of an unmounted disk stays empty.
struct ArchiveDestination: ScheduledArchive {
    private let storage: ArchiveStorage
    private let key: UnlockKey?
    private let cluster: String

    private static let marker = "cluster"
    private static let probe = "probe"

    /// `timeout` is how long a request to an S3 store may stall.
    init(
        _ destination: BackupDestination, _ secrets: BackupSecrets, cluster: FixedBytes<16>,
        region: UInt32?, timeout: Duration
    ) throws {
        storage = ArchiveStorage(
            try ArchiveLocation(
                destination.location, endpoint: destination.endpoint,
                region: destination.region ?? ArchiveLocation.regionDefault,
                credentials: secrets.credentials.map { try S3Credentials(parsing: $0) },
                timeout: timeout))
        key = try secrets.key.map { try UnlockKey(text: String(decoding: $0, as: UTF8.self)) }
        self.cluster = Self.owner(cluster, region)
    }

    private static func owner(_ cluster: FixedBytes<16>, _ region: UInt32?) -> String {
        "\(cluster)" + (region.map { ", region \($0)" } ?? "")
    }

    func open() throws -> BackupArchive {
        guard let archive = try marked() else {
            throw UnusableArchive(
                description: "\(storage.location) lacks this cluster's marker, so nothing is "
                    + "written there; mount its disk, or run `cairn admin backup schedule set` again"
            )
        }
        return archive
    }

    /// Returns nil if the location doesn't have this cluster's marker.
    private func marked() throws -> BackupArchive? {
        do {
            let archive = try storage.open(key: key)
            let found = try archive.store.readIfPresent(Self.marker)
            return found == Array(cluster.utf8) ? archive : nil
        } catch ArchiveError.empty {
            return nil
        } catch ArchiveError.store(let error) where error.kind == .notFound {
            return nil
        }
    }

    func lock(within time: Duration) async throws -> () -> Void {
        let deadline = ContinuousClock.now + time
        repeat {
            if let lock = try storage.lock() { return { lock.release() } }
            // Two processes that try a bucket's lock at the same moment both fail.
            try await Task.sleep(for: .milliseconds(Int.random(in: 500...1500)))
        } while ContinuousClock.now < deadline
        throw UnusableArchive(description: "another command has locked \(storage.location)")
    }

    /// Marks the archive, and tests that objects can be written, read and removed.
    func prepare(isNew: Bool) async throws {
        var archive = try marked()
        if archive == nil { archive = try await mark(isNew: isNew) }
        guard let store = archive?.store else { return }
        let bytes = Array("\(UInt64.random(in: 0 ... .max))".utf8)
        try store.write(Self.probe, bytes)
        try store.sync()
        let found = try store.read(Self.probe)
        try store.remove(Self.probe)
        guard found == bytes else {
            throw UnusableArchive(
                description: "\(storage.location) doesn't return what was written")
        }
    }

    private func mark(isNew: Bool) async throws -> BackupArchive {
        if try !isNew && storage.open(key: key).isEmpty() {
            throw ArchiveError.empty(storage.location)
        }
        try storage.requireFormat(key: key)
        let release = try await lock(within: .seconds(10))
        defer { release() }
        let archive = try storage.open(key: key, mayCreate: isNew)
        let owners = [
            try archive.store.readIfPresent(Self.marker).map {
                String(decoding: $0, as: UTF8.self)
            },
            try archive.lastReadable().map { Self.owner($0.cluster, $0.region) },
        ]
        if let other = owners.compactMap(\.self).first(where: { $0 != cluster }) {
            let isOwnCluster = other.prefix { $0 != "," } == cluster.prefix { $0 != "," }
            throw isOwnCluster ? BackupError.otherRegion : .otherCluster(other)
        }
        try archive.store.write(Self.marker, Array(cluster.utf8))
        try archive.store.sync()
        return archive
    }
}
