import Cluster
import Schema
import Testing

@Suite struct OutboxDeliveryTests {
    private static func delivery(_ source: UInt64, _ target: UInt64, _ sequence: UInt64) -> Delivery
    {
        Delivery(
            source: source, target: target, sequence: sequence, row: DeliveryRow(item: sequence))
    }

    /// The effects of one step.
    private static func step(_ outbox: inout OutboxDelivery, _ input: OutboxDelivery.Input)
        -> OutboxDelivery.Effects
    {
        var effects = OutboxDelivery.Effects()
        outbox.step(input, into: &effects)
        return effects
    }

    @Test func `a pair of drives has one delivery in flight, cleared before the next`() {
        var outbox = OutboxDelivery()
        #expect(Self.step(&outbox, .begin).look?.cursor == nil)
        let (first, second) = (Self.delivery(1, 2, 1), Self.delivery(1, 2, 2))
        let page = DeliveriesAnswer(deliveries: [first, second])
        #expect(Self.step(&outbox, .looked(page)).deliver == [first])
        #expect(Self.step(&outbox, .delivered(first, isDone: true)).clear == [first])
        #expect(Self.step(&outbox, .cleared(first, isDone: true)).deliver == [second])
        #expect(Self.step(&outbox, .delivered(second, isDone: true)).clear == [second])
        #expect(Self.step(&outbox, .cleared(second, isDone: true)).isOver)
        #expect(!outbox.hasFailed && !outbox.isUnderWay)
    }

    @Test func `a failed delivery holds up only its own pair of drives`() {
        var outbox = OutboxDelivery()
        _ = Self.step(&outbox, .begin)
        let (first, other) = (Self.delivery(1, 2, 1), Self.delivery(1, 3, 1))
        let page = DeliveriesAnswer(
            deliveries: [first, Self.delivery(1, 2, 2), other, Self.delivery(1, 3, 2)])
        #expect(Self.step(&outbox, .looked(page)).deliver == [first, other])
        #expect(Self.step(&outbox, .delivered(first, isDone: false)) == OutboxDelivery.Effects())
        #expect(Self.step(&outbox, .delivered(other, isDone: true)).clear == [other])
        let next = Self.step(&outbox, .cleared(other, isDone: true)).deliver
        #expect(next.map(\.sequence) == [2] && next.map(\.target) == [3])
        _ = Self.step(&outbox, .delivered(next[0], isDone: true))
        #expect(Self.step(&outbox, .cleared(next[0], isDone: true)).isOver)
        #expect(outbox.hasFailed)
    }

    @Test func `a refused delivery follows the target's last one in the next round`() {
        var outbox = OutboxDelivery()
        let (first, second) = (Self.delivery(1, 2, 7), Self.delivery(1, 2, 8))
        let page = DeliveriesAnswer(deliveries: [first, second], cursor: [1])
        let place = DeliveryPlace(series: 5, sequence: 3)
        _ = Self.step(&outbox, .begin)
        #expect(Self.step(&outbox, .looked(page)).deliver == [first])
        #expect(Self.step(&outbox, .refused(first, place)).look?.cursor == [1])
        // Later deliveries on the next two pages wait too: sending them would skip the refused one.
        let more = DeliveriesAnswer(deliveries: [Self.delivery(1, 2, 9)], cursor: [2])
        let next = Self.step(&outbox, .looked(more))
        #expect(next.deliver == [] && next.resume == [] && next.look?.cursor == [2])
        let rest = DeliveriesAnswer(
            deliveries: [Self.delivery(1, 2, 10), Self.delivery(1, 3, 1)])
        let other = Self.step(&outbox, .looked(rest)).deliver
        #expect(other.map(\.target) == [3])
        #expect(Self.step(&outbox, .delivered(other[0], isDone: false)).isOver)
        #expect(outbox.hasFailed)

        _ = Self.step(&outbox, .begin)
        let resumed = Self.step(&outbox, .looked(page))
        #expect(resumed.deliver == [])
        #expect(resumed.resume.map(\.delivery) == [first] && resumed.resume[0].after == place)
        #expect(Self.step(&outbox, .delivered(first, isDone: true)).clear == [first])
        #expect(Self.step(&outbox, .cleared(first, isDone: true)).deliver == [second])
    }

    @Test func `at most four pairs are in progress, and all pages are read`() {
        var outbox = OutboxDelivery()
        _ = Self.step(&outbox, .begin)
        let deliveries = (1...6).map { Self.delivery(1, $0, 1) }
        let page = DeliveriesAnswer(deliveries: deliveries, cursor: [7])
        var waiting = Self.step(&outbox, .looked(page)).deliver
        #expect(waiting == Array(deliveries[..<4]))
        var look: DeliveriesQuery?
        while let next = waiting.first {
            waiting.removeFirst()
            _ = Self.step(&outbox, .delivered(next, isDone: true))
            let effects = Self.step(&outbox, .cleared(next, isDone: true))
            waiting += effects.deliver
            look = effects.look
        }
        #expect(look?.cursor == [7])
        #expect(Self.step(&outbox, .looked(DeliveriesAnswer())).isOver)
    }

    @Test func `a round in which nothing could be read has failed`() {
        var outbox = OutboxDelivery()
        _ = Self.step(&outbox, .begin)
        #expect(Self.step(&outbox, .looked(nil)).isOver)
        #expect(outbox.hasFailed)
        #expect(Self.step(&outbox, .begin).look != nil)
    }
}
