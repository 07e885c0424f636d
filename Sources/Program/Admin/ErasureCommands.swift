internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Schema
internal import World

/// Commands that destroy an account's data before it would expire.
struct ErasureCommands: ConnectedCommands {
    static let commands: [AdminCLICommand] = {
        let sections = [
            HelpSection("Options", [Terminal.dryRun, Terminal.yes]),
            ClusterConnectionFlags.section,
        ]
        return [
            Command(
                "purge", summary: "Drop the deleted data that a drive retains for rewinds.",
                discussion: "The drive's files and its trash stay. A team is named team:NAME.",
                examples: ["cairn admin user purge anna"],
                arguments: [UserCommands.user], sections: sections,
                action: perform { try await $0.purge() }),
            Command(
                "erase", summary: "Delete an account with its files, its name and its addresses.",
                discussion: "Its files and comments in other drives stay, by \"Deleted account\". "
                    + "An account that was already removed can be erased by its ID.",
                examples: ["cairn admin user erase anna"],
                arguments: [UserCommands.user], sections: sections,
                action: perform { try await $0.erase() }),
        ]
    }()

    private static let day: UInt64 = 86_400_000_000_000

    let admin: AdminCommands

    func purge() async throws {
        guard let found = try await run(.purge, "the deleted data of") else { return }
        admin.say(
            "Purging the deleted data of \(found.row.name). Garbage collection frees its space.",
            object([("account", identifier(found.account)), ("done", .boolean(true))]))
    }

    func erase() async throws {
        // An administrator who erases their own account can't ask for these afterwards.
        let (chunks, backups) = try await expiry()
        guard let found = try await run(.begin, "the account, files and name of") else { return }
        let lines = [
            "Erased account \(found.account). Its drive and its addresses are being removed.",
            "Chunks that no other file uses leave the disks by about \(date(chunks)).",
            backups.map { "Scheduled backups contain its data until about \(date($0))." }
                ?? "No backups are scheduled.",
            "Other backups contain its data until you remove them.",
        ]
        admin.say(
            lines.joined(separator: "\n"),
            object([
                ("account", identifier(found.account)), ("done", .boolean(true)),
                ("chunks_expire", .string(date(chunks))),
                ("backups_expire", backups.map { .string(date($0)) } ?? .null),
            ]))
    }

    /// Returns nil in a dry run.
    private func run(_ step: ErasureStep, _ subject: String) async throws -> AccountInfo? {
        let found = try await UserCommands(admin: admin).named().account
        let command = ControlCommandBody.eraseData(EraseData(step: step, account: found.account))
        if !admin.isDryRun {
            try await admin.cluster.attempt(command)
            try admin.settings.confirm("permanently removes \(subject) \(found.row.name)")
        }
        return try await admin.change(command, "remove \(subject) \(found.row.name)").map { _ in
            found
        }
    }

    private func expiry() async throws -> (chunks: UInt64, backups: UInt64?) {
        let account = try await UserCommands(admin: admin).named().account.account
        let region = try await admin.cluster.regions().region(ofAccount: account)
        guard
            case .settings(let settings) = try await admin.cluster.control(
                .settings(SettingsQuery())),
            case .backupSchedule(let schedule) = try await admin.cluster.control(
                .backupSchedule(BackupScheduleQuery(region: region)))
        else { throw ControlError(code: .malformed) }
        let (now, policy) = (try await admin.cluster.time(), schedule.policy)
        // Garbage collection needs two runs, waits for uploads, and purges after seven days.
        let chunks =
            now + 2 * (UInt64(settings[.garbageCollectionInterval].nanoseconds)) + 8 * Self.day
        let kept = [
            (policy.keepLast, 0), (policy.keepHourly, Self.day / 24), (policy.keepDaily, Self.day),
            (policy.keepMonthly, 31 * Self.day),
        ].map { count, period in count * max(period, policy.fullInterval) }
        return (chunks, schedule.row.destination.map { _ in now + (kept.max() ?? 0) + Self.day })
    }
}
