internal import World

extension Lane {
    /// The wall-clock time, in nanoseconds since 1970.
    var time: UInt64 { UInt64(clamping: clock.wallTime().nanosecondsSince1970) }
}
