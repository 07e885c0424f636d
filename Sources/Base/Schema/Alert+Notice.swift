extension NoticeRow {
    package init(_ alert: Alert) {
        self.init(kind: .security, time: alert.time, user: alert.account == 0 ? nil : alert.account)
        event = .alert
        self.alert = alert
    }
}
