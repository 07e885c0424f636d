internal import Frontend
internal import HTTP
internal import XML

extension S3Error {
    /// Translates an error of the layers below. Returns nil for an unexpected one.
    package init?(_ error: any Error) {
        if let error = error as? S3Error {
            self = error
        } else if let error = error as? XMLError {
            self.init(.malformedXML, "\(error)")
        } else if let error = HTTPError(translating: error) {
            guard !["name_taken", "not_a_folder"].contains(error.code) else {
                self = Self.fileAndFolder
                return
            }
            let code = Self.code(of: error) ?? Self.code(ofStatus: error.status)
            self.init(code, code == .invalidAccessKeyID ? Self.unknownKey.message : error.message)
            headers = error.headers
        } else {
            return nil
        }
    }

    private static let fileAndFolder = S3Error(
        .nameConflict,
        "keys are paths, so one name can't be both a file and a folder; choose another key")

    static let unknownKey = S3Error(
        .invalidAccessKeyID,
        "the access key doesn't exist, or was revoked; create one with `cairn token create --s3`")

    private static func code(of error: HTTPError) -> Code? {
        switch error.code {
        case "no_bucket", "no_drive": .noSuchBucket
        case "bucket_not_empty": .bucketNotEmpty
        case "key_too_long": .keyTooLong
        case "headers_too_large": .metadataTooLarge
        case "no_version": .noSuchVersion
        case "no_upload": .noSuchUpload
        case "invalid_part": .invalidPart
        case "invalid_part_order": .invalidPartOrder
        case "invalid_range": .invalidRange
        case "part_too_small": .entityTooSmall
        // The services have one code for all hashes.
        case "checksum_mismatch":
            error.message.split(separator: " ").contains("MD5")
                ? .badDigest : .contentSHA256Mismatch
        case "bad_encoding": .invalidURI
        case "quota_exceeded": .quotaExceeded
        default: nil
        }
    }

    private static func code(ofStatus status: Int) -> Code {
        switch status {
        case 401: .invalidAccessKeyID
        case 403: .accessDenied
        case 404: .noSuchKey
        case 408: .requestTimeout
        case 409: .nameConflict
        case 412: .preconditionFailed
        case 413: .entityTooLarge
        case 416: .invalidRange
        case 423: .operationAborted
        case 429: .slowDown
        case 501: .notImplemented
        case 503: .serviceUnavailable
        case 507: .insufficientStorage
        case 500...: .internalError
        default: .invalidArgument
        }
    }
}
