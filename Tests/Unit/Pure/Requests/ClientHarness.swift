import Requests
import Schema
import Testing

/// Drives a client, and describes its effects as text. "command 2 of 9 in 5" gives the sequence
/// number, the session and the group; "3: done" is the answer to caller 3.
struct ClientHarness {
    var client: GroupClient
    var now = Duration.zero
    private var underWay: [(name: String, ticket: UInt64)] = []

    init(nodeCount: Int = 1, requestCountMax: Int = 16_384) {
        var settings = GroupClient.Settings()
        settings.nodeCount = nodeCount
        settings.requestCountMax = requestCountMax
        client = GroupClient(settings, slots: SlotMap { _ in 1 }, seed: 1)
    }

    mutating func step(_ input: GroupClient.Input) -> [String] {
        var effects = GroupClient.Effects()
        client.step(input, at: now, into: &effects)
        var words = effects.nodesLeft.map { "leave node \($0)" }
        words += effects.answers.map { "\($0.caller): \(Self.name(of: $0.body))" }
        for send in effects.sends {
            let name =
                Self.name(of: send.request.body) + (send.node > 0 ? " at node \(send.node)" : "")
            underWay.append((name, send.request.ticket))
            words.append(name)
        }
        return words
    }

    private static func name(of body: ClientRequestBody) -> String {
        switch body {
        case .open(let open): "open \(open.group)"
        case .command(let command):
            "command \(command.number) of \(command.session) in \(command.group)"
        case .read(let read): "read \(read.group)"
        default: "\(body)"
        }
    }

    private static func name(of body: ClientAnswerBody) -> String {
        guard case .refused(let failure) = body else { return "done" }
        return "\(failure.code), \(failure.outcome == .notDone ? "not done" : "unknown")"
    }

    // MARK: Callers

    mutating func ask(
        _ caller: Int, _ target: GroupClient.Target, _ question: GroupClient.Question,
        id: UInt128? = nil
    ) -> [String] {
        let request = GroupClient.Request(question, to: target, until: now + .seconds(90), id: id)
        return step(.ask(UInt64(caller), request))
    }

    mutating func command(
        _ caller: Int, group: UInt64, id: UInt128? = nil
    ) -> [String] {
        ask(caller, .group(group), .command([1]), id: id)
    }

    mutating func read(_ caller: Int, group: UInt64) -> [String] {
        ask(caller, .group(group), .read([1]))
    }

    mutating func pass(_ time: Duration) -> [String] {
        now += time
        return step(.timePassed)
    }

    // MARK: Nodes

    func isUnderWay(_ name: String) -> Bool { underWay.contains { $0.name == name } }

    /// The ticket of the latest request with this name.
    func ticket(of name: String) -> UInt64 {
        guard let request = underWay.last(where: { $0.name == name }) else {
            Issue.record("'\(name)' was not sent")
            return 0
        }
        return request.ticket
    }

    private mutating func answer(_ name: String, _ answer: ClientAnswerBody) -> [String] {
        let ticket = ticket(of: name)
        underWay.removeAll { $0.ticket == ticket }
        return step(.answered(ticket: ticket, answer))
    }

    mutating func opened(_ name: String, _ session: UInt64) -> [String] {
        answer(name, .opened(ClientOpened(session: session)))
    }

    mutating func done(_ name: String, _ bytes: [UInt8] = []) -> [String] {
        answer(name, .done(ClientDone(answer: bytes)))
    }

    /// Answers a request with a shard's refusal for a drive.
    mutating func done(
        _ name: String, refusing code: DriveErrorCode, _ value: UInt64? = nil
    ) -> [String] {
        let error = DriveError(code: code, value: value)
        if name.hasPrefix("command") {
            return done(name, encoded(DriveAnswer(refused: error, results: [])))
        }
        let answer = DriveQueryAnswer(answer: .refused(error))
        return done(name, encoded(ShardQueryAnswer(answer: .drive(answer))))
    }

    mutating func refused(
        _ name: String, _ code: FailureCode, _ outcome: Outcome = .notDone
    ) -> [String] {
        let outcome = code.remedy == .askAgain ? .unknown : outcome
        let failure = outcome == .notDone ? Failure.notDone(code, "") : .unknown(code, "")
        return answer(name, .refused(failure))
    }
}
