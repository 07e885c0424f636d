internal import APIModel
internal import Files
package import Frontend
package import HTTP
internal import Identity

// Passes each request through admission control and to its handler.
extension RESTService: ProtocolService {
    package func respond(
        to request: Request, from origin: RequestOrigin, noting record: inout RequestRecord
    ) async throws -> Response {
        if let response = request.preflightResponse { return response }
        let (route, parameters) = try Self.router.route(for: request)
        record.operation = route.name
        record.kind = route.definition.rawBodies.isEmpty ? .interactive : .upload
        record.item = (parameters["file_id"] ?? parameters["folder_id"]).flatMap { ItemID($0) }
        try request.requirePlainBody(
            orCompressed: route.definition.rawBodies.contains(where: \.mayBeCompressed))
        try admitter.requireService()
        let credentials =
            try await signedCredentials(of: request, from: origin)
            ?? (route.requirement == nil
                ? Credentials(from: origin.address) : Credentials(of: request, from: origin))
        let firstRead = firstRead(of: request, parameters, record)
        var hasWaited = false
        defer { if hasWaited { record.kind = .wait } }
        return try await admitter.serve(request, with: credentials, noting: &record) {
            guard let requirement = route.requirement else {
                return try await authenticator.admitGuest(from: credentials.address)
            }
            return try await authenticator.admit(
                credentials, needing: requirement, firstRead: firstRead)
        } handle: { caller, ticket in
            if let expected = request.header("Cairn-Account"), caller.account != .guest,
                expected != "\(caller.account)"
            {
                throw HTTPError(
                    status: 401, code: "account_changed",
                    message: "this request is for another account; log in to that account again")
            }
            var caller = caller
            caller.device = request.header("Cairn-Device").flatMap { UInt64($0, radix: 16) }
            if route.mayBePartial { caller.skippedRegions = SkippedRegions() }
            let call = APICall(request, origin, caller, parameters, ticket)
            defer {
                call.bodyMemory?.release()
                hasWaited = call.hasWaited
            }
            var response = try await route.run(self, call)
            if caller.skippedRegions?.isEmpty == false {
                response.headers.append(HeaderField("Cairn-Partial", "region_unavailable"))
            }
            return route.isCompressible ? response.compressed(for: request) : response
        }
    }

    package func errorResponse(for error: any Error, to request: Request, _: RequestRecord)
        -> ErrorResponse?
    {
        (HTTPError.translating(error) as? HTTPError).map(ErrorResponse.init)
    }

    /// A request that reads an item begins with a query of its drive, and so does a large upload.
    private func firstRead(
        of request: Request, _ parameters: [String: String], _ record: RequestRecord
    ) -> FirstRead? {
        let isLarge =
            record.kind == .upload
            && request.byteCountDeclared ?? 0 > files.settings.smallByteCountMax
        guard request.method == "GET" || request.method == "HEAD" || isLarge else { return nil }
        if let item = record.item { return .drive(item.drive) }
        return parameters["file_id"] ?? parameters["folder_id"] == "root" ? .ownDrive : nil
    }
}

extension HTTPError {
    /// Translates the errors of the layers below. Other errors are returned as they are.
    static func translating(_ error: any Error) -> any Error {
        guard let error = error as? FieldError else {
            return HTTPError(translating: error) ?? error
        }
        return HTTPError(
            status: 400, code: error.location == .query ? "bad_query" : "bad_field",
            message: error.description, details: error.name.isEmpty ? [:] : ["field": error.name])
    }
}
