internal import KeyValue
internal import Schema

// The destination of scheduled backups, the lease on it, and what has been done there.
//
// 1. The lease has one holder. Another node takes it only by quoting the row's sequence, so it has
//    seen the last renewal. That node's own clock decides when the lease has expired.
// 2. A change of the destination leaves the lease, because its holder may still be writing. But
//    the holder can only release it.
// 3. The history belongs to one archive.
// 4. Accounts see neither the sealed secrets nor the lease's hash.
extension Transaction {
    func changeBackupSchedule(_ change: ChangeBackupSchedule) throws(Failure) -> ControlAnswer {
        var row = try backupSchedule()
        var answer = ControlAnswer()
        switch change.step {
        case .set(let set): answer = try setDestination(set.destination, in: &row)
        case .hold(let hold): try self.hold(hold, in: &row)
        case .alert(let alert): row.notified = alert.time
        case .request(let request) where request.isVerification:
            row.verificationRequest &+= 1
            answer.number = row.verificationRequest
        case .request:
            row.backupRequest &+= 1
            answer.number = row.backupRequest
        }
        try put(row, at: regional(ControlKeys.backupSchedule))
        return answer
    }

    private func setDestination(
        _ destination: BackupDestination?, in row: inout BackupScheduleRow
    ) throws(Failure) -> ControlAnswer {
        if let number = destination?.node, try node(number).state == .removed {
            throw refusal(.nodeRemoved, number)
        }
        if let number = destination?.node { try requireRegion(node(number).region, toBe: region) }
        let before = row.destination
        if before?.location != destination?.location || before?.endpoint != destination?.endpoint
            || before?.node != destination?.node
        {
            (row.since, row.notified) = (time, nil)
            row.history = BackupHistory()
            row.history.backupRequest = row.backupRequest
            row.history.verificationRequest = row.verificationRequest
        }
        // The archive may have been replaced at the same place, so a full backup comes first.
        (row.history.attempted, row.history.full) = (nil, nil)
        (row.destination, row.revision) = (destination, revision)
        return try record(
            destination == nil ? .backupsOff : .backupsScheduled, destination?.node,
            name: destination.map { String(decoding: $0.location.utf8.prefix(240), as: UTF8.self) })
    }

    private func hold(_ hold: HoldBackupLease, in row: inout BackupScheduleRow) throws(Failure) {
        let isCurrent = row.destination != nil && hold.revision == row.revision
        guard row.lease?.secretHash == hold.lease.secretHash || hold.sequence == row.sequence,
            isCurrent || hold.isReleased
        else { throw refusal(.changed, value: row.sequence, limit: hold.sequence) }
        row.lease = hold.isReleased ? nil : hold.lease
        row.sequence &+= 1
        if isCurrent, let history = hold.history { row.history = history }
    }

    func backupScheduleAnswer() throws(Failure) -> BackupScheduleAnswer {
        var row = try backupSchedule()
        if actor != 0 {
            row.destination?.secrets = []
            row.lease?.secretHash = FixedBytes { _ in 0 }
        }
        let policy = try BackupPolicy(
            interval: nanoseconds(of: .backupInterval),
            fullInterval: nanoseconds(of: .backupFullInterval),
            verifyInterval: nanoseconds(of: .backupVerifyInterval),
            grace: nanoseconds(of: .backupGrace),
            leaseTime: nanoseconds(of: .backupLeaseTime), keepLast: value(of: .backupKeepLast),
            keepHourly: value(of: .backupKeepHourly), keepDaily: value(of: .backupKeepDaily),
            keepMonthly: value(of: .backupKeepMonthly))
        return BackupScheduleAnswer(row: row, policy: policy)
    }

    private func backupSchedule() throws(Failure) -> BackupScheduleRow {
        try row(at: regional(ControlKeys.backupSchedule))
            ?? BackupScheduleRow(
                revision: 0, since: 0, sequence: 0, history: BackupHistory(), backupRequest: 0,
                verificationRequest: 0)
    }
}
