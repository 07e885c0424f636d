internal import Accounts
internal import Cluster
internal import Control
internal import Drive
internal import Files
internal import HTTP
internal import JSON
internal import Schema
internal import World

// Handlers for administrators: cluster status, accounts, groups, domains and all links.
extension API {
    func showCluster(_ call: APICall) async throws -> Response {
        .json(try await clusterStatus())
    }

    func listAccounts(_ call: APICall) async throws -> Response {
        let page = try await directory.accounts(
            matching: call.query("q") ?? "", after: call.count("cursor") ?? 0,
            countMax: Int(call.limit(100)), withDisabled: true)
        var items: [JSONValue] = []
        for info in page.accounts {
            if let found = try await logins.account(AccountQuery(account: info.account)) {
                items.append(try await described(found))
            }
        }
        return .page(items, cursor: page.cursor.map { "\($0)" })
    }

    /// Queries a drive with its owner's rights. Returns nil if the account hasn't used its drive
    /// yet.
    private func queryAsOwner(
        _ question: DriveQueryQuestion, in drive: UInt64
    ) async throws -> DriveQueryAnswerAnswer? {
        do {
            return try await files.ask(question, in: drive, Requester(ownerOf: drive))
        } catch let error as DriveError where error.code == .noDrive { return nil }
    }

    private func described(_ found: AccountAnswer) async throws -> JSONValue {
        let info = found.account
        var byteCountUsed: UInt64 = 0
        if case .driveStat(let stat) = try await queryAsOwner(
            .driveStat(DriveStatQuery()), in: found.drive)
        {
            byteCountUsed = stat.drive.byteCountUsed
        }
        return object([
            ("user_id", .string("\(info.account)")), ("name", .string(info.row.name)),
            ("display_name", .string(info.row.visibleName)),
            ("email", info.row.email.map { .string($0) } ?? .null),
            ("status", .string("\(info.row.status)")),
            ("is_administrator", .boolean(info.row.isAdministrator)),
            ("quota", info.row.byteCountMax.map { number($0) } ?? .null),
            ("effective_quota", number(found.byteCountMax)), ("used", number(byteCountUsed)),
            ("group_ids", array(found.groups.map { JSONValue(.string("\($0.group)")) })),
            ("created_at", .string(time(info.row.created))),
        ])
    }

    /// Creates an account, and returns its first login link and its temporary password.
    func addAccount(_ call: APICall) async throws -> Response {
        let fields = try await call.body()
        let name = try fields.required("name")
        let (password, verifier) = try await logins.generatePassword()
        let create = CreateAccount(
            name: name, displayName: try fields.text("display_name") ?? name,
            email: try fields.text("email"),
            isAdministrator: try fields.flag("is_administrator") ?? false, password: verifier,
            byteCountMax: try fields.integer("quota").map { UInt64(max(0, $0)) })
        let made = try await command(.createAccount(create), call, keeping: password)
        let account = made.number ?? 0
        return .json(
            object(
                [("user_id", .string("\(account)")), ("name", .string(name))]
                    + firstLogin(of: account, try call.secret(in: made.memo) ?? password, call)),
            status: 201)
    }

    private func firstLogin(
        of account: UInt64, _ password: String, _ call: APICall
    ) -> [(String, JSONValue.Content)] {
        [
            ("password", .string(password)),
            (
                "login_link",
                .string(LoginLink(account: account, password: password).address(at: call.page))
            ),
            ("expires_at", .string(time(TemporaryPassword.end(of: password)))),
        ]
    }

    func changeAccount(_ call: APICall) async throws -> Response {
        let fields = try await call.body()
        let account = UInt64(call.names[2]) ?? 0
        var change = ChangeAccount()
        if let status = try fields.text("status") {
            guard let status = ["active": AccountStatus.active, "disabled": .disabled][status]
            else {
                throw HTTPError(
                    status: 400, code: "bad_field", message: "`status` is active or disabled")
            }
            change.status = SetAccountStatus(account: account, status: status)
        }
        if fields.has("quota") || fields.has("email") {
            let quota = try fields.integer("quota").map { UInt64(max(0, $0)) }
            change.update = UpdateAccount(
                account: account, email: try fields.text("email"), byteCountMax: quota,
                hasDefaultQuota: fields.has("quota") && quota == nil ? true : nil)
        }
        var password: String?
        var request = call.requestID
        if try fields.flag("reset_password") == true {
            let (drawn, verifier) = try await logins.generatePassword()
            change.password = SetPassword(account: account, password: verifier)
            password = drawn
            request = try call.requestID(keeping: drawn)
        }
        let answer = try await logins.command(
            by: call.person.account, from: call.request.remote.host, request: request
        ) {
            guard try await logins.account(AccountQuery(account: account)) != nil else {
                throw HTTPError(
                    status: 404, code: "no_account", message: "there is no such account")
            }
            return .changeAccount(change)
        }
        var members: [(String, JSONValue.Content)] = [("user_id", .string("\(account)"))]
        if let password {
            members += firstLogin(of: account, try call.secret(in: answer.memo) ?? password, call)
        }
        return .json(object(members))
    }

    // MARK: Groups and domains

    func listGroups(_ call: APICall) async throws -> Response {
        .page(
            try await directory.allGroups().map { info in
                object([
                    ("group_id", .string("\(info.group)")), ("name", .string(info.row.name)),
                    ("member_count", number(info.row.memberCount)),
                ])
            })
    }

    func addGroup(_ call: APICall) async throws -> Response {
        let create = CreateGroup(name: try await call.body().required("name"), notes: "")
        let made = try await command(.createGroup(create), call)
        return .json(object([("group_id", .string("\(made.number ?? 0)"))]), status: 201)
    }

    func removeGroup(_ call: APICall) async throws -> Response {
        try await carryOut(.removeGroup(RemoveGroup(group: call.group)), call)
    }

    func addMember(_ call: APICall) async throws -> Response {
        try await carryOut(
            .addMembers(AddMembers(group: call.group, accounts: [call.member])), call)
    }

    func removeMember(_ call: APICall) async throws -> Response {
        try await carryOut(
            .removeMembers(RemoveMembers(group: call.group, accounts: [call.member])), call)
    }

    func listDomains(_ call: APICall) async throws -> Response {
        .page(try await directory.allDomains().map { object([("name", .string($0.name))]) })
    }

    func addDomain(_ call: APICall) async throws -> Response {
        try await carryOut(.putDomain(PutDomain(name: call.names[2], notes: "")), call)
    }

    func removeDomain(_ call: APICall) async throws -> Response {
        try await carryOut(.removeDomain(RemoveDomain(name: call.names[2])), call)
    }

    private func carryOut(_ body: ControlCommandBody, _ call: APICall) async throws -> Response {
        _ = try await command(body, call)
        return .noContent
    }

    /// The control group checks the administrator's rights.
    private func command(
        _ body: ControlCommandBody, _ call: APICall, keeping secret: String? = nil
    ) async throws -> ControlAnswer {
        let request = try secret.flatMap { try call.requestID(keeping: $0) } ?? call.requestID
        return try await logins.command(
            body, by: call.person.account, call.request.remote.host, request: request)
    }

    // MARK: Links

    /// Scans the drives of all accounts. The cursor holds the last finished account and,
    /// optionally, a position in the next account's drive.
    func listLinks(_ call: APICall) async throws -> Response {
        let cursor = try (call.query("cursor") ?? "").split(separator: "-").map { part in
            guard let number = UInt64(part) else { throw DriveError(code: .cursorInvalid) }
            return number
        }
        let countMax = try call.limit(100)
        var (finished, before) = (cursor.first ?? 0, cursor.dropFirst().first)
        let page = try await directory.accounts(after: finished, countMax: 100, withDisabled: true)
        var items: [JSONValue] = []
        for account in page.accounts.map(\.account) {
            guard items.count < countMax else { return .page(items, cursor: "\(finished)") }
            let drive = SharedWithMeDrives.drive(ofAccount: account)
            let query = SharesQuery(before: before.take(), countMax: countMax)
            if case .shares(let shared) = try await queryAsOwner(.shares(query), in: drive) {
                for item in shared.items {
                    let access = AccessAnswer(owner: account, links: item.links, isCut: false)
                    items += await shares(in: access, drive, [item.info.entry.item: item.info.name])
                }
                if let rest = shared.before { return .page(items, cursor: "\(finished)-\(rest)") }
            }
            finished = account
        }
        return .page(items, cursor: page.cursor.map { "\($0)" })
    }

    func removeLink(_ call: APICall) async throws -> Response {
        let id = try ShareID(call.names[2], call)
        guard case .link(let token) = id.target else { throw DriveError(code: .noLink) }
        var owner = Requester(ownerOf: id.item.drive)
        // The drive's audit log records this address.
        owner.actor.address = "administrator \(call.person.account)"
        _ = try await files.change(
            .removeLink(RemoveLink(token: token)), in: id.item.drive, owner, request: call.requestID
        )
        return .noContent
    }
}

/// Path parameters of `admin/groups/{group_id}/members/{user_id}`. No group or account has the
/// number 0.
extension APICall {
    fileprivate var group: UInt64 { UInt64(names[2]) ?? 0 }
    fileprivate var member: AccountNumber { AccountNumber(account: UInt64(names[4]) ?? 0) }
}
