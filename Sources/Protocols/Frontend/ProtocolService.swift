package import HTTP

/// One of the protocols in which clients talk to a gateway, such as REST or WebDAV. It translates
/// requests into the use cases of `Files` and `Identity`, and has no rules of its own.
///
/// Its methods run on the loop of the HTTP server that calls them.
package protocol ProtocolService: Sendable {
    func respond(
        to request: Request, from origin: RequestOrigin, noting record: inout RequestRecord
    ) async throws -> Response

    /// Puts an error of `respond` into the protocol's form. Returns nil for an unexpected error,
    /// which the gateway logs. An `HTTPError` is never unexpected.
    func errorResponse(for error: any Error, to request: Request, _: RequestRecord)
        -> ErrorResponse?
}

/// The response to a failed request, and the error's code for the access log.
package struct ErrorResponse {
    package let response: Response
    package let code: String

    package init(_ response: Response, code: String) {
        self.response = response
        self.code = code
    }

    /// The error as JSON.
    package init(_ error: HTTPError) { self.init(error.response, code: error.code) }
}
