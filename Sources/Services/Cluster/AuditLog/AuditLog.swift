internal import Control
internal import Drive
package import Schema

/// Merges the audit trails of the control group and of all drives, newest first.
///
/// 1. Each trail is sorted by time, so a page needs only the newest matching rows of each.
/// 2. A page fails if any trail can't be read. It never leaves one out.
package struct AuditLog: Sendable {
    package struct Filter: Sendable {
        /// The account that has acted.
        package var user: UInt64?
        /// Selects one drive's trails, and optionally one item in them.
        package var drive: UInt64?
        package var item: UInt64?
        package var since: UInt64 = 0
        package var until: UInt64 = .max
        package var includesDrives = true

        package init() {}
    }

    package typealias DriveReader =
        @Sendable (_ drive: UInt64, Schema.Actor, DriveQueryQuestion) async throws ->
        DriveQueryAnswerAnswer

    private static let concurrentDriveCount = 16

    let control: any ControlClient
    private let readDrive: DriveReader

    package init(_ control: any ControlClient, readDrive: @escaping DriveReader) {
        self.control = control
        self.readDrive = readDrive
    }

    /// Returns the newest matching entries before a position. Fewer than `countMax` end the log.
    package func entries(
        _ filter: Filter, before end: AuditLogEntry.Position? = nil, countMax: Int
    ) async throws -> [AuditLogEntry] {
        var filter = filter
        filter.until = min(filter.until, end?.time ?? .max)
        var found = filter.drive == nil ? try await controlRows(filter, end, countMax) : []
        var drives = try await drives(filter)[...]
        repeat {
            if found.count == countMax { filter.since = found.last?.position.time ?? filter.since }
            try await withThrowingTaskGroup(of: [Row].self) { [filter] group in
                for drive in drives.prefix(Self.concurrentDriveCount) {
                    for trail in [AuditLogEntry.Trail.changes, .downloads] {
                        group.addTask { try await rows(of: drive, trail, filter, end, countMax) }
                    }
                }
                for try await rows in group { found += rows }
            }
            found = Array(found.sorted { $0.position > $1.position }.prefix(countMax))
            drives = drives.dropFirst(Self.concurrentDriveCount)
        } while !drives.isEmpty
        return try await described(found)
    }

    /// Finds a user, or `team:NAME`. `user:ID` also stands for an account that no longer exists.
    package func account(named name: String) async throws -> UInt64 {
        if name.hasPrefix("user:"), let number = UInt64(name.dropFirst(5)) { return number }
        guard case .account(let found) = try await control.ask(.account(AccountQuery(name: name)))
        else { throw ControlError(code: .noAccount, name: name) }
        return found.account.account
    }

    /// Finds the drive of a user or a team. A team needs its prefix only if a user has its name.
    package func drive(named name: String) async throws -> UInt64 {
        do {
            return SharedWithMeDrives.drive(ofAccount: try await account(named: name))
        } catch let error as ControlError where error.code == .noAccount {
            do {
                return SharedWithMeDrives.drive(
                    ofAccount: try await account(named: TeamMark.prefix + name))
            } catch is ControlError { throw error }
        }
    }

    struct Row: Sendable {
        enum Content {
            case control(AuditRow)
            case drive(DriveAuditRow)
        }

        let position: AuditLogEntry.Position
        let content: Content
    }

    // MARK: Drives

    private func drives(_ filter: Filter) async throws -> [UInt64] {
        guard filter.includesDrives else { return [] }
        if let drive = filter.drive { return [drive] }
        return try await control.allAccounts().map {
            SharedWithMeDrives.drive(ofAccount: $0.account)
        }
    }

    private func rows(
        of drive: UInt64, _ trail: AuditLogEntry.Trail, _ filter: Filter,
        _ end: AuditLogEntry.Position?, _ countMax: Int
    ) async throws -> [Row] {
        let owner = Schema.Actor(user: SharedWithMeDrives.account(ofDrive: drive))
        let wanted = AuditFilter(
            since: filter.since, until: filter.until, user: filter.user, item: filter.item)
        var query = DriveAuditQuery(
            before: end?.drive == drive && end?.trail == trail ? end?.sequence : nil,
            countMax: UInt32(clamping: countMax), isAboutDownloads: trail == .downloads,
            filter: wanted)
        var rows: [Row] = []
        repeat {
            try Task.checkCancellation()
            let page: DriveAuditAnswer
            switch try await readDrive(drive, owner, .audit(query)) {
            case .audit(let answer): page = answer
            case .refused(let error) where error.code == .noDrive: return []
            case .refused(let error): throw error
            default: throw DriveError(code: .malformed)
            }
            for item in page.items {
                let position = AuditLogEntry.Position(
                    time: item.row.time, drive: drive, trail: trail, sequence: item.sequence)
                if position.precedes(end) {
                    rows.append(Row(position: position, content: .drive(item.row)))
                }
            }
            query.before = page.hasMore ? page.next ?? page.items.last?.sequence : nil
        } while query.before != nil && rows.count < countMax
        return rows
    }

    // MARK: The control group

    private func controlRows(_ filter: Filter, _ end: AuditLogEntry.Position?, _ countMax: Int)
        async throws -> [Row]
    {
        var rows: [Row] = []
        // The cluster itself records logins and new credentials. Their subject is the account. The
        // name tells it from a node or a group with the same number.
        var name: String?
        do {
            if let user = filter.user,
                case .account(let found) = try await control.ask(
                    .account(AccountQuery(account: user)))
            {
                name = found.account.row.name
            }
        } catch is ControlError {}
        func isOfUser(_ row: AuditRow) -> Bool {
            row.actor == filter.user
                || row.actor == 0 && row.subject == filter.user && row.name == name
        }
        var before = filter.until == .max ? nil : try await firstSequence(after: filter.until)
        repeat {
            let page = try await controlPage(before: before, countMax: 200)
            for item in page.changes {
                guard item.row.time >= filter.since, rows.count < countMax else { return rows }
                let position = AuditLogEntry.Position(
                    time: item.row.time, drive: 0, trail: .changes, sequence: item.sequence)
                if position.precedes(end), filter.user == nil || isOfUser(item.row) {
                    rows.append(Row(position: position, content: .control(item.row)))
                }
            }
            before = page.hasMore ? page.changes.last?.sequence : nil
        } while before != nil
        return rows
    }

    /// Finds the first row that is newer than `time`, by a binary search.
    private func firstSequence(after time: UInt64) async throws -> UInt64 {
        let last = try await controlPage(before: nil, countMax: 1).changes.first?.sequence ?? 0
        var (low, high) = (1 as UInt64, last + 1)
        while low < high {
            let middle = low + (high - low) / 2
            let row = try await controlPage(before: middle + 1, countMax: 1).changes.first?.row
            if row?.time ?? 0 > time { high = middle } else { low = middle + 1 }
        }
        return high
    }

    private func controlPage(before: UInt64?, countMax: UInt32) async throws -> AuditAnswer {
        let answer = try await control.ask(.audit(AuditQuery(before: before, countMax: countMax)))
        guard case .audit(let page) = answer else { throw ControlError(code: .malformed) }
        return page
    }
}
