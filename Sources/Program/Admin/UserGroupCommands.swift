internal import APIModel
internal import CommandLine
internal import JSON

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

    private func createGroup() async throws {
        try await admin.apply(API.CreateGroup { $0.name = name }, "group \(name) is created")
    }

    private func deleteGroup() async throws {
        try await admin.apply(API.DeleteGroup { $0.group = name }, "group \(name) is deleted")
    }

    private func setMember(_ isMember: Bool) async throws {
        let user = admin.settings[Self.user]
        try await isMember
            ? admin.apply(
                API.AddGroupMember { ($0.group, $0.user) = (name, user) }, "\(user) is in \(name)")
            : admin.apply(
                API.RemoveGroupMember { ($0.group, $0.user) = (name, user) },
                "\(user) is not in \(name)")
    }

    private func setDomain(_ isAllowed: Bool) async throws {
        let name = admin.settings[Self.domain]
        try await isAllowed
            ? admin.apply(API.AddDomain { $0.name = name }, "domain \(name) is added")
            : admin.apply(API.RemoveDomain { $0.name = name }, "domain \(name) is removed")
    }

    private func listGroups() async throws {
        let accounts = try await admin.list(API.ListAccounts())
        var table = Table(["group", "members"])
        var items: [JSONValue] = []
        for group in try await admin.call(API.ListGroups()).items {
            let names = accounts.filter { $0.groups.contains(group.id) }.map(\.name)
            table.add([group.name, names.joined(separator: " ")])
            items.append(object([("name", .string(group.name)), ("members", names.json.content)]))
        }
        admin.say(table.text, JSONValue(array(items)))
    }

    private func listDomains() async throws {
        let names = try await admin.call(API.ListDomains()).items.map(\.name)
        admin.say(names.joined(separator: "\n"), names.json)
    }
}
