/// The limits of rewinds, and of the alert that offers one. Times are in nanoseconds.
package struct RewindLimits: Sendable {
    /// The number of changes that a feed keeps for rewinds. Going back further fails with
    /// `rewindTooFar`.
    package var changeCountMax: UInt64 = 10_000_000
    /// The number of rewinds that a drive keeps. If all of them are running, another one fails with
    /// `tooManyRewinds`.
    package var countMax = 4
    /// The time for which a rewind's plan and result are kept.
    package var keptTime = 86_400 * JobLimits.second
    /// The number of changes or items that one sweep examines.
    package var batchCount = 1_000

    /// An account causes an alert by changing this many existing items within `alertTime`.
    package var alertCount: UInt64 = 500
    package var alertTime = 600 * JobLimits.second
    /// A pause of this length separates two runs of changes.
    package var quietTime = 10 * JobLimits.second
}
