internal import Drive
internal import RandomDraws
internal import Schema

/// One replica of a shard: the drives' state machine with its rows and its cache.
///
/// It checks what the state machine promises for any command:
///
/// 1. A refused command changes nothing.
/// 2. A failure of the store ends the command or query with an error. It is never taken for a
///    missing row, and leaves nothing in the cache.
/// 3. No answer depends on the cache.
final class SimulatedShard {
    let number: UInt64
    private(set) var rows = FailingRows()
    private(set) var failureCount = 0
    private let machine: Drive
    private let budget: AncestorCacheBudget
    private var cache: AncestorCache
    private var draws: SeededRandom
    /// The percentage of commands and queries during which the store fails once.
    private let failureChance: Int

    init(_ number: UInt64, _ machine: Drive, _ budget: AncestorCacheBudget, seed: UInt64) {
        self.number = number
        self.machine = machine
        self.budget = budget
        cache = AncestorCache(budget)
        draws = SeededRandom(seed: seed)
        failureChance = draws.pick([5, 30])
    }

    func restart() { cache = AncestorCache(budget) }

    func apply(_ command: [UInt8], time: UInt64) throws -> DriveAnswer {
        if draws.chance(20) { try rows.flush() }
        let uncached = try draws.chance(15) ? applyToCopy(command, time: time).answer : nil
        let writeCount = rows.writeCount
        let bytes = try withFailure {
            try machine.apply(command[...], time: time, to: &rows, cache)
        }
        let answer = try DriveAnswer(decoding: bytes)
        try require(answer.refused == nil || rows.writeCount == writeCount, "refusals") {
            "rows have changed, and the answer is \(answer)"
        }
        try require(uncached ?? answer == answer, "cache") {
            "a replica without a cache answers \(String(describing: uncached)), and not \(answer)"
        }
        return answer
    }

    /// Applies a command to a copy of the rows, without the cache.
    func applyToCopy(
        _ command: [UInt8], time: UInt64
    ) throws -> (answer: DriveAnswer, rows: FailingRows) {
        var copy = rows
        let bytes = try machine.apply(command[...], time: time, to: &copy)
        return (try DriveAnswer(decoding: bytes), copy)
    }

    func ask(_ question: ShardQueryQuestion) throws -> ShardQueryAnswerAnswer {
        let query = try ShardQuery(question: question).encoded()
        let bytes = try withFailure { try machine.answer(query, from: rows, cache) }
        return try ShardQueryAnswer(decoding: bytes).answer
    }

    func role(of actor: Actor, on item: UInt64, in drive: UInt64, time: UInt64) throws
        -> AccessRole?
    {
        try withFailure {
            try machine.role(of: actor, on: item, in: drive, time: time, from: rows, cache)
        }
    }

    /// Sometimes fails the store during `body`. Then it discards the writes, and runs `body` again.
    private func withFailure<Result>(_ body: () throws -> Result) throws -> Result {
        guard draws.chance(failureChance) else { return try body() }
        let before = rows
        rows.fault.hasStruck = false
        rows.fault.countdown = draws.below(draws.pick([3, 12, 40]))
        let result = Swift.Result { try body() }
        rows.fault.countdown = nil
        guard rows.fault.hasStruck else { return try result.get() }
        if case .success = result {
            throw Flaw(checker: "failures", "shard \(number) answers although its store has failed")
        }
        failureCount += 1
        rows = before
        return try body()
    }
}
