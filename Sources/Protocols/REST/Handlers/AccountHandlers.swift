internal import APIModel
internal import Administration
internal import Files
internal import Identity

// Handlers for login, logout and the caller's account.
extension RESTService {
    static let accountRoutes = [
        Route(logIn), Route(getLoginLink), Route(logOut), Route(getMe), Route(changePassword),
        Route(createTwoFactorSecret), Route(enableTwoFactor), Route(disableTwoFactor),
        Route(listTokens), Route(createToken), Route(revokeToken), Route(findRecipients),
        Route(confirmLogin), Route(listCredentials), Route(createAccessKey), Route(getPush),
        Route(subscribeToPush), Route(unsubscribeFromPush), Route(requestPasswordReset),
        Route(updateMe), Route(requestEmailChange), Route(confirmEmail),
    ]

    private func logIn(_ input: API.LogIn, _ call: APICall) async throws -> API.Session {
        if input.usesCookie { try SessionCookie.requireSameOrigin(call.request) }
        var login = LoginRequest(name: input.name, password: input.password)
        login.code = input.code
        login.newPassword = input.newPassword
        login.newDisplayName = input.displayName
        if let name = input.clientName { login.clientName = name }
        let session = try await authenticator.logIn(login, for: call.caller)
        return await hand(over: session, usesCookie: input.usesCookie, call)
    }

    func hand(over session: Session, usesCookie: Bool, _ call: APICall) async -> API.Session {
        if usesCookie {
            call.responseHeaders.append(SessionCookie.header(session.token, for: call.origin))
        }
        let gateways = await gatewayURLs(call)
        return API.Session {
            $0.token = usesCookie ? nil : session.token
            $0.expires = session.expires
            $0.user = API.User(session.account)
            $0.gateways = gateways
        }
    }

    private func getLoginLink(_ input: API.GetLoginLink, _ call: APICall) async throws
        -> API.UserName
    {
        API.UserName(try await authenticator.user(ofLoginLink: input.code, for: call.caller))
    }

    private func logOut(_: API.LogOut, _ call: APICall) async throws {
        try await authenticator.logOut(for: call.caller)
        call.responseHeaders.append(SessionCookie.header(nil, for: call.origin))
    }

    func getMe(_: API.GetMe, _ call: APICall) async throws -> API.User {
        var user = API.User(try await authenticator.account(for: call.caller))
        user.clusterTitle = try await authenticator.clusterTitle()
        let usage = try await files.usage(for: call.caller)
        user.unreadCount = Int(clamping: usage.unreadNotificationCount)
        user.itemCount = Int(clamping: usage.itemCount)
        user.quota = API.Quota {
            $0.total = Int(clamping: usage.quota)
            $0.used = Int(clamping: usage.used)
            $0.reserved = Int(clamping: usage.reserved)
            $0.metadata = Int(clamping: usage.metadata)
        }
        return user
    }

    private func requestPasswordReset(_ input: API.RequestPasswordReset, _ call: APICall)
        async throws
    {
        try await authenticator.requestPasswordReset(of: input.name, for: call.caller)
    }

    private func updateMe(_ input: API.UpdateMe, _ call: APICall) async throws {
        try await authenticator.setDisplayName(input.displayName, for: call.caller)
    }

    private func requestEmailChange(_ input: API.RequestEmailChange, _ call: APICall) async throws {
        try await authenticator.requestEmailChange(to: input.email, for: call.caller)
    }

    private func confirmEmail(_ input: API.ConfirmEmail, _ call: APICall) async throws {
        try await authenticator.confirmEmail(input.code, for: call.caller)
    }

    private func findRecipients(_ input: API.FindRecipients, _ call: APICall) async throws
        -> API.Recipients
    {
        let found = try await authenticator.findRecipients(
            matching: input.text ?? "", for: call.caller)
        return API.Recipients {
            $0.users = found.users.map { API.UserName($0) }
            $0.groups = found.groups
        }
    }

    // MARK: Web push

    private func getPush(_: API.GetPush, _ call: APICall) async throws -> API.PushStatus {
        let status = try await authenticator.push.pushStatus(for: call.caller)
        return API.PushStatus { ($0.key, $0.endpoint) = status }
    }

    private func subscribeToPush(_ input: API.SubscribeToPush, _ call: APICall) async throws {
        try await authenticator.push.subscribeToPush(
            at: input.endpoint, key: input.key, secret: input.secret, for: call.caller)
        // This creates the drive of a new user, without which no notification is sent.
        _ = try await files.feed.notificationSettings(for: call.caller)
    }

    private func unsubscribeFromPush(_: API.UnsubscribeFromPush, _ call: APICall) async throws {
        try await authenticator.push.unsubscribeFromPush(for: call.caller)
    }

    // MARK: Credentials

    private func changePassword(_ input: API.ChangePassword, _ call: APICall) async throws {
        try await authenticator.changePassword(
            input.password, to: input.newPassword, code: input.code,
            revokingTokens: input.revokesTokens, for: call.caller)
    }

    private func confirmLogin(_ input: API.ConfirmLogin, _ call: APICall) async throws {
        try await authenticator.confirmLogin(
            password: input.password, code: input.code, for: call.caller)
    }

    private func createTwoFactorSecret(_: API.CreateTwoFactorSecret, _ call: APICall) async throws
        -> API.TwoFactorSecret
    {
        API.TwoFactorSecret {
            ($0.secret, $0.uri) = authenticator.generateTwoFactorSecret(for: call.caller)
        }
    }

    private func enableTwoFactor(_ input: API.EnableTwoFactor, _ call: APICall) async throws
        -> API.RecoveryCodes
    {
        let codes = try await authenticator.enableTwoFactor(
            secret: input.secret, code: input.code, password: input.password, for: call.caller)
        return API.RecoveryCodes { $0.codes = codes }
    }

    private func disableTwoFactor(_ input: API.DisableTwoFactor, _ call: APICall) async throws {
        try await authenticator.disableTwoFactor(
            password: input.password, code: input.code, for: call.caller)
    }

    private func listTokens(_: API.ListTokens, _ call: APICall) async throws
        -> API.ResultPage<API.Token>
    {
        let tokens = try await authenticator.listTokens(for: call.caller)
        return API.ResultPage(tokens.map { API.Token($0) }, total: tokens.count)
    }

    private func listCredentials(_: API.ListCredentials, _ call: APICall) async throws
        -> API.ResultPage<API.Token>
    {
        let all = try await authenticator.listCredentials(of: call.caller.account, for: call.caller)
        return API.ResultPage(all.map { API.Token($0) })
    }

    private func createToken(_ input: API.CreateToken, _ call: APICall) async throws -> API.NewToken
    {
        let (id, secret) = try await authenticator.createToken(
            input.name, isReadOnly: input.isReadOnly,
            isAdministrative: input.scope == .administration,
            for: call.caller)
        return API.NewToken { ($0.id, $0.token) = ("\(id)", secret) }
    }

    private func createAccessKey(_ input: API.CreateAccessKey, _ call: APICall) async throws
        -> API.NewAccessKey
    {
        let key = try await authenticator.createAccessKey(
            input.name, isReadOnly: input.isReadOnly,
            for: call.caller)
        return API.NewAccessKey {
            ($0.token, $0.id, $0.secret) = ("\(key.token)", key.id, key.secret)
        }
    }

    private func revokeToken(_ input: API.RevokeToken, _ call: APICall) async throws {
        // An invalid token ID becomes 0, which matches no token.
        try await authenticator.revokeToken(
            UInt64(input.token) ?? 0, for: call.caller)
    }
}

extension API.User {
    fileprivate init(_ account: Account) {
        self.init()
        id = "\(account.user.id)"
        name = account.user.name
        displayName = account.user.displayName
        isAdministrator = account.isAdministrator
        isAuditor = account.isAuditor
        hasTwoFactor = account.hasTwoFactor
    }
}

extension API.UserName {
    fileprivate init(_ user: User) {
        self.init()
        id = "\(user.id)"
        name = user.name
        displayName = user.displayName
    }
}
