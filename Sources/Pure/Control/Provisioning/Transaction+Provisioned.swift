internal import KeyValue
internal import Schema

// The accounts and groups as an identity provider sees them. It also sees entries that it hasn't
// created, under Cairn's names, so that it can begin to manage them.
extension Transaction {
    private static let provisionedPageCountMax: UInt32 = 100

    func provisioned(_ query: ProvisionedQuery) throws(Failure) -> ProvisionedAnswer {
        guard let stored = try bytes(at: ControlKeys.provisioningToken),
            stored.starts(with: [UInt8](query.token))
        else {
            throw refusal(.noAccountToken)
        }
        var answer = ProvisionedAnswer(count: 0, tokenExpires: try Self.number(stored.suffix(8)))
        guard let kind = query.kind else { return answer }
        let countMax = min(query.countMax ?? 1, Self.provisionedPageCountMax)
        let found = try candidates(kind, query)
        for case let number? in found.items {
            guard let entry = try provisionedInfo(kind, number) else { continue }
            answer.count += 1
            if answer.count > query.skipCount ?? 0, answer.entries.count < countMax {
                answer.entries.append(entry)
            }
        }
        if kind == .user, let id = query.externalId {
            answer.isReturning = try returningUser(id) != nil
        }
        if found.hasMore { answer.next = found.items.last ?? nil }
        return answer
    }

    private func candidates(_ kind: ProvisionedKind, _ query: ProvisionedQuery) throws(Failure)
        -> (items: [UInt64?], hasMore: Bool)
    {
        if let number = query.number { return ([number], false) }
        if let name = query.name { return ([try number(kind, name: name)], false) }
        if let id = query.externalId { return ([try number(kind, externalID: id)], false) }
        let page: (items: [UInt64], hasMore: Bool) = try page(
            of: ControlKeys.table(kind == .user ? .account : .group),
            after: [UInt8](fixed: query.after ?? 0), countMax: .max
        ) { (key, _) throws(Failure) in try Self.number(key) }
        return (page.items, page.hasMore)
    }

    @discardableResult
    func requireVisible(_ kind: ProvisionedKind, _ number: UInt64) throws(Failure)
        -> ProvisionedInfo
    {
        guard let entry = try provisionedInfo(kind, number) else {
            throw refusal(kind == .user ? .noAccount : .noGroup, number)
        }
        return entry
    }

    private func provisionedInfo(_ kind: ProvisionedKind, _ number: UInt64) throws(Failure)
        -> ProvisionedInfo?
    {
        let stored = try provisionedRow(kind, number)
        guard kind == .user else {
            return try row(AccountGroupRow.self, at: ControlKeys.group(number)).map {
                ProvisionedInfo(
                    number: number, revision: $0.revision, created: $0.created,
                    row: stored ?? ProvisionedRow(name: $0.name))
            }
        }
        guard let account = try row(AccountRow.self, at: ControlKeys.account(number)),
            account.status != .deleted, account.team == nil, stored?.isRemoved != true
        else { return nil }
        return ProvisionedInfo(
            number: number, revision: account.revision, created: account.created,
            row: stored ?? ProvisionedRow(name: account.name), displayName: account.displayName,
            email: account.email, isActive: account.status == .active)
    }

    func number(_ kind: ProvisionedKind, name: String) throws(Failure) -> UInt64? {
        if let number = try number(at: ControlKeys.provisioned(kind, name: name)) { return number }
        guard let local = try number(at: ControlKeys.localName(kind, Names.lowercased(name))),
            try provisionedRow(kind, local) == nil, try provisionedInfo(kind, local) != nil
        else { return nil }
        return local
    }

    func number(_ kind: ProvisionedKind, externalID: String) throws(Failure) -> UInt64? {
        try number(at: ControlKeys.provisioned(kind, externalID: externalID))
    }

    // MARK: Rows

    func provisionedRow(_ kind: ProvisionedKind, _ number: UInt64) throws(Failure)
        -> ProvisionedRow?
    {
        try row(at: ControlKeys.provisioned(kind, number))
    }

    func replaceProvisioned(_ kind: ProvisionedKind, _ number: UInt64, with row: ProvisionedRow?)
        throws(Failure)
    {
        let before = try provisionedRow(kind, number)
        guard before != nil || row != nil else { return }
        replace(indexes(of: before, kind, number), with: indexes(of: row, kind, number))
        let key = ControlKeys.provisioned(kind, number)
        if let row { try put(row, at: key) } else { remove(key) }
    }

    /// A deleted user keeps the external id, and frees the name.
    func indexes(of row: ProvisionedRow?, _ kind: ProvisionedKind, _ number: UInt64) -> [Pair] {
        guard let row else { return [] }
        var keys = row.isRemoved == true ? [] : [ControlKeys.provisioned(kind, name: row.name)]
        if let id = row.externalId { keys.append(ControlKeys.provisioned(kind, externalID: id)) }
        return keys.map { Pair(key: $0, value: [UInt8](fixed: number)) }
    }
}

extension ControlKeys {
    static let provisioningToken = table(.provisioned) + [0]

    static func unclaimed(_ account: UInt64) -> [UInt8] {
        table(.unclaimed) + [UInt8](fixed: account)
    }

    static func provisioned(_ kind: ProvisionedKind) -> [UInt8] {
        table(.provisioned) + [kind.byte]
    }

    static func provisioned(_ kind: ProvisionedKind, _ number: UInt64) -> [UInt8] {
        provisioned(kind) + [UInt8](fixed: number)
    }

    static func provisioned(_ kind: ProvisionedKind, name: String) -> [UInt8] {
        table(.provisionedName) + [kind.byte, 0] + Array(Names.lowercased(name).utf8)
    }

    static func provisioned(_ kind: ProvisionedKind, externalID: String) -> [UInt8] {
        table(.provisionedName) + [kind.byte, 1] + Array(externalID.utf8)
    }

    static func localName(_ kind: ProvisionedKind, _ name: String) -> [UInt8] {
        kind == .user ? account(named: name) : group(named: name)
    }
}

extension ProvisionedKind {
    fileprivate var byte: UInt8 { UInt8(truncatingIfNeeded: rawValue) }
}
