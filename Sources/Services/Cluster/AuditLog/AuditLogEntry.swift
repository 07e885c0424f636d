internal import Control
internal import Drive
internal import Schema
internal import World

/// A row of any audit trail, with names in place of numbers.
package struct AuditLogEntry: Sendable {
    package enum Trail: UInt64, Sendable { case changes, downloads }

    /// Identifies an entry, and orders the log.
    package struct Position: Hashable, Comparable, LosslessStringConvertible, Sendable {
        package let time: UInt64
        /// Zero for the control group.
        let drive: UInt64
        let trail: Trail
        package let sequence: UInt64

        package static func < (left: Self, right: Self) -> Bool {
            (left.time, left.drive, left.trail.rawValue, left.sequence)
                < (right.time, right.drive, right.trail.rawValue, right.sequence)
        }

        func precedes(_ end: Self?) -> Bool { end.map { self < $0 } ?? true }

        package var description: String {
            [time, drive, trail.rawValue, sequence].map { String($0, radix: 16) }.joined(
                separator: ".")
        }
    }

    package let position: Position
    /// The kind of the row, such as `settingSet` or `granted`.
    package let action: String
    /// The account that has acted; zero for the cluster itself, or a guest.
    package let account: UInt64
    package let user: String
    package let address: String?
    /// The name of the drive's owner. Nil for a change of the cluster.
    package var drive: String?
    /// The ID of the file or folder.
    package var file: String?
    /// For a change of the cluster: the number of the account, node or other object.
    package var subject: UInt64?
    package let name: String?
    package let value: UInt64?
    /// The row's other fields, as text.
    package let details: String
}

extension AuditLogEntry.Position {
    package init?(_ text: String) {
        let parts = text.split(separator: ".").compactMap { UInt64($0, radix: 16) }
        guard parts.count == 4, let trail = AuditLogEntry.Trail(rawValue: parts[2]) else {
            return nil
        }
        self.init(time: parts[0], drive: parts[1], trail: trail, sequence: parts[3])
    }
}

extension AuditLog {
    func described(_ rows: [Row]) async throws -> [AuditLogEntry] {
        var names = PrincipalNames(control: control)
        var entries: [AuditLogEntry] = []
        for found in rows {
            switch found.content {
            case .control(let row):
                entries.append(
                    AuditLogEntry(
                        position: found.position, action: "\(row.kind)", account: row.actor,
                        user: row.actor == 0 ? "cluster" : try await names.name(of: row.actor),
                        address: row.origin, subject: row.subject, name: row.name, value: row.value,
                        details: row.shownValue))
            case .drive(let row):
                let (drive, account) = (found.position.drive, row.administrator ?? row.user)
                let nobody = row.address == nil ? "cluster" : "guest"
                let details = [
                    try await names.name(of: row.principal), row.role.map { "\($0)" },
                    row.shownNumber,
                ]
                entries.append(
                    AuditLogEntry(
                        position: found.position, action: "\(row.kind)", account: account,
                        user: account == 0 ? nobody : try await names.name(of: account),
                        address: row.administrator == nil ? row.address : nil,
                        drive: try await names.name(of: SharedWithMeDrives.account(ofDrive: drive)),
                        file: row.item.map { "\(String(drive, radix: 16))-\($0)" }, name: row.name,
                        value: row.number,
                        details: details.compactMap(\.self).joined(separator: ", ")))
            }
        }
        return entries
    }
}

/// Looks up each name once. An account or group that no longer exists is shown by its number.
private struct PrincipalNames {
    let control: any ControlClient
    var known: [String: String] = [:]

    mutating func name(of account: UInt64) async throws -> String {
        try await lookUp("user:\(account)", .account(AccountQuery(account: account)))
    }

    mutating func name(of principal: Principal?) async throws -> String? {
        guard let principal else { return nil }
        let number = principal.number ?? 0
        return switch principal.kind {
        case .user: try await name(of: number)
        case .group: try await lookUp("group:\(number)", .group(GroupQuery(group: number)))
        case .domain: "domain:\(principal.domain ?? "")"
        case .link: "links"
        }
    }

    private mutating func lookUp(_ key: String, _ question: ControlQueryQuestion) async throws
        -> String
    {
        if let name = known[key] { return name }
        var name = key
        do {
            switch try await control.ask(question) {
            case .account(let found) where !found.account.row.name.isEmpty:
                name = found.account.row.name
            case .groups(let found): name = found.groups.first.map { "group:\($0.row.name)" } ?? key
            default: break
            }
        } catch is ControlError {}
        known[key] = name
        return name
    }
}

extension AuditRow {
    fileprivate var shownValue: String {
        guard let value else { return "" }
        let state: Any? =
            switch kind {
            case .accountLocked:
                "until " + WallTime(stored: value).text
            case .nodeState: NodeState(rawValue: UInt32(clamping: value))
            case .shardState: ShardState(rawValue: UInt32(clamping: value))
            case .accountStatus: AccountStatus(rawValue: UInt32(clamping: value))
            default: nil
            }
        return state.map { "\($0)" } ?? "\(value)"
    }
}

extension DriveAuditRow {
    fileprivate var shownNumber: String? {
        guard let number else { return nil }
        return switch kind {
        case .downloaded, .versionDeleted: "version \(number)"
        case .devicePut, .deviceRemoved: "device \(String(number, radix: 16))"
        case .policySet: number == 0 ? nil : "\(number / 1_000_000_000) s"
        default: "\(number)"
        }
    }
}
