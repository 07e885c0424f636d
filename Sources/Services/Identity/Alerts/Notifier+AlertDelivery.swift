package import Schema

// Sends the notifications of stored alerts.
//
// 1. An alert counts as delivered once all its recipients have it. Repeating a delivery adds no
//    second notification.
// 2. A drive that can't be reached doesn't keep the other recipients from being notified.
extension Notifier {
    package func deliver(_ alerts: [AlertRow]) async throws {
        guard let last = alerts.last?.sequence else { return }
        let administrators = try await activeAdministrators()
        var failures: [UInt64: any Error] = [:]
        for row in alerts {
            var recipients = Set(row.isQuiet ? [] : administrators)
            // A drive has notified its owner already.
            if let owner = row.alert.owner {
                recipients.remove(owner)
            } else if let account = row.alert.account {
                recipients.insert(account)
            }
            for recipient in recipients.sorted() where failures[recipient] == nil {
                do { try await add(NoticeRow(row.alert), toDriveOf: recipient, for: row) } catch {
                    failures[recipient] = error
                }
            }
        }
        if let failure = failures.min(by: { $0.key < $1.key })?.value { throw failure }
        let mark = ChangeAlerts(step: .markDelivered(MarkAlertsDelivered(last: last)))
        _ = try await authenticator.command(.changeAlerts(mark), from: .cluster)
    }

}
