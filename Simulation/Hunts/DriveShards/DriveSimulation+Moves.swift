internal import Drive
internal import KeyValue
internal import RandomDraws
internal import Schema

/// The moves of slots between shards, as the control group knows them. One runs at a time.
struct SlotMoves {
    struct Move {
        enum Phase { case copying, frozen, switched, served, givenUp }

        let number: UInt64
        let slot: UInt32
        let source: Int
        let target: Int
        var phase = Phase.copying
    }

    var current: Move?
    var finished: [Move] = []
    /// The latest commands of moves, which a deposed leader may propose again.
    var sent: [(shard: Int, command: DriveCommandBody)] = []

    /// Whether the shard that the slot table names serves the drive.
    func serves(_ drive: UInt64) -> Bool {
        guard let current, current.slot == HashSlots.slot(of: drive) else { return true }
        return current.phase != .frozen && current.phase != .switched
    }
}

extension DriveSimulation {
    /// Checks that a shard refuses a drive's slot exactly when it mustn't serve it.
    func isServed(_ drive: UInt64, by shard: SimulatedShard, refusal: DriveError?) throws -> Bool {
        let isRefused = [.slotFrozen, .slotMoved, .slotElsewhere].contains(refusal?.code)
        let mayServe = shard === home(of: drive) && moves.serves(drive)
        let mayPause =
            limits.noteCountMax < 1_000 && moves.current?.slot == HashSlots.slot(of: drive)
        try require(isRefused ? !mayServe || mayPause : mayServe, "moves") {
            "shard \(shard.number) \(isRefused ? "refuses" : "serves") drive \(drive)"
        }
        return !isRefused
    }

    /// Takes the next step of the current move, or begins a move.
    func advanceMove() throws {
        if draws.chance(15) { try repeatLateStep() }
        guard let move = moves.current else {
            let slot: UInt32 = draws.pick([5, 6])
            let source = homes[slot] ?? 0
            moves.current = SlotMoves.Move(
                number: UInt64(moves.finished.count + 1), slot: slot, source: source,
                target: (source + 1 + draws.below(2)) % shards.count)
            if draws.chance(10) { try giveUpMove() }
            return
        }
        switch move.phase {
        case .copying where draws.below(200) == 0, .frozen where draws.chance(8): try giveUpMove()
        case .copying, .frozen: try copyBatch(of: move)
        case .switched:
            try step(.serve, of: move, at: move.target)
            moves.current?.phase = .served
            for drive in Self.drives { try compareRows(of: drive, after: "a move") }
        case .served:
            try step(.handOver, of: move, at: move.source)
            if try step(.clear, of: move, at: move.source)?.state == .moved {
                try finish(move, leaving: move.source)
            }
        case .givenUp:
            let source = try step(.clear, of: move, at: move.source)
            let target = try step(.clear, of: move, at: move.target)
            if target?.state == .moved, source?.noteFirst == source?.noteNext {
                try finish(move, leaving: move.target)
            }
        }
    }

    private func giveUpMove() throws {
        guard let move = moves.current else { return }
        try step(.keep, of: move, at: move.source)
        try step(.giveUp, of: move, at: move.target)
        moves.current?.phase = .givenUp
    }

    private func copyBatch(of move: SlotMoves.Move) throws {
        try step(.leave, of: move, at: move.source)
        guard let position = try step(.takeIn, of: move, at: move.target)?.position else {
            throw Flaw(checker: "moves", "the target doesn't take \(move)")
        }
        try step(.clear, of: move, at: move.source, note: position.note)
        let query = ExportQuery(
            slot: move.slot, move: move.number, from: position,
            byteCountMax: draws.pick([50, 1_000, 100_000, 100_000]))
        let answer = try shards[move.source].ask(.export(query))
        guard case .export(let batch) = answer else {
            throw Flaw(checker: "moves", "\(query) got \(answer)")
        }
        if batch.to != position {
            let rows = ImportRows(
                slot: move.slot, move: move.number, from: position, to: batch.to, rows: batch.rows)
            try send(.importRows(rows), to: move.target)
        }
        guard batch.to.hasAllKeys else { return }
        if move.phase == .frozen {
            if batch.noteCountLeft == 0 { try switchTable(for: move) }
        } else if batch.noteCountLeft <= draws.pick([0, 10, 100]), draws.chance(40) {
            try step(.freeze, of: move, at: move.source)
            moves.current?.phase = .frozen
        }
    }

    /// Names the target in the slot table. It must have all of the slot's rows by then.
    private func switchTable(for move: SlotMoves.Move) throws {
        let source = try rows(of: move.slot, in: shards[move.source])
        let target = try rows(of: move.slot, in: shards[move.target])
        try require(source == target, "moves") {
            "\(move) lacks \(source.filter { !target.contains($0) }.map(\.key)), and adds "
                + "\(target.filter { !source.contains($0) }.map(\.key))"
        }
        homes[move.slot] = move.target
        moves.current?.phase = .switched
    }

    private func finish(_ move: SlotMoves.Move, leaving shard: Int) throws {
        let left = try rows(of: move.slot, in: shards[shard])
        try require(left.isEmpty, "moves") { "\(move) leaves \(left.map(\.key)) behind" }
        count(move.phase == .served ? "finished moves" : "aborted moves")
        moves.finished.append(move)
        moves.current = nil
        for drive in Self.drives { try compareRows(of: drive, after: "a move") }
    }

    /// The rows of a slot's drives, with their references, sweeps and deliveries.
    private func rows(of slot: UInt32, in shard: SimulatedShard) throws -> [Pair] {
        // The place of the drive's id in a key depends on the key's first byte: see `DriveKeys`.
        let places: [UInt8: Int] = [1: 1, 2: 33, 3: 9, 4: 1]
        return try shard.rows.pairs().filter { pair in
            guard let place = places[pair.key[0]] else { return false }
            var reader = KeyReader(pair.key[place...])
            return reader.fixed().map(HashSlots.slot(of:)) == slot
        }
    }

    /// Proposes a command of a move again, or any step of a finished move. Only a step that clears
    /// rows may have an effect.
    private func repeatLateStep() throws {
        guard !moves.sent.isEmpty else { return }
        var (shard, command) = draws.pick(moves.sent)
        if !moves.finished.isEmpty, draws.chance(50) {
            let move = draws.pick(Array(moves.finished.suffix(3)))
            shard = draws.pick([move.source, move.target])
            let step = draws.pick(SlotStep.allCases)
            command = .stepSlot(
                StepSlot(slot: move.slot, move: move.number, step: step, other: 1, note: 1_000))
        }
        let writeCount = shards[shard].rows.writeCount
        _ = try apply(command, on: shards[shard])
        if case .stepSlot(let step) = command, step.step == .clear { return }
        try require(shards[shard].rows.writeCount == writeCount, "moves") {
            "shard \(shard + 1) obeys the late \(command)"
        }
    }

    @discardableResult
    private func step(
        _ step: SlotStep, of move: SlotMoves.Move, at shard: Int, note: UInt64? = nil
    ) throws -> SlotRow? {
        let other = shards[shard == move.source ? move.target : move.source].number
        let command = StepSlot(
            slot: move.slot, move: move.number, step: step, other: other, note: note)
        return try send(.stepSlot(command), to: shard)
    }

    @discardableResult
    private func send(_ command: DriveCommandBody, to shard: Int) throws -> SlotRow? {
        let answer = try apply(command, on: shards[shard])
        try require(answer.refused == nil, "moves") { "\(command) got \(answer)" }
        moves.sent = moves.sent.suffix(40) + [(shard, command)]
        return answer.slot
    }
}
