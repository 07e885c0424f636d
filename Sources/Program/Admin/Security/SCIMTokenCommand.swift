internal import Accounts
internal import CommandLine
internal import JSON
internal import Schema

/// Creates or revokes the token with which an identity provider manages users and groups.
struct SCIMTokenCommand: ConnectedCommands {
    static let command = AdminCLICommand(
        group: "scim-token", summary: "Let the provider manage users and groups with SCIM.",
        commands: [
            Command(
                "create", summary: "Create the provider's token. The previous one stops working.",
                examples: ["cairn admin sso scim-token create"],
                sections: [
                    HelpSection("Options", [UserCommands.page, Terminal.dryRun]),
                    ClusterConnectionFlags.section,
                ], action: perform { try await $0.create() }),
            Command(
                "revoke", summary: "Revoke the token, which ends the provisioning.",
                examples: ["cairn admin sso scim-token revoke"],
                sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.revoke() }),
        ])

    let admin: AdminCommands

    private func revoke() async throws {
        guard try await store(nil, "revoke the SCIM token") else { return }
        admin.say("Revoked the SCIM token.", object([("done", .boolean(true))]))
    }

    private func create() async throws {
        let url = "\(try await UserCommands(admin: admin).pageAddress() ?? "")/scim/v2"
        let token = try BearerToken.draw { try Secrets.draw(byteCount: $0) }
        guard try await store(token, "create a SCIM token, and revoke the previous one") else {
            return
        }
        admin.say(
            """
            Enter these at your identity provider. The token is shown only this once, and lasts a year.

                URL:    \(url)
                Token:  \(token.text)

            Logins no longer create accounts. After the first sync, run `cairn admin sso test`.
            """, object([("url", .string(url)), ("token", .string(token.text))]))
    }

    private func store(_ token: BearerToken?, _ step: String) async throws -> Bool {
        let set = SetProvisioningToken(hash: token?.hash)
        return try await admin.change(.provision(Provision(step: .setToken(set))), step) != nil
    }
}
