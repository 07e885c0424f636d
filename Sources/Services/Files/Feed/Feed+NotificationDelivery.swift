internal import Control
internal import Drive
package import Identity
package import Schema

/// The kinds of notifications that a user gets outside the web page.
package struct NotificationSettings: Sendable {
    package let mail: [UserNotification.Kind]
    package let push: [UserNotification.Kind]
}

// What mail and web push need: the user's choice of kinds, and a notification as a sentence.
extension Feed {
    package func notificationSettings(for caller: Caller) async throws -> NotificationSettings {
        let muted = try await notices(NoticesQuery(after: .max, countMax: 1), caller).muted
        return NotificationSettings(
            mail: NoticeKind.allCases.filter { $0.isMailed(with: muted) }.map { .init($0) },
            push: NoticeKind.allCases.filter { !$0.isIn(muted?.push ?? 0) }.map { .init($0) })
    }

    /// Chooses the kinds to send. A nil list stays unchanged. Security mail can't be turned off.
    package func setNotificationKinds(
        mail: [UserNotification.Kind]?, push: [UserNotification.Kind]?, for caller: Caller
    ) async throws {
        func others(than wanted: [UserNotification.Kind]) -> UInt64 {
            NoticeKind.allCases.filter { !wanted.contains(.init($0)) }.reduce(0) { $0 | $1.bit }
        }
        let mute = MuteNotices(mail: mail.map(others), push: push.map(others))
        _ = try await files.change(
            .changeNotices(ChangeNotices(step: .mute(mute))), in: caller.drive, caller,
            request: caller.request)
    }

    /// Describes a notification in one line, without a full stop.
    package func sentence(for notice: NoticeRow) async -> String {
        if let alert = notice.alert {
            return "Security alert: \(await files.authenticator.notifier.describe(alert).text)"
        }
        var user = "A user"
        if let id = notice.user.map(AccountID.init(rawValue:)) {
            user = await files.directory.name(of: id)
            // Anyone can choose any display name, so a request also shows the unique name.
            if notice.kind == .accessRequested, let name = await files.directory.userName(of: id),
                name != user
            {
                user += " (\(name))"
            }
        }
        var notice = notice
        if notice.item == WellKnownItem.root, let drive = notice.drive,
            case let owner = DriveID(rawValue: drive).owner,
            await files.directory.userName(of: owner)?.hasPrefix(TeamMark.prefix) == true
        {
            notice.name = await files.directory.name(of: owner)
            if notice.user == owner.rawValue { notice.user = nil }
        }
        if let other = notice.otherUser {
            notice.detail = await files.directory.userName(of: AccountID(rawValue: other))
        }
        return notice.sentence(by: user)
    }
}

extension NoticeRow {
    fileprivate func sentence(by user: String) -> String {
        let item = "\"\(name ?? "")\""
        let text =
            switch kind {
            case .shared where self.user == nil: "You are now a member of the team \(item)"
            case .shared: "\(user) shared \(item) with you"
            case .commented where isMention == true: "\(user) mentioned you in a comment on \(item)"
            case .commented: "\(user) commented on \(item)"
            case .conflict: "\(item) was saved as a conflicted copy"
            case .quota where detail != nil:
                "“\(detail ?? "")” couldn't be saved, because the storage is full"
            case .quota where name != nil: "The team drive \(item) is 90% full"
            case .quota: "Your storage is 90% full"
            case .accessRequested: "\(user) requests access to \(item)"
            case .infected: "A virus was found in \(item)" + (detail.map { ": \($0)" } ?? "")
            case .security where event == .managerAppointed: "\(securityText) by \(user)"
            case .security where event == .groupJoined: securityText
            case .security where event == .sharesEnded && name != nil:
                "Shares that \(user) created in the team drive \(item) have ended; "
                    + "check them under Who has access, in the team's menu"
            case .security where event == .sharesEnded:
                "Shares that \(user) created have ended; check them under Shared by me"
            case .security: securityText + (detail.map { " from \($0)" } ?? "")
            case .damaged where name == nil:
                "More files are damaged; your administrator has the list"
            case .damaged:
                (detail.map { "\($0) of " } ?? "")
                    + "\(item) is damaged on the server; if you have a copy, upload it again "
                    + "in the browser, or with `cairn put --force`"
            case .linkUpload: "Files were uploaded to \(item) through a link"
            }
        // A name mustn't begin a line of its own, or reverse the words after it.
        return String(
            String.UnicodeScalarView(
                text.unicodeScalars.map {
                    switch $0.value {
                    case ..<0x20, 0x7f...0x9f, 0x2028...0x202e, 0x2066...0x2069: " "
                    default: $0
                    }
                }))
    }

    private var securityText: String {
        switch event {
        case .passwordChanged: "Your password was changed"
        case .managerAppointed:
            "\(detail ?? "A user") was made a manager of the team \"\(name ?? "")\""
        case .passwordReset: "An administrator reset your password"
        case .twoFactorEnabled: "Two-factor authentication was turned on"
        case .twoFactorDisabled: "Two-factor authentication was turned off"
        case .passkeyAdded: "A passkey was added to your account"
        case .identityLinked: "Your account was linked to single sign-on"
        case .tokenCreated: "The access token \"\(name ?? "")\" was created"
        case .backupsOverdue: "Backups are overdue or failing; see the Administration page"
        case .emailChanged: "Your email address was changed, and is no longer \(name ?? "")"
        case .contained:
            "An administrator has secured your account, because it may have been taken over"
        case .groupJoined: "\(detail ?? ""), which is a member of the team \"\(name ?? "")\""
        case .sharesEnded: "Shares have ended"
        case .alert: "Security alert"
        case nil: "Your credentials were changed"
        }
    }
}
