internal import Cluster
internal import KeyValue
internal import Replication
internal import Schema

/// Notes the kinds of commands that the real state machines accept, and feeds the drives' models.
struct CommandCounter: StateMachine {
    let base: any StateMachine
    let cluster: ServerCluster

    func apply(
        _ operation: ArraySlice<UInt8>, index: UInt64, time: UInt64,
        to state: inout MutableStateMachineView
    ) throws(StoreError) -> [UInt8] {
        func apply(to state: inout MutableStateMachineView) throws(StoreError) -> [UInt8] {
            try base.apply(operation, index: index, time: time, to: &state)
        }
        let answer =
            try cluster.hasModels && StateMachineFactory.hasDrives(state.group)
            ? cluster.shards.check(Array(operation), index: index, time: time, in: &state, apply)
            : apply(to: &state)
        if let flaw = cluster.shards.flaw { cluster.fail(.data, flaw) }
        if state.group == StateMachineFactory.control {
            note("control", try? ControlCommand(decoding: Array(operation)).body) {
                (try? ControlAnswer(decoding: answer))?.refused == nil
            }
        } else if StateMachineFactory.hasDrives(state.group) {
            let body = try? DriveCommand(decoding: Array(operation)).body
            if case .setRetention(let set) = body, set.evicted != nil {
                cluster.hasEvicted = cluster.hasFullDisks
            }
            note("drive", body) {
                (try? DriveAnswer(decoding: answer))?.refused == nil
            }
        }
        return answer
    }

    func answer(_ query: [UInt8], from state: ReadOnlyStateMachineView) throws(StoreError)
        -> [UInt8]
    {
        try base.answer(query, from: state)
    }

    func makeMemory(for group: UInt64) -> AnyObject? { base.makeMemory(for: group) }

    private func note<Body>(_ machine: String, _ body: Body?, isAccepted: () -> Bool) {
        guard let name = body.flatMap({ Mirror(reflecting: $0).children.first?.label }),
            case let kind = "\(machine).\(name)", !cluster.commandKinds.contains(kind), isAccepted()
        else { return }
        cluster.commandKinds.insert(kind)
    }
}
