internal import Drive
internal import DriveModel
internal import KeyValue
internal import RandomDraws
internal import Schema

/// What a drive must still have, because it was deleted recently or during a hold.
struct RetentionLedger {
    struct Fact: Hashable {
        let kind: RecordKind
        var item: UInt64 = 0
        var number: UInt64 = 0
        /// A version's content, a comment's text, or an audit row.
        var bytes: [UInt8] = []
    }

    var rewindTime: UInt64
    var purged: UInt64 = 0
    /// When each fact was last seen before its deletion.
    private(set) var seen: [Fact: UInt64] = [:]

    mutating func observe(
        _ stored: StoredDrive, _ model: Model, _ keys: DriveKeys, _ rows: FailingRows
    ) throws {
        if !model.isOnHold {
            seen = seen.filter { [rewindTime, purged] in
                [.item, .version].contains($0.key.kind) && $0.value > purged
                    && $0.value + rewindTime > model.time
            }
        }
        var facts: [Fact] = []
        for item in stored.items.keys where item > 3 && (model.isOnHold || model.items[item] != nil)
        {
            facts.append(Fact(kind: .item, item: item))
            facts += (stored.versions[item] ?? [:]).map {
                Fact(kind: .version, item: item, number: $0, bytes: stored.content(of: $1))
            }
        }
        for table in [DriveKeys.Table.comment, .audit, .download] where model.isOnHold {
            for pair in try rows.pairs(in: KeyRange(prefix: keys.table(table))) {
                var key = KeyReader(pair.key[keys.table(table).count...])
                let first = key.ordered() ?? 0
                if table == .comment {
                    let text = Array(try CommentRow(decoding: pair.value).text.utf8)
                    facts.append(
                        Fact(kind: .comment, item: first, number: key.ordered() ?? 0, bytes: text))
                } else {
                    facts.append(
                        Fact(
                            kind: table == .audit ? .audit : .download, number: first,
                            bytes: pair.value))
                }
            }
        }
        for fact in facts {
            // An item that awaits the sweep is already deleted, so its retention time is running.
            seen[fact] = model.items[fact.item] == nil ? seen[fact] ?? 0 : model.time
        }
    }
}

// Retention and legal holds. The model knows neither, except that a hold keeps audit rows. So its
// agreement shows that users notice nothing.
extension DriveSimulation {
    func changeRetention(of drive: UInt64) throws {
        guard let model = model(of: drive) else { return }
        if model.isOnHold {
            try checkHeld(drive)
            try attemptDeletion(ofHeld: drive)
        }
        var set = SetRetention(drive: drive)
        switch ledgers[drive] == nil ? 0 : draws.below(8) {
        case 0: set.time = draws.pick([0, 2, 10, 10_000]) * Self.second
        case 1: set.purged = time
        case 2: set.hold = DriveHold(isOnHold: !model.isOnHold, changed: 0)  // It is outdated.
        case 3 where model.isOnHold: set.evicted = time
        default: set.hold = DriveHold(isOnHold: draws.chance(65), changed: time)
        }
        try send(set)
    }

    private func send(_ set: SetRetention) throws {
        let drive = set.drive
        guard let answer = try apply(.setRetention(set), to: drive) else { return }
        try require(answer.refused == nil, "holds") { "\(set) got \(answer)" }
        var ledger = ledgers[drive] ?? RetentionLedger(rewindTime: 0)
        ledger.rewindTime = set.time ?? ledger.rewindTime
        ledger.purged = set.purged ?? ledger.purged
        ledgers[drive] = ledger
        if let hold = set.hold, hold.changed > 0 { models[drive]?.isOnHold = hold.isOnHold }
        try compareRows(of: drive, after: set)
    }

    func attemptDeletion(ofHeld drive: UInt64) throws {
        guard let answer = try apply(.deleteDrive(DeleteDrive(drive: drive)), to: drive) else {
            return
        }
        try require(answer.refused?.code == .onHold, "holds") { "drive \(drive) was deleted" }
    }

    /// Checks all drives once more, and that no data outlasts its retention.
    func endRetention() throws {
        for drive in models.keys.sorted() {
            if models[drive]?.isOnHold == true { try checkHeld(drive) }
            time += 1
            let set = SetRetention(
                drive: drive, time: 0, hold: DriveHold(isOnHold: false, changed: time))
            _ = try apply(.setRetention(set), on: home(of: drive))
            models[drive]?.isOnHold = false
            try sweep(home(of: drive), countMax: 5_000)
            try audit(home(of: drive))
            let left = try StoredDrive(drive, in: home(of: drive).rows).retained
            try require(left.isEmpty, "holds") { "drive \(drive) retains \(left) for ever" }
        }
    }

    /// Reads the whole drive as an auditor. `audit` checks that its chunks are referenced.
    private func checkHeld(_ drive: UInt64) throws {
        guard moves.serves(drive), var missing = ledgers[drive]?.seen else { return }
        for kind in RecordKind.allCases {
            var query = RecordsQuery(kind: kind, countMax: draws.pick([1, 3]))
            repeat {
                guard case .records(let page) = try askAsAuditor(.records(query), drive) else {
                    throw Flaw(checker: "holds", "drive \(drive) refuses \(query)")
                }
                for info in page.records { missing[try fact(kind, info, in: drive)] = nil }
                count(
                    "deleted records that auditors read", page.records.count { $0.deleted != nil })
                query.cursor = page.cursor
            } while query.cursor != nil
        }
        try require(missing.isEmpty, "holds") {
            "the held drive \(drive) has lost \(missing.keys.map { "\($0)" }.sorted())"
        }
        try audit(home(of: drive))
    }

    private func fact(_ kind: RecordKind, _ info: RecordInfo, in drive: UInt64) throws
        -> RetentionLedger.Fact
    {
        var fact = RetentionLedger.Fact(kind: kind, item: info.item ?? 0, number: info.number ?? 0)
        switch info.record.row {
        case .version:
            var query = ManifestQuery(item: fact.item, version: fact.number, page: 0)
            while case .manifest(let page) = try askAsAuditor(.manifest(query), drive) {
                fact.bytes += page.data ?? page.chunks
                query.page += 1
                guard query.page < page.pageCount else { break }
            }
        case .comment(let row): fact.bytes = Array(row.text.utf8)
        case .audit(let row): (fact.item, fact.bytes) = (0, try row.encoded())
        case .item, .grant, .link: break
        }
        return fact
    }

    private func askAsAuditor(_ question: DriveQueryQuestion, _ drive: UInt64) throws
        -> DriveQueryAnswerAnswer?
    {
        let query = DriveQuery(
            drive: drive, actor: Actor(user: 99, isAuditor: true), time: time, question: question)
        guard case .drive(let page) = try home(of: drive).ask(.drive(query)) else { return nil }
        return page.answer
    }
}
