/// The limits of a request, and how it is retried.
package struct Supervision: Sendable {
    enum RetryPolicy {
        /// For commands, which fail if a request does: it gets eight attempts, and waits for rate
        /// limits and virus scans.
        case patient
        /// For callers that retry by themselves: a gateway that is down or silent is tried once, and
        /// no attempt begins later than 1.5 seconds after the first failure.
        case brief
    }

    static let command = {
        var limits = Supervision(silenceMax: .seconds(30))
        (limits.retries, limits.responseByteCountMax) = (.patient, 64 << 20)
        return limits
    }()

    var retries = RetryPolicy.brief
    /// A gateway that neither sends nor receives a byte for this long counts as dead.
    package var silenceMax: Duration
    /// A shorter limit on silence, which applies if there is another gateway to try.
    package var failoverSilenceMax: Duration?
    /// Fewer bytes than this don't end a silence.
    var progressByteCountMin = 1
    package var responseByteCountMax = 16 << 20
    package var upLimit: BandwidthLimit?
    package var downLimit: BandwidthLimit?
    package var interruption: Interruption?

    package init(silenceMax: Duration) { self.silenceMax = silenceMax }
}
