package import Control
package import Drive
package import KeyValue
package import Replication

/// Chooses each group's state machine. The control group has the cluster's tables, and a shard has
/// the drives of its slots. One more group, numbered above all shards, has the engine's own map.
package struct StateMachineFactory: StateMachine {
    package static let control: UInt64 = 0
    /// The only shard of a new cluster.
    package static let firstShard: UInt64 = 1
    /// The group with the ordered map, for operators' smoke tests and for benchmarks. Shards are
    /// numbered from 1.
    package static let map: UInt64 = 1 << 32

    /// Whether the group is a shard.
    package static func hasDrives(_ group: UInt64) -> Bool { group != control && group != map }

    /// The prefix of the keys by which a shard refers to chunks. The chunk's ID follows it.
    package static let referencePrefix = Drive.referencePrefix

    /// The IDs of the chunks that a command of the group names, 32 bytes each.
    package static func chunks(in operation: ArraySlice<UInt8>, of group: UInt64) -> [UInt8] {
        hasDrives(group) ? Drive.chunks(in: operation) : []
    }

    private let control: Control
    private let drive: Drive
    private let orderedMap = OrderedMap()
    /// The memory budget that all shards share for caching the ancestors of items. Nil gives each
    /// shard a budget of its own.
    private let budget: AncestorCacheBudget?
    private let watch: DriveChangeNotifier?
    private let changes: ControlChanges?

    package init(
        control: Control = Control(), drive: Drive = Drive(), keptByteCountMax: Int? = nil,
        watch: DriveChangeNotifier? = nil, changes: ControlChanges? = nil
    ) {
        (self.watch, self.changes) = (watch, changes)
        self.control = control
        self.drive = drive
        budget = keptByteCountMax.map { AncestorCacheBudget(byteCountMax: $0) }
    }

    package func apply(
        _ operation: ArraySlice<UInt8>, index: UInt64, time: UInt64,
        to state: inout MutableStateMachineView
    ) throws(StoreError) -> [UInt8] {
        switch state.group {
        case Self.control:
            var reach = Control.Reach()
            let answer = try control.with(state.dateContext).apply(
                operation, time: time, to: &state, reach: &reach)
            // The memory is dropped when a snapshot skips commands.
            changes?.note(index, state.memory == nil ? Control.Reach() : reach)
            state.memory = changes
            return answer
        case Self.map: return try orderedMap.apply(operation, index: index, time: time, to: &state)
        default:
            let ancestors = state.memory as? AncestorCache ?? makeCache()
            state.memory = ancestors
            let answer = try drive.with(state.dateContext).apply(
                operation, time: time, to: &state, ancestors)
            if let changed = ancestors.takeChangedDrive() {
                watch?.changed(changed, in: state.group)
            }
            return answer
        }
    }

    package func answer(_ query: [UInt8], from state: ReadOnlyStateMachineView)
        throws(StoreError) -> [UInt8]
    {
        switch state.group {
        case Self.control: try control.answer(query, from: state, isBrief: state.workMax != nil)
        case Self.map: try orderedMap.answer(query, from: state)
        default:
            try drive.answer(
                query, from: state, state.memory as? AncestorCache, workMax: state.workMax)
        }
    }

    package func makeMemory(for group: UInt64) -> AnyObject? {
        if group == Self.control { changes?.forget() }
        return Self.hasDrives(group) ? makeCache() : nil
    }

    private func makeCache() -> AncestorCache {
        budget.map { AncestorCache($0) } ?? AncestorCache()
    }
}
