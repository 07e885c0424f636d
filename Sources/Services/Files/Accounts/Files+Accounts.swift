internal import Drive
package import Identity
internal import Schema

/// A drive's storage usage, in bytes unless stated otherwise.
package struct DriveUsage: Sendable {
    package let quota: UInt64
    package let used: UInt64
    /// The bytes reserved for uploads in progress.
    package let reserved: UInt64
    /// The quota that items, versions, comments and shares take besides their content.
    package let metadata: UInt64
    package let itemCount: UInt64
    package let unreadNotificationCount: UInt64

    init(_ drive: DriveRow) {
        quota = drive.byteCountMax
        used = drive.byteCountUsed
        reserved = drive.byteCountReserved
        metadata = drive.byteCountOfMetadata
        itemCount = drive.itemCount
        unreadNotificationCount = (drive.noticeNext ?? 1) - 1 - (drive.noticeSeen ?? 0)
    }
}

// Use cases that combine an account with its drive.
extension Files {
    /// The usage of the caller's own drive.
    package func usage(for caller: Caller) async throws -> DriveUsage {
        let found = try await query(DriveStatQuery(), in: caller.drive, caller)
        return DriveUsage(found.drive)
    }

    /// Adds a takeout to the caller's audit trail, even if the caller's token is read-only.
    func recordTakeout(for caller: Caller) async throws {
        _ = try await changeOnce(
            DriveTransaction(
                drive: caller.drive.rawValue, actor: caller.actor,
                operations: [DriveOperation(action: .recordTakeout(RecordTakeout()))]))
    }
}
