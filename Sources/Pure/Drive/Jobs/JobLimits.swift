/// The limits of background jobs. Times are in nanoseconds.
package struct JobLimits: Sendable {
    /// The maximum number of jobs of one kind in a drive, not counting dead ones. Further files wait
    /// for the backfill, and other jobs fail with `tooManyJobs`.
    package var countMax: UInt64 = 100_000
    /// How long a lease lasts unless it is renewed.
    package var leaseTime = 300 * second
    /// The delay after a job's first failure.
    package var retryTime = 10 * second
    /// The number of failures after which a job is dead.
    package var attemptCountMax: UInt32 = 8
    /// The number of items that one step of a backfill examines, and of jobs that it adds.
    package var backfillItemCount = 256
    package var backfillJobCount: UInt64 = 16

    /// The maximum number of jobs that one command leases, retries or drops.
    static let batchCount = 64
    static let second: UInt64 = 1_000_000_000
    /// The longest delay or interval: ten years.
    static let delayMax = 3_650 * 86_400 * second

    package init() {}
}
