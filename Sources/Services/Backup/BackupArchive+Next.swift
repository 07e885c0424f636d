package import Schema

extension BackupArchive {
    /// Starts the next backup of these groups. It copies their states, or with `isLogOnly`
    /// continues the last backup's logs. `groupNext` is the number that the next new group gets, and
    /// has to be read before `groups`.
    package func next(
        of cluster: FixedBytes<16>, _ groups: [UInt64], groupNext: UInt64, isLogOnly: Bool,
        made: UInt64
    ) throws -> BackupRun {
        var run = try next(of: cluster, groups, isLogOnly: isLogOnly, made: made)
        run.groupNext = groupNext
        return run
    }

    private func next(
        of cluster: FixedBytes<16>, _ groups: [UInt64], isLogOnly: Bool, made: UInt64
    ) throws -> BackupRun {
        let last = try list().backups.last?.manifest
        if let last, last.cluster != cluster {
            throw BackupError.otherCluster("\(last.cluster)")
        }
        let stored = try sums()
        guard isLogOnly else {
            var previous: [UInt64: [BackupBlock]] = [:]
            for group in last?.groups ?? [] {
                // If the previous backup's list of a group's blocks is damaged, all of the group's
                // blocks are fetched again.
                previous[group.group] = try? blocks(of: group)
            }
            return BackupRun(
                cluster: cluster, groups: groups, previous: previous, stored: stored, made: made)
        }
        guard let last else { throw BackupRun.Failure.needsStates(group: groups[0]) }
        for group in last.groups where try !has(group, stored) {
            throw BackupRun.Failure.needsStates(group: group.group)
        }
        return try BackupRun(continuing: last, groups: groups, made: made)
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
