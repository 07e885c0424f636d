internal import Accounts
internal import CommandLine
internal import JSON
internal import Schema

/// Creates or revokes the token with which an identity provider manages users and groups.
struct SCIMTokenCommand {
    private static let revoke = Key(
        "revoke", .boolean, default: false, help: "Revoke the token, and create no new one.",
        reach: .flag)

    static let command = AdminCLICommand(
        "scim-token", summary: "Create the token for provisioning users and groups with SCIM.",
        discussion: "The previous token stops working.",
        sections: [
            HelpSection("Options", [revoke, UserCommands.page, AdminCommands.dryRun]),
            ClusterConnectionFlags.section,
        ],
        action: .scimToken)

    let admin: AdminCommands

    func run() async throws {
        guard !admin.settings[Self.revoke] else {
            guard try await store(nil, "revoke the SCIM token") else { return }
            return admin.say("Revoked the SCIM token.", object([("done", .boolean(true))]))
        }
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

            Logins no longer create accounts. After the first sync, run `cairn admin sso check`.
            """, object([("url", .string(url)), ("token", .string(token.text))]))
    }

    private func store(_ token: BearerToken?, _ step: String) async throws -> Bool {
        let set = SetProvisioningToken(hash: token?.hash)
        return try await admin.change(.provision(Provision(step: .setToken(set))), step) != nil
    }
}
