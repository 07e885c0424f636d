internal import KeyValue
internal import Schema

// The quota. Used bytes are the sum of all stored versions, and reserved bytes are promised to
// uploads. A charge or reservation is refused if their sum would exceed the quota.
//
// The exception is an owner who restores an older version, which stores nothing new. So an owner
// can recover files that were overwritten until the drive was full.
extension Transaction {
    func charge(_ byteCount: UInt64) throws(Failure) {
        try requireSpace(for: byteCount, below: drive.byteCountMax)
        drive.byteCountUsed += byteCount
    }

    func chargeRestored(_ byteCount: UInt64) throws(Failure) {
        guard isOwner else { return try charge(byteCount) }
        try requireSpace(for: byteCount, below: Limits.driveByteCountMax)
        drive.byteCountUsed += byteCount
    }

    func reserve(_ byteCount: UInt64) throws(Failure) {
        try requireSpace(for: byteCount, below: drive.byteCountMax)
        drive.byteCountReserved += byteCount
    }

    private func requireSpace(for byteCount: UInt64, below quota: UInt64) throws(Failure) {
        guard byteCount <= Limits.fileByteCountMax else {
            throw refusal(.fileTooLarge, value: byteCount, limit: Limits.fileByteCountMax)
        }
        let taken = drive.byteCountUsed + drive.byteCountReserved
        let quota = min(quota, Limits.driveByteCountMax)
        let free = quota > taken ? quota - taken : 0
        guard byteCount <= free else {
            let reserved = drive.byteCountReserved > 0 ? drive.byteCountReserved : nil
            throw .refused(
                DriveError(code: .quotaExceeded, value: byteCount, limit: free, reserved: reserved))
        }
    }
}
