internal import Placement
internal import Synchronization

/// Remembers where a file's previous chunk was found, because the next one is probably there too.
package final class TierHint: Sendable {
    /// Nil unless the chunk was read from fragments.
    let code = Mutex<ErasureCode?>(nil)

    package init() {}
}
