package import Schema

/// The subjects of mail jobs. Any other subject is the sequence of a notification.
package enum MailSubject {
    package static let digest: UInt64 = 0
    package static let loginLink: UInt64 = 1 << 62
    /// The confirmation of a new address.
    package static let confirmation = loginLink + 1
}

// The jobs that send notifications by mail and by web push, in drives where these kinds are enabled.
//
// 1. Each notification gets a push job, whose subject is its sequence. One sender causes at most
//    `pushCountMax` in an hour, until the owner has seen them.
// 2. A security notification gets a mail job in the same way, and can't be muted for mail. Beyond
//    `ownMailCountMax` in an hour, it waits for the digest.
// 3. All other notifications share one digest job. It exists as long as a notification that the
//    owner wants is neither seen nor mailed.
// 4. A full queue drops the job, and never fails the command that caused the notification.
extension Transaction {
    private static let ownMailCountMax = 10
    private static let pushCountMax = 5
    static let hour = 3_600 * JobLimits.second
    /// A new drive gets its first notifications before a worker has enabled any kind in it.
    private static let catchUpTime = 600 * JobLimits.second

    /// Adds the jobs of a new notification, and returns the row to store.
    func scheduleDelivery(of notice: NoticeRow, _ sequence: UInt64) throws(Failure) -> NoticeRow {
        try schedulePush(of: notice, sequence)
        return try scheduleMail(of: notice, sequence)
    }

    /// Adds the jobs of recent notifications when a kind is enabled. Older ones are never sent.
    func catchUpOnNotices(_ kind: JobKind) throws(Failure) {
        let known = max(drive.noticeSeen ?? 0, kind == .mail ? drive.noticeMailed ?? 0 : 0)
        let recent = try latestNotices(after: known).filter { age(of: $0.row) < Self.catchUpTime }
        guard kind == .mail else {
            for notice in recent { try schedulePush(of: notice.row, notice.sequence) }
            return
        }
        let skipped = (recent.first?.sequence ?? drive.noticeNext ?? 1) - 1
        drive.noticeMailed = skipped == 0 ? nil : skipped
        for notice in recent where notice.row.hasOwnMail != true {
            let row = try scheduleMail(of: notice.row, notice.sequence)
            if row != notice.row { try put(row, at: keys.notice(notice.sequence)) }
        }
    }

    func finishDigest(_ finish: FinishDigest) throws(Failure) {
        let last = (drive.noticeNext ?? 1) - 1
        let mailed = max(drive.noticeMailed ?? 0, min(finish.last, last))
        drive.noticeMailed = mailed == 0 ? nil : mailed
        if finish.isSent { drive.digestTime = time }
        // Notifications that came meanwhile have found the job there, and need a new one.
        if max(mailed, drive.noticeSeen ?? 0) < last { try startJob(.mail, MailSubject.digest) }
    }

    private func schedulePush(of notice: NoticeRow, _ sequence: UInt64) throws(Failure) {
        guard queue(of: .push).isEnabled, !notice.kind.isIn(drive.mutedNotices?.push ?? 0),
            try floodCount(before: notice, sequence, within: Self.hour) < Self.pushCountMax
        else { return }
        try startJob(.push, sequence)
    }

    private func scheduleMail(of notice: NoticeRow, _ sequence: UInt64) throws(Failure) -> NoticeRow
    {
        guard queue(of: .mail).isEnabled, notice.kind.isMailed(with: drive.mutedNotices) else {
            return notice
        }
        if notice.kind == .security, try ownMailCount(before: sequence) < Self.ownMailCountMax {
            var row = notice
            row.hasOwnMail = true
            try startJob(.mail, sequence)
            return row
        }
        if try job(.mail, MailSubject.digest)?.isDead ?? true {
            try startJob(.mail, MailSubject.digest)
        }
        return notice
    }

    /// The number of notifications of the last hour that have got a mail of their own.
    private func ownMailCount(before sequence: UInt64) throws(Failure) -> Int {
        try latestNotices(after: 0, before: sequence).count {
            $0.row.hasOwnMail == true && age(of: $0.row) < Self.hour
        }
    }

    private func startJob(_ kind: JobKind, _ subject: UInt64) throws(Failure) {
        let queue = queue(of: kind)
        guard drive.team == nil, queue.isEnabled, queue.liveCount < limits.jobs.countMax else {
            return
        }
        try putJob(kind, PutJob(subject: subject, delay: 0))
    }

    func age(of notice: NoticeRow) -> UInt64 { time - min(time, notice.time) }
}

extension NoticeKind {
    /// The kind's bit in the sets of `MutedNotices`.
    package var bit: UInt64 { 1 << UInt64(rawValue) }

    package func isIn(_ set: UInt64) -> Bool { set & bit != 0 }

    package func isMailed(with muted: MutedNotices?) -> Bool {
        self == .security || !isIn(muted?.mail ?? 0)
    }
}
