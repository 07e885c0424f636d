package import Schema

/// Moves slots from shard to shard, as the control group has planned (`Transaction+Moves`). A round
/// first advances all moves that have begun as far as possible, then begins planned ones. The steps
/// of a move:
///
///     leave, take in → copy, piece by piece → freeze → copy the rest → switch the table
///         → serve, hand over → clear                  or, if aborted:  keep, give up → clear
///
/// 1. The control group decides whether a move continues. It records a step after the shards have
///    done it, with two exceptions: it records the beginning and the switch before the shards know
///    of them.
/// 2. Each move has one request in progress, and a window limits the moves in progress. The window
///    grows with each slot that fits into one piece, so that the steps of many small slots share
///    their log writes. It falls back to `largeCountMax` at a large slot or a failure. Pieces shrink
///    as the window grows, so the bytes in flight don't grow.
/// 3. After a failure a move waits for the next round. So does a copy after `pieceCountMax` pieces,
///    so that an abort is noticed.
/// 4. The slots of a removed region have no source, which their moves show as shard 0. These begin
///    after the switch: take in → copy nothing → serve.
///
/// Nothing is kept between rounds. A new leader queries the shards for the state of each move. If
/// two leaders drive the same move, the later request finds its step done or is refused.
package struct SlotMover {
    package enum Input: Sendable {
        case begin
        case looked(MovesAnswer?)
        case answered(UInt64, Reply)
    }

    package enum Reply: Sendable {
        case state(MoveState)
        case slot(SlotRow)
        case exported(ExportAnswer)
        case failed
    }

    package struct SlotMoveStepRequest: Equatable, Sendable {
        package enum Question: Equatable, Sendable {
            /// This request goes to the control group. All other requests go to a shard.
            case advance(AdvanceMove)
            case step(StepSlot)
            case copy(ImportRows)
            case export(slot: UInt32, from: SlotPosition)
        }

        package let move: UInt64
        package let shard: UInt64
        package let question: Question
        /// An exported piece may have this fraction of the usual size (invariant 2).
        package var pieceDivisor = 1
    }

    package struct Effects: Equatable, Sendable {
        package var look: MovesQuery?
        package var asks: [SlotMoveStepRequest] = []
        package var isOver = false

        package init() {}
    }

    private struct MoveProgress {
        let item: SlotMoveInfo
        /// The move's state in the control group's table.
        var state: MoveState
        /// How much of the slot the destination shard has copied. Nil before its first answer.
        var position: SlotPosition?
        var asked: SlotMoveStepRequest.Question?
        var pieceCount = 0
        var isLarge = false

        var row: SlotMoveRow { item.row }
    }

    /// The source shard stops writes to a moving slot once at most this many changes are left to
    /// copy. They fit into one or two requests.
    static let frozenNoteCountMax: UInt64 = 100
    static let pieceCountMax = 100
    static let largeCountMax = 4
    static let pageCountMax: UInt32 = 256

    /// The control group's limit for moves in progress.
    package var countMax = largeCountMax
    private var window = largeCountMax
    /// The moves that have begun, and that this round has left for the next one.
    private var postponedCount = 0
    package private(set) var isUnderWay = false
    package private(set) var hasFailed = false
    /// Whether a slot's copy is unfinished, and has to continue in the next pass over the moves.
    package private(set) var isUnfinished = false
    private var works: [UInt64: MoveProgress] = [:]
    /// Whether the mover is still reading the slot moves that have begun. It reads the planned ones
    /// afterwards.
    private var isFirstPass = true
    /// The slot moves of the current page that aren't handled yet, in reverse order.
    private var waiting: [SlotMoveInfo] = []
    private var lastSeen: UInt64 = 0
    private var hasMore = false

    package init() {}

    package mutating func step(_ input: Input, into effects: inout Effects) {
        switch input {
        case .begin:
            precondition(!isUnderWay, "one round at a time")
            isUnderWay = true
            hasFailed = false
            isUnfinished = false
            isFirstPass = true
            postponedCount = 0
            look(into: &effects)
        case .looked(nil):
            hasFailed = true
            isUnderWay = false
            effects.isOver = true
        case .looked(let answer?):
            hasMore = answer.hasMore && !answer.moves.isEmpty
            lastSeen = answer.moves.last?.move ?? lastSeen
            waiting = answer.moves.reversed().filter {
                isFirstPass || $0.row.state == .planned
            }
            beginMore(into: &effects)
        case .answered(let move, let reply):
            take(reply, of: move, into: &effects)
            beginMore(into: &effects)
        }
    }

    private mutating func look(after move: UInt64 = 0, into effects: inout Effects) {
        effects.look = MovesQuery(
            after: move, countMax: Self.pageCountMax, isActive: isFirstPass)
    }

    private mutating func beginMore(into effects: inout Effects) {
        // Postponed moves count against new ones, but must not keep other begun moves waiting.
        let freeCount = isFirstPass ? window : min(window, countMax) - postponedCount
        while works.count < freeCount, let item = waiting.popLast() {
            works[item.move] = MoveProgress(item: item, state: item.row.state)
            proceed(item.move, into: &effects)
        }
        guard works.isEmpty else { return }
        if hasMore, waiting.isEmpty {
            look(after: lastSeen, into: &effects)
        } else if isFirstPass {
            isFirstPass = false
            look(into: &effects)
        } else {
            isUnderWay = false
            effects.isOver = true
        }
    }

    private mutating func end(_ move: UInt64, hasFailed: Bool) {
        let work = works.removeValue(forKey: move)
        if work?.state == .done, work?.isLarge == false, !works.values.contains(where: \.isLarge) {
            window = max(Self.largeCountMax, min(countMax, window + 1))
        }
        if let state = work?.state, ![.planned, .done, .aborted].contains(state) {
            postponedCount += 1
        }
        guard hasFailed else { return }
        self.hasFailed = true
        window = Self.largeCountMax
        // The control group allows no further move at the moment.
        if work?.state == .planned {
            waiting = []
            hasMore = false
        }
    }

    // MARK: One move

    private mutating func ask(
        _ move: UInt64, _ question: SlotMoveStepRequest.Question, of shard: UInt64,
        into effects: inout Effects
    ) {
        works[move]?.asked = question
        let divisor = (max(window, works.count) + Self.largeCountMax - 1) / Self.largeCountMax
        effects.asks.append(
            SlotMoveStepRequest(
                move: move, shard: shard, question: question, pieceDivisor: divisor))
    }

    private mutating func advance(
        _ move: UInt64, to state: MoveState, into effects: inout Effects
    ) {
        ask(move, .advance(AdvanceMove(move: move, state: state)), of: 0, into: &effects)
    }

    private mutating func step(
        _ move: UInt64, _ step: SlotStep, note: UInt64? = nil, into effects: inout Effects
    ) {
        guard let row = works[move]?.row else { return }
        let isAtSource =
            switch step {
            case .leave, .freeze, .handOver, .keep, .clear: true
            case .takeIn, .serve, .giveUp: false
            }
        ask(
            move,
            .step(
                StepSlot(
                    slot: row.slot, move: move, step: step, other: isAtSource ? row.to : row.from,
                    note: note)),
            of: isAtSource ? row.from : row.to, into: &effects)
    }

    private mutating func clearCopy(_ move: UInt64, into effects: inout Effects) {
        guard let row = works[move]?.row else { return }
        let step = StepSlot(slot: row.slot, move: move, step: .clear, other: row.from)
        ask(move, .step(step), of: row.to, into: &effects)
    }

    /// Sends a move's next request, which depends on the move's state.
    private mutating func proceed(_ move: UInt64, into effects: inout Effects) {
        switch works[move]?.state {
        case .planned: advance(move, to: .begun, into: &effects)
        case .begun: step(move, .leave, into: &effects)
        case .frozen: step(move, .takeIn, into: &effects)
        case .copied: advance(move, to: .switched, into: &effects)
        case .switched: step(move, works[move]?.row.from == 0 ? .takeIn : .serve, into: &effects)
        case .aborting: step(move, .keep, into: &effects)
        case .done, .aborted, nil: end(move, hasFailed: false)
        }
    }

    private mutating func take(_ reply: Reply, of move: UInt64, into effects: inout Effects) {
        guard let work = works[move], let asked = work.asked else { return }
        switch (asked, reply) {
        case (.advance, .state(let state)):
            works[move]?.state = state
            proceed(move, into: &effects)
        case (.step(let step), .slot(let slot)):
            take(slot, after: step, of: move, work, into: &effects)
        case (.export, .exported(let answer)): take(answer, of: move, work, into: &effects)
        case (.copy(let piece), .slot(let slot)):
            guard slot.state == .importing, slot.move == move, let position = slot.position else {
                return end(move, hasFailed: true)
            }
            works[move]?.position = position
            guard work.row.from != 0 else { return step(move, .serve, into: &effects) }
            // The source shard may discard its record of the changes that the destination shard has
            // copied.
            if position.note > piece.from.note {
                step(move, .clear, note: position.note, into: &effects)
            } else {
                export(move, into: &effects)
            }
        default: end(move, hasFailed: true)
        }
    }

    private mutating func take(
        _ slot: SlotRow, after step: StepSlot, of move: UInt64, _ work: MoveProgress,
        into effects: inout Effects
    ) {
        let isOurs = slot.move == move
        switch (step.step, slot.state) {
        // Invariant 4.
        case (.takeIn, .importing) where work.row.from == 0 && isOurs:
            let all = SlotPosition(hasAllKeys: true, note: 0)
            let nothing = ImportRows(
                slot: step.slot, move: move, from: slot.position ?? all, to: all)
            ask(move, .copy(nothing), of: work.row.to, into: &effects)
        case _ where work.row.from == 0:
            guard slot.state == .serving && isOurs || slot.move > move else {
                return end(move, hasFailed: true)
            }
            advance(move, to: .done, into: &effects)
        case (.leave, .leaving) where isOurs, (.leave, .frozen) where isOurs:
            self.step(move, .takeIn, into: &effects)
        case (.leave, .serving) where slot.noteFirst < slot.noteNext:
            self.step(move, .clear, into: &effects)
        case (.takeIn, .importing) where isOurs:
            works[move]?.position = slot.position
            export(move, into: &effects)
        // The destination shard still has rows from an earlier move, which must be cleared first.
        case (.takeIn, .clearing): clearCopy(move, into: &effects)
        case (.freeze, .frozen) where isOurs: advance(move, to: .frozen, into: &effects)
        // The step is also done if a later move has already taken the slot from the destination.
        case (.serve, _) where slot.state == .serving && isOurs || slot.move > move:
            self.step(move, .handOver, into: &effects)
        case (.handOver, .clearing) where isOurs: self.step(move, .clear, into: &effects)
        case (.handOver, _) where slot.state == .moved || slot.move > move:
            advance(move, to: .done, into: &effects)
        case (.keep, .serving) where slot.noteFirst < slot.noteNext:
            self.step(move, .clear, into: &effects)
        case (.keep, .serving): self.step(move, .giveUp, into: &effects)
        case (.giveUp, .clearing): clearCopy(move, into: &effects)
        case (.giveUp, .moved): advance(move, to: .aborted, into: &effects)
        case (.clear, _): cleared(slot, at: step, of: move, work, into: &effects)
        default: end(move, hasFailed: true)
        }
    }

    private mutating func cleared(
        _ slot: SlotRow, at step: StepSlot, of move: UInt64, _ work: MoveProgress,
        into effects: inout Effects
    ) {
        switch (work.state, slot.state) {
        // Export again, because the source shard has discarded the changes that the last piece
        // covered.
        case (.begun, .leaving), (.begun, .frozen), (.frozen, .frozen):
            export(move, into: &effects)
        case (_, .clearing):
            ask(
                move, .step(step), of: step.other == work.row.to ? work.row.from : work.row.to,
                into: &effects)
        case (.switched, _): advance(move, to: .done, into: &effects)
        case (.begun, .moved): self.step(move, .takeIn, into: &effects)
        case (.aborting, .moved): advance(move, to: .aborted, into: &effects)
        case (_, .serving) where slot.noteFirst < slot.noteNext:
            self.step(move, .clear, into: &effects)
        case (.begun, .serving): self.step(move, .leave, into: &effects)
        case (.aborting, .serving): self.step(move, .giveUp, into: &effects)
        default: end(move, hasFailed: true)
        }
    }

    // MARK: Copying

    private mutating func export(_ move: UInt64, into effects: inout Effects) {
        guard let work = works[move], let position = work.position else {
            return end(move, hasFailed: true)
        }
        guard work.pieceCount < Self.pieceCountMax else {
            isUnfinished = true
            return end(move, hasFailed: false)
        }
        works[move]?.pieceCount += 1
        ask(
            move, .export(slot: work.row.slot, from: position), of: work.row.from, into: &effects)
    }

    private mutating func take(
        _ answer: ExportAnswer, of move: UInt64, _ work: MoveProgress, into effects: inout Effects
    ) {
        guard let position = work.position, answer.slot.move == move else {
            return end(move, hasFailed: true)
        }
        let isFrozen = answer.slot.state == .frozen
        guard isFrozen || answer.slot.state == .leaving else { return end(move, hasFailed: true) }
        if !answer.to.hasAllKeys {
            works[move]?.isLarge = true
            window = Self.largeCountMax
        }
        let isNearlyHere =
            position.hasAllKeys && answer.noteCountLeft <= Self.frozenNoteCountMax
        if !isFrozen, isNearlyHere {
            step(move, .freeze, into: &effects)
        } else if isFrozen, work.state == .begun {
            advance(move, to: .frozen, into: &effects)
        } else if answer.to == position {
            advance(move, to: .copied, into: &effects)
        } else {
            let piece = ImportRows(
                slot: work.row.slot, move: move, from: position, to: answer.to, rows: answer.rows)
            ask(move, .copy(piece), of: work.row.to, into: &effects)
        }
    }
}
