internal import APIModel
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

    private var user: String { admin.settings[UserCommands.user] }

    func purge() async throws {
        let purge = API.PurgeDeletedData { $0.user = user }
        try await admin.confirm(purge, "permanently removes the deleted data of \(user)")
        try await admin.apply(
            purge, "the deleted data of \(user) is dropped, and garbage collection frees its space")
    }

    func erase() async throws {
        let account = try await admin.call(API.GetAccount { $0.user = user })
        // An administrator who erases their own account can't ask for these afterwards.
        let (chunks, backups) = try await expiry(of: UInt64(account.id) ?? 0)
        let erase = API.EraseAccount { $0.user = account.id }
        let subject = "the account, files and name of \(account.name)"
        try await admin.confirm(erase, "permanently removes \(subject)")
        guard try await admin.change(erase, "remove \(subject)") != nil else { return }
        let lines = [
            "Erased account \(account.id). Its drive and its addresses are being removed.",
            "Chunks that no other file uses leave the disks by about \(date(chunks)).",
            backups.map { "Scheduled backups contain its data until about \(date($0))." }
                ?? "No backups are scheduled.",
            "Other backups contain its data until you remove them.",
        ]
        admin.say(
            lines.joined(separator: "\n"),
            object([
                ("user_id", .string(account.id)), ("done", .boolean(true)),
                ("chunks_expire", .string(date(chunks))),
                ("backups_expire", backups.map { .string(date($0)) } ?? .null),
            ]))
    }

    private func expiry(of account: UInt64) async throws -> (chunks: UInt64, backups: UInt64?) {
        let region = try await admin.cluster.regions().region(ofAccount: account)
        let settings = try await admin.cluster.settings()
        let schedule = try await admin.cluster.ask(BackupScheduleQuery(region: region))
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
