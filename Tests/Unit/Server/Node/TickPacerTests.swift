import Assembly
import Synchronization
import Testing
import World

@Suite struct TickPacerTests {
    private final class ManualClock: Clock {
        private let time = Mutex(Instant(nanoseconds: 0))

        func advance(by duration: Duration) { time.withLock { $0 = $0 + duration } }
        func now() -> Instant { time.withLock { $0 } }
        func wallTime() -> WallTime { WallTime(nanosecondsSince1970: 0) }
    }

    private let clock = ManualClock()

    private func pausedTask(of pacer: TickPacer) async -> Task<Void, Never> {
        let task = Task { await pacer.pause() }
        while pacer.waitingCount == 0 { await Task.yield() }
        return task
    }

    @Test func `a long pause ends as soon as the host is awake`() async {
        let pacer = TickPacer(by: clock)
        let task = await pausedTask(of: pacer)
        pacer.ticked(isIdle: false)
        clock.advance(by: TickPacer.pauseWhenAwake)
        pacer.ticked(isIdle: true)
        #expect(pacer.waitingCount == 1)
        pacer.ticked(isIdle: false)
        await task.value
    }

    @Test func `tasks still run on an idle host`() async {
        let pacer = TickPacer(by: clock)
        let task = await pausedTask(of: pacer)
        clock.advance(by: TickPacer.pauseWhenIdle)
        pacer.ticked(isIdle: true)
        await task.value
    }

    @Test func `each task has its own pauses`() async {
        let pacer = TickPacer(by: clock)
        let task = Task { await pacer.pause(.seconds(2), whenIdle: .seconds(30)) }
        while pacer.waitingCount == 0 { await Task.yield() }
        clock.advance(by: .seconds(1))
        pacer.ticked(isIdle: false)
        clock.advance(by: .seconds(28))
        pacer.ticked(isIdle: true)
        #expect(pacer.waitingCount == 1)
        pacer.ticked(isIdle: false)
        await task.value
    }

    @Test func `a cancelled task needs no tick`() async {
        let pacer = TickPacer(by: clock)
        let task = await pausedTask(of: pacer)
        task.cancel()
        await task.value
        await Task {
            unsafe withUnsafeCurrentTask { unsafe $0?.cancel() }
            await pacer.pause()
        }.value
    }
}
