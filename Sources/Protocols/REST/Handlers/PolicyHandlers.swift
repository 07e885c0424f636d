internal import APIModel
internal import Files

// Handlers for the policies of drives.
extension RESTService {
    static let policyRoutes = [Route(getPolicies), Route(updateTeamPolicy)]

    private func getPolicies(_ input: API.GetPolicies, _ call: APICall) async throws
        -> API.DrivePolicies
    {
        let found = try await files.sharing.policies(of: call.item(input.item), for: call.caller)
        return API.DrivePolicies {
            ($0.cluster, $0.effective) = (API.Policy(found.cluster), API.Policy(found.effective))
            $0.team = found.team.map { API.Policy($0) }
        }
    }

    private func updateTeamPolicy(_ input: API.UpdateTeamPolicy, _ call: APICall) async throws {
        try await files.sharing.changePolicy(
            ofTeam: input.team, input.policy.changes, for: call.caller)
    }
}

extension API.Policy {
    fileprivate var changes: [PolicyChange] {
        [
            allowsLinks.map(PolicyChange.allowsLinks),
            linkAgeMax.map(PolicyChange.linkAgeMax),
            linksNeedPassword.map(PolicyChange.linksNeedPassword),
            isMembersOnly.map(PolicyChange.isMembersOnly),
            trashTime.map(PolicyChange.trashTime),
            versionTime.map(PolicyChange.versionTime),
        ].compactMap(\.self)
    }

    fileprivate init(_ policy: Policy) {
        func seconds(_ time: Duration?) -> Int?? { .some(time.map { Int($0.components.seconds) }) }
        self.init()
        allowsLinks = .some(policy.allowsLinks)
        linkAgeMax = seconds(policy.linkAgeMax)
        linksNeedPassword = .some(policy.linksNeedPassword)
        isMembersOnly = .some(policy.isMembersOnly)
        trashTime = seconds(policy.trashTime)
        versionTime = seconds(policy.versionTime)
    }
}
