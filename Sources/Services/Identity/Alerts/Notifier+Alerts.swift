internal import Control
package import Schema
package import World

/// An alert as users and administrators see it.
package struct SecurityAlert: Sendable {
    /// A stable name for programs, such as `mass_change`.
    package let kind: String
    package let text: String
    package let time: WallTime
    package let user: (id: AccountID, name: String)?
    package let since: WallTime?
    package let count: UInt64?
    /// The folder to rewind. Only its owner is told.
    package let folder: (drive: DriveID, number: UInt64)?
}

// Raising and describing security alerts.
extension Notifier {
    /// Stores an alert, unless it repeats one of the last hour. Its notifications follow.
    package func raise(_ alert: Alert) async throws {
        _ = try await authenticator.command(
            .changeAlerts(ChangeAlerts(step: .raise(alert))), from: .cluster)
    }

    /// Alerts show unique names, because an intruder can choose any display name.
    package func describe(_ alert: Alert) async -> SecurityAlert {
        func name(of account: UInt64?) async -> String? {
            guard let account, account != 0 else { return nil }
            return await authenticator.directory.userName(of: AccountID(rawValue: account))
        }
        let user = await name(of: alert.account)
        return SecurityAlert(
            kind: alert.kind.name,
            text: alert.sentence(user: user, owner: await name(of: alert.owner)),
            time: WallTime(stored: alert.time),
            user: user.map { (AccountID(rawValue: alert.account ?? 0), $0) },
            since: alert.since.map { WallTime(stored: $0) }, count: alert.count,
            folder: alert.item.map { (DriveID(rawValue: alert.drive ?? 0), $0) })
    }
}
