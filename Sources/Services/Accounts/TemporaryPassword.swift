/// A password that an administrator gives to a user, who replaces it at the first login.
///
/// Its first four characters encode the hour of its expiry. The stored hash covers them too, so the
/// expiry can't be changed, and the cluster stores no more than for any other password.
package enum TemporaryPassword {
    private static let hoursGood: UInt64 = 7 * 24
    private static let hour: UInt64 = 3_600 * 1_000_000_000
    private static let bitCount = 5
    /// It allows for the clock of the administrator's computer, which may draw the password.
    package static let lifetimeMax = Duration.seconds((hoursGood + 24) * 3_600)

    /// Generates a password. `time` is the cluster time, in nanoseconds since 1970.
    package static func draw(at time: UInt64, from random: RandomBytes = Secrets.draw) throws
        -> String
    {
        try start(at: time, hours: hoursGood) + PasswordHash.draw(groupCount: 4, from: random)
    }

    /// The beginning of a password that lasts for these hours after the current one.
    package static func start(at time: UInt64, hours: UInt64) -> String {
        let end = time / hour + 1 + hours
        let digits = (0..<4).map { PasswordHash.letters[Int(end >> (bitCount * (3 - $0)) & 31)] }
        return String(digits) + "-"
    }

    /// Returns a temporary password's expiry in nanoseconds since 1970, or 0 for any other text.
    package static func end(of password: String) -> UInt64 {
        let digits = password.prefix(4).compactMap { PasswordHash.letters.firstIndex(of: $0) }
        guard digits.count == 4 else { return 0 }
        return digits.reduce(0) { $0 << bitCount | UInt64($1) } * hour
    }
}
