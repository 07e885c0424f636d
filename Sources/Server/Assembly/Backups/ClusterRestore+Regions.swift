internal import Backup
internal import Cluster
internal import Control
internal import Replication
internal import Requests
internal import Schema

// A backup has the drives of one region. The other regions' shards are restored empty, because
// every slot needs a shard.
extension ClusterRestore {
    /// Creates the shards that the backup lacks, and returns their numbers.
    static func addEmptyShards(
        to manifest: BackupManifest, _ applier: isolated Applier
    ) throws -> [UInt64] {
        let missing = try shards(applier).map(\.shard).filter { applier.time(of: $0) == nil }
        guard var state = manifest.groups.first?.state, !missing.isEmpty else { return [] }
        state.digest = FixedBytes { _ in 0 }
        for shard in missing { try applier.finish(PartialRestore(shard, state)) }
        let table = try slots(applier).runs.flatMap {
            repeatElement($0.shard, count: Int($0.slotCount))
        }
        for (slot, shard) in zip(0..<HashSlots.count, table) where missing.contains(shard) {
            try open(slot, in: shard, applier)
        }
        return missing
    }

    /// Lets a shard import a slot without rows. No real move has the number 0.
    private static func open(_ slot: UInt32, in shard: UInt64, _ applier: isolated Applier) throws {
        func perform(_ body: DriveCommandBody) throws -> SlotRow? {
            try DriveAnswer(decoding: applier.perform(shard, encoded(DriveCommand(body: body))))
                .slot
        }
        func step(_ step: SlotStep) throws -> SlotRow? {
            try perform(.stepSlot(StepSlot(slot: slot, move: 0, step: step, other: shard)))
        }
        if let start = try step(.takeIn)?.position {
            var end = start
            end.hasAllKeys = true
            _ = try perform(.importRows(ImportRows(slot: slot, move: 0, from: start, to: end)))
        }
        guard try step(.serve)?.state == .serving else {
            throw RestoreError.damagedState(group: shard)
        }
    }

    /// Blocks the drives in the `empty` shards whose accounts are still active. The control group has
    /// disabled all but teams and administrators. A disabled team would expire, and a disabled
    /// administrator may be the operator.
    func blockDrives(in empty: [UInt64], _ applier: isolated Applier) throws -> [BlockedDrive] {
        guard !empty.isEmpty else { return [] }
        var slots = SlotMap { _ in StateMachineFactory.firstShard }
        slots.take(try Self.slots(applier))
        var blocked: [BlockedDrive] = []
        var query = AccountsQuery(after: 0, countMax: 1000)
        while case .accounts(let page) = try RestoredUserDriveReader.control(
            .accounts(query), applier)
        {
            for account in page.accounts where account.row.status == .active {
                let shard = slots.shard(of: SharedWithMeDrives.drive(ofAccount: account.account))
                if empty.contains(shard) { blocked.append(try block(account, in: shard, applier)) }
            }
            guard page.hasMore, let last = page.accounts.last else { return blocked }
            query.after = last.account
        }
        throw RestoreError.refused("its accounts can't be read")
    }

    private func block(
        _ account: AccountInfo, in shard: UInt64, _ applier: isolated Applier
    ) throws -> BlockedDrive {
        guard let team = account.row.teamName else {
            try perform(
                .updateAccount(UpdateAccount(account: account.account, byteCountMax: 0)), applier)
            return .administrator(name: account.row.name, formerQuota: account.row.byteCountMax)
        }
        for body in account.blockedTeamDriveCommands {
            let bytes = try applier.perform(shard, encoded(DriveCommand(body: body)))
            if let refused = try DriveAnswer(decoding: bytes).refused {
                throw RestoreError.refused("\(refused)")
            }
        }
        return .team(name: team)
    }

    static func shards(_ applier: isolated Applier) throws -> [ShardInfo] {
        var shards: [ShardInfo] = []
        while case .shards(let page) = try RestoredUserDriveReader.control(
            .shards(ShardsQuery(after: shards.last?.shard, countMax: 1000)), applier)
        {
            shards += page.shards
            if !page.hasMore { return shards }
        }
        throw RestoreError.refused("its shards can't be read")
    }

    static func slots(_ applier: isolated Applier) throws -> SlotsAnswer {
        let answer = try RestoredUserDriveReader.control(.slots(SlotsQuery()), applier)
        guard case .slots(let slots) = answer else {
            throw RestoreError.refused("its slots can't be read")
        }
        return slots
    }
}
