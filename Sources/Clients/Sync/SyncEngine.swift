internal import Reconcile
package import World

/// Keeps a local folder and a folder on the server equal.
///
/// Create an engine with a blocking lane of its own, and call it from tasks that prefer that lane.
/// It does one of `runOnce`, `watch`, `dryRun` and `inspect` at a time, and may do them repeatedly.
/// `perform`, `status` and `stop` may be called at any time. The caller creates the folder, and
/// makes sure that no other engine uses the folder or the state. The engine owns `.cairn/` in the
/// folder and all rows of the state.
///
/// The engine works in passes. A pass finishes interrupted work, scans what has changed, reads the
/// feed, plans a batch of operations, and carries it out. Large files are hashed and transferred by
/// jobs in the background, and a later pass uses the result.
///
/// 1. Passes and commands take turns, and only they change the shape of the trees. A job only fills
///    in the content of a file on which the planner must not act meanwhile.
/// 2. An operation's intent is durable before the operation starts. Its outcome enters the trees
///    before the next scan and the next page of the feed.
/// 3. The state never claims more than the folder would hold after a power cut. Local changes,
///    also those of users, are flushed before they are recorded as synced.
/// 4. A user's file is never overwritten or unlinked. It is moved into `.cairn/`, and is removed
///    only if it then has no writer and still has the expected content.
/// 5. A file in `.cairn/` whose name starts with "part-" never holds a user's data. A "swap-"
///    file may hold such data, and its name says which contents are safe to remove.
/// 6. An item counts as deleted only if its folder was listed without it, and a second look didn't
///    find it elsewhere. An error is never a deletion.
/// 7. A file's change time vouches for its content only if the file system's clock had passed that
///    time, and the file had no writer, when it was read.
/// 8. The remote tree changes by whole reads of the feed, and a commit carries the cursor that its
///    plan has seen.
/// 9. The marker's pass number advances before every commit that records an intent or changes the
///    synced tree. So a folder or a state from a backup doesn't match the other. Neither
///    does any copy of the folder, where the file system has birth times.
/// 10. After an error of the state or of `.cairn/`, the engine forgets what it has in memory and
///     starts again as after a crash.
/// 11. No change from the server causes the upload of an item that was ignored, or keeps the engine
///     from applying the change that undoes it.
/// 12. A change that the user may not make never waits for rights. It is undone, or its content is
///     held on this device until the user decides.
package actor SyncEngine {
    enum Mode { case once, watching, dryRun, inspecting }

    let folder: any SyncFolder
    let onDemandFolder: (any OnDemandFolder)?
    let server: any SyncServer
    let store: any SyncStateStore
    let lane: any Lane
    let random: any RandomSource
    let settings: SyncSettings

    var mode: Mode?
    var schedule = Schedule()
    var jobs = Jobs()
    var totals = SyncTotals()
    var repositories = RepositoryChanges()
    /// What the user is told about the latest changes that the engine or a restore has undone.
    var undone: [(text: String, until: Instant)] = []
    var trees: SyncTrees
    var saved = SavedState()
    var storage = StorageState()
    var scanner = ScannerState()
    var feed = FeedState()
    var work = WorkState()

    package nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe lane.asUnownedSerialExecutor()
    }

    package init(
        folder: any SyncFolder, server: any SyncServer, state: any SyncStateStore, lane: any Lane,
        random: any RandomSource, settings: SyncSettings
    ) {
        self.folder = folder
        onDemandFolder = folder as? any OnDemandFolder
        self.server = server
        store = state
        self.lane = lane
        self.random = random
        self.settings = settings
        trees = SyncTrees(root: server.root)
    }

    package var status: SyncStatus { makeStatus() }

    /// Syncs until nothing is left that the engine can do. It gives up on a server that doesn't
    /// answer, and on an item that keeps failing, after a few attempts.
    package func runOnce() async -> SyncStatus { await run(.once) }

    /// Changes nothing anywhere. The result's `pending` is the plan.
    package func dryRun() async -> SyncStatus { await run(.dryRun) }

    /// Scans the folder without asking the server, and changes nothing.
    package func inspect() async -> SyncStatus { await run(.inspecting) }

    /// Syncs until `stop` is called.
    package func watch() async {
        folder.onEvents { [weak self, lane] in
            lane.run { [weak self] in self?.assumeIsolated { $0.takeEvents() } }
        }
        _ = await run(.watching)
        folder.onEvents {}
    }

    /// Makes `watch` or `runOnce` return soon.
    package func stop() {
        schedule.isStopping = true
        wake(at: now)
    }

    /// Takes pending events, reads the feed, retries failed items, and returns when nothing more
    /// can be done. Call it while watching.
    package func waitUntilSettled() async -> SyncStatus {
        await takeTurn()
        guard mode == .watching || !schedule.hasRun else {
            endTurn()
            return status
        }
        retryEverything()
        return await withCheckedContinuation { continuation in
            schedule.settleWaiters.append(continuation)
            endTurn()
        }
    }

    /// Carries out a command, while watching or before `runOnce`. It needs no server.
    ///
    /// - Throws: `SyncCommandError`.
    package func perform(_ command: SyncCommand) async throws {
        await takeTurn()
        defer {
            schedule.notBefore = now
            wake(at: now)
            endTurn()
        }
        do {
            try await carryOut(command)
        } catch let error as SyncCommandError {
            throw error
        } catch {
            unload()
            throw SyncCommandError(error)
        }
    }

    var now: Instant { lane.clock.now() }
    var isWatching: Bool { mode == .watching }
    var isReadOnly: Bool { mode == .dryRun || mode == .inspecting }
}

/// Ends a pass early.
enum Interruption: Error {
    case stop(SyncStop)
    /// The folder no longer matches what the engine has in memory.
    case restart
    case cancelled

    static func cannotWrite(_ reason: String) -> Interruption {
        .stop(.cannotWrite(reason: reason))
    }
}
