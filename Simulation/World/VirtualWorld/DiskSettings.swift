package import World

/// The timing and the fault rates of a virtual disk. Each run draws its own mix.
package struct DiskSettings: Equatable, Sendable {
    package var byteCountMax = 1 << 30
    /// The duration of a call that only touches the page cache.
    package var callDuration: ClosedRange<Duration> = .microseconds(1)...(.microseconds(3))
    package var syncDuration: ClosedRange<Duration> = .microseconds(60)...(.microseconds(300))
    /// How early a sync reports success, before the data is durable. A power cut within this time
    /// loses acknowledged data. Zero for an honest disk.
    package var lieDuration: Duration = .zero
    package var bytesPerSecond = 500_000_000

    /// How often a sync takes `stallDuration` instead.
    package var stallProbability = 0.0
    package var stallDuration: ClosedRange<Duration> = .milliseconds(50)...(.seconds(3))
    /// Until this time every sync takes `stallDuration`, regardless of `stallProbability`.
    package var stallsUntil = Instant(nanoseconds: 0)
    /// How often a sync reports an error, and leaves the data as a power cut would.
    package var syncErrorProbability = 0.0
    package var readErrorProbability = 0.0
    package var writeErrorProbability = 0.0
    /// How often the power fails within an operation or right after it.
    package var crashProbability = 0.0
    /// How often a bit is flipped in a file when the machine restarts.
    package var rotProbability = 0.0

    package init() {}
}
