internal import KeyValue
internal import Schema

// Surviving a wrong clock (`ClockState`).
extension Transaction {
    /// Rows are removed for their age by this date.
    var provenTime: UInt64 { time - min(time, limits.dateContext.unprovenTime) }

    /// Records that the date was set back since the last command, and removes the rows whose future
    /// dates would do harm. This is rare, and has no budget.
    func noteClockReset() throws(Failure) {
        let offset = limits.dateContext.offset
        cluster.clockResets.add(
            ClockReset(
                time: time, offset: offset, step: offset - cluster.clockResets.offset,
                auditNext: cluster.changeNext))
        cluster.created = min(cluster.created, time)
        // A token from the future would last too long, and a session always count as a recent login.
        for key in try keys(of: .accountTokenExpiry, from: time) {
            let (account, number) = try (Self.number(key[8..<16]), Self.number(key[16...]))
            let place = ControlKeys.accountToken(number, of: account)
            guard let token = try row(AccountTokenRow.self, at: place),
                token.confirmed ?? token.created > time
            else { continue }
            try removeAccountToken(number, of: account)
            guard token.kind != .session else { continue }
            var moved = token
            moved.created = corrected(token.created)
            moved.expires = token.expires.map { $0 - min($0, token.created - moved.created) }
            replace([], with: indexes(of: moved, number, of: account))
            try put(moved, at: place)
        }
        for key in try keys(of: .tokenExpiry, from: time) {
            try removeToken(Self.number(key[8...]))
        }
        for key in try keys(of: .login, from: 0) {
            try forgetFutureFailures(of: Self.number(key[...]))
        }
        for key in try keys(of: .account, from: 0) {
            try correctContainment(at: ControlKeys.table(.account) + key)
        }
        // The virus scan holds the files that are newer than its setting.
        let mode = ControlKeys.setting(Setting.scanMode.name)
        if var row = try row(SettingRow.self, at: mode), row.set > time {
            row.set = corrected(row.set)
            try put(row, at: mode)
        }
        let tomorrow = UInt64(ClusterUsageRow.day(at: time)) + 1
        for table in [ControlKeys.Table.usage, .clusterUsage] {
            for key in try keys(of: table, from: tomorrow) {
                remove(ControlKeys.table(table) + key)
            }
        }
    }

    /// When a date that lies in the future really was.
    private func corrected(_ date: UInt64) -> UInt64 {
        min(time, date - min(date, cluster.clockResets.last?.step ?? 0))
    }

    /// The dates of links move back, so the periods in which they are suspect have to move too.
    private func correctContainment(at key: [UInt8]) throws(Failure) {
        guard var account = try row(AccountRow.self, at: key),
            let periods = account.containment?.periods,
            let step = cluster.clockResets.last?.step
        else { return }
        account.containment?.periods = periods.map { period in
            guard period.until > time else { return period }
            // A start that has passed may be right or wrong, so the period grows to cover both.
            let error = period.since > time ? step : min(step, ClockState.downtimeMax)
            let since = max(period.since, time)
            return SuspectPeriod(
                since: min(period.since, time, since - min(since, error)),
                // Drives notice the reset a little later, and keep the dates that have passed by then.
                until: period.until == .max ? .max : min(period.until, time + ClockState.tolerance))
        }
        try put(account, at: key)
    }

    /// The last keys of a table, down to the number `first`. They lack the table's prefix.
    private func keys(of table: ControlKeys.Table, from first: UInt64) throws(Failure) -> [[UInt8]]
    {
        var found: [[UInt8]] = []
        try scan(ControlKeys.table(table), descending: true) { (key, _) throws(Failure) in
            guard try Self.number(key.prefix(8)) >= first else { return false }
            found.append(Array(key))
            return found.count < 50_000
        }
        return found
    }

    /// Keeps the audit trail in order after the date was set back.
    func corrected(_ stored: AuditRow, _ sequence: UInt64) -> AuditRow {
        var row = stored
        for reset in cluster.clockResets where sequence < reset.auditNext {
            row.time = min(row.time, reset.time)
        }
        return row
    }
}
