internal import Descriptors
internal import CLinuxFiles
internal import Glibc
internal import Reconcile
internal import Sync
internal import Synchronization

/// Collects inotify events on a thread of its own, so that the kernel's short queue doesn't overflow
/// while the engine is busy.
///
/// 1. A watch belongs to an inode, so it follows its folder. The kernel drops it with the folder.
/// 2. A folder that is moved out of the synced folder keeps its watches until the next sweep.
/// 3. If the synced folder itself disappears or is replaced, that counts as an overflow.
final class FolderWatcher: Sendable {
    private struct Change: Hashable {
        let folder: FileIdentity
        let name: [UInt8]
    }

    private struct State {
        /// The inotify descriptor, from the first watch until the thread ends.
        var inotify: Int32?
        var isStopped = false
        var folders: [Int32: FileIdentity] = [:]
        var top: Int32?
        var events = FolderEvents()
        var queued: Set<Change> = []
        var handler: (@Sendable () -> Void)?
        /// Whether the last event was the arrival of a folder in a watched folder.
        var hasFolderArrived = false
        var moveCount = 0
        var sweepTime: ContinuousClock.Instant?

        var hasEvents: Bool { events.hasOverflowed || !events.changes.isEmpty }

        mutating func overflow() {
            (events.changes, events.hasOverflowed, queued) = ([], true, [])
        }
    }

    private let root: FolderRoot
    private let options: LinuxFolder.Options
    private let state = Mutex(State())

    private static let mask = UInt32(
        IN_CREATE | IN_DELETE | IN_MODIFY | IN_ATTRIB | IN_CLOSE_WRITE | IN_MOVED_FROM | IN_MOVED_TO
            | IN_MOVE_SELF | IN_ONLYDIR | IN_EXCL_UNLINK)

    init(_ root: FolderRoot, options: LinuxFolder.Options) {
        self.root = root
        self.options = options
    }

    var watchCount: Int { state.withLock { $0.folders.count } }

    func onEvents(_ handler: @escaping @Sendable () -> Void) {
        let hasEvents = state.withLock { state in
            state.handler = handler
            return state.hasEvents
        }
        if hasEvents { handler() }
    }

    /// Includes every change that was made before the call.
    func takeEvents() -> FolderEvents {
        state.withLock { state in
            readEvents(into: &state)
            defer { (state.events, state.queued) = (FolderEvents(), []) }
            return state.events
        }
    }

    func watch(_ path: FolderPath) throws(FolderError) {
        let folder = try root.openFolder(path).folder
        let identity = try folder.status(of: [0]).identity
        // The lock keeps the thread from reading the watch's events before its folder is known.
        try state.withLock { state throws(FolderError) in
            if state.inotify == nil { state.inotify = try start() }
            let inotify = state.inotify ?? -1
            let number = folder.use { folder in
                let name =
                    LinuxFolder.hasProc
                    ? terminated(Descriptor.path(of: folder).utf8)
                    : terminated(Array((root.path + "/").utf8) + path.bytes)
                return unsafe inotify_add_watch(inotify, name, Self.mask)
            }
            guard number >= 0 else {
                guard errno == ENOSPC else { throw FolderError(code: errno) }
                throw FolderError(.tooManyWatches, "fs.inotify.max_user_watches is too low")
            }
            state.folders[number] = identity
            if path == .top { state.top = number }
        }
    }

    /// Makes the thread end at its next check.
    func stop() { state.withLock { ($0.isStopped, $0.handler) = (true, nil) } }

    // MARK: The thread

    private func start() throws(FolderError) -> Int32 {
        let inotify = inotify_init1(Int32(IN_NONBLOCK | IN_CLOEXEC))
        guard inotify >= 0 else {
            throw FolderError(.tooManyWatches, "fs.inotify.max_user_instances is too low")
        }
        // The thread releases this reference.
        let context = unsafe Unmanaged.passRetained(self)
        var thread = pthread_t()
        let code = unsafe pthread_create(
            &thread, nil,
            {
                unsafe Unmanaged<FolderWatcher>.fromOpaque($0!).takeRetainedValue().run();
                return nil
            },
            context.toOpaque())
        guard code == 0 else {
            unsafe context.release()
            close(inotify)
            throw FolderError(code: code)
        }
        pthread_detach(thread)
        return inotify
    }

    private func run() {
        guard let inotify = state.withLock({ $0.inotify }) else { return }
        defer { close(inotify) }
        var seen = rootIdentity
        var checkTime = ContinuousClock.now + options.checkInterval
        while !state.withLock({ $0.isStopped }) {
            var request = pollfd(fd: inotify, events: Int16(POLLIN), revents: 0)
            _ = unsafe poll(&request, 1, Int32(options.checkInterval / .milliseconds(1)))
            update { readEvents(into: &$0) }
            guard ContinuousClock.now >= checkTime else { continue }
            checkTime = .now + options.checkInterval
            // Mounting over the folder, or moving a folder above it, causes no event (3).
            let identity = rootIdentity
            if identity != seen { update { $0.overflow() } }
            seen = identity
            if let time = state.withLock({ $0.sweepTime }), time <= .now { sweep(inotify) }
        }
    }

    private var rootIdentity: FolderRoot.Identity? {
        (try? root.current()).map { FolderRoot.Identity($0.status) }
    }

    /// Calls the handler if `body` queues the first event since `takeEvents`.
    private func update(_ body: (inout State) -> Void) {
        let handler = state.withLock { state in
            let hadEvents = state.hasEvents
            body(&state)
            return state.hasEvents && !hadEvents ? state.handler : nil
        }
        handler?()
    }

    private func readEvents(into state: inout State) {
        guard let inotify = state.inotify else { return }
        var waiting: Int32 = 0
        guard unsafe ioctl(inotify, UInt(FIONREAD), &waiting) == 0, waiting > 0 else { return }
        var buffer = [UInt8](repeating: 0, count: Int(waiting))
        let count = unsafe read(inotify, &buffer, Int(waiting))
        var offset = 0
        while offset < count {
            let event = unsafe buffer.withUnsafeBytes {
                unsafe $0.loadUnaligned(fromByteOffset: offset, as: inotify_event.self)
            }
            let start = offset + MemoryLayout<inotify_event>.size
            offset = start + Int(event.len)
            add(event, name: Array(buffer[start..<offset].prefix { $0 != 0 }), to: &state)
        }
    }

    private func add(_ event: inotify_event, name: [UInt8], to state: inout State) {
        func has(_ flags: Int32) -> Bool { event.mask & UInt32(flags) != 0 }
        if has(IN_MOVE_SELF | IN_Q_OVERFLOW) {
            state.moveCount += 1
            if !state.hasFolderArrived || has(IN_Q_OVERFLOW), state.sweepTime == nil {
                state.sweepTime = .now + options.watchGracePeriod
            }
        }
        state.hasFolderArrived = has(IN_MOVED_TO) && has(IN_ISDIR)
        if has(IN_Q_OVERFLOW) || event.wd == state.top && has(IN_MOVE_SELF | IN_IGNORED) {
            state.overflow()
        }
        if has(IN_IGNORED) { state.folders[event.wd] = nil }
        guard !name.isEmpty, let folder = state.folders[event.wd],
            state.queued.insert(Change(folder: folder, name: name)).inserted
        else { return }
        state.events.changes.append((folder, name))
        if state.queued.count > options.eventCountMax { state.overflow() }
    }

    /// Removes the watches of the folders that are no longer in the synced folder (2).
    private func sweep(_ inotify: Int32) {
        let (watched, moveCount) = state.withLock { ($0.folders, $0.moveCount) }
        let found = findFolders()
        update { state in
            readEvents(into: &state)
            // The search may have missed a folder that moved meanwhile.
            guard let found, state.moveCount == moveCount else {
                state.sweepTime = .now + options.watchGracePeriod
                return
            }
            state.sweepTime = nil
            for (number, folder) in watched where !found.contains(folder) {
                inotify_rm_watch(inotify, number)
            }
        }
    }

    private func findFolders() -> Set<FileIdentity>? {
        var found: Set<FileIdentity> = []
        var paths = [FolderPath.top]
        while let path = paths.popLast() {
            update { readEvents(into: &$0) }
            do {
                let listing = try root.list(path)
                found.insert(listing.identity)
                for case (let name, .success(let status)) in listing.entries
                where status.kind == .folder {
                    found.insert(status.identity)
                    paths.append(path.appending(name))
                }
            } catch {
                guard error.kind == .notFound || error.kind == .denied else { return nil }
            }
        }
        return found
    }
}
