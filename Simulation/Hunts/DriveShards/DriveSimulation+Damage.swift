internal import Drive
internal import DriveModel
internal import KeyValue
internal import RandomDraws
internal import Schema

// Checks the `ConsistencyChecker`, on which the other checks rely: it must notice a damaged row.
extension DriveSimulation {
    /// The tables whose rows no other row accounts for, so that their loss can't be noticed.
    private static let unaccountedTables: [DriveKeys.Table] = [
        .kept, .device, .outgoing, .incoming, .early, .checksum, .pauses, .recentChanges,
        .delegator, .appointed, .shareMark, .shareName, .incomingShares, .copyRights,
    ]

    /// The tables that are empty at the end of this simulation.
    private static let unusedTables: [DriveKeys.Table] = [
        .job, .queuedJob, .vectors, .editing, .edit, .retained, .retainedOrder, .retainedChild,
        .erasure, .rewind, .rewindItem, .keptFolder,
    ]

    /// Damages a copy of the rows. Queries may fail on it, but they must not trap.
    func damageCopy(of drive: UInt64) throws {
        guard let model = model(of: drive), model.deleted.isEmpty else { return }
        var rows = home(of: drive).rows
        guard let (key, value) = try drawDamage(of: DriveKeys(drive: drive), in: rows),
            try rows.read(key) != value
        else { return }
        if let value { try rows.put(key, value) } else { try rows.remove(key) }
        count("damaged copies")
        let problems = try ConsistencyChecker.problems(in: rows, limits: limits)
        try require(!problems.isEmpty, "consistency") {
            "nobody notices that \(key) has become \(String(describing: value))"
        }
        for _ in 0..<10 {
            let query = ShardQuery(question: .drive(workload.query(model, on: drive)))
            _ = try? Drive(limits: limits).answer(query, from: rows)
        }
    }

    /// Returns a key with its new value, which is nil for a lost row.
    private func drawDamage(
        of keys: DriveKeys, in rows: FailingRows
    ) throws -> (key: [UInt8], value: [UInt8]?)? {
        func pick(_ prefix: [UInt8]) throws -> Pair? {
            let pairs = try rows.pairs(in: KeyRange(prefix: prefix))
            return pairs.isEmpty ? nil : draws.pick(pairs)
        }
        func edit<Row: Message>(
            _ prefix: [UInt8], _ edits: [(inout Row) -> Void]
        ) throws -> (key: [UInt8], value: [UInt8]?)? {
            guard let pair = try pick(prefix), var row = decoded(Row.self, pair.value) else {
                return nil
            }
            let before = try row.encoded()
            draws.pick(edits)(&row)
            return try row.encoded() == before ? nil : (pair.key, row.encoded())
        }
        let tables = DriveKeys.Table.allCases.filter {
            !Self.unaccountedTables.contains($0) && !Self.unusedTables.contains($0)
        }
        switch draws.below(20) {
        case 0..<7: return try pick(keys.table(draws.pick(tables))).map { ($0.key, nil) }
        // The keys of references to chunks begin with 2, those of sweeps with 3.
        case 7: return try pick([draws.pick([2, 3])]).map { ($0.key, nil) }
        case 8:
            // A row strays into a drive of another slot.
            let stray = DriveKeys(drive: HashSlots.firstDrive(of: 9))
            return try pick(keys.table(.item)).map { (stray.table(.item) + [1], $0.value) }
        case 9..<12: return try edit(keys.drive, Self.driveEdits)
        case 12..<15: return try edit(keys.table(.entry), Self.entryEdits)
        case 15: return try edit(keys.table(.item), Self.itemEdits)
        case 16: return try edit(keys.table(.version), Self.versionEdits)
        case 17: return try edit(keys.table(.manifest), Self.manifestEdits)
        case 18:
            return try edit(keys.table(.page), [{ (page: inout ManifestPage) in page.start += 1 }])
        // The keys of slots begin with 5.
        default: return try edit([5], Self.slotEdits)
        }
    }

    private static func increment(_ number: inout UInt64?) { number = (number ?? 0) + 1 }

    private static var driveEdits: [(inout DriveRow) -> Void] {
        [
            { $0.byteCountUsed += 1 }, { $0.byteCountReserved += 1 }, { $0.itemCount += 1 },
            { $0.changeNext += 1 }, { $0.numberNext = 3 }, { $0.noticeSeen = 1 << 40 },
            { increment(&$0.fees) }, { increment(&$0.grantCount) }, { increment(&$0.sharedCount) },
            { increment(&$0.deliveryCount) }, { increment(&$0.requestCount) },
            { increment(&$0.sweepDue) },
        ]
    }

    private static var entryEdits: [(inout EntryRow) -> Void] {
        [
            { $0.hasDetails = nil }, { $0.hasStars = nil }, { $0.commentCount = nil },
            { $0.revision = 1 << 40 }, { $0.folder?.childCount += 1 }, { $0.folder?.height = 0 },
            { $0.folder = nil }, { $0.version = $0.version.map { $0 - 1 } }, { $0.digest = nil },
            { $0.byteCount = nil }, { $0.saved? += 1 }, { increment(&$0.aging) },
            { $0.checksum? = FixedBytes { _ in 9 } },
        ]
    }

    private static var itemEdits: [(inout ItemRow) -> Void] {
        [{ $0.grantCount = 9 }, { $0.accessOf = 9 }, { $0.trashed = nil }]
    }

    private static var versionEdits: [(inout VersionRow) -> Void] {
        [
            { $0.byteCount += 1 }, { increment(&$0.byteCountShared) }, { increment(&$0.fee) },
            { increment(&$0.manifest) },
        ]
    }

    private static var manifestEdits: [(inout ManifestRow) -> Void] {
        [
            { $0.versionCount += 1 }, { $0.byteCount += 1 }, { $0.upload?.missingCount = 99 },
            { $0.upload?.byteCountStored = .max },
        ]
    }

    private static var slotEdits: [(inout SlotRow) -> Void] {
        [{ $0.noteNext += 1 }, { $0.position = SlotPosition(hasAllKeys: false, note: 0) }]
    }
}
