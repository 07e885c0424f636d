/// The operations of S3 that Cairn implements. The raw value names one in metrics and logs.
package enum S3Operation: String, Sendable {
    case listBuckets = "s3_list_buckets"
    case headBucket = "s3_head_bucket"
    case createBucket = "s3_create_bucket"
    case deleteBucket = "s3_delete_bucket"
    case getBucketLocation = "s3_get_bucket_location"
    case getBucketVersioning = "s3_get_bucket_versioning"
    case putBucketVersioning = "s3_put_bucket_versioning"
    /// Reads a policy, lifecycle rules, or anything else that no bucket has.
    case getBucketConfiguration = "s3_get_bucket_configuration"
    case getACL = "s3_get_acl"
    case putACL = "s3_put_acl"
    case listObjects = "s3_list_objects"
    case listObjectVersions = "s3_list_object_versions"
    case getObject = "s3_get_object"
    case getObjectAttributes = "s3_get_object_attributes"
    case getObjectTagging = "s3_get_object_tagging"
    case putObject = "s3_put_object"
    case copyObject = "s3_copy_object"
    case deleteObject = "s3_delete_object"
    case deleteObjects = "s3_delete_objects"
    case createMultipartUpload = "s3_create_multipart_upload"
    case uploadPart = "s3_upload_part"
    case uploadPartCopy = "s3_upload_part_copy"
    case completeMultipartUpload = "s3_complete_multipart_upload"
    case abortMultipartUpload = "s3_abort_multipart_upload"
    case listParts = "s3_list_parts"
    case listMultipartUploads = "s3_list_multipart_uploads"

    /// The query parameters that select one of these operations.
    private static let selectors: Set<String> = [
        "acl", "attributes", "cors", "delete", "encryption", "lifecycle", "location", "object-lock",
        "policy", "tagging", "uploadId", "uploads", "versioning", "versions",
    ]
    /// The query parameters that select a read which isn't implemented.
    private static let unsupportedReads: Set<String> = [
        "abac", "accelerate", "analytics", "intelligent-tiering", "inventory", "legal-hold",
        "logging", "metadataConfiguration", "metadataTable", "metrics", "notification",
        "ownershipControls", "policyStatus", "publicAccessBlock", "replication", "requestPayment",
        "retention", "session", "torrent", "website",
    ]
    /// The further parameters that a write may have, besides those that begin with `x-`.
    private static let writeParameters: Set<String> = [
        "AWSAccessKeyId", "Expires", "Signature", "content-md5", "content-type", "partNumber",
        "versionId",
    ]

    package init(_ head: RequestHead) throws {
        let selector = try Self.selector(of: head)
        let operation: S3Operation? =
            if head.bucket.isEmpty {
                head.method == "GET" && selector == nil ? .listBuckets : nil
            } else if head.key.isEmpty {
                Self.ofBucket(head.method, selector)
            } else {
                Self.ofObject(head, selector)
            }
        guard let operation else {
            throw selector.map { S3Error.notImplemented("\(head.method) with ?\($0)") }
                ?? S3Error(.methodNotAllowed, "\(head.method) is not allowed on this resource")
        }
        self = operation
        guard head.parameter("versionId") ?? "null" == "null" || takesVersion else {
            throw S3Error(.invalidArgument, "this request can't name a version")
        }
        if head.method != "GET", head.method != "HEAD" { try checkFields(of: head) }
    }

    /// Refuses a write with an unknown parameter. It may select an operation such as `?retention`,
    /// whose body would otherwise replace the object.
    private static func selector(of head: RequestHead) throws -> String? {
        let isRead = head.method == "GET" || head.method == "HEAD"
        var selector: String?
        for (name, _) in head.query {
            if selectors.contains(name) {
                guard selector == nil else {
                    throw S3Error(.invalidRequest, "the query names more than one operation")
                }
                selector = name
            } else if isRead
                ? unsupportedReads.contains(name)
                : !writeParameters.contains(name) && !name.lowercased().hasPrefix("x-")
            {
                throw S3Error.notImplemented("?\(name)")
            }
        }
        return selector
    }

    private static func ofBucket(_ method: String, _ selector: String?) -> S3Operation? {
        switch (method, selector) {
        case ("GET", nil): .listObjects
        case ("HEAD", nil): .headBucket
        case ("PUT", nil): .createBucket
        case ("DELETE", nil): .deleteBucket
        case ("POST", "delete"): .deleteObjects
        case ("GET", "uploads"): .listMultipartUploads
        case ("GET", "location"): .getBucketLocation
        case ("GET", "versioning"): .getBucketVersioning
        case ("PUT", "versioning"): .putBucketVersioning
        case ("GET", "versions"): .listObjectVersions
        case ("GET", let name?) where S3Error.missingConfigurations[name] != nil:
            .getBucketConfiguration
        case ("GET", "acl"): .getACL
        case ("PUT", "acl"): .putACL
        default: nil
        }
    }

    private static func ofObject(_ head: RequestHead, _ selector: String?) -> S3Operation? {
        var isCopy: Bool { head.header("x-amz-copy-source") != nil }
        return switch (head.method, selector) {
        case ("GET", nil), ("HEAD", nil): .getObject
        // A part without its upload must not replace the whole object.
        case ("PUT", nil) where head.parameter("partNumber") == nil:
            isCopy ? .copyObject : .putObject
        case ("DELETE", nil): .deleteObject
        case ("POST", "uploads"): .createMultipartUpload
        case ("PUT", "uploadId"): isCopy ? .uploadPartCopy : .uploadPart
        case ("POST", "uploadId"): .completeMultipartUpload
        case ("DELETE", "uploadId"): .abortMultipartUpload
        case ("GET", "uploadId"): .listParts
        case ("GET", "attributes"): .getObjectAttributes
        case ("GET", "tagging"): .getObjectTagging
        case ("GET", "acl"): .getACL
        case ("PUT", "acl"): .putACL
        default: nil
        }
    }

    private var takesVersion: Bool {
        [.getObject, .getObjectAttributes, .getObjectTagging, .getACL, .deleteObject].contains(self)
    }

    var isUpload: Bool { self == .putObject || self == .uploadPart }
}
