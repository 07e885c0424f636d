internal import World

extension Lane {
    /// The wall-clock time, in nanoseconds since 1970.
    var time: UInt64 { UInt64(clamping: clock.wallTime().nanosecondsSince1970) }

    /// Lets other jobs run for a while. The caller has to be an actor of this lane.
    nonisolated(nonsending) func sleep(_ duration: Duration) async {
        var timer: (any LaneTimer)?
        await withCheckedContinuation { continuation in
            timer = makeTimer { continuation.resume() }
            timer?.arm(after: duration)
        }
        withExtendedLifetime(timer) {}
    }
}
