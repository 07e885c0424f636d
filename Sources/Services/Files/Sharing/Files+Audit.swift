internal import Drive
package import Identity
internal import Schema
package import World

/// An entry of a drive's audit trail, or of a link's access log.
package struct AuditEvent: Sendable {
    package enum Action: Sendable {
        /// A grant was created or changed.
        case shared
        case unshared
        /// A link was created or changed.
        case linkSaved
        case linkRemoved
        case linkDownloaded
        case downloaded
        /// A team's rule was set or removed. `itemName` is the name of its setting.
        case policyChanged
        case takeout
        case deleted
        case rewound
        case versionDeleted
        case deviceAdded
        case deviceRemoved
    }

    package let action: Action
    package let time: WallTime
    package let user: AccountID
    package let userName: String
    /// The client's IP address. Nil if an administrator acted for the owner.
    package let address: String?
    /// The device that sent the request.
    package let device: UInt64?
    package let item: ItemID?
    /// The item's name at the time of the event.
    package let itemName: String?
    package let share: ShareID?
    package let recipientName: String?
    package let access: ShareAccess?
    /// The number of the deleted version, or of the added or removed device.
    package let number: UInt64?

    /// When an administrator acts with the owner's rights, the audit row's address field holds this
    /// prefix and the administrator's account instead of an IP address.
    static let administratorPrefix = DriveAuditRow.administratorPrefix
}

// Only a drive's owner may read its audit trails, because they contain the IP addresses of users
// and guests.
extension Files {
    /// A link's log is filtered from the downloads of the whole drive. One page examines at most
    /// this many batches of 1,000 rows.
    private static let batchCountMax = 5

    /// Lists the changes of access and the permanent deletions in the caller's drive, newest first.
    package func auditTrail(_ page: PageRequest, for caller: Caller) async throws -> ResultPage<
        AuditEvent
    > {
        let scope = CursorScope("audit", [], for: caller)
        let before = try await number(of: page.cursor, in: scope)
        let found = try await auditRows(
            DriveAuditQuery(before: before, countMax: UInt32(clamping: page.limit)), caller)
        let next = found.hasMore ? found.items.last?.sequence : nil
        return ResultPage(
            elements: try await events(found.items.map(\.row), in: caller.drive),
            cursor: try await cursor(atNumber: next, in: scope))
    }

    /// Lists the downloads through a link, newest first. The log outlives the link.
    package func accessLog(of id: ShareID, _ page: PageRequest, for caller: Caller) async throws
        -> ResultPage<AuditEvent>
    {
        guard case .link(let token) = id.target else {
            throw ServiceError(
                .notFound, "no_link", "this share isn't a link; only links have a log")
        }
        var caller = caller
        if id.item.drive != caller.drive, try await driveRow(id.item.drive, as: caller) != nil {
            caller = caller.working(in: id.item.drive)  // The caller manages this team drive.
        }
        guard id.item.drive == caller.drive else {
            throw ServiceError(
                .forbidden, "forbidden", "only the owner of the drive can read a link's log")
        }
        let scope = CursorScope("link-log", [id], for: caller)
        var next = try await number(of: page.cursor, in: scope)
        var rows: [DriveAuditRow] = []
        for _ in 0..<Self.batchCountMax {
            let found = try await auditRows(
                DriveAuditQuery(before: next, countMax: 1_000, isAboutDownloads: true), caller)
            let matches = found.items.filter { $0.row.link == token }
            let taken = matches.prefix(page.limit - rows.count)
            rows += taken.map(\.row)
            next = found.hasMore ? found.items.last?.sequence : nil
            if taken.count < matches.count { next = taken.last?.sequence }
            if next == nil || rows.count >= page.limit { break }
        }
        return ResultPage(
            elements: try await events(rows, in: caller.drive),
            cursor: try await cursor(atNumber: next, in: scope))
    }

    private func auditRows(_ question: DriveAuditQuery, _ caller: Caller) async throws
        -> DriveAuditAnswer
    {
        try await query(question, in: caller.drive, caller)
    }

    func events(_ rows: [DriveAuditRow], in drive: DriveID) async throws -> [AuditEvent] {
        let users = rows.map { $0.administrator ?? $0.user }
        let names = try await PrincipalNames(
            users.filter { $0 != 0 }.map { Principal(account: $0) } + rows.compactMap(\.principal),
            directory)
        let guestName = await directory.name(of: AccountID.guest)
        return zip(rows, users).map { row, user in
            let item = row.item.map { ItemID(drive: drive, number: $0) }
            let target: ShareID.Target? =
                row.link.map { .link($0) } ?? row.principal.map { .principal($0) }
            // No guest can revoke. The cluster does, when a share's creator loses access.
            let nobody = row.kind == .revoked ? "the cluster" : guestName
            return AuditEvent(
                action: row.kind.action, time: WallTime(stored: row.time),
                user: AccountID(rawValue: user),
                userName: user == 0 ? nobody : names[Principal(account: user)],
                address: row.administrator == nil ? row.address : nil, device: row.device,
                item: item, itemName: row.name,
                share: item.flatMap { item in target.map { ShareID(item, $0) } },
                recipientName: row.principal.map { names[$0] },
                access: row.role.map { .role(Role($0)) } ?? (row.link == nil ? nil : .uploadOnly),
                number: row.number)
        }
    }
}

extension DriveAuditKind {
    fileprivate var action: AuditEvent.Action {
        switch self {
        case .granted: .shared
        case .revoked: .unshared
        case .linkPut: .linkSaved
        case .linkRemoved: .linkRemoved
        case .linkUsed: .linkDownloaded
        case .downloaded: .downloaded
        case .policySet, .policyReset: .policyChanged
        case .takeout: .takeout
        case .deleted: .deleted
        case .rewound: .rewound
        case .versionDeleted: .versionDeleted
        case .devicePut: .deviceAdded
        case .deviceRemoved: .deviceRemoved
        }
    }
}
