internal import KeyValue
internal import Schema

// Limits the audit trail by age and by count.
//
// 1. The trail has a row for `changeFirst`, and for all later sequences before `changeNext` except
//    `changeGapCount` of them.
// 2. Users can add rows at will, by logging in or creating tokens. If the trail is full and these
//    rows take more than half of it, the oldest of them goes. So they can't displace the latest
//    acts of administrators.
extension Transaction {
    var auditRowCount: UInt64 {
        cluster.changeNext - cluster.changeFirst - (cluster.changeGapCount ?? 0)
    }

    /// Removes some of the oldest audit rows if they are too many or too old.
    func trimTrail(countMax: UInt64) throws(Failure) {
        let keptCount = try value(of: .auditCount)
        let keptTime = try nanoseconds(of: .auditTime)
        for _ in 0..<countMax where cluster.changeFirst < cluster.changeNext {
            var sequence = cluster.changeFirst
            if try auditTime(sequence) + keptTime > provenTime {
                guard auditRowCount > keptCount else { return }
                if cluster.selfServiceCount ?? 0 > keptCount / 2 {
                    sequence = try firstSequence(in: .selfService) ?? sequence
                }
            }
            try removeAuditRow(sequence)
        }
    }

    func auditTime(_ sequence: UInt64) throws(Failure) -> UInt64 {
        let key = ControlKeys.audit(sequence)
        guard let audit = try row(AuditRow.self, at: key) else { throw damaged("a record", key) }
        return corrected(audit, sequence).time
    }

    private func removeAuditRow(_ sequence: UInt64) throws(Failure) {
        remove(ControlKeys.audit(sequence))
        if let count = cluster.selfServiceCount,
            try bytes(at: ControlKeys.selfService(sequence)) != nil
        {
            remove(ControlKeys.selfService(sequence))
            cluster.selfServiceCount = count > 1 ? count - 1 : nil
        }
        let gapCount = cluster.changeGapCount ?? 0
        guard sequence == cluster.changeFirst else {
            cluster.changeGapCount = gapCount + 1
            return
        }
        cluster.changeFirst += 1
        guard gapCount > 0 else { return }
        let first = try firstSequence(in: .audit) ?? cluster.changeNext
        let skipped = first - cluster.changeFirst
        cluster.changeGapCount = gapCount > skipped ? gapCount - skipped : nil
        cluster.changeFirst = first
    }

    private func firstSequence(in table: ControlKeys.Table) throws(Failure) -> UInt64? {
        var first: UInt64?
        let start = [UInt8](fixed: cluster.changeFirst - 1)
        try scan(ControlKeys.table(table), after: start[...]) { (key, _) throws(Failure) in
            first = try Self.number(key)
            return false
        }
        return first
    }
}
