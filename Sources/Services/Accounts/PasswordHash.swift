internal import CArgon2
package import Schema

/// Hashes passwords with Argon2id, which makes guessing expensive.
package enum PasswordHash {
    package static let algorithm = "argon2id"
    private static let saltByteCount = 16
    private static let hashByteCount = 32
    /// The alphabet of generated passwords, without characters that look alike.
    static let letters = Array("abcdefghijkmnpqrstuvwxyz23456789")

    package struct Cost: Sendable {
        fileprivate let passCount: UInt32
        fileprivate let kibibyteCount: UInt32

        /// The minimum that OWASP recommends: 19 MiB, two passes, one thread. A hash takes about
        /// 20 ms.
        package static let recommended = Cost(passCount: 2, kibibyteCount: 19 << 10)
        /// A minimal hashing cost for simulations, which check thousands of passwords.
        package static let negligible = Cost(passCount: 1, kibibyteCount: 8)
    }

    package struct HashingFailed: Error, CustomStringConvertible {
        package let description: String
    }

    /// Hashes a password. With `isTemporary`, the user has to change it at the first login.
    package static func make(
        _ password: String, isTemporary: Bool = false, cost: Cost = .recommended,
        saltFrom random: RandomBytes = Secrets.draw
    ) throws -> PasswordVerifier {
        let salt = try random(saltByteCount)
        let (passCount, kibibyteCount) = (cost.passCount, cost.kibibyteCount)
        let count = argon2_encodedlen(
            passCount, kibibyteCount, 1, UInt32(saltByteCount), UInt32(hashByteCount), Argon2_id)
        var encoded = [CChar](repeating: 0, count: count)
        let code = unsafe salt.withUnsafeBytes { salt in
            unsafe Array(password.utf8).withUnsafeBytes { password in
                unsafe encoded.withUnsafeMutableBufferPointer { encoded in
                    unsafe argon2id_hash_encoded(
                        passCount, kibibyteCount, 1, password.baseAddress, password.count,
                        salt.baseAddress, salt.count, hashByteCount, encoded.baseAddress,
                        encoded.count)
                }
            }
        }
        guard code == ARGON2_OK.rawValue else {
            throw HashingFailed(
                description: unsafe String(cString: argon2_error_message(code)))
        }
        let text = encoded.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }
        return PasswordVerifier(
            algorithm: algorithm, verifier: text, isTemporary: isTemporary ? true : nil)
    }

    package static func matches(_ password: String, _ verifier: PasswordVerifier) -> Bool {
        guard verifier.algorithm == algorithm else { return false }
        let encoded = verifier.verifier.map { CChar(bitPattern: $0) } + [0]
        return unsafe Array(password.utf8).withUnsafeBytes { password in
            unsafe encoded.withUnsafeBufferPointer { encoded in
                unsafe argon2id_verify(
                    encoded.baseAddress, password.baseAddress, password.count)
                    == ARGON2_OK.rawValue
            }
        }
    }

    /// Generates a password that is easy to read out: groups of four characters, with 20 random
    /// bits each.
    package static func draw(groupCount: Int, from random: RandomBytes) throws -> String {
        let text = try random(4 * groupCount).map { letters[Int($0) % letters.count] }
        return stride(from: 0, to: text.count, by: 4).map { String(text[$0..<($0 + 4)]) }
            .joined(separator: "-")
    }
}
