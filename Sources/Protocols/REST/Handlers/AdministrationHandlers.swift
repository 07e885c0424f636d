internal import APIModel
internal import Files
internal import HTTP
internal import Identity

// Handlers for administrators: cluster status, accounts, groups and domains.
extension RESTService {
    static let administrationRoutes = [
        Route(getClusterStatus), Route(listAccounts), Route(createAccount), Route(updateAccount),
        Route(listGroups), Route(createGroup), Route(deleteGroup), Route(addGroupMember),
        Route(removeGroupMember), Route(listDomains), Route(addDomain), Route(removeDomain),
        Route(getJobStatus),
    ]

    private func getClusterStatus(_: API.GetClusterStatus, _: APICall) async throws
        -> API.FreeFormObject
    {
        API.FreeFormObject(try await node.clusterStatus())
    }

    private func getJobStatus(_: API.GetJobStatus, _: APICall) async throws -> API.FreeFormObject {
        return API.FreeFormObject(await node.backgroundStatus())
    }

    private func listAccounts(_ input: API.ListAccounts, _ call: APICall) async throws
        -> API.ResultPage<API.Account>
    {
        let page = try await files.listAccounts(
            matching: input.text ?? "", PageRequest(input.paging), for: call.caller)
        return await API.ResultPage(page) { API.Account($0.account, used: $0.used) }
    }

    private func createAccount(_ input: API.CreateAccount, _ call: APICall) async throws
        -> API.Invitation
    {
        var new = NewAccount(name: input.name)
        new.displayName = input.displayName
        new.email = input.email
        new.isAdministrator = input.isAdministrator
        new.quota = input.quota.map { UInt64($0) }
        let invitation = try await authenticator.createAccount(
            new, for: call.caller)
        var output = API.Invitation(invitation, at: call.origin)
        output.name = input.name
        return output
    }

    private func updateAccount(_ input: API.UpdateAccount, _ call: APICall) async throws
        -> API.Invitation
    {
        var change = AccountChange()
        change.isActive = input.status.map { $0 == .active }
        change.email = input.email
        change.isAuditor = input.isAuditor
        change.quota = input.quota.map { $0.map { UInt64($0) } }
        change.requestsPerMinute = input.requestsPerMinute.map { $0.map { UInt32(clamping: $0) } }
        change.resetsPassword = input.resetsPassword
        let account = AccountID(parameter: input.user)
        let invitation = try await authenticator.updateAccount(
            account, change, for: call.caller)
        guard let invitation else { return API.Invitation { $0.id = "\(account)" } }
        return API.Invitation(invitation, at: call.origin)
    }

    // MARK: Groups and domains

    private func listGroups(_: API.ListGroups, _ call: APICall) async throws
        -> API.ResultPage<API.Group>
    {
        let groups = try await authenticator.listGroups(for: call.caller).map { group in
            API.Group {
                ($0.id, $0.name, $0.memberCount) = ("\(group.id)", group.name, group.memberCount)
            }
        }
        return API.ResultPage(groups, total: groups.count)
    }

    private func createGroup(_ input: API.CreateGroup, _ call: APICall) async throws -> API.Group {
        let group = try await authenticator.createGroup(input.name, for: call.caller)
        return API.Group { ($0.id, $0.name) = ("\(group)", input.name.lowercased()) }
    }

    private func deleteGroup(_ input: API.DeleteGroup, _ call: APICall) async throws
        -> API.NoContent
    {
        try await authenticator.deleteGroup(GroupID(parameter: input.group), for: call.caller)
        return API.NoContent()
    }

    private func addGroupMember(_ input: API.AddGroupMember, _ call: APICall) async throws
        -> API.NoContent
    {
        try await authenticator.addMember(
            AccountID(parameter: input.user), to: GroupID(parameter: input.group), for: call.caller)
        return API.NoContent()
    }

    private func removeGroupMember(_ input: API.RemoveGroupMember, _ call: APICall) async throws
        -> API.NoContent
    {
        try await authenticator.removeMember(
            AccountID(parameter: input.user), from: GroupID(parameter: input.group),
            for: call.caller)
        return API.NoContent()
    }

    private func listDomains(_: API.ListDomains, _ call: APICall) async throws
        -> API.ResultPage<API.Domain>
    {
        let names = try await authenticator.listDomains(for: call.caller)
        return API.ResultPage(
            names.map { name in API.Domain { $0.name = name } }, total: names.count)
    }

    private func addDomain(_ input: API.AddDomain, _ call: APICall) async throws -> API.NoContent {
        try await authenticator.addDomain(input.name, for: call.caller)
        return API.NoContent()
    }

    private func removeDomain(_ input: API.RemoveDomain, _ call: APICall) async throws
        -> API.NoContent
    {
        try await authenticator.removeDomain(input.name, for: call.caller)
        return API.NoContent()
    }
}

// A path parameter that isn't a number becomes 0, which no account or group has.

extension AccountID {
    init(parameter: String) { self.init(rawValue: UInt64(parameter) ?? 0) }
}

extension GroupID {
    fileprivate init(parameter: String) { self.init(rawValue: UInt64(parameter) ?? 0) }
}

extension API.Account {
    fileprivate init(_ account: Account, used: UInt64) {
        self.init()
        id = "\(account.user.id)"
        name = account.user.name
        displayName = account.user.displayName
        email = account.email
        status = account.isActive ? .active : .disabled
        isAdministrator = account.isAdministrator
        isAuditor = account.isAuditor
        hasTwoFactor = account.hasTwoFactor
        isContained = account.isContained ? true : nil
        quota = account.quota.map { Int(clamping: $0) }
        effectiveQuota = Int(clamping: account.effectiveQuota)
        self.used = Int(clamping: used)
        groups = account.groups.map(\.description)
        created = account.created
    }
}

extension API.Invitation {
    fileprivate init(_ invitation: Invitation, at origin: RequestOrigin) {
        self.init()
        id = "\(invitation.account)"
        loginLink = invitation.link(at: origin.url)
        mailedTo = invitation.mailedTo
        password = invitation.password
        expires = invitation.expires
    }
}
