internal import Synchronization

/// A stored value, and whether it is damaged. Reading a damaged value fails, like a block on disk
/// with a bad checksum.
struct StoredRow: Equatable, Sendable {
    var bytes: [UInt8]
    var isDamaged = false
}

/// The disk of a `MemoryStore`. It outlives the store, and a power cut loses writes that were not
/// flushed.
///
/// It keeps every state since the last flush, so a power cut can leave any of them. A real store
/// also writes out batches at any time, but always whole and in order.
package final class InMemoryDisk: Sendable {
    /// Hooks through which the simulator controls time and failures. All are optional.
    package struct SimulationHooks: Sendable {
        package var time: @Sendable () -> UInt64 = { 0 }
        /// Returns the earliest time at which a power cut can still happen.
        package var earliestPowerCutTime: @Sendable () -> UInt64 = { 0 }
        /// Called before a flush, to let time pass or to fail the flush.
        package var flush: @Sendable () throws(StoreError) -> Void = { () throws(StoreError) in }
        /// Called before a write, to fail it as a full disk would.
        package var write: @Sendable () throws(StoreError) -> Void = { () throws(StoreError) in }
        /// Decides for each step of a nonblocking read whether it finds its data in memory.
        package var isCached: @Sendable () -> Bool = { true }

        package init() {}
    }

    private struct Version: Sendable {
        let writtenAt: UInt64
        let map: SortedMap<StoredRow>
    }

    private struct Flush: Sendable {
        let beganAt: UInt64
        let endedAt: UInt64
    }

    private struct State: Sendable {
        /// The disk's successive states. The first is durable, and the last is visible to readers.
        var versions = [Version(writtenAt: 0, map: SortedMap())]
        /// The completed flushes. A power cut before a flush's end time still undoes it.
        var flushes: [Flush] = []
    }

    private let state = Mutex(State())
    private let conditions: SimulationHooks

    package init(_ conditions: SimulationHooks = SimulationHooks()) {
        self.conditions = conditions
    }

    /// Simulates a power cut at `time`, which undoes all later work. One of the states since the
    /// last flush survives; `choose` picks it, given their count.
    package func losePower(at time: UInt64 = .max, keeps choose: (_ count: Int) -> Int) {
        state.withLock { state in
            Self.settle(&state, at: time)
            let left = state.versions.filter { $0.writtenAt <= time }
            let kept = left[choose(left.count)]
            state.versions = [Version(writtenAt: 0, map: kept.map)]
            state.flushes = []
        }
    }

    /// The kinds of corruption that a row can suffer.
    package enum CorruptionKind: Sendable {
        /// Reading the row fails.
        case unreadable
        /// A bit of the value flips undetected by any checksum, as in faulty RAM.
        case silent
    }

    /// Damages one row in `range`; `choose` picks it, given the number of rows. Returns its key, or
    /// nil if the range is empty.
    package func damage(
        _ rot: CorruptionKind, in range: KeyRange = .all, _ choose: (_ count: Int) -> Int
    ) -> [UInt8]? {
        state.withLock { state in
            var rows: [(key: [UInt8], row: StoredRow)] = []
            Self.current(state).scan(range, descending: false) { pair in
                if rot == .unreadable || !pair.value.bytes.isEmpty {
                    rows.append((pair.key, pair.value))
                }
                return true
            }
            guard !rows.isEmpty else { return nil }
            let (key, whole) = rows[choose(rows.count)]
            var damaged = whole
            switch rot {
            case .unreadable: damaged.isDamaged = true
            case .silent: damaged.bytes[damaged.bytes.count / 2] ^= 1
            }
            // All states that a power cut could restore share the stored bytes of a row, so damage
            // affects every state.
            state.versions = state.versions.map { version in
                guard version.map[key] == whole else { return version }
                var map = version.map
                map.put(key, damaged)
                return Version(writtenAt: version.writtenAt, map: map)
            }
            return key
        }
    }

    /// Erases everything, as if the disk had been replaced.
    package func wipe() {
        state.withLock { $0 = State() }
    }

    /// A copy of the device's current contents.
    package var image: Image { Image(map: current) }

    /// Replaces the device's contents with the image.
    package func restore(_ image: Image) {
        state.withLock { state in
            state = State()
            state.versions = [Version(writtenAt: 0, map: image.map)]
        }
    }

    package struct Image: Sendable {
        fileprivate let map: SortedMap<StoredRow>
    }

    var current: SortedMap<StoredRow> {
        state.withLock { Self.current($0) }
    }

    func requireCached() throws(StoreError) {
        guard conditions.isCached() else { throw .wouldBlock }
    }

    func write(_ change: (inout SortedMap<StoredRow>) -> Void) throws(StoreError) {
        try conditions.write()
        let time = conditions.time()
        state.withLock { state in
            var map = Self.current(state)
            change(&map)
            state.versions.append(Version(writtenAt: time, map: map))
        }
    }

    func flush() throws(StoreError) {
        let beganAt = conditions.time()
        try conditions.flush()
        let endedAt = conditions.time()
        state.withLock { state in
            state.flushes.append(Flush(beganAt: beganAt, endedAt: endedAt))
            Self.settle(&state, at: conditions.earliestPowerCutTime())
        }
    }

    private static func current(_ state: State) -> SortedMap<StoredRow> {
        guard let last = state.versions.last else { preconditionFailure("there is always a state") }
        return last.map
    }

    /// Marks writes as durable if a flush that completed by `time` covers them.
    private static func settle(_ state: inout State, at time: UInt64) {
        // Flushes on different threads may overlap, so take the latest start of all completed
        // flushes.
        let beganAt = state.flushes.filter { $0.endedAt <= time }.map(\.beganAt).max()
        guard let beganAt else { return }
        state.flushes.removeAll { $0.endedAt <= time }
        if let durable = state.versions.lastIndex(where: { $0.writtenAt <= beganAt }) {
            state.versions.removeFirst(durable)
        }
    }
}
