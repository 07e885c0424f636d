internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import NativeClient
internal import Outbound
internal import Platform
internal import Schema
internal import World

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
                action: perform { try await $0.off() }),
        ])

    let admin: AdminCommands
    private var settings: Settings { admin.settings }

    private func set() async throws {
        guard let server = SMTPServer(settings[Self.server]) else {
            throw UsageError(
                description: "the server must be smtp://HOST:PORT or smtps://HOST:PORT; a user "
                    + "name and password go into --credentials")
        }
        guard let sender = MailAddress(settings[Self.sender]) else {
            throw UsageError(description: "--from must be an address, such as cairn@example.org")
        }
        let credentials = try settings[Self.credentials].map(Self.readCredentials)
        guard WebOrigin(try await admin.cluster.settings()[.clusterURL]) != nil else {
            throw AdminCommands.Refused(
                description: "links in mail need the address of the web page; first run `cairn "
                    + "admin settings set cluster.url https://cairn.example.org`")
        }
        if settings.isDryRun { return settings.plan(["send mail through \(server) as \(sender)"]) }
        var sealed = ""
        if let credentials {
            let seal = SealMailCredentials(server: server.description, credentials: credentials)
            sealed = try await ask(.seal(seal))
        }
        // The server comes last, because it turns mail on.
        try await put([(.mailCredentials, sealed), (.mailSender, "\(sender)")])
        try await put([(.mailServer, "\(server)")])
        admin.say(
            "Mail is sent through \(server). Check it with `cairn admin mail test ADDRESS`.",
            object([("server", .string("\(server)")), ("from", .string("\(sender)"))]))
    }

    private static func readCredentials(at path: String) throws -> String {
        let lines = try SmallFile.text(at: path).split(whereSeparator: \.isNewline)
        guard lines.count == 1, lines[0].dropFirst().contains(":"), lines[0].utf8.count <= 400,
            !lines[0].utf8.contains(0)
        else {
            throw UsageError(
                description: "\(path) must have one line of at most 400 bytes: USER:PASSWORD")
        }
        return String(lines[0])
    }

    private func test() async throws {
        guard let recipient = MailAddress(settings[Self.recipient]) else {
            throw UsageError(description: "the recipient must be an email address")
        }
        _ = try await admin.cluster.settings()
        let reply = try await ask(.test(SendTestMail(address: recipient.description)))
        admin.say("The server has accepted the mail: \(reply)", object([("reply", .string(reply))]))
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

    private func off() async throws {
        _ = try await admin.cluster.settings()
        if settings.isDryRun { return settings.plan(["stop sending mail"]) }
        try await put([(.mailServer, ""), (.mailCredentials, "")])
        admin.say("Mail is off.", object([("enabled", .boolean(false))]))
    }

    /// Mails a new login link, and returns the address. Returns nil if no mail is sent.
    func sendLoginLink(with password: String, to account: UInt64) async -> String? {
        guard (try? await admin.cluster.settings())?.sendsMail == true else { return nil }
        do {
            let address = try await ask(
                .loginLink(SendLoginLink(account: account, password: password)))
            return address.isEmpty ? nil : address
        } catch {
            // The account has its new password, so the link must still be printed.
            Terminal.say("The link couldn't be mailed: \(error)\n")
            return nil
        }
    }

    private func put(_ values: [(Setting<String>, String)]) async throws {
        for (setting, text) in values {
            try await admin.cluster.control(
                text.isEmpty
                    ? .resetSetting(ResetSetting(name: setting.name))
                    : .putSetting(PutSetting(name: setting.name, value: SettingValue(text: text))))
        }
    }

    private func ask(_ step: ClientMailStep) async throws -> String {
        String(decoding: try await admin.askGateway(.mail(ClientMail(step: step))), as: UTF8.self)
    }
}
