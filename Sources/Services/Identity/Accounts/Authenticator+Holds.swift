internal import Cluster
internal import Control
internal import Schema
package import World

/// One case's hold on the drive of one account or team.
package struct LegalHold: Sendable {
    package let caseName: String
    package let account: AccountID
    /// A user's name, or `team:NAME`.
    package let name: String
    package let created: WallTime
    package let createdBy: AccountID
}

// Legal holds, purges and erasure. Each change opens or destroys data, so it needs a recent login.
extension Authenticator {
    package func holds(for caller: Caller) async throws -> [LegalHold] {
        try caller.requireAuditor()
        var holds: [HoldInfo] = []
        var question = HoldsQuery(name: "", account: 0, countMax: 1_000)
        while case .holds(let page) = try await query(.holds(question), by: caller.account) {
            holds += page.holds
            guard page.hasMore, let last = page.holds.last else { break }
            (question.name, question.account) = (last.name, last.account + 1)
        }
        return holds.map {
            LegalHold(
                caseName: $0.name, account: AccountID(rawValue: $0.account), name: $0.accountName,
                created: WallTime(stored: $0.row.created),
                createdBy: AccountID(rawValue: $0.row.createdBy))
        }
    }

    /// Returns when the drive's shard has acknowledged the hold.
    package func addHold(
        _ caseName: String, on name: String, isDryRun: Bool = false, for caller: Caller
    ) async throws {
        try caller.requireAuditor()
        guard let found = try await account(AccountQuery(name: name)) else {
            throw ControlError(code: .noAccount, name: name)
        }
        let hold = ChangeHold(action: .add, name: caseName, account: found.account.account)
        guard isDryRun else { return try await change(hold, caller) }
        let command = ControlCommand(actor: caller.account.rawValue, body: .changeHold(hold))
        _ = try await query(.trial(TrialQuery(command: command, time: now)), by: caller.account)
    }

    package func releaseHold(
        _ caseName: String, on id: AccountID, for caller: Caller
    ) async throws {
        try caller.requireAuditor()
        try await change(
            ChangeHold(action: .release, name: caseName, account: id.rawValue), caller
        )
    }

    private func change(_ hold: ChangeHold, _ caller: Caller)
        async throws
    {
        _ = try await command(from: .administrator(caller), request: caller.request) {
            return .changeHold(hold)
        }
        guard let found = try await account(AccountQuery(account: hold.account)),
            found.account.row.status != .deleted
        else { return }
        let set = SetRetention(
            drive: found.drive, time: found.rewindTime, hold: found.account.row.driveHold)
        try await send(.setRetention(set), toDriveOf: found)
    }

    /// Returns the caller with the right to read everything in a drive that the case holds.
    /// `isAudited` records the access in the cluster's audit trail.
    package func auditor(
        of id: AccountID, in caseName: String, isAudited: Bool = false, _ caller: Caller
    ) async throws -> Caller {
        try caller.requireAuditor()
        let question = HoldsQuery(name: caseName, account: id.rawValue, countMax: 1)
        guard case .holds(let page) = try await query(.holds(question), by: caller.account),
            let hold = page.holds.first, hold.name == caseName.lowercased(),
            hold.account == id.rawValue
        else { throw ControlError(code: .noHold, name: caseName) }
        if isAudited {
            let read = ChangeHold(action: .read, name: caseName, account: id.rawValue)
            _ = try await command(.changeHold(read), from: .user(caller))
        }
        var auditor = caller
        auditor.actor.isAuditor = true
        return auditor
    }

    package func purgeDeletedData(of id: AccountID, for caller: Caller)
        async throws
    {
        try await erase(EraseData(step: .purge, account: id.rawValue), caller)
    }

    package func eraseAccount(_ id: AccountID, for caller: Caller)
        async throws
    {
        try await erase(EraseData(step: .begin, account: id.rawValue), caller)
    }

    private func erase(_ erase: EraseData, _ caller: Caller)
        async throws
    {
        try caller.requireAdministrator()
        _ = try await command(from: .administrator(caller), request: caller.request) {
            return .eraseData(erase)
        }
    }
}

extension Caller {
    fileprivate func requireAuditor() throws {
        guard isAuditor else {
            throw ServiceError(
                .forbidden, "forbidden",
                "only auditors may do that, with a session or a token for administration; "
                    + "an administrator appoints one with "
                    + "`cairn admin user set NAME --auditor`")
        }
    }
}
