internal import APIModel
internal import CommandLine

/// Creates or revokes the token with which an identity provider manages users and groups.
struct SCIMTokenCommand: ConnectedCommands {
    static let command = AdminCLICommand(
        group: "scim-token", summary: "Let the provider manage users and groups with SCIM.",
        commands: [
            Command(
                "create", summary: "Create the provider's token. The previous one stops working.",
                examples: ["cairn admin sso scim-token create"],
                sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.create() }),
            Command(
                "revoke", summary: "Revoke the token, which ends the provisioning.",
                examples: ["cairn admin sso scim-token revoke"],
                sections: [AdminCommands.how, ClusterConnectionFlags.section],
                action: perform { try await $0.revoke() }),
        ])

    let admin: AdminCommands

    private func revoke() async throws {
        try await admin.apply(API.RevokeSCIMToken(), "the SCIM token is revoked")
    }

    private func create() async throws {
        let step = "create a SCIM token, and revoke the previous one"
        guard let created = try await admin.change(API.CreateSCIMToken(), step) else { return }
        admin.say(
            """
            Enter these at your identity provider. The token is shown only this once, and lasts a year.

                URL:    \(created.url)
                Token:  \(created.token)

            Logins no longer create accounts. After the first sync, run `cairn admin sso test`.
            """, created.json)
    }
}
