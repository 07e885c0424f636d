internal import KeyValue
internal import Schema

// Queries about nodes, shards and the cluster.
extension Transaction {
    func settings() throws(Failure) -> SettingsAnswer {
        var items: [SettingInfo] = []
        for setting in SettingDefinition.all {
            var row = try row(SettingRow.self, at: ControlKeys.setting(setting.name))
            if setting.isSecret, actor != 0, row?.value.text?.isEmpty == false {
                row?.value.text = SettingDefinition.hiddenText
            }
            let value = row?.value ?? setting.defaultValue
            items.append(SettingInfo(name: setting.name, value: value, row: row))
        }
        return SettingsAnswer(settings: items)
    }

    func audit(_ query: AuditQuery) throws(Failure) -> AuditAnswer {
        let page = try numberedPage(
            of: .audit, after: query.before, countMax: query.countMax, descending: true
        ) { AuditRowInfo(sequence: $0, row: corrected($1, $0)) }
        return AuditAnswer(changes: page.items, hasMore: page.hasMore)
    }

    // MARK: Nodes

    func nodes(_ query: NodesQuery) throws(Failure) -> NodesAnswer {
        let page = try numberedPage(of: .node, after: query.after, countMax: query.countMax) {
            ClusterNodeInfo(node: $0, row: $1)
        }
        return NodesAnswer(nodes: page.items, hasMore: page.hasMore)
    }

    func node(_ query: NodeQuery) throws(Failure) -> NodesAnswer {
        let number: UInt64? =
            if let node = query.node {
                node
            } else if let name = query.name {
                try number(at: ControlKeys.node(named: Names.lowercased(name)))
            } else if let key = query.key {
                try number(at: ControlKeys.node(withKey: key))
            } else if let certificate = query.certificate {
                try number(at: ControlKeys.certificate(certificate))
            } else {
                nil
            }
        guard let number, let row = try row(ClusterNodeRow.self, at: ControlKeys.node(number))
        else { throw refusal(.noNode, number, name: query.name) }
        return NodesAnswer(nodes: [ClusterNodeInfo(node: number, row: row)], hasMore: false)
    }

    func tokens(_ query: TokensQuery) throws(Failure) -> TokensAnswer {
        let page = try numberedPage(of: .token, after: query.after, countMax: query.countMax) {
            (number, token: JoinTokenRow) in
            JoinTokenInfo(
                token: number, roles: token.roles, useCountLeft: token.useCountLeft,
                expires: token.expires, isRevoked: token.isRevoked, notes: token.notes,
                createdBy: token.createdBy, created: token.created, revision: token.revision,
                region: token.region)
        }
        return TokensAnswer(tokens: page.items, hasMore: page.hasMore)
    }

    func zones(_ query: ZonesQuery) throws(Failure) -> ZonesAnswer {
        let page = try page(
            of: .zone, after: Array(query.after.utf8), countMax: query.countMax
        ) { (key, row) throws(Failure) in ZoneInfo(name: Self.text(key), row: row) }
        return ZonesAnswer(zones: page.items, hasMore: page.hasMore)
    }

    // MARK: Shards and placement

    func shards(_ query: ShardsQuery) throws(Failure) -> ShardsAnswer {
        let page = try numberedPage(of: .shard, after: query.after, countMax: query.countMax) {
            (number, row: ShardRow) in
            let isWanted = query.node == nil || row.members.contains { $0.node == query.node }
            return isWanted ? ShardInfo(shard: number, row: row) : nil
        }
        return ShardsAnswer(shards: page.items, hasMore: page.hasMore)
    }

    func slots(_ query: SlotsQuery) throws(Failure) -> SlotsAnswer {
        var answer = SlotsAnswer(epoch: cluster.slotEpoch, regions: try regionTable())
        if answer.regions != nil {
            try forEach(in: .shard) { (shard, row: ShardRow) throws(Failure) in
                guard let region = row.region else { return }
                answer.shardRegions.append(ShardRegion(shard: shard, region: region))
            }
        }
        if query.after == cluster.slotEpoch { return answer }
        guard let after = query.after, after < cluster.slotEpoch,
            after + 1 >= cluster.slotEpochFirst, cluster.slotEpoch - after <= limits.pageCountMax
        else {
            answer.runs = try slotTable().runs
            return answer
        }
        let page = try numberedPage(
            of: .slotChange, after: after, countMax: UInt32(limits.pageCountMax)
        ) { (_, change: SlotChangeRow) in change }
        answer.changes = page.items
        return answer
    }

    func moves(_ query: MovesQuery) throws(Failure) -> MovesAnswer {
        let page = try numberedPage(of: .move, after: query.after, countMax: query.countMax) {
            (number, row: SlotMoveRow) in
            query.isActive && row.state == .planned ? nil : SlotMoveInfo(move: number, row: row)
        }
        return MovesAnswer(moves: page.items, hasMore: page.hasMore)
    }

    func placementAnswer(_ query: PlacementQuery) throws(Failure) -> PlacementAnswer {
        var answer = PlacementAnswer(epoch: cluster.placementEpoch)
        answer.coldStore = try coldStoreAnswer(query)
        if cluster.placementEpoch > 0 { answer.current = try placement(cluster.placementEpoch) }
        if let next = cluster.placementNext {
            answer.epochNext = next
            answer.next = try placement(next)
            answer.change = try placementChange()
        }
        return answer
    }
}
