internal import Control
internal import ControlModel
internal import KeyValue
internal import Schema
internal import Servers

/// Replays the commands that the control group executed on a simple model.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class ControlChecker: @unchecked Sendable {
    private(set) var model: ControlModel.Model?
    private(set) var flaw: String?
    /// The index of the last executed entry.
    private(set) var index: UInt64 = 0
    let limits = ControlLimits()
    private var founding = (initial: InitialClusterState.initial, time: 0 as UInt64)

    func executed(
        _ command: ControlCommand, at index: UInt64, time: UInt64, _ answerBytes: [UInt8]
    ) {
        guard index > self.index, flaw == nil else { return }
        self.index = index
        guard var answer = decoded(ControlAnswer.self, answerBytes) else {
            flaw = "an answer that is none: \(answerBytes)"
            return
        }
        if let refused = answer.refused { answer.refused = ControlError(code: refused.code) }
        guard model != nil else {
            guard answer.refused == nil else { return }
            if case .initCluster(let initial) = command.body { founding = (initial, time) }
            if command.body == InitialClusterState.administrator {
                model = Model(
                    limits: limits, time: time, initial: founding.initial, founded: founding.time)
            }
            return
        }
        model?.actor = command.actor
        model?.origin = command.origin
        model?.isSelfService = command.isSelfService == true
        model?.request = command.request
        let expected = model?.apply(command.body, time: time)
        if expected != answer {
            flaw = "at \(index): \(command) got \(answer), and not \(expected, default: "nothing")"
        }
    }

    func isOver(move: UInt64) -> Bool { model?.moves[move] == nil }

    /// Checks the rows of a control group replica once it is idle. All replicas are equal, so only
    /// the first is compared with the model.
    func flaw(of rows: some StoreReader, isFirst: Bool) throws(StoreError) -> String? {
        guard let model else { return nil }
        if let problem = try ControlConsistencyChecker.problems(in: rows, limits: limits).first {
            return problem
        }
        guard model.moves.isEmpty else { return "moves came to no end: \(model.moves)" }
        guard isFirst else { return nil }
        for exchange in model.exchanges(countMax: 1_000) {
            let query = ControlQuery(actor: 0, question: exchange.question)
            let answer = try Control(limits: limits).answer(query, from: rows)
            if answer != exchange.answer {
                return "\(exchange.question) gets \(answer) in the end, and not \(exchange.answer)"
            }
        }
        return nil
    }

    /// Finds tokens and audit records that should have been swept by this time of the group.
    func sweepFlaw(at time: UInt64) -> String? {
        guard let due = model?.sweepDue, due + ShardChecker.sweepPatience < time else {
            return nil
        }
        return "at \(time), there still is what was due to be swept at \(due)"
    }
}
