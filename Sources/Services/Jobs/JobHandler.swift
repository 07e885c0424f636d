package import Identity
package import Schema

/// Does the work of one kind of job.
package protocol JobHandler: Sendable {
    var kind: JobKind { get }

    /// How many such jobs a node can run at the same time, if that is less than the worker allows.
    var concurrencyMax: Int { get }

    /// Whether files get jobs of this kind. The answer must be the same on all nodes.
    func isEnabled(by settings: SettingsAnswer) -> Bool

    /// Identifies how results are computed. When it changes, files get such jobs again.
    func generation(by settings: SettingsAnswer) -> UInt64?

    /// Why this node can't run such jobs now, and what an operator should do. The jobs wait.
    func obstacle() async -> String?

    /// Computes a job's result. It may be called more than once for a job, and it must not block.
    /// An error counts as a failed attempt, unless it is a `JobPaused`. Bad input is no error: it
    /// gets a result that says so.
    func run(_ job: Job) async throws -> JobResult
}

extension JobHandler {
    package var concurrencyMax: Int { .max }
    package func isEnabled(by settings: SettingsAnswer) -> Bool { true }
    package func generation(by settings: SettingsAnswer) -> UInt64? { nil }
    package func obstacle() async -> String? { nil }
}

/// A job that this node has leased.
package struct Job: Sendable {
    package let kind: JobKind
    package let drive: DriveID
    /// The drive's owner, as whom the job reads files.
    package let owner: Caller
    /// The number of the file, or the subject that the job was put with.
    package let subject: UInt64
    /// The file's version. Nil if the job belongs to no file.
    package let version: UInt64?
    package let payload: [UInt8]
    /// The number of attempts that have failed.
    package let attemptCount: Int
    /// When the job was created, in nanoseconds since 1970.
    package let created: UInt64
    let lease: JobLease

    package init(_ kind: JobKind, _ info: JobInfo, in drive: UInt64, of owner: UInt64) {
        self.kind = kind
        self.drive = DriveID(rawValue: drive)
        var caller = Caller(
            account: AccountID(rawValue: owner), name: "", drive: self.drive, quota: 0)
        caller.isBackground = true
        caller.actor.ignoresScan = true
        self.owner = caller
        subject = info.subject
        version = info.row.version
        payload = info.row.payload ?? []
        attemptCount = Int(info.row.attemptCount)
        created = info.row.created
        lease = JobLease(kind: kind, subject: subject, number: info.row.lease ?? 0)
    }
}

/// The operations that store a job's result. They are applied once, as the drive's owner.
package struct JobResult: Sendable {
    let actions: [DriveOperationAction]
    let checked: UInt64?

    /// `checked` is the time at which the chunks that the operations list were found to be stored.
    package init(_ actions: [DriveOperationAction] = [], checked: UInt64? = nil) {
        self.actions = actions
        self.checked = checked
    }
}

/// Returns a job to its queue without counting an attempt, because something else has to be fixed
/// first.
package struct JobPaused: Error {
    let reason: String
    let pausesKind: Bool

    /// With `pausesKind`, this node leases no such jobs for a while. Otherwise only this job waits.
    package init(_ reason: String, pausesKind: Bool = true) {
        self.reason = reason
        self.pausesKind = pausesKind
    }
}

/// Returns a job to its queue without counting an attempt, because its time hasn't come yet.
package struct JobPostponed: Error {
    let nanoseconds: UInt64

    package init(by nanoseconds: UInt64) { self.nanoseconds = nanoseconds }
}
