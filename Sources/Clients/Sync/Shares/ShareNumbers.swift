import Reconcile
import Synchronization

/// Gives each share a drive number. The ids in the state and in a mount's cache contain it, so it
/// is durable before it is used, and never passes to another share.
package final class ShareNumbers: Sendable {
    /// The share with the number 1 comes first.
    private let ids: Mutex<[String]>
    private let save: @Sendable ([String]) throws -> Void

    package init(_ ids: [String], save: @escaping @Sendable ([String]) throws -> Void) {
        self.ids = Mutex(ids)
        self.save = save
    }

    package func id(of drive: UInt64) -> String? {
        ids.withLock { drive > 0 && drive <= $0.count ? $0[Int(drive) - 1] : nil }
    }

    /// Nil stands for a share for which no number is left.
    func numbers(of wanted: [String]) throws -> [UInt64?] {
        try ids.withLock { ids in
            var numbers = Dictionary(ids.enumerated().map { ($1, UInt64($0 + 1)) }) { first, _ in
                first
            }
            var all = ids
            for id in wanted where numbers[id] == nil && all.count + 1 < SyncID.driveMax {
                all.append(id)
                numbers[id] = UInt64(all.count)
            }
            if all.count > ids.count { try save(all) }
            ids = all
            return wanted.map { numbers[$0] }
        }
    }
}
