internal import Drive
internal import RandomDraws
internal import Schema

// Commands and queries that only a faulty node sends. They must not harm a shard.
extension DriveSimulation {
    func sendMistake() throws {
        let shard = draws.pick(shards)
        let writeCount = shard.rows.writeCount
        let command = draws.pick(mistakenCommands(for: shard))
        _ = try apply(command, on: shard)
        try require(shard.rows.writeCount == writeCount, "mistakes") {
            "shard \(shard.number) obeys \(command)"
        }
        let question = draws.pick(mistakenQuestions)
        let answer = try shard.ask(question)
        switch answer {
        case .refused: break
        case .export(let batch) where batch.rows.isEmpty: break
        default: throw Flaw(checker: "mistakes", "\(question) got \(answer)")
        }
    }

    private func mistakenCommands(for shard: SimulatedShard) -> [DriveCommandBody] {
        let start = SlotPosition(hasAllKeys: false, note: 0)
        let stray = SlotPair(key: DriveKeys(drive: HashSlots.firstDrive(of: 7)).drive, value: [])
        let part = CommitPart(
            folder: 1, sequence: 0, head: FeedPosition(sequence: 0), changeCount: 1, first: 0)
        let owner = Actor(user: Self.owner(of: busyDrive))
        var commands: [DriveCommandBody] = [
            .createDrive(CreateDrive(drive: busyDrive ^ 1, owner: 0, byteCountMax: 1)),
            .openSlots(OpenSlots(first: HashSlots.count - 1, slotCount: 2)),
            .stepSlot(StepSlot(slot: HashSlots.count, move: 1, step: .takeIn, other: 1)),
            .stepSlot(StepSlot(slot: 7, move: 1, step: .serve, other: 1)),
            .importRows(
                ImportRows(
                    slot: moves.current?.slot ?? 5, move: moves.current?.number ?? 1, from: start,
                    to: start, rows: [stray])),
            .transaction(DriveTransaction(drive: busyDrive, actor: owner, commit: part)),
        ]
        // Only a new shard takes slots without a move.
        if shard === shards[0] { commands.append(.openSlots(OpenSlots(first: 5, slotCount: 3))) }
        return commands
    }

    private var mistakenQuestions: [ShardQueryQuestion] {
        let beyond = SlotPosition(hasAllKeys: true, note: 1 << 40)
        let (slot, move) = (moves.current?.slot ?? 5, moves.current?.number ?? 1)
        return [
            .references(ReferencesQuery(chunks: [1])),
            .export(ExportQuery(slot: slot, move: move, from: beyond, byteCountMax: 1_000)),
            .export(
                ExportQuery(
                    slot: slot, move: move + 1, from: SlotPosition(hasAllKeys: false, note: 0),
                    byteCountMax: 1_000)),
        ]
    }
}
