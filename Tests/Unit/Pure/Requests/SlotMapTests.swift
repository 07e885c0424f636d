import Requests
import Schema
import Testing

@Suite struct SlotMapTests {
    private static let drive = HashSlots.firstDrive(of: 4)

    private static func table(_ shard: UInt64, epoch: UInt64) -> SlotsAnswer {
        SlotsAnswer(epoch: epoch, runs: [SlotRun(slotCount: HashSlots.count, shard: shard)])
    }

    /// The refusal was sent before the slot moved to shard 3, and shard 2 is removed by now.
    @Test func `a late refusal can't permanently hide a drive's shard`() {
        var slots = SlotMap { _ in 1 }
        slots.take(Self.table(3, epoch: 5))
        slots.learn(Self.drive, isIn: 2)
        #expect(slots.shard(of: Self.drive) == 2 && slots.epoch == 0)
        // This answers a query from before the refusal.
        slots.take(SlotsAnswer(epoch: 6, changes: [SlotChangeRow(slot: 9, shard: 1)]))
        #expect(slots.epoch == 0)
        slots.take(Self.table(3, epoch: 6))
        #expect(slots.shard(of: Self.drive) == 3 && slots.epoch == 6)
    }
}
