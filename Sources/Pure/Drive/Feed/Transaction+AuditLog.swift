package import Schema

// A drive's part of the cluster's audit log: downloads, and the search for rows.
extension Transaction {
    /// A row gets the time of this command, so that each trail stays sorted by time.
    func recordReads(_ record: RecordReads) throws(Failure) -> DriveResult {
        guard isOwningAccount else { throw refusal(.noDrive) }
        for read in record.reads {
            var event = audit(.downloaded, read.item, try item(read.item))
            (event.user, event.device, event.address) = (read.user, read.device, read.address)
            event.number = read.version
            try put(event)
        }
        return DriveResult()
    }

    func recordTakeout() throws(Failure) -> DriveResult {
        guard isOwner else { throw refusal(.noDrive) }
        try put(audit(.takeout))
        return DriveResult()
    }

    /// Returns the matching rows with these sequence numbers, newest first.
    func auditRows(
        in table: DriveKeys.Table, _ sequences: Range<UInt64>, _ filter: AuditFilter,
        _ countMax: Int
    ) throws(Failure) -> DriveAuditAnswer {
        // A binary search finds the first row that is too new.
        var (low, next) = (sequences.lowerBound, sequences.upperBound)
        while low < next, filter.until != .max {
            let middle = low + (next - low) / 2
            if try auditRow(middle, in: table).time > filter.until {
                next = middle
            } else {
                low = middle + 1
            }
        }
        var answer = DriveAuditAnswer(hasMore: false)
        var examinedCount = 0
        while next > sequences.lowerBound {
            guard answer.items.count < countMax, examinedCount < limits.searchedRowCountMax else {
                (answer.hasMore, answer.next) = (true, next)
                break
            }
            (next, examinedCount) = (next - 1, examinedCount + 1)
            let row = try auditRow(next, in: table)
            guard row.time >= filter.since else { break }
            if filter.admits(row) {
                answer.items.append(DriveAuditRowInfo(sequence: next, row: row))
            }
        }
        return answer
    }
}

extension AuditFilter {
    package func admits(_ row: DriveAuditRow) -> Bool {
        row.time >= since && row.time <= until && (item == nil || row.item == item)
            && (user == nil || row.administrator ?? row.user == user)
    }
}

extension DriveAuditRow {
    /// When an administrator acts with the owner's rights, the row's address is this prefix and the
    /// administrator's account.
    package static let administratorPrefix = "administrator "

    package var administrator: UInt64? {
        guard let address, address.hasPrefix(Self.administratorPrefix) else { return nil }
        return UInt64(address.dropFirst(Self.administratorPrefix.count))
    }
}
