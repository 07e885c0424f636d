package import Files
package import Frontend
package import HTTP
internal import Identity
package import Thumbnails

/// Translates DAV requests into the use cases of `Files` and `Identity`.
package final class DAVService: ProtocolService {
    let files: Files
    let admitter: RequestAdmitter
    let thumbnails: Thumbnails

    var authenticator: Authenticator { admitter.authenticator }

    package init(_ files: Files, _ admitter: RequestAdmitter, _ thumbnails: Thumbnails) {
        self.files = files
        self.admitter = admitter
        self.thumbnails = thumbnails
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
