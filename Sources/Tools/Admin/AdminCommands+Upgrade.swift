internal import Cluster
internal import Schema

extension AdminCommands {
    /// Refuses a command that some nodes may not understand yet.
    func requireFinishedUpgrade(to version: UInt32) async throws {
        guard try await cluster.cluster().formatVersion < version else { return }
        throw Refused(
            description: "this command works once the cluster's upgrade is finished; check "
                + "`cairn admin upgrade status`")
    }
}
