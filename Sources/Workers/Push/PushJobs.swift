internal import Control
package import Files
package import Identity
package import Jobs
internal import JSON
package import Schema
package import Telemetry
package import World

/// Sends a notification to the browsers that its owner has subscribed. The job's subject is the
/// notification's sequence.
package struct PushJobs: JobHandler {
    private struct Undelivered: Error, CustomStringConvertible {
        let description = "no push service has accepted the message"
    }

    package let kind = JobKind.push
    private let files: Files
    private let authenticator: Authenticator
    private let sender: PushSender

    /// A job gives up before it is dead, because an operator can't repair a user's endpoint.
    private static let retryCountMax = 3

    package init(_ files: Files, _ authenticator: Authenticator, clock: any Clock, logger: Logger) {
        self.files = files
        self.authenticator = authenticator
        sender = PushSender(authenticator, clock: clock, logger: logger)
    }

    package func isEnabled(by settings: SettingsAnswer) -> Bool {
        settings[.pushEnabled]
    }

    package func run(_ job: Job) async throws -> JobResult {
        let account = job.owner.account
        guard job.drive == account.drive, job.subject > 0 else { return JobResult() }
        let recipients = try await authenticator.push.pushRecipients(of: account)
        guard !recipients.isEmpty else { return JobResult() }
        let settings = try await authenticator.settings()
        let page = try await files.feed.notices(
            NoticesQuery(after: job.subject - 1, countMax: 1), job.owner)
        guard isEnabled(by: settings), let notice = page.notices.first,
            notice.sequence == job.subject, notice.sequence > page.seen
        else { return JobResult() }
        let content = object([
            ("title", .string(settings[.clusterTitle])),
            ("body", .string(await files.feed.sentence(for: notice.row))),
            ("tag", .string("\(notice.sequence)-\(notice.row.time)")),
            ("time", number(notice.row.time / 1_000_000)),
        ])
        let url = settings[.clusterURL]
        let message = PushSender.Message(
            bytes: Array(content.text.utf8),
            contact: url.hasPrefix("https://") ? url : "mailto:cairn@example.org",
            allowsPrivate: settings[.pushAllowsPrivate])
        let needsRetry = try await sender.send(message, to: recipients, of: account)
        if needsRetry, job.attemptCount < Self.retryCountMax { throw Undelivered() }
        return JobResult()
    }
}
