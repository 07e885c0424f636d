/// The limits of editing a text together. Times are in nanoseconds.
package struct EditingLimits: Sendable {
    /// The most code points in a text. In UTF-8 they always fit into one chunk.
    package static let lengthMax = 1 << 20
    /// The limits for the inserted bytes and the steps of a single edit.
    package static let insertedByteCountMax = 64 << 10
    package static let stepCountMax = 4_096

    package var editorCountMax = 50
    /// The number of edits that a session keeps, and the most quota that they cost.
    package var editCountMax: UInt64 = 10_000
    package var byteCountMax: UInt64 = 4 << 20
    /// A save is due this long after the last edit, or `unsavedTimeMax` after the first unsaved one.
    package var quietTime = 5 * JobLimits.second
    package var unsavedTimeMax = 60 * JobLimits.second
    /// Saves replace each other for this long. Then the last one stays in the history.
    package var replacementTime = 600 * JobLimits.second
    /// A drive retains replaced saves up to this size, or up to a quarter of its quota.
    package var replacedByteCountMax: UInt64 = 1 << 30
    /// A silent client counts as present for this long.
    package var presenceTime = 90 * JobLimits.second
    /// An unused session lasts this long, so that clients that were offline can resume.
    package var idleTime = 86_400 * JobLimits.second

    /// A page of edits ends once it has this many bytes.
    static let pageByteCount = 64 << 10

    package init() {}
}
