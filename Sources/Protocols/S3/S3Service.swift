package import Files
package import Frontend
package import HTTP
internal import Identity
internal import World

/// Translates S3 requests into the use cases of `Files` and `Identity`.
///
/// A request's signature is verified first, which takes no query. Its access key is then admitted
/// like a token. So a request counts against an account's allowance only if it knows the secret.
package final class S3Service: ProtocolService {
    let files: Files
    let admitter: RequestAdmitter
    /// The path before the bucket: `/s3`, or nothing at the port of S3.
    let prefix: String
    /// The buckets that aren't served, because their addresses mean something else.
    let reservedBuckets: Set<String>
    private let signingKeys = SigningKeyCache()

    var authenticator: Authenticator { admitter.authenticator }

    /// A signature doesn't say whether a path's first segment is this prefix or a bucket. So no
    /// listener serves a bucket of that name, or a URL for it would open another bucket elsewhere.
    package static let pathPrefix = "/s3"

    package init(
        _ files: Files, _ admitter: RequestAdmitter, prefix: String, reserving: Set<String> = []
    ) {
        reservedBuckets = reserving.union([String(Self.pathPrefix.dropFirst())])
        self.files = files
        self.admitter = admitter
        self.prefix = prefix
    }

    package func respond(
        to request: Request, from origin: RequestOrigin, noting record: inout RequestRecord
    ) async throws -> Response {
        try admitter.requireService()
        let id = record.trace
        let head = try RequestHead(
            method: request.method, path: request.target.path, prefix: prefix,
            query: request.target.queryItems(), headers: request.headers)
        let operation = try S3Operation(head)
        record.operation = operation.rawValue
        record.kind = operation.isUpload ? .upload : .interactive
        let (signature, payload) = try await verify(head, for: operation, from: origin.address)
        let credentials = Credentials(verifiedAccessKey: signature.accessKey, from: origin.address)
        let (lifetime, signed) = (signature.lifetime, signature.seconds)
        guard !reservedBuckets.contains(head.bucket) else {
            throw S3Error(
                .invalidBucketName,
                "the name \(head.bucket) is reserved at this endpoint; choose another bucket")
        }
        let isRead = request.method == "GET" || request.method == "HEAD"
        // A read begins with a query of the caller's drive, and so do parts and large uploads.
        let beginsWithQuery =
            isRead || operation == .uploadPart
            || operation.isUpload
                && request.byteCountDeclared ?? .max > files.settings.smallByteCountMax
        return try await admitter.serve(request, with: credentials, noting: &record) {
            try await authenticator.admit(
                credentials, needing: AuthRequirement(.apiToken, writes: !isRead),
                firstRead: beginsWithQuery ? .ownDrive : nil)
        } handle: { caller, ticket in
            var caller = caller
            caller.isPresigned = lifetime != nil
            let call = try S3Call(request, origin, head, payload, caller, ticket)
            call.lifetime = lifetime
            try call.checkExpectedOwner()
            call.caller = try await files.caller(inBucket: head.bucket, caller)
            if let lifetime {
                let isShown = head.key.isEmpty || isRead && operation != .listParts
                let shown = isShown ? call.objectKey : nil
                call.caller = try await call.caller.requiring { [files, bucket = head.bucket] in
                    // As at Amazon, a transfer may outlast its URL, but only as far as a link could.
                    let age = files.authenticator.date.secondsSince1970 - signed
                    try await files.requireMayPresign(
                        in: bucket, showing: shown, for: .seconds(max(lifetime, age)), $0)
                }
            }
            var response = try await run(operation, call)
            response.headers.append(HeaderField("x-amz-request-id", id))
            return response
        }
    }

    package func errorResponse(for error: any Error, to request: Request, _ record: RequestRecord)
        -> ErrorResponse?
    {
        guard let error = S3Error(error) else { return nil }
        return ErrorResponse(
            error.response(about: String(request.target.path), id: record.trace),
            code: error.code.rawValue)
    }

    private func verify(_ head: RequestHead, for operation: S3Operation, from address: String)
        async throws -> (Signature, Payload)
    {
        do {
            // A presigned URL expires as a link does. Other requests have the client's time.
            let isPresigned = head.header("authorization") == nil
            let signature = try Signature(
                of: head, at: isPresigned ? authenticator.date : files.clock.wallTime())
            let id = signature.accessKey
            let payload = try await signature.verify(head, keys: signingKeys) {
                guard let secret = try await authenticator.secret(ofAccessKey: id) else {
                    throw S3Error.unknownKey
                }
                return secret
            }
            if case .version2 = signature,
                [.listObjects, .listObjectVersions, .listMultipartUploads].contains(operation)
            {
                throw S3Error(
                    .accessDenied,
                    "sign listings with Signature Version 4, because version 2 doesn't cover their prefix"
                )
            }
            return (signature, payload)
        } catch let error as S3Error {
            // Like an invalid token, this counts against the rate limit of the address.
            _ = try await authenticator.admitGuest(from: address)
            throw error
        }
    }

    private func run(_ operation: S3Operation, _ call: S3Call) async throws -> Response {
        switch operation {
        case .listBuckets: try await listBuckets(call)
        case .headBucket: try await headBucket(call)
        case .createBucket: try await createBucket(call)
        case .deleteBucket: try await deleteBucket(call)
        case .getBucketLocation: try await getBucketLocation(call)
        case .getBucketVersioning: try await getBucketVersioning(call)
        case .putBucketVersioning: try await putBucketVersioning(call)
        case .getBucketConfiguration: try await getBucketConfiguration(call)
        case .getACL: try await getACL(call)
        case .putACL: try await putACL(call)
        case .listObjects: try await listObjects(call)
        case .listObjectVersions: try await listObjectVersions(call)
        case .getObject: try await getObject(call)
        case .getObjectAttributes: try await getObjectAttributes(call)
        case .getObjectTagging: try await getObjectTagging(call)
        case .putObject: try await putObject(recognizingRetry(call))
        case .copyObject: try await copyObject(call)
        case .deleteObject: try await deleteObject(call)
        case .deleteObjects: try await deleteObjects(call)
        case .createMultipartUpload: try await createMultipartUpload(call)
        case .uploadPart: try await uploadPart(call)
        case .uploadPartCopy: try await uploadPartCopy(call)
        case .completeMultipartUpload: try await completeMultipartUpload(call)
        case .abortMultipartUpload: try await abortMultipartUpload(call)
        case .listParts: try await listParts(call)
        case .listMultipartUploads: try await listMultipartUploads(call)
        }
    }

    /// The retry of a put that creates an object would fail on the object that it has created.
    /// Amazon's SDKs send the same id with each attempt, which serves as the idempotency key.
    private func recognizingRetry(_ call: S3Call) -> S3Call {
        if call.header("if-none-match") == "*", let id = call.header("amz-sdk-invocation-id") {
            call.caller.request = authenticator.idempotencyKey(
                id, content: [call.bucket, call.key].map { Array($0.utf8) }, for: call.caller)
        }
        return call
    }
}
