package import Replication
package import Schema

extension BackupArchive {
    /// The first backup that can restore the date `time`: its point in time (its cut) isn't earlier than
    /// `time`, and its states aren't later. A backup from after `now` has a wrong date.
    package func backup(for time: UInt64, now: UInt64 = .max) throws(BackupError) -> Entry {
        let backups = try list().backups
        // A backup with a wrong date has nothing for the time that the clock has skipped.
        func start(of manifest: BackupManifest) -> UInt64 {
            let next = backups.first {
                $0.manifest.clockResetCount ?? 0 > manifest.clockResetCount ?? 0
            }
            return manifest.date > next?.manifest.date ?? now
                ? manifest.date : manifest.earliestDate
        }
        let fit = backups.filter { $0.manifest.date >= time && start(of: $0.manifest) <= time }
        // After the date was set back, older backups may claim the same date.
        let offset = fit.last?.manifest.clockOffset
        if let first = fit.first(where: { $0.manifest.clockOffset == offset }) { return first }
        // A day has over a thousand log-only backups, whose ranges overlap.
        var ranges: [(start: UInt64, end: UInt64)] = []
        for manifest in backups.map(\.manifest).sorted(by: { start(of: $0) < start(of: $1) }) {
            if let last = ranges.last, start(of: manifest) <= last.end {
                ranges[ranges.count - 1].end = max(last.end, manifest.date)
            } else {
                ranges.append((start(of: manifest), manifest.date))
            }
        }
        throw .notCovered(
            BackupTime.text(of: time),
            ranges.map { range in
                let (start, end) = (
                    BackupTime.text(of: range.start), BackupTime.text(of: range.end)
                )
                return start == end ? start : "\(start) to \(end)"
            })
    }

    /// Like `backup(for:)`, for a time in whole seconds as `BackupTime.text` writes it. Chooses the
    /// end of that second, or the latest moment in it that a backup covers.
    package func backup(forSecond start: UInt64, now: UInt64 = .max) throws(BackupError) -> (
        Entry, time: UInt64
    ) {
        let end = start + 999_999_999
        do throws(BackupError) { return (try backup(for: end, now: now), end) } catch {
            guard case .notCovered = error,
                let last = try list().backups.last(where: { start...end ~= $0.manifest.date })
            else { throw error }
            return (last, last.manifest.date)
        }
    }

    /// Restores a group's state as it was at `time`. Runs on the store's lane.
    package func restore(
        _ group: BackupGroup, at time: UInt64, into applier: isolated Applier
    ) throws {
        var restoring = PartialRestore(group.group, group.state)
        try applier.beginRestoring(restoring)
        for (_, block) in blobs(try blocks(of: group).map { $0.sum.array }) {
            try applier.add(try block.get(), to: &restoring)
        }
        try applier.finish(restoring)
        for blob in blobs(group.logs.map { $0.sum.array }) {
            let log = try log(blob)
            guard
                try applier.replay(group.group, log.entries, first: log.first, through: time)
            else { break }
        }
    }
}

extension BackupManifest {
    /// The groups' time minus the date. A full backup follows each change of it.
    package var clockOffset: UInt64 { groups.compactMap(\.state.clock?.offset).max() ?? 0 }
    package var date: UInt64 { time - min(time, clockOffset) }
    package var earliestDate: UInt64 { earliest - min(earliest, clockOffset) }

    /// The earliest time that can be restored. Any later time up to the backup's own point in time
    /// can be restored too.
    package var earliest: UInt64 { groups.map(\.state.time).max() ?? time }

    /// The total size of the states, block lists and logs that the manifest names.
    package var byteCount: UInt64 {
        groups.reduce(0) { sum, group in
            (group.lists + group.logs).reduce(sum + group.stateByteCount) { $0 + $1.byteCount }
        }
    }

    /// Whether both backups start from the same states, so the later backup continues the earlier
    /// backup's logs.
    func sharesStates(with other: BackupManifest) -> Bool {
        groups.elementsEqual(other.groups) { $0.group == $1.group && $0.state == $1.state }
    }
}
