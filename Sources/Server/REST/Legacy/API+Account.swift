internal import Accounts
internal import Control
internal import Files
internal import HTTP
internal import JSON
internal import Schema
internal import World

// Handlers for login, logout and the caller's account.
extension API {
    func logIn(_ call: APICall) async throws -> Response {
        let fields = try await call.body()
        let isBrowser = try fields.flag("cookie") ?? false
        if isBrowser { try SessionCookie.requireSameOrigin(call.request) }
        let login = try await logins.logIn(
            fields.required("name"), fields.required("password"), code: fields.text("code"),
            newPassword: fields.text("new_password"), newDisplayName: fields.text("display_name"),
            as: fields.text("client_name") ?? "unnamed", from: call.request.remote.host)
        return .json(
            object([
                ("token", isBrowser ? .null : .string(login.token.text)),
                ("expires_at", login.expires.map { .string(time($0)) } ?? .null),
                ("user", person(login.person).content),
                ("gateways", await gatewayURLs(call)),
            ]), isBrowser ? [SessionCookie.header(login.token, for: call.request)] : [])
    }

    func showLoginLink(_ call: APICall) async throws -> Response {
        let account = try await logins.account(
            ofLink: call.body().required("code"), from: call.request.remote.host)
        return .json(
            object([
                ("name", .string(account.row.name)),
                ("display_name", .string(account.row.visibleName)),
            ]))
    }

    func logOut(_ call: APICall) async throws -> Response {
        try await logins.revoke(
            call.session.token, of: call.person.account, call.request.remote.host)
        return Response(status: 204, headers: [SessionCookie.header(nil, for: call.request)])
    }

    func me(_ call: APICall) async throws -> Response {
        let answer = try await files.ask(
            .driveStat(DriveStatQuery()), in: call.person.drive, call.person)
        guard case .driveStat(let found) = answer,
            case .object(var members) = person(call.person).content
        else { throw DriveError(code: .malformed) }
        let quota = object([
            ("total", number(found.drive.byteCountMax)),
            ("used", number(found.drive.byteCountUsed)),
            ("reserved", number(found.drive.byteCountReserved)),
        ])
        guard
            let account = try await logins.account(AccountQuery(account: call.person.account))?
                .account.row
        else { throw Authenticator.unauthorized }
        members.append(JSONMember("display_name", JSONValue(.string(account.visibleName))))
        members.append(
            JSONMember("has_two_factor", JSONValue(.boolean(account.hasSecondFactor))))
        let unreadCount = (found.drive.noticeNext ?? 1) - 1 - (found.drive.noticeSeen ?? 0)
        members.append(JSONMember("unread_count", JSONValue(number(unreadCount))))
        let title = try await logins.settings()[.clusterTitle].text ?? ""
        members.append(JSONMember("cluster_title", JSONValue(.string(title))))
        members.append(JSONMember("quota", quota))
        members.append(JSONMember("file_count", JSONValue(number(found.drive.itemCount))))
        return .json(JSONValue(.object(members)))
    }

    private func person(_ person: Requester) -> JSONValue {
        object([
            ("user_id", .string("\(person.account)")), ("name", .string(person.name)),
            ("is_administrator", .boolean(person.isAdministrator)),
        ])
    }

    func setPassword(_ call: APICall) async throws -> Response {
        let fields = try await call.body()
        try await logins.changePassword(
            of: call.session, fields.required("password"), to: fields.required("new_password"),
            from: call.request.remote.host, request: call.requestID)
        return .noContent
    }

    func generateTwoFactorSecret(_ call: APICall) async throws -> Response {
        let (secret, address) = try logins.generateSecret(for: call.session)
        return .json(object([("secret", .string(secret)), ("uri", .string(address))]))
    }

    func setSecondFactor(_ call: APICall) async throws -> Response {
        let fields = try await call.body()
        let codes = try logins.generateRecoveryCodes()
        let drawn = codes.joined(separator: " ")
        let answer = try await logins.setSecondFactor(
            fields.required("secret"), code: fields.required("code"),
            password: fields.required("password"), recoveryCodes: codes, for: call.session,
            from: call.request.remote.host, request: call.requestID(keeping: drawn))
        let first = try call.secret(in: answer.memo) ?? drawn
        let items = array(first.split(separator: " ").map { JSONValue(.string(String($0))) })
        return .json(object([("recovery_codes", items)]))
    }

    func removeSecondFactor(_ call: APICall) async throws -> Response {
        try await logins.removeSecondFactor(
            password: call.body().required("password"), for: call.session,
            from: call.request.remote.host, request: call.requestID)
        return .noContent
    }

    func tokens(_ call: APICall) async throws -> Response {
        let items = try await logins.tokens(of: call.person.account).map { item in
            object([
                ("token_id", .string("\(item.token)")), ("kind", .string("\(item.row.kind)")),
                ("name", .string(item.row.name)), ("created_at", .string(time(item.row.created))),
                ("expires_at", item.row.expires.map { .string(time($0)) } ?? .null),
                ("is_read_only", .boolean(item.row.isReadOnly)),
                ("is_current", .boolean(item.token == call.session.token)),
            ])
        }
        return .json(object([("items", array(items))]))
    }

    func makeToken(_ call: APICall) async throws -> Response {
        let fields = try await call.body()
        let token = try BearerToken.draw()
        let answer = try await logins.add(
            token, fields.required("name"), isReadOnly: fields.flag("is_read_only") ?? false,
            for: call.session, call.request.remote.host,
            request: call.requestID(keeping: token.text))
        let text = try call.secret(in: answer.memo) ?? token.text
        return .json(object([("token", .string(text))]), status: 201)
    }

    func revokeToken(_ call: APICall) async throws -> Response {
        guard let token = UInt64(call.names[2]) else {
            throw HTTPError(status: 404, code: "no_account_token", message: "no such token")
        }
        try await logins.revoke(
            token, of: call.person.account, call.request.remote.host, request: call.requestID)
        return .noContent
    }
}
