internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Schema

// `cairn admin user delete`, which can keep the user's drive as a team drive.
extension UserCommands {
    static let toTeam = Key(
        optional: "to-team", .string,
        help: "Keep the drive as a new team drive with this name. Its IDs, shares and links stay.",
        reach: .flag)
    static let manager = Key(
        optional: "manager", .string, help: "The user who manages the new team drive.", reach: .flag
    )

    func remove() async throws {
        switch (admin.settings[Self.toTeam], admin.settings[Self.manager]) {
        case (nil, nil): try await set(.deleted, "is deleted")
        case (let team?, let manager?): try await convert(toTeam: team, managedBy: manager)
        default:
            throw UsageError(
                description:
                    "--to-team and --manager go together; name the new team and its manager")
        }
    }

    private func convert(toTeam team: String, managedBy name: String) async throws {
        let user = try await named().account
        let manager = try await admin.cluster.ask(AccountQuery(name: name))
        guard manager.account.account != user.account else {
            throw UsageError(description: "\(name) is being removed; choose another manager")
        }
        let step =
            "removes the account \(user.row.name), and gives its drive to \(name) as team:\(team)"
        if !admin.isDryRun { try admin.settings.confirm("permanently " + step) }
        let create = CreateTeam(name: team, manager: manager.account.account, account: user.account)
        guard try await admin.change(.createTeam(create), step) != nil else { return }
        admin.say(
            "Removed \(user.row.name). In a few seconds, \(name) can open the drive as team:\(team).",
            object([("account", identifier(user.account)), ("team", .string(team))]))
    }
}
