internal import COpenSSL
internal import Coding
internal import Crypto
internal import JSON
internal import Names

/// `masterkey.cryptomator`, which holds a vault's keys, wrapped under its passphrase.
package enum MasterkeyFile {
    package static let name = "masterkey.cryptomator"

    /// Format 8 states its version in `vault.cryptomator`, and has this placeholder here.
    private static let version = 999
    /// Cryptomator's parameters, which need 32 MiB. Phones can't afford much more.
    private static let (cost, blockSize) = (32_768, 8)
    /// The server chooses the parameters of a file, so they are bounded. This bounds the time too.
    private static let memoryByteCountMax = 1 << 30

    package static func content(of key: VaultKey, passphrase: String) throws -> [UInt8] {
        let salt = try Random.bytes(count: 16)
        let wrapping = try derivedKey(from: passphrase, salt: salt)
        func wrapped(_ secret: SecretBytes) -> JSONValue.Content {
            guard let bytes = keyWrap(secret.array, under: wrapping, isWrapping: true) else {
                preconditionFailure("AES key wrap cannot encrypt")
            }
            return .string(Base64.encode(bytes))
        }
        let code = key.authentication.code(of: [0, 0, UInt8(version >> 8), UInt8(version & 255)])
        let file = object([
            ("version", number(version)), ("scryptSalt", .string(Base64.encode(salt))),
            ("scryptCostParam", number(cost)), ("scryptBlockSize", number(blockSize)),
            ("primaryMasterKey", wrapped(key.encryption)),
            ("hmacMasterKey", wrapped(key.authentication)),
            ("versionMac", .string(Base64.encode(code.array))),
        ])
        return Array(file.indentedText.utf8)
    }

    /// Unwraps the keys. `VaultConfiguration` proves that they belong to a vault, and to its format.
    package static func key(in content: [UInt8], passphrase: String) throws -> VaultKey {
        let file = try? JSONValue(parsing: content, limits: .vaultFile)
        func bytes(_ name: String) -> [UInt8]? { file?[name]?.string.flatMap { Base64.decode($0) } }
        guard let salt = bytes("scryptSalt"), let cost = file?["scryptCostParam"]?.integer,
            let blockSize = file?["scryptBlockSize"]?.integer,
            let first = bytes("primaryMasterKey"), let second = bytes("hmacMasterKey"),
            first.count == 40, second.count == 40
        else { throw VaultError.damaged("\(name) is malformed") }
        let wrapping = try derivedKey(
            from: passphrase, salt: salt, cost: cost, blockSize: blockSize)
        guard let encryption = keyWrap(first, under: wrapping, isWrapping: false) else {
            throw VaultError.wrongPassphrase
        }
        guard let authentication = keyWrap(second, under: wrapping, isWrapping: false) else {
            throw VaultError.damaged("one of the keys in \(name) doesn't decrypt")
        }
        return try VaultKey(bytes: encryption + authentication)
    }

    /// Derives 32 bytes with scrypt.
    package static func derivedKey(from passphrase: String, salt: [UInt8]) throws -> [UInt8] {
        try derivedKey(from: passphrase, salt: salt, cost: cost, blockSize: blockSize)
    }

    private static func derivedKey(
        from passphrase: String, salt: [UInt8], cost: Int, blockSize: Int
    ) throws -> [UInt8] {
        guard (1...64).contains(blockSize), cost > 1, cost.nonzeroBitCount == 1,
            cost <= memoryByteCountMax / 128 / blockSize
        else { throw VaultError.damaged("\(name) has invalid or excessive scrypt parameters") }
        let text = Names.normalized(passphrase)
        var key = [UInt8](repeating: 0, count: 32)
        defer { ERR_clear_error() }
        let result = unsafe EVP_PBE_scrypt(
            text, text.utf8.count, salt, salt.count, UInt64(cost), UInt64(blockSize), 1,
            UInt64(memoryByteCountMax + 1 << 20), &key, 32)
        guard result == 1 else {
            throw CryptoError.failed(
                what: "derive the key", reason: "too little memory, or invalid scrypt parameters")
        }
        return key
    }

    /// AES key wrap (RFC 3394). Returns nil if the input was wrapped under another key.
    private static func keyWrap(_ input: [UInt8], under key: [UInt8], isWrapping: Bool) -> [UInt8]?
    {
        guard let context = unsafe EVP_CIPHER_CTX_new() else {
            preconditionFailure("out of memory for a cipher context")
        }
        defer {
            unsafe EVP_CIPHER_CTX_free(context)
            ERR_clear_error()
        }
        var output = [UInt8](repeating: 0, count: input.count + 16)
        var count: Int32 = 0
        guard
            unsafe EVP_CipherInit_ex2(
                context, EVP_aes_256_wrap(), key, nil, isWrapping ? 1 : 0, nil) == 1,
            unsafe EVP_CipherUpdate(context, &output, &count, input, Int32(input.count)) == 1,
            Int(count) == input.count + (isWrapping ? 8 : -8)
        else { return nil }
        return Array(output[..<Int(count)])
    }
}

extension JSONLimits {
    static let vaultFile = JSONLimits(byteCountMax: 16 << 10, depthMax: 8)
}
