/// The limits of requests whose caller must not wait long, and retries by itself.
package struct Supervision: Sendable {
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
