import Coding
import Testing
import Vault

/// The known answers were made with pycryptomator 1.15.
@Suite struct VaultTests {
    private static let masterkey = """
        {"version": 999, "scryptSalt": "OpMfrU/9exo=", "scryptCostParam": 32768, "scryptBlockSize": 8,
        "primaryMasterKey": "fcTsFzM3sKqVqnnl6VF3xgYORKMi9irYXAL2FPG9EhPRa+b9UbCuCQ==",
        "hmacMasterKey": "4nJofVGwp7CVQvUh2nIf0MU6KnVpR7dyDiCVfJOJHaUn/r1/ut5VWw==",
        "versionMac": "MfzyV1P8blk03z5n6yi/r8cPPZxxt6zt0ClstYy28v4="}
        """
    private static let token =
        "eyJraWQiOiAibWFzdGVya2V5ZmlsZTptYXN0ZXJrZXkuY3J5cHRvbWF0b3IiLCAiYWxnIjogIkhTMjU2IiwgInR5cC"
        + "I6ICJKV1QifQ==.eyJqdGkiOiAiNjEzZjI0NWYtNTc0ZS00NTYxLWI4YmQtZTZjMjUxMzM1YWI1IiwgImZvcm1hdC"
        + "I6IDgsICJjaXBoZXJDb21ibyI6ICJTSVZfR0NNIiwgInNob3J0ZW5pbmdUaHJlc2hvbGQiOiAyMjB9.qZDTl-3q4o"
        + "Yh-Y2Q99zS6at25EdO5mW-9C7TgiUtZts="
    private let folder = Array("5d1b7a52-0c3e-4f6a-9b21-7e8d4c0a9f13".utf8)
    private let key: VaultKey
    private let names: VaultNames

    init() throws {
        let text =
            "ZyqNvHrJ6lPRwpR6acreEY4a8w7Y/iiODYcyjKTBaAbGn2kzrnF72ONdzvpAZul+6EwYD2tIXJT865rOrYE1kw"
        key = try VaultKey(bytes: Base64.decode(text) ?? [])
        names = VaultNames(key, try VaultConfiguration(Array(Self.token.utf8), key: key))
    }

    // MARK: Keys

    @Test func `only the passphrase opens a masterkey file`() throws {
        let file = Array(Self.masterkey.utf8)
        #expect(
            try MasterkeyFile.key(in: file, passphrase: "correct horse battery").bytes == key.bytes)
        #expect(throws: VaultError.wrongPassphrase) {
            try MasterkeyFile.key(in: file, passphrase: "correct horse batter")
        }
    }

    @Test func `a passphrase opens the vault however its accents are composed`() throws {
        let file = try MasterkeyFile.content(of: key, passphrase: "caf\u{e9} au lait")
        #expect(
            try MasterkeyFile.key(in: file, passphrase: "cafe\u{301} au lait").bytes == key.bytes)
    }

    @Test(arguments: [
        (1 << 21, 8), (1 << 62, 8), (32_768, 1 << 60), (0, 8), (-2, 8), (3, 8), (2, 0),
    ])
    func `excessive or invalid scrypt parameters are refused`(cost: Int, blockSize: Int) {
        let parameters = "\(cost), \"scryptBlockSize\": \(blockSize)"
        let file = Self.masterkey.replacing("32768, \"scryptBlockSize\": 8", with: parameters)
        let error = #expect(throws: VaultError.self) {
            try MasterkeyFile.key(in: Array(file.utf8), passphrase: "correct horse battery")
        }
        #expect(error?.description.contains("scrypt parameters") == true)
    }

    @Test func `a configuration is accepted only with its key`() throws {
        let configuration = try VaultConfiguration()
        let file = configuration.content(signedWith: key)
        #expect(try VaultConfiguration(file, key: key) == configuration)
        #expect(throws: VaultError.self) { try VaultConfiguration(file, key: .random()) }
        let unsigned = try #require(file.lastIndex(of: UInt8(ascii: ".")))
        #expect(throws: VaultError.self) {
            try VaultConfiguration(Array(file[...unsigned]), key: key)
        }
    }

    @Test(arguments: [
        ("HS256", "none"), ("SIV_GCM", "SIV_CTRMAC"), (": 8,", ": 7,"),
        ("masterkeyfile:", "hub+https://example.org/"),
    ])
    func `other formats are refused`(old: String, new: String) throws {
        let parts = Self.token.split(separator: ".").prefix(2).map { part in
            let bytes = Base64URL.decode(part.prefix { $0 != "=" }) ?? []
            let text = String(decoding: bytes, as: UTF8.self).replacing(old, with: new)
            return Base64URL.encode(Array(text.utf8)) + "."
        }
        let error = #expect(throws: VaultError.self) {
            try VaultConfiguration.checkFormat(of: Array(parts.joined().utf8))
        }
        #expect(error?.description.contains("is supported") == true)
    }

    // MARK: Names

    @Test func `folders and names are stored where Cryptomator expects them`() throws {
        #expect(names.path(ofDirectory: []) == ["d", "K6", "NDZZQVHRBYWWPAWNQLFYUIFCH2HUHA"])
        #expect(names.path(ofDirectory: folder) == ["d", "IN", "JX7J4TESHKEPXZINFL7CANFCUFXL37"])
        #expect(
            try names.entry(for: "a", inDirectory: folder).name == "jcx4fQIz-1Uhd6qrwhZhslQ=.c9r")
        let stored = "7So981_0aNDXwrup_nG1qh-LAClQ2B9jdg==.c9r"
        #expect(try names.entry(for: "cafe\u{301}.txt", inDirectory: []).name == stored)
        #expect(try names.name(ofEntry: stored, longName: nil, inDirectory: []) == "caf\u{e9}.txt")
    }

    @Test func `a name is shortened beyond 220 characters, and bound to its long form`() throws {
        let (fitting, long) = (
            String(repeating: "x", count: 146), String(repeating: "x", count: 147)
        )
        #expect(try names.entry(for: fitting, inDirectory: []).name.count == 220)
        let entry = try names.entry(for: long, inDirectory: [])
        #expect(entry.name == "WB9C_RaArcBJvW2W8GtccS-voPA=.c9s")
        #expect(
            try names.name(ofEntry: entry.name, longName: entry.longName, inDirectory: []) == long)
        let other = try names.entry(for: long + "y", inDirectory: [])
        #expect(throws: VaultNames.UnreadableName.self) {
            try names.name(ofEntry: entry.name, longName: other.longName, inDirectory: [])
        }
    }

    @Test(arguments: [
        "jcx4fQIz-1Uhd6qrwhZhslQ= (1).c9r", "jcx4fQIz-1Uhd6qrwhZhslQ.c9r", ".c9r", "notes.txt", "",
        "7So981_0aNDXwrup_nG1qh-LAClQ2B9jdg==.c9r",
    ])
    func `conflicted copies, plain names and names from other folders are refused`(stored: String) {
        #expect(throws: VaultNames.UnreadableName.self) {
            try names.name(ofEntry: stored, longName: nil, inDirectory: folder)
        }
    }

    /// These are `..`, `a/b`, a name that isn't normalised, and one that isn't UTF-8.
    @Test(arguments: [
        "aVOUnkE9tj3D1hCU1oXLH02d", "BV2VpPj1LE9ntnYKpZScMMA0Fg==", "OUc7j2YheLDqobcwPRc7iI1SLQ==",
        "zb3Gc0XO7iWvND0lnHT-pkA=",
    ])
    func `an authentic name that is no file name is refused`(stored: String) {
        #expect(throws: VaultError.self) {
            try names.name(ofEntry: stored + ".c9r", longName: nil, inDirectory: folder)
        }
    }

    // MARK: Content

    private func decrypt(_ file: [UInt8]) throws -> [UInt8] {
        try FileCipher(header: Array(file.prefix(68)), key: key).decrypt(file.dropFirst(68))
    }

    @Test func `a file of another program decrypts`() throws {
        let text =
            "fyzUyg0+Ixwpmmqsh6Jqen355XvPkno5QjnrINmK+oufUBAVKDzSbEAKVPvoCRVLHkdlmYYlNb9E8vUSw4rtP7H6"
            + "MOWoGylDgOInA3hgvg2v+ThgCKGsB6XAXM0n9Wki8yI1qLLQ8ltczHXj4JM="
        #expect(try decrypt(Base64.decode(text) ?? []) == Array("attack at dawn".utf8))
    }

    @Test(arguments: [0, 1, 32_767, 32_768, 32_769, 65_536])
    func `every range of the ciphertext is a part of the whole`(byteCount: Int) throws {
        let plain = (0..<byteCount).map { UInt8($0 % 251) }
        let cipher = try FileCipher(key: key)
        let whole = try cipher.header + cipher.encrypt(plain)
        #expect(try decrypt(whole) == plain)
        #expect(FileCipher.ciphertextByteCount(ofPlaintext: byteCount) == whole.count)
        #expect(try FileCipher.plaintextByteCount(ofCiphertext: whole.count) == byteCount)
        let edges = [0, 67, 68, 69, 32_863, 32_864, 32_865, whole.count].filter {
            $0 <= whole.count
        }
        for start in edges {
            for end in edges where start <= end {
                let part = try cipher.ciphertext(in: start..<end, ofPlaintext: byteCount) {
                    Array(plain[$0])
                }
                #expect(part == Array(whole[start..<end]), "\(start)..<\(end)")
            }
        }
    }

    @Test func `a chunk that changes between two reads gets another nonce`() throws {
        let cipher = try FileCipher(key: key)
        let nonces = try [
            cipher.encrypt([1]), cipher.encrypt([2]), cipher.encrypt([1], firstChunk: 1),
            FileCipher(key: key).encrypt([1]),
        ].map { $0.prefix(12) }
        #expect(Set(nonces).count == 4)
    }

    @Test func `damaged, cut, swapped and foreign chunks don't decrypt`() throws {
        let plain = [UInt8](repeating: 7, count: 2 * FileCipher.chunkByteCount)
        let cipher = try FileCipher(key: key)
        let whole = try cipher.header + cipher.encrypt(plain)
        let middle = FileCipher.offset(ofChunk: 1)
        var files = [
            Array(whole.dropLast()), Array(whole.prefix(middle + 27)), Array(whole.prefix(67)),
            cipher.header + Array(whole[middle...]) + Array(whole[68..<middle]),
            try cipher.header + FileCipher(key: key).encrypt(plain),
        ]
        for position in [0, 20, 67, 68, 1_000, whole.count - 1] {
            files.append(whole)
            files[files.count - 1][position] ^= 1
        }
        for file in files { #expect(throws: VaultError.self) { try decrypt(file) } }
    }

    @Test(arguments: [Int.min, 0, 67, 69, 95, 32_865])
    func `a size that no file can have is refused`(byteCount: Int) {
        #expect(throws: VaultError.self) {
            try FileCipher.plaintextByteCount(ofCiphertext: byteCount)
        }
    }
}
