internal import Cluster
internal import Control
internal import Schema

// Tells drives what has become of the accounts that have shared their items. A drive can't know
// that a user has left a group or was disabled, but the user's shares must end then.
//
// 1. A pass compares all that the drives have stored with the accounts. So it can be repeated, and it
//    needs no list of changes.
// 2. A drive that fails doesn't keep the others from being updated.
// 3. An account may change during a pass, and a slow node may overwrite what another has sent since.
//    So the account is read just before each command, and again after it.
extension Delegators {
    package func updateDelegators(in shard: UInt64) async throws {
        var accounts: [UInt64: DelegatorRow] = [:]
        var failed: (drive: UInt64, error: any Error)?
        var next: DelegatorsQuery? = DelegatorsQuery(first: 0)
        while let query = next {
            let bytes = try await authenticator.groups.query(
                group: shard, encoded(ShardQuery(question: .delegators(query))),
                until: authenticator.deadline)
            guard case .delegators(let page) = try ShardQueryAnswer(decoding: bytes).answer else {
                throw ControlError(code: .malformed)
            }
            for stored in page.delegators where stored.drive != failed?.drive {
                if accounts[stored.user] == nil {
                    accounts[stored.user] = try await delegator(stored.user)
                }
                guard accounts[stored.user] != stored.row else { continue }
                do {
                    accounts[stored.user] = try await update(
                        stored.user, in: stored.drive, replacing: stored.row)
                } catch { failed = (stored.drive, error) }
            }
            next = page.next
        }
        if let failed { throw failed.error }
    }

    /// A drive keeps a row for its own account only once that has been contained.
    package func updateOwnDrive(of account: UInt64) async throws {
        let drive = SharedWithMeDrives.drive(ofAccount: account)
        try await update(account, in: drive, replacing: nil)
    }

    private func delegator(_ user: UInt64) async throws -> DelegatorRow {
        guard let found = try await authenticator.account(AccountQuery(account: user)) else {
            return DelegatorRow(isActive: false)
        }
        let row = found.account.row
        return DelegatorRow(
            isActive: row.status == .active && row.team == nil,
            groups: found.groups.map { ActorGroup(group: $0.group) },
            domain: found.domain, periods: row.containment?.periods ?? [])
    }

    /// Returns the user's current row (invariant 3).
    @discardableResult
    private func update(_ user: UInt64, in drive: UInt64, replacing stored: DelegatorRow?)
        async throws -> DelegatorRow
    {
        var stored = stored
        while true {
            let (deadline, read) = (authenticator.deadline, await authenticator.groups.timeAgreed())
            let row = try await delegator(user)
            guard row != stored else { return row }
            let set = SetDelegator(drive: drive, user: user, row: row)
            let answer = try await authenticator.groups.command(
                drive: drive, .setDelegator(set), read: read, until: deadline)
            if let refused = answer.refused, refused.code != .noDrive { throw refused }
            stored = row
        }
    }
}
