package import World

/// Keeps a local folder and a folder on the server equal.
package actor SyncEngine {
    let lane: any Lane
    package private(set) var status = SyncStatus()

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    package init(
        folder: any SyncFolder, server: any SyncServer, state: any SyncStateStore, lane: any Lane,
        random: any RandomSource, settings: SyncSettings
    ) {
        self.lane = lane
    }

    /// Syncs until nothing is left that the engine can do.
    package func runOnce() async -> SyncStatus { status }

    /// Changes nothing anywhere. The result's `pending` is the plan.
    package func dryRun() async -> SyncStatus { status }

    /// Syncs until `stop` is called.
    package func watch() async {}

    /// Makes `watch` or `runOnce` return soon.
    package func stop() {}

    /// Scans the folder without asking the server, and changes nothing.
    package func inspect() async -> SyncStatus { status }

    /// Takes pending events, reads the feed, and returns when nothing more can be done.
    package func waitUntilSettled() async -> SyncStatus { status }

    /// Carries out a command, while watching or before `runOnce`.
    package func perform(_ command: SyncCommand) async throws {}
}

/// The reason why `SyncEngine.perform` refused a command, in words for the user.
package struct SyncCommandError: Error, Sendable, CustomStringConvertible {
    package var description: String
}
