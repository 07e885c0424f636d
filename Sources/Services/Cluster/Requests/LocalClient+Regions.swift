internal import Control
package import Requests
package import Schema
package import World

extension LocalClient {
    /// Reads the slot table, unless the drive's commands already go to a shard of its region. If the
    /// latest table names another region's shard, the drive doesn't exist.
    func findRegion(of drive: UInt64, until deadline: Instant) async throws(Schema.Failure) {
        if await withSlots({ $0.staysInRegion(drive) }) { return }
        try await readSlots(after: nil, until: deadline)
    }

    /// The drive's shard. A node that hasn't served the drive lately knows nothing of its moves, so
    /// this asks the control group.
    package func currentShard(of drive: UInt64, until deadline: Instant) async throws(Schema
        .Failure) -> UInt64
    {
        try await readSlots(after: withSlots { $0.epoch > 0 ? $0.epoch : nil }, until: deadline)
        return await withSlots { $0.shard(of: drive) }
    }

    private func readSlots(after epoch: UInt64?, until deadline: Instant) async throws(Schema
        .Failure)
    {
        let answer = try await query(
            control: .slots(SlotsQuery(after: epoch)), by: 0, until: deadline)
        guard case .slots(let table) = answer else {
            throw .notDone(.notNow, "the drive's shard is unknown; try again in a moment")
        }
        await withSlots { $0.take(table) }
    }
}

extension SlotMap {
    /// The map of a new cluster, with which a node starts.
    package static var initial: SlotMap {
        var slots = SlotMap { _ in StateMachineFactory.firstShard }
        slots.findRegion = { $0.region(ofDrive: $1) }
        return slots
    }
}
