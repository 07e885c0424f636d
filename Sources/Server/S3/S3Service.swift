package import Files
package import Frontend
package import HTTP
internal import Identity

/// Translates S3 requests into the use cases of `Files` and `Identity`.
package final class S3Service: ProtocolService {
    let files: Files
    let admitter: RequestAdmitter
    /// The path before the bucket: `/s3`, or nothing at the port of S3.
    let prefix: String

    var authenticator: Authenticator { admitter.authenticator }

    package init(_ files: Files, _ admitter: RequestAdmitter, prefix: String) {
        self.files = files
        self.admitter = admitter
        self.prefix = prefix
    }

    package func respond(
        to request: Request, from origin: RequestOrigin, noting record: inout RequestRecord
    ) async throws -> Response {
        try admitter.requireService()
        try await authenticator.requireFormatVersion(4)
        throw HTTPError(status: 404, code: "not_found", message: "there is nothing here")
    }

    package func errorResponse(for error: any Error, to request: Request) -> ErrorResponse? {
        HTTPError(translating: error).map(ErrorResponse.init)
    }
}
