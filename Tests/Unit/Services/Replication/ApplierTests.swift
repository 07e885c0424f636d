import KeyValue
import Raft
import Replication
import Schema
import Testing
import VirtualWorld

/// Tests for applying, reading and writing out, through the actor that owns the state.
@Suite struct ApplierTests {
    @Test func `a query sees applied changes that are not in the store yet`() throws {
        let subject = Subject()
        let session = subject.open()
        #expect(subject.request(session, 1, Self.put([1], [2])) == Self.isDone)
        let query = encoded(MapQuery(question: .get(MapGet(key: [1]))))
        let expected = MapPairs(pairs: [MapPut(key: [1], value: [2])], isCut: false)
        guard
            case .answered(_, let bytes)? = subject.carryOut(
                .query(Self.group, ReadTicket(number: 1), query)
            ).first
        else { throw StoreError(.failed, "no answer") }
        #expect(bytes == encoded(expected))
        let isStored = try MemoryStore(on: subject.device).read([0, 0, 0, 0, 0, 0, 0, 1, 2, 1])
        #expect(isStored == nil)
    }

    @Test func `a transaction with a failed condition changes nothing`() throws {
        let subject = Subject()
        let session = subject.open()
        let before = try #require(try subject.audit())
        let outcome = subject.request(
            session, 1, Self.put([1], [2]), .remove(MapRemove(key: [3])), Self.expect([4], [5]))
        let expected = MapOutcome(isDone: false, differingStep: 2, values: [])
        #expect(outcome == .done(encoded(expected)))
        #expect(try subject.value([1]) == nil)
        #expect(try subject.audit()?.index == before.index + 1)
    }

    @Test func `a transaction reads its own writes`() {
        let subject = Subject()
        let session = subject.open()
        let outcome = subject.request(
            session, 1, Self.put([1], [2]), .get(MapGet(key: [1])), .remove(MapRemove(key: [1])),
            .get(MapGet(key: [1])))
        let expected = MapOutcome(
            isDone: true, values: [MapValue(value: [2]), MapValue(value: nil)])
        #expect(outcome == .done(encoded(expected)))
    }

    @Test func `an invalid operation gets an empty answer`() {
        let subject = Subject()
        let session = subject.open()
        let command = Command(
            kind: .request, session: session, number: 1, operation: [0xff, 0xff, 0xff])
        #expect(subject.apply(command) == .done([]))
    }

    @Test func `the stored digest matches the pairs after any overwrites`() throws {
        let subject = Subject()
        let session = subject.open()
        for number in 1...200 as ClosedRange<UInt64> {
            let key = [UInt8(number % 7)]
            let step =
                number % 5 == 0
                ? .remove(MapRemove(key: key)) : Self.put(key, [UInt8(number)])
            #expect(subject.request(session, number, step) == Self.isDone)
        }
        let audit = try #require(try subject.audit())
        #expect(audit.kept == audit.counted)
    }

    @Test func `a full store keeps its writes, answers queries, and resumes with free space`()
        throws
    {
        let subject = filled("a")
        let session = subject.open()
        _ = subject.carryOut(.writeOut)
        let before = try MemoryStore(on: subject.device).pairs()
        let query = ApplierJob.query(
            Self.group, ReadTicket(number: 1),
            encoded(MapQuery(question: .get(MapGet(key: [1])))))
        subject.isFull = true
        // The command is applied in memory, and waits to be written out.
        #expect(subject.request(session, 1, Self.put([1], [9])) == Self.isDone)
        let reports = subject.carryOut(.writeOut, query)
        guard subject.outcome.isFull, subject.outcome.left.count == 1,
            case .answered? = reports.first
        else {
            Issue.record("expected a postponed write and an answered query: \(reports)")
            return
        }
        #expect(try MemoryStore(on: subject.device).pairs() == before)
        subject.isFull = false
        guard case .writtenOut? = subject.carryOut(.writeOut).first, !subject.outcome.isFull else {
            Issue.record("the write should succeed once there is space")
            return
        }
        #expect(try subject.value([1]) == [9])
    }

    @Test func `changes that are set aside are readable, frozen, and durable once flushed`()
        throws
    {
        let subject = filled("a")
        let session = subject.open()
        _ = subject.carryOut(.writeOut)
        subject.flush()
        let before = try #require(
            try StateDigestAudit(of: Self.group, in: MemoryStore(on: subject.device)))
        #expect(subject.request(session, 1, Self.put([1], [9]), Self.put([2], [9])) == Self.isDone)
        guard case .setAside(let places, isAll: true)? = subject.carryOut(.setAside).first,
            let through = places.first?.through
        else {
            Issue.record("the changes should be set aside")
            return
        }
        #expect(subject.request(session, 2, .remove(MapRemove(key: [1]))) == Self.isDone)
        let range = MapQuery(
            question: .range(MapRange(lower: [1], upper: [3], countMax: 9, isDescending: false)))
        #expect(subject.answer(range)?.pairs == [MapPut(key: [2], value: [9])])
        guard case .setAside(let same, isAll: false)? = subject.carryOut(.setAside).first,
            same.first?.through == through
        else {
            Issue.record("later changes should wait for the ones that are set aside")
            return
        }
        let stored = { try StateDigestAudit(of: Self.group, in: MemoryStore(on: subject.device)) }
        #expect(try stored() == before)
        subject.flush()
        subject.device.losePower { _ in 0 }
        let after = try #require(try stored())
        #expect(after.index == through && after.kept == after.counted)
        #expect(try subject.value([1]) == nil)
        #expect(try subject.value([2]) == [9])
    }
}
