internal import KeyValue
internal import Schema

// The quota covers content, reservations of uploads, and the fees of metadata.
//
// 1. A version is charged for the bytes that earlier versions of its file don't hold, as
//    `Transaction+SharedBytes` says. New content is refused if it would exceed the quota.
// 2. An operation that adds only metadata may exceed the quota a little. So a full drive can still
//    take a comment, or a version with known content. A quota of zero takes nothing.
// 3. Deleting is never refused, and neither are the fees of an upload's completion.
// 4. The owner can restore versions and deny access however much content the drive has. So an owner
//    can recover files that were overwritten until the drive was full.
// 5. Each row is refunded exactly what it was charged, in the command that removes it. So the
//    counters can't drift from the rows, which `ConsistencyChecker` verifies.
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

    /// Replaces a row's metadata fee in the drive's quota usage. Nil stands for no row, or a row
    /// without a fee.
    func replaceFee(_ old: UInt64?, with new: UInt64?) {
        let fees = (drive.fees ?? 0) + (new ?? 0)
        drive.fees = fees > old ?? 0 ? fees - (old ?? 0) : nil
    }

    /// Refuses an operation that has added more than the drive's limits allow.
    func checkGrowth(after action: DriveOperationAction?, since before: DriveRow) throws(Failure) {
        let addsToHold =
            switch action {
            case .putComment(let put): put.isResolved == nil  // An edit retains the earlier text.
            case .editing where isSavingGateway: false
            case .grantAccess(let grant) where grant.role == .denied: false
            default: drive.byteCountOfMetadata > before.byteCountOfMetadata
            }
        if addsToHold { try requireHoldBudget(quota: drive.byteCountMax) }
        try checkHistory(after: action, since: before)
        try checkMetadata(after: action, since: before)
    }

    /// Refuses an operation that has added more metadata than the drive may have (invariants 2 to 4).
    /// The changes of a commit have no `action`.
    private func checkMetadata(after action: DriveOperationAction?, since before: DriveRow)
        throws(Failure)
    {
        let metadata = drive.byteCountOfMetadata
        guard limits.chargesMetadata, metadata > before.byteCountOfMetadata,
            drive.uploadCount >= before.uploadCount
        else { return }
        let isRecovery =
            switch action {
            case .restoreVersion: isOwner
            case .editing: isSavingGateway
            case .grantAccess(let grant): isOwner && grant.role == .denied
            default: false
            }
        let content = isRecovery ? 0 : drive.byteCountUsed + drive.byteCountReserved
        let quota = min(drive.byteCountMax, Limits.driveByteCountMax)
        guard content + metadata <= quota + min(quota, limits.metadataGraceMax) else {
            throw quotaExceeded(needing: metadata - before.byteCountOfMetadata, free: 0)
        }
    }

    /// The bytes of content that can still be added.
    func byteCountFree(below quota: UInt64) -> UInt64 {
        let taken = drive.byteCountUsed + drive.byteCountReserved
        let metadata = limits.chargesMetadata ? drive.byteCountOfMetadata : 0
        let quota = min(quota, Limits.driveByteCountMax)
        return quota - min(taken + metadata, quota)
    }

    func requireSpace(for byteCount: UInt64, below quota: UInt64) throws(Failure) {
        guard byteCount <= Limits.fileByteCountMax else {
            throw refusal(.fileTooLarge, value: byteCount, limit: Limits.fileByteCountMax)
        }
        if byteCount > 0 { try requireHoldBudget(quota: quota) }
        let free = byteCountFree(below: quota)
        guard byteCount <= free else { throw quotaExceeded(needing: byteCount, free: free) }
    }

    private func quotaExceeded(needing byteCount: UInt64, free: UInt64) -> Failure {
        let reserved = drive.byteCountReserved > 0 ? drive.byteCountReserved : nil
        return .refused(
            DriveError(code: .quotaExceeded, value: byteCount, limit: free, reserved: reserved))
    }
}
