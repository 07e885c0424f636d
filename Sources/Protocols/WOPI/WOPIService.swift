package import Files
package import Frontend
package import HTTP
internal import Identity
internal import JSON
package import Office
internal import World

/// Translates WOPI, in which an office editor reads, locks and saves files for its users, into the use
/// cases of `Files`.
package final class WOPIService: ProtocolService {
    private enum Operation: String {
        case checkFileInfo = "wopi_check_file_info"
        case getFile = "wopi_get_file"
        case putFile = "wopi_put_file"
        case getLock = "wopi_get_lock"
        case changeLock = "wopi_change_lock"
    }

    private let files: Files
    private let admitter: RequestAdmitter
    private let office: Office

    package init(_ files: Files, _ admitter: RequestAdmitter, _ office: Office) {
        self.files = files
        self.admitter = admitter
        self.office = office
    }

    package func respond(
        to request: Request, from origin: RequestOrigin, noting record: inout RequestRecord
    ) async throws -> Response {
        let (operation, id) = try Self.route(request)
        (record.operation, record.item) = (operation.rawValue, id)
        record.kind = operation == .putFile ? .upload : .interactive
        try request.requirePlainBody()
        try admitter.requireService()
        let token = try request.target.queryItem("access_token") ?? request.authorizationToken ?? ""
        let credentials = try await office.credentials(token: token, for: id, from: origin.address)
        let requirement = AuthRequirement(
            [.session, .apiToken, .link], writes: operation == .putFile || operation == .changeLock)
        return try await admitter.serve(request, with: credentials, noting: &record) {
            try await admitter.authenticator.admit(credentials, needing: requirement)
        } handle: { caller, _ in
            // A running transfer ends with its token, which ends when the editor is replaced.
            let caller = try await caller.requiring { [office] in
                _ = try await office.credentials(token: token, for: id, from: $0.address)
            }
            return switch operation {
            case .checkFileInfo: try await describe(id, token: token, origin, caller)
            case .getFile: try await download(id, request, caller)
            case .putFile: try await save(id, request, caller)
            case .getLock: Response(headers: try await lockHeaders(of: id, caller))
            case .changeLock: try await changeLock(on: id, request, caller)
            }
        }
    }

    package func errorResponse(for error: any Error, to _: Request, _: RequestRecord)
        -> ErrorResponse?
    {
        guard let found = HTTPError(translating: error) else { return nil }
        var response = found.response
        switch ServiceError(error)?.kind {
        case .forbidden, .notFound: response.status = 401
        case .quotaExceeded: response.status = 413
        default: break
        }
        return ErrorResponse(response, code: found.code)
    }

    private static func route(_ request: Request) throws -> (Operation, ItemID) {
        let names = try request.target.names()
        guard (3...4).contains(names.count), names[1] == "files", let id = ItemID(names[2]) else {
            throw HTTPError(status: 404, code: "not_found", message: "this is no file's address")
        }
        switch (request.method, names.dropFirst(3).first, request.header("X-WOPI-Override")) {
        case ("GET", nil, _): return (.checkFileInfo, id)
        case ("GET", "contents", _): return (.getFile, id)
        case ("POST", "contents", "PUT"), ("POST", "contents", nil): return (.putFile, id)
        case ("POST", nil, "GET_LOCK"): return (.getLock, id)
        case ("POST", nil, "LOCK"), ("POST", nil, "REFRESH_LOCK"), ("POST", nil, "UNLOCK"):
            return (.changeLock, id)
        default:
            throw HTTPError(
                status: 501, code: "not_implemented", message: "this operation is not supported")
        }
    }

    // MARK: Content

    private func describe(_ id: ItemID, token: String, _ origin: RequestOrigin, _ caller: Caller)
        async throws -> Response
    {
        let item = try await files.item(id, for: caller)
        guard let file = item.file else {
            throw HTTPError(status: 404, code: "not_a_file", message: "this is a folder")
        }
        let (isGuest, mayEdit) = (caller.account == .guest, item.isEditable(by: caller))
        let name = isGuest ? "Guest" : await files.authenticator.directory.name(of: caller.account)
        // A token begins with its salt, which tells guests apart and is no secret.
        let user = isGuest ? "guest-\(token.prefix(8))" : "\(caller.account)"
        return .json([
            "BaseFileName": .string(item.name), "OwnerId": .string("\(id.drive.owner)"),
            "Size": .number(JSONNumber(Int(clamping: file.byteCount))),
            "Version": .string(file.tag.version), "LastModifiedTime": .string(file.saved.wopiText),
            "UserId": .string(user), "UserFriendlyName": .string(name),
            "IsAnonymousUser": .boolean(isGuest), "UserCanWrite": .boolean(mayEdit),
            "ReadOnly": .boolean(!mayEdit), "UserCanNotWriteRelative": .boolean(true),
            "SupportsLocks": .boolean(true), "SupportsGetLock": .boolean(true),
            "SupportsExtendedLockLength": .boolean(true), "SupportsUpdate": .boolean(true),
            "PostMessageOrigin": .string(origin.url),
        ])
    }

    private func download(_ id: ItemID, _ request: Request, _ caller: Caller) async throws
        -> Response
    {
        let content = try await files.content(of: id, for: caller)
        let headers =
            HeaderField.attachment(content.name, type: "application/octet-stream")
            + [.privateCaching, content.tag.header]
        return try await .content(
            content, tag: content.tag.description, headers: headers, for: request, from: files,
            caller)
    }

    private func save(_ id: ItemID, _ request: Request, _ caller: Caller) async throws -> Response {
        // Collabora has renamed its headers.
        func header(_ name: String) -> String? {
            request.header("X-COOL-WOPI-\(name)") ?? request.header("X-LOOL-WOPI-\(name)")
        }
        var save = OfficeSaveRequest()
        let text = request.header("X-WOPI-Lock")
        (save.lock, save.isAutosave) = (
            text.flatMap(OfficeLock.init), header("IsAutosave") == "true"
        )
        if let stated = header("Timestamp"), !stated.isEmpty {
            save.base = (WallTime(text: stated)?.nanosecondsSince1970 ?? 0) / 1_000
        }
        let source = BodySource(request: request)
        if let file = try await files.save(save, of: id, from: source, for: caller) {
            return .json(["LastModifiedTime": .string(file.saved.wopiText)], [file.tag.header])
        }
        // The edits are in a conflicted copy. With code 1010, Collabora asks its user what to do.
        let current = try await files.officeLock(on: id, for: caller)
        let saved = try await files.item(id, for: caller).file?.saved.nanosecondsSince1970 ?? 0
        let changed = JSONValue.Content.number(JSONNumber(1_010))
        var response = Response.json(
            save.base ?? saved / 1_000 == saved / 1_000
                ? [:] : ["COOLStatusCode": changed, "LOOLStatusCode": changed],
            [HeaderField("X-WOPI-Lock", current ?? "")])
        response.status = 409
        return response
    }

    // MARK: Locks

    private func lockHeaders(of id: ItemID, _ caller: Caller) async throws -> [HeaderField] {
        [HeaderField("X-WOPI-Lock", try await files.officeLock(on: id, for: caller) ?? "")]
    }

    private func changeLock(on id: ItemID, _ request: Request, _ caller: Caller) async throws
        -> Response
    {
        let old = request.header("X-WOPI-OldLock").map(OfficeLock.init)
        guard let lock = request.header("X-WOPI-Lock").flatMap(OfficeLock.init),
            old == nil || (old ?? nil) != nil
        else {
            throw HTTPError(
                status: 400, code: "bad_header", message: "a lock has 1 to 1,024 ASCII characters")
        }
        do {
            switch request.header("X-WOPI-Override") {
            case "LOCK":
                try await files.replaceOfficeLock(old ?? nil, with: lock, on: id, for: caller)
            case "UNLOCK": try await files.replaceOfficeLock(lock, with: nil, on: id, for: caller)
            default: try await files.refresh(lock, on: id, for: caller)
            }
        } catch  where ["locked", "no_lock"].contains(ServiceError(error)?.code) {
            return Response(status: 409, headers: try await lockHeaders(of: id, caller))
        }
        let file = try await files.item(id, for: caller).file
        return Response(headers: file.map { [$0.tag.header] } ?? [])
    }
}

extension EntityTag {
    fileprivate var version: String { description.filter { $0 != "\"" } }
    fileprivate var header: HeaderField { HeaderField("X-WOPI-ItemVersion", version) }
}

extension WallTime {
    /// The time with microseconds. Collabora sends it back in this form, and compares it as text.
    fileprivate var wopiText: String {
        let fraction = String(1_000_000 + nanosecondsSince1970 / 1_000 % 1_000_000).dropFirst()
        return "\(text.dropLast()).\(fraction)Z"
    }
}

extension Response {
    fileprivate static func json(
        _ members: KeyValuePairs<String, JSONValue.Content>, _ headers: [HeaderField] = []
    ) -> Response {
        let object = JSONValue(.object(members.map { JSONMember($0.key, JSONValue($0.value)) }))
        return Response(
            headers: headers + [
                HeaderField("Content-Type", "application/json"),
                HeaderField("Cache-Control", "no-store"),
            ], body: .bytes(Array(object.text.utf8)))
    }
}
