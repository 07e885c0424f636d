internal import Reconcile
internal import World

// A placeholder that no longer syncs, such as one that was moved to an ignored name, still needs its
// source on the server. So it gets its content before this device deletes or replaces the source,
// and soon after another device has. The trash and the file's versions cover that delay.
extension SyncEngine {
    /// Returns true if the operation must wait, because it would take the source of a placeholder.
    func startRescue(before operation: SyncOperation) -> Bool {
        let (id, action) = (operation.id, operation.action)
        guard let onDemandFolder,
            action == .deleteRemote || (action == .updateRemote && operation.changesContent)
        else { return false }
        let sources = [id] + trees.descendants(of: id, on: .remote)
        onDemandFolder.beginRescues(from: sources) { _, _ in false }
        let isAffected: @Sendable (Rescue) -> Bool = { [sources = Set(sources)] in
            sources.contains($0.source) && !$0.isLost
        }
        guard onDemandFolder.rescues.contains(where: isAffected) else { return false }
        startTransfer(of: id, byteCount: 0, isUpload: false) { engine, epoch in
            try await engine.waitForRescues(where: isAffected, epoch)
        }
        return true
    }

    /// Not async, because Swift 6.3 crashes when it optimizes this code in an async function.
    private func isRescuing(where isAffected: (Rescue) -> Bool) throws -> Bool {
        guard let onDemandFolder else { return false }
        try onDemandFolder.finishRescues()
        guard let first = onDemandFolder.rescues.first(where: isAffected) else { return false }
        guard let reason = first.failure else { return true }
        throw ItemFailure(
            kind: .lasting,
            reason: "\(first.path) needs its content, which can't be downloaded: \(reason)",
            remedy: "Check the connection and the free space, or delete that file.")
    }

    private func waitForRescues(where isAffected: (Rescue) -> Bool, _ epoch: Int) async throws {
        try checkEpoch(epoch)
        while try isRescuing(where: isAffected) {
            await lane.sleep(.milliseconds(100))
            try checkEpoch(epoch)
        }
    }

    /// The version that a file stands for, if this device doesn't have its bytes.
    func placeholderSource(of id: SyncID) -> (id: SyncID, version: UInt64)? {
        trees[id].local.flatMap { onDemandFolder?.source(of: $0.identity) }
    }

    /// Whether an upload has failed because neither side has the content. Such a file holds nothing.
    func isLostPlaceholder(_ operation: SyncOperation, _ error: ServerError) -> Bool {
        guard error.kind == .notFound, operation.changesContent, operation.action != .deleteRemote,
            trees[operation.id].local == operation.local
        else { return false }
        return placeholderSource(of: operation.id)?.id.drive == drive(of: operation.id)
    }

    /// Call it when the engine has settled. Only placeholders that don't sync can be outdated then.
    func rescueOutdatedPlaceholders() {
        guard let onDemandFolder else { return }
        let failed = work.failures
        onDemandFolder.beginRescues(from: work.changedSources.map(Array.init)) { id, version in
            trees[id].remote?.version == version || failed[id] != nil
        }
        work.changedSources = Set(failed.keys)
    }

    var rescueProblems: [SyncProblem] {
        onDemandFolder?.rescues.compactMap { rescue in
            rescue.failure.map {
                SyncProblem(
                    path: rescue.path,
                    reason: "it was deleted or replaced on the server, and its content can't be "
                        + "downloaded: \($0)",
                    remedy: rescue.isLost
                        ? "Delete it." : "Check the connection and the free space.")
            }
        } ?? []
    }
}
