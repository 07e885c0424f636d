import Drive
import DriveModel
import DriveShards
import Foundation
import KeyValue
import RandomDraws
import RocksDB
import Schema
import TestSupport
import Testing

/// Long random workloads on every store. The drive must answer as the model does, and its rows must
/// stay consistent.
@Suite struct ModelTests {
    /// Limits that are low enough for a workload to reach all of them.
    static var limits: Limits {
        var limits = Limits()
        limits.depthMax = 5
        limits.childCountMax = 9
        limits.itemCountMax = 60
        limits.copiedCountMax = 12
        limits.unorderedCountMax = 4
        limits.propertyCountMax = 3
        limits.tagCountMax = 2
        limits.changeCountMax = 40
        limits.raisedChangeCount = 7
        limits.uploadCountMax = 3
        limits.uploadTime = 25 * Shard.second
        limits.reservationTime = 8 * Shard.second
        limits.linkUploadCountMax = 2
        limits.abandonedByteCountMin = 0
        limits.freeChunkCount = 1
        limits.trashTime = 30 * Shard.second
        limits.versionCount = 3
        limits.versionAge = 20 * Shard.second
        limits.versionAgeMax = 60 * Shard.second
        limits.runGap = 0  // The model doesn't thin out versions.
        limits.keptVersionCountMax = 2
        limits.comparedVersionCount = 2
        limits.comparedPageCount = 1
        limits.metadataGraceMax = 1_500
        limits.sweptItemCount = 3
        limits.sweptPageCount = 1
        limits.sweptFileCount = 1
        limits.grantCountMax = 3
        limits.linkCountMax = 2
        limits.deviceCountMax = 2
        limits.commentCountMax = 3
        limits.auditCountMax = 30
        limits.noticeCountMax = 8
        return limits
    }

    /// Normalises with Foundation, which a drive does not use.
    static let normalised: @Sendable (String) -> String = {
        $0.precomposedStringWithCanonicalMapping
    }

    // With seed 51, a share reaches a drive while it is being deleted.
    @Test(arguments: Array(1...12) + [51] as [UInt64])
    func `answers as a naive model does`(_ seed: UInt64) {
        #expect(DriveSimulation(seed: seed).run() == nil)
    }

    @Test(arguments: 1...8 as ClosedRange<UInt64>)
    func `answers as a naive model does while users lock items`(_ seed: UInt64) {
        #expect(DriveSimulation(seed: seed, usesLocks: true).run() == nil)
    }

    @Test(arguments: 1...8 as ClosedRange<UInt64>)
    func `answers as a naive model does while users upload in parts`(_ seed: UInt64) {
        #expect(DriveSimulation(seed: seed, usesParts: true).run() == nil)
    }

    @Test(arguments: [1, 2, 3, 4, 5, 6, 9, 21] as [UInt64])
    func `a held drive loses nothing, and its users notice nothing`(_ seed: UInt64) {
        #expect(DriveSimulation(seed: seed, usesHolds: true).run() == nil)
    }

    /// A refusal contains no names, so the model must predict the name that the drive chose.
    @Test func `the model keeps an item's name where the drive does`() throws {
        var shard = try Shard(limits: Self.limits)
        var model = Model(limits: Self.limits, owner: Shard.owner, time: shard.time)
        func answers(_ operations: DriveOperation...) throws -> (DriveAnswer, DriveAnswer) {
            let transaction = DriveTransaction(
                drive: Shard.drive, actor: shard.actor, operations: operations)
            var answer = try shard.apply(transaction)
            let expected = model.apply(transaction, time: shard.time, answered: answer)
            if let refused = answer.refused {
                answer.refused = DriveError(code: refused.code, operation: refused.operation)
            }
            return (answer, expected)
        }
        let (made, _) = try answers(
            DriveOperation(action: .make("x.txt")),
            DriveOperation(action: .make("x.txt", in: WellKnownItem.root, .file, .rename)))
        let second = try #require(made.results.last?.item)
        let expectation = Expectation(
            item: .item(second), revision: try #require(made.results.last?.revision))
        let (answer, expected) = try answers(
            DriveOperation(action: .rename(second, "x.txt", .rename)),
            DriveOperation(
                expectations: [expectation],
                action: .setStar(SetStar(item: .item(second), isStarred: true))),
            DriveOperation(action: .make("x.txt")))
        #expect(answer.refused?.code == .nameTaken)
        #expect(answer == expected)
    }

    /// One replica is on disk and one in memory. Each flushes, and restarts from a copy, at random
    /// times.
    @Test(arguments: 0..<6 as Range<UInt64>)
    func `two replicas give the same answers and hold the same rows`(_ seed: UInt64) throws {
        try withFolder { folder in
            var stores: [any Store] = [
                MemoryStore(on: InMemoryDisk()), try RocksStore(in: folder + "/0"),
            ]
            var shards = try stores.map { try Shard(limits: Self.limits, on: $0) }
            var model = Model(
                limits: Self.limits, owner: Shard.owner, time: shards[0].time,
                normalised: Self.normalised)
            var workload = Workload(seed: seed)
            var draws = SeededRandom(seed: seed + 1)
            for step in 0..<200 {
                let transaction = workload.transaction(model, on: Shard.drive)
                let answers = try shards.indices.map { try shards[$0].apply(transaction) }
                try #require(answers[0] == answers[1], "seed \(seed), step \(step)")
                _ = model.apply(transaction, time: shards[0].time, answered: answers[0])
                if draws.chance(10) {
                    for place in shards.indices { try shards[place].sweep() }
                    model.sweep(time: shards[0].time)
                }
                for place in shards.indices where draws.chance(10) {
                    try shards[place].rows.write(to: stores[place])
                    guard draws.chance(15) else { continue }
                    stores[place] =
                        place == 0
                        ? MemoryStore(on: InMemoryDisk())
                        : try RocksStore(in: "\(folder)/\(step + 1)")
                    try shards[place].move(to: stores[place])
                }
            }
            let isEqual = try shards[0].rows.pairs() == shards[1].rows.pairs()
            #expect(isEqual, "seed \(seed)")
        }
    }
}
