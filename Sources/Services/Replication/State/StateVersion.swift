/// Identifies the state of one replica within this process. Equal versions have equal states.
package struct StateVersion: Equatable, Sendable {
    /// Changes when the replica is rebuilt, because the same index may then have another state.
    let replica: UInt64
    /// The index of the last applied entry.
    package let index: UInt64

    /// Whether the replica of `last` has had this state, at the index `first` or later.
    package func isBetween(_ first: UInt64, and last: StateVersion) -> Bool {
        replica == last.replica && first <= index && index <= last.index
    }
}
