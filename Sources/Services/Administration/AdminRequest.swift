package import APIModel
internal import Cluster
internal import Control
package import Identity
package import Schema

/// One caller's use of an operation, with what operations need from the cluster.
package struct AdminRequest: Sendable {
    /// Ends a dry run at the point where the operation would make its first change.
    struct DryRunEnded: Error {}

    let administration: Administration
    var caller: Caller
    private let site: String?
    private let isDryRun: Bool

    init(_ administration: Administration, _ caller: Caller, site: String?, isDryRun: Bool) {
        self.administration = administration
        self.caller = caller
        self.site = site
        self.isDryRun = isDryRun
    }

    package var authenticator: Authenticator { administration.authenticator }
    var control: UserDirectory { authenticator.directory }

    // MARK: Changing

    /// Runs the command that `prepare` returns. A retry gets the first attempt's answer, so checks
    /// and lookups belong into `prepare`.
    func answer(to prepare: () async throws -> ControlCommandBody) async throws -> ControlAnswer {
        guard isDryRun else {
            return try await authenticator.command(
                from: .administrator(caller), request: caller.request, preparing: prepare)
        }
        try await check(prepare())
        throw DryRunEnded()
    }

    /// Like `answer(to:)`, for an operation without output.
    @discardableResult
    package func change(_ prepare: () async throws -> ControlCommandBody) async throws
        -> API.NoContent
    {
        _ = try await answer(to: prepare)
        return API.NoContent()
    }

    /// The request for one change of an operation that makes several.
    package func part(_ number: Int) -> AdminRequest {
        var part = self
        part.caller.request = caller.request?.part(number)
        return part
    }

    /// Like `answer(to:)`, for a command that stores the hash of a secret. Returns the secret of
    /// the first attempt.
    func answer(keeping secret: String, to prepare: () async throws -> ControlCommandBody)
        async throws -> (ControlAnswer, secret: String)
    {
        var keeping = self
        keeping.caller.request = try caller.request?.keeping(secret)
        let answer = try await keeping.answer(to: prepare)
        return (answer, try caller.request?.secret(in: answer.memo) ?? secret)
    }

    /// Throws if the control group would refuse the command now.
    func check(_ body: ControlCommandBody) async throws {
        let trial = TrialQuery(
            command: ControlCommand(actor: caller.account.rawValue, body: body),
            time: await authenticator.groups.timeAgreed())
        _ = try await authenticator.query(trial, by: caller.account)
    }

    // MARK: Finding

    /// Finds an account by its ID or its name. A team's name is `team:NAME`.
    func account(_ word: String) async throws -> AccountAnswer {
        guard word.utf8.count <= 253 else { throw ControlError(code: .noAccount) }
        return try await control.ask(
            UInt64(word).map { AccountQuery(account: $0) } ?? AccountQuery(name: word))
    }

    func number(ofAccount word: String) async throws -> UInt64 {
        try await account(word).account.account
    }

    /// Finds a group by its ID or its name.
    func number(ofGroup word: String) async throws -> UInt64 {
        if let number = UInt64(word) { return number }
        if word.utf8.count <= 253,
            case .groups(let found) = try await control.ask(.group(GroupQuery(name: word))),
            let group = found.groups.first
        {
            return group.group
        }
        throw ServiceError(
            .notFound, "no_group",
            "there is no group \(word.prefix(253)); `cairn admin group list` lists them")
    }

    /// Nil stands for the default region.
    func region(named name: String?) async throws -> UInt32? {
        guard let name else { return nil }
        return try await control.regions().region(named: name)
    }

    /// The URL of the web page. Nil if no gateway has announced its address yet.
    func page() async throws -> String? {
        if let site { return site }
        let url = try await control.settings()[.clusterURL]
        guard url.isEmpty else { return url.hasSuffix("/") ? String(url.dropLast()) : url }
        return try await control.nodes().first { $0.row.state == .active && $0.row.roles.gateway }
            .flatMap(\.row.httpAddress).map { "https://\($0)" }
    }
}

extension ServiceError {
    package static func badField(_ message: String) -> ServiceError {
        ServiceError(.invalid, "bad_field", message)
    }
}
