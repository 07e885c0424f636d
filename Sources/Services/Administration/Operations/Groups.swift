package import APIModel
internal import Cluster
internal import Schema

// The groups and email domains that users can share with.
extension Administration {
    static let groupOperations: [any AdminOperation.Type] = [
        API.ListGroups.self, API.CreateGroup.self, API.DeleteGroup.self, API.AddGroupMember.self,
        API.RemoveGroupMember.self, API.ListDomains.self, API.AddDomain.self, API.RemoveDomain.self,
    ]
}

extension API.ListGroups: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.ResultPage<API.Group> {
        let groups = try await request.control.allGroups().map { found in
            API.Group {
                ($0.id, $0.name, $0.memberCount) = (
                    "\(found.group)", found.row.name, Int(found.row.memberCount)
                )
            }
        }
        return API.ResultPage(groups, total: groups.count)
    }
}

extension API.CreateGroup: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.Group {
        let answer = try await request.answer {
            .createGroup(Schema.CreateGroup(name: name, notes: ""))
        }
        return API.Group { ($0.id, $0.name) = ("\(answer.number ?? 0)", name.lowercased()) }
    }
}

extension API.DeleteGroup: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change {
            .removeGroup(RemoveGroup(group: try await request.number(ofGroup: group)))
        }
    }
}

extension API.AddGroupMember: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change {
            let accounts = [AccountNumber(account: try await request.number(ofAccount: user))]
            return .addMembers(
                AddMembers(group: try await request.number(ofGroup: group), accounts: accounts))
        }
    }
}

extension API.RemoveGroupMember: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change {
            let accounts = [AccountNumber(account: try await request.number(ofAccount: user))]
            return .removeMembers(
                RemoveMembers(group: try await request.number(ofGroup: group), accounts: accounts))
        }
    }
}

extension API.ListDomains: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.ResultPage<API.Domain> {
        let domains = try await request.control.allDomains().map { found in
            API.Domain { $0.name = found.name }
        }
        return API.ResultPage(domains, total: domains.count)
    }
}

extension API.AddDomain: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change { .putDomain(PutDomain(name: name, notes: "")) }
    }
}

extension API.RemoveDomain: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.change { .removeDomain(Schema.RemoveDomain(name: name)) }
    }
}
