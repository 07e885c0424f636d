import Drive
import DriveModel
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

    static let byteCountMax: UInt64 = 24_000

    /// Normalises with Foundation, which a drive does not use.
    static let normalised: @Sendable (String) -> String = {
        $0.precomposedStringWithCanonicalMapping
    }

    @Test(arguments: 0..<12 as Range<UInt64>)
    func `answers as a naive model does`(_ seed: UInt64) throws {
        var shard = try Shard(limits: Self.limits, byteCountMax: Self.byteCountMax)
        var model = Model(
            limits: Self.limits, owner: Shard.owner, time: shard.time,
            byteCountMax: Self.byteCountMax, normalised: Self.normalised)
        var workload = Workload(seed: seed)
        for step in 0..<300 {
            let transaction = workload.transaction(model, on: Shard.drive)
            var answer = try shard.apply(transaction)
            let expected = model.apply(transaction, time: shard.time, answered: answer)
            if let refused = answer.refused {
                answer.refused = DriveError(code: refused.code, operation: refused.operation)
            }
            try #require(
                answer == expected, "seed \(seed), step \(step): \(transaction) gave \(answer)")
            if workload.draws.chance(10) {
                try shard.sweep()
                model.sweep(time: shard.time)
            }
            if step % 20 == 0 || step == 299 {
                try #require(try shard.problems() == [], "seed \(seed), step \(step)")
                try compare(shard, model, &workload.draws, "seed \(seed), step \(step)")
                try compareForAll(
                    shard, model, &workload.draws, "seed \(seed), step \(step)")
            }
        }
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

    /// Compares all of the owner's queries with the model.
    private func compare(
        _ shard: Shard, _ model: Model, _ draws: inout SeededRandom, _ place: String
    ) throws {
        var shard = shard
        shard.actor = Actor(user: Shard.owner)
        for (number, item) in model.items.sorted(by: { $0.key < $1.key }) {
            let stat = try #require(try shard.stat(number), "\(place): \(number)")
            try #require(stat.details == item.details, "\(place): \(number)")
            try #require(stat.isStarred == item.stars.contains(Shard.owner), "\(place): \(number)")
            try #require(
                stat.info.entry.revision == item.revision
                    && stat.info.entry.modified == item.modified && stat.info.name == item.name
                    && stat.info.parent == item.parent && stat.info.entry.type == item.type,
                "\(place): \(number)")
            try #require(
                stat.info.entry.checksum == item.versions.last?.checksum, "\(place): \(number)")
            try compareVersions(number, item, shard, draws.below(3), place)
            guard item.kind == .folder, number != WellKnownItem.trash else { continue }
            for order in [ListOrder.name, .size, .time, .type] {
                let isDescending = draws.chance(50)
                let listed = try shard.items(
                    in: number, by: order, isDescending: isDescending,
                    countMax: UInt32(1 + draws.below(5))
                ).map(\.entry.item)
                let sorted = model.sorted(model.children(of: number), by: order).map(\.number)
                try #require(
                    listed == (isDescending ? sorted.reversed() : sorted),
                    "\(place): \(number) by \(order)")
            }
        }
        try compareSums(shard, model, place)
        guard case .audit(let audit) = try shard.ask(.audit(DriveAuditQuery(countMax: 1_000)))
        else {
            Issue.record("\(place): no audit rows")
            return
        }
        try #require(audit.items.map(\.row) == model.keptAudits(), "\(place): the audit rows")
        let kept = model.changes.suffix(Int(model.limits.changeCountMax))
        let changes = try shard.changes(after: UInt64(model.changes.count - kept.count))
        try #require(changes.map(\.change) == Array(kept), "\(place): the feed")
    }

    private func compareVersions(
        _ number: UInt64, _ item: Model.Item, _ shard: Shard, _ draw: Int, _ place: String
    ) throws {
        let versions = try shard.versions(of: number, countMax: UInt32(1 + draw))
        try #require(
            versions.map(\.number) == item.versions.map(\.number).reversed(), "\(place): \(number)")
        try #require(
            versions.map(\.version.checksum) == item.versions.map(\.checksum).reversed(),
            "\(place): \(number)")
        try #require(
            versions.map(\.isKept) == item.versions.map(\.isKept).reversed(), "\(place): \(number)")
        try #require(
            versions.map(\.version.byteCount) == item.versions.map(\.byteCount).reversed(),
            "\(place): \(number)")
    }

    private func compareSums(_ shard: Shard, _ model: Model, _ place: String) throws {
        let row = try #require(try shard.row())
        try #require(
            row.byteCountUsed == model.byteCountUsed && row.byteCountUsed <= row.byteCountMax
                && row.byteCountOfMetadata == model.byteCountOfMetadata
                && row.byteCountReserved == model.byteCountReserved, "\(place): the quota")
        let alive = model.chunks
        for (id, isReferenced) in zip(
            Workload.chunkIDs, try shard.areReferenced(Workload.chunkIDs))
        {
            try #require(isReferenced || !alive.contains(id), "\(place): chunk \(id[0])")
        }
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

    /// The inputs are random bytes, and commands with corrupted bytes.
    @Test(arguments: 0..<10 as Range<UInt64>)
    func `a corrupted command is never partly applied`(_ seed: UInt64) throws {
        var shard = try Shard(limits: Self.limits)
        var workload = Workload(seed: seed)
        let model = Model(limits: Self.limits, owner: Shard.owner, time: shard.time)
        var draws = SeededRandom(seed: seed)
        for _ in 0..<200 {
            let transaction = workload.transaction(model, on: Shard.drive)
            var bytes = try DriveCommand(body: .transaction(transaction)).encoded()
            for _ in 0..<draws.below(4) {
                bytes[draws.below(bytes.count)] = UInt8(draws.below(256))
            }
            if draws.chance(20) { bytes.removeLast(draws.below(bytes.count)) }
            let before = try shard.rows.pairs()
            let answer = try DriveAnswer(decoding: shard.apply(bytes: bytes))
            let isUnchanged = try shard.rows.pairs() == before
            #expect(answer.refused == nil || isUnchanged)
        }
        #expect(try shard.problems() == [])
    }
}
