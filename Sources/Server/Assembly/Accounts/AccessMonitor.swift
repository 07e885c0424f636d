internal import Cluster
internal import Identity
internal import Schema
internal import Supervisor
internal import Synchronization
internal import World

/// Carries changes of accounts to the drives, on the node that leads the control group: security
/// notifications, and what decides whether a user's shares still hold.
struct AccessMonitor: Sendable {
    /// A request that was admitted before a change can still share something. A second pass after
    /// this time finds that.
    private static let secondPassDelay = Duration.seconds(20)
    /// A pass also corrects what a former leader has sent just before it stopped.
    private static let passInterval = Duration.seconds(3_600)
    private static let retryDelay = Duration.seconds(5)

    let node: RunningNode
    let authenticator: Authenticator

    /// The passes over the shards. Each shard has its own task, so a silent one holds up no other.
    private final class Passes: Sendable {
        let failures = Mutex<[UInt64: any Error]>([:])
        /// The shards with a running pass, and whether another pass has to follow it.
        private let running = Mutex<[UInt64: Bool]>([:])

        /// Returns false if a pass is running, whose task then makes another.
        func begin(_ shard: UInt64) -> Bool {
            running.withLock { $0.updateValue($0[shard] != nil, forKey: shard) == nil }
        }

        /// Returns whether another pass has to follow.
        func end(_ shard: UInt64) -> Bool {
            running.withLock {
                $0[shard] = $0[shard] == true ? false : nil
                return $0[shard] != nil
            }
        }
    }

    /// Runs until it is cancelled. It reads only after the control group has changed.
    func carryChanges() async {
        await withDiscardingTaskGroup { await carryChanges(in: &$0) }
    }

    private func carryChanges(in tasks: inout DiscardingTaskGroup) async {
        var (seenIndex, changed, applied) = (nil, nil, nil) as (UInt64?, UInt64?, UInt64?)
        var (lastPass, nextPass) = (node.now, nil as Instant?)
        let passes = Passes()
        await node.supervisor.run("carrying changes of access") {
            let found = await node.replicas.readIfControlChanged(since: &seenIndex) {
                await node.alerts(after: .max)
            }
            if let found { changed = found.log.accessChanged }
            let now = node.now
            let isPassDue = changed != applied || nextPass.map { now >= $0 } == true
            let failure = passes.failures.withLock { $0.min { $0.key < $1.key }?.value }
            // A former leader retries too, because its last command may have been out of date.
            if failure == nil { guard isPassDue, await node.leadsControlGroup else { return } }
            // A retry covers all shards, because a drive may have left the one that failed.
            if isPassDue || now - lastPass >= Self.retryDelay {
                try await beginPass(passes, in: &tasks)
                if isPassDue {
                    nextPass = now + (changed == applied ? Self.passInterval : Self.secondPassDelay)
                }
                (applied, lastPass) = (changed, now)
            }
            if let failure { throw failure }
        } pause: {
            await node.replicas.pause(.milliseconds(500))
        }
    }

    private func beginPass(_ passes: Passes, in tasks: inout DiscardingTaskGroup) async throws {
        let shards = try await authenticator.directory.shards().filter { $0.row.slotCount > 0 }.map(
            \.shard)
        passes.failures.withLock { $0 = $0.filter { shards.contains($0.key) } }
        for shard in shards where passes.begin(shard) {
            tasks.addTask {
                repeat {
                    var failure: (any Error)?
                    do { try await authenticator.delegators.updateDelegators(in: shard) } catch {
                        failure = error
                    }
                    passes.failures.withLock { [failure] in $0[shard] = failure }
                } while passes.end(shard) && !Task.isCancelled
            }
        }
    }

    /// This is a loop of its own, so that a silent drive holds up no revocation.
    func carryNotices() async {
        var (seenIndex, hasNotices) = (nil as UInt64?, false)
        await node.supervisor.run("delivering security notifications", backoffMax: Self.retryDelay)
        {
            let found = await node.replicas.readIfControlChanged(since: &seenIndex) {
                await node.alerts(after: .max)
            }
            if let found { hasNotices = !found.notices.isEmpty }
            guard hasNotices, await node.leadsControlGroup else { return }
            if let failure = await deliverNotices() { throw failure }
        } pause: {
            await node.replicas.pause(.milliseconds(500))
        }
    }

    /// Returns the last failure. A drive that fails doesn't hold up the others.
    private func deliverNotices() async -> (any Error)? {
        var (last, failed, failure) = (nil, nil, nil) as (PendingNotice?, UInt64?, (any Error)?)
        while let page = await node.alerts(after: .max, noticesAfter: last)?.notices, !page.isEmpty
        {
            for notice in page where notice.subject != failed {
                do { try await authenticator.notifier.deliver(notice) } catch {
                    (failed, failure) = (notice.subject, error)
                }
            }
            last = page.last
        }
        return failure
    }
}
