internal import APIModel
internal import CommandLine
internal import JSON
internal import World

/// Stops an account that may have been taken over, or returns it to its owner.
struct ContainCommand: ConnectedCommands {
    private static let since = Key(
        "since", .duration(.seconds(1) ... .seconds(365 * 86_400)), default: .seconds(86_400),
        help: "How long ago the takeover may have begun.", reach: .flag)
    private static let undo = Key(
        "undo", .boolean, default: false,
        help: "Enable the account again, and print a link for choosing a new password.",
        reach: .flag)

    static let command = AdminCLICommand(
        "contain", summary: "Stop an account that may have been taken over.",
        discussion: "Disables the account and its links, revokes its credentials, and prints the "
            + "rewinds that would undo its changes. After --undo, only the links from before the "
            + "takeover work again.",
        examples: ["cairn admin user contain anna"],
        arguments: [UserCommands.user],
        sections: [
            HelpSection("Options", [since, undo, Terminal.dryRun]),
            ClusterConnectionFlags.section,
        ],
        action: perform { try await $0.run() })

    let admin: AdminCommands

    func run() async throws {
        let account = try await admin.call(
            API.GetAccount { $0.user = admin.settings[UserCommands.user] })
        try await admin.settings[Self.undo] ? release(account) : contain(account)
    }

    private func contain(_ account: API.Account) async throws {
        let (name, now) = (account.name, Int64(clamping: try await admin.cluster.time()))
        let since = WallTime(
            nanosecondsSince1970: now - min(now, admin.settings[Self.since].nanoseconds))
        let contain = API.ContainAccount { ($0.user, $0.since) = (account.id, since) }
        if admin.isDryRun { try await admin.check(contain) } else { try await admin.call(contain) }
        let rewinds: [API.SuggestedRewind]
        do {
            rewinds = try await admin.call(
                API.ListSuggestedRewinds { ($0.user, $0.since) = (account.id, since) }
            ).items
        } catch  where !admin.isDryRun {
            throw AdminCommands.Refused(
                description: "\(name) is contained, but its changes can't be listed "
                    + "(\(explained(error))); run this command again")
        }
        let advice =
            rewinds.isEmpty
            ? "It has changed no files since \(since.text)."
            : "To undo its changes, the owner of each drive can run:\n\n"
                + rewinds.map { "    \($0.command)  # \($0.owner), changes: \($0.changeCount)" }
                .joined(separator: "\n")
        guard !admin.isDryRun else {
            return admin.plan([
                "Disable \(name) and its links, and revoke its credentials.", advice,
            ])
        }
        admin.say(
            """
            Contained \(name): the account and its links are disabled, and its credentials are revoked.
            Its shares from the suspect period end. To see what else it has done, such as creating
            accounts or turning on two-factor authentication: cairn admin audit list --user \(name)
            \(advice)

            To return the account to its owner: cairn admin user contain \(name) --undo
            """, object([("done", .boolean(true)), ("rewinds", rewinds.json.content)]))
    }

    private func release(_ account: API.Account) async throws {
        let name = account.name
        guard account.isContained == true else {
            throw AdminCommands.Refused(
                description:
                    "\(name) isn't contained; `cairn admin user enable` enables a disabled account")
        }
        let update = API.UpdateAccount {
            ($0.user, $0.status, $0.resetsPassword) = (account.id, .active, true)
        }
        guard let invitation = try await admin.change(update, "enable \(name), with a new password")
        else { return }
        UserCommands(admin: admin).say(invitation, "Enabled \(name) again.")
    }
}
