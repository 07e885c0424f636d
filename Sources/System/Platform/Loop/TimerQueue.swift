internal import CLinux
internal import Glibc
internal import World

/// The armed timers of one event loop, as a binary heap, and the alarm that wakes the loop for them.
///
/// libevent's precise timers would cost a system call in each round of the loop. Here a timer costs
/// one only if it is due before the alarm that is already set.
///
/// 1. While the loop sleeps, the alarm is set to the earliest deadline or to an earlier time. An
///    early alarm wakes the loop once for nothing.
/// 2. The heap doesn't retain its timers. A timer leaves the heap when it is released.
///
/// `@unchecked Sendable`: used on the loop's thread only.
@safe final class TimerQueue: @unchecked Sendable {
    @safe private struct Entry {
        let deadline: UInt64
        /// Timers with the same deadline fire in the order in which they were armed.
        let number: UInt64
        let timer: Unmanaged<LoopTimer>

        func precedes(_ other: Entry) -> Bool {
            deadline != other.deadline ? deadline < other.deadline : number < other.number
        }
    }

    /// Becomes readable when the alarm rings. It is watched edge-triggered, and never read.
    let descriptor: Int32
    private var heap: [Entry] = []
    private var numberNext: UInt64 = 0
    private var alarm: UInt64?

    init() throws(NetworkError) {
        descriptor = make_alarm()
        guard descriptor >= 0 else { throw NetworkError.system(errno) }
    }

    deinit { if descriptor >= 0 { Glibc.close(descriptor) } }

    /// Sets the alarm before the loop sleeps (invariant 1).
    func prepareForSleep() {
        guard let deadline = heap.first?.deadline, deadline < alarm ?? .max else { return }
        let code = set_alarm(descriptor, deadline)
        precondition(code == 0, "the kernel rejected a timer")
        alarm = deadline
    }

    /// Fires the timers that are due. A timer that one of them arms waits for the next call.
    func fireDue() {
        guard alarm != nil || !heap.isEmpty else { return }
        let (now, numberEnd) = (Self.now, numberNext)
        if let time = alarm, time <= now { alarm = nil }
        while let first = heap.first, first.deadline <= now, first.number < numberEnd {
            let timer = unsafe first.timer.takeUnretainedValue()
            withExtendedLifetime(timer) {
                remove(timer)
                timer.fire()
            }
        }
    }

    /// Disarms all timers when the loop stops, so that any thread may release them.
    func removeAll() {
        for entry in heap { unsafe entry.timer.takeUnretainedValue().position = nil }
        heap = []
    }

    fileprivate func add(_ timer: LoopTimer, after delay: Duration) {
        remove(timer)
        let entry = unsafe Entry(
            deadline: Self.now + UInt64(max(delay, .zero).nanoseconds), number: numberNext,
            timer: .passUnretained(timer))
        numberNext += 1
        heap.append(entry)
        settle(entry, from: heap.count - 1)
    }

    fileprivate func remove(_ timer: LoopTimer) {
        guard let position = timer.position.take() else { return }
        let last = heap.removeLast()
        if position < heap.count { settle(last, from: position) }
    }

    /// Moves the free place at `start` up or down the heap until `entry` fits into it.
    private func settle(_ entry: Entry, from start: Int) {
        var position = start
        while position > 0, case let parent = (position - 1) / 2, entry.precedes(heap[parent]) {
            put(heap[parent], at: position)
            position = parent
        }
        while case var child = 2 * position + 1, child < heap.count {
            if child + 1 < heap.count, heap[child + 1].precedes(heap[child]) { child += 1 }
            guard heap[child].precedes(entry) else { break }
            put(heap[child], at: position)
            position = child
        }
        put(entry, at: position)
    }

    private func put(_ entry: Entry, at position: Int) {
        heap[position] = entry
        unsafe entry.timer.takeUnretainedValue().position = position
    }

    private static var now: UInt64 { UInt64(SystemClock.nanoseconds(of: CLOCK_MONOTONIC)) }
}

/// `@unchecked Sendable`: used on the loop's thread only, which every method checks.
final class LoopTimer: LaneTimer, @unchecked Sendable {
    private let loop: EventLoop
    fileprivate let fire: @Sendable () -> Void
    /// The timer's index in the heap, while it is armed.
    fileprivate var position: Int?

    init(loop: EventLoop, fire: @escaping @Sendable () -> Void) {
        self.loop = loop
        self.fire = fire
    }

    deinit { loop.timers.remove(self) }

    func arm(after delay: Duration) {
        loop.checkIsolated()
        loop.timers.add(self, after: delay)
    }

    func disarm() {
        loop.checkIsolated()
        loop.timers.remove(self)
    }
}
