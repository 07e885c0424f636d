internal import Coding
internal import Crypto
internal import HTTP
internal import Schema

// Checksums in requests and responses. Headers follow RFC 9530.
extension FixedBytes where byteCount == 32 {
    var hex: String { Digest(bytes: bytes).hex }

    var reprDigest: String { "sha-256=:\(Base64.encode(array)):" }
}

extension Digest {
    init(stated text: String) throws(HTTPError) {
        guard let digest = Digest(hex: text) else {
            throw HTTPError(
                status: 400, code: "bad_hash", message: "\(text) is no SHA-256 in 64 hex digits")
        }
        self = digest
    }
}

extension APICall {
    /// The SHA-256 that the request states for its body, in a header or as `?sha256=`.
    func bodyChecksum() throws(HTTPError) -> Digest? {
        var stated: [Digest] = []
        if let text = try query("sha256") {
            guard let checksum = Digest(hex: text) else {
                throw HTTPError(
                    status: 400, code: "bad_query", message: "`sha256` has to be 64 hex digits")
            }
            stated.append(checksum)
        }
        // Without content codings and ranges, both headers cover the same bytes.
        for name in ["Repr-Digest", "Content-Digest"] {
            guard let list = request.list(name) else { continue }
            let members = list.split { $0 == "," || $0 == " " }.filter { $0.hasPrefix("sha-256=") }
            let digests = members.compactMap { member -> Digest? in
                guard member.hasPrefix("sha-256=:"), member.hasSuffix(":"),
                    let bytes = Base64.decode(member.dropFirst(9).dropLast()), bytes.count == 32
                else { return nil }
                return Digest(array: bytes)
            }
            guard !digests.isEmpty, digests.count == members.count else {
                throw HTTPError(
                    status: 400, code: "bad_hash",
                    message: "`\(name)` needs a SHA-256, written as `sha-256=:BASE64:`")
            }
            stated += digests
        }
        guard Set(stated).count <= 1 else {
            throw HTTPError(
                status: 400, code: "checksum_mismatch",
                message: "the request states different checksums; state one")
        }
        return stated.first
    }
}
