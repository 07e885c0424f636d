internal import Accounts
internal import Cluster
internal import Control
package import Schema
internal import World

extension Replicas {
    /// The name of a new cluster's first account.
    package static let administrator = "admin"

    /// Initializes a new cluster on its first node, and stops the replicas. Returns the account of
    /// the administrator, whose token has the `secret`.
    package func found(
        _ cluster: FixedBytes<16>, as identity: Schema.NodeIdentity, secret: [UInt8]
    ) async throws -> UInt64 {
        try await waitForLeaders(of: Self.firstGroups)
        let control = LocalControlClient(self)
        try await control.command(
            .initCluster(InitCluster(cluster: cluster, node: identity)))
        let all = OpenSlots(first: 0, slotCount: ControlLimits.slotCount)
        _ = try await client.command(
            group: StateMachineFactory.firstShard, encoded(DriveCommand(body: .openSlots(all))),
            until: now + .seconds(60))
        let account = try await control.command(
            .createAccount(
                CreateAccount(
                    name: Self.administrator, displayName: "Administrator", isAdministrator: true)))
        guard let number = account.number else {
            preconditionFailure("a created account has an ID")
        }
        try await control.command(
            .administratorToken(secret, of: number, "used by `cairn admin` on the server"))
        try await stop()
        return number
    }
}
