internal import Accounts
internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import NativeClient
internal import Schema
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
            HelpSection("Options", [since, undo, UserCommands.page, Terminal.dryRun]),
            ClusterConnectionFlags.section,
        ],
        action: perform { try await $0.run() })

    let admin: AdminCommands
    private var users: UserCommands { UserCommands(admin: admin) }

    func run() async throws {
        let found = try await users.named().account
        try await admin.settings[Self.undo] ? release(found) : contain(found)
    }

    private func contain(_ found: AccountInfo) async throws {
        let (name, now) = (found.row.name, try await admin.cluster.time())
        let since = now - min(now, UInt64(admin.settings[Self.since].nanoseconds))
        let command = ControlCommandBody.containAccount(
            ContainAccount(account: found.account, since: since))
        if admin.isDryRun {
            try await admin.cluster.attempt(command)
        } else {
            _ = try await admin.cluster.control(command)
        }
        let rewinds = try await rewinds(of: found, since: since)
        let advice =
            rewinds.isEmpty
            ? "It has changed no files since \(date(since))."
            : "To undo its changes, the owner of each drive can run:\n\n"
                + rewinds.map { "    \($0.command)  # \($0.owner), changes: \($0.changeCount)" }
                .joined(separator: "\n")
        guard !admin.isDryRun else {
            return admin.plan([
                "Disable \(name) and its links, and revoke its credentials.", advice,
            ])
        }
        let items = rewinds.map {
            object([
                ("owner", .string($0.owner)), ("change_count", number($0.changeCount)),
                ("time", .string($0.time.text)), ("command", .string($0.command)),
            ])
        }
        admin.say(
            """
            Contained \(name): the account and its links are disabled, and its credentials are revoked.
            Its shares from the suspect period end. To see what else it has done, such as creating
            accounts or turning on two-factor authentication: cairn admin audit list --user \(name)
            \(advice)

            To return the account to its owner: cairn admin user contain \(name) --undo
            """,
            object([
                ("account", identifier(found.account)), ("done", .boolean(true)),
                ("rewinds", array(items)),
            ]))
    }

    private func rewinds(of found: AccountInfo, since: UInt64) async throws -> [SuggestedRewind] {
        do {
            return try await admin.cluster.suggestedRewinds(for: found.account, since: since) {
                try await admin.cluster.client.read($0, $1)
            }
        } catch  where !admin.isDryRun {
            throw AdminCommands.Refused(
                description: "\(found.row.name) is contained, but its changes can't be listed "
                    + "(\(explained(error))); run this command again")
        }
    }

    private func release(_ found: AccountInfo) async throws {
        let name = found.row.name
        guard found.row.isContained else {
            throw AdminCommands.Refused(
                description:
                    "\(name) isn't contained; `cairn admin user enable` enables a disabled account")
        }
        let page = try await users.pageAddress()
        let password = try TemporaryPassword.draw(at: try await admin.cluster.time())
        let change = ChangeAccount(
            status: SetAccountStatus(
                account: found.account, revision: found.row.revision, status: .active),
            password: SetPassword(
                account: found.account, password: try PasswordHash.make(password, isTemporary: true)
            ))
        guard
            try await admin.change(.changeAccount(change), "enable \(name), with a new password")
                != nil
        else { return }
        await users.say(password, of: found.account, at: page, "Enabled \(name) again.")
    }
}
