internal import KeyValue
internal import Schema

// Beginning, confirming and inspecting rewinds. Sweeps do the work, through `Rewinder`.
//
// 1. A rewind reaches into the trash and outside its folder, so it needs the owner of the drive.
// 2. A rewind changes no item until it is confirmed.
// 3. A drive works on one rewind at a time, the oldest first.
// 4. A rewind that isn't running expires after `keptTime`, or when a new one needs its place.
extension Transaction {
    func change(_ change: RewindChange) throws(Failure) -> DriveResult {
        var rewind: RewindRow
        switch change.step {
        case .begin(let begin):
            rewind = try newRewind(of: begin.target)
            if begin.isConfirmed { try confirm(&rewind) }
        case .confirm(let reference):
            rewind = try self.rewind(reference.number, of: reference.folder)
            if rewind.confirmedBy == nil { try confirm(&rewind) }
        case .cancel(let reference):
            rewind = try self.rewind(reference.number, of: reference.folder)
            if rewind.isRunning || rewind.phase == .ready { rewind.phase = .cancelled }
        }
        try put(rewind, at: keys.rewind(rewind.number))
        drive.rewindDue = provenTime
        requestSweep(at: provenTime)
        return DriveResult(rewind: rewind)
    }

    private func newRewind(of target: RewindTarget) throws(Failure) -> RewindRow {
        try requireMayRewind(target.folder)
        guard target.time <= time else { throw refusal(.rewindInFuture) }
        let earliest = earliestRewindTime
        guard target.time >= earliest else { throw refusal(.rewindTooFar, limit: earliest) }
        let stored = try storedRewinds()
        let kept = stored.filter { $0.phase != .expired }
        if kept.count >= limits.rewind.countMax {
            guard stored.count < 2 * limits.rewind.countMax,
                var oldest = kept.first(where: { !$0.isRunning })
            else { throw refusal(.tooManyRewinds, limit: UInt64(limits.rewind.countMax)) }
            oldest.phase = .expired
            try put(oldest, at: keys.rewind(oldest.number))
        }
        return RewindRow(
            number: takeNumber(), target: target, phase: .planning, created: time,
            changeLast: drive.changeNext - 1,
            changeRead: try firstChange(since: target.time + 1) - 1, cursor: 0,
            counts: .zero)
    }

    private func confirm(_ rewind: inout RewindRow) throws(Failure) {
        guard rewind.phase == .planning || rewind.phase == .ready else { throw refusal(.noRewind) }
        rewind.confirmedBy = actor.user
        if rewind.phase == .ready { rewind.phase = .restoring }
        try put(audit(.rewound, rewind.target.folder, item(rewind.target.folder)))
    }

    private func requireMayRewind(_ folder: UInt64) throws(Failure) {
        _ = try editableFolder(ItemReference(number: folder))
        guard isOwner else { throw refusal(.forbidden, item: folder) }
    }

    private func rewind(_ number: UInt64, of folder: UInt64) throws(Failure) -> RewindRow {
        try requireMayRewind(folder)
        guard let rewind = try row(RewindRow.self, at: keys.rewind(number)),
            rewind.target.folder == folder, rewind.phase != .expired
        else { throw refusal(.noRewind) }
        return rewind
    }

    func storedRewinds() throws(Failure) -> [RewindRow] {
        let prefix = keys.table(.rewind)
        var rewinds: [RewindRow] = []
        try scan(prefix) { (rest, value) throws(Failure) in
            rewinds.append(try decode(RewindRow.self, value, at: prefix + rest))
            return true
        }
        return rewinds
    }

    // MARK: Sweeping

    /// Advances or removes one rewind. This is the first step of a sweep, because it may have to
    /// discard the transaction's changes.
    func sweepRewinds() throws(Failure) {
        guard let due = drive.rewindDue, due <= time else { return }
        let rewinds = try storedRewinds()
        if let running = rewinds.first(where: \.isRunning) {
            try Rewinder(running, in: self).advance()
        } else if let expired = rewinds.first(where: { dueTime(of: $0) <= provenTime }) {
            try removeRows(of: expired)
        }
        drive.rewindDue = try storedRewinds().map(dueTime).min()
    }

    private func dueTime(of rewind: RewindRow) -> UInt64 {
        rewind.isRunning || rewind.phase == .expired
            ? provenTime
            : max(provenTime, (rewind.started ?? rewind.created) + limits.rewind.keptTime)
    }

    private func removeRows(of rewind: RewindRow) throws(Failure) {
        var found: [[UInt8]] = []
        for prefix in [keys.rewindItems(rewind.number), keys.keptFolders(rewind.number)] {
            try scan(prefix) { (rest, _) throws(Failure) in
                found.append(prefix + rest)
                return found.count < limits.sweptRowCount
            }
        }
        guard !found.isEmpty else { return try remove(keys.rewind(rewind.number)) }
        for key in found { try remove(key) }
        var expired = rewind
        expired.phase = .expired
        try put(expired, at: keys.rewind(rewind.number))
    }

    // MARK: Reading

    func rewinds(_ query: RewindsQuery) throws(Failure) -> RewindsAnswer {
        var answer = RewindsAnswer(earliest: earliestRewindTime)
        guard let number = query.number else {
            try requireMayRewind(query.folder)
            answer.rewinds = try storedRewinds().reversed().filter {
                $0.target.folder == query.folder && $0.phase != .expired
            }
            return answer
        }
        let rewinder = Rewinder(try rewind(number, of: query.folder), in: self)
        answer.rewinds = [rewinder.rewind]
        guard let wanted = query.countMax else { return answer }
        let batch = try rewinder.items(after: query.after ?? 0)
        var pathByteCount = 0
        for row in batch {
            answer.cursor = row.item
            guard row.action != nil, query.onlySkipped != true || row.skipped != nil else {
                continue
            }
            let path = try rewinder.path(of: row)
            answer.items.append(RewindItemInfo(row: row, path: path))
            pathByteCount += path.utf8.count
            guard answer.items.count < min(Int(wanted), limits.pageCountMax), hasPageBudget,
                pathByteCount < limits.pathsByteCountMax
            else { return answer }
        }
        if batch.count < limits.rewind.batchCount { answer.cursor = nil }
        return answer
    }
}

extension RewindRow {
    var isRunning: Bool { [.planning, .restoring, .movingOut, .trashing].contains(phase) }
}
