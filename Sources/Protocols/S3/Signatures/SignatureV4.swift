internal import Coding
internal import Crypto
internal import HTTP
internal import World

/// A signature of version 4, from the `Authorization` header or from a presigned URL.
package struct SignatureV4 {
    static let algorithm = "AWS4-HMAC-SHA256"
    static let skewSecondsMax: Int64 = 15 * 60
    private static let regionByteCountMax = 64

    let accessKey: String
    /// The day, the region and the service, as in `20261221/us-east-1/s3/aws4_request`.
    let scope: String
    /// The time of signing, as in `20261221T193513Z`.
    private let timestamp: String
    let seconds: Int64
    private let signedHeaders: String
    private let code: Digest
    /// The body's hash, or the name of the body's form.
    private let payload: String
    /// The seconds for which a presigned URL was signed.
    let lifetime: Int64?

    private var isPresigned: Bool { lifetime != nil }

    // MARK: Parsing

    init(authorization: String, _ head: RequestHead, at now: WallTime) throws {
        guard authorization.utf8.starts(with: Self.algorithm.utf8) else {
            // s3cmd changes to version 4 when it reads exactly this message.
            throw S3Error(
                .invalidRequest,
                "The authorization mechanism you have provided is not supported. Please use "
                    + "AWS4-HMAC-SHA256.")
        }
        let parts = Substring(authorization.utf8.dropFirst(Self.algorithm.utf8.count))
            .fields(separatedBy: ",").map(trimmed)
        func part(_ name: String) -> String? {
            parts.first { $0.utf8.starts(with: name.utf8) }
                .map { String(Substring($0.utf8.dropFirst(name.utf8.count))) }
        }
        // curl signs the hash of the body without sending it. It is known only if there is no body.
        let hasBody =
            head.header("transfer-encoding") != nil || head.header("content-length") ?? "0" != "0"
        guard let payload = head.header("x-amz-content-sha256") ?? (hasBody ? nil : emptyHash)
        else { throw S3Error(.invalidRequest, "the header x-amz-content-sha256 is missing") }
        try self.init(
            credential: part("Credential="), signedHeaders: part("SignedHeaders="),
            code: part("Signature="), timestamp: head.header("x-amz-date"), payload: payload,
            lifetime: nil)
        guard abs(now.secondsSince1970 - seconds) <= Self.skewSecondsMax else {
            throw Self.skewed(timestamp, now)
        }
    }

    init(presigned head: RequestHead, at now: WallTime) throws {
        guard head.parameter("X-Amz-Algorithm") == Self.algorithm,
            let lifetime = head.parameter("X-Amz-Expires").flatMap({ Int64($0) }),
            (-Signature.lifetimeMax...Signature.lifetimeMax).contains(lifetime)
        else {
            throw S3Error(
                .authorizationQueryParametersError,
                "X-Amz-Algorithm must be \(Self.algorithm), and X-Amz-Expires at most "
                    + "\(Signature.lifetimeMax) seconds")
        }
        try self.init(
            credential: head.parameter("X-Amz-Credential"),
            signedHeaders: head.parameter("X-Amz-SignedHeaders"),
            code: head.parameter("X-Amz-Signature"), timestamp: head.parameter("X-Amz-Date"),
            payload: head.header("x-amz-content-sha256") ?? head.parameter("X-Amz-Content-Sha256")
                ?? Payload.unsignedName,
            lifetime: lifetime)
        let age = now.secondsSince1970 - seconds
        guard age >= -Self.skewSecondsMax else { throw Self.skewed(timestamp, now) }
        guard age <= lifetime else { throw S3Error.expiredURL }
    }

    private init(
        credential: String?, signedHeaders: String?, code: String?, timestamp: String?,
        payload: String, lifetime: Int64?
    ) throws {
        func malformed(_ message: String) -> S3Error {
            S3Error(
                lifetime != nil
                    ? .authorizationQueryParametersError : .authorizationHeaderMalformed,
                message)
        }
        guard let credential, let signedHeaders, let code else {
            throw malformed("a signature needs a credential, its signed headers and its value")
        }
        guard let timestamp, let time = Self.time(of: timestamp) else {
            throw malformed("x-amz-date must have the form 20261221T193513Z")
        }
        // The region may be empty.
        let parts = credential.utf8.split(
            separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
        guard parts.count == 5, parts[1].elementsEqual(timestamp.utf8.prefix(8)),
            parts[2].count <= Self.regionByteCountMax, parts[3].elementsEqual("s3".utf8),
            parts[4].elementsEqual("aws4_request".utf8)
        else {
            throw malformed(
                "the credential must be KEY/DAY/REGION/s3/aws4_request, with the day of x-amz-date")
        }
        guard let code = Digest(hex: code) else { throw S3Error.wrongSignature }
        accessKey = String(Substring(parts[0]))
        scope = String(credential[parts[1].startIndex...])
        seconds = time.secondsSince1970
        self.timestamp = timestamp
        self.signedHeaders = signedHeaders
        self.code = code
        self.payload = payload
        self.lifetime = lifetime
    }

    private static func time(of timestamp: String) -> WallTime? {
        guard timestamp.utf8.count == 16, timestamp.utf8.last == UInt8(ascii: "Z") else {
            return nil
        }
        var text: [UInt8] = []
        text.reserveCapacity(20)
        for (index, byte) in timestamp.utf8.enumerated() {
            if index == 4 || index == 6 { text.append(UInt8(ascii: "-")) }
            if index == 11 || index == 13 { text.append(UInt8(ascii: ":")) }
            text.append(byte)
        }
        return WallTime(text: String(decoding: text, as: UTF8.self))
    }

    private static func skewed(_ timestamp: String, _ now: WallTime) -> S3Error {
        S3Error(
            .requestTimeTooSkewed,
            "the request's time \(timestamp) is over 15 minutes from the server's time "
                + "\(now.text); correct the clock")
    }

    // MARK: Verifying

    func signingKey(from secret: String) -> SecretBytes {
        let first = Array(("AWS4" + secret).utf8)
        var key = unsafe SecretBytes(copying: first.span.bytes)
        for part in scope.split(separator: "/", omittingEmptySubsequences: false) {
            var hmac = HMAC(key: key)
            key = hmac.code(ofText: String(part)).withBytes { SecretBytes(copying: $0) }
        }
        return key
    }

    func verify(_ head: RequestHead, key: SecretBytes) throws -> Payload {
        let rest = "\n\(canonicalQuery(head))\n\(try canonicalHeaders(head))\n\(signedHeaders)\n"
        var hmac = HMAC(key: key)
        func matches(path: String) -> Bool {
            let hash = SHA256.digest(ofText: head.method + "\n" + path + rest + payload)
            return hmac.code(ofText: "\(Self.algorithm)\n\(timestamp)\n\(scope)\n\(hash.hex)")
                .isEqual(inConstantTimeTo: code)
        }
        // Browsers and proxies may encode the path in another way than its signer did.
        guard matches(path: String(head.path)) || matches(path: head.normalizedPath) else {
            throw S3Error.wrongSignature
        }
        return try Payload(payload) {
            ChunkSignatures(key: key, timestamp: timestamp, scope: scope, seed: code)
        }
    }

    private func canonicalQuery(_ head: RequestHead) -> String {
        head.query.filter { !isPresigned || $0.name != "X-Amz-Signature" }
            .map { (percentEncoded($0.name), percentEncoded($0.value)) }.sorted(by: <)
            .map { $0 + "=" + $1 }.joined(separator: "&")
    }

    /// Every `x-amz-` header must be signed. Otherwise the holder of a presigned URL for an upload
    /// could add `x-amz-copy-source`, and copy any other object.
    private func canonicalHeaders(_ head: RequestHead) throws -> String {
        let names = signedHeaders.fields(separatedBy: ";")
        // A repeated name would multiply the size of the text.
        guard zip(names, names.dropFirst()).allSatisfy({ $0 < $1 }) else {
            throw S3Error(.invalidRequest, "the signed headers must be distinct and sorted")
        }
        var text = ""
        var rest = names[...]
        for field in head.headers {
            if field.name == rest.first {
                rest.removeFirst()
                text += field.name + ":" + Self.collapsingSpaces(field.value) + "\n"
            } else if field.name == "host"
                || field.name.hasPrefix("x-amz-") && field.name != "x-amz-content-sha256"
            {
                throw rest.first.map { $0 < field.name } == true
                    ? S3Error.wrongSignature
                    : S3Error(.accessDenied, "the header \(field.name) must be signed")
            }
        }
        guard rest.isEmpty else { throw S3Error.wrongSignature }
        return text
    }

    private static func collapsingSpaces(_ value: String) -> String {
        guard value.utf8.contains(where: { $0 <= 0x20 }) else { return value }
        let words = Array(value.utf8).split { $0 == 0x20 || $0 == 0x09 }
        return String(decoding: Array(words.joined(separator: [0x20])), as: UTF8.self)
    }
}

/// The SHA-256 of no bytes.
let emptyHash = SHA256.digest(ofText: "").hex

extension SHA256 {
    static func digest(ofText text: String) -> Digest {
        var text = text
        return text.withUTF8 { unsafe digest(of: $0.span.bytes) }
    }
}

extension HMAC {
    mutating func code(ofText text: String) -> Digest {
        var text = text
        return text.withUTF8 { unsafe code(of: $0.span.bytes) }
    }
}
