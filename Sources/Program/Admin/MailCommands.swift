internal import APIModel
internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Platform

/// Commands that set up and test the cluster's mail server.
struct MailCommands: ConnectedCommands {
    private static let server = Key(
        required: "server", .string,
        help: "smtp://HOST:587 for STARTTLS, or smtps://HOST:465 for TLS.")
    private static let sender = Key(
        required: "from", .string, help: "The sender's email address.", reach: .flag)
    private static let credentials = Key(
        optional: "credentials", .path, help: "A file with one line: USER:PASSWORD.", reach: .flag)
    private static let recipient = Key(
        required: "recipient", .string, help: "The email address to send to.")

    static let command = AdminCLICommand(
        group: "mail", summary: "Send notifications and login links by email.",
        commands: [
            Command(
                "set", summary: "Send mail through an SMTP server.",
                discussion:
                    "The server needs TLS with a trusted certificate, unless it is localhost. "
                    + "Links in mail use the setting `cluster.url`, so set that first.",
                examples: [
                    Example(
                        "cairn admin mail set smtp://mail.example.org:587 --from cairn@example.org "
                            + "--credentials smtp.txt", "Sends mail with a login.")
                ], arguments: [server],
                sections: [
                    HelpSection("Options", [sender, credentials, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ], action: perform { try await $0.set() }),
            Command(
                "test", summary: "Send a mail from a gateway, and print the server's answer.",
                examples: ["cairn admin mail test anna@example.org"],
                arguments: [recipient], sections: [ClusterConnectionFlags.section],
                action: perform { try await $0.test() }),
            Command(
                "show", summary: "Show the mail settings, without the credentials.",
                examples: ["cairn admin mail show"],
                sections: [ClusterConnectionFlags.section], action: perform { try await $0.show() }),
            Command(
                "disable",
                summary: "Stop sending mail, and discard the credentials and unsent mail.",
                examples: ["cairn admin mail disable"],
                sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.admin.apply(API.RemoveMailServer(), "mail is off") }),
        ])

    let admin: AdminCommands
    private var settings: Settings { admin.settings }

    private func set() async throws {
        let set = try API.SetMailServer {
            ($0.server, $0.sender) = (settings[Self.server], settings[Self.sender])
            $0.credentials = try settings[Self.credentials].map {
                try SmallFile.text(at: $0).split(whereSeparator: \.isNewline).joined(
                    separator: "\n")
            }
        }
        try await admin.apply(
            set, "mail is sent through \(set.server); check it with `cairn admin mail test ADDRESS`"
        )
    }

    private func test() async throws {
        let sent = try await admin.call(
            API.SendTestMail { $0.recipient = settings[Self.recipient] }, onGateway: true)
        admin.say("The server has accepted the mail: \(Terminal.escaped(sent.reply))", sent.json)
    }

    private func show() async throws {
        let values = try await admin.cluster.settings()
        let (server, sender) = (values[.mailServer], values[.mailSender])
        let hasCredentials = values[.mailCredentials] != ""
        let page = values[.clusterURL]
        admin.say(
            values.sendsMail
                ? "Server: \(server)\nFrom: \(sender)\nCredentials: "
                    + "\(hasCredentials ? "stored" : "none")\nLinks: \(page)"
                : "Mail is off. `cairn admin mail set` turns it on.",
            object([
                ("enabled", .boolean(values.sendsMail)), ("server", .string(server)),
                ("from", .string(sender)), ("has_credentials", .boolean(hasCredentials)),
                ("url", .string(page)),
            ]))
    }
}
