internal import Schema

// Turns the choices of a step into the commands of editors, and of the gateways that save for them.
extension DriveSequence {
    static let gateway = Actor(user: owner, ignoresScan: true)

    func editingCommand(_ file: UInt64, _ state: EditsAnswer, _ step: inout Step)
        -> DriveCommandBody
    {
        let session = state.session
        let revision = step.pick([session.latest, session.latest, session.saved, session.oldest])
        let counts: [UInt32] = [0, 0, 0, 1, 1, 2, 5, .max]
        let steps = (0..<step.below(3)).map { _ in
            EditStep(
                keepCount: step.pick(counts), text: step.pick([[97], [97, 98], [], [0xff]]),
                deleteCount: step.pick(counts))
        }
        let chosen: EditingChangeStep =
            switch step.below(8) {
            case 0..<4:
                .submit(
                    SubmitEdit(
                        revision: revision, client: step.pick([1, 2]), counter: step.number(),
                        steps: steps, selection: TextSelection(anchor: step.pick(counts), head: 1),
                        baseLength: step.pick([9, 9, .max])))
            case 4..<7:
                .save(
                    SaveEdits(
                        revision: revision, saved: session.saved, version: state.version,
                        content: content(&step),
                        outside: state.version == session.version
                            ? nil : step.pick(OutsideSave.allCases),
                        steps: steps))
            default: step.oneIn(2) ? .tidy(TidyEditing()) : .leave(LeaveEditing(client: 1))
            }
        let operation = DriveOperation(action: .editing(EditingChange(item: file, step: chosen)))
        return .transaction(
            DriveTransaction(
                drive: Self.drive, actor: Self.gateway, operations: [operation], checked: time))
    }
}
