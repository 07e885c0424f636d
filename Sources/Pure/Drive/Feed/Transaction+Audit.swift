internal import Schema

// The audit trail of a drive: changes of access, final deletions, and downloads by links.
//
// 1. Sequences of a trail count from 1 without gaps, from its `first` to before its `next`.
// 2. The last `Limits.auditCountMax` rows are kept, for `Limits.auditTime`. Each new row removes
//    two that are too old, unless the drive is on hold.
// 3. A row is written by the command that it describes. Only an erasure changes it.
// 4. Downloads have a trail of their own, so that readers can't push out other rows.
extension Transaction {
    func audit(_ kind: DriveAuditKind, _ number: UInt64? = nil, _ item: ItemRow? = nil)
        -> DriveAuditRow
    {
        DriveAuditRow(
            kind: kind, time: time, user: actor.user, device: actor.device,
            address: actor.address, item: number, name: item?.name)
    }

    func put(_ row: DriveAuditRow) throws(Failure) {
        let trail =
            [.linkUsed, .downloaded, .takeout].contains(row.kind) ? AuditTrail.downloads : .others
        let sequence = drive[trail].next
        drive[trail].next += 1
        try put(row, at: keys.audit(sequence, in: trail.table))
        for _ in 0..<2 where !isOnHold {
            let first = drive[trail].first
            guard first < sequence, try isAuditRowExpired(first, in: trail) else { return }
            try remove(keys.audit(first, in: trail.table))
            drive[trail].first += 1
        }
    }

    private func isAuditRowExpired(
        _ sequence: UInt64, in trail: AuditTrail
    ) throws(Failure) -> Bool {
        if drive[trail].next - sequence > limits.auditCountMax { return true }
        let row = try auditRow(sequence, in: trail.table)
        return provenTime > limits.auditTime && row.time < provenTime - limits.auditTime
    }

    func audit(_ query: DriveAuditQuery) throws(Failure) -> DriveAuditAnswer {
        guard isOwner else { throw refusal(.noDrive) }
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        var answer = DriveAuditAnswer(hasMore: false)
        let trail = query.isAboutDownloads == true ? AuditTrail.downloads : .others
        let first = drive[trail].first
        var next = min(query.before ?? .max, drive[trail].next)
        if let filter = query.filter {
            return try auditRows(in: trail.table, first..<max(first, next), filter, countMax)
        }
        while next > first, answer.items.count < countMax {
            next -= 1
            let row = try auditRow(next, in: trail.table)
            answer.items.append(DriveAuditRowInfo(sequence: next, row: row))
        }
        answer.hasMore = next > first
        return answer
    }
}

private enum AuditTrail {
    case downloads, others

    var table: DriveKeys.Table { self == .downloads ? .download : .audit }
}

extension DriveRow {
    /// The sequences of a trail's oldest stored row and of its next row.
    fileprivate subscript(trail: AuditTrail) -> (first: UInt64, next: UInt64) {
        get {
            trail == .downloads
                ? (first: downloadFirst ?? 1, next: downloadNext ?? 1)
                : (first: auditFirst ?? 1, next: auditNext ?? 1)
        }
        set {
            let first = newValue.first == 1 ? nil : newValue.first
            if trail == .downloads {
                (downloadFirst, downloadNext) = (first, newValue.next)
            } else {
                (auditFirst, auditNext) = (first, newValue.next)
            }
        }
    }
}
