// Made from drive_rows.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

/// Workers prefer the kinds with lower numbers.
package enum JobKind: UInt32, CaseIterable, Sendable {
    case scan = 1
    case edit = 2
    case mail = 3
    case push = 4
    case text = 5
    case thumbnail = 6
    case embed = 7
    case ocr = 8
    case maintenance = 9
    case alert = 120
}

package enum ItemKind: UInt32, CaseIterable, Sendable {
    case folder = 1
    case file = 2
}

package enum FolderOrigin: UInt32, CaseIterable, Sendable {
    /// The folder exists only for the objects in it, and is removed with the last one.
    case implicit = 1
    /// The folder was put as an object, whose key ends in a slash.
    case marker = 2
}

package enum ChangeKind: UInt32, CaseIterable, Sendable {
    case created = 1
    /// The item was moved, renamed, or both.
    case moved = 2
    case content = 3
    case details = 4
    case trashed = 5
    /// The item was restored from the trash.
    case restored = 6
    /// The item was permanently deleted.
    case deleted = 7
    /// A grant or a public share link was changed.
    case access = 8
    case commented = 9
}

package enum TextProblem: UInt32, CaseIterable, Sendable {
    case damaged = 1
    case encrypted = 2
    case tooLarge = 3
    case tooSlow = 4
}

package enum PrincipalKind: UInt32, CaseIterable, Sendable {
    case user = 1
    case group = 2
    /// All accounts of a domain.
    case domain = 3
    /// Any guest who uses a public share link.
    case link = 4
}

package enum AccessRole: UInt32, CaseIterable, Sendable {
    /// Access is denied, regardless of grants on ancestors.
    case denied = 1
    case viewer = 2
    case commenter = 3
    case editor = 4
    case owner = 5
}

package enum SlotState: UInt32, CaseIterable, Sendable {
    case serving = 1
    /// The slot is served while its rows are copied to another shard. Rows that change meanwhile are
    /// noted, to be copied again.
    case leaving = 2
    /// The slot serves no requests until its move to another shard continues or is aborted.
    case frozen = 3
    /// The slot's rows are being imported from another shard.
    case importing = 4
    /// Another shard serves the slot. Its rows here are being deleted, some with each command.
    case clearing = 5
    /// Another shard serves the slot, and its rows here are gone.
    case moved = 6
}

package enum DriveAuditKind: UInt32, CaseIterable, Sendable {
    case granted = 1
    case revoked = 2
    /// A public share link was created or changed.
    case linkPut = 3
    case linkRemoved = 4
    /// A share link was used. These events have a separate audit trail.
    case linkUsed = 5
    /// A version was read while `audit.reads` was on. These events are in the trail of links.
    case downloaded = 520
    /// A team's rule was set or removed. `name` is the setting, and `number` the rule's limit.
    case policySet = 521
    case policyReset = 522
    /// A takeout of the drive was begun. These events are in the trail of links too.
    case takeout = 523
    /// An item was permanently deleted.
    case deleted = 6
    /// The rewind of a folder was confirmed.
    case rewound = 540
    case versionDeleted = 7
    case devicePut = 8
    case deviceRemoved = 9
}

package enum NoticeKind: UInt32, CaseIterable, Sendable {
    /// An item of another drive was shared with the owner.
    case shared = 1
    /// Another user commented on an item.
    case commented = 2
    /// Two saves were based on the same version, and `item` is the conflicted copy.
    case conflict = 3
    /// 90% of the quota is used.
    case quota = 4
    /// `user` requests access to `item`.
    case accessRequested = 5
    /// The remaining kinds exist from format version 5 on.
    /// The virus scanner has found `detail` in `item`.
    case infected = 6
    /// The owner's credentials have changed, as `event` says.
    case security = 7
    /// A guest has uploaded files through a link, into the folder `item`.
    case linkUpload = 8
}

package enum SecurityEvent: UInt32, CaseIterable, Sendable {
    case passwordChanged = 1
    /// The administrator `user` has made the user `detail` a manager of the team `name`.
    case managerAppointed = 500
    /// An administrator has replaced the password with a temporary one.
    case passwordReset = 2
    case twoFactorEnabled = 3
    case twoFactorDisabled = 4
    /// An API token, app password or access key was created. The notification has its name.
    case tokenCreated = 5
    /// The owner is an administrator, and scheduled backups are overdue or failing.
    case backupsOverdue = 110
    /// The notification has a security alert, from format version 6 on.
    case alert = 620
    case passkeyAdded = 600
    case identityLinked = 601
}

/// A drive as a whole.
package struct DriveRow: Message {
    /// The owner's account.
    package var owner: UInt64
    package var created: UInt64
    /// The next number for an item, upload or comment. They share one counter.
    package var numberNext: UInt64
    /// The sequence numbers of the change feed's next entry, and of the oldest one that is kept.
    package var changeNext: UInt64
    package var changeFirst: UInt64
    /// The quota, in bytes of content.
    package var byteCountMax: UInt64
    /// The bytes that all stored versions are charged for, including those in the trash.
    package var byteCountUsed: UInt64
    /// The bytes reserved for uploads in progress.
    package var byteCountReserved: UInt64
    /// The number of files and folders, excluding the root and the trash.
    package var itemCount: UInt64
    /// The number of uploads in progress.
    package var uploadCount: UInt32
    /// The number of stored locks, including expired ones; absent if there are none.
    package var lockCount: UInt32?
    /// No lock expires before this time. Absent if there are no locks.
    package var lockExpiry: UInt64?
    /// The time of the drive's next background cleanup; absent if none is needed.
    package var sweepDue: UInt64?
    /// The position of the latest arrival of extracted text; absent before the first.
    package var textLast: UInt64?
    /// The number of grants on all items.
    package var grantCount: UInt64?
    /// The rules that a team's managers have set.
    package var teamPolicy: DrivePolicy?
    /// The cluster's retention times; absent until they first differ from the defaults.
    package var clusterRetention: DrivePolicy?
    /// Set while background cleanup applies a new retention time to old versions: the last key that
    /// was checked, or empty before the first. At most 32 bytes.
    package var agingCheck: [UInt8]?
    /// The number of messages to other drives that are still in this drive's outbox.
    package var deliveryCount: UInt64?
    /// The number of items that other drives share with the owner.
    package var sharedCount: UInt64?
    /// Set for a team drive, from format version 6 on.
    package var team: DriveTeam?
    /// The sequence of the next audit row, and of the oldest that is kept; absent for 1.
    package var auditNext: UInt64?
    package var auditFirst: UInt64?
    /// The sequences of the next notification, of the oldest stored one, and of the last one that the
    /// owner has seen.
    package var noticeNext: UInt64?
    package var noticeFirst: UInt64?
    package var noticeSeen: UInt64?
    /// The kinds of notifications that the owner doesn't want to be sent.
    package var mutedNotices: MutedNotices?
    /// The last notification that a digest mail has covered, and the time of the last such mail.
    package var noticeMailed: UInt64?
    package var digestTime: UInt64?
    /// Recent security alerts, and events that may lead to one. At most 16 items.
    package var alertTallies: [AlertTally]
    /// The sequences of the next and the oldest audit row about downloads through share links.
    package var downloadNext: UInt64?
    package var downloadFirst: UInt64?
    /// The number of transaction answers that are stored for idempotent retries.
    package var requestCount: UInt64?
    /// The last change that was propagated to ancestor folders (`FolderShape.change_last`).
    package var changeRaised: UInt64?
    /// The changes after this time can be rewound. Absent until the first such change.
    package var historyStart: UInt64?
    /// The times of the last change, and of the first one after the last pause.
    package var changeTime: UInt64?
    package var busySince: UInt64?
    /// When a sweep has to advance or remove a rewind; absent if the drive has none.
    package var rewindDue: UInt64?
    /// The time at which the owner's account was deleted. All access is refused, and background
    /// cleanup removes the drive.
    package var deleted: UInt64?
    /// Absent until the drive is told how long to retain deleted data, from format version 6 on.
    package var retention: DriveRetention?
    /// The quota bytes charged for metadata: the sum of the `fee` fields of versions, comments,
    /// details and share links. The charges for items, grants and uploads follow from their counts.
    package var fees: UInt64?
    /// The number of infected versions; absent if there are none.
    package var infectedCount: UInt64?
    /// The bytes that uploads stored without ever saving a file, for the owner and for other users.
    package var abandonedByOwner: AbandonedBytes?
    package var abandonedByOthers: AbandonedBytes?
    /// Set while background cleanup rechecks whether uploaders still have access: the key of the last
    /// upload that was checked, or empty before the first. At most 32 bytes.
    package var uploadCheck: [UInt8]?
    /// The time of the last change that was trimmed from the feed.
    package var trimmedTime: UInt64?
    /// The kinds of background jobs that are enabled or have jobs, in order. At most 32 items.
    package var jobQueues: [JobQueue]
    /// When the drive got its first edit with `is_protected`.
    package var editsProtected: UInt64?

    package init(
        owner: UInt64, created: UInt64, numberNext: UInt64, changeNext: UInt64, changeFirst: UInt64,
        byteCountMax: UInt64, byteCountUsed: UInt64, byteCountReserved: UInt64, itemCount: UInt64,
        uploadCount: UInt32, lockCount: UInt32? = nil, lockExpiry: UInt64? = nil,
        sweepDue: UInt64? = nil, textLast: UInt64? = nil, grantCount: UInt64? = nil,
        teamPolicy: DrivePolicy? = nil, clusterRetention: DrivePolicy? = nil,
        agingCheck: [UInt8]? = nil, deliveryCount: UInt64? = nil, sharedCount: UInt64? = nil,
        team: DriveTeam? = nil, auditNext: UInt64? = nil, auditFirst: UInt64? = nil,
        noticeNext: UInt64? = nil, noticeFirst: UInt64? = nil, noticeSeen: UInt64? = nil,
        mutedNotices: MutedNotices? = nil, noticeMailed: UInt64? = nil, digestTime: UInt64? = nil,
        alertTallies: [AlertTally] = [], downloadNext: UInt64? = nil, downloadFirst: UInt64? = nil,
        requestCount: UInt64? = nil, changeRaised: UInt64? = nil, historyStart: UInt64? = nil,
        changeTime: UInt64? = nil, busySince: UInt64? = nil, rewindDue: UInt64? = nil,
        deleted: UInt64? = nil, retention: DriveRetention? = nil, fees: UInt64? = nil,
        infectedCount: UInt64? = nil, abandonedByOwner: AbandonedBytes? = nil,
        abandonedByOthers: AbandonedBytes? = nil, uploadCheck: [UInt8]? = nil,
        trimmedTime: UInt64? = nil, jobQueues: [JobQueue] = [], editsProtected: UInt64? = nil
    ) {
        self.owner = owner
        self.created = created
        self.numberNext = numberNext
        self.changeNext = changeNext
        self.changeFirst = changeFirst
        self.byteCountMax = byteCountMax
        self.byteCountUsed = byteCountUsed
        self.byteCountReserved = byteCountReserved
        self.itemCount = itemCount
        self.uploadCount = uploadCount
        self.lockCount = lockCount
        self.lockExpiry = lockExpiry
        self.sweepDue = sweepDue
        self.textLast = textLast
        self.grantCount = grantCount
        self.teamPolicy = teamPolicy
        self.clusterRetention = clusterRetention
        self.agingCheck = agingCheck
        self.deliveryCount = deliveryCount
        self.sharedCount = sharedCount
        self.team = team
        self.auditNext = auditNext
        self.auditFirst = auditFirst
        self.noticeNext = noticeNext
        self.noticeFirst = noticeFirst
        self.noticeSeen = noticeSeen
        self.mutedNotices = mutedNotices
        self.noticeMailed = noticeMailed
        self.digestTime = digestTime
        self.alertTallies = alertTallies
        self.downloadNext = downloadNext
        self.downloadFirst = downloadFirst
        self.requestCount = requestCount
        self.changeRaised = changeRaised
        self.historyStart = historyStart
        self.changeTime = changeTime
        self.busySince = busySince
        self.rewindDue = rewindDue
        self.deleted = deleted
        self.retention = retention
        self.fees = fees
        self.infectedCount = infectedCount
        self.abandonedByOwner = abandonedByOwner
        self.abandonedByOthers = abandonedByOthers
        self.uploadCheck = uploadCheck
        self.trimmedTime = trimmedTime
        self.jobQueues = jobQueues
        self.editsProtected = editsProtected
    }

    package static let layout = unsafe Layout(cairn__drive_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveRow.self)
        owner = unsafe c.pointee.owner
        created = unsafe c.pointee.created
        numberNext = unsafe c.pointee.number_next
        changeNext = unsafe c.pointee.change_next
        changeFirst = unsafe c.pointee.change_first
        byteCountMax = unsafe c.pointee.byte_count_max
        byteCountUsed = unsafe c.pointee.byte_count_used
        byteCountReserved = unsafe c.pointee.byte_count_reserved
        itemCount = unsafe c.pointee.item_count
        uploadCount = unsafe c.pointee.upload_count
        lockCount = unsafe c.pointee.has_lock_count != 0 ? c.pointee.lock_count : nil
        lockExpiry = unsafe c.pointee.has_lock_expiry != 0 ? c.pointee.lock_expiry : nil
        sweepDue = unsafe c.pointee.has_sweep_due != 0 ? c.pointee.sweep_due : nil
        textLast = unsafe c.pointee.has_text_last != 0 ? c.pointee.text_last : nil
        grantCount = unsafe c.pointee.has_grant_count != 0 ? c.pointee.grant_count : nil
        teamPolicy =
            unsafe try c.pointee.team_policy != nil
            ? DrivePolicy(Native(c.pointee.team_policy)) : nil
        clusterRetention =
            unsafe try c.pointee.cluster_retention != nil
            ? DrivePolicy(Native(c.pointee.cluster_retention)) : nil
        agingCheck =
            unsafe try c.pointee.has_aging_check != 0
            ? readBytes(c.pointee.aging_check, max: 32, "DriveRow.aging_check") : nil
        deliveryCount = unsafe c.pointee.has_delivery_count != 0 ? c.pointee.delivery_count : nil
        sharedCount = unsafe c.pointee.has_shared_count != 0 ? c.pointee.shared_count : nil
        team = unsafe try c.pointee.team != nil ? DriveTeam(Native(c.pointee.team)) : nil
        auditNext = unsafe c.pointee.has_audit_next != 0 ? c.pointee.audit_next : nil
        auditFirst = unsafe c.pointee.has_audit_first != 0 ? c.pointee.audit_first : nil
        noticeNext = unsafe c.pointee.has_notice_next != 0 ? c.pointee.notice_next : nil
        noticeFirst = unsafe c.pointee.has_notice_first != 0 ? c.pointee.notice_first : nil
        noticeSeen = unsafe c.pointee.has_notice_seen != 0 ? c.pointee.notice_seen : nil
        mutedNotices =
            unsafe try c.pointee.muted_notices != nil
            ? MutedNotices(Native(c.pointee.muted_notices)) : nil
        noticeMailed = unsafe c.pointee.has_notice_mailed != 0 ? c.pointee.notice_mailed : nil
        digestTime = unsafe c.pointee.has_digest_time != 0 ? c.pointee.digest_time : nil
        alertTallies = unsafe try readList(
            c.pointee.alert_tallies, count: c.pointee.n_alert_tallies, max: 16,
            "DriveRow.alert_tallies"
        ) { item throws(SchemaError) in unsafe try AlertTally(Native(item)) }
        downloadNext = unsafe c.pointee.has_download_next != 0 ? c.pointee.download_next : nil
        downloadFirst = unsafe c.pointee.has_download_first != 0 ? c.pointee.download_first : nil
        requestCount = unsafe c.pointee.has_request_count != 0 ? c.pointee.request_count : nil
        changeRaised = unsafe c.pointee.has_change_raised != 0 ? c.pointee.change_raised : nil
        historyStart = unsafe c.pointee.has_history_start != 0 ? c.pointee.history_start : nil
        changeTime = unsafe c.pointee.has_change_time != 0 ? c.pointee.change_time : nil
        busySince = unsafe c.pointee.has_busy_since != 0 ? c.pointee.busy_since : nil
        rewindDue = unsafe c.pointee.has_rewind_due != 0 ? c.pointee.rewind_due : nil
        deleted = unsafe c.pointee.has_deleted != 0 ? c.pointee.deleted : nil
        retention =
            unsafe try c.pointee.retention != nil
            ? DriveRetention(Native(c.pointee.retention)) : nil
        fees = unsafe c.pointee.has_fees != 0 ? c.pointee.fees : nil
        infectedCount = unsafe c.pointee.has_infected_count != 0 ? c.pointee.infected_count : nil
        abandonedByOwner =
            unsafe try c.pointee.abandoned_by_owner != nil
            ? AbandonedBytes(Native(c.pointee.abandoned_by_owner)) : nil
        abandonedByOthers =
            unsafe try c.pointee.abandoned_by_others != nil
            ? AbandonedBytes(Native(c.pointee.abandoned_by_others)) : nil
        uploadCheck =
            unsafe try c.pointee.has_upload_check != 0
            ? readBytes(c.pointee.upload_check, max: 32, "DriveRow.upload_check") : nil
        trimmedTime = unsafe c.pointee.has_trimmed_time != 0 ? c.pointee.trimmed_time : nil
        jobQueues = unsafe try readList(
            c.pointee.job_queues, count: c.pointee.n_job_queues, max: 32, "DriveRow.job_queues"
        ) { item throws(SchemaError) in unsafe try JobQueue(Native(item)) }
        editsProtected = unsafe c.pointee.has_edits_protected != 0 ? c.pointee.edits_protected : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_row__init, for: "DriveRow")
        unsafe c.pointee.owner = owner
        unsafe c.pointee.created = created
        unsafe c.pointee.number_next = numberNext
        unsafe c.pointee.change_next = changeNext
        unsafe c.pointee.change_first = changeFirst
        unsafe c.pointee.byte_count_max = byteCountMax
        unsafe c.pointee.byte_count_used = byteCountUsed
        unsafe c.pointee.byte_count_reserved = byteCountReserved
        unsafe c.pointee.item_count = itemCount
        unsafe c.pointee.upload_count = uploadCount
        if let lockCount {
            unsafe c.pointee.has_lock_count = 1
            unsafe c.pointee.lock_count = lockCount
        }
        if let lockExpiry {
            unsafe c.pointee.has_lock_expiry = 1
            unsafe c.pointee.lock_expiry = lockExpiry
        }
        if let sweepDue {
            unsafe c.pointee.has_sweep_due = 1
            unsafe c.pointee.sweep_due = sweepDue
        }
        if let textLast {
            unsafe c.pointee.has_text_last = 1
            unsafe c.pointee.text_last = textLast
        }
        if let grantCount {
            unsafe c.pointee.has_grant_count = 1
            unsafe c.pointee.grant_count = grantCount
        }
        if let teamPolicy {
            unsafe c.pointee.team_policy = try teamPolicy.fill(arena).bound(
                to: Cairn__DrivePolicy.self)
        }
        if let clusterRetention {
            unsafe c.pointee.cluster_retention = try clusterRetention.fill(arena).bound(
                to: Cairn__DrivePolicy.self)
        }
        if let agingCheck {
            unsafe c.pointee.has_aging_check = 1
            unsafe c.pointee.aging_check = try arena.bytes(
                agingCheck, max: 32, "DriveRow.aging_check")
        }
        if let deliveryCount {
            unsafe c.pointee.has_delivery_count = 1
            unsafe c.pointee.delivery_count = deliveryCount
        }
        if let sharedCount {
            unsafe c.pointee.has_shared_count = 1
            unsafe c.pointee.shared_count = sharedCount
        }
        if let team {
            unsafe c.pointee.team = try team.fill(arena).bound(to: Cairn__DriveTeam.self)
        }
        if let auditNext {
            unsafe c.pointee.has_audit_next = 1
            unsafe c.pointee.audit_next = auditNext
        }
        if let auditFirst {
            unsafe c.pointee.has_audit_first = 1
            unsafe c.pointee.audit_first = auditFirst
        }
        if let noticeNext {
            unsafe c.pointee.has_notice_next = 1
            unsafe c.pointee.notice_next = noticeNext
        }
        if let noticeFirst {
            unsafe c.pointee.has_notice_first = 1
            unsafe c.pointee.notice_first = noticeFirst
        }
        if let noticeSeen {
            unsafe c.pointee.has_notice_seen = 1
            unsafe c.pointee.notice_seen = noticeSeen
        }
        if let mutedNotices {
            unsafe c.pointee.muted_notices = try mutedNotices.fill(arena).bound(
                to: Cairn__MutedNotices.self)
        }
        if let noticeMailed {
            unsafe c.pointee.has_notice_mailed = 1
            unsafe c.pointee.notice_mailed = noticeMailed
        }
        if let digestTime {
            unsafe c.pointee.has_digest_time = 1
            unsafe c.pointee.digest_time = digestTime
        }
        unsafe (c.pointee.alert_tallies, c.pointee.n_alert_tallies) = try arena.list(
            alertTallies, max: 16, "DriveRow.alert_tallies"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__AlertTally.self)
        }
        if let downloadNext {
            unsafe c.pointee.has_download_next = 1
            unsafe c.pointee.download_next = downloadNext
        }
        if let downloadFirst {
            unsafe c.pointee.has_download_first = 1
            unsafe c.pointee.download_first = downloadFirst
        }
        if let requestCount {
            unsafe c.pointee.has_request_count = 1
            unsafe c.pointee.request_count = requestCount
        }
        if let changeRaised {
            unsafe c.pointee.has_change_raised = 1
            unsafe c.pointee.change_raised = changeRaised
        }
        if let historyStart {
            unsafe c.pointee.has_history_start = 1
            unsafe c.pointee.history_start = historyStart
        }
        if let changeTime {
            unsafe c.pointee.has_change_time = 1
            unsafe c.pointee.change_time = changeTime
        }
        if let busySince {
            unsafe c.pointee.has_busy_since = 1
            unsafe c.pointee.busy_since = busySince
        }
        if let rewindDue {
            unsafe c.pointee.has_rewind_due = 1
            unsafe c.pointee.rewind_due = rewindDue
        }
        if let deleted {
            unsafe c.pointee.has_deleted = 1
            unsafe c.pointee.deleted = deleted
        }
        if let retention {
            unsafe c.pointee.retention = try retention.fill(arena).bound(
                to: Cairn__DriveRetention.self)
        }
        if let fees {
            unsafe c.pointee.has_fees = 1
            unsafe c.pointee.fees = fees
        }
        if let infectedCount {
            unsafe c.pointee.has_infected_count = 1
            unsafe c.pointee.infected_count = infectedCount
        }
        if let abandonedByOwner {
            unsafe c.pointee.abandoned_by_owner = try abandonedByOwner.fill(arena).bound(
                to: Cairn__AbandonedBytes.self)
        }
        if let abandonedByOthers {
            unsafe c.pointee.abandoned_by_others = try abandonedByOthers.fill(arena).bound(
                to: Cairn__AbandonedBytes.self)
        }
        if let uploadCheck {
            unsafe c.pointee.has_upload_check = 1
            unsafe c.pointee.upload_check = try arena.bytes(
                uploadCheck, max: 32, "DriveRow.upload_check")
        }
        if let trimmedTime {
            unsafe c.pointee.has_trimmed_time = 1
            unsafe c.pointee.trimmed_time = trimmedTime
        }
        unsafe (c.pointee.job_queues, c.pointee.n_job_queues) = try arena.list(
            jobQueues, max: 32, "DriveRow.job_queues"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__JobQueue.self)
        }
        if let editsProtected {
            unsafe c.pointee.has_edits_protected = 1
            unsafe c.pointee.edits_protected = editsProtected
        }
        return unsafe Native(c)
    }
}

/// A drive's retention of deleted data, and its legal hold.
package struct DriveRetention: Message {
    /// The nanoseconds for which deleted data is retained.
    package var time: UInt64
    package var isOnHold: Bool
    /// The `AccountHolds.changed` that `is_on_hold` comes from.
    package var holdChanged: UInt64
    /// The sum of all `RetainedRow.byte_count`.
    package var byteCount: UInt64
    package var sequenceNext: UInt64
    /// No retained row was deleted before this time. Absent if there is no such row.
    package var oldest: UInt64?
    /// Data that was deleted up to these times is dropped: for an administrator, and for a full disk.
    package var purged: UInt64?
    package var evicted: UInt64?
    /// The latest time of a deletion whose data was dropped early.
    package var lost: UInt64?
    package var revival: RevivalPosition?
    /// Search indexes before this position in the log of texts lack the items of a revived folder.
    package var reindexed: UInt64?
    /// The part of `byte_count` that belongs to rows with `is_replaced_save`.
    package var replacedByteCount: UInt64?

    package init(
        time: UInt64, isOnHold: Bool, holdChanged: UInt64, byteCount: UInt64, sequenceNext: UInt64,
        oldest: UInt64? = nil, purged: UInt64? = nil, evicted: UInt64? = nil, lost: UInt64? = nil,
        revival: RevivalPosition? = nil, reindexed: UInt64? = nil, replacedByteCount: UInt64? = nil
    ) {
        self.time = time
        self.isOnHold = isOnHold
        self.holdChanged = holdChanged
        self.byteCount = byteCount
        self.sequenceNext = sequenceNext
        self.oldest = oldest
        self.purged = purged
        self.evicted = evicted
        self.lost = lost
        self.revival = revival
        self.reindexed = reindexed
        self.replacedByteCount = replacedByteCount
    }

    package static let layout = unsafe Layout(cairn__drive_retention__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveRetention.self)
        time = unsafe c.pointee.time
        isOnHold = unsafe c.pointee.is_on_hold != 0
        holdChanged = unsafe c.pointee.hold_changed
        byteCount = unsafe c.pointee.byte_count
        sequenceNext = unsafe c.pointee.sequence_next
        oldest = unsafe c.pointee.has_oldest != 0 ? c.pointee.oldest : nil
        purged = unsafe c.pointee.has_purged != 0 ? c.pointee.purged : nil
        evicted = unsafe c.pointee.has_evicted != 0 ? c.pointee.evicted : nil
        lost = unsafe c.pointee.has_lost != 0 ? c.pointee.lost : nil
        revival =
            unsafe try c.pointee.revival != nil ? RevivalPosition(Native(c.pointee.revival)) : nil
        reindexed = unsafe c.pointee.has_reindexed != 0 ? c.pointee.reindexed : nil
        replacedByteCount =
            unsafe c.pointee.has_replaced_byte_count != 0 ? c.pointee.replaced_byte_count : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_retention__init, for: "DriveRetention")
        unsafe c.pointee.time = time
        unsafe c.pointee.is_on_hold = isOnHold ? 1 : 0
        unsafe c.pointee.hold_changed = holdChanged
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.sequence_next = sequenceNext
        if let oldest {
            unsafe c.pointee.has_oldest = 1
            unsafe c.pointee.oldest = oldest
        }
        if let purged {
            unsafe c.pointee.has_purged = 1
            unsafe c.pointee.purged = purged
        }
        if let evicted {
            unsafe c.pointee.has_evicted = 1
            unsafe c.pointee.evicted = evicted
        }
        if let lost {
            unsafe c.pointee.has_lost = 1
            unsafe c.pointee.lost = lost
        }
        if let revival {
            unsafe c.pointee.revival = try revival.fill(arena).bound(
                to: Cairn__RevivalPosition.self)
        }
        if let reindexed {
            unsafe c.pointee.has_reindexed = 1
            unsafe c.pointee.reindexed = reindexed
        }
        if let replacedByteCount {
            unsafe c.pointee.has_replaced_byte_count = 1
            unsafe c.pointee.replaced_byte_count = replacedByteCount
        }
        return unsafe Native(c)
    }
}

/// The progress of bringing a deleted tree back.
package struct RevivalPosition: Message {
    package var begun: UInt64
    package var item: UInt64
    /// The last of the item's retained rows that was examined; absent after all. At most 64 bytes.
    package var after: [UInt8]?

    package init(begun: UInt64, item: UInt64, after: [UInt8]? = nil) {
        self.begun = begun
        self.item = item
        self.after = after
    }

    package static let layout = unsafe Layout(cairn__revival_position__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RevivalPosition.self)
        begun = unsafe c.pointee.begun
        item = unsafe c.pointee.item
        after =
            unsafe try c.pointee.has_after != 0
            ? readBytes(c.pointee.after, max: 64, "RevivalPosition.after") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__revival_position__init, for: "RevivalPosition")
        unsafe c.pointee.begun = begun
        unsafe c.pointee.item = item
        if let after {
            unsafe c.pointee.has_after = 1
            unsafe c.pointee.after = try arena.bytes(after, max: 64, "RevivalPosition.after")
        }
        return unsafe Native(c)
    }
}

/// The summary of a drive's jobs of one kind.
package struct JobQueue: Message {
    package var kind: JobKind
    /// Whether saves create jobs of this kind.
    package var isEnabled: Bool
    /// The number of jobs, and how many of them are dead and how many are schedules.
    package var count: UInt64
    package var deadCount: UInt64
    package var scheduleCount: UInt64
    /// Set while files may lack their jobs: the lowest number of such a file.
    package var backfill: UInt64?
    /// When a worker should next try to lease a job. All bits are set if only dead jobs are left.
    /// Absent if there is nothing to do.
    package var due: UInt64?
    /// The time of the last command that changed the queue.
    package var changed: UInt64
    /// Identifies how results are computed, such as by which model. Other results are outdated.
    package var generation: UInt64?

    package init(
        kind: JobKind, isEnabled: Bool, count: UInt64, deadCount: UInt64, scheduleCount: UInt64,
        backfill: UInt64? = nil, due: UInt64? = nil, changed: UInt64, generation: UInt64? = nil
    ) {
        self.kind = kind
        self.isEnabled = isEnabled
        self.count = count
        self.deadCount = deadCount
        self.scheduleCount = scheduleCount
        self.backfill = backfill
        self.due = due
        self.changed = changed
        self.generation = generation
    }

    package static let layout = unsafe Layout(cairn__job_queue__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__JobQueue.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "JobQueue.kind")
        isEnabled = unsafe c.pointee.is_enabled != 0
        count = unsafe c.pointee.count
        deadCount = unsafe c.pointee.dead_count
        scheduleCount = unsafe c.pointee.schedule_count
        backfill = unsafe c.pointee.has_backfill != 0 ? c.pointee.backfill : nil
        due = unsafe c.pointee.has_due != 0 ? c.pointee.due : nil
        changed = unsafe c.pointee.changed
        generation = unsafe c.pointee.has_generation != 0 ? c.pointee.generation : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__job_queue__init, for: "JobQueue")
        unsafe c.pointee.kind = Cairn__JobKind(rawValue: kind.rawValue)
        unsafe c.pointee.is_enabled = isEnabled ? 1 : 0
        unsafe c.pointee.count = count
        unsafe c.pointee.dead_count = deadCount
        unsafe c.pointee.schedule_count = scheduleCount
        if let backfill {
            unsafe c.pointee.has_backfill = 1
            unsafe c.pointee.backfill = backfill
        }
        if let due {
            unsafe c.pointee.has_due = 1
            unsafe c.pointee.due = due
        }
        unsafe c.pointee.changed = changed
        if let generation {
            unsafe c.pointee.has_generation = 1
            unsafe c.pointee.generation = generation
        }
        return unsafe Native(c)
    }
}

package struct JobRow: Message {
    package var created: UInt64
    /// When the job may be leased, or when its lease lapses. All bits are set if the job is dead.
    package var due: UInt64
    /// The number of failed attempts.
    package var attemptCount: UInt32
    /// The number of the current lease.
    package var lease: UInt64?
    /// Why the last attempt failed. At most 512 bytes.
    package var error: String?
    /// Set if the job's subject is a file: the version that the job is for.
    package var version: UInt64?
    /// At most 4 KiB.
    package var payload: [UInt8]?
    package var schedule: JobSchedule?

    package init(
        created: UInt64, due: UInt64, attemptCount: UInt32, lease: UInt64? = nil,
        error: String? = nil, version: UInt64? = nil, payload: [UInt8]? = nil,
        schedule: JobSchedule? = nil
    ) {
        self.created = created
        self.due = due
        self.attemptCount = attemptCount
        self.lease = lease
        self.error = error
        self.version = version
        self.payload = payload
        self.schedule = schedule
    }

    package static let layout = unsafe Layout(cairn__job_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__JobRow.self)
        created = unsafe c.pointee.created
        due = unsafe c.pointee.due
        attemptCount = unsafe c.pointee.attempt_count
        lease = unsafe c.pointee.has_lease != 0 ? c.pointee.lease : nil
        error =
            unsafe try c.pointee.error != nil
            ? readText(c.pointee.error, max: 512, "JobRow.error") : nil
        version = unsafe c.pointee.has_version != 0 ? c.pointee.version : nil
        payload =
            unsafe try c.pointee.has_payload != 0
            ? readBytes(c.pointee.payload, max: 4096, "JobRow.payload") : nil
        schedule =
            unsafe try c.pointee.schedule != nil ? JobSchedule(Native(c.pointee.schedule)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__job_row__init, for: "JobRow")
        unsafe c.pointee.created = created
        unsafe c.pointee.due = due
        unsafe c.pointee.attempt_count = attemptCount
        if let lease {
            unsafe c.pointee.has_lease = 1
            unsafe c.pointee.lease = lease
        }
        if let error {
            unsafe c.pointee.error = try arena.text(error, max: 512, "JobRow.error")
        }
        if let version {
            unsafe c.pointee.has_version = 1
            unsafe c.pointee.version = version
        }
        if let payload {
            unsafe c.pointee.has_payload = 1
            unsafe c.pointee.payload = try arena.bytes(payload, max: 4096, "JobRow.payload")
        }
        if let schedule {
            unsafe c.pointee.schedule = try schedule.fill(arena).bound(to: Cairn__JobSchedule.self)
        }
        return unsafe Native(c)
    }
}

package struct JobSchedule: Message {
    /// The time for which the job's next or current run was planned.
    package var planned: UInt64
    /// The nanoseconds between two runs.
    package var interval: UInt64

    package init(planned: UInt64, interval: UInt64) {
        self.planned = planned
        self.interval = interval
    }

    package static let layout = unsafe Layout(cairn__job_schedule__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__JobSchedule.self)
        planned = unsafe c.pointee.planned
        interval = unsafe c.pointee.interval
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__job_schedule__init, for: "JobSchedule")
        unsafe c.pointee.planned = planned
        unsafe c.pointee.interval = interval
        return unsafe Native(c)
    }
}

/// The longest pauses between the changes that were trimmed from a feed, in order.
package struct FeedPauses: Message {
    /// At most 512 items.
    package var pauses: [FeedPause]

    package init(pauses: [FeedPause] = []) {
        self.pauses = pauses
    }

    package static let layout = unsafe Layout(cairn__feed_pauses__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FeedPauses.self)
        pauses = unsafe try readList(
            c.pointee.pauses, count: c.pointee.n_pauses, max: 512, "FeedPauses.pauses"
        ) { item throws(SchemaError) in unsafe try FeedPause(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__feed_pauses__init, for: "FeedPauses")
        unsafe (c.pointee.pauses, c.pointee.n_pauses) = try arena.list(
            pauses, max: 512, "FeedPauses.pauses"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__FeedPause.self)
        }
        return unsafe Native(c)
    }
}

package struct FeedPause: Message {
    /// The sequence number of the change that ended the pause.
    package var sequence: UInt64
    /// The times of the changes before and after the pause.
    package var start: UInt64
    package var end: UInt64

    package init(sequence: UInt64, start: UInt64, end: UInt64) {
        self.sequence = sequence
        self.start = start
        self.end = end
    }

    package static let layout = unsafe Layout(cairn__feed_pause__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FeedPause.self)
        sequence = unsafe c.pointee.sequence
        start = unsafe c.pointee.start
        end = unsafe c.pointee.end
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__feed_pause__init, for: "FeedPause")
        unsafe c.pointee.sequence = sequence
        unsafe c.pointee.start = start
        unsafe c.pointee.end = end
        return unsafe Native(c)
    }
}

/// The bytes of abandoned uploads, which await garbage collection, counted over a period.
package struct AbandonedBytes: Message {
    package var byteCount: UInt64
    /// When the counting period ends, and the count of abandoned bytes is reset.
    package var expires: UInt64

    package init(byteCount: UInt64, expires: UInt64) {
        self.byteCount = byteCount
        self.expires = expires
    }

    package static let layout = unsafe Layout(cairn__abandoned_bytes__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AbandonedBytes.self)
        byteCount = unsafe c.pointee.byte_count
        expires = unsafe c.pointee.expires
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__abandoned_bytes__init, for: "AbandonedBytes")
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.expires = expires
        return unsafe Native(c)
    }
}

package struct DriveTeam: Message {
    /// At most 63 bytes.
    package var name: String
    /// The users whose grants on the root have the owner's role. At most 50 items.
    package var managers: [TeamManager]
    /// The team is deleted, but can still be restored. The drive refuses all users meanwhile.
    package var isClosed: Bool
    /// The `TeamMark.changed` that the drive has last heard of.
    package var changed: UInt64

    package init(name: String, managers: [TeamManager] = [], isClosed: Bool, changed: UInt64) {
        self.name = name
        self.managers = managers
        self.isClosed = isClosed
        self.changed = changed
    }

    package static let layout = unsafe Layout(cairn__drive_team__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveTeam.self)
        name = unsafe try readText(c.pointee.name, max: 63, "DriveTeam.name")
        managers = unsafe try readList(
            c.pointee.managers, count: c.pointee.n_managers, max: 50, "DriveTeam.managers"
        ) { item throws(SchemaError) in unsafe try TeamManager(Native(item)) }
        isClosed = unsafe c.pointee.is_closed != 0
        changed = unsafe c.pointee.changed
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_team__init, for: "DriveTeam")
        unsafe c.pointee.name = try arena.text(name, max: 63, "DriveTeam.name")
        unsafe (c.pointee.managers, c.pointee.n_managers) = try arena.list(
            managers, max: 50, "DriveTeam.managers"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__TeamManager.self)
        }
        unsafe c.pointee.is_closed = isClosed ? 1 : 0
        unsafe c.pointee.changed = changed
        return unsafe Native(c)
    }
}

package struct TeamManager: Message {
    package var user: UInt64
    /// The manager's own drive, which gets the team's notifications.
    package var drive: UInt64?

    package init(user: UInt64, drive: UInt64? = nil) {
        self.user = user
        self.drive = drive
    }

    package static let layout = unsafe Layout(cairn__team_manager__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__TeamManager.self)
        user = unsafe c.pointee.user
        drive = unsafe c.pointee.has_drive != 0 ? c.pointee.drive : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__team_manager__init, for: "TeamManager")
        unsafe c.pointee.user = user
        if let drive {
            unsafe c.pointee.has_drive = 1
            unsafe c.pointee.drive = drive
        }
        return unsafe Native(c)
    }
}

/// An item's location. The row is small, because each walk up to the root reads these rows.
package struct ItemRow: Message {
    package var parent: UInt64
    /// At most 255 bytes.
    package var name: String
    /// Set if the item itself was trashed, and not only one of its ancestors.
    package var trashed: TrashMark?
    /// Set if the item itself was permanently deleted, in a drive with retention.
    package var deleted: TrashMark?
    /// The number of grants on this item itself.
    package var grantCount: UInt32?
    /// For a conflicted copy: the original, whose grants apply to both files.
    package var accessOf: UInt64?

    package init(
        parent: UInt64, name: String, trashed: TrashMark? = nil, deleted: TrashMark? = nil,
        grantCount: UInt32? = nil, accessOf: UInt64? = nil
    ) {
        self.parent = parent
        self.name = name
        self.trashed = trashed
        self.deleted = deleted
        self.grantCount = grantCount
        self.accessOf = accessOf
    }

    package static let layout = unsafe Layout(cairn__item_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ItemRow.self)
        parent = unsafe c.pointee.parent
        name = unsafe try readText(c.pointee.name, max: 255, "ItemRow.name")
        trashed = unsafe try c.pointee.trashed != nil ? TrashMark(Native(c.pointee.trashed)) : nil
        deleted = unsafe try c.pointee.deleted != nil ? TrashMark(Native(c.pointee.deleted)) : nil
        grantCount = unsafe c.pointee.has_grant_count != 0 ? c.pointee.grant_count : nil
        accessOf = unsafe c.pointee.has_access_of != 0 ? c.pointee.access_of : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__item_row__init, for: "ItemRow")
        unsafe c.pointee.parent = parent
        unsafe c.pointee.name = try arena.text(name, max: 255, "ItemRow.name")
        if let trashed {
            unsafe c.pointee.trashed = try trashed.fill(arena).bound(to: Cairn__TrashMark.self)
        }
        if let deleted {
            unsafe c.pointee.deleted = try deleted.fill(arena).bound(to: Cairn__TrashMark.self)
        }
        if let grantCount {
            unsafe c.pointee.has_grant_count = 1
            unsafe c.pointee.grant_count = grantCount
        }
        if let accessOf {
            unsafe c.pointee.has_access_of = 1
            unsafe c.pointee.access_of = accessOf
        }
        return unsafe Native(c)
    }
}

package struct TrashMark: Message {
    package var time: UInt64
    package var user: UInt64
    /// The folder that the item was in before it was trashed.
    package var parent: UInt64

    package init(time: UInt64, user: UInt64, parent: UInt64) {
        self.time = time
        self.user = user
        self.parent = parent
    }

    package static let layout = unsafe Layout(cairn__trash_mark__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__TrashMark.self)
        time = unsafe c.pointee.time
        user = unsafe c.pointee.user
        parent = unsafe c.pointee.parent
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__trash_mark__init, for: "TrashMark")
        unsafe c.pointee.time = time
        unsafe c.pointee.user = user
        unsafe c.pointee.parent = parent
        return unsafe Native(c)
    }
}

/// An item's metadata, as a folder listing shows it.
package struct EntryRow: Message {
    package var item: UInt64
    package var kind: ItemKind
    package var created: UInt64
    /// The modification time. Clients may set it.
    package var modified: UInt64
    /// The user who last changed the item.
    package var user: UInt64
    /// The sequence of the item's last change. Later changes can use it as a precondition.
    package var revision: UInt64
    /// The size of a file's current version; absent for zero.
    package var byteCount: UInt64?
    /// The number of a file's current version; absent if it has none yet.
    package var version: UInt64?
    /// A media type. At most 127 bytes.
    package var type: String?
    /// Set only for folders.
    package var folder: FolderShape?
    /// How an S3 client made the folder. Absent for files, and for folders from other protocols.
    package var origin: FolderOrigin?
    /// The time at which a file's oldest version expires; absent if no version will.
    package var aging: UInt64?
    /// The number of versions that the editor's saves have replaced. They don't make others expire.
    package var replacedCount: UInt64?
    /// Whether the item has a details row, and whether it has stars. Absent means no, which saves a
    /// lookup.
    package var hasDetails: Bool?
    package var hasStars: Bool?
    /// The number of comments; absent if there are none.
    package var commentCount: UInt32?
    /// Whether the item has grants or share links of its own.
    package var hasAccess: Bool?
    /// An image's placeholder, as described at https://blurha.sh. At most 64 bytes.
    package var blurHash: String?
    /// The extracted text of a file's current version, repeated here for listings.
    package var text: VersionText?
    /// The file's position in the log of text arrivals, if it is listed there.
    package var textArrival: UInt64?
    /// Set if the file has a `VectorsRow`.
    package var vectors: VectorsOrigin?
    /// The checksum of a file's current version, repeated here for listings. Exactly 32 bytes.
    package var checksum: FixedBytes<32>?
    /// The other hashes of a file's current version, repeated here for listings.
    package var hashes: VersionHashes?
    /// When a file's current version was saved. It is repeated here because it is part of the ETag.
    package var saved: UInt64?
    /// POSIX permission bits, at most 0777. Absent if no client has stated them.
    package var mode: UInt32?
    /// The verdict on a file's current version, repeated here for listings.
    package var scan: ScanState?
    /// All versions of the file up to this one have their verdicts.
    package var scannedVersion: UInt64?
    /// The digest of a file's current version, repeated here for listings. Exactly 32 bytes.
    package var digest: FixedBytes<32>?

    package init(
        item: UInt64, kind: ItemKind, created: UInt64, modified: UInt64, user: UInt64,
        revision: UInt64, byteCount: UInt64? = nil, version: UInt64? = nil, type: String? = nil,
        folder: FolderShape? = nil, origin: FolderOrigin? = nil, aging: UInt64? = nil,
        replacedCount: UInt64? = nil, hasDetails: Bool? = nil, hasStars: Bool? = nil,
        commentCount: UInt32? = nil, hasAccess: Bool? = nil, blurHash: String? = nil,
        text: VersionText? = nil, textArrival: UInt64? = nil, vectors: VectorsOrigin? = nil,
        checksum: FixedBytes<32>? = nil, hashes: VersionHashes? = nil, saved: UInt64? = nil,
        mode: UInt32? = nil, scan: ScanState? = nil, scannedVersion: UInt64? = nil,
        digest: FixedBytes<32>? = nil
    ) {
        self.item = item
        self.kind = kind
        self.created = created
        self.modified = modified
        self.user = user
        self.revision = revision
        self.byteCount = byteCount
        self.version = version
        self.type = type
        self.folder = folder
        self.origin = origin
        self.aging = aging
        self.replacedCount = replacedCount
        self.hasDetails = hasDetails
        self.hasStars = hasStars
        self.commentCount = commentCount
        self.hasAccess = hasAccess
        self.blurHash = blurHash
        self.text = text
        self.textArrival = textArrival
        self.vectors = vectors
        self.checksum = checksum
        self.hashes = hashes
        self.saved = saved
        self.mode = mode
        self.scan = scan
        self.scannedVersion = scannedVersion
        self.digest = digest
    }

    package static let layout = unsafe Layout(cairn__entry_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__EntryRow.self)
        item = unsafe c.pointee.item
        kind = unsafe try readValue(c.pointee.kind.rawValue, "EntryRow.kind")
        created = unsafe c.pointee.created
        modified = unsafe c.pointee.modified
        user = unsafe c.pointee.user
        revision = unsafe c.pointee.revision
        byteCount = unsafe c.pointee.has_byte_count != 0 ? c.pointee.byte_count : nil
        version = unsafe c.pointee.has_version != 0 ? c.pointee.version : nil
        type =
            unsafe try c.pointee.type != nil
            ? readText(c.pointee.type, max: 127, "EntryRow.type") : nil
        folder = unsafe try c.pointee.folder != nil ? FolderShape(Native(c.pointee.folder)) : nil
        origin =
            unsafe try c.pointee.has_origin != 0
            ? readValue(c.pointee.origin.rawValue, "EntryRow.origin") : nil
        aging = unsafe c.pointee.has_aging != 0 ? c.pointee.aging : nil
        replacedCount = unsafe c.pointee.has_replaced_count != 0 ? c.pointee.replaced_count : nil
        hasDetails = unsafe c.pointee.has_has_details != 0 ? c.pointee.has_details != 0 : nil
        hasStars = unsafe c.pointee.has_has_stars != 0 ? c.pointee.has_stars != 0 : nil
        commentCount = unsafe c.pointee.has_comment_count != 0 ? c.pointee.comment_count : nil
        hasAccess = unsafe c.pointee.has_has_access != 0 ? c.pointee.has_access != 0 : nil
        blurHash =
            unsafe try c.pointee.blur_hash != nil
            ? readText(c.pointee.blur_hash, max: 64, "EntryRow.blur_hash") : nil
        text = unsafe try c.pointee.text != nil ? VersionText(Native(c.pointee.text)) : nil
        textArrival = unsafe c.pointee.has_text_arrival != 0 ? c.pointee.text_arrival : nil
        vectors =
            unsafe try c.pointee.vectors != nil ? VectorsOrigin(Native(c.pointee.vectors)) : nil
        checksum =
            unsafe try c.pointee.has_checksum != 0
            ? readFixedBytes(c.pointee.checksum, "EntryRow.checksum") : nil
        hashes = unsafe try c.pointee.hashes != nil ? VersionHashes(Native(c.pointee.hashes)) : nil
        saved = unsafe c.pointee.has_saved != 0 ? c.pointee.saved : nil
        mode = unsafe c.pointee.has_mode != 0 ? c.pointee.mode : nil
        scan =
            unsafe try c.pointee.has_scan != 0
            ? readValue(c.pointee.scan.rawValue, "EntryRow.scan") : nil
        scannedVersion = unsafe c.pointee.has_scanned_version != 0 ? c.pointee.scanned_version : nil
        digest =
            unsafe try c.pointee.has_digest != 0
            ? readFixedBytes(c.pointee.digest, "EntryRow.digest") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__entry_row__init, for: "EntryRow")
        unsafe c.pointee.item = item
        unsafe c.pointee.kind = Cairn__ItemKind(rawValue: kind.rawValue)
        unsafe c.pointee.created = created
        unsafe c.pointee.modified = modified
        unsafe c.pointee.user = user
        unsafe c.pointee.revision = revision
        if let byteCount {
            unsafe c.pointee.has_byte_count = 1
            unsafe c.pointee.byte_count = byteCount
        }
        if let version {
            unsafe c.pointee.has_version = 1
            unsafe c.pointee.version = version
        }
        if let type {
            unsafe c.pointee.type = try arena.text(type, max: 127, "EntryRow.type")
        }
        if let folder {
            unsafe c.pointee.folder = try folder.fill(arena).bound(to: Cairn__FolderShape.self)
        }
        if let origin {
            unsafe c.pointee.has_origin = 1
            unsafe c.pointee.origin = Cairn__FolderOrigin(rawValue: origin.rawValue)
        }
        if let aging {
            unsafe c.pointee.has_aging = 1
            unsafe c.pointee.aging = aging
        }
        if let replacedCount {
            unsafe c.pointee.has_replaced_count = 1
            unsafe c.pointee.replaced_count = replacedCount
        }
        if let hasDetails {
            unsafe c.pointee.has_has_details = 1
            unsafe c.pointee.has_details = hasDetails ? 1 : 0
        }
        if let hasStars {
            unsafe c.pointee.has_has_stars = 1
            unsafe c.pointee.has_stars = hasStars ? 1 : 0
        }
        if let commentCount {
            unsafe c.pointee.has_comment_count = 1
            unsafe c.pointee.comment_count = commentCount
        }
        if let hasAccess {
            unsafe c.pointee.has_has_access = 1
            unsafe c.pointee.has_access = hasAccess ? 1 : 0
        }
        if let blurHash {
            unsafe c.pointee.blur_hash = try arena.text(blurHash, max: 64, "EntryRow.blur_hash")
        }
        if let text {
            unsafe c.pointee.text = try text.fill(arena).bound(to: Cairn__VersionText.self)
        }
        if let textArrival {
            unsafe c.pointee.has_text_arrival = 1
            unsafe c.pointee.text_arrival = textArrival
        }
        if let vectors {
            unsafe c.pointee.vectors = try vectors.fill(arena).bound(to: Cairn__VectorsOrigin.self)
        }
        if let checksum {
            unsafe c.pointee.has_checksum = 1
            unsafe c.pointee.checksum = try arena.bytes(checksum, "EntryRow.checksum")
        }
        if let hashes {
            unsafe c.pointee.hashes = try hashes.fill(arena).bound(to: Cairn__VersionHashes.self)
        }
        if let saved {
            unsafe c.pointee.has_saved = 1
            unsafe c.pointee.saved = saved
        }
        if let mode {
            unsafe c.pointee.has_mode = 1
            unsafe c.pointee.mode = mode
        }
        if let scan {
            unsafe c.pointee.has_scan = 1
            unsafe c.pointee.scan = Cairn__ScanState(rawValue: scan.rawValue)
        }
        if let scannedVersion {
            unsafe c.pointee.has_scanned_version = 1
            unsafe c.pointee.scanned_version = scannedVersion
        }
        if let digest {
            unsafe c.pointee.has_digest = 1
            unsafe c.pointee.digest = try arena.bytes(digest, "EntryRow.digest")
        }
        return unsafe Native(c)
    }
}

package struct FolderShape: Message {
    package var childCount: UInt32
    /// An upper bound on the depth of the folder's subtree. It doesn't shrink when deep items are
    /// removed, unless the folder becomes empty.
    package var height: UInt32
    /// Whether the folder's children have index rows for sorted listings.
    package var isOrdered: Bool
    /// Whether the folder has an index that sorts its children as S3's keys.
    package var hasKeyIndex: Bool?
    /// Set while that index is incomplete: the name key of the last child that it was built for.
    /// At most 2 KiB.
    package var keyIndexCursor: [UInt8]?
    /// The sequence number of the latest change inside the folder, at any depth; absent if there is
    /// none. Changes propagate to ancestors lazily, so recent ones may be missing.
    package var changeLast: UInt64?

    package init(
        childCount: UInt32, height: UInt32, isOrdered: Bool, hasKeyIndex: Bool? = nil,
        keyIndexCursor: [UInt8]? = nil, changeLast: UInt64? = nil
    ) {
        self.childCount = childCount
        self.height = height
        self.isOrdered = isOrdered
        self.hasKeyIndex = hasKeyIndex
        self.keyIndexCursor = keyIndexCursor
        self.changeLast = changeLast
    }

    package static let layout = unsafe Layout(cairn__folder_shape__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FolderShape.self)
        childCount = unsafe c.pointee.child_count
        height = unsafe c.pointee.height
        isOrdered = unsafe c.pointee.is_ordered != 0
        hasKeyIndex = unsafe c.pointee.has_has_key_index != 0 ? c.pointee.has_key_index != 0 : nil
        keyIndexCursor =
            unsafe try c.pointee.has_key_index_cursor != 0
            ? readBytes(c.pointee.key_index_cursor, max: 2048, "FolderShape.key_index_cursor") : nil
        changeLast = unsafe c.pointee.has_change_last != 0 ? c.pointee.change_last : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__folder_shape__init, for: "FolderShape")
        unsafe c.pointee.child_count = childCount
        unsafe c.pointee.height = height
        unsafe c.pointee.is_ordered = isOrdered ? 1 : 0
        if let hasKeyIndex {
            unsafe c.pointee.has_has_key_index = 1
            unsafe c.pointee.has_key_index = hasKeyIndex ? 1 : 0
        }
        if let keyIndexCursor {
            unsafe c.pointee.has_key_index_cursor = 1
            unsafe c.pointee.key_index_cursor = try arena.bytes(
                keyIndexCursor, max: 2048, "FolderShape.key_index_cursor")
        }
        if let changeLast {
            unsafe c.pointee.has_change_last = 1
            unsafe c.pointee.change_last = changeLast
        }
        return unsafe Native(c)
    }
}

/// The rarely read metadata of an item.
package struct DetailsRow: Message {
    /// At most 4 KiB.
    package var description: String?
    /// The properties, sorted by name. At most 64 items.
    package var properties: [Property]
    /// The tags, sorted. At most 32 items of at most 64 bytes.
    package var tags: [String]
    /// The quota that this row costs, in bytes.
    package var fee: UInt64?

    package init(
        description: String? = nil, properties: [Property] = [], tags: [String] = [],
        fee: UInt64? = nil
    ) {
        self.description = description
        self.properties = properties
        self.tags = tags
        self.fee = fee
    }

    package static let layout = unsafe Layout(cairn__details_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DetailsRow.self)
        description =
            unsafe try c.pointee.description != nil
            ? readText(c.pointee.description, max: 4096, "DetailsRow.description") : nil
        properties = unsafe try readList(
            c.pointee.properties, count: c.pointee.n_properties, max: 64, "DetailsRow.properties"
        ) { item throws(SchemaError) in unsafe try Property(Native(item)) }
        tags = unsafe try readList(
            c.pointee.tags, count: c.pointee.n_tags, max: 32, "DetailsRow.tags"
        ) { item throws(SchemaError) in unsafe try readText(item, max: 64, "DetailsRow.tags") }
        fee = unsafe c.pointee.has_fee != 0 ? c.pointee.fee : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__details_row__init, for: "DetailsRow")
        if let description {
            unsafe c.pointee.description = try arena.text(
                description, max: 4096, "DetailsRow.description")
        }
        unsafe (c.pointee.properties, c.pointee.n_properties) = try arena.list(
            properties, max: 64, "DetailsRow.properties"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__Property.self)
        }
        unsafe (c.pointee.tags, c.pointee.n_tags) = try arena.list(tags, max: 32, "DetailsRow.tags")
        { item throws(SchemaError) in unsafe try arena.text(item, max: 64, "DetailsRow.tags") }
        if let fee {
            unsafe c.pointee.has_fee = 1
            unsafe c.pointee.fee = fee
        }
        return unsafe Native(c)
    }
}

package struct Property: Message {
    /// At most 124 bytes.
    package var name: String
    /// At most 1 KiB.
    package var value: String

    package init(name: String, value: String) {
        self.name = name
        self.value = value
    }

    package static let layout = unsafe Layout(cairn__property__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Property.self)
        name = unsafe try readText(c.pointee.name, max: 124, "Property.name")
        value = unsafe try readText(c.pointee.value, max: 1024, "Property.value")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__property__init, for: "Property")
        unsafe c.pointee.name = try arena.text(name, max: 124, "Property.name")
        unsafe c.pointee.value = try arena.text(value, max: 1024, "Property.value")
        return unsafe Native(c)
    }
}

/// One entry of a drive's change feed.
package struct ChangeRow: Message {
    package var kind: ChangeKind
    package var item: UInt64
    /// The item's folder after the change.
    package var parent: UInt64
    /// At most 255 bytes.
    package var name: String
    package var time: UInt64
    package var user: UInt64
    /// The device that made the change, which needn't be notified of it.
    package var device: UInt64?
    /// The previous folder of a moved item.
    package var parentBefore: UInt64?
    /// The version that is current after the change.
    package var version: UInt64?
    /// The principal whose access has changed. If it lost access, it sees the item as deleted.
    package var principal: Principal?
    /// For a move, a deletion or a change of access: the folders above the item before the change,
    /// nearest first, 8 bytes each. Answers leave it out. At most 1 KiB.
    package var ancestorsBefore: [UInt8]?
    /// The item before the change, for rewinds. Answers leave it out.
    package var before: ItemState?

    package init(
        kind: ChangeKind, item: UInt64, parent: UInt64, name: String, time: UInt64, user: UInt64,
        device: UInt64? = nil, parentBefore: UInt64? = nil, version: UInt64? = nil,
        principal: Principal? = nil, ancestorsBefore: [UInt8]? = nil, before: ItemState? = nil
    ) {
        self.kind = kind
        self.item = item
        self.parent = parent
        self.name = name
        self.time = time
        self.user = user
        self.device = device
        self.parentBefore = parentBefore
        self.version = version
        self.principal = principal
        self.ancestorsBefore = ancestorsBefore
        self.before = before
    }

    package static let layout = unsafe Layout(cairn__change_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChangeRow.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "ChangeRow.kind")
        item = unsafe c.pointee.item
        parent = unsafe c.pointee.parent
        name = unsafe try readText(c.pointee.name, max: 255, "ChangeRow.name")
        time = unsafe c.pointee.time
        user = unsafe c.pointee.user
        device = unsafe c.pointee.has_device != 0 ? c.pointee.device : nil
        parentBefore = unsafe c.pointee.has_parent_before != 0 ? c.pointee.parent_before : nil
        version = unsafe c.pointee.has_version != 0 ? c.pointee.version : nil
        principal =
            unsafe try c.pointee.principal != nil ? Principal(Native(c.pointee.principal)) : nil
        ancestorsBefore =
            unsafe try c.pointee.has_ancestors_before != 0
            ? readBytes(c.pointee.ancestors_before, max: 1024, "ChangeRow.ancestors_before") : nil
        before = unsafe try c.pointee.before != nil ? ItemState(Native(c.pointee.before)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__change_row__init, for: "ChangeRow")
        unsafe c.pointee.kind = Cairn__ChangeKind(rawValue: kind.rawValue)
        unsafe c.pointee.item = item
        unsafe c.pointee.parent = parent
        unsafe c.pointee.name = try arena.text(name, max: 255, "ChangeRow.name")
        unsafe c.pointee.time = time
        unsafe c.pointee.user = user
        if let device {
            unsafe c.pointee.has_device = 1
            unsafe c.pointee.device = device
        }
        if let parentBefore {
            unsafe c.pointee.has_parent_before = 1
            unsafe c.pointee.parent_before = parentBefore
        }
        if let version {
            unsafe c.pointee.has_version = 1
            unsafe c.pointee.version = version
        }
        if let principal {
            unsafe c.pointee.principal = try principal.fill(arena).bound(to: Cairn__Principal.self)
        }
        if let ancestorsBefore {
            unsafe c.pointee.has_ancestors_before = 1
            unsafe c.pointee.ancestors_before = try arena.bytes(
                ancestorsBefore, max: 1024, "ChangeRow.ancestors_before")
        }
        if let before {
            unsafe c.pointee.before = try before.fill(arena).bound(to: Cairn__ItemState.self)
        }
        return unsafe Native(c)
    }
}

/// One version of a file's content.
package struct VersionRow: Message {
    package var byteCount: UInt64
    package var created: UInt64
    package var user: UInt64
    package var device: UInt64?
    package var modified: UInt64
    /// SHA-256 of the version's content. The gateway computes it, except for an upload in several
    /// chunks, where it is the client's unverified claim. So it must never serve to find content.
    /// Exactly 32 bytes.
    package var checksum: FixedBytes<32>?
    /// The chunk list, if it is short enough to be stored inline: 36 bytes for each chunk, its id and,
    /// little-endian, its length. At most 288 bytes.
    package var chunks: [UInt8]?
    /// The number of the `ManifestRow` with the content, unless the chunk list is inline in `chunks`.
    package var manifest: UInt64?
    /// The bytes that earlier versions of the file hold too, and that cost no quota here.
    package var byteCountShared: UInt64?
    /// The quota that this row and its list of chunks cost, in bytes.
    package var fee: UInt64?
    /// The SHA-256 of the bytes if there is at most one chunk, and otherwise of the chunks' hashes.
    /// Absent for very large files, and for versions that older releases saved. Exactly 32 bytes.
    package var digest: FixedBytes<32>?
    package var hashes: VersionHashes?
    /// At most 64 items.
    package var headers: [VersionHeader]
    /// The verdict of the virus scan; absent until it has run.
    package var scan: VersionScan?
    /// The outcome of text extraction; absent until it has run.
    package var text: VersionText?

    package init(
        byteCount: UInt64, created: UInt64, user: UInt64, device: UInt64? = nil, modified: UInt64,
        checksum: FixedBytes<32>? = nil, chunks: [UInt8]? = nil, manifest: UInt64? = nil,
        byteCountShared: UInt64? = nil, fee: UInt64? = nil, digest: FixedBytes<32>? = nil,
        hashes: VersionHashes? = nil, headers: [VersionHeader] = [], scan: VersionScan? = nil,
        text: VersionText? = nil
    ) {
        self.byteCount = byteCount
        self.created = created
        self.user = user
        self.device = device
        self.modified = modified
        self.checksum = checksum
        self.chunks = chunks
        self.manifest = manifest
        self.byteCountShared = byteCountShared
        self.fee = fee
        self.digest = digest
        self.hashes = hashes
        self.headers = headers
        self.scan = scan
        self.text = text
    }

    package static let layout = unsafe Layout(cairn__version_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__VersionRow.self)
        byteCount = unsafe c.pointee.byte_count
        created = unsafe c.pointee.created
        user = unsafe c.pointee.user
        device = unsafe c.pointee.has_device != 0 ? c.pointee.device : nil
        modified = unsafe c.pointee.modified
        checksum =
            unsafe try c.pointee.has_checksum != 0
            ? readFixedBytes(c.pointee.checksum, "VersionRow.checksum") : nil
        chunks =
            unsafe try c.pointee.has_chunks != 0
            ? readBytes(c.pointee.chunks, max: 288, "VersionRow.chunks") : nil
        manifest = unsafe c.pointee.has_manifest != 0 ? c.pointee.manifest : nil
        byteCountShared =
            unsafe c.pointee.has_byte_count_shared != 0 ? c.pointee.byte_count_shared : nil
        fee = unsafe c.pointee.has_fee != 0 ? c.pointee.fee : nil
        digest =
            unsafe try c.pointee.has_digest != 0
            ? readFixedBytes(c.pointee.digest, "VersionRow.digest") : nil
        hashes = unsafe try c.pointee.hashes != nil ? VersionHashes(Native(c.pointee.hashes)) : nil
        headers = unsafe try readList(
            c.pointee.headers, count: c.pointee.n_headers, max: 64, "VersionRow.headers"
        ) { item throws(SchemaError) in unsafe try VersionHeader(Native(item)) }
        scan = unsafe try c.pointee.scan != nil ? VersionScan(Native(c.pointee.scan)) : nil
        text = unsafe try c.pointee.text != nil ? VersionText(Native(c.pointee.text)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__version_row__init, for: "VersionRow")
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.created = created
        unsafe c.pointee.user = user
        if let device {
            unsafe c.pointee.has_device = 1
            unsafe c.pointee.device = device
        }
        unsafe c.pointee.modified = modified
        if let checksum {
            unsafe c.pointee.has_checksum = 1
            unsafe c.pointee.checksum = try arena.bytes(checksum, "VersionRow.checksum")
        }
        if let chunks {
            unsafe c.pointee.has_chunks = 1
            unsafe c.pointee.chunks = try arena.bytes(chunks, max: 288, "VersionRow.chunks")
        }
        if let manifest {
            unsafe c.pointee.has_manifest = 1
            unsafe c.pointee.manifest = manifest
        }
        if let byteCountShared {
            unsafe c.pointee.has_byte_count_shared = 1
            unsafe c.pointee.byte_count_shared = byteCountShared
        }
        if let fee {
            unsafe c.pointee.has_fee = 1
            unsafe c.pointee.fee = fee
        }
        if let digest {
            unsafe c.pointee.has_digest = 1
            unsafe c.pointee.digest = try arena.bytes(digest, "VersionRow.digest")
        }
        if let hashes {
            unsafe c.pointee.hashes = try hashes.fill(arena).bound(to: Cairn__VersionHashes.self)
        }
        unsafe (c.pointee.headers, c.pointee.n_headers) = try arena.list(
            headers, max: 64, "VersionRow.headers"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__VersionHeader.self)
        }
        if let scan {
            unsafe c.pointee.scan = try scan.fill(arena).bound(to: Cairn__VersionScan.self)
        }
        if let text {
            unsafe c.pointee.text = try text.fill(arena).bound(to: Cairn__VersionText.self)
        }
        return unsafe Native(c)
    }
}

/// The text that was extracted from a version. It costs no quota.
package struct VersionText: Message {
    /// When the text was stored. A later text of the same version has a later time.
    package var extracted: UInt64
    /// The number of the `ManifestRow` with the text, in UTF-8; absent if the version has no text.
    package var manifest: UInt64?
    package var summary: TextSummary

    package init(extracted: UInt64, manifest: UInt64? = nil, summary: TextSummary) {
        self.extracted = extracted
        self.manifest = manifest
        self.summary = summary
    }

    package static let layout = unsafe Layout(cairn__version_text__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__VersionText.self)
        extracted = unsafe c.pointee.extracted
        manifest = unsafe c.pointee.has_manifest != 0 ? c.pointee.manifest : nil
        summary = unsafe try TextSummary(Native(c.pointee.summary))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__version_text__init, for: "VersionText")
        unsafe c.pointee.extracted = extracted
        if let manifest {
            unsafe c.pointee.has_manifest = 1
            unsafe c.pointee.manifest = manifest
        }
        unsafe c.pointee.summary = try summary.fill(arena).bound(to: Cairn__TextSummary.self)
        return unsafe Native(c)
    }
}

/// What a file's vectors were computed from.
package struct VectorsOrigin: Message {
    /// The `IndexEntry.stamp` of the text.
    package var stamp: UInt64
    /// Identifies the embedding model.
    package var model: UInt64

    package init(stamp: UInt64, model: UInt64) {
        self.stamp = stamp
        self.model = model
    }

    package static let layout = unsafe Layout(cairn__vectors_origin__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__VectorsOrigin.self)
        stamp = unsafe c.pointee.stamp
        model = unsafe c.pointee.model
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__vectors_origin__init, for: "VectorsOrigin")
        unsafe c.pointee.stamp = stamp
        unsafe c.pointee.model = model
        return unsafe Native(c)
    }
}

/// The embeddings of the first passages of a file's current text. They cost no quota.
package struct VectorsRow: Message {
    package var origin: VectorsOrigin
    /// One signed byte for each dimension of each passage. At most 32768 bytes.
    package var values: [UInt8]

    package init(origin: VectorsOrigin, values: [UInt8]) {
        self.origin = origin
        self.values = values
    }

    package static let layout = unsafe Layout(cairn__vectors_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__VectorsRow.self)
        origin = unsafe try VectorsOrigin(Native(c.pointee.origin))
        values = unsafe try readBytes(c.pointee.values, max: 32768, "VectorsRow.values")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__vectors_row__init, for: "VectorsRow")
        unsafe c.pointee.origin = try origin.fill(arena).bound(to: Cairn__VectorsOrigin.self)
        unsafe c.pointee.values = try arena.bytes(values, max: 32768, "VectorsRow.values")
        return unsafe Native(c)
    }
}

package struct TextSummary: Message {
    /// Why text is missing.
    package var problem: TextProblem?
    /// The number of pages, if the file has pages. In the text, a form feed ends each of them.
    package var pageCount: UInt32?
    /// Some pages have no text, and character recognition hasn't run yet.
    package var awaitsRecognition: Bool?
    /// The text covers only the beginning of the file.
    package var isCut: Bool?

    package init(
        problem: TextProblem? = nil, pageCount: UInt32? = nil, awaitsRecognition: Bool? = nil,
        isCut: Bool? = nil
    ) {
        self.problem = problem
        self.pageCount = pageCount
        self.awaitsRecognition = awaitsRecognition
        self.isCut = isCut
    }

    package static let layout = unsafe Layout(cairn__text_summary__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__TextSummary.self)
        problem =
            unsafe try c.pointee.has_problem != 0
            ? readValue(c.pointee.problem.rawValue, "TextSummary.problem") : nil
        pageCount = unsafe c.pointee.has_page_count != 0 ? c.pointee.page_count : nil
        awaitsRecognition =
            unsafe c.pointee.has_awaits_recognition != 0 ? c.pointee.awaits_recognition != 0 : nil
        isCut = unsafe c.pointee.has_is_cut != 0 ? c.pointee.is_cut != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__text_summary__init, for: "TextSummary")
        if let problem {
            unsafe c.pointee.has_problem = 1
            unsafe c.pointee.problem = Cairn__TextProblem(rawValue: problem.rawValue)
        }
        if let pageCount {
            unsafe c.pointee.has_page_count = 1
            unsafe c.pointee.page_count = pageCount
        }
        if let awaitsRecognition {
            unsafe c.pointee.has_awaits_recognition = 1
            unsafe c.pointee.awaits_recognition = awaitsRecognition ? 1 : 0
        }
        if let isCut {
            unsafe c.pointee.has_is_cut = 1
            unsafe c.pointee.is_cut = isCut ? 1 : 0
        }
        return unsafe Native(c)
    }
}

/// The hashes that clients of other protocols compare. A gateway has computed them from the bytes.
package struct VersionHashes: Message {
    /// With `part_count`, this is the MD5 of the parts' tags, as in S3. Exactly 16 bytes.
    package var md5: FixedBytes<16>?
    package var partCount: UInt32?
    /// Exactly 20 bytes.
    package var sha1: FixedBytes<20>?

    package init(md5: FixedBytes<16>? = nil, partCount: UInt32? = nil, sha1: FixedBytes<20>? = nil)
    {
        self.md5 = md5
        self.partCount = partCount
        self.sha1 = sha1
    }

    package static let layout = unsafe Layout(cairn__version_hashes__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__VersionHashes.self)
        md5 =
            unsafe try c.pointee.has_md5 != 0
            ? readFixedBytes(c.pointee.md5, "VersionHashes.md5") : nil
        partCount = unsafe c.pointee.has_part_count != 0 ? c.pointee.part_count : nil
        sha1 =
            unsafe try c.pointee.has_sha1 != 0
            ? readFixedBytes(c.pointee.sha1, "VersionHashes.sha1") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__version_hashes__init, for: "VersionHashes")
        if let md5 {
            unsafe c.pointee.has_md5 = 1
            unsafe c.pointee.md5 = try arena.bytes(md5, "VersionHashes.md5")
        }
        if let partCount {
            unsafe c.pointee.has_part_count = 1
            unsafe c.pointee.part_count = partCount
        }
        if let sha1 {
            unsafe c.pointee.has_sha1 = 1
            unsafe c.pointee.sha1 = try arena.bytes(sha1, "VersionHashes.sha1")
        }
        return unsafe Native(c)
    }
}

/// An HTTP header that was saved with a version, and that is returned with its content.
package struct VersionHeader: Message {
    /// At most 256 bytes.
    package var name: String
    /// At most 8 KiB.
    package var value: String

    package init(name: String, value: String) {
        self.name = name
        self.value = value
    }

    package static let layout = unsafe Layout(cairn__version_header__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__VersionHeader.self)
        name = unsafe try readText(c.pointee.name, max: 256, "VersionHeader.name")
        value = unsafe try readText(c.pointee.value, max: 8192, "VersionHeader.value")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__version_header__init, for: "VersionHeader")
        unsafe c.pointee.name = try arena.text(name, max: 256, "VersionHeader.name")
        unsafe c.pointee.value = try arena.text(value, max: 8192, "VersionHeader.value")
        return unsafe Native(c)
    }
}

/// Content that file versions can share: a list of chunks, or the bytes of a small file. An upload
/// in progress is stored as a manifest whose list is still incomplete.
package struct ManifestRow: Message {
    /// The number of versions that use this manifest.
    package var versionCount: UInt64
    /// How many of these versions are deleted and only retained; absent for none.
    package var retainedCount: UInt64?
    package var pageCount: UInt32
    package var byteCount: UInt64
    /// The upload's state. Set while the manifest belongs to an upload in progress.
    package var upload: UploadMark?
    /// The user whose upload became this manifest in a commit. Their later commits may use it too.
    package var committedBy: UInt64?
    /// The number of `PartRow`s of a multipart upload. They are swept after the upload has ended.
    package var partCount: UInt32?

    package init(
        versionCount: UInt64, retainedCount: UInt64? = nil, pageCount: UInt32, byteCount: UInt64,
        upload: UploadMark? = nil, committedBy: UInt64? = nil, partCount: UInt32? = nil
    ) {
        self.versionCount = versionCount
        self.retainedCount = retainedCount
        self.pageCount = pageCount
        self.byteCount = byteCount
        self.upload = upload
        self.committedBy = committedBy
        self.partCount = partCount
    }

    package static let layout = unsafe Layout(cairn__manifest_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ManifestRow.self)
        versionCount = unsafe c.pointee.version_count
        retainedCount = unsafe c.pointee.has_retained_count != 0 ? c.pointee.retained_count : nil
        pageCount = unsafe c.pointee.page_count
        byteCount = unsafe c.pointee.byte_count
        upload = unsafe try c.pointee.upload != nil ? UploadMark(Native(c.pointee.upload)) : nil
        committedBy = unsafe c.pointee.has_committed_by != 0 ? c.pointee.committed_by : nil
        partCount = unsafe c.pointee.has_part_count != 0 ? c.pointee.part_count : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__manifest_row__init, for: "ManifestRow")
        unsafe c.pointee.version_count = versionCount
        if let retainedCount {
            unsafe c.pointee.has_retained_count = 1
            unsafe c.pointee.retained_count = retainedCount
        }
        unsafe c.pointee.page_count = pageCount
        unsafe c.pointee.byte_count = byteCount
        if let upload {
            unsafe c.pointee.upload = try upload.fill(arena).bound(to: Cairn__UploadMark.self)
        }
        if let committedBy {
            unsafe c.pointee.has_committed_by = 1
            unsafe c.pointee.committed_by = committedBy
        }
        if let partCount {
            unsafe c.pointee.has_part_count = 1
            unsafe c.pointee.part_count = partCount
        }
        return unsafe Native(c)
    }
}

package struct UploadMark: Message {
    package var user: UInt64
    package var expires: UInt64
    /// The bytes reserved from the drive's quota.
    package var byteCountReserved: UInt64
    /// The share link that the uploader used, if the uploader is a guest. Exactly 32 bytes.
    package var link: FixedBytes<32>?
    /// The upload's target folder or file.
    package var item: UInt64
    /// At most 255 bytes.
    package var label: String?
    /// The upload's size isn't known, so its quota reservation grows as chunks are added.
    package var isOpen: Bool?
    /// The number of chunks whose bytes haven't arrived, over all pages.
    package var missingCount: UInt32?
    package var draft: FileDraft?
    /// The drive's quota has no space for the whole file, so the upload reserves only the bytes stored
    /// so far.
    package var isIncremental: Bool?
    /// The file's size. If it is absent although the size is known, the size is `byte_count_reserved`.
    package var byteCount: UInt64?
    /// The upload's bytes that may have reached storage nodes. Their quota stays reserved until the
    /// upload ends.
    package var byteCountStored: UInt64?
    /// When the quota reserved for the upload's unsent bytes is released, unless the upload makes
    /// progress.
    package var lapses: UInt64?
    /// The uploader as an encoded `Actor`, unless it is the drive's owner. Background cleanup checks
    /// that the uploader still has access. At most 16 KiB.
    package var actor: [UInt8]?
    /// The share link whose upload limits apply to this upload. Exactly 32 bytes.
    package var limitingLink: FixedBytes<32>?
    package var created: UInt64?
    /// The file that the upload will probably replace. Its chunks needn't be sent again.
    package var replaced: UInt64?
    /// Set if the upload has parts instead of pages.
    package var multipart: MultipartMark?

    package init(
        user: UInt64, expires: UInt64, byteCountReserved: UInt64, link: FixedBytes<32>? = nil,
        item: UInt64, label: String? = nil, isOpen: Bool? = nil, missingCount: UInt32? = nil,
        draft: FileDraft? = nil, isIncremental: Bool? = nil, byteCount: UInt64? = nil,
        byteCountStored: UInt64? = nil, lapses: UInt64? = nil, actor: [UInt8]? = nil,
        limitingLink: FixedBytes<32>? = nil, created: UInt64? = nil, replaced: UInt64? = nil,
        multipart: MultipartMark? = nil
    ) {
        self.user = user
        self.expires = expires
        self.byteCountReserved = byteCountReserved
        self.link = link
        self.item = item
        self.label = label
        self.isOpen = isOpen
        self.missingCount = missingCount
        self.draft = draft
        self.isIncremental = isIncremental
        self.byteCount = byteCount
        self.byteCountStored = byteCountStored
        self.lapses = lapses
        self.actor = actor
        self.limitingLink = limitingLink
        self.created = created
        self.replaced = replaced
        self.multipart = multipart
    }

    package static let layout = unsafe Layout(cairn__upload_mark__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__UploadMark.self)
        user = unsafe c.pointee.user
        expires = unsafe c.pointee.expires
        byteCountReserved = unsafe c.pointee.byte_count_reserved
        link =
            unsafe try c.pointee.has_link != 0
            ? readFixedBytes(c.pointee.link, "UploadMark.link") : nil
        item = unsafe c.pointee.item
        label =
            unsafe try c.pointee.label != nil
            ? readText(c.pointee.label, max: 255, "UploadMark.label") : nil
        isOpen = unsafe c.pointee.has_is_open != 0 ? c.pointee.is_open != 0 : nil
        missingCount = unsafe c.pointee.has_missing_count != 0 ? c.pointee.missing_count : nil
        draft = unsafe try c.pointee.draft != nil ? FileDraft(Native(c.pointee.draft)) : nil
        isIncremental =
            unsafe c.pointee.has_is_incremental != 0 ? c.pointee.is_incremental != 0 : nil
        byteCount = unsafe c.pointee.has_byte_count != 0 ? c.pointee.byte_count : nil
        byteCountStored =
            unsafe c.pointee.has_byte_count_stored != 0 ? c.pointee.byte_count_stored : nil
        lapses = unsafe c.pointee.has_lapses != 0 ? c.pointee.lapses : nil
        actor =
            unsafe try c.pointee.has_actor != 0
            ? readBytes(c.pointee.actor, max: 16384, "UploadMark.actor") : nil
        limitingLink =
            unsafe try c.pointee.has_limiting_link != 0
            ? readFixedBytes(c.pointee.limiting_link, "UploadMark.limiting_link") : nil
        created = unsafe c.pointee.has_created != 0 ? c.pointee.created : nil
        replaced = unsafe c.pointee.has_replaced != 0 ? c.pointee.replaced : nil
        multipart =
            unsafe try c.pointee.multipart != nil ? MultipartMark(Native(c.pointee.multipart)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__upload_mark__init, for: "UploadMark")
        unsafe c.pointee.user = user
        unsafe c.pointee.expires = expires
        unsafe c.pointee.byte_count_reserved = byteCountReserved
        if let link {
            unsafe c.pointee.has_link = 1
            unsafe c.pointee.link = try arena.bytes(link, "UploadMark.link")
        }
        unsafe c.pointee.item = item
        if let label {
            unsafe c.pointee.label = try arena.text(label, max: 255, "UploadMark.label")
        }
        if let isOpen {
            unsafe c.pointee.has_is_open = 1
            unsafe c.pointee.is_open = isOpen ? 1 : 0
        }
        if let missingCount {
            unsafe c.pointee.has_missing_count = 1
            unsafe c.pointee.missing_count = missingCount
        }
        if let draft {
            unsafe c.pointee.draft = try draft.fill(arena).bound(to: Cairn__FileDraft.self)
        }
        if let isIncremental {
            unsafe c.pointee.has_is_incremental = 1
            unsafe c.pointee.is_incremental = isIncremental ? 1 : 0
        }
        if let byteCount {
            unsafe c.pointee.has_byte_count = 1
            unsafe c.pointee.byte_count = byteCount
        }
        if let byteCountStored {
            unsafe c.pointee.has_byte_count_stored = 1
            unsafe c.pointee.byte_count_stored = byteCountStored
        }
        if let lapses {
            unsafe c.pointee.has_lapses = 1
            unsafe c.pointee.lapses = lapses
        }
        if let actor {
            unsafe c.pointee.has_actor = 1
            unsafe c.pointee.actor = try arena.bytes(actor, max: 16384, "UploadMark.actor")
        }
        if let limitingLink {
            unsafe c.pointee.has_limiting_link = 1
            unsafe c.pointee.limiting_link = try arena.bytes(
                limitingLink, "UploadMark.limiting_link")
        }
        if let created {
            unsafe c.pointee.has_created = 1
            unsafe c.pointee.created = created
        }
        if let replaced {
            unsafe c.pointee.has_replaced = 1
            unsafe c.pointee.replaced = replaced
        }
        if let multipart {
            unsafe c.pointee.multipart = try multipart.fill(arena).bound(
                to: Cairn__MultipartMark.self)
        }
        return unsafe Native(c)
    }
}

package struct MultipartMark: Message {
    /// The name by which a client finds the upload. At most 2 KiB.
    package var name: String
    /// Counts the changes of the upload's parts.
    package var revision: UInt64
    /// The quota that the name, the headers and the rows of the parts cost, in bytes.
    package var fee: UInt64
    /// The headers of the future file. At most 64 items.
    package var headers: [VersionHeader]

    package init(name: String, revision: UInt64, fee: UInt64, headers: [VersionHeader] = []) {
        self.name = name
        self.revision = revision
        self.fee = fee
        self.headers = headers
    }

    package static let layout = unsafe Layout(cairn__multipart_mark__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MultipartMark.self)
        name = unsafe try readText(c.pointee.name, max: 2048, "MultipartMark.name")
        revision = unsafe c.pointee.revision
        fee = unsafe c.pointee.fee
        headers = unsafe try readList(
            c.pointee.headers, count: c.pointee.n_headers, max: 64, "MultipartMark.headers"
        ) { item throws(SchemaError) in unsafe try VersionHeader(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__multipart_mark__init, for: "MultipartMark")
        unsafe c.pointee.name = try arena.text(name, max: 2048, "MultipartMark.name")
        unsafe c.pointee.revision = revision
        unsafe c.pointee.fee = fee
        unsafe (c.pointee.headers, c.pointee.n_headers) = try arena.list(
            headers, max: 64, "MultipartMark.headers"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__VersionHeader.self)
        }
        return unsafe Native(c)
    }
}

/// One part of a multipart upload. Its chunks are stored.
package struct PartRow: Message {
    package var byteCount: UInt64
    package var created: UInt64
    /// The client's name for the part. At most 255 bytes.
    package var name: String?
    /// Identifies the part's content for the client, usually by its MD5. Exactly 16 bytes.
    package var tag: FixedBytes<16>?
    /// A short chunk list, as in `VersionRow`. At most 288 bytes.
    package var chunks: [UInt8]?
    /// The number of the `ManifestRow` with a longer chunk list. The part counts as its one version.
    package var manifest: UInt64?
    /// The part's share of `MultipartMark.fee`.
    package var fee: UInt64

    package init(
        byteCount: UInt64, created: UInt64, name: String? = nil, tag: FixedBytes<16>? = nil,
        chunks: [UInt8]? = nil, manifest: UInt64? = nil, fee: UInt64
    ) {
        self.byteCount = byteCount
        self.created = created
        self.name = name
        self.tag = tag
        self.chunks = chunks
        self.manifest = manifest
        self.fee = fee
    }

    package static let layout = unsafe Layout(cairn__part_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__PartRow.self)
        byteCount = unsafe c.pointee.byte_count
        created = unsafe c.pointee.created
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 255, "PartRow.name") : nil
        tag = unsafe try c.pointee.has_tag != 0 ? readFixedBytes(c.pointee.tag, "PartRow.tag") : nil
        chunks =
            unsafe try c.pointee.has_chunks != 0
            ? readBytes(c.pointee.chunks, max: 288, "PartRow.chunks") : nil
        manifest = unsafe c.pointee.has_manifest != 0 ? c.pointee.manifest : nil
        fee = unsafe c.pointee.fee
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__part_row__init, for: "PartRow")
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.created = created
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 255, "PartRow.name")
        }
        if let tag {
            unsafe c.pointee.has_tag = 1
            unsafe c.pointee.tag = try arena.bytes(tag, "PartRow.tag")
        }
        if let chunks {
            unsafe c.pointee.has_chunks = 1
            unsafe c.pointee.chunks = try arena.bytes(chunks, max: 288, "PartRow.chunks")
        }
        if let manifest {
            unsafe c.pointee.has_manifest = 1
            unsafe c.pointee.manifest = manifest
        }
        unsafe c.pointee.fee = fee
        return unsafe Native(c)
    }
}

/// The metadata of the file that an upload will create or update.
package struct FileDraft: Message {
    /// The new file's name; absent for a new version. At most 1 KiB.
    package var name: String?
    package var modified: UInt64?
    /// At most 255 bytes.
    package var type: String?
    /// Exactly 32 bytes.
    package var checksum: FixedBytes<32>?
    /// Preconditions on the target file. They are checked when the upload begins, and again when it is
    /// completed. At most 2 items.
    package var conditions: [FileCondition]
    package var copiesOnConflict: Bool?
    /// POSIX permission bits.
    package var mode: UInt32?

    package init(
        name: String? = nil, modified: UInt64? = nil, type: String? = nil,
        checksum: FixedBytes<32>? = nil, conditions: [FileCondition] = [],
        copiesOnConflict: Bool? = nil, mode: UInt32? = nil
    ) {
        self.name = name
        self.modified = modified
        self.type = type
        self.checksum = checksum
        self.conditions = conditions
        self.copiesOnConflict = copiesOnConflict
        self.mode = mode
    }

    package static let layout = unsafe Layout(cairn__file_draft__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FileDraft.self)
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 1024, "FileDraft.name") : nil
        modified = unsafe c.pointee.has_modified != 0 ? c.pointee.modified : nil
        type =
            unsafe try c.pointee.type != nil
            ? readText(c.pointee.type, max: 255, "FileDraft.type") : nil
        checksum =
            unsafe try c.pointee.has_checksum != 0
            ? readFixedBytes(c.pointee.checksum, "FileDraft.checksum") : nil
        conditions = unsafe try readList(
            c.pointee.conditions, count: c.pointee.n_conditions, max: 2, "FileDraft.conditions"
        ) { item throws(SchemaError) in unsafe try FileCondition(Native(item)) }
        copiesOnConflict =
            unsafe c.pointee.has_copies_on_conflict != 0 ? c.pointee.copies_on_conflict != 0 : nil
        mode = unsafe c.pointee.has_mode != 0 ? c.pointee.mode : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__file_draft__init, for: "FileDraft")
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 1024, "FileDraft.name")
        }
        if let modified {
            unsafe c.pointee.has_modified = 1
            unsafe c.pointee.modified = modified
        }
        if let type {
            unsafe c.pointee.type = try arena.text(type, max: 255, "FileDraft.type")
        }
        if let checksum {
            unsafe c.pointee.has_checksum = 1
            unsafe c.pointee.checksum = try arena.bytes(checksum, "FileDraft.checksum")
        }
        unsafe (c.pointee.conditions, c.pointee.n_conditions) = try arena.list(
            conditions, max: 2, "FileDraft.conditions"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__FileCondition.self)
        }
        if let copiesOnConflict {
            unsafe c.pointee.has_copies_on_conflict = 1
            unsafe c.pointee.copies_on_conflict = copiesOnConflict ? 1 : 0
        }
        if let mode {
            unsafe c.pointee.has_mode = 1
            unsafe c.pointee.mode = mode
        }
        return unsafe Native(c)
    }
}

/// HTTP's `If-Match`, or `If-None-Match` if it is negated.
package struct FileCondition: Message {
    package var isNegated: Bool
    /// The wildcard `*`: any existing item matches.
    package var isAny: Bool
    /// A file matches if its current version is one of these. At most 16 items.
    package var tags: [FileTag]

    package init(isNegated: Bool, isAny: Bool, tags: [FileTag] = []) {
        self.isNegated = isNegated
        self.isAny = isAny
        self.tags = tags
    }

    package static let layout = unsafe Layout(cairn__file_condition__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FileCondition.self)
        isNegated = unsafe c.pointee.is_negated != 0
        isAny = unsafe c.pointee.is_any != 0
        tags = unsafe try readList(
            c.pointee.tags, count: c.pointee.n_tags, max: 16, "FileCondition.tags"
        ) { item throws(SchemaError) in unsafe try FileTag(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__file_condition__init, for: "FileCondition")
        unsafe c.pointee.is_negated = isNegated ? 1 : 0
        unsafe c.pointee.is_any = isAny ? 1 : 0
        unsafe (c.pointee.tags, c.pointee.n_tags) = try arena.list(
            tags, max: 16, "FileCondition.tags"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__FileTag.self) }
        return unsafe Native(c)
    }
}

/// One version of one file: the meaning of an ETag.
package struct FileTag: Message {
    package var item: UInt64
    package var version: UInt64
    /// When the version was saved. After a restore or a rollback, version numbers are reused, so the
    /// number alone isn't unique.
    package var saved: UInt64

    package init(item: UInt64, version: UInt64, saved: UInt64) {
        self.item = item
        self.version = version
        self.saved = saved
    }

    package static let layout = unsafe Layout(cairn__file_tag__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FileTag.self)
        item = unsafe c.pointee.item
        version = unsafe c.pointee.version
        saved = unsafe c.pointee.saved
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__file_tag__init, for: "FileTag")
        unsafe c.pointee.item = item
        unsafe c.pointee.version = version
        unsafe c.pointee.saved = saved
        return unsafe Native(c)
    }
}

package struct ManifestPage: Message {
    /// 36 bytes for each chunk: its id and, little-endian, its length. At most 36864 bytes.
    package var chunks: [UInt8]
    /// Where the first chunk begins in the file.
    package var start: UInt64
    /// For an upload: a byte for each chunk, 1 if its bytes are still to come. At most 1024 bytes.
    package var missing: [UInt8]?

    package init(chunks: [UInt8], start: UInt64, missing: [UInt8]? = nil) {
        self.chunks = chunks
        self.start = start
        self.missing = missing
    }

    package static let layout = unsafe Layout(cairn__manifest_page__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ManifestPage.self)
        chunks = unsafe try readBytes(c.pointee.chunks, max: 36864, "ManifestPage.chunks")
        start = unsafe c.pointee.start
        missing =
            unsafe try c.pointee.has_missing != 0
            ? readBytes(c.pointee.missing, max: 1024, "ManifestPage.missing") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__manifest_page__init, for: "ManifestPage")
        unsafe c.pointee.chunks = try arena.bytes(chunks, max: 36864, "ManifestPage.chunks")
        unsafe c.pointee.start = start
        if let missing {
            unsafe c.pointee.has_missing = 1
            unsafe c.pointee.missing = try arena.bytes(missing, max: 1024, "ManifestPage.missing")
        }
        return unsafe Native(c)
    }
}

/// The stored answer to a transaction with an idempotency key, for retries.
package struct RequestRow: Message {
    package var time: UInt64
    /// A `DriveAnswer`. At most 131072 bytes.
    package var answer: [UInt8]
    /// Exactly 32 bytes.
    package var digest: FixedBytes<32>?

    package init(time: UInt64, answer: [UInt8], digest: FixedBytes<32>? = nil) {
        self.time = time
        self.answer = answer
        self.digest = digest
    }

    package static let layout = unsafe Layout(cairn__request_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RequestRow.self)
        time = unsafe c.pointee.time
        answer = unsafe try readBytes(c.pointee.answer, max: 131072, "RequestRow.answer")
        digest =
            unsafe try c.pointee.has_digest != 0
            ? readFixedBytes(c.pointee.digest, "RequestRow.digest") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__request_row__init, for: "RequestRow")
        unsafe c.pointee.time = time
        unsafe c.pointee.answer = try arena.bytes(answer, max: 131072, "RequestRow.answer")
        if let digest {
            unsafe c.pointee.has_digest = 1
            unsafe c.pointee.digest = try arena.bytes(digest, "RequestRow.digest")
        }
        return unsafe Native(c)
    }
}

package struct Principal: Message {
    package var kind: PrincipalKind
    /// The number of a user or a group.
    package var number: UInt64?
    /// At most 253 bytes.
    package var domain: String?

    package init(kind: PrincipalKind, number: UInt64? = nil, domain: String? = nil) {
        self.kind = kind
        self.number = number
        self.domain = domain
    }

    package static let layout = unsafe Layout(cairn__principal__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__Principal.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "Principal.kind")
        number = unsafe c.pointee.has_number != 0 ? c.pointee.number : nil
        domain =
            unsafe try c.pointee.domain != nil
            ? readText(c.pointee.domain, max: 253, "Principal.domain") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__principal__init, for: "Principal")
        unsafe c.pointee.kind = Cairn__PrincipalKind(rawValue: kind.rawValue)
        if let number {
            unsafe c.pointee.has_number = 1
            unsafe c.pointee.number = number
        }
        if let domain {
            unsafe c.pointee.domain = try arena.text(domain, max: 253, "Principal.domain")
        }
        return unsafe Native(c)
    }
}

package struct GrantRow: Message {
    package var principal: Principal
    package var role: AccessRole
    /// The time from which the grant is ignored.
    package var expires: UInt64?
    package var grantedBy: UInt64
    package var granted: UInt64
    /// The grantee's drive, which was notified so that it lists the item as shared.
    package var told: UInt64?
    /// An owner made the grant, so it can restrict access. Grants by editors only add access.
    package var isFirm: Bool?

    package init(
        principal: Principal, role: AccessRole, expires: UInt64? = nil, grantedBy: UInt64,
        granted: UInt64, told: UInt64? = nil, isFirm: Bool? = nil
    ) {
        self.principal = principal
        self.role = role
        self.expires = expires
        self.grantedBy = grantedBy
        self.granted = granted
        self.told = told
        self.isFirm = isFirm
    }

    package static let layout = unsafe Layout(cairn__grant_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__GrantRow.self)
        principal = unsafe try Principal(Native(c.pointee.principal))
        role = unsafe try readValue(c.pointee.role.rawValue, "GrantRow.role")
        expires = unsafe c.pointee.has_expires != 0 ? c.pointee.expires : nil
        grantedBy = unsafe c.pointee.granted_by
        granted = unsafe c.pointee.granted
        told = unsafe c.pointee.has_told != 0 ? c.pointee.told : nil
        isFirm = unsafe c.pointee.has_is_firm != 0 ? c.pointee.is_firm != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__grant_row__init, for: "GrantRow")
        unsafe c.pointee.principal = try principal.fill(arena).bound(to: Cairn__Principal.self)
        unsafe c.pointee.role = Cairn__AccessRole(rawValue: role.rawValue)
        if let expires {
            unsafe c.pointee.has_expires = 1
            unsafe c.pointee.expires = expires
        }
        unsafe c.pointee.granted_by = grantedBy
        unsafe c.pointee.granted = granted
        if let told {
            unsafe c.pointee.has_told = 1
            unsafe c.pointee.told = told
        }
        if let isFirm {
            unsafe c.pointee.has_is_firm = 1
            unsafe c.pointee.is_firm = isFirm ? 1 : 0
        }
        return unsafe Native(c)
    }
}

/// An item of another drive, as it was when it was shared.
package struct SharedRow: Message {
    package var role: AccessRole
    /// At most 255 bytes.
    package var name: String
    package var kind: ItemKind
    package var grantedBy: UInt64
    package var granted: UInt64
    package var expires: UInt64?
    /// The item is the root of a team drive, and `name` is the team's.
    package var isTeam: Bool?

    package init(
        role: AccessRole, name: String, kind: ItemKind, grantedBy: UInt64, granted: UInt64,
        expires: UInt64? = nil, isTeam: Bool? = nil
    ) {
        self.role = role
        self.name = name
        self.kind = kind
        self.grantedBy = grantedBy
        self.granted = granted
        self.expires = expires
        self.isTeam = isTeam
    }

    package static let layout = unsafe Layout(cairn__shared_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SharedRow.self)
        role = unsafe try readValue(c.pointee.role.rawValue, "SharedRow.role")
        name = unsafe try readText(c.pointee.name, max: 255, "SharedRow.name")
        kind = unsafe try readValue(c.pointee.kind.rawValue, "SharedRow.kind")
        grantedBy = unsafe c.pointee.granted_by
        granted = unsafe c.pointee.granted
        expires = unsafe c.pointee.has_expires != 0 ? c.pointee.expires : nil
        isTeam = unsafe c.pointee.has_is_team != 0 ? c.pointee.is_team != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__shared_row__init, for: "SharedRow")
        unsafe c.pointee.role = Cairn__AccessRole(rawValue: role.rawValue)
        unsafe c.pointee.name = try arena.text(name, max: 255, "SharedRow.name")
        unsafe c.pointee.kind = Cairn__ItemKind(rawValue: kind.rawValue)
        unsafe c.pointee.granted_by = grantedBy
        unsafe c.pointee.granted = granted
        if let expires {
            unsafe c.pointee.has_expires = 1
            unsafe c.pointee.expires = expires
        }
        if let isTeam {
            unsafe c.pointee.has_is_team = 1
            unsafe c.pointee.is_team = isTeam ? 1 : 0
        }
        return unsafe Native(c)
    }
}

/// A message to another drive.
package struct DeliveryRow: Message {
    package var item: UInt64
    /// The shared item's description. Absent if the item is no longer shared.
    package var shared: SharedRow?
    /// The intended recipient. A drive ignores deliveries to other principals.
    package var principal: Principal?
    /// A team drive's notification for a manager. The message then concerns no share.
    package var notice: NoticeRow?

    package init(
        item: UInt64, shared: SharedRow? = nil, principal: Principal? = nil,
        notice: NoticeRow? = nil
    ) {
        self.item = item
        self.shared = shared
        self.principal = principal
        self.notice = notice
    }

    package static let layout = unsafe Layout(cairn__delivery_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DeliveryRow.self)
        item = unsafe c.pointee.item
        shared = unsafe try c.pointee.shared != nil ? SharedRow(Native(c.pointee.shared)) : nil
        principal =
            unsafe try c.pointee.principal != nil ? Principal(Native(c.pointee.principal)) : nil
        notice = unsafe try c.pointee.notice != nil ? NoticeRow(Native(c.pointee.notice)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__delivery_row__init, for: "DeliveryRow")
        unsafe c.pointee.item = item
        if let shared {
            unsafe c.pointee.shared = try shared.fill(arena).bound(to: Cairn__SharedRow.self)
        }
        if let principal {
            unsafe c.pointee.principal = try principal.fill(arena).bound(to: Cairn__Principal.self)
        }
        if let notice {
            unsafe c.pointee.notice = try notice.fill(arena).bound(to: Cairn__NoticeRow.self)
        }
        return unsafe Native(c)
    }
}

package struct LinkRow: Message {
    package var item: UInt64
    package var role: AccessRole
    package var expires: UInt64?
    /// The password hash, which the gateway checks. At most 256 bytes.
    package var password: [UInt8]?
    package var downloadCountMax: UInt64?
    package var downloadCount: UInt64
    package var isDisabled: Bool
    package var grantedBy: UInt64
    package var granted: UInt64
    /// An owner created the share link, so it works even inside a folder that denies access through
    /// links.
    package var isFirm: Bool?
    /// For a share link to a folder: guests can upload files, but can't see any.
    package var isUploadOnly: Bool?
    /// The quota that this row costs, in bytes.
    package var fee: UInt64?
    /// The bytes and files that may be uploaded through the share link. If absent, the defaults apply.
    package var uploadByteCountMax: UInt64?
    package var uploadFileCountMax: UInt64?
    /// The bytes uploaded through the share link: those of saved files, and the stored bytes of
    /// unfinished and abandoned uploads.
    package var uploadedByteCount: UInt64?
    package var uploadedFileCount: UInt64?
    /// The number of uploads in progress.
    package var uploadCount: UInt32?

    package init(
        item: UInt64, role: AccessRole, expires: UInt64? = nil, password: [UInt8]? = nil,
        downloadCountMax: UInt64? = nil, downloadCount: UInt64, isDisabled: Bool, grantedBy: UInt64,
        granted: UInt64, isFirm: Bool? = nil, isUploadOnly: Bool? = nil, fee: UInt64? = nil,
        uploadByteCountMax: UInt64? = nil, uploadFileCountMax: UInt64? = nil,
        uploadedByteCount: UInt64? = nil, uploadedFileCount: UInt64? = nil,
        uploadCount: UInt32? = nil
    ) {
        self.item = item
        self.role = role
        self.expires = expires
        self.password = password
        self.downloadCountMax = downloadCountMax
        self.downloadCount = downloadCount
        self.isDisabled = isDisabled
        self.grantedBy = grantedBy
        self.granted = granted
        self.isFirm = isFirm
        self.isUploadOnly = isUploadOnly
        self.fee = fee
        self.uploadByteCountMax = uploadByteCountMax
        self.uploadFileCountMax = uploadFileCountMax
        self.uploadedByteCount = uploadedByteCount
        self.uploadedFileCount = uploadedFileCount
        self.uploadCount = uploadCount
    }

    package static let layout = unsafe Layout(cairn__link_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LinkRow.self)
        item = unsafe c.pointee.item
        role = unsafe try readValue(c.pointee.role.rawValue, "LinkRow.role")
        expires = unsafe c.pointee.has_expires != 0 ? c.pointee.expires : nil
        password =
            unsafe try c.pointee.has_password != 0
            ? readBytes(c.pointee.password, max: 256, "LinkRow.password") : nil
        downloadCountMax =
            unsafe c.pointee.has_download_count_max != 0 ? c.pointee.download_count_max : nil
        downloadCount = unsafe c.pointee.download_count
        isDisabled = unsafe c.pointee.is_disabled != 0
        grantedBy = unsafe c.pointee.granted_by
        granted = unsafe c.pointee.granted
        isFirm = unsafe c.pointee.has_is_firm != 0 ? c.pointee.is_firm != 0 : nil
        isUploadOnly =
            unsafe c.pointee.has_is_upload_only != 0 ? c.pointee.is_upload_only != 0 : nil
        fee = unsafe c.pointee.has_fee != 0 ? c.pointee.fee : nil
        uploadByteCountMax =
            unsafe c.pointee.has_upload_byte_count_max != 0 ? c.pointee.upload_byte_count_max : nil
        uploadFileCountMax =
            unsafe c.pointee.has_upload_file_count_max != 0 ? c.pointee.upload_file_count_max : nil
        uploadedByteCount =
            unsafe c.pointee.has_uploaded_byte_count != 0 ? c.pointee.uploaded_byte_count : nil
        uploadedFileCount =
            unsafe c.pointee.has_uploaded_file_count != 0 ? c.pointee.uploaded_file_count : nil
        uploadCount = unsafe c.pointee.has_upload_count != 0 ? c.pointee.upload_count : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__link_row__init, for: "LinkRow")
        unsafe c.pointee.item = item
        unsafe c.pointee.role = Cairn__AccessRole(rawValue: role.rawValue)
        if let expires {
            unsafe c.pointee.has_expires = 1
            unsafe c.pointee.expires = expires
        }
        if let password {
            unsafe c.pointee.has_password = 1
            unsafe c.pointee.password = try arena.bytes(password, max: 256, "LinkRow.password")
        }
        if let downloadCountMax {
            unsafe c.pointee.has_download_count_max = 1
            unsafe c.pointee.download_count_max = downloadCountMax
        }
        unsafe c.pointee.download_count = downloadCount
        unsafe c.pointee.is_disabled = isDisabled ? 1 : 0
        unsafe c.pointee.granted_by = grantedBy
        unsafe c.pointee.granted = granted
        if let isFirm {
            unsafe c.pointee.has_is_firm = 1
            unsafe c.pointee.is_firm = isFirm ? 1 : 0
        }
        if let isUploadOnly {
            unsafe c.pointee.has_is_upload_only = 1
            unsafe c.pointee.is_upload_only = isUploadOnly ? 1 : 0
        }
        if let fee {
            unsafe c.pointee.has_fee = 1
            unsafe c.pointee.fee = fee
        }
        if let uploadByteCountMax {
            unsafe c.pointee.has_upload_byte_count_max = 1
            unsafe c.pointee.upload_byte_count_max = uploadByteCountMax
        }
        if let uploadFileCountMax {
            unsafe c.pointee.has_upload_file_count_max = 1
            unsafe c.pointee.upload_file_count_max = uploadFileCountMax
        }
        if let uploadedByteCount {
            unsafe c.pointee.has_uploaded_byte_count = 1
            unsafe c.pointee.uploaded_byte_count = uploadedByteCount
        }
        if let uploadedFileCount {
            unsafe c.pointee.has_uploaded_file_count = 1
            unsafe c.pointee.uploaded_file_count = uploadedFileCount
        }
        if let uploadCount {
            unsafe c.pointee.has_upload_count = 1
            unsafe c.pointee.upload_count = uploadCount
        }
        return unsafe Native(c)
    }
}

/// A write lock on an item, as WebDAV defines it.
package struct LockRow: Message {
    /// The account that holds the lock.
    package var user: UInt64
    package var expires: UInt64
    /// Other shared locks may cover the same items.
    package var isShared: Bool
    /// The lock also covers everything below its folder.
    package var isDeep: Bool
    /// The client's description of the holder, which is opaque to the drive. At most 1 KiB.
    package var owner: String?

    package init(user: UInt64, expires: UInt64, isShared: Bool, isDeep: Bool, owner: String? = nil)
    {
        self.user = user
        self.expires = expires
        self.isShared = isShared
        self.isDeep = isDeep
        self.owner = owner
    }

    package static let layout = unsafe Layout(cairn__lock_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LockRow.self)
        user = unsafe c.pointee.user
        expires = unsafe c.pointee.expires
        isShared = unsafe c.pointee.is_shared != 0
        isDeep = unsafe c.pointee.is_deep != 0
        owner =
            unsafe try c.pointee.owner != nil
            ? readText(c.pointee.owner, max: 1024, "LockRow.owner") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__lock_row__init, for: "LockRow")
        unsafe c.pointee.user = user
        unsafe c.pointee.expires = expires
        unsafe c.pointee.is_shared = isShared ? 1 : 0
        unsafe c.pointee.is_deep = isDeep ? 1 : 0
        if let owner {
            unsafe c.pointee.owner = try arena.text(owner, max: 1024, "LockRow.owner")
        }
        return unsafe Native(c)
    }
}

package struct CommentRow: Message {
    package var user: UInt64
    package var created: UInt64
    /// The time of the last edit, if any.
    package var changed: UInt64?
    /// The comment that this comment replies to.
    package var replyTo: UInt64?
    /// At most 8 KiB.
    package var text: String
    /// The quota that this row costs, in bytes.
    package var fee: UInt64?

    package init(
        user: UInt64, created: UInt64, changed: UInt64? = nil, replyTo: UInt64? = nil, text: String,
        fee: UInt64? = nil
    ) {
        self.user = user
        self.created = created
        self.changed = changed
        self.replyTo = replyTo
        self.text = text
        self.fee = fee
    }

    package static let layout = unsafe Layout(cairn__comment_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__CommentRow.self)
        user = unsafe c.pointee.user
        created = unsafe c.pointee.created
        changed = unsafe c.pointee.has_changed != 0 ? c.pointee.changed : nil
        replyTo = unsafe c.pointee.has_reply_to != 0 ? c.pointee.reply_to : nil
        text = unsafe try readText(c.pointee.text, max: 8192, "CommentRow.text")
        fee = unsafe c.pointee.has_fee != 0 ? c.pointee.fee : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__comment_row__init, for: "CommentRow")
        unsafe c.pointee.user = user
        unsafe c.pointee.created = created
        if let changed {
            unsafe c.pointee.has_changed = 1
            unsafe c.pointee.changed = changed
        }
        if let replyTo {
            unsafe c.pointee.has_reply_to = 1
            unsafe c.pointee.reply_to = replyTo
        }
        unsafe c.pointee.text = try arena.text(text, max: 8192, "CommentRow.text")
        if let fee {
            unsafe c.pointee.has_fee = 1
            unsafe c.pointee.fee = fee
        }
        return unsafe Native(c)
    }
}

package struct DeviceRow: Message {
    package var user: UInt64
    /// At most 64 bytes.
    package var name: String
    /// Such as "desktop". At most 32 bytes.
    package var kind: String
    /// The operating system. At most 64 bytes.
    package var system: String?
    package var seen: UInt64
    /// How far the device has read the change feed, as of the time `seen`. Absent if it never has.
    package var synced: FeedPosition?

    package init(
        user: UInt64, name: String, kind: String, system: String? = nil, seen: UInt64,
        synced: FeedPosition? = nil
    ) {
        self.user = user
        self.name = name
        self.kind = kind
        self.system = system
        self.seen = seen
        self.synced = synced
    }

    package static let layout = unsafe Layout(cairn__device_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DeviceRow.self)
        user = unsafe c.pointee.user
        name = unsafe try readText(c.pointee.name, max: 64, "DeviceRow.name")
        kind = unsafe try readText(c.pointee.kind, max: 32, "DeviceRow.kind")
        system =
            unsafe try c.pointee.system != nil
            ? readText(c.pointee.system, max: 64, "DeviceRow.system") : nil
        seen = unsafe c.pointee.seen
        synced = unsafe try c.pointee.synced != nil ? FeedPosition(Native(c.pointee.synced)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__device_row__init, for: "DeviceRow")
        unsafe c.pointee.user = user
        unsafe c.pointee.name = try arena.text(name, max: 64, "DeviceRow.name")
        unsafe c.pointee.kind = try arena.text(kind, max: 32, "DeviceRow.kind")
        if let system {
            unsafe c.pointee.system = try arena.text(system, max: 64, "DeviceRow.system")
        }
        unsafe c.pointee.seen = seen
        if let synced {
            unsafe c.pointee.synced = try synced.fill(arena).bound(to: Cairn__FeedPosition.self)
        }
        return unsafe Native(c)
    }
}

/// A place in a drive's change feed.
package struct FeedPosition: Message {
    /// The sequence number of the last change before this position in the feed.
    package var sequence: UInt64
    /// The time of the change at `sequence`, which reveals a rollback of the drive. Absent at the
    /// start of the feed, which no rollback changes.
    package var time: UInt64?

    package init(sequence: UInt64, time: UInt64? = nil) {
        self.sequence = sequence
        self.time = time
    }

    package static let layout = unsafe Layout(cairn__feed_position__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__FeedPosition.self)
        sequence = unsafe c.pointee.sequence
        time = unsafe c.pointee.has_time != 0 ? c.pointee.time : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__feed_position__init, for: "FeedPosition")
        unsafe c.pointee.sequence = sequence
        if let time {
            unsafe c.pointee.has_time = 1
            unsafe c.pointee.time = time
        }
        return unsafe Native(c)
    }
}

/// A slot's state in this shard. A shard has no row for a slot that never concerned it.
package struct SlotRow: Message {
    package var state: SlotState
    /// The latest move of this slot in which this shard took part; 0 for none.
    package var move: UInt64
    /// The other shard of the slot's latest move: its source or its destination.
    package var other: UInt64?
    /// The range of stored change notes: the first, and one past the last. A note records a row that
    /// changed during the slot's move.
    package var noteFirst: UInt64
    package var noteNext: UInt64
    /// How far the slot's rows have been imported from the source shard.
    package var position: SlotPosition?

    package init(
        state: SlotState, move: UInt64, other: UInt64? = nil, noteFirst: UInt64, noteNext: UInt64,
        position: SlotPosition? = nil
    ) {
        self.state = state
        self.move = move
        self.other = other
        self.noteFirst = noteFirst
        self.noteNext = noteNext
        self.position = position
    }

    package static let layout = unsafe Layout(cairn__slot_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SlotRow.self)
        state = unsafe try readValue(c.pointee.state.rawValue, "SlotRow.state")
        move = unsafe c.pointee.move
        other = unsafe c.pointee.has_other != 0 ? c.pointee.other : nil
        noteFirst = unsafe c.pointee.note_first
        noteNext = unsafe c.pointee.note_next
        position =
            unsafe try c.pointee.position != nil ? SlotPosition(Native(c.pointee.position)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__slot_row__init, for: "SlotRow")
        unsafe c.pointee.state = Cairn__SlotState(rawValue: state.rawValue)
        unsafe c.pointee.move = move
        if let other {
            unsafe c.pointee.has_other = 1
            unsafe c.pointee.other = other
        }
        unsafe c.pointee.note_first = noteFirst
        unsafe c.pointee.note_next = noteNext
        if let position {
            unsafe c.pointee.position = try position.fill(arena).bound(to: Cairn__SlotPosition.self)
        }
        return unsafe Native(c)
    }
}

/// The progress of copying a hash slot to another shard. All rows are copied in key order, and then
/// the rows that changed meanwhile.
package struct SlotPosition: Message {
    /// The last key that was copied; absent before the first. At most 4 KiB.
    package var key: [UInt8]?
    package var hasAllKeys: Bool
    /// The last change note whose row was copied again; 0 before the first. A note records a row that
    /// changed during the slot's move.
    package var note: UInt64

    package init(key: [UInt8]? = nil, hasAllKeys: Bool, note: UInt64) {
        self.key = key
        self.hasAllKeys = hasAllKeys
        self.note = note
    }

    package static let layout = unsafe Layout(cairn__slot_position__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SlotPosition.self)
        key =
            unsafe try c.pointee.has_key != 0
            ? readBytes(c.pointee.key, max: 4096, "SlotPosition.key") : nil
        hasAllKeys = unsafe c.pointee.has_all_keys != 0
        note = unsafe c.pointee.note
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__slot_position__init, for: "SlotPosition")
        if let key {
            unsafe c.pointee.has_key = 1
            unsafe c.pointee.key = try arena.bytes(key, max: 4096, "SlotPosition.key")
        }
        unsafe c.pointee.has_all_keys = hasAllKeys ? 1 : 0
        unsafe c.pointee.note = note
        return unsafe Native(c)
    }
}

package struct SlotPair: Message {
    /// At most 4 KiB.
    package var key: [UInt8]
    /// Absent if the row was deleted. At most 128 KiB.
    package var value: [UInt8]?

    package init(key: [UInt8], value: [UInt8]? = nil) {
        self.key = key
        self.value = value
    }

    package static let layout = unsafe Layout(cairn__slot_pair__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SlotPair.self)
        key = unsafe try readBytes(c.pointee.key, max: 4096, "SlotPair.key")
        value =
            unsafe try c.pointee.has_value != 0
            ? readBytes(c.pointee.value, max: 131072, "SlotPair.value") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__slot_pair__init, for: "SlotPair")
        unsafe c.pointee.key = try arena.bytes(key, max: 4096, "SlotPair.key")
        if let value {
            unsafe c.pointee.has_value = 1
            unsafe c.pointee.value = try arena.bytes(value, max: 131072, "SlotPair.value")
        }
        return unsafe Native(c)
    }
}

/// The audit trail: changes of access, and deletions.
package struct DriveAuditRow: Message {
    package var kind: DriveAuditKind
    package var time: UInt64
    /// The account; 0 for a guest.
    package var user: UInt64
    package var device: UInt64?
    /// Where the request came from. At most 64 bytes.
    package var address: String?
    package var item: UInt64?
    /// The item's name at that time. At most 255 bytes.
    package var name: String?
    package var principal: Principal?
    package var role: AccessRole?
    /// SHA-256 of the share link's token. Exactly 32 bytes.
    package var link: FixedBytes<32>?
    /// The number of the affected version or device.
    package var number: UInt64?

    package init(
        kind: DriveAuditKind, time: UInt64, user: UInt64, device: UInt64? = nil,
        address: String? = nil, item: UInt64? = nil, name: String? = nil,
        principal: Principal? = nil, role: AccessRole? = nil, link: FixedBytes<32>? = nil,
        number: UInt64? = nil
    ) {
        self.kind = kind
        self.time = time
        self.user = user
        self.device = device
        self.address = address
        self.item = item
        self.name = name
        self.principal = principal
        self.role = role
        self.link = link
        self.number = number
    }

    package static let layout = unsafe Layout(cairn__drive_audit_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__DriveAuditRow.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "DriveAuditRow.kind")
        time = unsafe c.pointee.time
        user = unsafe c.pointee.user
        device = unsafe c.pointee.has_device != 0 ? c.pointee.device : nil
        address =
            unsafe try c.pointee.address != nil
            ? readText(c.pointee.address, max: 64, "DriveAuditRow.address") : nil
        item = unsafe c.pointee.has_item != 0 ? c.pointee.item : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 255, "DriveAuditRow.name") : nil
        principal =
            unsafe try c.pointee.principal != nil ? Principal(Native(c.pointee.principal)) : nil
        role =
            unsafe try c.pointee.has_role != 0
            ? readValue(c.pointee.role.rawValue, "DriveAuditRow.role") : nil
        link =
            unsafe try c.pointee.has_link != 0
            ? readFixedBytes(c.pointee.link, "DriveAuditRow.link") : nil
        number = unsafe c.pointee.has_number != 0 ? c.pointee.number : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__drive_audit_row__init, for: "DriveAuditRow")
        unsafe c.pointee.kind = Cairn__DriveAuditKind(rawValue: kind.rawValue)
        unsafe c.pointee.time = time
        unsafe c.pointee.user = user
        if let device {
            unsafe c.pointee.has_device = 1
            unsafe c.pointee.device = device
        }
        if let address {
            unsafe c.pointee.address = try arena.text(address, max: 64, "DriveAuditRow.address")
        }
        if let item {
            unsafe c.pointee.has_item = 1
            unsafe c.pointee.item = item
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 255, "DriveAuditRow.name")
        }
        if let principal {
            unsafe c.pointee.principal = try principal.fill(arena).bound(to: Cairn__Principal.self)
        }
        if let role {
            unsafe c.pointee.has_role = 1
            unsafe c.pointee.role = Cairn__AccessRole(rawValue: role.rawValue)
        }
        if let link {
            unsafe c.pointee.has_link = 1
            unsafe c.pointee.link = try arena.bytes(link, "DriveAuditRow.link")
        }
        if let number {
            unsafe c.pointee.has_number = 1
            unsafe c.pointee.number = number
        }
        return unsafe Native(c)
    }
}

/// Two sets of notification kinds. Bit N stands for the `NoticeKind` with the number N.
package struct MutedNotices: Message {
    package var mail: UInt64
    package var push: UInt64

    package init(mail: UInt64, push: UInt64) {
        self.mail = mail
        self.push = push
    }

    package static let layout = unsafe Layout(cairn__muted_notices__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__MutedNotices.self)
        mail = unsafe c.pointee.mail
        push = unsafe c.pointee.push
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__muted_notices__init, for: "MutedNotices")
        unsafe c.pointee.mail = mail
        unsafe c.pointee.push = push
        return unsafe Native(c)
    }
}

/// A notification for the owner of a drive.
package struct NoticeRow: Message {
    package var kind: NoticeKind
    package var time: UInt64
    /// The user who caused the notification, if any.
    package var user: UInt64?
    /// The drive that has the item, if it is another one.
    package var drive: UInt64?
    package var item: UInt64?
    /// At most 255 bytes.
    package var name: String?
    package var comment: UInt64?
    package var event: SecurityEvent?
    /// The name of the virus, or the address from which credentials were changed. At most 255 bytes.
    package var detail: String?
    /// The notification has got a mail of its own, so digests leave it out.
    package var hasOwnMail: Bool?
    package var alert: Alert?

    package init(
        kind: NoticeKind, time: UInt64, user: UInt64? = nil, drive: UInt64? = nil,
        item: UInt64? = nil, name: String? = nil, comment: UInt64? = nil,
        event: SecurityEvent? = nil, detail: String? = nil, hasOwnMail: Bool? = nil,
        alert: Alert? = nil
    ) {
        self.kind = kind
        self.time = time
        self.user = user
        self.drive = drive
        self.item = item
        self.name = name
        self.comment = comment
        self.event = event
        self.detail = detail
        self.hasOwnMail = hasOwnMail
        self.alert = alert
    }

    package static let layout = unsafe Layout(cairn__notice_row__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NoticeRow.self)
        kind = unsafe try readValue(c.pointee.kind.rawValue, "NoticeRow.kind")
        time = unsafe c.pointee.time
        user = unsafe c.pointee.has_user != 0 ? c.pointee.user : nil
        drive = unsafe c.pointee.has_drive != 0 ? c.pointee.drive : nil
        item = unsafe c.pointee.has_item != 0 ? c.pointee.item : nil
        name =
            unsafe try c.pointee.name != nil
            ? readText(c.pointee.name, max: 255, "NoticeRow.name") : nil
        comment = unsafe c.pointee.has_comment != 0 ? c.pointee.comment : nil
        event =
            unsafe try c.pointee.has_event != 0
            ? readValue(c.pointee.event.rawValue, "NoticeRow.event") : nil
        detail =
            unsafe try c.pointee.detail != nil
            ? readText(c.pointee.detail, max: 255, "NoticeRow.detail") : nil
        hasOwnMail = unsafe c.pointee.has_has_own_mail != 0 ? c.pointee.has_own_mail != 0 : nil
        alert = unsafe try c.pointee.alert != nil ? Alert(Native(c.pointee.alert)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__notice_row__init, for: "NoticeRow")
        unsafe c.pointee.kind = Cairn__NoticeKind(rawValue: kind.rawValue)
        unsafe c.pointee.time = time
        if let user {
            unsafe c.pointee.has_user = 1
            unsafe c.pointee.user = user
        }
        if let drive {
            unsafe c.pointee.has_drive = 1
            unsafe c.pointee.drive = drive
        }
        if let item {
            unsafe c.pointee.has_item = 1
            unsafe c.pointee.item = item
        }
        if let name {
            unsafe c.pointee.name = try arena.text(name, max: 255, "NoticeRow.name")
        }
        if let comment {
            unsafe c.pointee.has_comment = 1
            unsafe c.pointee.comment = comment
        }
        if let event {
            unsafe c.pointee.has_event = 1
            unsafe c.pointee.event = Cairn__SecurityEvent(rawValue: event.rawValue)
        }
        if let detail {
            unsafe c.pointee.detail = try arena.text(detail, max: 255, "NoticeRow.detail")
        }
        if let hasOwnMail {
            unsafe c.pointee.has_has_own_mail = 1
            unsafe c.pointee.has_own_mail = hasOwnMail ? 1 : 0
        }
        if let alert {
            unsafe c.pointee.alert = try alert.fill(arena).bound(to: Cairn__Alert.self)
        }
        return unsafe Native(c)
    }
}
