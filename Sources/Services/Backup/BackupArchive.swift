package import Crypto
package import Schema
package import World

/// The backups of one cluster in a store.
///
///     backups/20261121T201503.000000000Z   SHA-256 of what follows (32) | BackupManifest
///     blobs/ab/ab…                         named by the SHA-256 of its bytes
///     complete                             SHA-256 of the last manifest that lacked nothing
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
/// 4. A log-only backup relies on the blobs of the backup before it only if `complete` names that
///    backup. Otherwise it lists all blobs. Finding damage removes `complete`. So does a sweep that
///    fails, because one that has lost its lock may have removed a blob that another writer has reused.
package struct BackupArchive: Sendable {
    package static let blobs = "blobs"
    package static let backups = "backups"
    static let aside = ".damaged"
    static let complete = "complete"
    /// Ends the name of a full backup that was made in place of a log-only one.
    static let fallback = "-fallback"

    package let store: any BackupStore

    package init(_ store: any BackupStore) {
        self.store = store
    }

    package typealias Entry = (name: String, manifest: BackupManifest)
    package typealias ReadBlob = (sum: [UInt8], bytes: Result<[UInt8], BackupError>)

    // MARK: Backups

    /// The names of all backups, earliest first. It reads none of them.
    package func names() throws(BackupError) -> [String] {
        try stored { () throws(FileError) in try store.names(in: Self.backups) }
            .map { String($0.dropFirst(Self.backups.utf8.count + 1)) }
    }

    /// Whether there is no backup, not even an unreadable one.
    package func isEmpty() throws(BackupError) -> Bool { try names().isEmpty }

    /// Lists the backups, earliest first, and the names of unreadable ones. Safe while another
    /// process writes.
    package func list() throws(BackupError) -> (backups: [Entry], damaged: [String]) {
        try list(named: names())
    }

    func list(named names: [String]) throws(BackupError) -> (backups: [Entry], damaged: [String]) {
        var backups: [Entry] = []
        var damaged: [String] = []
        let results = try store.map(names) {
            name throws(BackupError) -> Result<BackupManifest, BackupError> in
            do throws(BackupError) { return .success(try manifest(name)) } catch {
                if case .store = error { throw error }
                return .failure(error)
            }
        }
        for (name, result) in zip(names, results) {
            switch result {
            case .success(let manifest): backups.append((name, manifest))
            case .failure(.damaged): damaged.append(name)
            // Skip a backup that another process has removed since the listing.
            case .failure(.noBackup): continue
            case .failure(let error): throw error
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
        guard manifest.version == FormatVersion.current else { throw .otherFormat(name) }
        return manifest
    }

    /// Throws if the backups have another format. Call it before locking or changing the archive.
    package func requireFormat() throws(BackupError) { _ = try lastReadable() }

    /// Writes the manifest after its blobs are durable (invariant 1). Returns the backup's name.
    /// `isFallback` marks a full backup that was made in place of a log-only one.
    package func publish(
        _ manifest: BackupManifest, isFallback: Bool = false
    ) throws(BackupError) -> String {
        let content = encoded(manifest)
        let name = BackupTime.name(ofBackup: manifest) + (isFallback ? Self.fallback : "")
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
        var missing: String?
        while true {
            guard let name = try names().last else { throw .noBackups }
            do throws(BackupError) { return (name, try manifest(name)) } catch {
                if case .damaged = error { throw .newestDamaged(name) }
                // Another process may have replaced the backup since the listing.
                guard case .noBackup = error, missing.map({ $0 < name }) ?? true else {
                    throw error
                }
                missing = name
            }
        }
    }

    /// Removes a backup, even an unreadable one. The next sweep removes its blobs.
    package func remove(_ name: String) throws(BackupError) {
        guard try names().contains(name) else { throw .noBackup(name) }
        try remove(listed: [name])
    }

    private func remove(listed names: [String]) throws(BackupError) {
        try remove(paths: names.map { "\(Self.backups)/\($0)" })
        try stored { () throws(FileError) in try store.sync() }
    }

    private func remove(paths: [String]) throws(BackupError) {
        _ = try stored { () throws(FileError) in
            try store.map(paths) { path throws(FileError) in try store.remove(path) }
        }
    }

    /// Removes the backup before the newest if both are log-only and continue the same full backup,
    /// as `keep` would. The newest covers its moments. Reads three manifests, however many exist.
    package func removeSuperseded(keeping protected: Set<String>) throws(BackupError) {
        let last = try list(named: names().suffix(3)).backups
        guard last.count == 3, !protected.contains(last[1].name),
            last.allSatisfy({ $0.manifest.sharesStates(with: last[0].manifest) })
        else { return }
        try remove(listed: [last[1].name])
    }

    /// Removes all but the newest `count` full backups with their logs, as `BackupRetention` counts
    /// them. Returns the names of the removed backups.
    package func keep(_ count: Int) throws(BackupError) -> [String] {
        try remove(from: list().backups, by: BackupRetention(lastCount: count), keeping: [])
    }

    /// Removes the backups that the rules don't keep, and their blobs. If a backup is unreadable,
    /// this removes nothing, because the rules would count wrongly.
    package func prune(by retention: BackupRetention, keeping protected: Set<String>)
        throws(BackupError)
    {
        var (backups, damaged) = try list()
        if damaged.isEmpty {
            _ = try remove(from: backups, by: retention, keeping: protected)
            damaged = try sweep().damaged
        }
        if let name = damaged.first { throw .blocksPruning(name) }
    }

    private func remove(
        from backups: [Entry], by retention: BackupRetention, keeping protected: Set<String>
    ) throws(BackupError) -> [String] {
        var chains: [[String]] = []
        for (index, entry) in backups.enumerated() {
            if index > 0, backups[index - 1].manifest.sharesStates(with: entry.manifest) {
                chains[chains.count - 1].append(entry.name)
            } else {
                chains.append([entry.name])
            }
        }
        let names = retention.removals(from: chains, keeping: protected)
        try remove(listed: names)
        return names
    }

    /// Removes the blobs that no backup names (invariant 2), and returns their count. Also returns
    /// unreadable backups. These may name any blob, so nothing is removed if there are any.
    package func sweep() throws(BackupError) -> (count: Int, damaged: [String]) {
        try stored { () throws(FileError) in try store.sweep() }
        let listed = try names()
        var (backups, damaged) = try list(named: listed)
        // A sweep has the lock, so a backup that is listed and can't be found wasn't removed.
        damaged += Set(listed).subtracting(backups.map(\.name) + damaged).sorted()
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
        func isNamed(_ sum: [UInt8]) -> Bool {
            named.contains(sum) || chunks.ids.contains(Digest(array: sum))
        }
        var (unnamed, aside): (Set<Digest>, Set<Digest>) = ([], [])
        try forEachBlob { sum, isAside in
            guard unnamed.count + aside.count < Self.sweptCountMax else { return }
            if isAside {
                aside.insert(sum)
            } else if !isNamed(sum.array) {
                unnamed.insert(sum)
            }
        }
        let replaced = aside.isEmpty ? [] : try sums { aside.contains($0) }
        let needless = aside.filter { replaced.contains($0.array) || !isNamed($0.array) }
        do throws(BackupError) {
            try remove(
                paths: unnamed.sorted().map { path(of: $0.array) }
                    + needless.sorted().map { path(of: $0.array) + Self.aside })
        } catch {
            // Invariant 4.
            try? store.remove(Self.complete)
            throw error
        }
        return (unnamed.count, [])
    }

    // MARK: Blobs

    /// A hostile store can list any number of blobs. The next sweep removes the rest.
    private static let sweptCountMax = 1_000_000

    /// The hashes of the stored blobs that are of interest. Only these take memory.
    package func sums(where isWanted: (Digest) -> Bool = { _ in true }) throws(BackupError)
        -> Set<[UInt8]>
    {
        var found: Set<[UInt8]> = []
        try forEachBlob { sum, isAside in if !isAside, isWanted(sum) { found.insert(sum.array) } }
        return found
    }

    private func forEachBlob(_ body: (Digest, _ isAside: Bool) -> Void) throws(BackupError) {
        do throws(FileError) {
            try store.forEachName(in: Self.blobs) { path in
                let name = path.split(separator: "/").last ?? ""
                let isAside = name.hasSuffix(Self.aside)
                let hex = String(name.dropLast(isAside ? Self.aside.utf8.count : 0))
                if let sum = Digest(hex: hex) { body(sum, isAside) }
            }
        } catch { throw .store(error) }
    }

    /// Stores a blob, and returns its hash.
    package func put(_ bytes: [UInt8]) throws(BackupError) -> [UInt8] {
        let sum = Backup.sum(of: bytes)
        try stored { () throws(FileError) in try store.write(path(of: sum), bytes) }
        return sum
    }

    /// Stores several blobs, at once if the store is remote, and returns their hashes.
    package func put(all blobs: [[UInt8]]) throws(BackupError) -> [[UInt8]] {
        try store.map(blobs) { blob throws(BackupError) in try put(blob) }
    }

    /// Returns those of the blobs that the store lacks. It asks for each one, and lists nothing.
    package func missing(of sums: [[UInt8]]) throws(BackupError) -> [[UInt8]] {
        let found = try stored { () throws(FileError) in
            try store.map(sums) { sum throws(FileError) in try store.contains(path(of: sum)) }
        }
        return zip(sums, found).filter { !$1 }.map { $0.0 }
    }

    /// Reads blobs in order. A remote store is asked for several at once.
    package func blobs(_ sums: [[UInt8]], failsIfUnreadable: Bool = false) -> some Sequence<
        ReadBlob
    > {
        let count = store.threads?.countMax ?? 1
        return stride(from: 0, to: sums.count, by: count).lazy.flatMap { start in
            store.map(Array(sums[start...].prefix(count))) { sum -> ReadBlob in
                (
                    sum,
                    Result { () throws(BackupError) in
                        try blob(sum, failsIfUnreadable: failsIfUnreadable)
                    }
                )
            }
        }
    }

    /// Reads a blob, and checks it against its hash (invariant 3). An I/O error counts as damage,
    /// unless `failsIfUnreadable`.
    package func blob(_ sum: [UInt8], failsIfUnreadable: Bool = false) throws(BackupError)
        -> [UInt8]
    {
        var found: [UInt8]?
        func isWhole(_ bytes: [UInt8]) -> Bool {
            if Backup.sum(of: bytes) == sum { found = bytes }
            return found != nil
        }
        let isThere = try read(path(of: sum), failsIfUnreadable: failsIfUnreadable, until: isWhole)
        // A store that gave wrong answers for a while may have had an intact blob set aside.
        if !isThere { _ = try read(path(of: sum) + Self.aside, until: isWhole) }
        if let found { return found }
        throw .damaged("blob \(hex(sum)) \(isThere ? "has a wrong checksum" : "is missing")")
    }

    package func readBack(all sums: [[UInt8]]) throws(BackupError) {
        _ = try store.map(sums) { sum throws(BackupError) in try readBack(sum) }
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
        _ path: String, failsIfUnreadable: Bool = false, until isWhole: ([UInt8]) -> Bool
    ) throws(BackupError) -> Bool {
        for attempt in 0..<2 {
            do throws(FileError) { if isWhole(try store.read(path)) { break } } catch {
                switch error.kind {
                case .notFound: return false
                case .inputOutput where failsIfUnreadable && attempt > 0: throw .store(error)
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

    func log(_ blob: ReadBlob) throws(BackupError) -> BackupLog {
        guard let log = decoded(BackupLog.self, try blob.bytes.get()) else {
            throw .damaged("log \(hex(blob.sum))")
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
        try stored { () throws(FileError) in
            // Invariant 4.
            if try store.contains(Self.complete) {
                try store.remove(Self.complete)
                try store.sync()
            }
            try store.rename(path, to: path + Self.aside)
        }
    }

    private func path(of sum: [UInt8]) -> String {
        let name = hex(sum)
        return "\(Self.blobs)/\(name.prefix(2))/\(name)"
    }

    func stored<Result>(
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
    case blocksPruning(String)
    case otherFormat(String)
    case otherCluster(String)
    case otherRegion
    case notCovered(String, [String])

    package var description: String {
        switch self {
        case .store(let error): "\(error); earlier backups are not affected"
        case .noBackups:
            "there is no backup in this archive; create one with `cairn admin backup create --new`"
        case .newestDamaged(let name):
            "the newest backup, \(name), is damaged; restore an earlier time with `--at`, create a "
                + "new backup with `cairn admin backup create`, and remove this one with "
                + "`cairn admin backup delete \(name)`"
        case .blocksPruning(let name):
            "backup \(name) is damaged; remove it with `cairn admin backup delete \(name)`"
        case .noBackup(let name):
            "there is no backup \(name); `cairn admin backup list` shows the existing backups"
        case .damaged(let what):
            "\(what): the backup is damaged; `cairn admin backup verify` lists all damage, and "
                + "`cairn admin backup create` creates a complete backup"
        case .otherFormat(let name):
            "backup \(name) has another format, but this build supports only format version "
                + "\(FormatVersion.current); get its files out with the build that wrote it"
        case .otherRegion:
            "the archive belongs to another region; use one archive for each `--data-region`"
        case .otherCluster(let cluster):
            "this archive holds backups of cluster \(cluster); each cluster needs a folder of its own"
        case .notCovered(let time, let ranges):
            // These times sort as text.
            "no backup \(ranges.allSatisfy { time < $0 } ? "goes back to" : "covers") \(time); "
                + "these times can be restored: "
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
