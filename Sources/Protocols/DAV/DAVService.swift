package import Files
package import Frontend
package import HTTP
internal import Identity
package import Thumbnails

/// WebDAV (RFC 4918), and the dialect of the Nextcloud and ownCloud apps. It translates requests
/// into the use cases of `Files` and `Identity`.
///
/// Only an API token in the `Authorization` header gives access. Cookies don't, so no other site
/// can make a browser use its session here.
package final class DAVService: ProtocolService {
    let files: Files
    let admitter: RequestAdmitter
    let thumbnails: Thumbnails
    /// Tells sync apps that the server has gone back in time, like a new epoch.
    let rollbackCount: @Sendable () async -> UInt64

    var authenticator: Authenticator { admitter.authenticator }

    package init(
        _ files: Files, _ admitter: RequestAdmitter, _ thumbnails: Thumbnails,
        rollbackCount: @escaping @Sendable () async -> UInt64
    ) {
        self.rollbackCount = rollbackCount
        self.files = files
        self.admitter = admitter
        self.thumbnails = thumbnails
    }

    package func respond(
        to request: Request, from origin: RequestOrigin, noting record: inout RequestRecord
    ) async throws -> Response {
        let names = try request.target.itemNames()
        let route = try route(for: names, request.method)
        record.operation = route.name
        record.kind = route.isUpload ? .upload : .interactive
        try request.requirePlainBody()
        var credentials = Credentials(from: origin.address)
        if route.access == .signed {
            credentials = try await self.credentials(ofDirectURL: names, from: origin.address)
        } else if route.access != .anonymous {
            credentials.token = request.authorizationToken
        }
        return try await admitter.serve(request, with: credentials, noting: &record) {
            try await authenticate(credentials, for: route, request)
        } handle: { caller, ticket in
            let call = try DAVCall(request, origin, caller, ticket, names: names)
            defer { call.bodyMemory?.release() }
            if route.access == .write, !route.takesConditions,
                request.header("If-Match") ?? request.header("If-Unmodified-Since") != nil
            {
                throw DAVError(
                    501, "bad_condition", "this request can't have a condition; leave it out")
            }
            if route.access == .read || route.access == .write { try await applyIfHeader(to: call) }
            let response = try await route.run(call)
            return response.status == 207 ? response.compressed(for: request) : response
        }
    }

    package func errorResponse(for error: any Error, to request: Request, _: RequestRecord)
        -> ErrorResponse?
    {
        guard let error = DAVError(translating: error) else { return nil }
        let response = OCSEnvelope(for: request)?.response(for: error) ?? error.response
        return ErrorResponse(response, code: error.code)
    }

    private func authenticate(_ credentials: Credentials, for route: DAVRoute, _ request: Request)
        async throws -> Caller
    {
        guard route.access != .anonymous else {
            return try await authenticator.admitGuest(from: credentials.address)
        }
        // A read begins with a query of the caller's drive, and so does a large upload.
        let isLarge =
            route.isUpload && request.byteCountDeclared ?? 0 > files.settings.smallByteCountMax
        return try await authenticator.admit(
            credentials, needing: AuthRequirement([.apiToken], writes: route.access == .write),
            firstRead: route.access == .read || isLarge ? .ownDrive : nil)
    }
}
