internal import KeyValue
package import Schema

// Regions: sets of nodes that keep their drives' rows and chunks to themselves.
//
// 1. A node gets its region from its join token, and a shard from its members. Neither changes.
// 2. A new region reserves slots that have no account's drive. A slot only moves to a shard of its
//    own region.
// 3. A region gets accounts only after all its slots have arrived. An account's number names its
//    region, and puts the drive into a slot of the region. So only the region's shards ever
//    hold the drive, or refer to its chunks.
// 4. Each region has its own chunk placement and backup schedule.
// 5. Removing a region needs no answer from its nodes, which may be lost. Its slots are empty by
//    then, so a new shard takes them at once, by moves without a source. An older one might remember
//    having given them away. The region's nodes keep its number, and so get no data until they are removed.
extension Transaction {
    private static let regionSlotCount: UInt32 = 256
    /// The default region keeps at least as many slots as any other.
    private static let regionCountMax = Int(HashSlots.count / regionSlotCount) - 1

    func addRegion(_ add: AddRegion) throws(Failure) -> ControlAnswer {
        let name = try Names.checked(add.name)
        var table = try regionTable() ?? .empty
        guard !table.numbers.contains(where: { table.name(of: $0) == name }) else {
            throw refusal(.nameTaken, name: name)
        }
        let number = table.nextNumber
        let hasSpace = table.regions.count < Self.regionCountMax && number <= RegionTable.numberMax
        let empty = hasSpace ? try emptySlots(table) : []
        guard empty.count >= Self.regionSlotCount else {
            throw refusal(
                .noEmptySlots, value: UInt64(empty.count), limit: UInt64(Self.regionSlotCount))
        }
        var slots = [UInt8](repeating: 0, count: Int(HashSlots.count / 8))
        for slot in empty.suffix(Int(Self.regionSlotCount)) {
            slots[Int(slot / 8)] |= 1 << UInt8(slot % 8)
        }
        table.regions.append(
            RegionRow(
                number: number, name: name, slots: slots, pendingSlotCount: Self.regionSlotCount,
                placementEpoch: 0))
        try put(table, at: ControlKeys.regions)
        return try record(.regionAdded, UInt64(number), name: name)
    }

    /// Removes a region (invariant 5).
    func removeRegion(_ removal: RemoveRegion) throws(Failure) -> ControlAnswer {
        guard var table = try regionTable(), let region = table[removal.region] else {
            throw refusal(.noRegion, name: "\(removal.region)")
        }
        var shards: [UInt64] = []
        try forEach(in: .shard) { (number, row: ShardRow) throws(Failure) in
            if row.region == region.number { shards.append(number) }
        }
        var slots = try slotTable()
        let orphans = (0..<HashSlots.count).filter { shards.contains(slots[$0]) }
        try endAccounts(of: region.number, table, whoseSlotsAre: Set(orphans))
        try endMoves(to: shards)
        if !orphans.isEmpty {
            let (number, oldest) = (removal.heir ?? 0, shards[0])
            guard number > oldest else {
                throw refusal(.shardNotEmpty, oldest, value: UInt64(orphans.count))
            }
            try requireServing(number)
            try requireRegion(shard(number).region, toBe: nil)
            for slot in orphans {
                slots[slot] = number
                let move = SlotMoveRow(
                    slot: slot, from: 0, to: number, state: .switched, revision: revision)
                replace([], with: index(of: move, cluster.moveNext))
                try put(move, at: ControlKeys.move(cluster.moveNext))
                cluster.moveNext += 1
                cluster.moveActiveCount += 1
            }
            try put(slots)
            try count(orphans.count, slotsOf: number)
        }
        // Without the list of changes, every node reads the whole table.
        try removeRows(withPrefix: ControlKeys.table(.slotChange))
        cluster.slotEpoch += 1
        cluster.slotEpochFirst = cluster.slotEpoch + 1
        for number in shards {
            remove(ControlKeys.shard(number))
            cluster.shardCount -= 1
        }
        try removeRows(
            withPrefix: ControlKeys.table(.regional) + [UInt8](fixed: UInt64(region.number)))
        table.regions.removeAll { $0.number == region.number }
        table.removed = (table.removed ?? 0) | 1 << UInt64(region.number)
        try put(table, at: ControlKeys.regions)
        return try record(.regionRemoved, UInt64(region.number), name: region.name)
    }

    /// Refuses a region that has a drive in use or on hold. Its deleted teams can't be restored any more.
    private func endAccounts(
        of region: UInt32, _ table: RegionTable, whoseSlotsAre slots: Set<UInt32>
    )
        throws(Failure)
    {
        var teams: [(UInt64, AccountRow)] = []
        try forEach(in: .account) { (number, row: AccountRow) throws(Failure) in
            guard table.region(ofAccount: number) == region else { return }
            guard !row.isOnHold else { throw refusal(.onHold, number) }
            if row.team != nil, row.status == .disabled { return teams.append((number, row)) }
            guard row.status == .deleted else { throw refusal(.regionInUse, name: row.name) }
        }
        // A domain's list of shares is in the slot that its name gives.
        try scan(ControlKeys.table(.domain)) { (key, _) throws(Failure) in
            let name = Self.text(key)
            guard slots.contains(HashSlots.slot(of: SharedWithMeDrives.drive(ofDomain: name)))
            else { return true }
            throw refusal(.regionInUse, name: "domain:" + name.prefix(200))
        }
        for (number, before) in teams {
            var team = before
            team.status = .deleted
            try erase(&team, number)
            try replace(before, with: team, number)
        }
    }

    /// A move that has begun in another region's shard has to end first.
    private func endMoves(to shards: [UInt64]) throws(Failure) {
        var moves: [(UInt64, SlotMoveRow)] = []
        try forEach(in: .move) { (number, move: SlotMoveRow) throws(Failure) in
            guard shards.contains(move.to) else { return }
            guard move.state == .planned || shards.contains(move.from) else {
                throw refusal(.shardBusy, move.to, value: number)
            }
            moves.append((number, move))
        }
        for (number, move) in moves { removeMove(number, move) }
    }

    /// The default region's slots without a drive of an account, a group or a domain.
    private func emptySlots(_ table: RegionTable) throws(Failure) -> [UInt32] {
        var used: Set<UInt32> = []
        func note(
            _ rows: ControlKeys.Table, _ drive: (ArraySlice<UInt8>) throws(Failure) -> UInt64?
        ) throws(Failure) {
            try scan(ControlKeys.table(rows)) { (key, _) throws(Failure) in
                guard let drive = try drive(key) else { return false }
                used.insert(HashSlots.slot(of: drive))
                return used.count <= HashSlots.count - Self.regionSlotCount
            }
        }
        try note(.account) { (key) throws(Failure) in
            // The accounts of the other regions come last. Those of removed regions have no drives.
            let account = try Self.number(key)
            guard account >> RegionTable.accountShift < table.first else { return nil }
            return SharedWithMeDrives.drive(ofAccount: account)
        }
        try note(.group) { (key) throws(Failure) in
            SharedWithMeDrives.drive(ofGroup: try Self.number(key))
        }
        try note(.domain) { SharedWithMeDrives.drive(ofDomain: Self.text($0)) }
        return (0..<HashSlots.count).filter {
            !used.contains($0) && table.region(ofSlot: $0) == nil
        }
    }

    /// Takes the next number whose drive is in one of the region's slots (invariant 3).
    func takeNumber(
        from counter: WritableKeyPath<ClusterRow, UInt64>, at time: UInt64, in region: UInt32?,
        drive: (UInt64) -> UInt64
    ) throws(Failure) -> UInt64 {
        let table = try regionTable() ?? .empty
        if let row = table[region], !row.isReady { throw refusal(.regionNotReady, name: row.name) }
        // Consecutive numbers spread evenly, so this many reach every slot.
        for _ in 0..<(4 * HashSlots.count) {
            let number =
                takeUniqueNumber(from: &cluster[keyPath: counter], at: time)
                | UInt64(region ?? 0) << RegionTable.accountShift
            if table.region(ofSlot: HashSlots.slot(of: drive(number))) == region { return number }
        }
        throw refusal(.regionNotReady, name: table.name(of: region))
    }

    /// Counts a finished move, if it has brought a slot into its region.
    func countArrival(_ move: SlotMoveRow) throws(Failure) {
        guard let region = try shard(move.to).region, try shard(move.from).region != region else {
            return
        }
        try update(region) { $0.pendingSlotCount -= min(1, $0.pendingSlotCount) }
    }

    // MARK: A region's own rows

    /// Runs `body` with the region's placement epochs in `cluster`, and with its keys (invariant 4).
    func inRegion<Value>(
        _ number: UInt32?, _ body: () throws(Failure) -> Value
    ) throws(Failure) -> Value {
        guard let row = try existingRegion(number) else { return try body() }
        let outer = (region, cluster.placementEpoch, cluster.placementNext)
        defer { (region, cluster.placementEpoch, cluster.placementNext) = outer }
        region = number
        (cluster.placementEpoch, cluster.placementNext) = (row.placementEpoch, row.placementNext)
        let value = try body()
        try update(row.number) {
            ($0.placementEpoch, $0.placementNext) = (cluster.placementEpoch, cluster.placementNext)
        }
        return value
    }

    /// The key of the current region's own version of a row.
    func regional(_ key: [UInt8]) -> [UInt8] {
        guard let region else { return key }
        return ControlKeys.table(.regional) + [UInt8](fixed: UInt64(region)) + key
    }

    func placementKey(_ epoch: UInt64) -> [UInt8] { regional(ControlKeys.placement(epoch)) }

    var placementChangeKey: [UInt8] { regional(ControlKeys.placementChange) }

    // MARK: The table

    /// Nil if the cluster has never had a region.
    func regionTable() throws(Failure) -> RegionTable? {
        try row(at: ControlKeys.regions)
    }

    /// Loads the region that a command names.
    func existingRegion(_ number: UInt32?) throws(Failure) -> RegionRow? {
        guard let number else { return nil }
        guard let row = try regionTable()?[number] else {
            throw refusal(.noRegion, name: "\(number)")
        }
        return row
    }

    /// Refuses to combine things from two regions.
    func requireRegion(_ found: UInt32?, toBe wanted: UInt32?) throws(Failure) {
        guard found != wanted else { return }
        throw refusal(.otherRegion, name: (try regionTable() ?? .empty).name(of: wanted))
    }

    private func update(_ number: UInt32, _ change: (inout RegionRow) -> Void) throws(Failure) {
        guard let before = try regionTable(),
            let index = before.regions.firstIndex(where: { $0.number == number })
        else { throw damaged("a region", ControlKeys.regions) }
        var table = before
        change(&table.regions[index])
        if table != before { try put(table, at: ControlKeys.regions) }
    }

    // MARK: Restores

    /// Merges all regions into the default one, for a restore of the `kept` region's backup. The
    /// other regions' shards start empty. Their moves end, and their users are disabled.
    func mergeRegions(keeping kept: UInt32?) throws(Failure) {
        guard let table = try regionTable() else { return }
        var moves: [(UInt64, SlotMoveRow)] = []
        try forEach(in: .move) { (number, move: SlotMoveRow) throws(Failure) in
            moves.append((number, move))
        }
        for (number, move) in moves where try table.backupRegion(of: shard(move.to)) != kept {
            removeMove(number, move)
        }
        var users: [(UInt64, AccountRow)] = []
        try forEach(in: .account) { (number, row: AccountRow) throws(Failure) in
            let isUser = row.status == .active && row.team == nil && !row.isAdministrator
            if isUser, table.region(ofAccount: number) != kept { users.append((number, row)) }
        }
        for (number, before) in users {
            var user = before
            user.status = .disabled
            try replace(before, with: user, number)
        }
        try removeRows(withPrefix: ControlKeys.table(.regional))
        try put(RegionTable(first: table.nextNumber), at: ControlKeys.regions)
    }

    private func removeRows(withPrefix prefix: [UInt8]) throws(Failure) {
        var keys: [[UInt8]] = []
        try scan(prefix) { (key, _) throws(Failure) in
            keys.append(prefix + key)
            return true
        }
        for key in keys { remove(key) }
    }
}

extension RegionTable {
    /// Looks a region up by its name, which may be the default region's.
    package func region(named name: String) throws(ControlError) -> UInt32? {
        guard let found = numbers.first(where: { self.name(of: $0) == Names.lowercased(name) })
        else { throw ControlError(code: .noRegion, name: name) }
        return found
    }

    package func region(ofDrive drive: UInt64) -> UInt32? {
        region(ofAccount: SharedWithMeDrives.account(ofDrive: drive))
    }
}
