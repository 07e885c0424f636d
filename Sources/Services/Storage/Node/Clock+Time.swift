internal import World

extension Clock {
    /// The wall-clock time, in nanoseconds since 1970.
    var time: UInt64 { wallTime().stored }
}
