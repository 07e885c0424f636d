internal import APIModel
internal import Cluster
internal import CommandLine
internal import JSON
internal import Office

/// Commands that set up and test the office editor.
struct OfficeCommands: ConnectedCommands {
    private static let url = Key(
        required: "editor", .string,
        help: "The address at which browsers and nodes reach the editor.")
    private static let callback = Key(
        optional: "callback-url", .string,
        help: "The address at which the editor reaches Cairn. Defaults to `cluster.url`.",
        reach: .flag)

    static let command = AdminCLICommand(
        group: "office", summary: "Edit office files in Collabora Online or another editor.",
        commands: [
            Command(
                "set", summary: "Test an editor that speaks WOPI, and use it from now on.",
                discussion: "The editor gets the content of every file that a user opens in it.",
                examples: ["cairn admin office set https://office.example.org"], arguments: [url],
                sections: [
                    HelpSection("Options", [callback, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ], action: perform { try await $0.set() }),
            Command(
                "test", summary: "Test the connection from a gateway to the editor, and back.",
                examples: ["cairn admin office test"], sections: [ClusterConnectionFlags.section],
                action: perform { try await $0.test() }),
            Command(
                "show", summary: "Show the addresses.", examples: ["cairn admin office show"],
                sections: [ClusterConnectionFlags.section], action: perform { try await $0.show() }),
            Command(
                "disable",
                summary: "Stop using the editor. Open documents can't be saved any more.",
                examples: ["cairn admin office disable"],
                sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform {
                    try await $0.admin.apply(API.RemoveOfficeServer(), "office editing is off")
                }),
        ])

    let admin: AdminCommands

    private func set() async throws {
        let set = API.SetOfficeServer {
            ($0.url, $0.callback) = (admin.settings[Self.url], admin.settings[Self.callback])
        }
        try await admin.apply(
            set, "office files open in \(set.url); check it with `cairn admin office test`")
    }

    private func test() async throws {
        let check = try await admin.call(API.TestOfficeServer(), onGateway: true)
        admin.say(Terminal.escaped(check.summary), check.json)
    }

    private func show() async throws {
        let server = OfficeServer(try await admin.cluster.settings())
        admin.say(
            server.map { "Editor: \($0.url)\nIt reaches Cairn at: \($0.callback)" }
                ?? "Office editing is off. `cairn admin office set` turns it on.",
            object([
                ("enabled", .boolean(server != nil)), ("url", .string(server?.url ?? "")),
                ("callback_url", .string(server?.callback ?? "")),
            ]))
    }
}
