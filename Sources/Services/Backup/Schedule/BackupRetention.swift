package import Schema

/// Chooses the backups that pruning removes. The rules count backups, as restic's do, and ignore
/// the clock. So neither a wrong clock nor a long outage empties the archive.
///
/// A **chain** is a full backup with the log-only backups that continue it. The last of these can
/// restore every moment of the chain, so those between are never needed.
package struct BackupRetention: Sendable {
    /// The number of chains that are kept whole.
    private let lastCount: Int
    /// The numbers of periods of which the last full backup is kept. A name begins with its time,
    /// as in 20261121T20, so a prefix identifies a period.
    private var periods: [(count: UInt64, prefixLength: Int)] = []

    package init(lastCount: Int) {
        self.lastCount = max(1, lastCount)
    }

    package init(_ policy: BackupPolicy) {
        self.init(lastCount: Int(clamping: policy.keepLast))
        periods = [(policy.keepHourly, 11), (policy.keepDaily, 8), (policy.keepMonthly, 6)]
    }

    /// `chains` has the names of all backups, earliest first. The newest backup always stays, and so
    /// do those in `protected`.
    package func removals(from chains: [[String]], keeping protected: Set<String>) -> [String] {
        var kept = protected
        // Fallbacks don't count, or a busy hour could displace the logs of a whole day.
        var countLeft = lastCount
        for chain in chains.reversed() where countLeft > 0 {
            guard let first = chain.first, let last = chain.last else { continue }
            kept.formUnion([first, last])
            if !first.hasSuffix(BackupArchive.fallback) { countLeft -= 1 }
        }
        for (count, length) in periods {
            var seen: Set<Substring> = []
            for name in chains.reversed().compactMap(\.first) where seen.count < count {
                if seen.insert(BackupTime.withoutPrefix(name).prefix(length)).inserted {
                    kept.insert(name)
                }
            }
        }
        return chains.joined().filter { !kept.contains($0) }
    }
}
