internal import Identity
internal import Schema
internal import Supervisor
internal import World

/// Carries changes of accounts to the drives, on the node that leads the control group: security
/// notifications, and what decides whether a user's shares still hold.
struct AccessMonitor: Sendable {
    /// A request that was admitted before a change can still share something. A second pass after
    /// this time finds that.
    private static let secondPassDelay = Duration.seconds(20)
    private static let retryDelay = Duration.seconds(5)

    let node: RunningNode
    let authenticator: Authenticator

    /// Runs until it is cancelled. It reads only after the control group has changed.
    func carryChanges() async {
        var (seenIndex, changed, applied) = (nil, nil, nil) as (UInt64?, UInt64?, UInt64?)
        var secondPass: Instant?
        await node.supervisor.run("carrying changes of access", backoffMax: Self.retryDelay) {
            let found = await node.replicas.readIfControlChanged(since: &seenIndex) {
                await node.alerts(after: .max)
            }
            if let found { changed = found.log.accessChanged }
            let now = node.now
            let isPassDue = changed != applied || secondPass.map { now >= $0 } == true
            guard isPassDue, await node.leadsControlGroup else { return }
            try await authenticator.delegators.updateDelegators()
            secondPass = changed == applied ? nil : now + Self.secondPassDelay
            applied = changed
        } pause: {
            await node.replicas.pause(.milliseconds(500))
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
