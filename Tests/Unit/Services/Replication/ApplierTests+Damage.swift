import KeyValue
import Raft
import Replication
import Schema
import Testing
import VirtualWorld

/// Tests for damaged and abandoned states.
extension ApplierTests {
    /// The bit flips either in the last row written, or in the row with the applied index.
    @Test(arguments: [true, false])
    func `a scrub of the state finds a silently flipped bit`(isLast: Bool) throws {
        let subject = filled("a")
        func check() -> SnapshotJobResult? {
            guard
                case .captured(let source, _)? = subject.carryOut(.capture(Self.group, .check))
                    .first
            else { return nil }
            return subject.keep(.check(source)).first
        }
        guard case .checked? = check() else {
            Issue.record("the intact state should pass the scrub")
            return
        }
        _ = subject.carryOut(.writeOut)
        _ = subject.device.damage(.silent, in: GroupKeys(group: Self.group).all) {
            isLast ? $0 - 1 : 0
        }
        guard case .damaged? = check() else {
            Issue.record("the damage should be found")
            return
        }
    }

    @Test func `a discarded state is empty, also after a restart`() throws {
        let subject = filled("a")
        guard case .retired? = subject.carryOut(.retire(Self.group, isWiped: true)).first else {
            Issue.record("the replica should be retired")
            return
        }
        #expect(try MemoryStore(on: subject.device).pairs().isEmpty)
        subject.machine.kill()
        subject.start()
        #expect(try MemoryStore(on: subject.device).pairs().isEmpty)
    }

    @Test func `a retired replica with an undamaged state keeps it durably`() throws {
        let subject = filled("a")
        let before = try #require(try subject.audit())
        _ = subject.carryOut(.retire(Self.group, isWiped: false))
        subject.device.losePower { _ in 0 }
        #expect(try subject.audit() == before)
    }

    @Test func `an unreadable row affects only its own group`() throws {
        let subject = filled("a")
        let other: UInt64 = 2
        subject.enter { _ = try $0.open(other, founding: .founding(.empty)) }
        _ = subject.carryOut(.writeOut)
        let session = subject.open()
        _ = subject.device.damage(.unreadable, in: GroupKeys(group: Self.group).all) { $0 - 1 }
        let reading = Subject.request(session, 1, [Self.expect([50], nil)])
        let entry = Raft.Entry(
            index: 1, term: 1, payload: .command(Command(kind: .openSession).bytes))
        let reports = subject.carryOut(
            .apply(Self.group, [subject.entry(reading)]), .apply(other, [entry]),
            .apply(Self.group, [subject.entry(reading)]))
        guard reports.count == 2,
            case .damaged(Self.group, .stateUnreadable, isGivenUp: true) = reports[0],
            case .applied(other, 1, _, _) = reports[1]
        else {
            Issue.record("expected one report, and no more work for the group: \(reports)")
            return
        }
        guard
            case .retired? = subject.carryOut(.retire(Self.group, isWiped: true)).first
        else {
            Issue.record("the group should restart from scratch")
            return
        }
        #expect(try subject.audit() == nil)
    }

    @Test func `a query that hits an unreadable row fails without other effects`() throws {
        let subject = filled("a")
        _ = subject.carryOut(.writeOut)
        _ = subject.device.damage(.unreadable, in: GroupKeys(group: Self.group).all) { $0 - 1 }
        func get(_ key: UInt8) -> ApplierJob {
            let query = MapQuery(question: .get(MapGet(key: [key])))
            return .query(Self.group, ReadTicket(number: UInt64(key)), encoded(query))
        }
        let reports = subject.carryOut(get(50), get(49))
        guard reports.count == 3, case .notAnswered(ReadTicket(number: 50)) = reports[0],
            case .damaged(Self.group, .stateUnreadable, isGivenUp: false) = reports[1],
            case .answered(ReadTicket(number: 49), _) = reports[2]
        else {
            Issue.record("\(reports)")
            return
        }
        #expect(subject.open() != 0)
    }

    @Test func `pending changes of an abandoned group no longer trigger a flush`() throws {
        let subject = Subject("a")
        let session = subject.open()
        _ = subject.request(session, 1, Self.put([1], [1]))
        _ = subject.carryOut(.writeOut)
        _ = subject.device.damage(.unreadable, in: GroupKeys(group: Self.group).all) { $0 - 1 }
        let value = [UInt8](repeating: 7, count: 1 << 20)
        for number in 2...18 as ClosedRange<UInt64> {
            _ = subject.request(session, number, Self.put([UInt8(number)], value))
        }
        #expect(subject.outcome.isFlushDue)
        #expect(subject.request(session, 19, Self.expect([1], nil)) == nil)
        guard case .damaged? = subject.outcome.reports.first else {
            Issue.record("the row should be unreadable")
            return
        }
        #expect(!subject.outcome.isFlushDue)
    }

    @Test func `a state that is unreadable at startup is discarded and reported`() throws {
        let subject = filled("a")
        _ = subject.carryOut(.writeOut)
        _ = subject.device.damage(.unreadable, in: GroupKeys(group: Self.group).all) { _ in 0 }
        subject.machine.kill()
        subject.boot()
        subject.enter { applier in
            let (base, damage) = try applier.open(Self.group, founding: .founding(.empty))
            #expect(base.index == 0)
            guard case .stateUnreadable? = damage else {
                Issue.record("\(String(describing: damage))")
                return
            }
        }
    }

    @Test func `the digest reveals a flipped bit that no checksum detects`() throws {
        let subject = filled("a")
        _ = subject.carryOut(.writeOut)
        _ = subject.device.damage(.silent, in: GroupKeys(group: Self.group).all) { $0 - 1 }
        let audit = try #require(try subject.audit())
        #expect(audit.kept != audit.counted)
    }
}
