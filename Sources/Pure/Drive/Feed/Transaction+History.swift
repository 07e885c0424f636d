internal import KeyValue
internal import Schema

// Recognising positions from a history that a restore or a rollback has discarded.
//
// 1. A position names the time of its change. After a rollback, the same sequence number belongs to
//    a later time.
// 2. A rollback leaves a pause in the feed, and all discarded changes happened during that pause.
//    So the drive remembers the longest pauses among its trimmed changes. A position whose time
//    contradicts one of them is discarded history, however much the drive has changed since.
extension Transaction {
    /// The position of the latest change.
    func feedHead() throws(Failure) -> FeedPosition {
        let last = drive.changeNext - 1
        return FeedPosition(sequence: last, time: try timeOfChange(last))
    }

    /// Refuses a position as `rewound` unless it fits this drive's history. Its change may have
    /// been trimmed from the feed.
    func requireHistory(_ position: FeedPosition) throws(Failure) {
        guard position.sequence < drive.changeNext else { throw refusal(.rewound) }
        guard let seen = position.time else { return }
        if let found = try timeOfChange(position.sequence) {
            guard found == seen else { throw refusal(.rewound) }
            return
        }
        // Pauses prove nothing about the changes before the date was set back.
        guard position.sequence >= drive.clockResets.last?.changeNext ?? 0 else { return }
        let latest = min(drive.trimmedTime ?? .max, try timeOfChange(drive.changeFirst) ?? 0)
        let fits = try pauses().filter { $0.sequence > drive.clockResets.last?.changeNext ?? 0 }
            .allSatisfy {
                position.sequence < $0.sequence ? seen <= $0.start : seen >= $0.end
            }
        guard seen <= latest, fits else { throw refusal(.rewound) }
    }

    func trimOldestChange() throws(Failure) {
        let sequence = drive.changeFirst
        let end = try storedChange(sequence).time
        let start = drive.trimmedTime ?? drive.created
        if end >= start, end - start >= limits.pauseTimeMin {
            try remember(FeedPause(sequence: sequence, start: start, end: end))
        }
        try remove(keys.change(sequence))
        drive.changeFirst += 1
        drive.trimmedTime = end
    }

    func storedChange(_ sequence: UInt64) throws(Failure) -> ChangeRow {
        let key = keys.change(sequence)
        guard let change = try row(ChangeRow.self, at: key) else { throw damaged("a change", key) }
        return change
    }

    private func pauses() throws(Failure) -> [FeedPause] {
        try row(FeedPauses.self, at: keys.table(.pauses))?.pauses ?? []
    }

    private func remember(_ pause: FeedPause) throws(Failure) {
        var pauses = try pauses() + [pause]
        let lengths = pauses.map { $0.end &- $0.start }
        if pauses.count > limits.pauseCountMax,
            let shortest = lengths.indices.min(by: { lengths[$0] < lengths[$1] })
        {
            pauses.remove(at: shortest)
        }
        try put(FeedPauses(pauses: pauses), at: keys.table(.pauses))
    }
}
