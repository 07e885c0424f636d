internal import KeyValue
package import Schema

// Accounts and groups that an identity provider manages.
//
// 1. The provider has its own names, such as "Ann.Lee@example.org". Cairn's name is derived when the
//    account is created, and then stays, because clients and scripts use it.
// 2. Only an external id identifies a person. A new user never gets an existing account because of
//    a matching name or email address.
// 3. Deactivating or deleting a user disables the account and revokes all its tokens. Files stay.
// 4. The provider changes only accounts and groups that it has created, that are linked to the same
//    user, or that an administrator has handed to it. It never changes the local administrator.
// 5. It links only an account that it has created, until that gets a session or a password. So its
//    token opens nobody's drive.
extension Transaction {
    func provision(_ command: Provision) throws(Failure) -> ControlAnswer {
        switch command.step {
        case .setToken(let set):
            guard let hash = set.hash else {
                remove(ControlKeys.provisioningToken)
                return try record(.scimTokenRevoked)
            }
            let expires = time + ControlLimits.provisioningTokenTime
            put(bytes: [UInt8](hash) + [UInt8](fixed: expires), at: ControlKeys.provisioningToken)
            return try record(.scimTokenCreated)
        case .put(var put):
            _ = try Names.checked(display: put.row.name)
            put.row.isRemoved = nil
            return try put.kind == .user ? provisionUser(put) : provisionGroup(put)
        case .remove(let remove):
            guard remove.kind == .group else { return try deprovisionUser(remove.number) }
            try requireManageable(group: remove.number)
            return try removeGroup(RemoveGroup(group: remove.number))
        case .adopt(let adopt):
            let row = try requireVisible(adopt.kind, adopt.number).row
            try requireUnique(row, adopt.kind, adopt.number)
            try replaceProvisioned(adopt.kind, adopt.number, with: row)
            return try record(
                adopt.kind == .user ? .accountUpdated : .groupUpdated, adopt.number, name: row.name)
        }
    }

    // MARK: Users

    private func provisionUser(_ put: PutProvisioned) throws(Failure) -> ControlAnswer {
        if let number = put.number { try requireVisible(.user, number) }
        let known = try put.number == nil ? returningUser(put.row.externalId) : put.number
        try requireUnique(put.row, .user, known)
        let displayName = put.displayName ?? put.row.name
        let answer: ControlAnswer
        if let known {
            try requireManageable(known, as: put.row.externalId)
            answer = try updateAccount(
                UpdateAccount(
                    account: known, revision: put.revision, displayName: displayName,
                    email: put.email ?? ""))
        } else {
            answer = try createAccount(
                CreateAccount(
                    name: freeName(for: put.row.name, .user), displayName: displayName,
                    email: put.email, isAdministrator: false))
            self.put(bytes: [], at: ControlKeys.unclaimed(answer.number ?? 0))
        }
        let number = answer.number ?? 0
        try follow(externalID: put.row.externalId, of: number)
        try replaceProvisioned(.user, number, with: put.row)
        try setActive(put.isActive != false, number)
        return answer
    }

    /// Links a new account for single sign-on (invariant 5). Any other identity stays, because not every
    /// provider sends the subject as the external id.
    private func follow(externalID: String?, of number: UInt64) throws(Failure) {
        let (account, former) = (try account(number), try provisionedRow(.user, number)?.externalId)
        let linked = account.identity?.subject
        guard let externalID, externalID != former, externalID != linked,
            linked == nil || linked == former
        else { return }
        guard try bytes(at: ControlKeys.unclaimed(number)) != nil, !account.isAdministrator,
            account.isAuditor != true
        else {
            throw refusal(.identityFixed, number, name: account.name)
        }
        try link(number, toSubject: externalID)
    }

    /// Records that the account may have a user, whose identity the provider can no longer change.
    func claim(_ number: UInt64) throws(Failure) {
        if try bytes(at: ControlKeys.unclaimed(number)) != nil {
            remove(ControlKeys.unclaimed(number))
        }
    }

    /// The account that a new user already has, from a login or from before a deletion.
    func returningUser(_ externalID: String?) throws(Failure) -> UInt64? {
        guard let externalID else { return nil }
        let linked = try account(withSubject: externalID)
        guard let number = try number(.user, externalID: externalID) ?? linked else { return nil }
        return try provisionedRow(.user, number).map { $0.isRemoved == true } ?? true ? number : nil
    }

    private func deprovisionUser(_ number: UInt64) throws(Failure) -> ControlAnswer {
        var row = try requireVisible(.user, number).row
        try requireManageable(number, as: row.externalId)
        (row.isRemoved, row.attributes) = (true, nil)
        try replaceProvisioned(.user, number, with: row)
        for group in try groups(of: number) { try removeMember(number, of: group) }
        // The provider may give the address to another person.
        let answer = try updateAccount(UpdateAccount(account: number, email: ""))
        try setActive(false, number)
        return answer
    }

    private func setActive(_ isActive: Bool, _ number: UInt64) throws(Failure) {
        if isActive, try account(number).isContained { throw refusal(.accountContained, number) }

        beginPart()
        _ = try setAccountStatus(
            SetAccountStatus(account: number, status: isActive ? .active : .disabled))
    }

    /// Enforces invariant 4.
    private func requireManageable(_ number: UInt64, as externalID: String?) throws(Failure) {
        let account = try account(number)
        guard try !isLocalAdministrator(account) else {
            throw refusal(.administratorProtected, number)
        }
        guard
            try provisionedRow(.user, number) != nil
                || externalID != nil && externalID == account.identity?.subject
        else { throw refusal(.notProvisioned, number, name: account.name) }
    }

    private func requireManageable(group number: UInt64) throws(Failure) {
        let name = try group(number).name
        guard try provisionedRow(.group, number) != nil else {
            throw refusal(.notProvisioned, number, name: "group:\(name)")
        }
    }

    // MARK: Groups

    private func provisionGroup(_ put: PutProvisioned) throws(Failure) -> ControlAnswer {
        try requireUnique(put.row, .group, put.number)
        let answer: ControlAnswer
        if let number = put.number {
            try requireManageable(group: number)
            var update = UpdateGroup(group: number, revision: put.revision)
            if try requireVisible(.group, number).row.name != put.row.name {
                update.name = try freeName(for: put.row.name, .group, number)
            }
            answer = try updateGroup(update)
        } else {
            answer = try createGroup(
                CreateGroup(name: freeName(for: put.row.name, .group), notes: ""))
        }
        let number = answer.number ?? 0
        try replaceProvisioned(.group, number, with: put.row)
        let added = put.members.filter(\.isMember).map { AccountNumber(account: $0.account) }
        let removed = put.members.filter { !$0.isMember }.map { AccountNumber(account: $0.account) }
        for member in added { try requireVisible(.user, member.account) }
        beginPart()
        _ = try removeMembers(RemoveMembers(group: number, accounts: removed))
        beginPart()
        _ = try addMembers(AddMembers(group: number, accounts: added))
        return answer
    }

    // MARK: Names

    private func requireUnique(_ row: ProvisionedRow, _ kind: ProvisionedKind, _ own: UInt64?)
        throws(Failure)
    {
        if let other = try number(kind, name: row.name), other != own {
            throw refusal(.nameTaken, other, name: row.name)
        }
        if let id = row.externalId, let other = try number(kind, externalID: id), other != own {
            throw refusal(.nameTaken, other, name: id)
        }
    }

    /// Derives an unused name: "ann.lee" or "ann.lee-2" from "Ann.Lee@example.org".
    private func freeName(for wanted: String, _ kind: ProvisionedKind, _ own: UInt64? = nil)
        throws(Failure) -> String
    {
        let stem = kind.localName(for: wanted)
        for name in [stem] + (2...20).map({ "\(stem)-\($0)" }) {
            if try number(at: ControlKeys.localName(kind, name)) ?? own == own { return name }
        }
        return "\(stem)-\(revision)"
    }
}

extension ProvisionedKind {
    /// Derives Cairn's name from the provider's. Replaying the log depends on this exact result.
    package func localName(for wanted: String) -> String {
        let words = Names.lowercased(wanted).utf8.prefix { $0 != UInt8(ascii: "@") }
            .drop { !Names.isLetterOrDigit($0) }
            .split { !Names.isLetterOrDigit($0) && !"._".utf8.contains($0) }
        var stem = String(
            decoding: Array(words.joined(separator: "-".utf8)).prefix(40), as: UTF8.self)
        // Commands take a name of digits for an id.
        if stem.isEmpty || UInt64(stem) != nil { stem = (self == .user ? "user" : "group") + stem }
        return stem
    }
}
