package import World

/// The signature that a request presents. It proves nothing until it is verified.
package enum Signature {
    case version4(SignatureV4)
    case version2(SignatureV2)

    /// Throws if the request has no signature, or one that isn't valid at this time.
    package init(of head: RequestHead, at now: WallTime) throws {
        if let authorization = head.header("authorization") {
            self = .version4(try SignatureV4(authorization: authorization, head, at: now))
        } else if head.parameter("X-Amz-Algorithm") != nil {
            self = .version4(try SignatureV4(presigned: head, at: now))
        } else if head.parameter("AWSAccessKeyId") != nil {
            self = .version2(try SignatureV2(presigned: head, at: now))
        } else {
            throw S3Error(
                .accessDenied,
                "the request is not signed; create an access key with `cairn token create --s3`")
        }
    }

    package var accessKey: String {
        switch self {
        case .version4(let signature): signature.accessKey
        case .version2(let signature): signature.accessKey
        }
    }

    /// The longest lifetime of a presigned URL, in seconds.
    static let lifetimeMax: Int64 = 7 * 86_400

    /// How long a presigned URL lasts, in seconds. Nil for a signature in a header.
    var lifetime: Int64? {
        switch self {
        case .version4(let signature): signature.lifetime
        case .version2(let signature): signature.lifetime
        }
    }

    /// The time of signing, in seconds since 1970.
    var seconds: Int64 {
        switch self {
        case .version4(let signature): signature.seconds
        case .version2(let signature): signature.seconds
        }
    }

    /// Verifies the signature, and returns how the body is protected. `secret` is called only if
    /// `keys` doesn't have the signing key.
    package func verify(
        _ head: RequestHead, keys: SigningKeyCache, secret: () async throws -> String
    ) async throws -> Payload {
        switch self {
        case .version2(let signature):
            try signature.verify(head, secret: await secret())
            return .unsigned
        case .version4(let signature):
            let name = signature.accessKey + "/" + signature.scope
            if let key = keys[name] { return try signature.verify(head, key: key) }
            let key = signature.signingKey(from: try await secret())
            let payload = try signature.verify(head, key: key)
            keys.store(key, as: name)
            return payload
        }
    }
}

extension S3Error {
    static let wrongSignature = S3Error(
        .signatureDoesNotMatch,
        "the signature doesn't match; check the secret key, and that no proxy changes the path or "
            + "the Host header")
    static let expiredURL = S3Error(.accessDenied, "the presigned URL has expired; make a new one")
}
