internal import Control
internal import Crypto
internal import Drive
package import Files
internal import Identity
package import Jobs
internal import Outbound
internal import Platform
package import Schema
package import Telemetry
internal import World

/// Sends digests, security notifications and login links. `Drive` decides which jobs there are.
///
/// A temporary refusal is a failed attempt. After a permanent one, the mail is logged and dropped.
/// A server that accepts no mail at all pauses the kind, so nothing is lost.
package struct MailJobs: JobHandler {
    private typealias Letter = Mailer.Letter

    package let kind = JobKind.mail
    private let mailer: Mailer
    private let files: Files
    private let logger: Logger
    private let alerts = AlertBudget()

    private static let listedCountMax = 50

    package init(_ mailer: Mailer, _ files: Files, logger: Logger) {
        self.mailer = mailer
        self.files = files
        self.logger = logger
    }

    package func isEnabled(by settings: SettingsAnswer) -> Bool { settings.sendsMail }

    package func run(_ job: Job) async throws -> JobResult {
        let settings = try await mailer.authenticator.settings()
        guard settings.sendsMail else { return JobResult() }
        guard let recipient = try await recipient(of: job) else {
            // An address that is added later mustn't get the old notifications.
            return job.subject == MailSubject.digest ? Self.finish(upTo: .max) : JobResult()
        }
        let configuration: Mailer.Configuration
        do {
            configuration = try await mailer.configuration(settings)
        } catch let error as Mailer.Misconfigured {
            throw JobPaused(error.description)
        }
        let letter: Letter?
        var result = JobResult()
        switch job.subject {
        case MailSubject.digest:
            let digest = try await dueDigest(of: job, settings)
            letter = await self.letter(for: digest, job, configuration)
            result = Self.finish(upTo: digest.last, isSent: letter != nil)
        case MailSubject.loginLink:
            letter = try await loginLetter(job, recipient.name, configuration)
        case MailSubject.confirmation:
            letter = try await confirmationLetter(job, recipient.name, configuration)
        default:
            try await alerts.spend(for: job.owner.account, at: SystemClock.shared.now()) {
                guard let alert = try await securityLetter(job, recipient.name, configuration)
                else { return }
                try await send(alert, to: recipient.address, job, configuration)
            }
            return result
        }
        if let letter { try await send(letter, to: recipient.address, job, configuration) }
        return result
    }

    private static func finish(upTo last: UInt64, isSent: Bool = false) -> JobResult {
        let finish = FinishDigest(last: last, isSent: isSent)
        return JobResult([.changeNotices(ChangeNotices(step: .finishDigest(finish)))])
    }

    /// Nil if the drive isn't that of an active account with a usable address.
    private func recipient(of job: Job) async throws -> (name: String, address: MailAddress)? {
        let query = AccountQuery(account: job.owner.account.rawValue)
        guard
            case .account(let found) = try await mailer.authenticator.directory.ask(.account(query)),
            found.drive == job.drive.rawValue, found.account.row.status == .active,
            let email = try await otherAddress(for: job) ?? found.account.row.email
        else { return nil }
        guard let address = MailAddress(email) else {
            warn(job, "the account's email address has characters that need quoting")
            return nil
        }
        return (found.account.row.name, address)
    }

    /// A change of the address is reported to the old one, since the new one may be an intruder's.
    private func otherAddress(for job: Job) async throws -> String? {
        if job.subject == MailSubject.confirmation {
            return try await mailer.authenticator.notifier.confirmation(in: job.payload)?.address
        }
        return try await notice(of: job).flatMap { $0.event == .emailChanged ? $0.name : nil }
    }

    private func notice(of job: Job) async throws -> NoticeRow? {
        guard job.subject != MailSubject.digest, job.subject < MailSubject.loginLink else {
            return nil
        }
        let query = NoticesQuery(after: job.subject - 1, countMax: 1)
        return try await files.feed.notices(query, job.owner).notices.first {
            $0.sequence == job.subject
        }?.row
    }

    private func send(
        _ letter: Letter, to address: MailAddress, _ job: Job, _ configuration: Mailer.Configuration
    ) async throws {
        do throws(SMTPError) {
            _ = try await mailer.send(letter, to: address, configuration)
        } catch {
            try Task.checkCancellation()
            switch error.kind {
            case .unavailable:
                throw JobPaused(
                    "\(configuration.server) accepts no mail (\(error)); check it with `cairn "
                        + "admin mail test ADDRESS`")
            case .temporary: throw error
            case .permanent: warn(job, error.description)
            }
        }
    }

    private func warn(_ job: Job, _ reason: String) {
        logger.warning(
            "mail was not sent",
            ["account": .text("\(job.owner.account)"), "reason": .text(reason)]
        )
    }

    // MARK: Letters

    private func dueDigest(of job: Job, _ settings: SettingsAnswer) async throws -> NoticeDigest {
        let marks = try await files.feed.notices(NoticesQuery(after: .max, countMax: 1), job.owner)
        let query = NoticesQuery(after: max(marks.seen, marks.mailed ?? 0), countMax: 1_000)
        let digest = NoticeDigest(
            try await files.feed.notices(query, job.owner),
            delay: UInt64(settings[.mailDelay].nanoseconds),
            interval: UInt64(settings[.mailInterval].nanoseconds))
        let now = await mailer.authenticator.clusterTime().stored
        guard digest.due <= now else { throw JobPostponed(by: digest.due - now) }
        return digest
    }

    private func letter(for digest: NoticeDigest, _ job: Job, _ configuration: Mailer.Configuration)
        async -> Letter?
    {
        var sentences: [String] = []
        for notice in digest.notices.prefix(Self.listedCountMax) {
            sentences.append(await files.feed.sentence(for: notice))
        }
        guard let first = sentences.first else { return nil }
        let count = digest.notices.count
        if count > sentences.count { sentences.append("and \(count - sentences.count) more") }
        return Letter(
            subject: count == 1 ? first : "\(count) new notifications in \(configuration.title)",
            text: """
                \(sentences.map { "- \($0)" }.joined(separator: "\n"))

                Open your notifications: \(configuration.page)/drive/notifications
                Choose which are sent by email: \(configuration.page)/drive/settings

                """,
            id: Self.id(of: job))
    }

    private func securityLetter(_ job: Job, _ name: String, _ configuration: Mailer.Configuration)
        async throws -> Letter?
    {
        guard let notice = try await notice(of: job) else { return nil }
        if let alert = notice.alert {
            return Letter(
                subject: "Security alert in \(configuration.title)",
                text: """
                    \(await mailer.authenticator.notifier.describe(alert).text).

                    Time: \(WallTime(stored: alert.time).httpText)

                    If this is unexpected, an administrator should look into it.
                    Open your notifications: \(configuration.page)/drive/notifications

                    """,
                id: Self.id(of: job))
        }
        return Letter(
            subject: "Security alert for your \(configuration.title) account",
            text: """
                \(await files.feed.sentence(for: notice)).

                Account: \(name)
                Time: \(WallTime(stored: notice.time).httpText)

                If you didn't expect this, tell your administrator, and check your password,
                sessions and access tokens: \(configuration.page)/drive/settings

                """,
            id: Self.id(of: job))
    }

    private func loginLetter(_ job: Job, _ name: String, _ configuration: Mailer.Configuration)
        async throws -> Letter?
    {
        guard
            let invitation = try await mailer.authenticator.notifier.invitation(
                in: job.payload, for: job.owner.account),
            await invitation.expires > mailer.authenticator.clusterTime()
        else { return nil }
        let reason =
            invitation.isReset
            ? "A new password was requested for your account \"\(name)\". If that wasn't you, ignore\n"
                + "this mail: your password stays as it is. A new password also removes your passkeys,\n"
                + "and you'll have to connect your apps again."
            : "An administrator has created a login link for your account \"\(name)\"."
        return Letter(
            subject: "Set your password for \(configuration.title)",
            text: """
                \(reason)
                Open this link to choose your password:

                \(invitation.link(at: configuration.page))

                The link works once, until \(invitation.expires.httpText).

                """,
            id: Self.id(of: job))
    }

    private func confirmationLetter(
        _ job: Job, _ name: String, _ configuration: Mailer.Configuration
    ) async throws -> Letter? {
        try await mailer.authenticator.notifier.confirmation(in: job.payload).map {
            Letter(
                subject: "Confirm your address for \(configuration.title)",
                text: """
                    The account "\(name)" wants to use this address. If it is yours, open this link
                    within an hour. Otherwise ignore this mail.

                    \(configuration.page)/drive/settings#confirm=\($0.code)

                    """,
                id: Self.id(of: job))
        }
    }

    /// An id that is the same in each attempt.
    private static func id(of job: Job) -> [UInt8] {
        let input = Array("\(job.drive.rawValue) \(job.subject) \(job.created)".utf8)
        let digest = unsafe SHA256.digest(of: input.span.bytes)
        return (0..<18).map { digest.bytes[$0] }
    }
}
