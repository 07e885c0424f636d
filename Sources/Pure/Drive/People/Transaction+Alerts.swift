internal import KeyValue
internal import Schema

// Security alerts that a drive raises.
//
// 1. An alert notifies the owner at once. A job takes it to the control group, for administrators.
// 2. A drive raises one alert an hour for each kind and account.
// 3. An alert never fails the command that caused it.
extension Transaction {
    private static let tallyCountMax = 16
    private static let suspectLinkCount: UInt64 = 50

    func raise(_ alert: Alert) throws(Failure) {
        var tally = alertTally(alert.kind, of: alert.account ?? 0)
        guard !tally.isRaised else { return }
        (tally.isRaised, tally.since) = (true, time)
        keep(tally)
        var alert = alert
        (alert.time, alert.drive, alert.owner) = (time, keys.id, drive.owner)
        if alert.kind == .massChange { alert.item = alert.item ?? WellKnownItem.root }
        // A drive's users aren't told of a hold.
        if alert.kind != .holdFilling { try notify(NoticeRow(alert)) }
        guard queue(of: .alert).liveCount < limits.jobs.countMax else { return }
        (alert.item, alert.name) = (nil, nil)
        let subject = tally.account << 4 | UInt64(alert.kind.rawValue)
        try putJob(.alert, PutJob(subject: subject, payload: encode(alert), delay: 0))
    }

    func countNewLink() throws(Failure) {
        var tally = alertTally(.manyLinks, of: actor.user)
        tally.count &+= 1
        keep(tally)
        guard tally.count >= Self.suspectLinkCount else { return }
        try raise(
            Alert(
                kind: .manyLinks, time: time, account: actor.user, count: tally.count,
                since: tally.since))
    }

    private func alertTally(_ kind: AlertKind, of account: UInt64) -> AlertTally {
        drive.alertTallies.first { $0.kind == kind && $0.account == account && isCurrent($0) }
            ?? AlertTally(kind: kind, account: account, since: time, count: 0, isRaised: false)
    }

    /// Stores a tally. In a full list, it replaces the one that is furthest from an alert.
    private func keep(_ tally: AlertTally) {
        var tallies = drive.alertTallies.filter {
            isCurrent($0) && ($0.kind, $0.account) != (tally.kind, tally.account)
        }
        let weights = tallies.map { $0.isRaised ? .max : $0.count }
        if tallies.count >= Self.tallyCountMax,
            let least = weights.min().flatMap(weights.firstIndex)
        {
            tallies.remove(at: least)
        }
        drive.alertTallies = tallies + [tally]
    }

    private func isCurrent(_ tally: AlertTally) -> Bool {
        time - min(time, tally.since) < Self.hour
    }
}
