internal import Schema

// The model's retention. Users see nothing of retained versions, so it knows only their chunks.
extension Model {
    package var retainedChunks: Set<[UInt8]> { Set(retained.keys) }

    mutating func retain(_ removed: [ModelFileVersion]) {
        guard rewindTime > 0 else { return }
        for chunk in removed.flatMap(\.chunks) { retained[chunk] = time }
    }

    /// Drops the chunks whose time is over. A drive that retains more than its quota may drop the
    /// oldest ones earlier, but has to record that.
    mutating func sweepRetained(leaving stored: StoredDrive?) {
        retained = retained.filter { $0.value + rewindTime > time }
        guard rewindTime > 0, let stored, let lost = stored.row?.retention?.lost else { return }
        hasDroppedEarly = true
        let left = stored.chunks(ofFiles: false)
        retained = retained.filter { $0.value > lost || left.contains($0.key) }
    }
}
