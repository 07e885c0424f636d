package import Schema

/// Delivers the messages in a shard's outbox: from its own drives to drives that may be in other
/// shards. A round reads the whole outbox, page by page. Each delivery takes two requests:
///
///     deliver (to the target's shard) → clear (in the sending shard)
///
/// 1. Deliveries between the same two drives are made one after another, in the order of the
///    outbox.
/// 2. A delivery is cleared only after the target has it.
/// 3. After a failure the other deliveries between the same two drives wait for the next round.
/// 4. At most `pairCountMax` deliveries are in progress at a time.
/// 5. A target that refuses a delivery names the last delivery that it has. The next round reads
///    the outbox again, and tells the target to accept the first waiting delivery as its successor.
///
/// Nothing else is kept between rounds. A new leader begins its own round, so two leaders may make
/// the same delivery; the drives recognise it (`Transaction+Outbox`).
package struct OutboxDelivery {
    package enum Input: Sendable {
        case begin
        /// A page of the outbox; nil if there was no answer.
        case looked(DeliveriesAnswer?)
        /// The result of a delivery. `isDone` is true if the target has the delivery.
        case delivered(Delivery, isDone: Bool)
        /// The target drive refused the delivery as out of order. `DeliveryPlace` names the last
        /// delivery that it has received.
        case refused(Delivery, DeliveryPlace)
        case cleared(Delivery, isDone: Bool)
    }

    package struct Effects: Equatable, Sendable {
        /// The page of the outbox to read next.
        package var look: DeliveriesQuery?
        package var deliver: [Delivery] = []
        package var resume: [Resumption] = []
        package var clear: [Delivery] = []
        /// Whether this pass over the outbox has ended.
        package var isOver = false

        package init() {}
    }

    /// A delivery that the target drive must accept as the next one after `after`, even if the
    /// sequence numbers have a gap (invariant 5).
    package struct Resumption: Equatable, Sendable {
        package let delivery: Delivery
        package let after: DeliveryPlace
    }

    private struct SourceTargetPair: Hashable {
        let source: UInt64
        let target: UInt64

        init(_ delivery: Delivery) {
            source = delivery.source
            target = delivery.target
        }
    }

    static let pairCountMax = 4
    static let pageCountMax: UInt32 = 64
    /// How many target drives' last received deliveries are remembered for the next pass over the
    /// outbox. That pass finds the others again.
    static let placeCountMax = 1_000

    package private(set) var isUnderWay = false
    /// Whether a delivery or a read of the outbox has failed in this round.
    package private(set) var hasFailed = false
    /// The unsent deliveries of the current outbox page, grouped by source and target drive. Both
    /// the groups and their deliveries are in reverse order.
    private var left: [(pair: SourceTargetPair, deliveries: [Delivery])] = []
    private var carried: [SourceTargetPair: [Delivery]] = [:]
    /// Pairs of source and target drive whose deliveries wait for the next pass over the outbox
    /// after a failure (invariant 3).
    private var heldUp: Set<SourceTargetPair> = []
    private var cursor: [UInt8]?
    /// The last delivery that each target drive has received, as learned in the previous pass over
    /// the outbox and in this one (invariant 5).
    private var places: [SourceTargetPair: DeliveryPlace] = [:]
    private var placesFound: [SourceTargetPair: DeliveryPlace] = [:]

    package init() {}

    package mutating func step(_ input: Input, into effects: inout Effects) {
        switch input {
        case .begin:
            precondition(!isUnderWay, "one round at a time")
            isUnderWay = true
            hasFailed = false
            heldUp = []
            (places, placesFound) = (placesFound, [:])
            effects.look = DeliveriesQuery(countMax: Self.pageCountMax)
        case .looked(nil):
            hasFailed = true
            end(into: &effects)
        case .looked(let answer?): take(answer, into: &effects)
        case .delivered(let delivery, isDone: true): effects.clear.append(delivery)
        case .cleared(let delivery, isDone: true):
            proceed(SourceTargetPair(delivery), into: &effects)
        case .refused(let delivery, let place):
            if placesFound.count < Self.placeCountMax {
                placesFound[SourceTargetPair(delivery)] = place
            }
            holdUp(SourceTargetPair(delivery), into: &effects)
        case .delivered(let delivery, isDone: false), .cleared(let delivery, isDone: false):
            holdUp(SourceTargetPair(delivery), into: &effects)
        }
    }

    /// Postpones the remaining deliveries between two drives to the next pass over the outbox
    /// (invariant 3).
    private mutating func holdUp(_ pair: SourceTargetPair, into effects: inout Effects) {
        hasFailed = true
        carried[pair] = []
        heldUp.insert(pair)
        proceed(pair, into: &effects)
    }

    private mutating func take(_ answer: DeliveriesAnswer, into effects: inout Effects) {
        cursor = answer.cursor
        for delivery in answer.deliveries.reversed()
        where !heldUp.contains(SourceTargetPair(delivery)) {
            let pair = SourceTargetPair(delivery)
            if left.last?.pair == pair {
                left[left.count - 1].deliveries.append(delivery)
            } else {
                left.append((pair, [delivery]))
            }
        }
        // Deliveries between the same two drives are adjacent in the outbox, so only the last pair
        // of drives can continue on the next page.
        let last = answer.deliveries.last.map(SourceTargetPair.init)
        heldUp = heldUp.filter { $0 == last }
        carryMore(into: &effects)
    }

    /// Starts the next delivery between the same two drives (invariant 1), or moves on to other
    /// drives.
    private mutating func proceed(_ pair: SourceTargetPair, into effects: inout Effects) {
        if let next = carried[pair]?.popLast() { return effects.deliver.append(next) }
        carried[pair] = nil
        carryMore(into: &effects)
    }

    private mutating func carryMore(into effects: inout Effects) {
        while carried.count < Self.pairCountMax, var next = left.popLast() {
            if let first = next.deliveries.popLast() {
                if let after = places.removeValue(forKey: next.pair) {
                    effects.resume.append(Resumption(delivery: first, after: after))
                } else {
                    effects.deliver.append(first)
                }
            }
            carried[next.pair] = next.deliveries
        }
        guard carried.isEmpty else { return }
        if let cursor {
            effects.look = DeliveriesQuery(countMax: Self.pageCountMax, cursor: cursor)
        } else {
            end(into: &effects)
        }
    }

    private mutating func end(into effects: inout Effects) {
        isUnderWay = false
        effects.isOver = true
    }
}
