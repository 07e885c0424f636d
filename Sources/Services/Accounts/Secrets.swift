internal import Crypto
package import Schema

/// Returns the given number of random bytes. The simulator substitutes its own implementation.
package typealias RandomBytes = (Int) throws -> [UInt8]

/// Random secrets of the cluster, and the hashes that it stores.
package enum Secrets {
    package static func draw(byteCount: Int) throws -> [UInt8] {
        try Random.bytes(count: byteCount)
    }

    package static func word() throws -> UInt64 {
        try draw(byteCount: 8).reduce(0) { $0 << 8 | UInt64($1) }
    }

    /// Hashes a secret. The cluster stores only the hash. A secret of 256 random bits needs no slow
    /// hash function.
    package static func hash(_ secret: [UInt8]) -> [UInt8] {
        unsafe SHA256.digest(of: secret.span.bytes).array
    }

    /// Derives the secret that gives the owner of a node's data directory full rights on that node.
    /// The keys are in PEM. The CA key alone, copied from another node, isn't enough.
    package static func ofOwner(authorityKey: String, nodeKey: String) -> [UInt8] {
        hash(Array("cairn: the owner of a node\n\(authorityKey)\n\(nodeKey)".utf8))
    }

    package static func matches(_ secret: [UInt8], hash: [UInt8]) -> Bool {
        guard let known = unsafe Digest(copying: hash.span.bytes) else { return false }
        return unsafe SHA256.digest(of: secret.span.bytes).isEqual(inConstantTimeTo: known)
    }
}

extension ControlCommandBody {
    /// Creates a token from a random secret. `name` records what created the token.
    package static func administratorToken(
        _ secret: [UInt8], of account: UInt64, _ name: String
    ) -> ControlCommandBody {
        let hash = Secrets.hash(secret)
        return .createAccountToken(
            CreateAccountToken(
                account: account, kind: .administrator, hash: FixedBytes(array: hash), name: name,
                isReadOnly: false))
    }
}
