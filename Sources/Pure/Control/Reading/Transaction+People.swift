internal import KeyValue
internal import Schema

// Queries about accounts, groups and domains.
extension Transaction {
    func accounts(_ query: AccountsQuery) throws(Failure) -> AccountsAnswer {
        guard let domain = query.domain else {
            let page = try numberedPage(
                of: .account, after: query.after, countMax: query.countMax
            ) { AccountInfo(account: $0, row: $1) }
            return AccountsAnswer(accounts: page.items, hasMore: page.hasMore)
        }
        let name = try Names.checked(domain: domain)
        return try accounts(
            below: ControlKeys.accounts(ofDomain: name), after: query.after, query.countMax)
    }

    func members(_ query: MembersQuery) throws(Failure) -> AccountsAnswer {
        _ = try group(query.group)
        return try accounts(
            below: ControlKeys.members(of: query.group), after: query.after, query.countMax)
    }

    /// Lists the accounts of an index, whose keys consist of `prefix` and an account number.
    private func accounts(
        below prefix: [UInt8], after start: UInt64, _ countMax: UInt32
    ) throws(Failure) -> AccountsAnswer {
        let page = try page(of: prefix, after: [UInt8](fixed: start), countMax: countMax) {
            (key, _) throws(Failure) in try accountInfo(Self.number(key))
        }
        return AccountsAnswer(accounts: page.items, hasMore: page.hasMore)
    }

    func account(_ query: AccountQuery) throws(Failure) -> AccountAnswer {
        let item = try found(query)
        var knownDomain: String?
        if let domain = item.row.domain, try bytes(at: ControlKeys.domain(domain)) != nil {
            knownDomain = domain
        }
        let joinCount = (item.row.joinCount ?? 0) + (cluster.domainAddCount ?? 0)
        let defaultQuota = try value(of: .quota)
        let isFactorWanted = try value(of: .secondFactor)
        let readOnlyReason = try value(of: .readOnlyReason)
        return AccountAnswer(
            account: item,
            groups: try groups(of: item.account).map {
                GroupNumber(group: $0, drive: SharedWithMeDrives.drive(ofGroup: $0))
            },
            domain: knownDomain, joinCount: joinCount == 0 ? nil : joinCount,
            byteCountMax: item.row.byteCountMax ?? defaultQuota,
            lockedUntil: try login(of: item.account).lockedUntil,
            drive: SharedWithMeDrives.drive(ofAccount: item.account),
            rewindTime: try nanoseconds(of: .rewindTime),
            domainDrive: knownDomain.map(SharedWithMeDrives.drive(ofDomain:)),
            token: try query.token.map { (hash) throws(Failure) in try accountToken(hash).item },
            needsSecondFactor: isFactorWanted ? true : nil,
            areLinksForbidden: try value(of: .linksAllowed) == false ? true : nil,
            policy: try drivePolicy(),
            auditsReads: try value(of: .auditReads) ? true : nil,
            scan: try scanPolicy(), readOnlyReason: readOnlyReason == "" ? nil : readOnlyReason)
    }

    func accountTokens(_ query: AccountTokensQuery) throws(Failure) -> AccountTokensAnswer {
        let account = try accountOrTeam(query.account)
        return AccountTokensAnswer(
            tokens: try tokens(of: query.account),
            logins: query.wantsLogins == true ? try logins(of: query.account, account) : [])
    }

    func credentials(_ query: CredentialsQuery) throws(Failure) -> CredentialsAnswer {
        let item = try found(query.account)
        guard item.row.team == nil else { throw refusal(.noAccount, name: item.row.name) }
        return CredentialsAnswer(
            account: item, credentials: try credentials(of: item.account),
            login: try row(at: ControlKeys.login(item.account)))
    }

    private func found(_ query: AccountQuery) throws(Failure) -> AccountInfo {
        let number: UInt64? =
            if let account = query.account {
                account
            } else if let name = query.name {
                try number(at: ControlKeys.account(named: Names.lowercased(name)))
            } else if let email = query.email {
                try number(at: ControlKeys.account(withEmail: Names.lowercased(email)))
            } else if let token = query.token {
                try accountToken(token).account
            } else {
                nil
            }
        guard let number, let row = try row(AccountRow.self, at: ControlKeys.account(number))
        else { throw refusal(.noAccount, number, name: query.name ?? query.email) }
        return AccountInfo(account: number, row: row)
    }

    private func accountInfo(_ number: UInt64) throws(Failure) -> AccountInfo {
        let key = ControlKeys.account(number)
        guard let row = try row(AccountRow.self, at: key) else { throw damaged("an account", key) }
        return AccountInfo(account: number, row: row)
    }

    // MARK: Groups and domains

    func groups(_ query: GroupsQuery) throws(Failure) -> GroupsAnswer {
        let page = try numberedPage(of: .group, after: query.after, countMax: query.countMax) {
            AccountGroupInfo(group: $0, row: $1)
        }
        return GroupsAnswer(groups: page.items, hasMore: page.hasMore)
    }

    func group(_ query: GroupQuery) throws(Failure) -> GroupsAnswer {
        var number = query.group
        if number == nil, let name = query.name {
            number = try self.number(at: ControlKeys.group(named: Names.lowercased(name)))
        }
        guard let number, let row = try row(AccountGroupRow.self, at: ControlKeys.group(number))
        else { throw refusal(.noGroup, number, name: query.name) }
        return GroupsAnswer(groups: [AccountGroupInfo(group: number, row: row)], hasMore: false)
    }

    func domains(_ query: DomainsQuery) throws(Failure) -> DomainsAnswer {
        let page = try page(
            of: .domain, after: Array(query.after.utf8), countMax: query.countMax
        ) { (key, row) throws(Failure) in DomainInfo(name: Self.text(key), row: row) }
        return DomainsAnswer(domains: page.items, hasMore: page.hasMore)
    }
}
