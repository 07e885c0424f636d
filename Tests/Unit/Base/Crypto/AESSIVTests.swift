import Crypto
import Testing

@Suite struct AESSIVTests {
    /// RFC 5297 has no vectors for AES-256. These come from Python's `cryptography`.
    @Test(
        arguments: [
            ("name", [], "f4d9c5838ebdda07e6818f591c075cbd3e1c887e"),
            ("name", [""], "ea66fbdb33249b03240cd91158ba52a1df3922c4"),
            (
                "a longer name than one block", ["one", "two"],
                "aab4c4280554a7c0bd870d1d0b0e2bdd52262437a864c6db1864911e4d8d25747f01fd92f1042317b5a9718a"
            ),
            ("", [], "d4fc53b9c44c2aeea87bfb8c983b136c"),
            ("", [""], "6ff5b8ef53fc365606cd3ea047374885"),
            ("", ["one", "two"], "f98400ed02c798641fedbdf5c8abc49a"),
        ] as [(String, [String], String)])
    func `it agrees with another implementation, and refuses any change`(
        plaintext: String, items: [String], expected: String
    ) throws {
        let cipher = try AESSIV(key: secret(Array(0..<64)))
        let data = items.map { bytes($0) }
        let sealed = cipher.seal(bytes(plaintext), associatedData: data)
        #expect(hex(sealed) == expected)
        #expect(try cipher.open(sealed, associatedData: data) == bytes(plaintext))
        #expect(throws: CryptoError.notAuthentic) {
            try cipher.open(sealed, associatedData: data + [[]])
        }
        for index in sealed.indices {
            var changed = sealed
            changed[index] ^= 1
            for wrong in [changed, Array(sealed[..<index])] {
                #expect(throws: CryptoError.notAuthentic) {
                    try cipher.open(wrong, associatedData: data)
                }
            }
        }
    }
}
