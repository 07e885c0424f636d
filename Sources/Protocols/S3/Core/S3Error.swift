package import HTTP
internal import XML

/// An error response of S3. Clients act on its code, and show its message.
package struct S3Error: Error, Equatable, Sendable {
    package enum Code: String, Sendable {
        case accessDenied = "AccessDenied"
        case authorizationHeaderMalformed = "AuthorizationHeaderMalformed"
        case authorizationQueryParametersError = "AuthorizationQueryParametersError"
        case badDigest = "BadDigest"
        case bucketNotEmpty = "BucketNotEmpty"
        case contentSHA256Mismatch = "XAmzContentSHA256Mismatch"
        case entityTooLarge = "EntityTooLarge"
        case entityTooSmall = "EntityTooSmall"
        case incompleteBody = "IncompleteBody"
        case insufficientStorage = "InsufficientStorage"
        case internalError = "InternalError"
        case invalidAccessKeyID = "InvalidAccessKeyId"
        case invalidArgument = "InvalidArgument"
        case invalidBucketName = "InvalidBucketName"
        case invalidDigest = "InvalidDigest"
        case invalidPart = "InvalidPart"
        case invalidPartOrder = "InvalidPartOrder"
        case invalidRange = "InvalidRange"
        case invalidRequest = "InvalidRequest"
        case invalidURI = "InvalidURI"
        case keyTooLong = "KeyTooLongError"
        case malformedXML = "MalformedXML"
        case metadataTooLarge = "MetadataTooLarge"
        case methodNotAllowed = "MethodNotAllowed"
        case missingContentLength = "MissingContentLength"
        /// The key is at odds with the tree of files, which S3's flat keys can never be.
        case nameConflict = "NameConflict"
        case noSuchBucket = "NoSuchBucket"
        case noSuchBucketPolicy = "NoSuchBucketPolicy"
        case noSuchCORSConfiguration = "NoSuchCORSConfiguration"
        case noSuchEncryptionConfiguration = "ServerSideEncryptionConfigurationNotFoundError"
        case noSuchKey = "NoSuchKey"
        case noSuchLifecycleConfiguration = "NoSuchLifecycleConfiguration"
        case noSuchLockConfiguration = "ObjectLockConfigurationNotFoundError"
        case noSuchTagSet = "NoSuchTagSet"
        case noSuchUpload = "NoSuchUpload"
        case noSuchVersion = "NoSuchVersion"
        case notImplemented = "NotImplemented"
        case operationAborted = "OperationAborted"
        case preconditionFailed = "PreconditionFailed"
        case quotaExceeded = "QuotaExceeded"
        case requestTimeout = "RequestTimeout"
        case requestTimeTooSkewed = "RequestTimeTooSkewed"
        case serviceUnavailable = "ServiceUnavailable"
        case signatureDoesNotMatch = "SignatureDoesNotMatch"
        case slowDown = "SlowDown"

        package var status: Int {
            switch self {
            case .accessDenied, .invalidAccessKeyID, .quotaExceeded, .requestTimeTooSkewed,
                .signatureDoesNotMatch:
                403
            case .noSuchBucket, .noSuchBucketPolicy, .noSuchCORSConfiguration, .noSuchKey,
                .noSuchUpload, .noSuchEncryptionConfiguration, .noSuchLifecycleConfiguration,
                .noSuchLockConfiguration, .noSuchTagSet, .noSuchVersion:
                404
            case .methodNotAllowed: 405
            case .bucketNotEmpty, .nameConflict, .operationAborted: 409
            case .missingContentLength: 411
            case .preconditionFailed: 412
            case .invalidRange: 416
            case .internalError: 500
            case .notImplemented: 501
            case .serviceUnavailable, .slowDown: 503
            case .insufficientStorage: 507
            default: 400
            }
        }
    }

    package let code: Code
    package let message: String
    var headers: [HeaderField] = []

    init(_ code: Code, _ message: String) {
        self.code = code
        self.message = message
    }

    static func notImplemented(_ feature: String) -> S3Error {
        S3Error(.notImplemented, "this server doesn't support \(feature)")
    }

    /// The answers to requests for what no bucket has, by their query parameter.
    static let missingConfigurations: [String: Code] = [
        "cors": .noSuchCORSConfiguration, "encryption": .noSuchEncryptionConfiguration,
        "lifecycle": .noSuchLifecycleConfiguration, "object-lock": .noSuchLockConfiguration,
        "policy": .noSuchBucketPolicy, "tagging": .noSuchTagSet,
    ]

    /// Unlike all other documents, an error has no namespace.
    package func response(about resource: String, id: String) -> Response {
        var xml = XMLWriter()
        xml.declaration()
        xml.element("Error") {
            $0.element("Code", code.rawValue)
            $0.element("Message", message)
            $0.element("Resource", resource)
            $0.element("RequestId", id)
        }
        let retry = code.status == 503 ? [HeaderField("Retry-After", "1")] : []
        return Response(
            status: code.status,
            headers: Response.xmlHeaders + headers + retry + [HeaderField("x-amz-request-id", id)],
            body: .bytes(xml.bytes))
    }
}
