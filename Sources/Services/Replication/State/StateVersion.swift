/// Identifies the state of one replica within this process. Equal versions have equal states.
package struct StateVersion: Equatable, Sendable {
    /// Changes when the replica is rebuilt, because the same index may then have another state.
    let replica: UInt64
    /// The index of the last applied entry.
    package let index: UInt64
}
