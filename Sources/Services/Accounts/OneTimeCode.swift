internal import Crypto

/// The one-time codes of authenticator apps (TOTP, RFC 6238): six digits that change every 30
/// seconds.
package enum OneTimeCode {
    package static let secretByteCount = 20
    private static let letters = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567")

    /// Returns the time step that a code is valid for. The step at `seconds` since 1970 and its two
    /// neighbours are accepted, since clocks differ.
    package static func step(of code: String, secret: [UInt8], at seconds: UInt64) -> UInt64? {
        let now = seconds / 30
        return [now, now &- 1, now + 1].first { self.code(at: $0, secret: secret) == code }
    }

    package static func code(at step: UInt64, secret: [UInt8]) -> String {
        let bytes = (0..<8).map { UInt8(truncatingIfNeeded: step >> (56 - 8 * UInt64($0))) }
        let hash = hmacSHA1(bytes, key: secret)
        let start = Int(hash[19] & 15)
        let number = hash[start..<start + 4].reduce(0 as UInt32) { $0 << 8 | UInt32($1) }
        let digits = String((number & 0x7fff_ffff) % 1_000_000)
        return String(repeating: "0", count: 6 - digits.count) + digits
    }

    /// Encodes a secret in base 32, the form that users type into an authenticator app.
    package static func text(of secret: [UInt8]) -> String {
        var text = ""
        var (bits, bitCount) = (0, 0)
        for byte in secret {
            bits = (bits << 8 | Int(byte)) & 0xffff
            bitCount += 8
            while bitCount >= 5 {
                bitCount -= 5
                text.append(letters[bits >> bitCount & 31])
            }
        }
        return text
    }

    /// Decodes a secret from base 32. Returns nil if the text isn't a valid secret.
    package static func secret(_ text: String) -> [UInt8]? {
        var secret: [UInt8] = []
        var (bits, bitCount) = (0, 0)
        for letter in text.uppercased() where letter != " " {
            guard let value = letters.firstIndex(of: letter) else { return nil }
            bits = (bits << 5 | value) & 0xffff
            bitCount += 5
            if bitCount >= 8 {
                bitCount -= 8
                secret.append(UInt8(truncatingIfNeeded: bits >> bitCount))
            }
        }
        return secret.count == secretByteCount ? secret : nil
    }
}
