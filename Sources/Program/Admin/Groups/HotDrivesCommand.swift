internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Schema

/// Lists the busiest drives, each with the move that would relieve its shard.
struct HotDrivesCommand: ConnectedCommands {
    static let command = AdminCLICommand(
        "top", summary: "List the busiest drives, and the move that would help.",
        discussion: "Each gateway reports the busiest drive of each shard, over ten seconds. Make "
            + "one move at a time, and then look again.",
        examples: ["cairn admin shard top"],
        sections: [ClusterConnectionFlags.section], action: perform { try await $0.run() })

    let admin: AdminCommands

    func run() async throws {
        let nodes = try await ClusterStatus.take(admin.cluster).nodes
        let loads = nodes.flatMap { $0.report?.loads ?? [] }
        let shards = try await admin.cluster.shards().filter { $0.row.state == .serving }
            .map(\.shard).filter(StateMachineFactory.hasDrives)
        var table = Table(["drive", "requests/s", "slot", "shard", "shard requests/s", "advice"])
        var items: [JSONValue] = []
        for hot in HotDrive.busiest(in: loads).prefix(20) {
            let (id, slot) = (String(hot.drive, radix: 16), HashSlots.slot(of: hot.drive))
            let owner = await admin.cluster.ownerName(of: hot)
            let advice =
                switch hot.remedy(among: shards, loads) {
                case .notNeeded: "the shard isn't busy"
                case .move(let shard): "`cairn admin shard move \(slot) --to \(shard)`"
                case .addShard: "`cairn admin shard create`, and move slot \(slot) there"
                case .noMove: "moving this drive would not help"
                }
            table.add([
                owner ?? id, "\(hot.rate)", "\(slot)", "\(hot.shard)", "\(hot.shardRate)", advice,
            ])
            items.append(
                object([
                    ("drive", .string(id)), ("user", owner.map { .string($0) } ?? .null),
                    ("requests_per_second", number(hot.rate)), ("slot", number(slot)),
                    ("shard", number(hot.shard)),
                    ("shard_requests_per_second", number(hot.shardRate)),
                    ("advice", .string(advice)),
                ]))
        }
        let silent = nodes.filter { $0.report == nil && !$0.isDrained }.map(\.number)
        admin.say(
            (items.isEmpty ? "No drive has been busy in the last ten seconds." : table.text)
                + (silent.isEmpty ? "" : "\nNodes \(silent) are unreachable, and not counted."),
            JSONValue(.array(items)))
    }
}

extension ClusterConnection {
    /// Nil if the drive lists the shares of a group or a domain.
    func ownerName(of hot: HotDrive) async -> String? {
        let query = AccountQuery(account: SharedWithMeDrives.account(ofDrive: hot.drive))
        guard case .account(let found)? = try? await ask(.account(query)) else { return nil }
        return found.account.row.name
    }
}
