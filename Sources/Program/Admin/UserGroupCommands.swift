internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Schema

/// Commands for user groups and email domains, which files can be shared with.
struct UserGroupCommands: ConnectedCommands {
    private static let group = Key(
        required: "group", .string, help: "Lowercase letters, digits, dots and hyphens.")
    private static let domain = Key(required: "domain", .string, help: "Such as example.org.")
    private static let user = UserCommands.user

    private static let changing = [AdminCommands.how, ClusterConnectionFlags.section]

    static let commands = [
        AdminCLICommand(
            group: "group", summary: "Manage groups of users, for sharing with group:NAME.",
            commands: [
                Command(
                    "list", summary: "List the groups and their members.",
                    examples: ["cairn admin group list"],
                    sections: [ClusterConnectionFlags.section],
                    action: perform { try await $0.listGroups() }),
                Command(
                    "create", summary: "Create a group.",
                    examples: ["cairn admin group create family"], arguments: [group],
                    sections: changing, action: perform { try await $0.createGroup() }),
                Command(
                    "delete", summary: "Delete a group.",
                    examples: ["cairn admin group delete family"], arguments: [group],
                    sections: changing, asksBecauseIt: "deletes the group, and ends its shares",
                    action: perform { try await $0.deleteGroup() }),
                memberCommand,
            ]),
        AdminCLICommand(
            group: "domain", summary: "Manage email domains, for sharing with domain:NAME.",
            discussion: "An account belongs to the domain of its --email.",
            commands: [
                Command(
                    "list", summary: "List the domains.", examples: ["cairn admin domain list"],
                    sections: [ClusterConnectionFlags.section],
                    action: perform { try await $0.listDomains() }),
                Command(
                    "add", summary: "Allow sharing with all accounts of a domain.",
                    examples: ["cairn admin domain add example.org"], arguments: [domain],
                    sections: changing, action: perform { try await $0.setDomain(true) }),
                Command(
                    "remove", summary: "Remove a domain. Its shares stop working.",
                    examples: ["cairn admin domain remove example.org"], arguments: [domain],
                    sections: changing, action: perform { try await $0.setDomain(false) }),
            ]),
    ]

    private static let memberCommand = AdminCLICommand(
        group: "member", summary: "Add and remove a group's members.",
        commands: [
            Command(
                "add", summary: "Add a user to a group.",
                examples: ["cairn admin group member add family anna"], arguments: [group, user],
                sections: changing, action: perform { try await $0.setMember(true) }),
            Command(
                "remove", summary: "Remove a user from a group.",
                examples: ["cairn admin group member remove family anna"],
                arguments: [group, user],
                sections: changing, action: perform { try await $0.setMember(false) }),
        ])

    let admin: AdminCommands

    private var name: String { admin.settings[Self.group] }

    private func change(_ command: ControlCommandBody, _ result: String) async throws {
        guard try await admin.change(command, result) != nil else { return }
        admin.say("Done: \(result).", object([("done", .boolean(true))]))
    }

    private func groupNumber() async throws -> UInt64 {
        do {
            let answer = try await admin.cluster.control(.group(GroupQuery(name: name)))
            if case .groups(let found) = answer, let group = found.groups.first {
                return group.group
            }
        } catch let error as ControlError where error.code == .noGroup {}
        throw AdminCommands.Refused(
            description: "there is no group \(name); `cairn admin group list` lists them")
    }

    private func createGroup() async throws {
        try await change(
            .createGroup(CreateGroup(name: name, notes: "")), "group \(name) is created")
    }

    private func deleteGroup() async throws {
        try await change(
            .removeGroup(RemoveGroup(group: groupNumber())), "group \(name) is deleted")
    }

    private func setMember(_ isMember: Bool) async throws {
        let group = try await groupNumber()
        let account = try await UserCommands(admin: admin).named().account
        let members = [AccountNumber(account: account.account)]
        try await change(
            isMember
                ? .addMembers(AddMembers(group: group, accounts: members))
                : .removeMembers(RemoveMembers(group: group, accounts: members)),
            "\(account.row.name) \(isMember ? "is in" : "has left") \(name)")
    }

    private func setDomain(_ isAllowed: Bool) async throws {
        let name = admin.settings[Self.domain]
        try await change(
            isAllowed
                ? .putDomain(PutDomain(name: name, notes: ""))
                : .removeDomain(RemoveDomain(name: name)),
            "domain \(name) is \(isAllowed ? "added" : "removed")")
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
