internal import KeyValue
internal import Schema

// Security alerts. They change nothing by themselves. The node that leads the control group sends
// their notifications, and then marks them as delivered.
//
// 1. An alert is stored once an hour for each kind, account and drive, or for each network.
// 2. The latest `alertCountMax` of each kind are kept. Strangers can cause some kinds at will, and
//    mustn't displace the others.
// 3. Administrators are notified of at most `loudAlertCountMax` of a kind in an hour.
extension Transaction {
    private static let alertCountMax = 200
    private static let loudAlertCountMax = 10
    private static let suspectNetworkCountMax = 64
    private static let sprayedAccountCount = 10

    func changeAlerts(_ change: ChangeAlerts) throws(Failure) -> ControlAnswer {
        guard actor == 0 else { throw refusal(.forbidden, actor) }
        switch change.step {
        case .raise(let alert): try raise(alert)
        case .clearNotice(let notice): remove(ControlKeys.pending(notice))
        case .markDelivered(let mark):
            var log = try alertLog()
            log.delivered = max(log.delivered, min(mark.last, log.last))
            try put(log, at: ControlKeys.table(.alertLog))
        }
        return ControlAnswer()
    }

    func raise(_ alert: Alert) throws(Failure) {
        var alert = alert
        // An alert from a drive keeps its time, so that a late retry is still recognised.
        if alert.drive == nil { alert.time = time }
        let stored = try alerts(of: alert.kind, after: 0)
        let recent = stored.filter { isWithinHour($0.alert.time, of: alert.time) }
        guard !recent.contains(where: { alert.repeats($0.alert) }) else { return }
        var log = try alertLog()
        log.last += 1
        try put(log, at: ControlKeys.table(.alertLog))
        let isQuiet = recent.count >= Self.loudAlertCountMax
        try put(
            AlertRow(sequence: log.last, alert: alert, isQuiet: isQuiet),
            at: ControlKeys.alert(alert.kind, log.last))
        for old in stored.dropLast(Self.alertCountMax - 1) {
            remove(ControlKeys.alert(alert.kind, old.sequence))
        }
    }

    /// Raises an alert if logins from one network have failed for many accounts within an hour. An
    /// account no longer counts after a success, since a whole office may share one address.
    func detectSpraying(_ attempt: RecordLogin) throws(Failure) {
        guard let name = attempt.network else { return }
        let key = ControlKeys.table(.suspectNetworks)
        var networks = try row(SuspectNetworksRow.self, at: key)?.networks ?? []
        if attempt.hasSucceeded, networks.isEmpty { return }
        for index in networks.indices {
            networks[index].failures.removeAll { !isWithinHour($0.time, of: time) }
        }
        var failures = networks.first { $0.name == name }?.failures ?? []
        failures.removeAll { $0.account == attempt.account }
        if !attempt.hasSucceeded {
            failures.append(LoginFailure(account: attempt.account, time: time))
        }
        networks.removeAll { $0.name == name || $0.failures.isEmpty }
        if failures.count >= Self.sprayedAccountCount {
            try raise(
                Alert(
                    kind: .passwordSpraying, time: time, count: UInt64(failures.count),
                    since: failures.first?.time, address: name))
        } else if !failures.isEmpty {
            let counts = networks.map(\.failures.count)
            if networks.count >= Self.suspectNetworkCountMax,
                let least = counts.min().flatMap(counts.firstIndex)
            {
                networks.remove(at: least)
            }
            networks.append(SuspectNetwork(name: name, failures: failures))
        }
        guard !networks.isEmpty else { return remove(key) }
        try put(SuspectNetworksRow(networks: networks), at: key)
    }

    func alerts(_ query: AlertsQuery) throws(Failure) -> AlertsAnswer {
        var answer = AlertsAnswer(log: try alertLog())
        answer.notices = try pendingNotices(after: query.noticesAfter)
        guard answer.log.last > query.after else { return answer }
        for kind in AlertKind.allCases { answer.alerts += try alerts(of: kind, after: query.after) }
        answer.alerts.sort { $0.sequence < $1.sequence }
        return answer
    }

    private func alerts(of kind: AlertKind, after known: UInt64) throws(Failure) -> [AlertRow] {
        let prefix = ControlKeys.alerts(kind)
        var found: [AlertRow] = []
        try scan(prefix, after: [UInt8](fixed: known)[...]) { (rest, value) throws(Failure) in
            found.append(try decode(AlertRow.self, value, at: prefix + rest))
            return true
        }
        return found
    }

    func alertLog() throws(Failure) -> AlertLogRow {
        try row(at: ControlKeys.table(.alertLog)) ?? AlertLogRow(last: 0, delivered: 0)
    }

    private func isWithinHour(_ first: UInt64, of second: UInt64) -> Bool {
        max(first, second) - min(first, second) < ControlLimits.hour
    }
}

extension Alert {
    fileprivate func repeats(_ other: Alert) -> Bool {
        account == other.account && drive == other.drive
            && (account != nil || address == other.address)
    }
}

extension ControlKeys {
    static func alerts(_ kind: AlertKind) -> [UInt8] {
        table(.alert) + [UInt8(truncatingIfNeeded: kind.rawValue)]
    }

    static func alert(_ kind: AlertKind, _ sequence: UInt64) -> [UInt8] {
        alerts(kind) + [UInt8](fixed: sequence)
    }
}
