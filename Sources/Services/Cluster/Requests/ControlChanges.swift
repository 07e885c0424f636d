internal import Control
internal import Synchronization

/// When this node's control replica last changed rights, and the tables of the machines. What was
/// read from either stays valid until then.
package final class ControlChanges: Sendable {
    /// The indexes of those two commands, and of the last command. Nil while they aren't known.
    private let indexes = Mutex<(rights: UInt64, machines: UInt64, last: UInt64)?>(nil)

    package init() {}

    func note(_ index: UInt64, _ reach: Control.Reach) {
        indexes.withLock {
            let (rights, machines, _) = $0 ?? (index, index, index)
            $0 = (reach.rights ? index : rights, reach.machines ? index : machines, index)
        }
    }

    /// Call it when a snapshot has skipped commands.
    func forget() { indexes.withLock { $0 = nil } }

    /// The index since which rights have been as they are at `index`.
    func rightsSince(at index: UInt64) -> UInt64 {
        indexes.withLock { $0.flatMap { $0.last == index ? $0.rights : nil } } ?? index
    }

    /// An index that changes whenever the tables of the machines do.
    func machinesIndex(at index: UInt64) -> UInt64 { indexes.withLock { $0?.machines } ?? index }
}
