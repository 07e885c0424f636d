internal import Control
package import Requests
internal import Schema
internal import World

extension LocalClient {
    /// Reads the slot table, unless the drive's commands already go to a shard of its region. If the
    /// latest table names another region's shard, the drive doesn't exist.
    func findRegion(of drive: UInt64, until deadline: Instant) async throws(Schema.Failure) {
        if await withSlots({ $0.staysInRegion(drive) }) { return }
        let answer = try await query(control: .slots(SlotsQuery()), by: 0, until: deadline)
        guard case .slots(let table) = answer else {
            throw .notDone(.notNow, "the drive's region is unknown; try again in a moment")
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
