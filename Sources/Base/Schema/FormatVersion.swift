/// The version of everything that Cairn stores, and that its nodes send to each other.
package enum FormatVersion {
    /// The only version that this build reads and writes. Any change of a format raises it.
    package static let current: UInt32 = 26
}
