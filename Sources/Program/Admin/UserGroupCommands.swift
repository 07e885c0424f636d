internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Schema

/// Commands for user groups and email domains, which files can be shared with.
struct UserGroupCommands {
    private static let group = Key(
        required: "group", .string, help: "Lowercase letters, digits, dots and hyphens.")
    private static let domain = Key(required: "domain", .string, help: "Such as example.org.")
    private static let user = UserCommands.user

    static let commands: [AdminCLICommand] = {
        let changing = [AdminCommands.how, ClusterConnectionFlags.section]
        return [
            Command(
                group: "group", summary: "Manage user groups, for sharing with group:NAME.",
                commands: [
                    Command(
                        "list", summary: "List the groups and their members.",
                        sections: [ClusterConnectionFlags.section], action: .userGroupList),
                    Command(
                        "add", summary: "Create a group.", arguments: [group], sections: changing,
                        action: .userGroupAdd),
                    Command(
                        "remove",
                        summary: "Delete a group. Its members lose what was shared with it.",
                        arguments: [group], sections: changing, action: .userGroupRemove),
                    Command(
                        "join", summary: "Add an account to a group.", arguments: [group, user],
                        sections: changing, action: .userGroupJoin),
                    Command(
                        "leave", summary: "Remove an account from a group.",
                        arguments: [group, user],
                        sections: changing, action: .userGroupLeave),
                ]),
            Command(
                group: "domain", summary: "Manage email domains, for sharing with domain:NAME.",
                discussion: "An account belongs to the domain of its --email.",
                commands: [
                    Command(
                        "list", summary: "List the domains.",
                        sections: [ClusterConnectionFlags.section],
                        action: .domainList),
                    Command(
                        "add", summary: "Allow sharing with all accounts of a domain.",
                        arguments: [domain], sections: changing, action: .domainAdd),
                    Command(
                        "remove",
                        summary: "Remove a domain. Its accounts lose what was shared with it.",
                        arguments: [domain],
                        sections: changing, action: .domainRemove),
                ]),
        ]
    }()

    let admin: AdminCommands

    func run(_ job: AdminSubcommand) async throws {
        if job == .userGroupList { return try await listGroups() }
        if job == .domainList { return try await listDomains() }
        let (command, result) = try await change(job)
        guard try await admin.change(command, result) != nil else { return }
        admin.say("Done: \(result).", object([("done", .boolean(true))]))
    }

    private func change(_ job: AdminSubcommand) async throws -> (ControlCommandBody, result: String)
    {
        if job == .domainAdd || job == .domainRemove {
            let name = admin.settings[Self.domain]
            return job == .domainAdd
                ? (.putDomain(PutDomain(name: name, notes: "")), "domain \(name) is added")
                : (.removeDomain(RemoveDomain(name: name)), "domain \(name) is removed")
        }
        let name = admin.settings[Self.group]
        if job == .userGroupAdd {
            return (.createGroup(CreateGroup(name: name, notes: "")), "group \(name) is created")
        }
        guard
            case .groups(let found) = try await admin.cluster.control(
                .group(GroupQuery(name: name))),
            let group = found.groups.first?.group
        else { throw ControlError(code: .noGroup, name: name) }
        if job == .userGroupRemove {
            return (.removeGroup(RemoveGroup(group: group)), "group \(name) is deleted")
        }
        let account = try await UserCommands(admin: admin).named().account
        let (members, who) = ([AccountNumber(account: account.account)], account.row.name)
        return job == .userGroupJoin
            ? (.addMembers(AddMembers(group: group, accounts: members)), "\(who) is in \(name)")
            : (
                .removeMembers(RemoveMembers(group: group, accounts: members)),
                "\(who) has left \(name)"
            )
    }

    private func listGroups() async throws {
        var table = Table(["group", "members"])
        var items: [JSONValue] = []
        for item in try await admin.cluster.allGroups() {
            let names = try await UserCommands(admin: admin).accounts(in: item.group).map(
                \.row.name)
            table.add([item.row.name, names.joined(separator: " ")])
            items.append(
                object([
                    ("name", .string(item.row.name)),
                    ("members", array(names.map { JSONValue(.string($0)) })),
                ]))
        }
        admin.say(table.text, JSONValue(array(items)))
    }

    private func listDomains() async throws {
        let names = try await admin.cluster.allDomains().map(\.name)
        admin.say(
            names.joined(separator: "\n"), JSONValue(array(names.map { JSONValue(.string($0)) })))
    }
}
