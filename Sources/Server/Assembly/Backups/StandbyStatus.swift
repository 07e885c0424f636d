/// The file `standby.json`: what a standby has done so far. It marks the folder as a standby's, and
/// other processes read it without the folder's lock or key. Times are in nanoseconds since 1970.
package struct StandbyStatus: Equatable, Sendable {
    /// The point in time of the backup that a promotion would restore.
    package var cut: UInt64?
    /// When the archive was last read successfully.
    package var checked: UInt64?
    /// Why the last round failed.
    package var error: String?
    /// The number of chunks that the current round has yet to copy.
    package var pendingCount = 0
    /// The number of needed chunks that neither the standby nor the archive has intact.
    package var missingCount = 0
    /// The number of chunks that scrubs have found damaged on the standby's disk, and dropped.
    package var damagedCount = 0
    package var tested: UInt64?
    package var testError: String?
    /// The last chunk that the running scrub has read, in hex. Empty at the start of a scrub.
    package var scrubbed: String?

    package init() {}
}
