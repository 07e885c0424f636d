import Cluster
import Requests
import Schema
import Testing
import World

@Suite struct DriveLoadTests {
    private let slots = SlotMap { $0 < 2048 ? 1 : 2 }
    private let start = Instant(nanoseconds: 0) + .seconds(1000)

    @Test func `a drive with most requests of its shard is hot, until they end`() {
        var load = DriveLoad()
        let hot = HashSlots.firstDrive(of: 7) | 5
        for number in 0..<1000 as Range<UInt32> {
            for _ in 0..<3 { load.count(hot, at: start) }
            load.count(HashSlots.firstDrive(of: number) | 9, at: start)
            // The other shard is as busy, with many drives in one slot.
            for drive in 0..<4 as Range<UInt64> {
                load.count(HashSlots.firstDrive(of: 3000) | drive, at: start)
            }
        }
        #expect(load.loads(in: slots, at: start + .seconds(5)).isEmpty)
        let loads = load.loads(in: slots, at: start + .seconds(11))
        #expect(loads.map(\.rate) == [400, 400])
        #expect(HotDrive.all(in: loads).map { [$0.drive, $0.shard] } == [[hot, 1]])
        #expect(load.loads(in: slots, at: start + .seconds(21)).isEmpty)
    }

    @Test func `a move is advised only if it relieves a busy shard`() {
        func remedy(_ rate: UInt32, of total: UInt32, other: UInt32) -> HotDrive.Remedy? {
            let loads = [
                ShardLoad(shard: 2, rate: 5_000, drive: 7, driveRate: 1),
                ShardLoad(shard: 1, rate: total, drive: 8, driveRate: rate),
                ShardLoad(shard: 3, rate: other, drive: 9, driveRate: 0),
            ]
            return HotDrive.busiest(in: loads).first?.remedy(among: [1, 2, 3], loads)
        }
        #expect(remedy(100, of: 199, other: 0) == .notNeeded)
        #expect(remedy(600, of: 1_000, other: 300) == .move(to: 3))
        #expect(remedy(600, of: 1_000, other: 301) == .addShard)
        #expect(remedy(950, of: 1_000, other: 0) == .noMove)
        #expect(remedy(50, of: 1_000, other: 0) == .noMove)
    }

    @Test func `a drive is hot only by the sum over all gateways`() {
        func load(_ drive: UInt64) -> ShardLoad {
            ShardLoad(shard: 1, rate: 150, drive: drive, driveRate: 140)
        }
        #expect(HotDrive.all(in: [load(8)]).isEmpty)
        #expect(HotDrive.all(in: [load(8), load(9)]).isEmpty)
        #expect(HotDrive.all(in: [load(8), load(8), load(9)]).map(\.rate) == [280])
    }
}
