internal import Replication
internal import Crypto
internal import KeyValue
package import Schema
package import World

/// The backups of one cluster in a store.
///
///     backups/20261121T201503.000000000Z   SHA-256 of what follows (32) | BackupManifest
///     blobs/ab/ab…                         named by the SHA-256 of its bytes
///
/// A backup is named by its point in time, its **cut**. Blobs are blocks of states, lists of these,
/// pieces of logs, and the chunks of files, which have the same hashes in the cluster. Backups
/// share identical blobs.
///
/// 1. A manifest is written after all of its blobs and chunks are durable.
/// 2. A blob is removed after all manifests that name it. Blobs without a manifest are left over
///    from an interrupted backup; the next one uses or removes them.
/// 3. Every blob that is read is checked against its hash. A damaged blob is renamed to
///    `ab….damaged`, and kept until it is stored again or no manifest names it.
package struct BackupArchive: Sendable {
    static let blobs = "blobs"
    static let backups = "backups"
    private static let aside = ".damaged"
    /// Ends the name of a full backup that was made in place of a log-only one.
    private static let fallback = "-fallback"
    static let version: UInt32 = 1

    let store: any BackupStore

    package init(_ store: any BackupStore) {
        self.store = store
    }

    package typealias Entry = (name: String, manifest: BackupManifest)

    // MARK: Backups

    /// Whether there is no backup, not even an unreadable one.
    package func isEmpty() throws(BackupError) -> Bool {
        try stored { () throws(FileError) in try store.names(in: Self.backups).isEmpty }
    }

    /// Lists the backups, earliest first, and the names of unreadable ones. Safe while another
    /// process writes.
    package func list() throws(BackupError) -> (backups: [Entry], damaged: [String]) {
        var backups: [Entry] = []
        var damaged: [String] = []
        for path in try stored({ () throws(FileError) in try store.names(in: Self.backups) }) {
            let name = String(path.dropFirst(Self.backups.utf8.count + 1))
            do throws(BackupError) { backups.append((name, try manifest(name))) } catch {
                switch error {
                case .damaged: damaged.append(name)
                // Skip a backup that another process has removed since the listing.
                case .noBackup: continue
                default: throw error
                }
            }
        }
        return (backups, damaged)
    }

    package func manifest(_ name: String) throws(BackupError) -> BackupManifest {
        var found: BackupManifest?
        let isThere = try read("\(Self.backups)/\(name)") { bytes in
            let content = Array(bytes.dropFirst(Digest.byteCount))
            guard bytes.count > Digest.byteCount,
                sum(of: content) == Array(bytes[..<Digest.byteCount])
            else { return false }
            found = decoded(BackupManifest.self, content)
            return found != nil
        }
        guard isThere else { throw .noBackup(name) }
        guard let manifest = found else { throw .damaged("backup \(name)") }
        guard manifest.version == Self.version else { throw .version(name, manifest.version) }
        return manifest
    }

    /// Writes the manifest after its blobs are durable (invariant 1). Returns the backup's name.
    /// `isFallback` marks a full backup that was made in place of a log-only one.
    package func publish(
        _ manifest: BackupManifest, isFallback: Bool = false
    ) throws(BackupError) -> String {
        let content = encoded(manifest)
        let name = BackupTime.name(of: manifest.time) + (isFallback ? Self.fallback : "")
        try stored { () throws(FileError) in
            try store.sync()
            try store.write("\(Self.backups)/\(name)", sum(of: content) + content)
            try store.sync()
        }
        return name
    }

    /// The backup that commands use when none is named. If the newest one is damaged, this throws
    /// instead of choosing an older one.
    package func newest() throws(BackupError) -> Entry {
        let (backups, damaged) = try list()
        if let name = damaged.last, backups.last.map({ $0.name < name }) ?? true {
            throw .newestDamaged(name)
        }
        guard let newest = backups.last else { throw .noBackups }
        return newest
    }

    /// Removes a backup, even an unreadable one. The next sweep removes its blobs.
    package func remove(_ name: String) throws(BackupError) {
        let path = "\(Self.backups)/\(name)"
        let isRemoved = try stored { () throws(FileError) -> Bool in
            guard try store.names(in: Self.backups).contains(path) else { return false }
            try store.remove(path)
            try store.sync()
            return true
        }
        guard isRemoved else { throw .noBackup(name) }
    }

    /// Prunes old backups, keeping the newest `stateCount` full backups. Of each full backup and
    /// the log-only backups that continue it, the first and the last are kept; the last one's log
    /// covers all moments between. Returns the names of the removed backups.
    ///
    /// A fallback doesn't count, and is kept as long as the full backup before it. So the operator's
    /// schedule alone decides how far back the history reaches.
    package func keep(_ stateCount: Int) throws(BackupError) -> [String] {
        var chains: [[Entry]] = []
        for entry in try list().backups {
            if let last = chains.last?.last, last.manifest.sharesStates(with: entry.manifest) {
                chains[chains.count - 1].append(entry)
            } else {
                chains.append([entry])
            }
        }
        let counted = chains.indices.filter { !chains[$0][0].name.hasSuffix(Self.fallback) }
        let start =
            counted.count < stateCount ? 0 : counted.suffix(stateCount).first ?? chains.count
        let names =
            (chains[..<start].joined()
            + chains[start...].flatMap { $0.dropFirst().dropLast() }).map(\.name)
        for name in names { try remove(name) }
        return names
    }

    /// Removes the blobs that no backup names (invariant 2), and returns their count. Also returns
    /// unreadable backups. These may name any blob, so nothing is removed if there are any.
    package func sweep() throws(BackupError) -> (count: Int, damaged: [String]) {
        try stored { () throws(FileError) in try store.sweep() }
        var (backups, damaged) = try list()
        var named: Set<[UInt8]> = []
        var chunks = ChunkSet()
        for (name, manifest) in backups {
            do throws(BackupError) {
                try add(manifest, to: &chunks)
                if let absent = manifest.absent { named.insert(absent.sum.array) }
                for group in manifest.groups {
                    named.formUnion((group.logs + group.chunks).map { $0.sum.array })
                    for list in group.lists.map({ $0.sum.array }) where named.insert(list).inserted
                    {
                        named.formUnion(try self.list(list).map { $0.sum.array })
                    }
                }
            } catch {
                guard case .damaged = error else { throw error }
                damaged.append(name)
            }
        }
        guard damaged.isEmpty else { return (0, damaged) }
        let stored = try sums()
        func isNamed(_ sum: [UInt8]) -> Bool {
            named.contains(sum) || chunks.ids.contains(Digest(array: sum))
        }
        let unnamed = stored.filter { !isNamed($0) }.map { path(of: $0) }.sorted()
        let aside = try sums(aside: true).filter { stored.contains($0) || !isNamed($0) }
            .map { path(of: $0) + Self.aside }.sorted()
        for path in unnamed + aside {
            try self.stored { () throws(FileError) in try store.remove(path) }
        }
        return (unnamed.count, [])
    }

    // MARK: Blobs

    /// The hashes of all blobs in the store.
    package func sums() throws(BackupError) -> Set<[UInt8]> { try sums(aside: false) }

    private func sums(aside: Bool) throws(BackupError) -> Set<[UInt8]> {
        let names = try stored { () throws(FileError) in try store.names(in: Self.blobs) }
        return Set(
            names.compactMap { path in
                guard let name = path.split(separator: "/").last,
                    name.hasSuffix(Self.aside) == aside
                else { return nil }
                return Digest(hex: String(aside ? name.dropLast(Self.aside.utf8.count) : name))?
                    .array
            })
    }

    /// Stores a blob, and returns its hash.
    package func put(_ bytes: [UInt8]) throws(BackupError) -> [UInt8] {
        let sum = Backup.sum(of: bytes)
        try stored { () throws(FileError) in try store.write(path(of: sum), bytes) }
        return sum
    }

    /// Reads a blob, and checks it against its hash (invariant 3).
    package func blob(_ sum: [UInt8]) throws(BackupError) -> [UInt8] {
        var found: [UInt8]?
        let isThere = try read(path(of: sum)) { bytes in
            guard Backup.sum(of: bytes) == sum else { return false }
            found = bytes
            return true
        }
        guard isThere else { throw .damaged("blob \(hex(sum)) is missing") }
        guard let found else { throw .damaged("blob \(hex(sum)) has a wrong checksum") }
        return found
    }

    /// Checks a blob that was just stored. If the blob is damaged, it is set aside, and the next
    /// backup stores it again.
    package func readBack(_ sum: [UInt8]) throws(BackupError) {
        do throws(BackupError) { _ = try blob(sum) } catch {
            if case .damaged = error { try? setAside(sum) }
            throw error
        }
    }

    /// Reads an object, and retries once if it is damaged or unreadable, because the fault may be
    /// in the network or in memory. Returns false if the object doesn't exist.
    private func read(
        _ path: String, until isWhole: ([UInt8]) -> Bool
    ) throws(BackupError) -> Bool {
        for _ in 0..<2 {
            do throws(FileError) { if isWhole(try store.read(path)) { break } } catch {
                switch error.kind {
                case .notFound: return false
                case .inputOutput, .corrupt: continue
                default: throw .store(error)
                }
            }
        }
        return true
    }

    func list(_ sum: [UInt8]) throws(BackupError) -> [BackupBlock] {
        guard let list = decoded(BackupBlocks.self, try blob(sum)) else {
            throw .damaged("list \(hex(sum))")
        }
        return list.blocks
    }

    func log(_ sum: [UInt8]) throws(BackupError) -> BackupLog {
        guard let log = decoded(BackupLog.self, try blob(sum)) else {
            throw .damaged("log \(hex(sum))")
        }
        return log
    }

    /// The blocks of a group's state, in key order.
    package func blocks(of group: BackupGroup) throws(BackupError) -> [BackupBlock] {
        var blocks: [BackupBlock] = []
        for list in group.lists { blocks += try self.list(list.sum.array) }
        return blocks
    }

    /// Renames a damaged blob, so that the next backup stores it again.
    package func setAside(_ sum: [UInt8]) throws(BackupError) {
        let path = path(of: sum)
        try stored { () throws(FileError) in try store.rename(path, to: path + Self.aside) }
    }

    private func path(of sum: [UInt8]) -> String {
        let name = hex(sum)
        return "\(Self.blobs)/\(name.prefix(2))/\(name)"
    }

    private func stored<Result>(
        _ body: () throws(FileError) -> Result
    ) throws(BackupError) -> Result {
        do throws(FileError) { return try body() } catch { throw .store(error) }
    }
}

package enum BackupError: Error, CustomStringConvertible {
    case store(FileError)
    case noBackups
    case noBackup(String)
    case newestDamaged(String)
    case damaged(String)
    case version(String, UInt32)
    case otherCluster(String)
    case notCovered(String, [String])

    package var description: String {
        switch self {
        case .store(let error): "\(error); earlier backups are not affected"
        case .noBackups:
            "there is no backup in this folder; create one with `cairn admin backup create --new`"
        case .newestDamaged(let name):
            "the newest backup, \(name), is damaged; restore an earlier time with `--at`, create a "
                + "new backup with `cairn admin backup create`, and remove this one with "
                + "`cairn admin backup remove \(name)`"
        case .noBackup(let name):
            "there is no backup \(name); `cairn admin backup list` shows the existing backups"
        case .damaged(let what):
            "\(what): the backup is damaged; `cairn admin backup verify` lists all damage, and "
                + "`cairn admin backup create` creates a complete backup"
        case .version(let name, let version):
            "backup \(name) has format version \(version), which this release does not support; "
                + "use the release that created it"
        case .otherCluster(let cluster):
            "this folder holds backups of cluster \(cluster); each cluster needs a folder of its own"
        case .notCovered(let time, let ranges):
            "no backup goes back to \(time); covered times: "
                + (ranges.isEmpty ? "none" : ranges.joined(separator: ", "))
        }
    }
}

func sum(of bytes: [UInt8]) -> [UInt8] {
    unsafe SHA256.digest(of: bytes.span.bytes).array
}

func hex(_ bytes: [UInt8]) -> String {
    bytes.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
}
