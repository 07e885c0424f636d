internal import Coding
internal import Control
package import Identity
internal import Outbound
internal import Platform
internal import Schema

/// Sends mail through the server that the cluster's settings name.
package struct Mailer: Sendable {
    /// A mail before it has addresses.
    struct Letter {
        let subject: String
        let text: String
        let id: [UInt8]
    }

    struct Configuration {
        let server: SMTPServer
        let sender: MailAddress
        let credentials: String?
        /// The cluster's name, and the address of its web page.
        let title: String
        let page: String
    }

    /// Settings with which no mail can be sent.
    struct Misconfigured: Error, CustomStringConvertible {
        let description: String
    }

    let authenticator: Authenticator

    package init(_ authenticator: Authenticator) { self.authenticator = authenticator }

    func sendTest(to recipient: MailAddress) async throws -> String {
        let configuration = try await configuration(authenticator.settings())
        let letter = Letter(
            subject: "Test mail from \(configuration.title)",
            text: "An administrator of \(configuration.page) has tested that mail arrives.\n",
            id: authenticator.random.bytes(count: 18))
        do {
            return try await send(letter, to: recipient, configuration)
        } catch {
            guard error.kind == .unavailable else { throw error }
            throw Misconfigured(
                description: "\(configuration.server) accepts no mail (\(error)); check that it "
                    + "runs, and see `cairn admin mail show`")
        }
    }

    /// Returns the server's reply.
    func send(_ letter: Letter, to recipient: MailAddress, _ configuration: Configuration)
        async throws(SMTPError) -> String
    {
        let message = MailMessage(
            from: configuration.sender, named: configuration.title, to: recipient,
            subject: letter.subject, text: letter.text, id: letter.id,
            date: SystemClock.shared.wallTime())
        return try await configuration.server.send(
            message, credentials: configuration.credentials, timeout: .seconds(30))
    }

    func configuration(_ settings: SettingsAnswer) async throws -> Configuration {
        guard let server = SMTPServer(settings[.mailServer]),
            let sender = MailAddress(settings[.mailSender])
        else {
            throw Misconfigured(
                description: "no mail server and sender are set; run `cairn admin mail set`")
        }
        guard let page = WebOrigin(settings[.clusterURL]) else {
            throw Misconfigured(
                description: "links in mail need the address of the web page; run `cairn admin "
                    + "settings set cluster.url URL`")
        }
        return Configuration(
            server: server, sender: sender,
            credentials: try await credentials(in: settings[.mailCredentials], server),
            title: settings[.clusterTitle], page: page.description)
    }

    private func credentials(in sealed: String, _ server: SMTPServer) async throws -> String? {
        guard !sealed.isEmpty else { return nil }
        guard
            let bytes = try await authenticator.sealer().open(
                Base64URL.decode(sealed) ?? [], context: Self.context(of: server.description))
        else {
            throw Misconfigured(
                description: "the stored credentials aren't those of \(server); run `cairn admin "
                    + "mail set`")
        }
        return String(decoding: bytes, as: UTF8.self)
    }

    /// Credentials open only for their server. Otherwise any administrator could learn them, by
    /// naming a server of their own.
    static func context(of server: String) -> [UInt8] { Array("mail \(server)".utf8) }
}
