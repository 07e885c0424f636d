internal import Crypto
package import Schema
internal import World

extension BackupArchive {
    /// Starts the next backup of these groups. It copies their states, or with `isLogOnly`
    /// continues the last backup's logs. `groupNext` is the number that the next new group gets, and
    /// has to be read before `groups`.
    package func next(
        of cluster: FixedBytes<16>, _ groups: [UInt64], groupNext: UInt64, isLogOnly: Bool,
        made: UInt64, region: UInt32? = nil
    ) throws -> BackupRun {
        let last = try lastReadable()
        var run = try next(
            of: cluster, groups, after: last, isLogOnly: isLogOnly, made: made, region)
        run.lastClock = last.map { ($0.clockOffset, $0.clockResetCount) }
        run.groupNext = groupNext
        run.region = region
        return run
    }

    private func next(
        of cluster: FixedBytes<16>, _ groups: [UInt64], after last: BackupManifest?,
        isLogOnly: Bool, made: UInt64,
        _ region: UInt32?
    ) throws -> BackupRun {
        if let last, last.cluster != cluster {
            throw BackupError.otherCluster("\(last.cluster)")
        }
        if let last, last.region != region { throw BackupError.otherRegion }
        guard isLogOnly else {
            var previous: [UInt64: [BackupBlock]] = [:]
            for group in last?.groups ?? [] {
                // If the previous backup's list of a group's blocks is damaged, all of the group's
                // blocks are fetched again.
                previous[group.group] = try? blocks(of: group)
            }
            var kept: Set<[UInt8]>?
            if store.threads != nil {
                // A remote listing may still show blobs that a sweep has removed.
                let blocks = try last.map(isComplete) == true ? Array(previous.values.joined()) : []
                kept = Set(blocks.map { $0.sum.array })
            }
            let stored = try sums { kept?.contains($0.array) ?? true }
            return BackupRun(
                cluster: cluster, groups: groups, previous: previous, stored: stored, made: made)
        }
        guard let last else { throw BackupRun.Failure.needsStates(group: groups[0]) }
        // The sample notices a store that was emptied behind the archive's back.
        let sample = last.groups.prefix(2).flatMap { $0.lists.suffix(1) + $0.logs.suffix(1) }
        if try !isComplete(last) || !missing(of: sample.map { $0.sum.array }).isEmpty {
            var named: Set<[UInt8]> = []
            for group in last.groups {
                named.formUnion((group.lists + group.logs + group.chunks).map { $0.sum.array })
                do throws(BackupError) {
                    named.formUnion(try blocks(of: group).map { $0.sum.array })
                } catch {
                    guard case .damaged = error else { throw error }
                }
            }
            let stored = try sums { named.contains($0.array) }
            for group in last.groups where try !has(group, stored) {
                throw BackupRun.Failure.needsStates(group: group.group)
            }
        }
        return try BackupRun(continuing: last, groups: groups, made: made)
    }

    package func lastReadable() throws(BackupError) -> BackupManifest? {
        for name in try names().reversed() {
            if let entry = try list(named: [name]).backups.first { return entry.manifest }
        }
        return nil
    }

    /// Whether the backup lacked nothing when it was made, and no damage was found since.
    func isComplete(_ manifest: BackupManifest) throws(BackupError) -> Bool {
        do throws(FileError) {
            return try store.readIfPresent(Self.complete) == sum(of: encoded(manifest))
        } catch {
            guard error.kind == .corrupt || error.kind == .inputOutput else { throw .store(error) }
            return false
        }
    }

    /// Records that the store has all that the manifest needs. This may precede `publish`, because
    /// it says nothing about any other manifest.
    func noteComplete(_ manifest: BackupManifest) throws(BackupError) {
        try stored { () throws(FileError) in
            try store.write(Self.complete, sum(of: encoded(manifest)))
        }
    }

    /// Whether all blobs of a group exist. Their contents aren't verified.
    private func has(_ group: BackupGroup, _ stored: Set<[UInt8]>) throws(BackupError) -> Bool {
        guard
            (group.lists + group.logs + group.chunks).allSatisfy({ stored.contains($0.sum.array) })
        else {
            return false
        }
        do throws(BackupError) {
            return try blocks(of: group).allSatisfy { stored.contains($0.sum.array) }
        } catch {
            guard case .damaged = error else { throw error }
            return false
        }
    }
}
