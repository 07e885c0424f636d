import KeyValue
import Raft
import Replication
import Schema
import Testing
import VirtualWorld
import World

extension ApplierTests {
    private static func get(_ key: UInt8) -> MapQuery {
        MapQuery(question: .get(MapGet(key: [key])))
    }

    private static func first(_ count: UInt32) -> MapQuery {
        MapQuery(question: .range(MapRange(lower: [], countMax: count, isDescending: false)))
    }

    @Test func `the reader answers at once from changes that aren't stored yet`() {
        let subject = Subject()
        let session = subject.open()
        _ = subject.request(session, 1, Self.put([2], [1]), Self.put([1], [1]))
        _ = subject.carryOut(.setAside)
        _ = subject.request(session, 2, Self.put([3], [2]), Self.put([1], [2]))
        #expect(subject.read(Self.first(9), atLeast: 3)?.map(\.value) == [[2], [1], [2]])
        #expect(subject.read(Self.get(2), atLeast: 3)?.map(\.value) == [[1]])
        #expect(!subject.hasHopped)
        #expect(subject.read(Self.get(2), atLeast: 4) == nil)
    }

    @Test func `a query moves to a blocking lane if it needs the disk, or reads much`() {
        let subject = filled("a")
        _ = subject.carryOut(.writeOut)
        #expect(subject.read(Self.first(2))?.count == 2 && !subject.hasHopped)
        #expect(subject.read(Self.first(99))?.count == 50 && subject.hasHopped)
        subject.isCached = false
        #expect(subject.read(Self.get(1))?.count == 1 && subject.hasHopped)
    }

    @Test func `the reader refuses a replica that is out of service, or unreadable`() {
        let subject = filled("a")
        _ = subject.carryOut(.writeOut)
        subject.reader?.serve([])
        #expect(subject.read(Self.get(1)) == nil)
        subject.reader?.serve([Self.group])
        #expect(subject.read(Self.get(1)) != nil)
        let rows = GroupKeys(group: Self.group).machineRows(from: [1])
        _ = subject.device.damage(.unreadable, in: rows) { _ in 0 }
        #expect(subject.read(Self.get(1)) == nil)
    }

    @Test func `the reader refuses a state while a snapshot replaces it`() {
        let subject = filled("a")
        let base = LogBase(index: 99, term: 1, membership: .empty, membershipIndex: 0)
        _ = subject.carryOut(.install(Self.group, SnapshotDescription(base: base, byteCount: 9)))
        #expect(subject.read(Self.get(1)) == nil)
        _ = subject.carryOut(.retire(Self.group, isWiped: true))
        #expect(subject.read(Self.get(1), atLeast: 1) == nil)
        #expect(subject.read(Self.get(1))?.isEmpty == true)
    }

    @Test func `the reader refuses a witness, whose state has an index but no rows`() throws {
        let subject = Subject()
        let members = [Member(NodeID(1), isWitness: true), Member(NodeID(2))]
        let base = LogBase(
            index: 99, term: 1, membership: try Membership(voters: members), membershipIndex: 0)
        _ = subject.carryOut(.install(Self.group, SnapshotDescription(base: base, byteCount: 0)))
        #expect(subject.read(Self.get(1), atLeast: 99) == nil)
    }
}
