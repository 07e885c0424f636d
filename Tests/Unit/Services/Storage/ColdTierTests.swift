import Chunks
import Crypto
import Placement
import Schema
@testable import Storage
import Testing
import VirtualWorld
import World

@Suite struct ColdTierTests {
    private let cluster: ColdCluster
    private var store: ColdCluster.Store { cluster.store }

    init() throws { cluster = try ColdCluster() }

    // MARK: Moves

    @Test func `a cold chunk is readable, but counts as stored only after it was warmed`() throws {
        #expect(try cluster.move() && cluster.replicaCount() == 0 && cluster.readError() == nil)
        let (id, base) = (cluster.id, cluster.base)
        #expect(
            try base.run { try await $0.storedByteCounts(of: [id], until: base.deadline) } == [nil])
        #expect(try base.run { try await $0.warm(id, until: base.deadline) })
        #expect(try !base.run { try await $0.warm(id, until: base.deadline) })
        #expect(store.names.count == 1)
    }

    @Test func `each move writes an object under a new name, and deletes the older one`() throws {
        try cluster.move()
        let older = store.names
        try cluster.run { _ in try await cluster.upload() }
        #expect(try cluster.move())
        #expect(store.names.count == 1 && store.names != older)
    }

    @Test func `replicas that are written while the object is on its way stay`() throws {
        store.onPut = { bytes in
            try await cluster.upload()
            return bytes
        }
        try cluster.move()
        #expect(try cluster.replicaCount() == 3)
    }

    @Test func `a move doesn't delete the object of a move that overlaps it`() throws {
        store.onPut = { bytes in
            _ = await cluster.moveToCold()
            return bytes
        }
        try cluster.move()
        #expect(store.names.count == 2)
    }

    @Test(arguments: ["dropped", "cut", "damaged", "refused"])
    func `a write that the store mistreats removes nothing`(fault: String) throws {
        try cluster.move()
        let older = store.names[0]
        try cluster.run { collector in
            try await cluster.upload()
            if fault == "damaged" { collector.cold.putCount = 100 }
        }
        store.onPut = { bytes in
            guard fault != "refused" else { throw ColdCluster.Store.Down() }
            return ["cut": Array(bytes.dropLast()), "damaged": Array(bytes.reversed())][fault]
        }
        #expect(try !cluster.move())
        #expect(try cluster.replicaCount() == 3 && store.names.contains(older))
    }

    @Test func `nothing moves to a store that has lost data, or is being removed`() throws {
        cluster.view.coldStore?.loss = "lost"
        #expect(try !cluster.move())
        cluster.view.coldStore?.loss = nil
        cluster.view.coldStore?.isRemoving = true
        #expect(try !cluster.move() && store.names.isEmpty)
    }

    // MARK: Reads

    @Test func `only a store that answers and has its marker proves a loss`() throws {
        try cluster.move()
        store.isDown = true
        #expect(cluster.readError() == .coldStoreUnavailable)
        (store.isDown, store.objects) = (false, [:])
        #expect(cluster.readError() == .coldStoreUnavailable)
        store.objects[ColdBucket.marker] = []
        #expect(cluster.readError() == .refused(.missing))
    }

    @Test func `a cold chunk that is read in parts stays in memory for a while`() throws {
        try cluster.move()
        let (id, base) = (cluster.id, cluster.base)
        func read(_ range: Range<Int>) throws -> Int {
            try base.run {
                try await $0.readCold(.init(id: id, range: range, deadline: base.deadline))
            }.bytes.byteCount
        }
        #expect(try read(0..<1) == 1 && read(1..<3) == 2)
        store.isDown = true
        #expect(try read(3..<6) == 3)
        base.simulator.run(for: .seconds(30))
        #expect(throws: StorageError.self) { try read(3..<6) }
    }

    @Test func `a damaged object is reported and kept`() throws {
        try cluster.move()
        cluster.damageObjects()
        #expect(cluster.readError() == .refused(.damaged))
        #expect(!cluster.metadata.steps.isEmpty && store.names.count == 1)
    }

    @Test func `a name decrypts only unchanged and under its own key`() throws {
        try cluster.move()
        let (name, names) = (store.names[0], ColdNames(key: ColdCluster.key))
        #expect(names.chunk(of: name) == cluster.id && !name.contains(cluster.id.hex.prefix(12)))
        #expect(ColdNames(key: ColdCluster.key.map { $0 + 1 }).chunk(of: name) == nil)
        for other in [
            "", "-", "/-", "0" + name, name + "0", name + ".", name.uppercased(),
            String(name.dropLast(2)),
        ] {
            #expect(names.chunk(of: other) == nil)
        }
    }

    // MARK: Garbage collection

    @Test func `garbage is deleted after seven days on every shard's clock`() throws {
        try cluster.move()
        store.objects["notes.txt"] = [1]
        cluster.metadata.isReferenced = false
        try cluster.collect(on: 1...2)
        try cluster.collect(on: 8...20)
        cluster.metadata.isReferenced = nil
        try cluster.collect(on: 9...9)
        #expect(cluster.readError() == nil)
        cluster.metadata.isReferenced = false
        try cluster.collect(on: 9...9)
        #expect(store.names == ["notes.txt"])
    }

    @Test func `a new reference saves an object, and its wait starts over`() throws {
        try cluster.move()
        for (day, isReferenced) in [(UInt64(0), false), (10, true), (20, false), (26, false)] {
            cluster.metadata.isReferenced = isReferenced
            try cluster.collect(on: day...day)
            #expect(cluster.readError() == nil)
        }
    }

    @Test func `a collector lists all objects of its partitions, and no others`() throws {
        let chunks = (1...60).map { ReadCluster.chunk([UInt8](repeating: 1, count: $0)) }
        let (counted, own) = try cluster.run { collector in
            for chunk in chunks { _ = try await cluster.bucket.put(chunk) }
            _ = await collector.collectColdGarbage()
            return (
                collector.cold.totals.byteCount,
                chunks.filter { collector.collects($0.id, cluster.view) }
            )
        }
        #expect(own.count > 1 && counted == own.map(\.byteCount).reduce(0, +))
    }

    // MARK: Removal and verification

    /// Runs a round of a removal whose epoch these nodes know. Returns whether the store was forgotten.
    private func remove(knownTo nodes: [UInt64] = Array(1...6)) throws -> Bool {
        cluster.view.epoch = 2
        cluster.view.coldStore?.isRemoving = true
        try cluster.run { collector in
            for node in nodes { await cluster.base.nodes[node]?.follow(2) }
            _ = await collector.emptyColdStore()
        }
        return cluster.metadata.steps.contains(.forget(ForgetColdStore(epoch: 2)))
    }

    @Test func `a store is forgotten only when all nodes know of its removal`() throws {
        try cluster.move()
        #expect(try !remove(knownTo: cluster.view.owners(of: cluster.id)))
        #expect(try cluster.replicaCount() == 3)
        #expect(try remove() && store.objects.isEmpty)
    }

    @Test func `a store that leaves an object out of its listing isn't forgotten`() throws {
        try cluster.move()
        store.hidden = Set(store.names)
        #expect(try !remove())
        store.hidden = []
        #expect(try remove() && cluster.replicaCount() == 3)
    }

    @Test func `an object stays while an owner can't store its chunk`() throws {
        try cluster.move()
        cluster.base.silence(cluster.view.current.owners(of: cluster.id.partition)[2])
        #expect(try !remove(knownTo: []) && store.names.count == 1)
    }

    private func verify() throws -> ColdVerdict? {
        cluster.view.coldStore?.verification = ColdVerification(number: 1, percent: 100)
        cluster.metadata.steps = []
        try cluster.run { _ = await $0.verifyColdStore() }
        guard case .verdict(let verdict) = cluster.metadata.steps.last else { return nil }
        return verdict
    }

    @Test func `a verification deletes a damaged object only if the disks have its chunk`() throws {
        try cluster.move()
        #expect(try verify()?.lostCount == 0)
        cluster.damageObjects()
        #expect(try verify()?.lostCount == 1 && store.names.count == 1)
        try cluster.run { _ in try await cluster.upload() }
        #expect(try verify()?.repairedCount == 1 && store.names.isEmpty)
    }

    @Test func `a verification finds a missing object, but gives no verdict in an outage`() throws {
        try cluster.move()
        store.isDown = true
        #expect(try verify() == nil)
        (store.isDown, store.objects) = (false, [ColdBucket.marker: []])
        #expect(try verify()?.lostCount == 1)
    }
}
