internal import HTTP

// The fields that a write may have. An unknown field may ask for a condition, a lock or encryption,
// so the write must not succeed without it.
extension S3Operation {
    /// The standard headers that change what a write does.
    private static let standardSafeguards = [
        "content-range", "if-match", "if-modified-since", "if-none-match", "if-unmodified-since",
    ]
    /// The fields of any write, without their prefix `x-amz-`.
    private static let commonFields: Set<Substring> = [
        // These belong to the signature and to the form of the body.
        "algorithm", "content-sha256", "credential", "date", "decoded-content-length", "expires",
        "security-token", "signature", "signedheaders",
        // These protect nothing, or nothing that Cairn has.
        "api-version", "bypass-governance-retention", "checksum-algorithm", "checksum-mode",
        "checksum-type", "metadata-directive",
        "object-ownership",
        "request-payer", "sdk-checksum-algorithm", "storage-class", "tagging-directive",
        "user-agent",
        // `S3Call.checkExpectedOwner` applies this one.
        "expected-bucket-owner",
    ]
    /// The fields of both kinds of copy, without their prefix.
    private static let copyFields: Set<Substring> = [
        "copy-source", "copy-source-if-match", "copy-source-if-modified-since",
        "copy-source-if-none-match", "copy-source-if-unmodified-since",
        "source-expected-bucket-owner",
    ]

    /// Refuses a write with a field that it wouldn't apply.
    func checkFields(of head: RequestHead) throws {
        for field in head.headers where !accepts(field.name, field.value) {
            throw S3Error.notImplemented("the header \(field.name) in this request; leave it out")
        }
        // Presigners move headers into the query. The source of a copy must stay a header, or a URL
        // for a copy would let its holder upload any content.
        for (name, value) in head.query {
            let name = name.lowercased()
            guard accepts(name, value), !name.hasPrefix("x-amz-copy-source") else {
                throw S3Error.notImplemented("\(name) in the query")
            }
        }
    }

    private func accepts(_ name: String, _ value: String) -> Bool {
        guard name.hasPrefix("x-amz-") else {
            return !Self.standardSafeguards.contains(name)
                || isConditional && (name == "if-match" || name == "if-none-match")
        }
        let name = name.dropFirst("x-amz-".count)
        if Self.commonFields.contains(name) || name.hasPrefix("meta-") { return true }
        if name == "trailer" || name.hasPrefix("checksum-") { return verifiesChecksum }
        return switch name {
        // These grant access to the owner alone, as every bucket does.
        case "acl": ["private", "bucket-owner-full-control", "bucket-owner-read"].contains(value)
        case "tagging": value.isEmpty
        case "bucket-object-lock-enabled": value.lowercased() == "false"
        case "if-match-last-modified-time", "if-match-size": self == .deleteObject
        case "copy-source-range": self == .uploadPartCopy
        case "mp-object-size": self == .completeMultipartUpload && UInt(value) != nil
        default: (self == .copyObject || self == .uploadPartCopy) && Self.copyFields.contains(name)
        }
    }

    private var isConditional: Bool {
        [.putObject, .copyObject, .deleteObject, .completeMultipartUpload].contains(self)
    }

    private var verifiesChecksum: Bool {
        isUpload
            || [
                .completeMultipartUpload, .deleteObjects, .createBucket, .putACL,
                .putBucketVersioning,
            ].contains(self)
    }
}
