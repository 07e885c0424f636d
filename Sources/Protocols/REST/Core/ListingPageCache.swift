internal import Files
internal import Synchronization
internal import World

/// The JSON of the items in the first pages of popular folders.
///
/// A page is served only after the shard has named its fingerprint for the same request, so the
/// cache decides nothing about rights or freshness.
final class ListingPageCache: Sendable {
    struct Key: Hashable {
        let folder: ItemID
        let order: ItemOrder
        let limit: Int
        /// Guests don't see the names of accounts.
        let isForGuest: Bool
    }

    struct Page {
        let fingerprint: [UInt8]
        let items: [UInt8]
    }

    private struct State {
        /// Callers with other rights or stars see other variants of a page. The newest is last.
        var variants: [Key: [Page]] = [:]
        var byteCount = 0
        var expires = Instant(nanoseconds: 0)
    }

    private static let variantCountMax = 8
    private static let byteCountMax = 16 << 20
    private static let keyByteCount = 256
    /// Pages contain the names of accounts, which no fingerprint covers.
    private static let lifetime = Duration.seconds(10)

    private let state = Mutex(State())

    /// Returns nil for the first request, so that a page is cached only if it is requested again.
    func variants(of key: Key, at now: Instant) -> [Page]? {
        state.withLock { state in
            if now >= state.expires || state.byteCount > Self.byteCountMax {
                state = State(expires: now + Self.lifetime)
            }
            if let known = state.variants[key] { return known }
            state.variants[key] = []
            state.byteCount += Self.keyByteCount
            return nil
        }
    }

    func add(_ page: Page, for key: Key) {
        state.withLock { state in
            guard var pages = state.variants[key], state.byteCount <= Self.byteCountMax,
                !pages.contains(where: { $0.fingerprint == page.fingerprint })
            else { return }
            if pages.count == Self.variantCountMax {
                state.byteCount -= pages.removeFirst().items.count
            }
            state.variants[key] = pages + [page]
            state.byteCount += page.items.count
        }
    }
}
