internal import KeyValue
internal import Placement
internal import Schema

// The tables that say which nodes hold which chunks. The leader computes a table
// (`PlacementTable`), because that takes too long for a command; the command checks it.
//
// 1. An epoch's table never changes, and no epoch is reused. One epoch is current. During a change
//    there is also a next one. A node confirms a partition when it has its chunks.
// 2. The next epoch becomes current once every entry of its tables is confirmed.
// 3. A newer plan replaces the next one. So a node that dies during a change blocks nothing.
// 4. Confirmations for other epochs than the next one change nothing.
extension Transaction {
    func beginPlacement(_ begin: BeginPlacement) throws(Failure) -> ControlAnswer {
        let latest = cluster.placementNext ?? cluster.placementEpoch
        try check(begin.epoch, against: latest)
        let members = begin.members
        guard !members.isEmpty else { throw refusal(.placementEmpty) }
        guard try areCurrent(members) else { throw refusal(.placementOutdated, latest) }
        guard PlacementTable(members: members.map(\.member), encoded: begin.table) != nil
        else {
            throw refusal(.partitionsMalformed, value: UInt64(begin.table.count), limit: 24_576)
        }
        let before = latest == 0 ? nil : try placement(latest)
        var row = before ?? PlacementRow(members: [], created: time, table: [])
        (row.members, row.table, row.coding) = (members, begin.table, begin.coding)
        try checkCoding(of: row, after: before)
        let isCodingChanged = row.code != before?.code || row.accepted != before?.accepted
        guard before?.members != members || isCodingChanged else {
            throw refusal(.placementSame, latest)
        }
        let epoch = try beginChange(to: row)
        var answer =
            isCodingChanged
            ? try record(.codingChanged, epoch, name: row.code?.description ?? "off")
            : try record(.placementBegun, epoch, value: UInt64(members.count))
        answer.epoch = epoch
        return answer
    }

    /// Stores a valid placement under a new epoch, and returns that epoch.
    func beginChange(to row: PlacementRow) throws(Failure) -> UInt64 {
        let epoch = (cluster.placementNext ?? cluster.placementEpoch) + 1
        var row = row
        row.created = time
        try put(row, at: placementKey(epoch))
        if cluster.placementEpoch == 0 {
            // This is the cluster's first placement table, so no chunk has to move.
            cluster.placementEpoch = epoch
            return epoch
        }
        // Invariant 3: a newer plan replaces the pending placement.
        if let next = cluster.placementNext { remove(placementKey(next)) }
        cluster.placementNext = epoch
        let current = try placementTable(cluster.placementEpoch)
        var change = change(from: current, to: try placementTable(epoch))
        change.awaited = try awaitedFragments(from: cluster.placementEpoch, to: epoch)
        try put(change, at: placementChangeKey)
        return epoch
    }

    /// Whether a proposed placement's members are sorted, and match the current storage nodes. The
    /// leader leaves out nodes that have long been unreachable.
    private func areCurrent(_ members: [Schema.PlacementMember]) throws(Failure) -> Bool {
        var rest = members[...]
        try forEach(in: .node) { (number, node: ClusterNodeRow) throws(Failure) in
            guard node.state == .active, node.roles.storage, node.weight > 0 else { return }
            guard node.region == region else { return }
            let current = Schema.PlacementMember(node: number, weight: node.weight, zone: node.zone)
            if rest.first == current { rest.removeFirst() }
        }
        return rest.isEmpty
    }

    /// Creates the row that tracks a placement change. A node that already owns a partition needn't
    /// confirm it, unless there will be fewer replicas. Then the owners that leave may be the only
    /// ones with a chunk.
    private func change(
        from current: PlacementTable, to next: PlacementTable
    ) -> PlacementChangeRow {
        var change = PlacementChangeRow(
            places: [UInt8](repeating: 0, count: Self.placeCount / 8), placeCount: 0)
        if next.copyCount < current.copyCount { return change }
        for partition in 0..<PlacementTable.partitionCount {
            let former = current.owners(of: partition)
            for (copy, owner) in next.owners(of: partition).enumerated()
            where former.contains(owner) {
                change.confirm(partition * PlacementTable.copyCountMax + copy)
            }
        }
        return change
    }

    func confirmPartitions(_ confirm: ConfirmPartitions) throws(Failure) -> ControlAnswer {
        guard confirm.partitions.count == PlacementTable.partitionCount / 8 else {
            throw refusal(
                .partitionsMalformed, value: UInt64(confirm.partitions.count),
                limit: UInt64(PlacementTable.partitionCount / 8))
        }
        guard try isNext(confirm.epoch) else { return ControlAnswer(epoch: confirm.epoch) }
        let table = try placementTable(confirm.epoch)
        var change = try placementChange()
        let before = change
        change.confirmFragments(confirm)
        for partition in 0..<PlacementTable.partitionCount
        where confirm.partitions[partition / 8] & 1 << UInt8(partition % 8) != 0 {
            if let copy = table.owners(of: partition).firstIndex(of: confirm.node) {
                change.confirm(partition * PlacementTable.copyCountMax + copy)
            }
        }
        if change != before { try put(change, at: placementChangeKey) }
        return ControlAnswer(epoch: confirm.epoch, count: change.placeCount)
    }

    /// Makes the pending chunk placement the current one (invariant 2).
    func finishPlacement(_ finish: FinishPlacement) throws(Failure) -> ControlAnswer {
        guard try isNext(finish.epoch) else { return ControlAnswer(epoch: finish.epoch) }
        let change = try placementChange()
        let count = Int(change.placeCount)
        let goal =
            try placementTable(finish.epoch).copyCount * PlacementTable.partitionCount
            + change.awaitedCount
        guard count == goal else {
            throw refusal(
                .placementUnfinished, finish.epoch, value: UInt64(count), limit: UInt64(goal))
        }
        remove(placementKey(cluster.placementEpoch))
        remove(placementChangeKey)
        cluster.placementEpoch = finish.epoch
        cluster.placementNext = nil
        var answer = try record(.placementFinished, finish.epoch)
        answer.epoch = finish.epoch
        return answer
    }

    // MARK: Rows

    private static let placeCount = PlacementTable.partitionCount * PlacementTable.copyCountMax

    /// Whether this is the epoch of the pending placement (invariant 4). Throws a refusal if the
    /// epoch never existed.
    private func isNext(_ epoch: UInt64) throws(Failure) -> Bool {
        let latest = cluster.placementNext ?? cluster.placementEpoch
        guard 1...max(1, latest) ~= epoch, latest > 0 else { throw refusal(.noPlacement, epoch) }
        return epoch == cluster.placementNext
    }

    func placement(_ epoch: UInt64) throws(Failure) -> PlacementRow {
        let key = placementKey(epoch)
        guard let row = try row(PlacementRow.self, at: key) else {
            throw damaged("a placement", key)
        }
        return row
    }

    func placementTable(_ epoch: UInt64) throws(Failure) -> PlacementTable {
        guard let table = try placement(epoch).replicaTable else {
            throw damaged("a placement", placementKey(epoch))
        }
        return table
    }

    func placementChange() throws(Failure) -> PlacementChangeRow {
        let key = placementChangeKey
        guard let row = try row(PlacementChangeRow.self, at: key),
            row.places.count == Self.placeCount / 8
        else { throw damaged("a placement's change", key) }
        return row
    }
}

extension PlacementChangeRow {
    fileprivate mutating func confirm(_ place: Int) {
        let bit: UInt8 = 1 << UInt8(place % 8)
        guard places[place / 8] & bit == 0 else { return }
        places[place / 8] |= bit
        placeCount += 1
    }
}
