import Chunks
import Crypto
import Placement
import Schema
@testable import Storage
import Testing
import VirtualWorld
import World

@Suite struct TierMaintenanceTests {
    private let cluster: CodingCluster
    private var replicas: [PieceHolder] { cluster.replicas }
    private var fragments: [PieceHolder] { cluster.fragments }

    init() throws { cluster = try CodingCluster() }

    // MARK: Conversion

    @Test func `a chunk goes to fragments and back, and keeps its last use`() throws {
        try cluster.store(replicas)
        let lastUse = try cluster.pieces().lastUse
        #expect(try cluster.round() == nil && cluster.has(fragments))
        cluster.view.code = nil
        #expect(try cluster.round() == nil && cluster.has(replicas))
        #expect(
            try cluster.pieces().lastUse == lastUse && cluster.base.read() == cluster.base.content)
    }

    @Test(arguments: ["used", "small", "garbage", "no shard", "changing", "too few", "silent"])
    func `replicas stay untouched unless every condition for coding holds`(reason: String) throws {
        try cluster.store(replicas)
        switch reason {
        case "used": try cluster.store(replicas.suffix(1), age: 0)
        case "small": cluster.settings.limits.codedByteCountMin += 1
        case "garbage": cluster.metadata.isReferenced = false
        case "no shard": cluster.metadata.isReferenced = nil
        case "changing": cluster.view.next = cluster.view.current
        case "too few": cluster.view.mayCode = false
        default: cluster.stop(cluster.farFragments[0].node)
        }
        #expect(try (cluster.round() == nil) == ["used", "small", "garbage"].contains(reason))
        #expect(try cluster.has(replicas) && replicas.allSatisfy(cluster.pieces().isStored))
    }

    @Test func `a conversion is finished for a chunk in use, and passes that use on`() throws {
        try cluster.store(fragments)
        try cluster.store(replicas, age: 0)
        let lastUse = try cluster.pieces().lastUse
        try cluster.round()
        #expect(try cluster.has(fragments) && cluster.pieces().lastUse == lastUse)
    }

    @Test func `under load the holders remove their pieces in turn`() throws {
        try cluster.store(replicas + fragments)
        cluster.makeBusy()
        let marks = try cluster.condemn(fragments)
        let began = cluster.base.simulator.now
        try cluster.remove(marks)
        #expect(cluster.base.simulator.now - began >= ForegroundLoad.slicePause * fragments.count)
        #expect(try cluster.has(replicas))
    }

    @Test func `the late removal of an opposite conversion takes nothing`() throws {
        try cluster.store(replicas + fragments)
        let marks = try cluster.condemn(fragments)
        try cluster.round()
        try cluster.remove(marks)
        #expect(try cluster.has(fragments))
    }

    @Test(arguments: ["condemned", "removed", "stopped", "newer epoch"])
    func `nothing is removed if one holder changes after the listing`(change: String) throws {
        try cluster.store(replicas + fragments)
        let (listed, holder) = (try cluster.pieces(), cluster.farFragments[0])
        switch change {
        case "condemned": try cluster.condemn([holder])
        case "removed": try cluster.remove(cluster.condemn([holder]))
        case "stopped": cluster.stop(holder.node)
        default: try cluster.run(on: holder.node) { await $0.node.follow($1.epoch + 1) }
        }
        let moved = try cluster.run {
            await $0.convert([listed], to: CodingCluster.warm, $1) { old, _ in old.kind == .replica
            }
        }
        #expect(try moved.isEmpty && cluster.pieces().holders(of: .replicas).count == 3)
    }

    @Test func `a round isn't finished while all holders of a code are behind`() throws {
        let others = ReadCluster.members(1...6).filter { $0.node != cluster.collector }
        cluster.view.fragmentTables[ReadCluster.code] = FragmentTable(
            ReadCluster.code, for: others, after: nil)
        try cluster.store(fragments)
        cluster.view.code = nil
        cluster.view.epoch += 1
        #expect(try cluster.round()?.hasSuffix("doesn't answer") == true)
    }

    @Test func `a replica with wrong bytes is never coded`() throws {
        let wrong = ReadCluster.chunk(cluster.base.content.reversed(), as: cluster.id)
        wrong.lastUse = 1
        try cluster.run { try await $0.write(wrong, as: .replicas, $1) }
        #expect(try cluster.round() != nil && cluster.has(replicas))
    }

    // MARK: Repair

    @Test func `two repairs at once copy a damaged replica only once`() throws {
        try cluster.store(replicas)
        cluster.base.machines[cluster.collector]?.disk.flipBit(8 * 72, of: "00000001.volume")
        let count = try cluster.run { [id = cluster.id] maintenance, view in
            try? await maintenance.node.scrub(id, .replica)
            let other = await Task(executorPreference: maintenance.client.lane) {
                await maintenance.repairDamaged(view)
            }
            await maintenance.repairDamaged(view)
            await other.value
            return await maintenance.report().repairedCount
        }
        #expect(count == 1)
    }

    @Test func `missing fragments are counted and rebuilt, even without the shards`() throws {
        try cluster.store(fragments[1...4])
        cluster.metadata.isReferenced = nil
        #expect(try cluster.repair().belowTargetCount == 1 && cluster.has(fragments))
        #expect(try cluster.repair().belowTargetCount == 0)
    }

    @Test(arguments: [1, 2])
    func `under load a rebuild pays for what it reads, unless it is urgent`(lostCount: Int) throws {
        try cluster.store(fragments.dropFirst(lostCount))
        cluster.settings.repairRateBusy = cluster.base.content.count / 10
        cluster.makeBusy()
        let began = cluster.base.simulator.now
        try cluster.repair()
        let seconds = (cluster.base.simulator.now - began).components.seconds
        #expect(try cluster.has(fragments) && (lostCount == 1 ? 11...14 : 0...2).contains(seconds))
    }

    @Test func `another owner counts the fragments of a silent collector`() throws {
        try cluster.store(fragments)
        cluster.stop(cluster.collector)
        #expect(try cluster.repair(on: replicas[1].node).belowTargetCount == 1)
    }

    @Test(arguments: [false, true])
    func `repair undoes neither a deletion nor a conversion`(isConverted: Bool) throws {
        let held = fragments[1...] + (isConverted ? replicas : [])
        try cluster.store(held)
        cluster.metadata.isReferenced = isConverted
        #expect(try cluster.repair().belowTargetCount == 0 && cluster.has(held))
    }

    @Test(arguments: [false, true, nil])
    func `a replica that missed its deletion counts only if it may be needed`(isReferenced: Bool?)
        throws
    {
        try cluster.store(replicas)
        for owner in replicas.dropFirst().map(\.node) {
            try cluster.run { [id = cluster.id] maintenance, view in
                let numbers = try await maintenance.client.condemn([id], at: owner, view.epoch)
                try await maintenance.client.delete([(id, numbers[0])], at: owner, view.epoch)
            }
        }
        cluster.metadata.isReferenced = isReferenced
        var count: UInt64 = 0
        for owner in replicas.map(\.node) {
            count += try cluster.run(on: owner) { maintenance, _ in
                _ = await maintenance.compareReplicas()
                return await maintenance.report().belowTargetCount
            }
        }
        #expect(try cluster.has(replicas.prefix(1)) && count == (isReferenced == false ? 0 : 1))
    }

    @Test(arguments: [5, 6])
    func `replicas are repaired unless all fragments exist`(count: Int) throws {
        try cluster.store(fragments.prefix(count) + replicas.suffix(1))
        try cluster.run { maintenance, _ in _ = await maintenance.compareReplicas() }
        #expect(try cluster.pieces().holders(of: .replicas).count == (count == 6 ? 1 : 2))
    }

    @Test(arguments: [5, 6])
    func `a replica that a conversion has removed is never reported as missing`(count: Int) throws {
        try cluster.store(fragments.prefix(count) + replicas.suffix(1))
        let wasReported = try cluster.run { maintenance, _ in
            let compare: @Sendable (isolated StorageMaintenance) async -> Void = {
                _ = await $0.compareReplicas()
            }
            let lane = await maintenance.client.lane
            Task(executorPreference: lane) { await compare(maintenance) }
            var wasReported = false
            for _ in 0..<20_000 {
                await lane.sleep(.microseconds(100))
                if maintenance.backlogs.comparison != nil { wasReported = true }
            }
            return wasReported
        }
        #expect(wasReported == (count == 5))
    }

    @Test func `a chunk is lost only if all holders answer, and its fragments stay`() throws {
        func search() throws -> [Digest]? {
            try cluster.run { [cluster] in await $0.lost(among: [cluster.id], countMax: 1, $1) }
        }
        let held = fragments.filter { !cluster.farFragments.contains($0) }
        try cluster.store(held)
        #expect(try cluster.repair().lost == ["\(cluster.id)"] && search() == [cluster.id])
        cluster.view.code = nil
        #expect(try cluster.round() != nil && cluster.has(held))
        cluster.stop(cluster.farFragments[0].node)
        #expect(try cluster.repair().lost.isEmpty && search() == nil)
    }

    // MARK: Rebalancing

    @Test func `a new holder writes its condemned fragment again`() throws {
        let new = cluster.move(fragments[1])
        try cluster.store(fragments + [new])
        let marks = try cluster.condemn([new])
        #expect(try cluster.takeOver())
        try cluster.remove(marks)
        #expect(try cluster.has(fragments + [new]))
    }

    @Test func `a new holder needs three lists, under the new epoch`() throws {
        _ = cluster.move(fragments[1])
        cluster.view.epoch = 2
        for holder in fragments.prefix(3) {
            #expect(try !cluster.takeOver())
            try cluster.run(on: holder.node) { await $0.node.follow($1.epoch) }
        }
        #expect(try cluster.takeOver())
    }

    @Test(arguments: [false, true])
    func `too few fragments wait for a silent holder, or for replicas`(hasReplicas: Bool) throws {
        let old = cluster.farFragments[0]
        try cluster.store(fragments.filter { $0 != old }.prefix(3))
        let new = cluster.move(old)
        cluster.stop(old.node)
        #expect(try !cluster.takeOver())
        if hasReplicas {
            try cluster.store(replicas)
        } else {
            cluster.view.addresses[old.node] = nil
        }
        #expect(try cluster.takeOver() && cluster.pieces().isStored(at: new) == hasReplicas)
    }

    @Test(arguments: [PieceKind.replica, ReadCluster.code.kinds[0]])
    func `a stray completes the chunk's present form, and is removed`(kind: PieceKind) throws {
        try cluster.store(
            fragments.suffix(3) + [PieceHolder(kind: kind, node: CodingCluster.outsider)])
        try cluster.handOff()
        #expect(try cluster.has(fragments))
    }

    @Test(arguments: [false, true])
    func `a stray of an unreadable chunk is deleted only as garbage`(isReferenced: Bool) throws {
        let stray = PieceHolder(kind: fragments[0].kind, node: CodingCluster.outsider)
        try cluster.store([stray])
        cluster.metadata.isReferenced = isReferenced
        try cluster.handOff()
        try cluster.deleteGarbage(on: stray.node, day: 1)
        #expect(try cluster.has(isReferenced ? [stray, fragments[0]] : []))
    }

    @Test func `replicas are compared during a slow handoff`() throws {
        try cluster.store(replicas + [PieceHolder(kind: .replica, node: CodingCluster.outsider)])
        (cluster.settings.repairRate, cluster.settings.warmAfter) = (1, nil)
        let age = try cluster.run(on: CodingCluster.outsider) { maintenance, _ in
            let lane = await maintenance.client.lane
            let tasks = Task(executorPreference: lane) {
                await maintenance.run()
            }
            await maintenance.pause(.seconds(60))
            let age = maintenance.node.clock.time - maintenance.statistics.checked
            maintenance.end()
            await tasks.value
            return Duration.nanoseconds(age)
        }
        #expect(try age < .seconds(20) && cluster.has(replicas))
    }

    // MARK: Garbage

    @Test(arguments: [false, true])
    func `fragments are deleted after the wait, unless a file needs them`(isNeeded: Bool) throws {
        try cluster.store(fragments)
        cluster.metadata.isReferenced = false
        for _ in 0..<2 {
            try cluster.run { maintenance, _ in _ = await maintenance.searchForGarbage() }
        }
        try cluster.deleteGarbage(day: 0)
        #expect(try cluster.has(fragments) && cluster.base.storedByteCount() == nil)
        cluster.metadata.isReferenced = isNeeded
        try cluster.deleteGarbage(day: 1)
        #expect(try cluster.has(isNeeded ? fragments : []))
    }
}
