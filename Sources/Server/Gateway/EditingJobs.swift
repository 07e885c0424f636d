internal import Files
internal import Jobs
internal import Schema

/// Saves the texts that users are editing, and ends unused editing sessions.
struct EditingJobs: JobHandler {
    let kind = JobKind.edit
    let files: Files

    /// Sessions add their own jobs, so no drive needs the kind enabled.
    func isEnabled(by settings: SettingsAnswer) -> Bool { false }

    func run(_ job: Job) async throws -> JobResult {
        JobResult([try await files.runEditingJob(of: ItemID(drive: job.drive, number: job.subject))])
    }
}
