internal import Drive
internal import DriveModel
internal import RandomDraws
internal import Schema

// Deliveries between drives, which tell an account what was shared with it.
extension DriveSimulation {
    /// Delivers and clears what waits in a shard. An unreliable leader skips and repeats
    /// deliveries, and forgets to clear them.
    func deliver(from shard: SimulatedShard, isReliable: Bool) throws {
        var waiting = try deliveries(of: shard)
        for _ in 0..<(isReliable ? 50 : 1) where !waiting.isEmpty {
            // The pairs of source and target whose oldest delivery stays in the outbox.
            var blocked: Set<[UInt64]> = []
            for delivery in waiting {
                let pair = [delivery.source, delivery.target]
                var isCleared = false
                if isReliable || draws.chance(85),
                    try send(delivery, of: shard, isOldest: !blocked.contains(pair)),
                    isReliable || draws.chance(80)
                {
                    isCleared = try clear(delivery)
                }
                if !isCleared { blocked.insert(pair) }
            }
            waiting = try deliveries(of: shard)
        }
        try require(!isReliable || waiting.isEmpty, "deliveries") { "\(waiting) never arrive" }
    }

    /// Lists the outboxes of the drives that the shard serves, and compares them with the models.
    private func deliveries(of shard: SimulatedShard) throws -> [Delivery] {
        var query = DeliveriesQuery(countMax: draws.pick([1, 2, 100]))
        var found: [Delivery] = []
        repeat {
            guard case .deliveries(let page) = try shard.ask(.deliveries(query)) else { break }
            found += page.deliveries
            query.cursor = page.cursor
        } while query.cursor != nil && found.count < 10_000
        for drive in Self.drives where !deletedDrives.contains(drive) {
            let isServed = home(of: drive) === shard && moves.serves(drive)
            let sent = isServed ? models[drive]?.sentCounts ?? [:] : [:]
            let expected = sent.sorted { $0.key < $1.key }.flatMap { target, count in
                ((models[drive]?.clearedCounts[target] ?? 0)..<count).map { [target, $0 + 1] }
            }
            let listed = found.filter { $0.source == drive }.map { [$0.target, $0.sequence] }
            let counted = try isServed ? OutboxDeliveryCounts(of: drive, in: shard.rows).sent : [:]
            try require(listed == expected && counted == sent, "deliveries") {
                "shard \(shard.number) lists \(listed) for drive \(drive), and not \(expected)"
            }
        }
        return found
    }

    /// Returns whether the target has the delivery. After a gap, it resumes with the oldest one.
    private func send(_ delivery: Delivery, of shard: SimulatedShard, isOldest: Bool) throws -> Bool
    {
        var command = DeliverToDrive(
            source: delivery.source, drive: delivery.target, sequence: delivery.sequence,
            delivery: delivery.row, series: shard.number)
        guard let answer = try send(command) else { return false }
        guard let gap = answer.refused else { return true }
        guard isOldest else { return false }
        command.after = DeliveryPlace(series: gap.value ?? 0, sequence: gap.limit ?? 0)
        guard let resumed = try send(command) else { return false }
        try require(resumed.refused == nil, "deliveries") { "\(command) got \(resumed)" }
        return true
    }

    private func send(_ command: DeliverToDrive) throws -> DriveAnswer? {
        let drive = command.drive
        guard let answer = try apply(.deliver(command), to: drive) else { return nil }
        count("deliveries")
        guard !deletedDrives.contains(drive) else { return answer }
        let item = Model.ForeignItemID(drive: command.source, item: command.delivery.item)
        if models[drive] == nil, let early = unmade[drive]?.told[item],
            early.principal != command.delivery.principal
        {
            misaddressedItems[drive, default: []].insert(item)
        }
        let expected =
            models[drive] == nil
            ? unmade[drive, default: Model.PreCreationDeliveries()]
                .deliver(command, time: time, limits)
            : models[drive]?.deliver(command, time: time)
        try require(answer.refused?.code == expected, "deliveries") { "\(command) got \(answer)" }
        return answer
    }

    private func clear(_ delivery: Delivery) throws -> Bool {
        let clear = ClearDelivery(
            drive: delivery.source, target: delivery.target, sequence: delivery.sequence)
        guard try apply(.clear(clear), to: delivery.source) != nil else { return false }
        models[delivery.source]?.clear(clear)
        return true
    }

    /// A drive that isn't created yet shows each actor only what was shared with that actor.
    func queryEarlyShares(of drive: UInt64) throws {
        guard let early = unmade[drive] else { return }
        let actor = draws.pick(Workload.others)
        let query = DriveQuery(
            drive: drive, actor: actor, time: time, question: .shared(SharedQuery(countMax: 2)))
        guard let answer = try answer(to: query) else { return }
        let expected = early.told.filter {
            $0.value.principal?.number == actor.user && $0.value.shared?.expires ?? .max > time
        }
        guard case .shared(let told) = answer, told.items.count == expected.count,
            told.items.allSatisfy({
                expected[Model.ForeignItemID(drive: $0.drive, item: $0.item)]?.shared == $0.shared
            })
        else { throw Flaw(checker: "deliveries", "\(query) got \(answer)") }
    }

    /// Checks that each account's list of shared items has what is granted to it, unless it is full.
    func checkSharedLists() throws {
        for drive in Self.drives {
            guard let model = model(of: drive) else { continue }
            var granted: [Model.ForeignItemID: AccessRole] = [:]
            for (source, other) in models {
                for (number, item) in other.items {
                    let grant = item.grants.first {
                        $0.told == drive && $0.principal.number == model.owner && $0.role != .denied
                            && $0.isEnded != true
                    }
                    granted[Model.ForeignItemID(drive: source, item: number)] = grant?.role
                }
            }
            let listed = model.shared.mapValues(\.role)
            for item in misaddressedItems[drive] ?? [] where listed[item] == nil {
                granted[item] = nil
            }
            let mayBeFull = min(Int(limits.sharedCountMax), limits.earlyCountMax) < 100
            try require(
                mayBeFull ? listed.allSatisfy { granted[$0] == $1 } : listed == granted,
                "deliveries"
            ) { "drive \(drive) lists \(listed.count) shared items, and has \(granted.count)" }
            let question = DriveQueryQuestion.shared(SharedQuery(countMax: 2))
            let owner = Actor(user: model.owner)
            try check(DriveQuery(drive: drive, actor: owner, time: time, question: question), model)
        }
    }
}
