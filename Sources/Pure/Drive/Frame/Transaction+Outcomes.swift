internal import KeyValue
internal import Schema

// The outcome of an operation is the share or item that it has changed, as a query would show it. A
// gateway that sent a separate query could see a later change, or find nothing. A retry gets the
// outcome of the first attempt.
extension Transaction {
    /// Returns an operation's changed item or share as an encoded `DriveQueryAnswer`, or nil if the
    /// actor may not see the item.
    func outcome(
        of action: DriveOperationAction, _ result: DriveResult
    ) throws(Failure) -> [UInt8]? {
        guard let item = result.item else { return nil }
        do throws(Failure) {
            let answer = try outcome(of: action, on: item)
            return try encode(DriveQueryAnswer(answer: answer))
        } catch {
            guard case .refused(let reason) = error, reason.code == .noItem else { throw error }
            return nil
        }
    }

    private func outcome(
        of action: DriveOperationAction, on item: UInt64
    ) throws(Failure) -> DriveQueryAnswerAnswer {
        var access = AccessAnswer(owner: drive.owner, isCut: false)
        switch action {
        case .grantAccess(let grant): access.grants = try info(of: grant.principal, on: item)
        case .updateGrant(let update): access.grants = try info(of: update.principal, on: item)
        case .putLink(let put):
            access.links = [try info(ofLink: put.token, on: walk(from: item))]
        case .updateLink(let update):
            access.links = [try info(ofLink: update.token, on: walk(from: item))]
        case .move, .setDetails, .setStar, .restore:
            return .stat(try stat(StatQuery(item: item, wantsCollaborators: true)))
        default: return .stat(try stat(StatQuery(item: item)))
        }
        return .access(access)
    }

    private func info(of principal: Principal, on item: UInt64) throws(Failure) -> [GrantInfo] {
        guard let grant = try liveGrant(to: principal, on: item) else { return [] }
        let role = try self.role(of: grant.principal, on: walk(from: item))
        return [GrantInfo(item: item, grant: grant, role: role)]
    }
}
