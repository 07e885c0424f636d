internal import Identity
internal import Jobs
internal import Schema

/// Takes the security alerts of drives to the control group.
struct AlertJobs: JobHandler {
    let authenticator: Authenticator

    var kind: JobKind { .alert }

    /// Files don't cause these jobs.
    func isEnabled(by settings: SettingsAnswer) -> Bool { false }

    func run(_ job: Job) async throws -> JobResult {
        let alert = try Alert(decoding: job.payload)
        do { try await authenticator.notifier.raise(alert) } catch {
            throw JobPaused("the control group hasn't stored an alert: \(error)")
        }
        return JobResult()
    }
}
