// Made from alerts.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum AlertKind: UInt32, CaseIterable, Sendable {
    /// `account` has overwritten, renamed or trashed `count` items.
    case massChange = 1
    /// A drive has dropped deleted data that a rewind could still have needed.
    case hiddenDataDropped = 2
    /// `account` has downloaded `count` bytes in a day.
    case unusualDownloads = 3
    case accountLocked = 4
    /// Logins from `address` have failed for `count` accounts.
    case passwordSpraying = 5
    /// `account` has created `count` links.
    case manyLinks = 6
    case newAdministrator = 7
}

package struct Alert: Message {
    package var kind: AlertKind
    /// The group that raises the alert sets its time.
    package var time: UInt64
    /// The account that the alert is about; 0 for a guest.
    package var account: UInt64?
    package var count: UInt64?
    /// When the suspicious activity began.
    package var since: UInt64?
    /// The folder that has the changes. Administrators aren't told of it.
    package var item: UInt64?
    /// The folder's name. At most 255 bytes.
    package var name: String?
    package var device: UInt64?
    /// The drive that has raised the alert, and its owner.
    package var drive: UInt64?
    package var owner: UInt64?
    /// The network that failed logins came from. At most 64 bytes.
    package var address: String?

    package init(
        kind: AlertKind, time: UInt64, account: UInt64? = nil, count: UInt64? = nil,
        since: UInt64? = nil, item: UInt64? = nil, name: String? = nil, device: UInt64? = nil,
        drive: UInt64? = nil, owner: UInt64? = nil, address: String? = nil
    ) {
        self.kind = kind
        self.time = time
        self.account = account
        self.count = count
        self.since = since
        self.item = item
        self.name = name
        self.device = device
        self.drive = drive
        self.owner = owner
        self.address = address
    }

    package static let layout = unsafe Layout(cairn__alert__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Alert.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "Alert.kind")
        time = unsafe c.pointee.time
        account = unsafe c.pointee.has_account != 0 ? c.pointee.account : nil
        count = unsafe c.pointee.has_count != 0 ? c.pointee.count : nil
        since = unsafe c.pointee.has_since != 0 ? c.pointee.since : nil
        item = unsafe c.pointee.has_item != 0 ? c.pointee.item : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 255, "Alert.name") : nil
        device = unsafe c.pointee.has_device != 0 ? c.pointee.device : nil
        drive = unsafe c.pointee.has_drive != 0 ? c.pointee.drive : nil
        owner = unsafe c.pointee.has_owner != 0 ? c.pointee.owner : nil
        address =
            unsafe try c.pointee.address != nil
            ? readText(c.pointee.address, max: 64, "Alert.address") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__alert__init, for: "Alert")
        unsafe c.pointee.kind = Cairn__AlertKind(rawValue: kind.rawValue)
        unsafe c.pointee.time = time
        if let account {
            unsafe c.pointee.has_account = 1
            unsafe c.pointee.account = account
        }
        if let count {
            unsafe c.pointee.has_count = 1
            unsafe c.pointee.count = count
        }
        if let since {
            unsafe c.pointee.has_since = 1
            unsafe c.pointee.since = since
        }
        if let item {
            unsafe c.pointee.has_item = 1
            unsafe c.pointee.item = item
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 255, "Alert.name")
        }
        if let device {
            unsafe c.pointee.has_device = 1
            unsafe c.pointee.device = device
        }
        if let drive {
            unsafe c.pointee.has_drive = 1
            unsafe c.pointee.drive = drive
        }
        if let owner {
            unsafe c.pointee.has_owner = 1
            unsafe c.pointee.owner = owner
        }
        if let address {
            unsafe c.pointee.address = try arena.text(address, max: 64, "Alert.address")
        }
        return unsafe Native(c)
    }
}

/// Counts an account's events in a drive, for an hour from `since`.
package struct AlertTally: Message {
    package var kind: AlertKind
    package var account: UInt64
    package var since: UInt64
    package var count: UInt64
    /// The alert was raised at `since`.
    package var isRaised: Bool

    package init(kind: AlertKind, account: UInt64, since: UInt64, count: UInt64, isRaised: Bool) {
        self.kind = kind
        self.account = account
        self.since = since
        self.count = count
        self.isRaised = isRaised
    }

    package static let layout = unsafe Layout(cairn__alert_tally__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AlertTally.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "AlertTally.kind")
        account = unsafe c.pointee.account
        since = unsafe c.pointee.since
        count = unsafe c.pointee.count
        isRaised = unsafe c.pointee.is_raised != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__alert_tally__init, for: "AlertTally")
        unsafe c.pointee.kind = Cairn__AlertKind(rawValue: kind.rawValue)
        unsafe c.pointee.account = account
        unsafe c.pointee.since = since
        unsafe c.pointee.count = count
        unsafe c.pointee.is_raised = isRaised ? 1 : 0
        return unsafe Native(c)
    }
}

package struct AlertRow: Message {
    package var sequence: UInt64
    package var alert: Alert
    /// Administrators get no notification, because they have just had many of this kind.
    package var isQuiet: Bool

    package init(sequence: UInt64, alert: Alert, isQuiet: Bool) {
        self.sequence = sequence
        self.alert = alert
        self.isQuiet = isQuiet
    }

    package static let layout = unsafe Layout(cairn__alert_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AlertRow.self)
        sequence = unsafe c.pointee.sequence
        alert = unsafe try Alert(Native(c.pointee.alert))
        isQuiet = unsafe c.pointee.is_quiet != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__alert_row__init, for: "AlertRow")
        unsafe c.pointee.sequence = sequence
        unsafe c.pointee.alert = try alert.fill(arena).bound(to: Cairn__Alert.self)
        unsafe c.pointee.is_quiet = isQuiet ? 1 : 0
        return unsafe Native(c)
    }
}

package struct AlertLogRow: Message {
    /// The sequences of the latest alert, and of the latest whose notifications were sent.
    package var last: UInt64
    package var delivered: UInt64

    package init(last: UInt64, delivered: UInt64) {
        self.last = last
        self.delivered = delivered
    }

    package static let layout = unsafe Layout(cairn__alert_log_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AlertLogRow.self)
        last = unsafe c.pointee.last
        delivered = unsafe c.pointee.delivered
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__alert_log_row__init, for: "AlertLogRow")
        unsafe c.pointee.last = last
        unsafe c.pointee.delivered = delivered
        return unsafe Native(c)
    }
}

/// The networks from which logins have failed in the last hour.
package struct SuspectNetworksRow: Message {
    /// At most 64 items.
    package var networks: [SuspectNetwork]

    package init(networks: [SuspectNetwork] = []) {
        self.networks = networks
    }

    package static let layout = unsafe Layout(cairn__suspect_networks_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SuspectNetworksRow.self)
        networks = unsafe try readList(
            c.pointee.networks, count: c.pointee.n_networks, max: 64, "SuspectNetworksRow.networks"
        ) { item throws(SchemaError) in unsafe try SuspectNetwork(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__suspect_networks_row__init, for: "SuspectNetworksRow")
        unsafe (c.pointee.networks, c.pointee.n_networks) = try arena.list(
            networks, max: 64, "SuspectNetworksRow.networks"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__SuspectNetwork.self)
        }
        return unsafe Native(c)
    }
}

package struct SuspectNetwork: Message {
    /// At most 64 bytes.
    package var name: String
    /// The latest failure for each account. At most 16 items.
    package var failures: [LoginFailure]

    package init(name: String, failures: [LoginFailure] = []) {
        self.name = name
        self.failures = failures
    }

    package static let layout = unsafe Layout(cairn__suspect_network__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SuspectNetwork.self)
        name = unsafe try readText(c.pointee.name, max: 64, "SuspectNetwork.name")
        failures = unsafe try readList(
            c.pointee.failures, count: c.pointee.n_failures, max: 16, "SuspectNetwork.failures"
        ) { item throws(SchemaError) in unsafe try LoginFailure(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__suspect_network__init, for: "SuspectNetwork")
        unsafe c.pointee.name = try arena.text(name, max: 64, "SuspectNetwork.name")
        unsafe (c.pointee.failures, c.pointee.n_failures) = try arena.list(
            failures, max: 16, "SuspectNetwork.failures"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__LoginFailure.self)
        }
        return unsafe Native(c)
    }
}

package struct LoginFailure: Message {
    package var account: UInt64
    package var time: UInt64

    package init(account: UInt64, time: UInt64) {
        self.account = account
        self.time = time
    }

    package static let layout = unsafe Layout(cairn__login_failure__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LoginFailure.self)
        account = unsafe c.pointee.account
        time = unsafe c.pointee.time
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__login_failure__init, for: "LoginFailure")
        unsafe c.pointee.account = account
        unsafe c.pointee.time = time
        return unsafe Native(c)
    }
}

package enum ChangeAlertsStep: Equatable, Sendable {
    case raise(Alert)
    case markDelivered(MarkAlertsDelivered)
}

package struct ChangeAlerts: Message {
    package var step: ChangeAlertsStep

    package init(step: ChangeAlertsStep) {
        self.step = step
    }

    package static let layout = unsafe Layout(cairn__change_alerts__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChangeAlerts.self)
        switch unsafe c.pointee.step_case.rawValue {
        case 1:
            step = unsafe try .raise(Alert(Native(c.pointee.raise)))
        case 2:
            step = unsafe try .markDelivered(MarkAlertsDelivered(Native(c.pointee.mark_delivered)))
        default: throw .missing(field: "ChangeAlerts.step")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__change_alerts__init, for: "ChangeAlerts")
        switch step {
        case .raise(let value):
            unsafe c.pointee.step_case = .init(rawValue: 1)
            unsafe c.pointee.raise = try value.fill(arena).bound(to: Cairn__Alert.self)
        case .markDelivered(let value):
            unsafe c.pointee.step_case = .init(rawValue: 2)
            unsafe c.pointee.mark_delivered = try value.fill(arena).bound(
                to: Cairn__MarkAlertsDelivered.self)
        }
        return unsafe Native(c)
    }
}

package struct MarkAlertsDelivered: Message {
    package var last: UInt64

    package init(last: UInt64) {
        self.last = last
    }

    package static let layout = unsafe Layout(cairn__mark_alerts_delivered__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MarkAlertsDelivered.self)
        last = unsafe c.pointee.last
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__mark_alerts_delivered__init, for: "MarkAlertsDelivered")
        unsafe c.pointee.last = last
        return unsafe Native(c)
    }
}

/// Lists the stored alerts after a sequence, oldest first.
package struct AlertsQuery: Message {
    package var after: UInt64

    package init(after: UInt64) {
        self.after = after
    }

    package static let layout = unsafe Layout(cairn__alerts_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AlertsQuery.self)
        after = unsafe c.pointee.after
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__alerts_query__init, for: "AlertsQuery")
        unsafe c.pointee.after = after
        return unsafe Native(c)
    }
}

package struct AlertsAnswer: Message {
    package var log: AlertLogRow
    /// At most 2000 items.
    package var alerts: [AlertRow]

    package init(log: AlertLogRow, alerts: [AlertRow] = []) {
        self.log = log
        self.alerts = alerts
    }

    package static let layout = unsafe Layout(cairn__alerts_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AlertsAnswer.self)
        log = unsafe try AlertLogRow(Native(c.pointee.log))
        alerts = unsafe try readList(
            c.pointee.alerts, count: c.pointee.n_alerts, max: 2000, "AlertsAnswer.alerts"
        ) { item throws(SchemaError) in unsafe try AlertRow(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__alerts_answer__init, for: "AlertsAnswer")
        unsafe c.pointee.log = try log.fill(arena).bound(to: Cairn__AlertLogRow.self)
        unsafe (c.pointee.alerts, c.pointee.n_alerts) = try arena.list(
            alerts, max: 2000, "AlertsAnswer.alerts"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__AlertRow.self)
        }
        return unsafe Native(c)
    }
}

/// Disables an account that may have been taken over, and revokes its credentials.
package struct ContainAccount: Message {
    package var account: UInt64
    /// When the takeover may have begun.
    package var since: UInt64

    package init(account: UInt64, since: UInt64) {
        self.account = account
        self.since = since
    }

    package static let layout = unsafe Layout(cairn__contain_account__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ContainAccount.self)
        account = unsafe c.pointee.account
        since = unsafe c.pointee.since
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__contain_account__init, for: "ContainAccount")
        unsafe c.pointee.account = account
        unsafe c.pointee.since = since
        return unsafe Native(c)
    }
}

package struct Containment: Message {
    /// The account hasn't been enabled again.
    package var isActive: Bool
    /// The links that the account has created in these periods don't work. At most 8 items.
    package var periods: [SuspectPeriod]

    package init(isActive: Bool, periods: [SuspectPeriod] = []) {
        self.isActive = isActive
        self.periods = periods
    }

    package static let layout = unsafe Layout(cairn__containment__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Containment.self)
        isActive = unsafe c.pointee.is_active != 0
        periods = unsafe try readList(
            c.pointee.periods, count: c.pointee.n_periods, max: 8, "Containment.periods"
        ) { item throws(SchemaError) in unsafe try SuspectPeriod(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__containment__init, for: "Containment")
        unsafe c.pointee.is_active = isActive ? 1 : 0
        unsafe (c.pointee.periods, c.pointee.n_periods) = try arena.list(
            periods, max: 8, "Containment.periods"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__SuspectPeriod.self)
        }
        return unsafe Native(c)
    }
}

package struct SuspectPeriod: Message {
    package var since: UInt64
    package var until: UInt64

    package init(since: UInt64, until: UInt64) {
        self.since = since
        self.until = until
    }

    package static let layout = unsafe Layout(cairn__suspect_period__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SuspectPeriod.self)
        since = unsafe c.pointee.since
        until = unsafe c.pointee.until
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__suspect_period__init, for: "SuspectPeriod")
        unsafe c.pointee.since = since
        unsafe c.pointee.until = until
        return unsafe Native(c)
    }
}

/// Counts an account's recent changes in the drives of a shard. The answer names no items.
package struct FootprintQuery: Message {
    package var account: UInt64
    package var since: UInt64
    /// The lowest drive to examine, and the sequence before which its feed is read.
    package var first: UInt64
    package var before: UInt64?

    package init(account: UInt64, since: UInt64, first: UInt64, before: UInt64? = nil) {
        self.account = account
        self.since = since
        self.first = first
        self.before = before
    }

    package static let layout = unsafe Layout(cairn__footprint_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FootprintQuery.self)
        account = unsafe c.pointee.account
        since = unsafe c.pointee.since
        first = unsafe c.pointee.first
        before = unsafe c.pointee.has_before != 0 ? c.pointee.before : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__footprint_query__init, for: "FootprintQuery")
        unsafe c.pointee.account = account
        unsafe c.pointee.since = since
        unsafe c.pointee.first = first
        if let before {
            unsafe c.pointee.has_before = 1
            unsafe c.pointee.before = before
        }
        return unsafe Native(c)
    }
}

/// A page can be empty, and several pages can have the same drive.
package struct FootprintAnswer: Message {
    /// At most 1000 items.
    package var drives: [DriveFootprint]
    package var next: FootprintQuery?

    package init(drives: [DriveFootprint] = [], next: FootprintQuery? = nil) {
        self.drives = drives
        self.next = next
    }

    package static let layout = unsafe Layout(cairn__footprint_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FootprintAnswer.self)
        drives = unsafe try readList(
            c.pointee.drives, count: c.pointee.n_drives, max: 1000, "FootprintAnswer.drives"
        ) { item throws(SchemaError) in unsafe try DriveFootprint(Native(item)) }
        next = unsafe try c.pointee.next != nil ? FootprintQuery(Native(c.pointee.next)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__footprint_answer__init, for: "FootprintAnswer")
        unsafe (c.pointee.drives, c.pointee.n_drives) = try arena.list(
            drives, max: 1000, "FootprintAnswer.drives"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__DriveFootprint.self)
        }
        if let next {
            unsafe c.pointee.next = try next.fill(arena).bound(to: Cairn__FootprintQuery.self)
        }
        return unsafe Native(c)
    }
}

package struct DriveFootprint: Message {
    package var drive: UInt64
    package var owner: UInt64
    package var changeCount: UInt64
    /// The time of the earliest change.
    package var first: UInt64

    package init(drive: UInt64, owner: UInt64, changeCount: UInt64, first: UInt64) {
        self.drive = drive
        self.owner = owner
        self.changeCount = changeCount
        self.first = first
    }

    package static let layout = unsafe Layout(cairn__drive_footprint__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveFootprint.self)
        drive = unsafe c.pointee.drive
        owner = unsafe c.pointee.owner
        changeCount = unsafe c.pointee.change_count
        first = unsafe c.pointee.first
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_footprint__init, for: "DriveFootprint")
        unsafe c.pointee.drive = drive
        unsafe c.pointee.owner = owner
        unsafe c.pointee.change_count = changeCount
        unsafe c.pointee.first = first
        return unsafe Native(c)
    }
}
