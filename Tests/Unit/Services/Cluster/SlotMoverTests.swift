import Cluster
import Schema
import Testing

@Suite struct SlotMoverTests {
    /// Move 9 takes slot 5 from shard 1 to shard 2.
    private static func item(_ state: MoveState) -> SlotMoveInfo {
        SlotMoveInfo(
            move: 9, row: SlotMoveRow(slot: 5, from: 1, to: 2, state: state, revision: 1))
    }

    private static func slot(
        _ state: SlotState, move: UInt64 = 9, notes: UInt64 = 0, position: SlotPosition? = nil
    ) -> SlotMover.Reply {
        .slot(
            SlotRow(
                state: state, move: move, noteFirst: 1, noteNext: 1 + notes, position: position))
    }

    private static func exported(
        _ state: SlotState, to: SlotPosition, left: UInt64 = 0
    ) -> SlotMover.Reply {
        .exported(
            ExportAnswer(
                slot: SlotRow(state: state, move: 9, noteFirst: 1, noteNext: 1), to: to,
                noteCountLeft: left))
    }

    /// Runs a move with these replies, and returns a short description of each request.
    private static func asked(
        _ state: MoveState, _ replies: [SlotMover.Reply]
    ) -> (words: [String], mover: SlotMover) {
        var mover = SlotMover()
        var effects = SlotMover.Effects()
        mover.step(.begin, into: &effects)
        var words: [String] = []
        var inputs: [SlotMover.Input] =
            [.looked(MovesAnswer(moves: [item(state)], hasMore: false))]
            + replies.map { .answered(9, $0) }
        if state == .planned {
            inputs.insert(.looked(MovesAnswer(moves: [], hasMore: false)), at: 0)
        }
        for input in inputs {
            effects = SlotMover.Effects()
            mover.step(input, into: &effects)
            words += effects.asks.map { ask in
                switch ask.question {
                case .advance(let advance): "\(advance.state)"
                case .step(let step): "\(step.step) at \(ask.shard)"
                case .copy: "copy to \(ask.shard)"
                case .export: "export of \(ask.shard)"
                }
            }
        }
        return (words, mover)
    }

    private static let start = SlotPosition(hasAllKeys: false, note: 0)
    private static let keys = SlotPosition(hasAllKeys: true, note: 0)
    private static let notes = SlotPosition(hasAllKeys: true, note: 3)

    @Test func `a slot is copied while it is served, and frozen for the rest`() {
        let (words, _) = Self.asked(
            .planned,
            [
                .state(.begun), Self.slot(.leaving),
                Self.slot(.importing, position: Self.start),
                Self.exported(.leaving, to: Self.keys, left: 3),
                Self.slot(.importing, position: Self.keys),
                Self.exported(.leaving, to: Self.notes), Self.slot(.frozen), .state(.frozen),
                Self.slot(.importing, position: Self.keys),
                Self.exported(.frozen, to: Self.notes),
                Self.slot(.importing, position: Self.notes), Self.slot(.frozen),
                Self.exported(.frozen, to: Self.notes), .state(.copied), .state(.switched),
                Self.slot(.serving), Self.slot(.clearing), Self.slot(.clearing),
                Self.slot(.moved), .state(.done),
            ])
        #expect(
            words == [
                "begun", "leave at 1", "takeIn at 2", "export of 1", "copy to 2", "export of 1",
                "freeze at 1", "frozen", "takeIn at 2", "export of 1", "copy to 2", "clear at 1",
                "export of 1", "copied", "switched", "serve at 2", "handOver at 1", "clear at 1",
                "clear at 1", "done",
            ])
    }

    @Test func `an aborted move is undone at both ends, the source first`() {
        let (words, _) = Self.asked(
            .frozen,
            [
                Self.slot(.importing, position: Self.notes),
                Self.exported(.frozen, to: Self.notes), .state(.aborting),
                Self.slot(.serving, notes: 2), Self.slot(.serving), Self.slot(.clearing),
                Self.slot(.clearing), Self.slot(.moved), .state(.aborted),
            ])
        #expect(
            words == [
                "takeIn at 2", "export of 1", "copied", "keep at 1", "clear at 1", "giveUp at 2",
                "clear at 2", "clear at 2", "aborted",
            ])
    }

    @Test func `a slot that is not frozen does not count as copied`() {
        let (words, mover) = Self.asked(
            .frozen,
            [
                Self.slot(.importing, position: Self.notes),
                Self.exported(.serving, to: Self.notes),
            ])
        #expect(words == ["takeIn at 2", "export of 1"])
        #expect(mover.hasFailed)
    }

    @Test func `leftovers of an earlier move are cleared first`() {
        let (words, _) = Self.asked(
            .begun,
            [
                Self.slot(.serving, move: 3, notes: 1), Self.slot(.serving, move: 3),
                Self.slot(.leaving), Self.slot(.clearing, move: 3), Self.slot(.moved, move: 3),
                Self.slot(.importing, position: Self.start),
            ])
        #expect(
            words == [
                "leave at 1", "clear at 1", "leave at 1", "takeIn at 2", "clear at 2",
                "takeIn at 2", "export of 1",
            ])
    }

    @Test func `a copy that is too long for one round continues in the next`() {
        let rows = SlotPosition(key: [1], hasAllKeys: false, note: 0)
        let piece = [
            Self.exported(.leaving, to: rows), Self.slot(.importing, position: Self.start),
        ]
        let (words, mover) = Self.asked(
            .begun,
            [Self.slot(.leaving), Self.slot(.importing, position: Self.start)]
                + (0..<100).flatMap { _ in piece })
        #expect(words.count { $0 == "copy to 2" } == 100)
        #expect(mover.isUnfinished && !mover.hasFailed)
    }

    /// Runs one round with 300 planned moves, and returns how many have begun, and the most that had
    /// a request in progress at once. A small slot is done at once, and a large one never.
    private func counts(limit: Int, areLarge: Bool) -> (begun: Int, peak: Int) {
        var mover = SlotMover()
        mover.countMax = limit
        let moves = (1...300).map { SlotMoveInfo(move: $0, row: Self.item(.planned).row) }
        var inputs: [SlotMover.Input] = [
            .begin, .looked(MovesAnswer(hasMore: false)),
            .looked(MovesAnswer(moves: moves, hasMore: false)),
        ]
        var (begun, peak) = (0, 0)
        while !inputs.isEmpty {
            var effects = SlotMover.Effects()
            mover.step(inputs.removeFirst(), into: &effects)
            for ask in effects.asks {
                var reply = Self.slot(.importing, move: ask.move, position: Self.start)
                switch ask.question {
                case .advance:
                    begun += 1
                    reply = .state(areLarge ? .begun : .done)
                case .step(let step) where step.step == .leave:
                    reply = Self.slot(.leaving, move: ask.move)
                case .export:
                    let slot = SlotRow(state: .leaving, move: ask.move, noteFirst: 1, noteNext: 1)
                    let to = SlotPosition(key: [1], hasAllKeys: false, note: 0)
                    reply = .exported(ExportAnswer(slot: slot, to: to, noteCountLeft: 0))
                case .step, .copy: break
                }
                inputs.append(.answered(ask.move, reply))
                peak = max(peak, inputs.count)
            }
        }
        #expect(!mover.isUnderWay)
        return (begun, peak)
    }

    @Test func `small slots move many at a time, and large ones four at a time`() {
        #expect(counts(limit: 64, areLarge: false) == (300, 64))
        #expect(counts(limit: 2, areLarge: false) == (300, 2))
        #expect(counts(limit: 64, areLarge: true) == (4, 4))
    }

    @Test func `a failed request postpones the move to the next round`() {
        let (words, mover) = Self.asked(.switched, [.failed])
        #expect(words == ["serve at 2"])
        #expect(mover.hasFailed)
    }
}
