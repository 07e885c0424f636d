import Platform
import World

/// Measures calls between actors. On one loop they should cost as much as a function call. Across
/// loops each call costs a thread wake-up, unless many are in flight.
let loopBenchmark = Benchmark(name: "loop") {
    let first = try EventLoop(name: "first")
    let second = try EventLoop(name: "second")
    defer {
        first.stop()
        second.stop()
    }
    let near = PinnedCounter(loop: first)
    let neighbour = PinnedCounter(loop: first)
    let far = PinnedCounter(loop: second)
    return [
        BenchmarkResult(
            name: "callbacks entering an actor",
            value: await median { await near.rateOfEntries(into: neighbour, count: 5_000_000) },
            unit: "a second"),
        BenchmarkResult(
            name: "awaited calls within a loop",
            value: await median { await near.rateOfCalls(to: neighbour, count: 1_000_000) },
            unit: "a second"),
        BenchmarkResult(
            name: "awaited calls across loops, one at a time",
            value: await median { await near.rateOfCalls(to: far, count: 20_000) },
            unit: "a second"),
        BenchmarkResult(
            name: "work handed across loops, in a burst",
            value: await median { await near.rateOfBurst(to: far, count: 500_000) },
            unit: "a second"),
    ]
}

private actor PinnedCounter {
    let loop: EventLoop
    private var count = 0
    nonisolated var unownedExecutor: UnownedSerialExecutor {
        unsafe loop.asUnownedSerialExecutor()
    }

    init(loop: EventLoop) {
        self.loop = loop
    }

    func add() {
        count += 1
    }

    nonisolated func enter() {
        assumeIsolated { $0.count += 1 }
    }

    func rateOfEntries(into other: PinnedCounter, count: Int) async -> Double {
        await rate(count) { for _ in 0..<count { other.enter() } }
    }

    func rateOfCalls(to other: PinnedCounter, count: Int) async -> Double {
        await rate(count) { for _ in 0..<count { await other.add() } }
    }

    func rateOfBurst(to other: PinnedCounter, count: Int) async -> Double {
        await rate(count) {
            for _ in 0..<count { other.loop.run { other.enter() } }
            await other.add()
        }
    }
}
