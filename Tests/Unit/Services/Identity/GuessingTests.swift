import Testing
import World

@testable import Identity

@Suite struct GuessingTests {
    @Test func `an IPv6 address counts as its network`() {
        for (address, expected) in [
            ("192.0.2.1", "192.0.2.1"), ("::ffff:192.0.2.1", "192.0.2.1"), ("::1", "0:0:0:0::/64"),
            ("2001:DB8:0:7:1:2:3:4", "2001:db8:0:7::/64"),
            ("2001:db8::7:1:2:3:4", "2001:db8:0:7::/64"),
            ("fe80::1%eth0", "fe80:0:0:0::/64"), ("2001:db8::", "2001:db8:0:0::/64"),
            ("x:y", "x:y"),
        ] {
            #expect(network(of: address) == expected)
        }
    }

    @Test func `a flood of new keys doesn't refill an empty bucket`() {
        var buckets = TokenBuckets<Int>(countMax: 10)
        func take(_ key: Int) -> Bool {
            buckets.take(key, size: 3, interval: .seconds(1), at: Instant(nanoseconds: 0))
        }
        #expect((0..<4).map { _ in take(0) } == [true, true, true, false])
        #expect((1...100).allSatisfy(take))
        #expect(!take(0))
    }

    @Test(arguments: [
        "1234567890", "0987654321", "qwertyuiop", "aaaaaaaaaaaa", "abababababab", "P@ssw0rd123!",
        "Summer2026!", "annabelle1987", "passwordpassword", "1qaz2wsx3edc", "iloveyou123",
    ])
    func `an easy password is refused`(password: String) {
        let error = #expect(throws: ServiceError.self) {
            try PasswordRules.check(password, lengthMin: 10, name: "Annabelle")
        }
        #expect(error?.code == "password_too_common")
    }

    @Test(arguments: ["correct horse anna", "a long password", "k7#fq2m9zp", "山の上の石を積む旅人たち"])
    func `an ordinary password is accepted`(password: String) throws {
        try PasswordRules.check(password, lengthMin: 10, name: "anna")
    }
}
