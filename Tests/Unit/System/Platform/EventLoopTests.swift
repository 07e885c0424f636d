import Platform
import Synchronization
import Testing
import World

@Suite struct EventLoopTests {
    actor Counter {
        let loop: EventLoop
        var count = 0
        nonisolated var unownedExecutor: UnownedSerialExecutor {
            unsafe loop.asUnownedSerialExecutor()
        }
        init(loop: EventLoop) { self.loop = loop }

        func add() { count += 1 }
        nonisolated func addFromCallback() { assumeIsolated { $0.count += 1 } }
    }

    @Test func `an actor pinned to a loop runs there and nowhere else`() async throws {
        let loop = try EventLoop(name: "test")
        defer { loop.stop() }
        let counter = Counter(loop: loop)
        await withTaskGroup(of: Void.self) { group in
            for _ in 0..<8 {
                group.addTask { for _ in 0..<1000 { await counter.add() } }
            }
        }
        #expect(await counter.count == 8000)
        loop.run { counter.addFromCallback() }
        #expect(await counter.count == 8001)
    }

    @Test func `work from many threads runs in submission order`() throws {
        let loop = try EventLoop(name: "test")
        let seen = Mutex<[Int]>([])
        for number in 0..<10_000 { loop.run { seen.withLock { $0.append(number) } } }
        loop.stop()
        #expect(seen.withLock { $0 } == Array(0..<10_000))
    }

    @Test func `stopping runs the submitted work, and any work that it submits`() throws {
        let loop = try EventLoop(name: "test")
        let count = Atomic(0)
        loop.run {
            loop.run {
                loop.run { count.add(1, ordering: .relaxed) }
            }
        }
        loop.stop()
        #expect(count.load(ordering: .relaxed) == 1)
    }

    @Test func `timers fire in the order of their times and no earlier`() async throws {
        let loop = try EventLoop(name: "test")
        defer { loop.stop() }
        let start = SystemClock.shared.now()
        let fired: [(Int, Duration)] = await withCheckedContinuation { done in
            loop.run {
                let fired = Mutex<[(Int, Duration)]>([])
                let timers = Mutex<[any LaneTimer]>([])
                for milliseconds in [30, 10, 20] {
                    let timer = loop.makeTimer {
                        let all = fired.withLock {
                            $0.append((milliseconds, SystemClock.shared.now() - start))
                            return $0
                        }
                        guard all.count == 3 else { return }
                        timers.withLock { $0.removeAll() }
                        done.resume(returning: all)
                    }
                    timer.arm(after: .milliseconds(milliseconds))
                    timers.withLock { $0.append(timer) }
                }
            }
        }
        #expect(fired.map(\.0) == [10, 20, 30])
        for (milliseconds, after) in fired { #expect(after >= .milliseconds(milliseconds)) }
    }

    @Test func `work that a timer submits runs without another wake-up`() async throws {
        let loop = try EventLoop(name: "test")
        defer { loop.stop() }
        await withCheckedContinuation { done in
            loop.run {
                let holder = Mutex<(any LaneTimer)?>(nil)
                let timer = loop.makeTimer {
                    holder.withLock { $0 = nil }
                    loop.run { loop.run { done.resume() } }
                }
                timer.arm(after: .milliseconds(1))
                holder.withLock { $0 = timer }
            }
        }
    }

    @Test func `tasks that prefer a loop never leave it`() async throws {
        let loop = try EventLoop(name: "test", isPreferred: true)
        defer { loop.stop() }
        let task = Task(executorPreference: loop) {
            var isOnLoop = [loop.isCurrent]
            await withCheckedContinuation { resumed in loop.run { resumed.resume() } }
            isOnLoop.append(loop.isCurrent)
            return isOnLoop
        }
        #expect(await task.value == [true, true])
    }

    @Test func `a disarmed timer does not fire, and one armed again fires once`() async throws {
        let loop = try EventLoop(name: "test")
        defer { loop.stop() }
        let count = Atomic(0)
        await withCheckedContinuation { done in
            loop.run {
                let never = loop.makeTimer { count.add(100, ordering: .relaxed) }
                never.arm(after: .milliseconds(1))
                never.disarm()
                let holder = Mutex<(any LaneTimer)?>(nil)
                let twice = loop.makeTimer {
                    count.add(1, ordering: .relaxed)
                    _ = never
                    holder.withLock { $0 = nil }
                    done.resume()
                }
                twice.arm(after: .milliseconds(2))
                twice.arm(after: .milliseconds(5))
                holder.withLock { $0 = twice }
            }
        }
        #expect(count.load(ordering: .relaxed) == 1)
    }

    @Test func `many timers keep their order while others are moved, disarmed and released`()
        async throws
    {
        let loop = try EventLoop(name: "test")
        defer { loop.stop() }
        let timers = Mutex<[Int: any LaneTimer]>([:])
        let fired = Mutex<[Int]>([])
        let expected = (0..<300).filter { $0 % 3 == 0 }
        await withCheckedContinuation { done in
            loop.run {
                for number in (0..<300).map({ $0 * 7 % 300 }) {
                    let timer = loop.makeTimer {
                        fired.withLock { $0.append(number) }
                        if number == expected.last { done.resume() }
                    }
                    timer.arm(after: number % 2 == 0 ? .zero : .seconds(3_600 + number))
                    timers.withLock { $0[number] = timer }
                }
                timers.withLock { timers in
                    for number in 0..<300 {
                        switch number % 3 {
                        case 0: timers[number]?.arm(after: .microseconds(number))
                        case 1: timers[number]?.disarm()
                        default: timers[number] = nil
                        }
                    }
                }
            }
        }
        #expect(fired.withLock { $0 } == expected)
    }

    @Test func `a timer fires although the loop went to sleep for another time`() async throws {
        let loop = try EventLoop(name: "test")
        defer { loop.stop() }
        await Task(executorPreference: loop) {
            let other = loop.makeTimer {}
            other.arm(after: .seconds(3_600))
            await loop.sleep(.milliseconds(1))
            other.arm(after: .milliseconds(2))
            await loop.sleep(.milliseconds(1))
            other.disarm()
            await loop.sleep(.milliseconds(5))
        }.value
    }

    @Test func `entering an actor off its loop traps`() async {
        await #expect(processExitsWith: .failure) {
            let loop = try EventLoop(name: "test")
            Counter(loop: loop).addFromCallback()
        }
    }
}
