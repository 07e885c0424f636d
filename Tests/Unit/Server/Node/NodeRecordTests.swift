import Journal
import Assembly
import Raft
import Replication
import Testing
import World

@Suite struct NodeRecordTests {
    @Test func `a record is read as it was written`() throws {
        var record = NodeRecord(
            cluster: ClusterID(high: 1, low: .max), node: 3, incarnation: Incarnation(77),
            store: StoreID(high: 0, low: 5), isFounder: false,
            peers: [1: Endpoint(host: "::1", port: 7401), 20: Endpoint(host: "b", port: 1)])
        record.hasStarted = true
        record.isRemoved = true
        record.nodeLast = 21
        record.clientAddresses = [1: Endpoint(host: "::1", port: 7402)]
        record.former = [
            NodeRecord.FormerStore(
                incarnation: Incarnation(9), store: StoreID(high: 1, low: 2), isFounder: true)
        ]
        #expect(NodeRecord(record.text) == record)
    }

    @Test func `an operator's new addresses apply only to known peers`() throws {
        var record = NodeRecord(
            cluster: ClusterID(high: 1, low: 2), node: 3, incarnation: Incarnation(4),
            store: StoreID(high: 5, low: 6), isFounder: false,
            peers: [1: Endpoint(host: "a", port: 1), 2: Endpoint(host: "b", port: 1)])
        let place = Endpoint(host: "c", port: 2)
        try record.updatePeers(at: ["1": place, "3": place, "7": place])
        #expect(record.peers == [1: place, 2: Endpoint(host: "b", port: 1)])
        #expect(throws: NodeRecord.InvalidNodeNumber.self) {
            try record.updatePeers(at: ["b": place])
        }
    }

    @Test func `a truncated record or an unknown version is rejected`() throws {
        let text = NodeRecord(
            cluster: ClusterID(high: 1, low: 2), node: 3, incarnation: Incarnation(4),
            store: StoreID(high: 5, low: 6), isFounder: true
        ).text
        #expect(NodeRecord(text) != nil)
        for count in 0..<text.utf8.count - 2 {
            #expect(NodeRecord(String(text.prefix(count))) == nil)
        }
        #expect(NodeRecord(text.replacing("\"version\": 1", with: "\"version\": 3")) == nil)
    }

    @Test func `a record says whether its folder is encrypted`() {
        var record = NodeRecord(
            cluster: ClusterID(high: 1, low: 2), node: 3, incarnation: Incarnation(4),
            store: StoreID(high: 5, low: 6), isFounder: true)
        #expect(record.text.contains("\"version\": 1"))
        record.isEncrypted = true
        #expect(record.text.contains("\"version\": 2"))
        #expect(NodeRecord(record.text) == record)
    }
}
