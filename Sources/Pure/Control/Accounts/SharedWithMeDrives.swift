/// The drives that list shared items. An account's own drive does so, beside its files. Each group
/// and each domain has a drive only for that list; it is never created.
///
/// The number of such a drive follows from its account, group or domain, so no table of them has to
/// agree with the shards. Drives with several owners have random numbers.
package enum SharedWithMeDrives {
    /// An odd multiplier, so that no two numbers collide. It also gives neighbouring numbers
    /// different upper bits, and so different slots.
    private static let spread: UInt64 = 0x9E37_79B9_7F4A_7C15

    package static func drive(ofAccount number: UInt64) -> UInt64 { number &* spread }

    /// The account whose own drive this would be.
    package static func account(ofDrive drive: UInt64) -> UInt64 {
        // Newton's method for the inverse: each step doubles how many of its bits are right.
        var inverse = spread
        for _ in 0..<5 { inverse = inverse &* (2 &- spread &* inverse) }
        return drive &* inverse
    }

    package static func drive(ofGroup number: UInt64) -> UInt64 {
        (number | 1 << 62) &* spread
    }

    package static func drive(ofDomain name: String) -> UInt64 {
        (name.utf8.reduce(0) { ($0 ^ UInt64($1)) &* spread } | 1 << 63) &* spread
    }
}
