// Made from usage.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

/// One day of an account and its drive.
package struct UsageRow: Message {
    /// The size of the drive's versions, and its number of files and folders.
    package var byteCount: UInt64
    package var itemCount: UInt64
    /// The bytes that anyone has downloaded from the drive.
    package var servedByteCount: UInt64
    /// The bytes that the account has downloaded from any drive, and its guests from its own drive.
    package var downloadedByteCount: UInt64

    package init(
        byteCount: UInt64, itemCount: UInt64, servedByteCount: UInt64, downloadedByteCount: UInt64
    ) {
        self.byteCount = byteCount
        self.itemCount = itemCount
        self.servedByteCount = servedByteCount
        self.downloadedByteCount = downloadedByteCount
    }

    package static let layout = unsafe Layout(cairn__usage_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UsageRow.self)
        byteCount = unsafe c.pointee.byte_count
        itemCount = unsafe c.pointee.item_count
        servedByteCount = unsafe c.pointee.served_byte_count
        downloadedByteCount = unsafe c.pointee.downloaded_byte_count
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__usage_row__init, for: "UsageRow")
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.item_count = itemCount
        unsafe c.pointee.served_byte_count = servedByteCount
        unsafe c.pointee.downloaded_byte_count = downloadedByteCount
        return unsafe Native(c)
    }
}

package struct AccountUsage: Message {
    package var account: UInt64
    package var row: UsageRow

    package init(account: UInt64, row: UsageRow) {
        self.account = account
        self.row = row
    }

    package static let layout = unsafe Layout(cairn__account_usage__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountUsage.self)
        account = unsafe c.pointee.account
        row = unsafe try UsageRow(Native(c.pointee.row))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__account_usage__init, for: "AccountUsage")
        unsafe c.pointee.account = account
        unsafe c.pointee.row = try row.fill(arena).bound(to: Cairn__UsageRow.self)
        return unsafe Native(c)
    }
}

/// One day of the cluster. The row exists once all drives have been measured on that day.
package struct ClusterUsageRow: Message {
    package var day: UInt32
    package var measured: UInt64
    /// The sum of all drives' sizes.
    package var byteCount: UInt64
    /// Absent if a storage node didn't answer.
    package var disks: DiskUsage?

    package init(day: UInt32, measured: UInt64, byteCount: UInt64, disks: DiskUsage? = nil) {
        self.day = day
        self.measured = measured
        self.byteCount = byteCount
        self.disks = disks
    }

    package static let layout = unsafe Layout(cairn__cluster_usage_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClusterUsageRow.self)
        day = unsafe c.pointee.day
        measured = unsafe c.pointee.measured
        byteCount = unsafe c.pointee.byte_count
        disks = unsafe try c.pointee.disks != nil ? DiskUsage(Native(c.pointee.disks)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cluster_usage_row__init, for: "ClusterUsageRow")
        unsafe c.pointee.day = day
        unsafe c.pointee.measured = measured
        unsafe c.pointee.byte_count = byteCount
        if let disks {
            unsafe c.pointee.disks = try disks.fill(arena).bound(to: Cairn__DiskUsage.self)
        }
        return unsafe Native(c)
    }
}

package struct DiskUsage: Message {
    /// The size of all replicas of chunks.
    package var byteCount: UInt64
    /// The value of `byte_count` at which the first disk is full.
    package var capacity: UInt64

    package init(byteCount: UInt64, capacity: UInt64) {
        self.byteCount = byteCount
        self.capacity = capacity
    }

    package static let layout = unsafe Layout(cairn__disk_usage__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DiskUsage.self)
        byteCount = unsafe c.pointee.byte_count
        capacity = unsafe c.pointee.capacity
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__disk_usage__init, for: "DiskUsage")
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.capacity = capacity
        return unsafe Native(c)
    }
}

package enum RecordUsageStep: Equatable, Sendable {
    case sizes(RecordSizes)
    case downloads(AddDownloads)
    case cluster(ClusterUsageRow)
}

/// Only the cluster itself may send this command.
package struct RecordUsage: Message {
    package var step: RecordUsageStep

    package init(step: RecordUsageStep) {
        self.step = step
    }

    package static let layout = unsafe Layout(cairn__record_usage__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RecordUsage.self)
        switch unsafe c.pointee.step_case.rawValue {
        case 1:
            step = unsafe try .sizes(RecordSizes(Native(c.pointee.sizes)))
        case 2:
            step = unsafe try .downloads(AddDownloads(Native(c.pointee.downloads)))
        case 3:
            step = unsafe try .cluster(ClusterUsageRow(Native(c.pointee.cluster)))
        default: throw .missing(field: "RecordUsage.step")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__record_usage__init, for: "RecordUsage")
        switch step {
        case .sizes(let value):
            unsafe c.pointee.step_case = .init(rawValue: 1)
            unsafe c.pointee.sizes = try value.fill(arena).bound(to: Cairn__RecordSizes.self)
        case .downloads(let value):
            unsafe c.pointee.step_case = .init(rawValue: 2)
            unsafe c.pointee.downloads = try value.fill(arena).bound(to: Cairn__AddDownloads.self)
        case .cluster(let value):
            unsafe c.pointee.step_case = .init(rawValue: 3)
            unsafe c.pointee.cluster = try value.fill(arena).bound(to: Cairn__ClusterUsageRow.self)
        }
        return unsafe Native(c)
    }
}

/// Replaces the sizes in the rows of a day.
package struct RecordSizes: Message {
    package var day: UInt32
    /// At most 100 items.
    package var accounts: [AccountUsage]

    package init(day: UInt32, accounts: [AccountUsage] = []) {
        self.day = day
        self.accounts = accounts
    }

    package static let layout = unsafe Layout(cairn__record_sizes__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RecordSizes.self)
        day = unsafe c.pointee.day
        accounts = unsafe try readList(
            c.pointee.accounts, count: c.pointee.n_accounts, max: 100, "RecordSizes.accounts"
        ) { item throws(SchemaError) in unsafe try AccountUsage(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__record_sizes__init, for: "RecordSizes")
        unsafe c.pointee.day = day
        unsafe (c.pointee.accounts, c.pointee.n_accounts) = try arena.list(
            accounts, max: 100, "RecordSizes.accounts"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__AccountUsage.self)
        }
        return unsafe Native(c)
    }
}

/// Adds to the downloads in today's rows.
package struct AddDownloads: Message {
    /// At most 100 items.
    package var accounts: [AccountUsage]

    package init(accounts: [AccountUsage] = []) {
        self.accounts = accounts
    }

    package static let layout = unsafe Layout(cairn__add_downloads__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AddDownloads.self)
        accounts = unsafe try readList(
            c.pointee.accounts, count: c.pointee.n_accounts, max: 100, "AddDownloads.accounts"
        ) { item throws(SchemaError) in unsafe try AccountUsage(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__add_downloads__init, for: "AddDownloads")
        unsafe (c.pointee.accounts, c.pointee.n_accounts) = try arena.list(
            accounts, max: 100, "AddDownloads.accounts"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__AccountUsage.self)
        }
        return unsafe Native(c)
    }
}

/// Lists the rows of a day, by account.
package struct UsageQuery: Message {
    package var day: UInt32
    package var after: UInt64

    package init(day: UInt32, after: UInt64) {
        self.day = day
        self.after = after
    }

    package static let layout = unsafe Layout(cairn__usage_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UsageQuery.self)
        day = unsafe c.pointee.day
        after = unsafe c.pointee.after
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__usage_query__init, for: "UsageQuery")
        unsafe c.pointee.day = day
        unsafe c.pointee.after = after
        return unsafe Native(c)
    }
}

package struct UsageAnswer: Message {
    /// At most 1000 items.
    package var accounts: [AccountUsage]
    package var hasMore: Bool

    package init(accounts: [AccountUsage] = [], hasMore: Bool) {
        self.accounts = accounts
        self.hasMore = hasMore
    }

    package static let layout = unsafe Layout(cairn__usage_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UsageAnswer.self)
        accounts = unsafe try readList(
            c.pointee.accounts, count: c.pointee.n_accounts, max: 1000, "UsageAnswer.accounts"
        ) { item throws(SchemaError) in unsafe try AccountUsage(Native(item)) }
        hasMore = unsafe c.pointee.has_more != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__usage_answer__init, for: "UsageAnswer")
        unsafe (c.pointee.accounts, c.pointee.n_accounts) = try arena.list(
            accounts, max: 1000, "UsageAnswer.accounts"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__AccountUsage.self)
        }
        unsafe c.pointee.has_more = hasMore ? 1 : 0
        return unsafe Native(c)
    }
}

/// Lists the cluster's rows, newest first.
package struct ClusterUsageQuery: Message {
    package var countMax: UInt32

    package init(countMax: UInt32) {
        self.countMax = countMax
    }

    package static let layout = unsafe Layout(cairn__cluster_usage_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClusterUsageQuery.self)
        countMax = unsafe c.pointee.count_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cluster_usage_query__init, for: "ClusterUsageQuery")
        unsafe c.pointee.count_max = countMax
        return unsafe Native(c)
    }
}

package struct ClusterUsageAnswer: Message {
    /// At most 1000 items.
    package var days: [ClusterUsageRow]
    /// When the next measurement is due.
    package var due: UInt64
    /// The setting `usage.interval`, in nanoseconds.
    package var interval: UInt64

    package init(days: [ClusterUsageRow] = [], due: UInt64, interval: UInt64) {
        self.days = days
        self.due = due
        self.interval = interval
    }

    package static let layout = unsafe Layout(cairn__cluster_usage_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClusterUsageAnswer.self)
        days = unsafe try readList(
            c.pointee.days, count: c.pointee.n_days, max: 1000, "ClusterUsageAnswer.days"
        ) { item throws(SchemaError) in unsafe try ClusterUsageRow(Native(item)) }
        due = unsafe c.pointee.due
        interval = unsafe c.pointee.interval
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__cluster_usage_answer__init, for: "ClusterUsageAnswer")
        unsafe (c.pointee.days, c.pointee.n_days) = try arena.list(
            days, max: 1000, "ClusterUsageAnswer.days"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ClusterUsageRow.self)
        }
        unsafe c.pointee.due = due
        unsafe c.pointee.interval = interval
        return unsafe Native(c)
    }
}
