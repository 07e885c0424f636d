import Raft
import Schema
import Testing
import VirtualWorld

// The size of the session cache is only visible inside the module.
@testable import Replication

/// Tests for retried requests and expiring sessions.
extension ApplierTests {
    @Test func `a retried request gets its first answer and is not executed twice`() throws {
        let subject = Subject()
        let session = subject.open()
        let step = [Self.expect([1], nil), Self.put([1], [10])]
        #expect(subject.request(session, 1, step[0], step[1]) == Self.isDone)
        #expect(subject.request(session, 2, Self.put([1], [11])) == Self.isDone)
        #expect(subject.request(session, 1, step[0], step[1]) == Self.isDone)
        #expect(try subject.value([1]) == [11])
    }

    @Test func `reordered requests are each executed once`() throws {
        let subject = Subject()
        let session = subject.open()
        for number in [3, 1, 2, 1, 3] as [UInt64] {
            let key = [UInt8(number)]
            #expect(
                subject.request(session, number, Self.expect(key, nil), Self.put(key, [1]))
                    == Self.isDone)
        }
    }

    @Test func `a request older than the remembered answers is refused`() throws {
        let subject = Subject()
        let session = subject.open()
        let windowCount = Sessions.windowCount
        for number in 1...windowCount + 1 {
            #expect(subject.request(session, number, Self.put([1], [2])) == Self.isDone)
        }
        #expect(subject.request(session, 1, Self.put([1], [9])) == .forgotten)
        #expect(subject.request(session, .max, Self.put([1], [9])) == .forgotten)
        #expect(subject.request(session, 2, Self.put([1], [9])) == Self.isDone, "still remembered")
        #expect(try subject.value([1]) == [2])
    }

    @Test func `large answers are evicted by later ones, and their outcome is lost`() throws {
        let subject = Subject()
        let session = subject.open()
        func get(_ number: UInt64) -> Sessions.Outcome? {
            subject.request(session, number, .get(MapGet(key: [1])))
        }
        let value = [UInt8](repeating: 3, count: Sessions.answerByteCountMax / 4)
        #expect(subject.request(session, 1, Self.put([1], value)) == Self.isDone)
        let answer = get(2)
        for number in 3...6 as ClosedRange<UInt64> { #expect(get(number) == answer) }
        func look() {
            #expect(get(1) == .forgotten && get(3) == .forgotten)
            #expect(get(4) == answer && get(6) == answer, "still remembered")
        }
        look()
        let audit = try #require(try subject.audit())
        #expect(audit.kept == audit.counted)
        // After a restart, the sessions are read from their rows.
        subject.flush()
        subject.machine.kill()
        subject.start()
        look()
        let long = [UInt8](repeating: 3, count: 2 * Sessions.answerByteCountMax)
        #expect(subject.request(session, 7, Self.put([1], long)) == Self.isDone)
        guard case .done(let bytes) = get(8), bytes.count > long.count else {
            Issue.record("one answer is kept, however long")
            return
        }
        #expect(get(8) == .done(bytes) && get(7) == .forgotten)
    }

    @Test func `the session cache is bounded, and clearing it changes nothing`() {
        let subject = Subject(sessionCountMax: 2)
        let sessions = (1...5).map { _ in subject.open() }
        for number in 1...3 as ClosedRange<UInt64> {
            for (place, session) in sessions.enumerated() {
                let key = [UInt8(place), UInt8(number)]
                for _ in 1...2 {
                    #expect(
                        subject.request(session, number, Self.expect(key, nil), Self.put(key, [1]))
                            == Self.isDone)
                }
            }
        }
        subject.enter {
            #expect($0.groups[Self.group].map { $0.machine.state.sessions.count } ?? 9 <= 3)
        }
    }

    @Test func `an idle session expires, and its requests are never executed`() throws {
        let subject = Subject()
        let session = subject.open(time: Self.hour)
        #expect(subject.request(session, 1, time: Self.hour, Self.put([1], [2])) == Self.isDone)
        let other = subject.open(time: 3 * Self.hour)
        #expect(subject.request(session, 2, time: 3 * Self.hour, Self.put([1], [3])) == .expired)
        #expect(subject.request(session, 1, time: 3 * Self.hour, Self.put([1], [3])) == .expired)
        #expect(try subject.value([1]) == [2])
        #expect(other != session, "no session ID is used twice")
    }

    @Test func `a session opened after a recovery does not reuse an earlier ID`() {
        let subject = Subject()
        let epoch = Term(epoch: 2, founder: 0)
        let open = Command(kind: .openSession)
        #expect(subject.apply(open, in: epoch) == .opened(session: 2 << 48 | 1))
        #expect(subject.request(2 << 48 | 1, 1, Self.put([1], [2])) == Self.isDone)
    }

    @Test func `at the limit a new session evicts the longest idle one`() {
        let subject = Subject()
        let first = subject.open(time: Self.hour)
        let second = subject.open(time: Self.hour + 1)
        for _ in 2..<Sessions.countMax { _ = subject.open(time: Self.hour + 1) }
        let open = Command(kind: .openSession, time: Self.hour + Sessions.evictionAge)
        guard case .opened(let newest) = subject.apply(open) else {
            Issue.record("the first session has been idle long enough to be evicted")
            return
        }
        #expect(subject.apply(open) == .tooManySessions)
        #expect(subject.request(first, 1, Self.put([1], [2])) == .expired)
        #expect(subject.request(second, 1, Self.put([1], [2])) == Self.isDone)
        #expect(subject.request(newest, 1, Self.put([1], [2])) == Self.isDone)
    }

    @Test func `a session opened while the date was unknown survives once it is known`() {
        let subject = Subject()
        let session = subject.open(time: 0)
        #expect(
            subject.request(session, 1, time: 9 * Self.hour, Self.put([1], [2])) == Self.isDone)
        #expect(
            subject.request(session, 2, time: 11 * Self.hour, Self.put([1], [2])) == .expired)
    }

    @Test func `a leader whose clock is behind does not turn the group's time back`() {
        let subject = Subject()
        let session = subject.open(time: Self.hour)
        _ = subject.open(time: 5 * Self.hour)
        #expect(subject.request(session, 1, time: 0, Self.put([1], [2])) == .expired)
    }

    @Test func `a renewed session does not expire, and an expired one is not revived`() {
        let subject = Subject()
        let session = subject.open(time: 10 * Self.hour)
        let silent = subject.open(time: 10 * Self.hour)
        for half in 1...8 as ClosedRange<UInt64> {
            let time = 10 * Self.hour + half * Self.hour / 2
            let renewal = Command(kind: .renewSession, time: time, session: session)
            #expect(subject.apply(renewal) == .done([]))
        }
        let renewal = Command(kind: .renewSession, time: 14 * Self.hour, session: silent)
        #expect(subject.apply(renewal) == .expired)
    }

    @Test func `a session that is used does not expire`() {
        let subject = Subject()
        let session = subject.open(time: 10 * Self.hour)
        for half in 1...8 as ClosedRange<UInt64> {
            let time = 10 * Self.hour + half * Self.hour / 2
            #expect(
                subject.request(session, half, time: time, Self.put([1], [2])) == Self.isDone)
        }
    }

    @Test func `answers and their window survive a restart`() throws {
        let subject = Subject()
        let session = subject.open()
        for number in 1...100 as ClosedRange<UInt64> {
            _ = subject.request(session, number, Self.expect([1], nil), Self.put([1], [2]))
        }
        _ = subject.carryOut(.writeOut)
        subject.machine.kill()
        subject.start()
        let first = MapOutcome(isDone: false, differingStep: 0, values: [])
        for number in 37...100 as ClosedRange<UInt64> {
            #expect(
                subject.request(session, number, Self.put([1], [9]))
                    == .done(encoded(first)))
        }
        #expect(subject.request(session, 36, Self.put([1], [9])) == .forgotten)
        let audit = try #require(try subject.audit())
        #expect(audit.kept == audit.counted)
    }
}
