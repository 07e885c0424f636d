/// The drives that list shared items. An account's own drive does so, beside its files. Each group
/// and each domain has a drive only for that list; it is never created.
///
/// The number of such a drive follows from its account, group or domain, so no table of them has to
/// agree with the shards. Drives with several owners have random numbers.
package enum SharedWithMeDrives {
    /// The odd multiplier that turns an account number into a drive number, so no two collide. It
    /// also gives neighbouring numbers different upper bits, which spreads their drives over the
    /// slots.
    private static let spread: UInt64 = 0x9E37_79B9_7F4A_7C15

    package static func drive(ofAccount number: UInt64) -> UInt64 { number &* spread }

    /// Maps a personal drive's number back to its account's number.
    package static func account(ofDrive drive: UInt64) -> UInt64 {
        // Compute the multiplier's inverse modulo 2^64 by Newton's method. Each step doubles the
        // number of correct bits.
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
