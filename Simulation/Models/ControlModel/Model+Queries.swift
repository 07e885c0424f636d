internal import Control
package import Schema

// The model's queries and their expected answers.
extension Model {
    package struct QueryAndAnswer {
        package let question: ControlQueryQuestion
        package let answer: ControlQueryAnswerAnswer

        fileprivate init(_ question: ControlQueryQuestion, _ answer: ControlQueryAnswerAnswer) {
            self.question = question
            self.answer = answer
        }
    }

    /// Queries that together show every row. Lists are read in pages of `countMax` items.
    package func exchanges(countMax: UInt32) -> [QueryAndAnswer] {
        [
            QueryAndAnswer(.cluster(ClusterQuery()), .cluster(clusterAnswer)),
            QueryAndAnswer(
                .clusterKey(ClusterKeyQuery()),
                .clusterKey(ClusterKeyAnswer(row: key.map { ClusterKeyRow(key: $0) }))),
            QueryAndAnswer(.settings(SettingsQuery()), .settings(settingsAnswer)),
            QueryAndAnswer(.placement(PlacementQuery()), .placement(placementAnswer)),
            QueryAndAnswer(.due(ControlDueQuery()), .due(ControlDueAnswer(due: sweepDue))),
        ] + nodeExchanges(countMax) + tokenExchanges(countMax) + shardExchanges(countMax)
            + slotExchanges + moveExchanges(countMax) + accountExchanges(countMax)
            + groupExchanges(countMax) + trailExchanges(countMax)
    }

    /// Builds the queries for a paged list. Each names the last item of the previous page.
    private func pages<Item>(
        _ items: [Item], _ countMax: UInt32, _ question: (_ last: Item?) -> ControlQueryQuestion,
        _ answer: (_ page: [Item], _ hasMore: Bool) -> ControlQueryAnswerAnswer
    ) -> [QueryAndAnswer] {
        stride(from: 0, to: max(1, items.count), by: Int(countMax)).map { first in
            let end = min(first + Int(countMax), items.count)
            return QueryAndAnswer(
                question(first == 0 ? nil : items[first - 1]),
                answer(Array(items[first..<end]), end < items.count))
        }
    }

    // MARK: The cluster

    private var clusterAnswer: ClusterAnswer {
        let first = trail.first?.index ?? audit.count
        var row = ClusterRow(
            cluster: cluster, created: founded, formatVersion: version,
            changeNext: UInt64(audit.count) + 1, changeFirst: UInt64(first) + 1,
            nodeNext: last.node + 1, tokenNext: last.token + 1, shardNext: last.shard + 1,
            moveNext: last.move + 1, accountNext: (given.accounts.last ?? 0) + 1,
            groupNext: (given.groups.last ?? 0) + 1, nodeCount: UInt32(nodes.count),
            tokenCount: UInt32(tokens.count), zoneCount: UInt32(zones.count),
            shardCount: UInt32(shards.count), accountCount: UInt64(accounts.count),
            groupCount: UInt32(groups.count), domainCount: UInt32(domains.count),
            administratorCount: UInt32(accounts.values.count(where: \.isActing)),
            moveActiveCount: UInt32(moves.values.count { $0.state != .planned }),
            slotEpoch: slotEpoch,
            slotEpochFirst: slotEpoch + 1
                - min(UInt64(slotChanges.count), limits.slotChangeCountMax),
            placementEpoch: placementEpoch,
            placementNext: isChanging ? UInt64(placements.count) : nil,
            accountTokenNext: given.tokens.last.map { $0 + 1 })
        row.domainAddCount = domainAddCount == 0 ? nil : domainAddCount
        row.requestCount = requests.isEmpty ? nil : UInt64(requests.count)
        let gapCount = audit.count - first - trail.count
        row.changeGapCount = gapCount == 0 ? nil : UInt64(gapCount)
        let selfServiceCount = trail.count(where: \.isSelfService)
        row.selfServiceCount = selfServiceCount == 0 ? nil : UInt64(selfServiceCount)
        return ClusterAnswer(cluster: row)
    }

    private var settingsAnswer: SettingsAnswer {
        SettingsAnswer(
            settings: SettingDefinition.all.map { setting in
                let row = settings[setting.name]
                return SettingInfo(
                    name: setting.name, value: row?.value ?? setting.defaultValue,
                    row: row)
            })
    }

    private func trailExchanges(_ countMax: UInt32) -> [QueryAndAnswer] {
        let items = trail.map(\.index).reversed().map {
            AuditRowInfo(sequence: UInt64($0) + 1, row: audit[$0])
        }
        return pages(items, countMax) {
            .audit(AuditQuery(before: $0?.sequence, countMax: countMax))
        } _: {
            .audit(AuditAnswer(changes: $0, hasMore: $1))
        }
    }

    // MARK: Nodes

    private func nodeExchanges(_ countMax: UInt32) -> [QueryAndAnswer] {
        let items = nodes.sorted { $0.key < $1.key }
            .map { ClusterNodeInfo(node: $0.key, row: $0.value) }
        var exchanges = pages(items, countMax) {
            .nodes(NodesQuery(after: $0?.node ?? 0, countMax: countMax))
        } _: {
            .nodes(NodesAnswer(nodes: $0, hasMore: $1))
        }
        for item in items {
            var queries = [NodeQuery(key: item.row.key)]
            queries += item.row.certificates.map { NodeQuery(certificate: $0.fingerprint) }
            if item.row.state != .removed { queries.append(NodeQuery(name: item.row.name)) }
            exchanges += queries.map {
                QueryAndAnswer(.node($0), .nodes(NodesAnswer(nodes: [item], hasMore: false)))
            }
        }
        let zones = zones.sorted { $0.key < $1.key }.map { name, zone in
            var row = zone
            row.nodeCount = UInt32(nodes.values.count { $0.zone == name })
            return ZoneInfo(name: name, row: row)
        }
        exchanges += pages(zones, countMax) {
            .zones(ZonesQuery(after: $0?.name ?? "", countMax: countMax))
        } _: {
            .zones(ZonesAnswer(zones: $0, hasMore: $1))
        }
        return exchanges
    }

    private func tokenExchanges(_ countMax: UInt32) -> [QueryAndAnswer] {
        let items = tokens.sorted { $0.key < $1.key }.map { number, row in
            JoinTokenInfo(
                token: number, roles: row.roles, useCountLeft: row.useCountLeft,
                expires: row.expires, isRevoked: row.isRevoked, notes: row.notes,
                createdBy: row.createdBy, created: row.created, revision: row.revision)
        }
        return pages(items, countMax) {
            .tokens(TokensQuery(after: $0?.token ?? 0, countMax: countMax))
        } _: {
            .tokens(TokensAnswer(tokens: $0, hasMore: $1))
        }
    }

    // MARK: Shards

    private func shardExchanges(_ countMax: UInt32) -> [QueryAndAnswer] {
        let items = shards.sorted { $0.key < $1.key }.map { number, shard in
            var row = shard
            row.slotCount = UInt32(slots.count { $0 == number })
            return ShardInfo(shard: number, row: row)
        }
        return ([nil] + nodes.keys.sorted()).flatMap { node in
            let listed = items.filter { item in
                node == nil || item.row.members.contains { $0.node == node }
            }
            return pages(listed, countMax) {
                .shards(ShardsQuery(after: $0?.shard, countMax: countMax, node: node))
            } _: {
                .shards(ShardsAnswer(shards: $0, hasMore: $1))
            }
        }
    }

    private var slotEpoch: UInt64 { UInt64(slotChanges.count) + 1 }

    private var slotExchanges: [QueryAndAnswer] {
        var runs: [SlotRun] = []
        for shard in slots {
            if runs.last?.shard != shard { runs.append(SlotRun(slotCount: 0, shard: shard)) }
            runs[runs.count - 1].slotCount += 1
        }
        let whole = SlotsAnswer(epoch: slotEpoch, runs: runs)
        let later = (0...min(8, slotChanges.count)).map { behind in
            let changes = SlotsAnswer(epoch: slotEpoch, changes: slotChanges.suffix(behind))
            return QueryAndAnswer(
                .slots(SlotsQuery(after: slotEpoch - UInt64(behind))),
                .slots(behind <= limits.slotChangeCountMax ? changes : whole))
        }
        return [QueryAndAnswer(.slots(SlotsQuery()), .slots(whole))] + later
    }

    private func moveExchanges(_ countMax: UInt32) -> [QueryAndAnswer] {
        let items = moves.sorted { $0.key < $1.key }.map {
            SlotMoveInfo(move: $0.key, row: $0.value)
        }
        return [false, true].flatMap { isActive in
            pages(items.filter { !isActive || $0.row.state != .planned }, countMax) {
                .moves(MovesQuery(after: $0?.move ?? 0, countMax: countMax, isActive: isActive))
            } _: {
                .moves(MovesAnswer(moves: $0, hasMore: $1))
            }
        }
    }

    private var placementAnswer: PlacementAnswer {
        var answer = PlacementAnswer(epoch: placementEpoch)
        if placementEpoch > 0 { answer.current = placements[Int(placementEpoch) - 1] }
        guard isChanging else { return answer }
        var places = [UInt8](repeating: 0, count: 1_536)
        for place in confirmed { places[place / 8] |= 1 << UInt8(place % 8) }
        answer.epochNext = UInt64(placements.count)
        answer.next = placements.last
        answer.change = PlacementChangeRow(
            places: places, placeCount: UInt32(confirmed.count))
        return answer
    }

    // MARK: People

    private func accountExchanges(_ countMax: UInt32) -> [QueryAndAnswer] {
        let all = accounts.sorted { $0.key < $1.key }
        func list(_ accounts: [(key: UInt64, value: Account)], of domain: String?)
            -> [QueryAndAnswer]
        {
            pages(accounts.map { AccountInfo(account: $0.key, row: $0.value.row) }, countMax) {
                .accounts(
                    AccountsQuery(after: $0?.account ?? 0, countMax: countMax, domain: domain))
            } _: {
                .accounts(AccountsAnswer(accounts: $0, hasMore: $1))
            }
        }
        var exchanges = list(all, of: nil)
        for domain in Set(all.compactMap { $0.value.domain }).sorted() + ["nobody.org"] {
            exchanges += list(all.filter { $0.value.domain == domain }, of: domain)
        }
        for (number, account) in all {
            var queries = [AccountQuery(account: number)]
            if account.row.status != .deleted {
                queries.append(AccountQuery(name: account.row.name.uppercased()))
            }
            if let email = account.row.email {
                queries.append(AccountQuery(email: email.uppercased()))
            }
            let tokens = account.tokens.sorted { $0.key < $1.key }
                .map { AccountTokenInfo(token: $0.key, row: $0.value) }
            if account.row.status != .deleted {
                exchanges.append(
                    QueryAndAnswer(
                        .accountTokens(AccountTokensQuery(account: number)),
                        .accountTokens(AccountTokensAnswer(tokens: tokens))))
            }
            for token in tokens {
                var found = answer(about: account, number)
                found.token = token
                exchanges.append(
                    QueryAndAnswer(.account(AccountQuery(token: token.row.hash)), .account(found)))
            }
            exchanges += queries.flatMap { query in
                [
                    QueryAndAnswer(.account(query), .account(answer(about: account, number))),
                    QueryAndAnswer(
                        .credentials(CredentialsQuery(account: query)),
                        .credentials(credentials(of: account, number))),
                ]
            }
        }
        return exchanges
    }

    private var policy: DrivePolicy {
        var policy = DrivePolicy()
        for kind in PolicyKind.allCases {
            guard let value = settings[kind.settingName]?.value,
                value != SettingDefinition.named(kind.settingName)?.defaultValue
            else { continue }
            policy[kind] = value.number ?? 0
        }
        return policy
    }

    private func answer(about account: Account, _ number: UInt64) -> AccountAnswer {
        let domain = account.domain.flatMap { domains[$0] == nil ? nil : $0 }
        let isFactorWanted = settings["account.require-two-factor"]?.value.flag == true
        let joinCount = (account.row.joinCount ?? 0) + domainAddCount
        return AccountAnswer(
            account: AccountInfo(account: number, row: account.row),
            groups: account.groups.sorted().map {
                GroupNumber(group: $0, drive: SharedWithMeDrives.drive(ofGroup: $0))
            },
            domain: domain,
            joinCount: joinCount == 0 ? nil : joinCount,
            byteCountMax: account.row.byteCountMax ?? self.number("account.quota"),
            lockedUntil: account.lockedUntil, drive: SharedWithMeDrives.drive(ofAccount: number),
            rewindTime: self.number("rewind.time"),
            domainDrive: domain.map(SharedWithMeDrives.drive(ofDomain:)),
            needsSecondFactor: isFactorWanted ? true : nil,
            areLinksForbidden: settings["links.allowed"]?.value.flag == false ? true : nil,
            policy: policy.rules.isEmpty ? nil : policy,
            auditsReads: settings["audit.reads"]?.value.flag == true ? true : nil,
            readOnlyReason: settings["cluster.read-only-reason"]?.value.text.flatMap {
                $0.isEmpty ? nil : $0
            })
    }

    private func credentials(of account: Account, _ number: UInt64) -> CredentialsAnswer {
        let login = LoginRow(
            failureCount: UInt32(account.failures.count),
            failed: account.failures.isEmpty ? 0 : account.failed,
            lockedUntil: account.lockedUntil, secondFactorStep: account.step,
            networks: account.networks)
        return CredentialsAnswer(
            account: AccountInfo(account: number, row: account.row),
            credentials: CredentialsRow(password: account.password, secondFactor: account.factor),
            login: login == LoginRow(failureCount: 0, failed: 0) ? nil : login)
    }

    private func groupExchanges(_ countMax: UInt32) -> [QueryAndAnswer] {
        let items = groups.sorted { $0.key < $1.key }.map { number, group in
            var row = group
            row.memberCount = UInt32(members(of: number).count)
            return AccountGroupInfo(group: number, row: row)
        }
        var exchanges = pages(items, countMax) {
            .groups(GroupsQuery(after: $0?.group ?? 0, countMax: countMax))
        } _: {
            .groups(GroupsAnswer(groups: $0, hasMore: $1))
        }
        for item in items {
            exchanges.append(
                QueryAndAnswer(
                    .group(GroupQuery(name: item.row.name)),
                    .groups(GroupsAnswer(groups: [item], hasMore: false))))
            let members = members(of: item.group).compactMap { number in
                accounts[number].map { AccountInfo(account: number, row: $0.row) }
            }
            exchanges += pages(members, countMax) {
                .members(
                    MembersQuery(group: item.group, after: $0?.account ?? 0, countMax: countMax))
            } _: {
                .accounts(AccountsAnswer(accounts: $0, hasMore: $1))
            }
        }
        let domains = domains.sorted { $0.key < $1.key }
            .map { DomainInfo(name: $0.key, row: $0.value) }
        exchanges += pages(domains, countMax) {
            .domains(DomainsQuery(after: $0?.name ?? "", countMax: countMax))
        } _: {
            .domains(DomainsAnswer(domains: $0, hasMore: $1))
        }
        return exchanges
    }
}

extension Model.Account {
    var domain: String? { row.email?.split(separator: "@").last.map(String.init) }
}
