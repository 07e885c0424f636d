import Requests
import Schema
import Testing

/// Callers send requests to groups through nodes that randomly refuse, lose and repeat them.
@Suite struct RandomNodesTests {
    /// The groups' sessions, and the operations that were applied.
    struct Cluster {
        private struct Session {
            var highest: UInt64 = 0
            var answered: Set<UInt64> = []
        }

        private var sessions: [UInt64: Session] = [:]
        private var sessionNext: UInt64 = 0
        /// How often each operation was applied.
        private(set) var doneCounts: [[UInt8]: Int] = [:]

        mutating func carryOut(_ body: ClientRequestBody) -> ClientAnswerBody {
            switch body {
            case .open:
                sessionNext += 1
                sessions[sessionNext] = Session()
                return .opened(ClientOpened(session: sessionNext))
            case .command(let command):
                let (number, name) = (command.number, command.session)
                guard let session = sessions[name] else {
                    return .refused(.unknown(.sessionExpired, ""))
                }
                guard number + CommandSession.windowCount > session.highest else {
                    return .refused(.unknown(.answerForgotten, ""))
                }
                sessions[name]?.highest = max(number, session.highest)
                if sessions[name]?.answered.insert(number).inserted == true {
                    doneCounts[command.operation, default: 0] += 1
                }
            default: break
            }
            return .done(ClientDone(answer: []))
        }

        mutating func expire() { sessions = [:] }
    }

    private static let callerCount: UInt64 = 250

    private enum Event {
        case ask(UInt64)
        case cancel(UInt64)
        case arrive(ClientRequest, isAnswered: Bool)
        case answer(UInt64, ClientAnswerBody)
        case expire
    }

    struct SeededRandom: RandomNumberGenerator {
        var state: UInt64

        mutating func next() -> UInt64 {
            state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            return state >> 33 ^ state << 31
        }
    }

    /// The pending events, with the next event at the end.
    private struct EventSchedule {
        private var events: [(at: Duration, event: Event)] = []

        var next: Duration? { events.last?.at }

        mutating func add(_ event: Event, at time: Duration) {
            var (low, high) = (0, events.count)
            while low < high {
                let middle = (low + high) / 2
                if events[middle].at > time { low = middle + 1 } else { high = middle }
            }
            events.insert((time, event), at: low)
        }

        mutating func removeNext() -> Event? { events.popLast()?.event }
    }

    private static func operation(_ caller: UInt64) -> [UInt8] { [UInt8(caller)] }

    @Test(arguments: 0..<100 as Range<UInt64>)
    func `a successful command is applied once, and one that is not done never is`(seed: UInt64) {
        var draws = SeededRandom(state: seed)
        func soon(_ time: Duration) -> Duration {
            .microseconds(Int.random(in: 0...Int(time / .microseconds(1)), using: &draws))
        }
        var settings = GroupClient.Settings()
        settings.nodeCount = Int.random(in: 1...3, using: &draws)
        settings.answerMax = .milliseconds(700)
        var client = GroupClient(settings, slots: SlotMap { _ in 1 }, seed: seed)
        var cluster = Cluster()
        /// The percentage of requests that hit a fault.
        let troubleCount = Int.random(in: 0..<60, using: &draws)
        var agenda = EventSchedule()
        agenda.add(.expire, at: .seconds(1))
        // Even seeds spread the requests out, so one session per group suffices. Odd seeds send a
        // burst, which needs more sessions.
        let span: Duration = seed % 2 == 0 ? .seconds(2) : .milliseconds(20)
        for caller in 1...Self.callerCount { agenda.add(.ask(caller), at: soon(span)) }
        var answers: [UInt64: ClientAnswerBody] = [:]
        var now = Duration.zero
        while let next = [client.dueAt, agenda.next].compactMap({ $0 }).min() {
            now = max(now, next)
            var input = GroupClient.Input.timePassed
            if agenda.next == next {
                switch agenda.removeNext() {
                case .ask(let caller):
                    let question = GroupClient.Question.command(Self.operation(caller))
                    let deadline = now + soon(.seconds(4))
                    input = .ask(caller, .init(question, to: .group(caller % 3), until: deadline))
                    if caller % 10 == 0 {
                        agenda.add(.cancel(caller), at: now + soon(.milliseconds(500)))
                    }
                case .cancel(let caller): input = .cancel(caller)
                case .answer(let ticket, let answer): input = .answered(ticket: ticket, answer)
                case .expire: cluster.expire()
                case .arrive(let request, let isAnswered):
                    let answer = cluster.carryOut(request.body)
                    guard isAnswered else { continue }
                    agenda.add(.answer(request.ticket, answer), at: now + soon(.milliseconds(5)))
                    continue
                case nil: break
                }
            }
            var effects = GroupClient.Effects()
            client.step(input, at: now, into: &effects)
            for answer in effects.answers {
                #expect(answers.updateValue(answer.body, forKey: answer.caller) == nil)
            }
            for send in effects.sends {
                let dice = Int.random(in: 0..<100, using: &draws)
                var refusal: Failure?
                if dice < troubleCount {
                    switch dice {
                    case 0..<10: refusal = .notDone(.noLeader, "")
                    case 10..<20: refusal = .notDone(.noGroup, "")
                    case 20..<40: refusal = .unknown(.unknown, "")
                    default: break
                    }
                }
                if let refusal {
                    agenda.add(
                        .answer(send.request.ticket, .refused(refusal)),
                        at: now + soon(.milliseconds(5)))
                    // The request may still be in flight.
                    if refusal.outcome == .notDone || dice % 2 == 0 { continue }
                }
                let isAnswered = refusal == nil && (dice >= troubleCount || dice % 3 > 0)
                agenda.add(
                    .arrive(send.request, isAnswered: isAnswered),
                    at: now + soon(.milliseconds(20)))
            }
        }
        #expect(answers.count == Int(Self.callerCount) && client.requestCount == 0)
        for (caller, answer) in answers {
            let count = cluster.doneCounts[Self.operation(caller)] ?? 0
            switch answer {
            case .refused(let failure):
                #expect(count <= (failure.outcome == .notDone ? 0 : 1), "caller \(caller)")
                #expect(failure.reason != .answerForgotten, "caller \(caller)")
            default: #expect(count == 1, "caller \(caller)")
            }
        }
    }
}
