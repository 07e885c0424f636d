package import Frontend
package import HTTP
internal import Identity
internal import JSON

/// SCIM 2.0 (RFC 7643 and RFC 7644), with which an identity provider manages users and groups.
package struct SCIMService: ProtocolService {
    private static let prefix = ["scim", "v2"]
    /// The most memory that one parsed value takes.
    private static let valueByteCount = 256

    private let admitter: RequestAdmitter

    package init(_ admitter: RequestAdmitter) { self.admitter = admitter }

    package func respond(
        to request: Request, from origin: RequestOrigin, noting record: inout RequestRecord
    ) async throws -> Response {
        record.operation = "SCIM"
        try request.requirePlainBody()
        let authenticator = admitter.authenticator
        return try await admitter.serve(
            request, with: Credentials(from: origin.address), noting: &record
        ) {
            try await authenticator.admitGuest(from: origin.address)
        } handle: { guest, ticket in
            let provisioner = try await Provisioner(
                authenticator, token: request.authorizationToken ?? "", from: origin.address)
            let names = try request.target.names().filter { !$0.isEmpty }
            guard names.starts(with: Self.prefix) else { throw HTTPError.noResource }
            let body = try await request.readBody(
                byteCountMax: Value.limits.byteCountMax, from: guest, ticket, authenticator
            ) { $0 + min($0 / 2, Value.limits.valueCountMax) * Self.valueByteCount }
            defer { body.lease?.release() }
            // The token may have been revoked while the client held back the body.
            if request.hasBody { try await provisioner.checkToken() }
            let call = SCIMCall(
                provisioner: provisioner, base: ([origin.url] + Self.prefix).joined(separator: "/"),
                query: .object(
                    try request.target.queryItems().reduce(into: [:]) {
                        $0[$1.name] = .string($1.value)
                    }),
                body: body.bytes)
            return try await call.respond(
                to: request.method, at: Array(names.dropFirst(Self.prefix.count)))
        }
    }

    package func errorResponse(for error: any Error, to request: Request, _: RequestRecord)
        -> ErrorResponse?
    {
        HTTPError(translating: error).map { ErrorResponse($0.scimResponse, code: $0.code) }
    }
}
