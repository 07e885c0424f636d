package import Schema

extension RunningNode {
    /// The security alerts in this node's replica, which may be stale. Nil if they can't be read.
    package func alerts(after known: UInt64, noticesAfter last: PendingNotice? = nil) async
        -> AlertsAnswer?
    {
        let answer = try? await LocalControlClient(replicas).queryLocal(
            .alerts(AlertsQuery(after: known, noticesAfter: last)))
        guard case .alerts(let found) = answer else { return nil }
        return found
    }
}
