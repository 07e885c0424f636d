package import APIModel
internal import Cluster
internal import Control
internal import Identity
internal import Schema
internal import World

// Legal holds, which auditors manage.
extension Administration {
    static let holdOperations: [any AdminOperation.Type] = [
        API.ListHolds.self, API.AddHold.self, API.ReleaseHold.self,
    ]
}

extension API.ListHolds: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.ResultPage<API.Hold> {
        var holds: [API.Hold] = []
        var question = HoldsQuery(name: "", account: 0, countMax: 1_000)
        while true {
            let page = try await request.authenticator.query(question, by: request.caller.account)
            for found in page.holds {
                var hold = API.Hold()
                (hold.caseName, hold.name) = (found.name, found.accountName)
                (hold.account, hold.created) = (
                    "\(found.account)", WallTime(stored: found.row.created)
                )
                hold.createdBy = await request.control.name(
                    of: AccountID(rawValue: found.row.createdBy))
                holds.append(hold)
            }
            guard page.hasMore, let last = page.holds.last else { break }
            (question.name, question.account) = (last.name, last.account + 1)
        }
        return API.ResultPage(holds, total: holds.count)
    }
}

extension API.AddHold: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        let account = try await request.control.ask(AccountQuery(name: name)).account.account
        let hold = ChangeHold(action: .add, name: caseName, account: account)
        try await isDryRun ? request.check(.changeHold(hold)) : request.apply(hold)
        return API.NoContent()
    }
}

extension API.ReleaseHold: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.apply(
            ChangeHold(action: .release, name: caseName, account: UInt64(account) ?? 0))
        return API.NoContent()
    }
}

extension AdminRequest {
    /// Returns when the drive's shard has acknowledged the change.
    fileprivate func apply(_ hold: ChangeHold) async throws {
        try await change { .changeHold(hold) }
        let read = await authenticator.groups.timeAgreed()
        guard let found = try await authenticator.account(AccountQuery(account: hold.account)),
            found.account.row.status != .deleted
        else { return }
        let set = SetRetention(
            drive: found.drive, time: found.rewindTime, hold: found.account.row.driveHold)
        try await authenticator.notifier.send(.setRetention(set), read: read, toDriveOf: found)
    }
}
