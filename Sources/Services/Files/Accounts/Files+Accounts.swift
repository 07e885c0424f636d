internal import Cluster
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
        let answer = try await query(.driveStat(DriveStatQuery()), in: caller.drive, caller)
        guard case .driveStat(let found) = answer else { throw ServiceError.unexpectedAnswer }
        return DriveUsage(found.drive)
    }

    /// Lists accounts for an administrator, each with the bytes that it uses.
    package func listAccounts(matching text: String, _ page: PageRequest, for caller: Caller)
        async throws -> ResultPage<(account: Account, used: UInt64)>
    {
        let scope = CursorScope("accounts", [text], for: caller)
        let (accounts, next) = try await authenticator.listAccounts(
            matching: text, after: number(of: page.cursor, in: scope), limit: page.limit,
            for: caller)
        var elements: [(account: Account, used: UInt64)] = []
        for account in accounts { elements.append((account, try await byteCountUsed(by: account))) }
        return ResultPage(elements: elements, cursor: try await cursor(atNumber: next, in: scope))
    }

    private func byteCountUsed(by account: Account) async throws -> UInt64 {
        let answer = try await groups.query(
            drive: account.drive.rawValue, by: Schema.Actor(user: account.user.id.rawValue),
            .driveStat(DriveStatQuery()), until: deadline)
        switch answer {
        case .driveStat(let found): return found.drive.byteCountUsed
        // A drive is created on first use, so an account may have none yet.
        case .refused(let refused) where refused.code == .noDrive: return 0
        case .refused(let refused): throw refused
        default: throw ServiceError.unexpectedAnswer
        }
    }
}
