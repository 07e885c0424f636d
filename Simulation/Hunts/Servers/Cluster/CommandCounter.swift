internal import Cluster
internal import KeyValue
internal import Replication
internal import Schema

/// Notes the kinds of commands that the real state machines accept.
struct CommandCounter: StateMachine {
    let base: any StateMachine
    let cluster: ServerCluster

    func apply(
        _ operation: ArraySlice<UInt8>, index: UInt64, time: UInt64,
        to state: inout MutableStateMachineView
    ) throws(StoreError) -> [UInt8] {
        let answer = try base.apply(operation, index: index, time: time, to: &state)
        if state.group == StateMachineFactory.control {
            note("control", try? ControlCommand(decoding: Array(operation)).body) {
                (try? ControlAnswer(decoding: answer))?.refused == nil
            }
        } else if StateMachineFactory.hasDrives(state.group) {
            note("drive", try? DriveCommand(decoding: Array(operation)).body) {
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
