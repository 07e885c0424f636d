internal import KeyValue
package import Schema

// Purging an account's deleted data, and erasing an account. A legal hold refuses both.
//
// 1. The command only marks the account. `AccountDriveReconciler` then tells the drives.
// 2. An erased account is deleted, and its row has no name of its own.
// 3. Its name and addresses leave the audit trail in batches, after all drives were told.
extension Transaction {
    func eraseData(_ erase: EraseData) throws(Failure) -> ControlAnswer {
        let (number, key) = (erase.account, ControlKeys.account(erase.account))
        guard var account = try row(AccountRow.self, at: key) else {
            throw refusal(.noAccount, number)
        }
        guard !account.isOnHold else { throw refusal(.onHold, number) }
        switch erase.step {
        case .purge:
            guard account.status != .deleted else { throw refusal(.accountDeleted, number) }
            (account.purged, account.revision) = (time, revision)
            try put(account, at: key)
            return try record(.deletedDataPurged, number, name: account.name)
        case .begin:
            guard account.erasure == nil else { return ControlAnswer(number: number) }
            _ = try setAccountStatus(SetAccountStatus(account: number, status: .deleted))
            beginPart()
            account = try row(at: key) ?? account
            (account.name, account.displayName) = (AccountRow.erasedName, "Deleted account")
            account.erasure = AccountErasure(time: time, examined: 0)
            account.revision = revision
            try put(account, at: key)
            for var row in try alerts(AlertsQuery(after: 0)).alerts
            where row.alert.account == number {
                row.alert.address = nil
                try put(row, at: ControlKeys.alert(row.alert.kind, row.sequence))
            }
            return try record(.accountErased, number)
        case .advance:
            guard let examined = account.erasure?.examined else { return ControlAnswer(count: 0) }
            let last = try eraseFromTrail(number, after: examined)
            account.erasure?.examined = last
            try put(account, at: key)
            return ControlAnswer(count: last == nil ? 0 : 1)
        }
    }

    /// Returns the last row that was examined, if more follow.
    private func eraseFromTrail(_ account: UInt64, after start: UInt64) throws(Failure) -> UInt64? {
        let prefix = ControlKeys.table(.audit)
        let page = try page(of: prefix, after: [UInt8](fixed: start), countMax: .max) {
            (key, value) throws(Failure) in
            (try Self.number(key), try decode(AuditRow.self, value, at: prefix + key))
        }
        for (sequence, before) in page.items {
            var row = before
            let isSubject = row.subject == account && row.kind.namesAccount
            if isSubject { row.name = nil }
            // The cluster itself is the actor of a login.
            if row.actor == account || isSubject && row.actor == 0 { row.origin = nil }
            if row != before { try put(row, at: ControlKeys.audit(sequence)) }
        }
        return page.hasMore ? page.items.last?.0 : nil
    }
}

extension AccountRow {
    /// The name of every erased account. No other account's name can have a space.
    package static let erasedName = "deleted account"
}

extension AuditKind {
    /// Whether the subject is an account, and the row's name is personal data of it.
    fileprivate var namesAccount: Bool {
        switch self {
        case .accountCreated, .accountUpdated, .accountStatus, .accountLocked, .passwordSet,
            .secondFactorSet, .recoveryCodeUsed, .sessionsRevoked, .accountTokenCreated,
            .accountTokenRevoked, .deletedDataPurged, .auditorAdded, .auditorRemoved,
            .accountContained, .ssoLogout, .identityLinked, .identityUnlinked, .passkeyAdded,
            .passkeyRemoved, .sessionTokenReused, .teamCreated, .teamDeleted, .teamRestored:
            true
        default: false
        }
    }
}
