internal import Cluster
internal import CommandLine
internal import Schema

extension NodeCommands {
    /// Waits until the node is drained. It stays *draining* until other nodes have its chunks.
    /// Copying the chunks may take days.
    func waitUntilDrained(_ node: UInt64) async throws {
        var copiedCount: UInt64?
        while try await !isDrainedWithinMinute(node) {
            let storage = try await ClusterStatus.take(cluster).storage
            guard let progress = storage.progressText, storage.copiedCount != copiedCount else {
                // The last chunk may have been copied a moment ago.
                if try await isDrainedWithinMinute(node) { return }
                throw AdminCommands.Refused(
                    description:
                        "draining node \(node) makes no progress; see `cairn admin status` for the "
                        + "cause, then repeat the command to resume")
            }
            copiedCount = storage.copiedCount
            Terminal.say(progress + "\n")
        }
    }

    private func isDrainedWithinMinute(_ node: UInt64) async throws -> Bool {
        for _ in 0..<300 {
            let state = try await cluster.node("\(node)").row.state
            if state == .drained || state == .removed {
                // The Raft group behind `cairn kv` isn't listed in the control group, so ask the
                // nodes for its members.
                let look = try await ClusterStatus.take(cluster)
                if look.groups.allSatisfy({ !$0.voters.contains(node) }) { return true }
                try await Task.sleep(for: .milliseconds(200))
                continue
            }
            guard state == .draining else {
                throw AdminCommands.Refused(
                    description: "another command has changed node \(node) to \(state); see `cairn "
                        + "admin audit list`")
            }
            try await Task.sleep(for: .milliseconds(200))
        }
        return false
    }

    /// A node that doesn't answer may still have chunks.
    private func storage(of node: ClusterNodeInfo) async throws -> StorageReport? {
        for _ in 0..<15 {
            let report = await ClusterStatus.look(at: node, cluster).report
            if report != nil || node.row.state == .joining { return report?.storage }
            try await Task.sleep(for: .seconds(1))
        }
        throw AdminCommands.Refused(
            description: "node \(node.node) doesn't answer, and may have the last replicas of "
                + "chunks; bring it back, and repeat this command. If it is permanently lost, use "
                + "`node remove --dead`")
    }

    /// Waits until other nodes have the node's chunks, which may take hours. Removing it earlier
    /// would lose replicas, and removing the next node might lose the last.
    func waitUntilChunksMoved(_ node: ClusterNodeInfo) async throws {
        var least = UInt64.max
        var quietSeconds = 0
        while let storage = try await storage(of: node),
            storage.chunkCount > 0 || storage.hasDiskOutOfService
        {
            guard storage.chunkCount > 0 else {
                throw AdminCommands.Refused(
                    description: "a disk of node \(node.node) is out of service, and may have the "
                        + "last replicas of chunks; bring it back, and repeat this command. If it is "
                        + "permanently lost, use `cairn admin disk remove --dead` or `node remove --dead`"
                )
            }
            if least == .max {
                Terminal.say(
                    "node \(node.node) is moving \(storage.chunkCount) chunks to other nodes; if "
                        + "you interrupt this command, repeat it to resume\n")
            }
            quietSeconds = storage.chunkCount < least ? 0 : quietSeconds + 1
            least = min(least, storage.chunkCount)
            guard quietSeconds < 600 else {
                throw AdminCommands.Refused(
                    description:
                        "node \(node.node) still has \(storage.chunkCount) chunks, and none has "
                        + "moved for ten minutes; check `cairn admin storage list` for a "
                        + "full disk")
            }
            try await Task.sleep(for: .seconds(1))
        }
    }
}
