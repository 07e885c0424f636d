package import KeyValue
package import Raft
internal import Schema

/// The result of checking a group's stored state: its applied index, its stored digest, and the
/// digest of its pairs.
package struct StateDigestAudit: Equatable, Sendable {
    package let index: LogIndex
    package let kept: StateDigest
    package let counted: StateDigest

    /// Checks a group's state. Returns nil if there is no state, or if it is being replaced.
    package init?(of group: UInt64, in store: any Store) throws(StoreError) {
        let keys = GroupKeys(group: group)
        guard let row = try store.read(keys.applied), try store.read(keys.replacement) == nil,
            let applied = decoded(AppliedState.self, row)
        else { return nil }
        var counted = StateDigest()
        try store.scan(keys.state) { key, value in
            counted.add(Array([UInt8](copying: key)[8...]), [UInt8](copying: value))
            return true
        }
        index = LogIndex(applied.start.index)
        kept = StateDigest(applied.digest)
        self.counted = counted
    }
}
