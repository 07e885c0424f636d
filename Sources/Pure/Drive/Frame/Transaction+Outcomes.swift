internal import KeyValue
internal import Schema

// The outcome of an operation is the share or item that it has changed, as a query would show it. A
// gateway that asked afterwards could see a later change, or find nothing. A retry gets the outcome
// of the first attempt.
extension Transaction {
    /// Returns an encoded `DriveQueryAnswer`, or nil if the actor may not see the item.
    func outcome(
        of action: DriveOperationAction, _ result: DriveResult
    ) throws(Failure) -> [UInt8]? {
        guard let node = result.node else { return nil }
        do throws(Failure) {
            return try encode(DriveQueryAnswer(answer: outcome(of: action, on: node)))
        } catch {
            guard case .refused(let reason) = error, reason.code == .noNode else { throw error }
            return nil
        }
    }

    private func outcome(
        of action: DriveOperationAction, on node: UInt64
    ) throws(Failure) -> DriveQueryAnswerAnswer {
        var access = AccessAnswer(owner: drive.owner, isCut: false)
        switch action {
        case .grantAccess(let granted):
            guard let grant = try liveGrant(to: granted.principal, on: node) else { break }
            let role = try self.role(of: grant.principal, on: walk(from: node))
            access.grants = [AccessItem(node: node, grant: grant, role: role)]
        case .putLink(let put):
            access.links = [try item(ofLink: put.token, on: walk(from: node))]
        default: return .stat(try stat(StatQuery(node: node)))
        }
        return .access(access)
    }
}
