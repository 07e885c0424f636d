package import Jobs
package import Schema

/// Saves the texts that users are editing, and ends unused editing sessions.
package struct EditingJobs: JobHandler {
    package let kind = JobKind.edit
    private let files: Files

    package init(files: Files) { self.files = files }

    /// Sessions add their own jobs, so no drive needs the kind enabled.
    package func isEnabled(by settings: SettingsAnswer) -> Bool { false }

    package func run(_ job: Job) async throws -> JobResult {
        let id = ItemID(drive: job.drive, number: job.subject)
        do {
            if try await files.edits(of: id, after: nil, job.owner).isSaveDue {
                try await files.saveSession(of: id)
            }
        } catch let error as DriveError where [.noItem, .locked, .editsPaused].contains(error.code)
        {
            // The edits wait until the file is restored or unlocked.
        }
        return JobResult([.editing(EditingChange(item: id.number, step: .tidy(TidyEditing())))])
    }
}
