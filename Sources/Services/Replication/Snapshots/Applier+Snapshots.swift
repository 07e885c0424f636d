internal import KeyValue
package import Raft
internal import Schema
internal import World

/// The progress of a snapshot that replaces a group's state, piece by piece.
struct SnapshotInstallation: Sendable {
    let description: SnapshotDescription
    let path: String
    var isSecondCopy = false
    var offset = 0
    var applied: AppliedState?
    var digest = StateDigest()
}

extension Applier {
    /// Captures a group's state for a snapshot or a scrub. Nil while the state is being replaced.
    func source(_ number: UInt64) -> GroupStateSnapshot? {
        guard let group = groups[number], installing[number] == nil else { return nil }
        return GroupStateSnapshot(
            group: number, applied: group.applied, base: group.base, snapshot: store.snapshot())
    }

    /// Installs a witness's snapshot, which has only a log position and no data.
    func installWitnessSnapshot(_ number: UInt64, _ base: LogBase) throws(StoreError) {
        let group = Group(GroupKeys(group: number), founding: base, on: store)
        var batch = WriteBatch()
        batch.put(group.keys.applied, encoded(group.applied))
        try store.write(batch)
        try store.flush()
        groups[number] = group
    }

    /// Begins to replace the state with a verified snapshot. A row that marks the replacement as in
    /// progress is durable before anything is removed, and is deleted last. So `open` detects a
    /// crash in between.
    func beginInstalling(_ number: UInt64, _ description: SnapshotDescription) throws(StoreError) {
        let keys = GroupKeys(group: number)
        var batch = WriteBatch()
        let offer = SnapshotOffer(
            start: LogStart(description.base), byteCount: description.byteCount)
        batch.put(keys.replacement, encoded(StateReplacement(snapshot: offer)))
        try store.write(batch)
        try store.flush()
        batch.removeAll()
        batch.removeAll(in: keys.state)
        batch.remove(keys.applied)
        try store.write(batch)
        installing[number] = SnapshotInstallation(
            description: description, path: folder.incoming(number, description.id))
    }

    /// Installs about `byteCountMax` bytes of the snapshot. Returns false if more remain. Throws a
    /// `corrupt` error if the file has changed since it was verified.
    func goOnInstalling(_ number: UInt64, byteCountMax: Int) throws -> Bool {
        guard var step = installing[number] else { return true }
        let keys = GroupKeys(group: number)
        let end = step.offset + byteCountMax
        var batch = WriteBatch()
        while step.offset < end {
            guard let body = try SnapshotFile.body(at: step.offset, of: step.path, in: folder.files)
            else {
                try finishInstalling(number, step)
                return true
            }
            if step.applied == nil {
                step.applied = decoded(AppliedState.self, body)
            } else {
                batch.removeAll()
                do throws(SnapshotFile.Damaged) {
                    try SnapshotFile.forEachPair(of: body) { key, value in
                        step.digest.add(Array(key), Array(value))
                        batch.put(keys.key(ofState: key), Array(value))
                    }
                } catch {
                    throw corruptSnapshotError(step)
                }
                try store.write(batch)
            }
            step.offset += SnapshotFile.blockHeaderByteCount + body.count
            // Save the progress, so that the installation resumes here if the store fills up.
            installing[number] = step
        }
        return false
    }

    private func finishInstalling(_ number: UInt64, _ step: SnapshotInstallation) throws(StoreError)
    {
        let keys = GroupKeys(group: number)
        guard let applied = step.applied, let group = Group(keys, applied, on: store),
            group.base == step.description.base, group.digest == step.digest
        else { throw corruptSnapshotError(step) }
        var batch = WriteBatch()
        batch.put(keys.applied, encoded(applied))
        batch.remove(keys.replacement)
        try store.write(batch)
        try store.flush()
        groups[number] = group
        noteTime(of: group)
        installing[number] = nil
        removeIfReceived(step)
    }

    private func removeIfReceived(_ step: SnapshotInstallation) {
        if !step.isSecondCopy { folder.remove(step.path) }
    }

    private func corruptSnapshotError(_ step: SnapshotInstallation) -> StoreError {
        removeIfReceived(step)
        return StoreError(
            .corrupt, "the snapshot \(step.description) was damaged while it was installed")
    }

    /// The digest of a group's whole state, for comparing replicas.
    package func digest(of group: UInt64) -> (index: LogIndex, digest: StateDigest)? {
        groups[group].map { ($0.base.index, $0.digest) }
    }
}
