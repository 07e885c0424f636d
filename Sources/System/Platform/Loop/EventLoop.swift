internal import CEvent
internal import CLinux
internal import Glibc
internal import Synchronization
package import World

/// One thread that runs jobs, timers and descriptor events in turn: the production `Lane`.
///
/// Actors name the loop as their executor. Calls between actors of one loop are plain function
/// calls. Calls from other threads go through the inbox. C callbacks run on the loop's thread and
/// enter an actor with `assumeIsolated`, which calls `isIsolatingCurrentContext` below.
///
/// 1. Only `inbox` and `wakeDescriptor` are used by other threads.
/// 2. Jobs run in the order in which they were submitted.
/// 3. A sleeping loop is woken once, by the first job in an empty inbox. Further jobs cost no
///    system call, and jobs from the loop's own thread never do.
/// 4. Jobs alternate with descriptors and timers, so neither starves the other. Rounds of jobs
///    repeat for up to 200 µs, because a task takes many short jobs, and a poll is a system call.
/// 5. At the end of each round, each stream sends everything it was given in that round: one system
///    call and one TLS record per stream. Streams with unread data in their buffers continue to
///    read then, one buffer per round.
///
/// The loop is also a `TaskExecutor`. Tasks without that preference resume on the global pool after
/// a continuation, and return to the loop with two thread switches.
///
/// `@unchecked Sendable` because other threads use only `inbox` and `wakeDescriptor`.
@safe package final class EventLoop: Lane, @unchecked Sendable {
    package let name: String
    package let mayBlock: Bool
    package let clock: any Clock

    private enum Job {
        case task(UnownedJob)
        case work(@Sendable () -> Void)
    }

    private struct Inbox {
        var jobs: [Job] = []
        /// True while the loop sleeps and no thread has woken it yet.
        var wantsWake = false
        var isStopping = false
    }

    /// Whether all tasks on this loop prefer it as their executor. They then move between its
    /// actors without being enqueued. A task without that preference would be enqueued each time.
    private let isPreferred: Bool
    /// Whether the thread has a low priority, and yields to other threads when processors are busy.
    private let isBackground: Bool
    private let inbox = Mutex(Inbox())
    private let wakeDescriptor: Int32
    /// The libevent base, for use inside this module. Every event and timer retains the loop, so
    /// the base is freed after them.
    let base: OpaquePointer
    /// The buffers that this loop's connections share.
    let buffers = SharedSocketBuffers()
    let timers: TimerQueue
    private var thread: pthread_t?
    private var wakeEvent: OpaquePointer?
    private var alarmEvent: OpaquePointer?
    /// Connections and listeners, which only the loop keeps alive.
    private var retainedObjects: [ObjectIdentifier: any EventLoopRetained] = [:]
    /// The jobs of the loop's current iteration. The array is reused to avoid allocations.
    private var jobs: [Job] = []
    /// Streams that wait to send or read, and streams that are being served now.
    private var waiting: [SocketStream] = []
    private var served: [SocketStream] = []

    /// Starts the thread. Fails only if the system is out of threads or descriptors.
    package init(
        name: String, mayBlock: Bool = false, isPreferred: Bool = false, isBackground: Bool = false,
        clock: any Clock = SystemClock.shared
    ) throws(NetworkError) {
        self.name = name
        self.mayBlock = mayBlock
        self.isPreferred = isPreferred
        self.isBackground = isBackground
        self.clock = clock
        _ = brokenPipesAreIgnored
        timers = try TimerQueue()
        wakeDescriptor = eventfd(0, Int32(EFD_NONBLOCK | EFD_CLOEXEC))
        guard wakeDescriptor >= 0 else { throw NetworkError.system(errno) }
        let config = unsafe event_config_new()
        defer { unsafe event_config_free(config) }
        unsafe event_config_set_flag(config, Int32(EVENT_BASE_FLAG_NOLOCK.rawValue))
        guard let base = unsafe event_base_new_with_config(config) else {
            let code = errno
            Glibc.close(wakeDescriptor)
            throw NetworkError.system(code)
        }
        unsafe self.base = base
        try startThread()
    }

    // MARK: Executor

    package func enqueue(_ job: consuming ExecutorJob) {
        put(.task(UnownedJob(job)))
    }

    package func run(_ work: @escaping @Sendable () -> Void) {
        put(.work(work))
    }

    package func checkIsolated() {
        precondition(isCurrent, "not on the loop \(name)")
    }

    package func isIsolatingCurrentContext() -> Bool? {
        isCurrent
    }

    /// Whether the caller runs on this loop's thread.
    package var isCurrent: Bool {
        EventLoop.current === self
    }

    /// The number of online CPU cores, and so of loops that can run in parallel.
    package static var coreCount: Int {
        max(1, Int(sysconf(Int32(_SC_NPROCESSORS_ONLN))))
    }

    /// The loop that runs on the current thread, if any.
    package static var current: EventLoop? {
        guard let pointer = unsafe pthread_getspecific(currentKey) else { return nil }
        return unsafe Unmanaged<EventLoop>.fromOpaque(pointer).takeUnretainedValue()
    }

    private func put(_ job: Job) {
        let wakes = inbox.withLock { inbox in
            inbox.jobs.append(job)
            defer { inbox.wantsWake = false }
            return inbox.wantsWake
        }
        // Invariant 3: the loop's own thread needs no wake-up: it checks the inbox before it
        // sleeps.
        if wakes && !isCurrent { eventfd_write(wakeDescriptor, 1) }
    }

    // MARK: Lifecycle

    /// Runs all submitted jobs, then stops the thread. Later jobs never run. Open connections on
    /// the loop are dropped without a callback, so close them first. Must not be called on the loop
    /// itself.
    package func stop() {
        precondition(!isCurrent, "a loop can't be stopped from its own thread")
        let mustWait = inbox.withLock { inbox in
            defer { inbox.isStopping = true }
            return !inbox.isStopping
        }
        guard mustWait, let thread = thread else { return }
        eventfd_write(wakeDescriptor, 1)
        pthread_join(thread, nil)
    }

    deinit {
        if let wakeEvent = unsafe wakeEvent { unsafe event_free(wakeEvent) }
        if let alarmEvent = unsafe alarmEvent { unsafe event_free(alarmEvent) }
        unsafe event_base_free(base)
        Glibc.close(wakeDescriptor)
    }

    private func startThread() throws(NetworkError) {
        // The wake-up event is edge-triggered, so its eventfd is never read. Its counter would only
        // overflow after 2^64 wake-ups.
        unsafe wakeEvent = event_new(
            base, wakeDescriptor, Int16(EV_READ | EV_PERSIST | EV_ET), { _, _, _ in }, nil)
        unsafe event_add(wakeEvent, nil)
        unsafe alarmEvent = event_new(
            base, timers.descriptor, Int16(EV_READ | EV_PERSIST | EV_ET), { _, _, _ in }, nil)
        unsafe event_add(alarmEvent, nil)
        var thread = pthread_t()
        // The thread retains the loop until it ends, so a running loop is never freed.
        let context = unsafe Unmanaged.passRetained(self)
        let code = unsafe pthread_create(
            &thread, nil,
            { context in
                let loop = unsafe Unmanaged<EventLoop>.fromOpaque(context!).takeRetainedValue()
                loop.runUntilStopped()
                return nil
            }, context.toOpaque())
        guard code == 0 else {
            unsafe context.release()
            throw NetworkError.system(code)
        }
        self.thread = thread
    }

    private func runUntilStopped() {
        unsafe pthread_setspecific(Self.currentKey, Unmanaged.passUnretained(self).toOpaque())
        unsafe name_this_thread(name)
        // On Linux, 0 means the calling thread, not its process.
        if isBackground { setpriority(__priority_which_t(PRIO_PROCESS.rawValue), 0, 10) }
        var isStopping = false
        var polled = SystemClock.shared.now()
        while !isStopping {
            isStopping = runJobs()
            serve()
            // Release the finished jobs only now, when no job is waiting: freeing their captures
            // may take long.
            jobs.removeAll(keepingCapacity: true)
            // Invariant 3: from here on, the thread that adds a job has to wake the loop.
            let mustWait = inbox.withLock { inbox in
                inbox.wantsWake = inbox.jobs.isEmpty && waiting.isEmpty && !inbox.isStopping
                return inbox.wantsWake
            }
            // Invariant 4.
            if !mustWait, !isStopping, SystemClock.shared.now() < polled + .microseconds(200) {
                continue
            }
            if mustWait { timers.prepareForSleep() }
            unsafe event_base_loop(base, EVLOOP_ONCE | (mustWait ? 0 : EVLOOP_NONBLOCK))
            if mustWait { inbox.withLock { $0.wantsWake = false } }
            timers.fireDue()
            polled = SystemClock.shared.now()
        }
        while !runJobs() || !jobs.isEmpty { jobs.removeAll() }
        for resident in retainedObjects.values { resident.loopWillStop() }
        retainedObjects = [:]
        waiting = []
        timers.removeAll()
    }

    /// Runs the jobs that are in the inbox now, but not the jobs that they add. Returns whether the
    /// loop should stop.
    private func runJobs() -> Bool {
        let isStopping = inbox.withLock { inbox in
            swap(&inbox.jobs, &jobs)
            return inbox.isStopping
        }
        let executor = unsafe asUnownedSerialExecutor()
        let taskExecutor = unsafe asUnownedTaskExecutor()
        for job in jobs {
            switch job {
            case .task(let job) where isPreferred:
                unsafe job.runSynchronously(isolatedTo: executor, taskExecutor: taskExecutor)
            case .task(let job): unsafe job.runSynchronously(on: executor)
            case .work(let work): work()
            }
        }
        return isStopping
    }

    /// Schedules the stream's pending reads and writes for the end of this loop iteration
    /// (invariant 5).
    func serveSoon(_ stream: SocketStream) {
        guard !stream.isWaiting else { return }
        stream.isWaiting = true
        waiting.append(stream)
    }

    private func serve() {
        guard !waiting.isEmpty else { return }
        swap(&waiting, &served)
        for stream in served {
            stream.isWaiting = false
            stream.serve()
        }
        served.removeAll(keepingCapacity: true)
    }

    private static let currentKey: pthread_key_t = {
        var key = pthread_key_t()
        let code = unsafe pthread_key_create(&key, nil)
        precondition(code == 0, "cannot create a thread-local key")
        return key
    }()

    // MARK: Retained objects

    /// Retains `resident` until `dismiss` is called for it, or the loop stops.
    func adopt(_ resident: any EventLoopRetained) {
        retainedObjects[ObjectIdentifier(resident)] = resident
    }

    func dismiss(_ resident: any EventLoopRetained) {
        retainedObjects[ObjectIdentifier(resident)] = nil
    }

    // MARK: Timers

    package func makeTimer(_ fire: @escaping @Sendable () -> Void) -> any LaneTimer {
        LoopTimer(loop: self, fire: fire)
    }
}

/// An object that a loop keeps alive for its events.
protocol EventLoopRetained: AnyObject {
    /// Called when the loop stops; no event follows. The object must release its events and timers.
    func loopWillStop()
}
