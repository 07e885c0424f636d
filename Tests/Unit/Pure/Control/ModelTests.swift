import Control
import ControlModel
import KeyValue
import RandomDraws
import RocksDB
import Schema
import TestSupport
import Testing

/// Long random workloads on every store. The control group must answer as the model does, and its
/// rows must stay consistent.
@Suite struct ModelTests {
    /// Limits that are low enough for a workload to reach all of them.
    static var limits: ControlLimits {
        var limits = ControlLimits()
        limits.nodeCountMax = 5
        limits.tokenCountMax = 2
        limits.tokenTimeMax = 400 * ControlGroup.second
        limits.zoneCountMax = 3
        limits.shardCountMax = 5
        limits.slotChangeCountMax = 6
        limits.accountCountMax = 7
        limits.groupCountMax = 4
        limits.memberCountOfGroupMax = 3
        limits.membershipCountMax = 2
        limits.domainCountMax = 1
        limits.accountTokenCountMax = 3
        limits.loginNetworkCountMax = 2
        limits.sharedFailureFactor = 2
        limits.requestCountMax = 4
        limits.requestTime = 60 * ControlGroup.second
        return limits
    }

    @Test(arguments: 0..<16 as Range<UInt64>)
    func `answers as a naive model does`(_ seed: UInt64) throws {
        var group = try ControlGroup(limits: Self.limits)
        var model = Model(limits: Self.limits, time: group.time)
        var workload = Workload(seed: seed)
        if seed % 2 == 1 {
            try group.done(.set("audit.max-entries", 100))
            _ = model.apply(.set("audit.max-entries", 100), time: group.time)
        }
        for step in 0..<1_500 {
            let place = "seed \(seed), step \(step)"
            group.isSelfService = step / 300 % 2 == 1 && step % 4 != 0
            model.isSelfService = group.isSelfService
            group.actor = workload.actor(model)
            model.actor = group.actor
            if workload.draws.chance(2) {
                group.time += UInt64(workload.draws.below(100)) * ControlGroup.second
            }
            let command = workload.command(model)
            let tried = workload.draws.chance(20) ? try group.attempt(command) : nil
            if tried == nil, step % 5 == 0 {
                group.request = ControlRequest(
                    id: FixedBytes { _ in UInt8(step % 7) }, digest: ControlGroup.bytes(step % 3),
                    memo: [UInt8(step % 256)])
            }
            var answer = try group.apply(command)
            model.request = group.request.take()
            if let tried {
                let isSame =
                    if case .refused(let error) = tried {
                        error.code == answer.refused?.code
                    } else {
                        tried == .trial(answer)
                    }
                try #require(isSame, "\(place): \(command), tried first, gave \(tried)")
            }
            let expected = model.apply(command, time: group.time)
            model.request = nil
            if let refused = answer.refused {
                #expect(!refused.description.contains("?"), "\(place): \(refused)")
                answer.refused = ControlError(code: refused.code)
            }
            let isEqual = answer == expected
            try #require(isEqual, "\(place): \(command) gave \(answer), not \(expected)")
            if workload.draws.chance(5) { try sweep(&group, &model) }
            if step % 50 == 0 || step == 1_499 {
                group.actor = 0
                try #require(try group.problems() == [], "\(place)")
                for exchange in model.exchanges(countMax: UInt32(1 + workload.draws.below(5))) {
                    let answer = try group.ask(exchange.question)
                    let isRight = answer == exchange.answer
                    try #require(isRight, "\(place): \(exchange.question) gets \(answer)")
                }
            }
        }
    }

    /// Other tests cover the errors that the workload rarely or never causes.
    @Test func `the workload covers every command and nearly every error`() throws {
        let rare: Set<ControlErrorCode> = [
            .isTeam,  // `TeamTests` covers it.
            .onHold, .noHold, .tooManyHolds,  // `HoldTests` covers them.
            // See `RegionTests`.
            .noRegion, .otherRegion, .regionNotReady, .noEmptySlots, .regionInUse,
            .noColdStore, .coldStoreExists,  // See `ColdStoreTests`.
            .accountContained, .administratorProtected, .notProvisioned, .identityFixed,
            .malformed, .noCluster, .forbidden, .lastCertificate, .nodeRemoved, .roleMissing,
            .shardTooSmall, .tokenUsedUp, .tooManyNodes, .requestReused, .readLimit,
            .challengeUsed, .ssoRequired, .identityTaken, .otherIdentity, .noPasskey,
            .tooManyPasskeys,
        ]
        var done: Set<String> = []
        var errors: Set<ControlErrorCode> = []
        for seed in 100..<112 as Range<UInt64> {
            var group = try ControlGroup(limits: Self.limits)
            var model = Model(limits: Self.limits, time: group.time)
            var workload = Workload(seed: seed)
            for _ in 0..<1_500 {
                if workload.draws.chance(5) { try sweep(&group, &model) }
                let command = workload.command(model)
                let answer = try group.apply(command)
                _ = model.apply(command, time: group.time)
                if let refused = answer.refused { errors.insert(refused.code) }
                let name = "\(command)".prefix { $0 != "(" }
                if answer.refused == nil { done.insert(String(name)) }
            }
        }
        let missed = Set(ControlErrorCode.allCases).subtracting(errors).subtracting(rare)
        #expect(missed == [], "\(missed)")
        // The count excludes the commands that create a cluster and that sweep.
        #expect(done.count == 47, "\(done.sorted())")
    }

    /// Sweeps until nothing is due, as a leader does.
    private func sweep(_ group: inout ControlGroup, _ model: inout Model) throws {
        group.actor = 0
        while let due = try group.due(), due <= group.time {
            try group.done(.sweep(SweepControl()))
        }
        model.actor = 0
        _ = model.apply(.sweep(SweepControl()), time: group.time)
    }

    /// One replica is on disk and one in memory. Each flushes, and restarts from a copy, at random
    /// times.
    @Test(arguments: 0..<8 as Range<UInt64>)
    func `two replicas give the same answers and hold the same rows`(_ seed: UInt64) throws {
        try withFolder { folder in
            var stores: [any Store] = [
                MemoryStore(on: InMemoryDisk()), try RocksStore(in: folder + "/0"),
            ]
            var groups = try stores.map { try ControlGroup(limits: Self.limits, on: $0) }
            var model = Model(limits: Self.limits, time: groups[0].time)
            var workload = Workload(seed: seed)
            var draws = SeededRandom(seed: seed + 1)
            for step in 0..<400 {
                let command = workload.command(model)
                let answers = try groups.indices.map { try groups[$0].apply(command) }
                try #require(answers[0] == answers[1], "seed \(seed), step \(step)")
                _ = model.apply(command, time: groups[0].time)
                for place in groups.indices where draws.chance(10) {
                    try groups[place].rows.write(to: stores[place])
                    guard draws.chance(15) else { continue }
                    stores[place] =
                        place == 0
                        ? MemoryStore(on: InMemoryDisk())
                        : try RocksStore(in: "\(folder)/\(step + 1)")
                    try groups[place].move(to: stores[place])
                }
            }
            let isEqual = try groups[0].rows.pairs() == groups[1].rows.pairs()
            #expect(isEqual, "seed \(seed)")
        }
    }

    /// The inputs are random bytes, and commands with corrupted bytes.
    @Test(arguments: 0..<12 as Range<UInt64>)
    func `a corrupted command is never partly applied`(_ seed: UInt64) throws {
        var group = try ControlGroup(limits: Self.limits)
        var workload = Workload(seed: seed)
        var model = Model(limits: Self.limits, time: group.time)
        var draws = SeededRandom(seed: seed)
        for _ in 0..<400 {
            let body = workload.command(model)
            var bytes = try ControlCommand(actor: 0, origin: "test", body: body).encoded()
            for _ in 0..<draws.below(4) {
                bytes[draws.below(bytes.count)] = UInt8(draws.below(256))
            }
            if draws.chance(20) { bytes.removeLast(draws.below(bytes.count)) }
            let before = try group.rows.pairs()
            let answer = try ControlAnswer(decoding: group.apply(bytes: bytes))
            let isUnchanged = try group.rows.pairs() == before
            #expect(answer.refused == nil || isUnchanged)
            if answer.refused == nil { _ = model.apply(body, time: group.time) }
        }
        #expect(try group.problems() == [])
    }

    /// Puts extreme values into every field of a query and a command.
    @Test(arguments: 0..<12 as Range<UInt64>)
    func `a corrupted query does no harm`(_ seed: UInt64) throws {
        let group = try ControlGroup(limits: Self.limits)
        var draws = SeededRandom(seed: seed)
        for _ in 0..<400 {
            let number = draws.pick([0, 1, .max, .max - 1, 1 << 63] as [UInt64])
            let count = draws.pick([0, 1, .max] as [UInt32])
            let question: ControlQueryQuestion = draws.pick([
                .nodes(NodesQuery(after: number, countMax: count)),
                .node(NodeQuery(node: number)), .node(NodeQuery()),
                .shards(ShardsQuery(after: number, countMax: count, node: number)),
                .slots(SlotsQuery(after: number)),
                .moves(MovesQuery(after: number, countMax: count, isActive: true)),
                .accounts(AccountsQuery(after: number, countMax: count, domain: "\0")),
                .account(AccountQuery()), .audit(AuditQuery(before: number, countMax: count)),
                .members(MembersQuery(group: number, after: number, countMax: count)),
                .zones(ZonesQuery(after: "\u{10ffff}", countMax: count)),
                .credentials(CredentialsQuery(account: AccountQuery(account: number))),
                .settings(SettingsQuery()), .due(ControlDueQuery()),
            ])
            let query = ControlQuery(actor: draws.pick([0, 0, 1, number]), question: question)
            _ = try group.machine.answer(query, from: group.rows)
            guard var bytes = try? query.encoded() else { continue }
            for _ in 0..<draws.below(4) {
                bytes[draws.below(bytes.count)] = UInt8(draws.below(256))
            }
            _ = try ControlQueryAnswer(decoding: group.machine.answer(bytes, from: group.rows))
        }
    }
}
