internal import Synchronization

/// The regions that a list has left out, because they don't answer.
///
/// Only a request whose response says so may have one. A sync client or a mount would take a
/// missing item for a deleted one.
package final class SkippedRegions: Sendable {
    private let regions = Mutex<Set<UInt32?>>([])

    package init() {}

    package var isEmpty: Bool { regions.withLock { $0.isEmpty } }
    package func contains(_ region: UInt32?) -> Bool { regions.withLock { $0.contains(region) } }
    package func insert(_ region: UInt32?) { regions.withLock { _ = $0.insert(region) } }
}
