internal import Coding
internal import Crypto
internal import HTTP
internal import World

/// A presigned URL of version 2, which boto3, awscli and s3cmd still make by default.
package struct SignatureV2 {
    /// The only query parameters that this version signs. They include all that select an operation.
    private static let signedParameters: Set<String> = [
        "acl", "attributes", "cors", "delete", "encryption", "lifecycle", "location", "object-lock",
        "partNumber", "policy", "response-cache-control",
        "response-content-disposition", "response-content-encoding", "response-content-language",
        "response-content-type", "response-expires", "tagging", "uploadId", "uploads", "versionId",
        "versioning", "versions",
    ]

    let accessKey: String
    /// The seconds that are left, because this version doesn't say when it was signed.
    let lifetime: Int64
    /// When the request arrived, which stands in for the time of signing.
    let seconds: Int64
    private let expires: String
    private let code: [UInt8]

    init(presigned head: RequestHead, at now: WallTime) throws {
        guard let accessKey = head.parameter("AWSAccessKeyId"),
            let expires = head.parameter("Expires"), let expiry = Int64(expires),
            let code = head.parameter("Signature")
        else {
            throw S3Error(
                .accessDenied, "a presigned URL needs AWSAccessKeyId, Expires and Signature")
        }
        guard now.secondsSince1970 <= expiry else { throw S3Error.expiredURL }
        self.accessKey = accessKey
        self.expires = expires
        seconds = now.secondsSince1970
        lifetime = expiry - seconds
        self.code = Base64.decode(code) ?? []
    }

    func verify(_ head: RequestHead, secret: String) throws {
        let lines =
            [head.method, head.header("content-md5") ?? "", head.header("content-type") ?? ""]
            + [expires] + (try Self.amazonFields(of: head))
        let query = head.query.filter { Self.signedParameters.contains($0.name) }
            .sorted { $0.name < $1.name }
            .map { $0.value.isEmpty ? $0.name : $0.name + "=" + $0.value }.joined(separator: "&")
        // The endpoint's own path isn't signed. boto3 signs a bucket with a slash that it doesn't send.
        let paths = [head.resource] + (head.key.isEmpty ? [head.resource + "/"] : [])
        let given = unsafe SHA256.digest(of: code.span.bytes)
        for path in paths {
            let text =
                lines.joined(separator: "\n") + "\n\(path)\(query.isEmpty ? "" : "?")\(query)"
            let expected = hmacSHA1(Array(text.utf8), key: Array(secret.utf8))
            if unsafe SHA256.digest(of: expected.span.bytes).isEqual(inConstantTimeTo: given) {
                guard lifetime > Signature.lifetimeMax + SignatureV4.skewSecondsMax else { return }
                throw S3Error(
                    .authorizationQueryParametersError,
                    "a presigned URL lasts at most 7 days; sign one that expires earlier")
            }
        }
        throw S3Error.wrongSignature
    }

    /// Returns the `x-amz-` fields as lines. The query may repeat them, or have them instead.
    private static func amazonFields(of head: RequestHead) throws -> [String] {
        var fields = head.headers.filter { $0.name.hasPrefix("x-amz-") }
        for (name, value) in head.query where name.lowercased().hasPrefix("x-amz-") {
            let field = HeaderField(name.lowercased(), value)
            guard field.isValid else { throw S3Error.wrongSignature }
            if head.header(field.name) == nil { fields.append(field) }
        }
        return fields.sorted { $0.name < $1.name }.map { $0.name + ":" + $0.value }
    }
}
