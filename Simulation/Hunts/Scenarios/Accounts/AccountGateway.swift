internal import Accounts
internal import Cluster
internal import Identity
internal import Replication
internal import Requests
internal import VirtualWorld
internal import World

/// A node's authenticator, which lives as long as its process.
final class AccountGateway: Sendable {
    let authenticator: Authenticator
    let groups: LocalClient
    let lane: any Lane

    init(on host: isolated ReplicaHost, _ process: Process, slots: SlotMap, world: World) {
        lane = process.makeLane("accounts", mayBlock: false)
        groups = LocalClient(on: host, slots: slots, seed: world.random.next())
        var options = Authenticator.Options()
        options.hashCost = .negligible
        authenticator = Authenticator(
            groups, Admission(on: lane), clock: world.clock, random: world.random,
            on: process.makeLane("account passwords", mayBlock: true), options)
    }

    func run(_ body: @escaping @Sendable () async -> Void) {
        lane.run { [lane] in Task(executorPreference: lane) { await body() } }
    }
}
