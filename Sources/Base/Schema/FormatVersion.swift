/// The format versions from which all nodes know a feature's rows, commands and settings.
package enum FormatVersion {
    /// Background jobs, and the features that need them, such as search by content.
    package static let jobs: UInt32 = 5
    /// Team drives, and the other features for organisations, such as rewind and single sign-on.
    package static let teams: UInt32 = 6
    /// Storage tiers: erasure coding, compression and the cold store. Also sites and regions.
    package static let tiers: UInt32 = 7
}
