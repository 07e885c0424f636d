internal import CEvent

/// Calls back when a file descriptor is readable or writable. It is meant for libraries with their
/// own descriptors; streams and message connections use the loop directly.
///
/// Level-triggered: it fires in each round while the descriptor is ready. The owner closes the
/// descriptor after releasing the watch. The watch retains `fire`, which therefore must not hold
/// the owner strongly.
///
/// `@unchecked Sendable`: created, changed and released on the loop's thread only.
@safe package final class FileDescriptorWatcher: @unchecked Sendable {
    package struct Readiness: OptionSet, Sendable {
        package let rawValue: UInt8
        package init(rawValue: UInt8) { self.rawValue = rawValue }
        package static let readable = Readiness(rawValue: 1)
        package static let writable = Readiness(rawValue: 2)
    }

    private let loop: EventLoop
    private let descriptor: Int32
    private let fire: @Sendable (Readiness) -> Void
    private let event: OpaquePointer
    private var interest: Readiness = []

    /// The watch doesn't fire until `watch(for:)` selects the events.
    package init(
        descriptor: Int32, on loop: EventLoop, fire: @escaping @Sendable (Readiness) -> Void
    ) {
        loop.checkIsolated()
        self.loop = loop
        self.descriptor = descriptor
        self.fire = fire
        let event = unsafe event_new(loop.base, descriptor, 0, Self.callback, nil)
        precondition(unsafe event != nil, "out of memory")
        unsafe self.event = event!
    }

    deinit {
        unsafe event_free(event)
    }

    package func watch(for interest: Readiness) {
        loop.checkIsolated()
        guard interest != self.interest else { return }
        self.interest = interest
        unsafe event_del(event)
        guard !interest.isEmpty else { return }
        var flags = EV_PERSIST
        if interest.contains(.readable) { flags |= EV_READ }
        if interest.contains(.writable) { flags |= EV_WRITE }
        // The event doesn't retain the watch, because it is freed together with it.
        unsafe event_assign(
            event, loop.base, descriptor, Int16(flags), Self.callback,
            Unmanaged.passUnretained(self).toOpaque())
        let code = unsafe event_add(event, nil)
        precondition(code == 0, "descriptor \(descriptor) cannot be watched")
    }

    private static let callback: event_callback_fn = { _, flags, context in
        let watch = unsafe Unmanaged<FileDescriptorWatcher>.fromOpaque(context!)
            .takeUnretainedValue()
        var readiness: Readiness = []
        if Int32(flags) & EV_READ != 0 { readiness.insert(.readable) }
        if Int32(flags) & EV_WRITE != 0 { readiness.insert(.writable) }
        watch.fire(readiness)
    }
}
