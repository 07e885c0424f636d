internal import CEvent

/// A libevent event for one descriptor, or for none (-1). It calls back while the descriptor is
/// ready, and once for each `activate`.
///
/// The owner keeps `context` alive until the event is released, and releases the event on the
/// loop's thread. Callbacks run on that thread too, so none can follow the release.
@safe struct LoopEvent: ~Copyable {
    typealias Callback = @convention(c) (Int32, Int16, UnsafeMutableRawPointer?) -> Void

    enum Interest {
        /// Waits for readability. The event stays registered until it is removed.
        case reading
        /// Waits for writability. The event fires only once.
        case writing

        fileprivate var flags: Int16 {
            switch self {
            case .reading: Int16(EV_READ | EV_PERSIST)
            case .writing: Int16(EV_WRITE)
            }
        }
    }

    private let loop: EventLoop
    private let event: OpaquePointer

    init(
        _ interest: Interest, in descriptor: Int32, on loop: EventLoop,
        context: UnsafeMutableRawPointer, _ callback: Callback
    ) {
        self.loop = loop
        guard let event = unsafe event_new(loop.base, descriptor, interest.flags, callback, context)
        else { preconditionFailure("libevent is out of memory") }
        unsafe self.event = event
    }

    deinit { unsafe event_free(event) }

    func add() {
        let result = unsafe event_add(event, nil)
        precondition(result == 0, "epoll rejected an open descriptor")
    }

    func remove() {
        unsafe event_del(event)
    }

    /// Schedules the callback for this round of the loop or the next. It never runs synchronously.
    func activate() {
        unsafe event_active(event, Int32(EV_WRITE), 1)
    }
}
