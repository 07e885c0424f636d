package import Requests
package import Schema
package import World

/// Counts a gateway's requests for each slot, and finds each slot's busiest drive, in windows of
/// ten seconds. It takes 64 KiB, however many drives there are.
///
/// The busiest drive is found by Boyer and Moore's majority vote: a request for the candidate adds
/// a vote, and any other takes one away. So the votes never exceed the drive's requests, and come
/// close to them if the drive dominates its slot.
package struct DriveLoad: Sendable {
    private struct Slot {
        var drive: UInt64 = 0
        var votes: UInt32 = 0
        var count: UInt32 = 0
    }

    private static let windowSeconds: UInt32 = 10
    private static let window = Duration.seconds(windowSeconds)

    /// All slots, or none before the window's first request.
    private var current: [Slot] = []
    /// The slots that had requests in the last complete window.
    private var previous: [Slot] = []
    private var end = Instant(nanoseconds: 0)

    package init() {}

    package mutating func count(_ drive: UInt64, at now: Instant) {
        advance(to: now)
        if current.isEmpty { current = Array(repeating: Slot(), count: Int(HashSlots.count)) }
        let place = Int(HashSlots.slot(of: drive))
        var slot = current[place]
        if slot.votes == 0 { slot.drive = drive }
        slot.votes = slot.drive == drive ? slot.votes &+ 1 : slot.votes - 1
        slot.count &+= 1
        current[place] = slot
    }

    private mutating func advance(to now: Instant) {
        guard now >= end else { return }
        let isAdjacent = now < end + Self.window
        previous = isAdjacent ? current.filter { $0.count > 0 } : []
        current = []
        end = (isAdjacent ? end : now) + Self.window
    }

    /// The load of each shard in the last complete window, sorted by shard.
    package mutating func loads(in slots: SlotMap, at now: Instant) -> [ShardLoad] {
        advance(to: now)
        return Dictionary(grouping: previous) { slots.shard(of: $0.drive) }
            .sorted { $0.key < $1.key }
            .map { shard, slots in
                let busiest = slots.max { $0.votes < $1.votes } ?? Slot()
                return ShardLoad(
                    shard: shard, rate: slots.reduce(0) { $0 &+ $1.count } / Self.windowSeconds,
                    drive: busiest.drive, driveRate: busiest.votes / Self.windowSeconds)
            }
    }
}

/// A drive that gets most of the requests of a busy shard. More shards can't spread its load.
package struct HotDrive: Equatable, Sendable {
    /// A shard is busy from this many requests per second.
    static let busyRate = 200

    package let drive: UInt64
    package let shard: UInt64
    /// The requests per second for the drive, and for its whole shard.
    package let rate: Int
    package let shardRate: Int

    /// The drives that some gateway has reported as the busiest of their shard, busiest first.
    package static func busiest(in loads: [ShardLoad]) -> [HotDrive] {
        Dictionary(grouping: loads, by: \.shard).flatMap { shard, loads in
            let total = loads.reduce(0) { $0 + Int($1.rate) }
            var rates: [UInt64: Int] = [:]
            for load in loads { rates[load.drive, default: 0] += Int(load.driveRate) }
            return rates.map { HotDrive(drive: $0, shard: shard, rate: $1, shardRate: total) }
        }
        .filter { $0.rate > 0 }
        .sorted { ($1.rate, $0.drive, $0.shard) < ($0.rate, $1.drive, $1.shard) }
    }

    package enum Remedy: Equatable, Sendable {
        /// The shard isn't busy.
        case notNeeded
        case move(to: UInt64)
        /// Only a move to a new shard would help.
        case addShard
        /// The drive has nearly all of its shard's load, or too little of it.
        case noMove
    }

    /// Finds a move that lowers the load of the busier shard by at least a tenth.
    package func remedy(among shards: [UInt64], _ loads: [ShardLoad]) -> Remedy {
        guard shardRate >= Self.busyRate else { return .notNeeded }
        func helps(_ other: Int) -> Bool {
            10 * max(shardRate - rate, other + rate) <= 9 * shardRate
        }
        let others = shards.filter { $0 != shard }.map { other -> (Int, UInt64) in
            (loads.filter { $0.shard == other }.reduce(0) { $0 + Int($1.rate) }, other)
        }
        if let (rate, idlest) = others.min(by: <), helps(rate) { return .move(to: idlest) }
        return helps(0) ? .addShard : .noMove
    }

    /// Finds the hot drives in the reports of all gateways, sorted by shard.
    package static func all(in loads: [ShardLoad]) -> [HotDrive] {
        busiest(in: loads).filter { $0.shardRate >= busyRate && 2 * $0.rate > $0.shardRate }
            .sorted { $0.shard < $1.shard }
    }
}
