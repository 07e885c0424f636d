internal import KeyValue
internal import Schema

// How long the trash and old versions are kept.
//
// 1. A sweep has no actor, so the drive stores the cluster's times. The control group's leader
//    sends each change. A drive that has never got one takes the times from its first request.
// 2. A new time applies to existing data. Sweeps recompute when each file's next version expires.
//    Until then a version may stay too long, but never goes early: pruning checks its age again.
extension Transaction {
    var trashTime: UInt64 { retentionTime(.trashTime, default: limits.trashTime) }
    var versionTime: UInt64 { retentionTime(.versionTime, default: limits.versionAgeMax) }

    private func retentionTime(_ kind: PolicyKind, default time: UInt64) -> UInt64 {
        min(drive.clusterRetention?[kind] ?? time, drive.teamPolicy?[kind] ?? .max)
    }

    func setRetention(_ set: SetRetentionTimes) throws(Failure) -> DriveResult {
        guard isOwningAccount else { throw refusal(.noDrive) }
        changingRetention { drive.clusterRetention = set.policy.retention }
        return DriveResult()
    }

    /// Takes the cluster's times from the request, if the drive has none (invariant 1).
    func adoptRetentionTimes() {
        guard drive.clusterRetention == nil, let times = actor.policy?.retention,
            !times.rules.isEmpty
        else { return }
        changingRetention { drive.clusterRetention = times }
    }

    func changingRetention(_ change: () -> Void) {
        let before = (trash: trashTime, versions: versionTime)
        change()
        if versionTime != before.versions { drive.agingCheck = [] }
        if (trashTime, versionTime) != before { requestSweep(at: provenTime) }
    }

    /// Recomputes the expiry of the next few files with old versions (invariant 2). A file whose
    /// expiry is postponed is found once more, and then passed.
    func sweepAgingTimes() throws(Failure) {
        guard let after = drive.agingCheck else { return }
        let table = keys.table(.aging)
        var found: [[UInt8]] = []
        try scan(table, after: after.isEmpty ? nil : after[...]) { (rest, _) throws(Failure) in
            found.append(Array(rest))
            return found.count < limits.sweptFileCount
        }
        for key in found {
            guard hasSweepBudget else { return }
            var reader = KeyReader(key.dropFirst(8))
            guard let file = reader.ordered(), let item = try item(file) else {
                throw damaged("a file with old versions", table + key)
            }
            let entry = try entry(of: file, item)
            var changed = entry
            try setAging(agingVersions(of: entry, countMax: 0).next, of: &changed)
            if changed != entry { try replaceEntry(of: file, item, entry, with: changed) }
            drive.agingCheck = key
        }
        if found.count < limits.sweptFileCount { drive.agingCheck = nil }
    }
}
