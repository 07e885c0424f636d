package import APIModel
package import Administration
internal import Coding
internal import Control
internal import Identity
internal import Outbound
internal import Platform
internal import Schema

// What administrators do to the mail server.
extension Mailer {
    package static let operations: [any AdminOperation.Type] = [
        API.SetMailServer.self, API.RemoveMailServer.self, API.SendTestMail.self,
    ]
}

extension API.SetMailServer: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        guard let server = SMTPServer(server) else {
            throw ServiceError.badField(
                "the server must be smtp://HOST:PORT or smtps://HOST:PORT; a user name and password go into the credentials"
            )
        }
        guard let sender = MailAddress(sender) else {
            throw ServiceError.badField("the sender must be an address, such as cairn@example.org")
        }
        guard WebOrigin(try await request.authenticator.settings()[.clusterURL]) != nil else {
            throw ServiceError(
                .conflict, "no_public_address",
                "links in mail need the address of the web page; first run `cairn admin settings "
                    + "set cluster.url https://cairn.example.org`")
        }
        var sealed: String?
        if let credentials {
            guard credentials.dropFirst().contains(":"), credentials.utf8.count <= 400,
                !credentials.utf8.contains(where: { $0 < 0x20 })
            else {
                throw ServiceError.badField(
                    "the credentials must be one line of at most 400 bytes: USER:PASSWORD")
            }
            sealed = Base64URL.encode(
                try await request.authenticator.sealer().seal(
                    Array(credentials.utf8), context: Mailer.context(of: server.description)))
        }
        // The server comes last, because it turns mail on.
        return try await request.set([
            (.mailCredentials, sealed), (.mailSender, "\(sender)"), (.mailServer, "\(server)"),
        ])
    }
}

extension API.RemoveMailServer: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.set([(.mailServer, nil), (.mailCredentials, nil)])
    }
}

extension API.SendTestMail: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.MailReply {
        guard let recipient = MailAddress(recipient) else {
            throw ServiceError.badField("the recipient must be an email address")
        }
        do {
            let reply = try await Mailer(request.authenticator).sendTest(to: recipient)
            return API.MailReply { $0.reply = reply }
        } catch  where error is SMTPError || error is Mailer.Misconfigured {
            throw ServiceError(.conflict, "mail_failed", "\(error)")
        }
    }
}
