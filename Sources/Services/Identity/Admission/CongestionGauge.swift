internal import World

/// Measures how much the requests of light clients queue behind other work, as delay-based
/// congestion control does for a network.
///
/// The probe is the authentication of an account. It always takes the same work, on the same threads
/// as other requests. So whatever it takes beyond its shortest recent time is queueing.
struct CongestionGauge {
    static let pressureMax = 40
    /// If no latency sample arrives for this long, no low-traffic client is active, so congestion
    /// is ignored.
    private static let probeLifetime = Duration.seconds(2)
    /// The baseline latency is the minimum over two periods of this length, so it adapts when a
    /// Raft leader moves.
    private static let baselinePeriod = Duration.seconds(60)
    private static let jitter = Duration.microseconds(200)
    private static let debtPerPressure = Duration.milliseconds(25)

    private var shortest: (current: Duration, previous: Duration, since: Instant)?
    /// The accumulated queueing delay of the latency samples. It decays with time.
    private var debt = Duration.zero
    private var probedAt: Instant?

    /// The latency of a sample on an idle node, estimated as the recent minimum.
    var baseline: Duration { shortest.map { min($0.current, $0.previous) } ?? .zero }

    /// The congestion level, from 0 to `pressureMax`. It rises while the sampled requests spend
    /// more than a tenth of the time queueing.
    func pressure(at now: Instant) -> Int {
        guard let probedAt, now - probedAt < Self.probeLifetime else { return 0 }
        return Int(debt / Self.debtPerPressure)
    }

    mutating func add(probe time: Duration, at now: Instant) {
        var window = shortest ?? (time, time, now)
        if now - window.since > Self.baselinePeriod { window = (time, window.current, now) }
        window.current = min(window.current, time)
        shortest = window
        let queueing = max(time - baseline * 2 - Self.jitter, .zero)
        let relief = probedAt.map { now - $0 } ?? .zero
        debt = min(
            max(debt + queueing * 10 - relief, .zero), Self.debtPerPressure * Self.pressureMax)
        probedAt = now
    }
}
