internal import KeyValue
internal import Schema

// Notifications for a drive's owner. Clients that need them at once wait for a change of the drive
// row, as they do for the feed.
//
// 1. Sequences are counted from 1, without gaps, from `noticeFirst` to before `noticeNext`.
// 2. The last `Limits.noticeCountMax` are kept, whether they were seen or not.
// 3. Any account may request access. Repeated requests and floods are dropped without an error,
//    since an error would show that an item exists.
// 4. While one sender has many recent notifications that are unseen, further ones are dropped. So a
//    flood displaces nothing, and causes only a few push messages.
extension Transaction {
    func notify(_ notice: NoticeRow) throws(Failure) {
        try forwardToManagers(notice)
        guard try floodCount(before: notice, within: 24 * Self.hour) < Self.senderCountMax else {
            return
        }
        let sequence = drive.noticeNext ?? 1
        drive.noticeNext = sequence + 1
        try put(scheduleDelivery(of: notice, sequence), at: keys.notice(sequence))
        let first = drive.noticeFirst ?? 1
        guard sequence + 1 - first > limits.noticeCountMax else { return }
        try remove(keys.notice(first))
        drive.noticeFirst = first + 1
    }

    private static let senderCountMax = 20

    /// The number of recent, unseen notifications from the sender of `notice` (invariant 4).
    func floodCount(before notice: NoticeRow, _ sequence: UInt64? = nil, within duration: UInt64)
        throws(Failure) -> Int
    {
        let kinds: [NoticeKind] = [.shared, .commented, .conflict, .accessRequested]
        guard kinds.contains(notice.kind), notice.user != drive.owner else { return 0 }
        let unseen = try withoutReadBudget { () throws(Failure) in
            try latestNotices(after: drive.noticeSeen ?? 0, before: sequence)
        }
        return unseen.count {
            $0.row.user == notice.user && kinds.contains($0.row.kind) && age(of: $0.row) < duration
        }
    }

    /// Notifies the owner if this command has filled the drive to nine tenths of its quota.
    func notifyOfQuota(usedBefore: UInt64) throws(Failure) {
        let mark = drive.byteCountMax / 10 * 9
        guard usedBefore < mark, drive.byteCountUsed >= mark else { return }
        try notify(NoticeRow(kind: .quota, time: time))
    }

    /// Notifies the owner of a file that came through a link. Within an hour, a folder gets one
    /// unseen notification and the drive `requestCountMax`, so that guests can't displace others.
    func notifyOfLinkUpload(into folder: AncestorWalk) throws(Failure) {
        guard actor.link != nil, actor.user != drive.owner else { return }
        let last = (drive.noticeNext ?? 1) - 1
        var count = 0
        for back in 0..<min(last - min(last, drive.noticeSeen ?? 0), Self.searchedNoticeCount) {
            guard let row = try row(NoticeRow.self, at: keys.notice(last - back)),
                age(of: row) < Self.hour
            else { break }
            guard row.kind == .linkUpload else { continue }
            count += 1
            if row.item == folder.number || count == Self.requestCountMax { return }
        }
        try notify(
            NoticeRow(kind: .linkUpload, time: time, item: folder.number, name: folder.item.name))
    }

    /// The limit on one account's unseen access requests among the last `searchedNoticeCount`
    /// notifications.
    private static let requestCountMax = 10
    private static let searchedNoticeCount: UInt64 = 100

    /// Asks the owner for access (invariant 3).
    func requestAccess(_ request: RequestAccess) throws(Failure) -> DriveResult {
        guard actor.user != 0, !isOwner, try !isBlocked(actor.user) else { return DriveResult() }
        let unseen = try latestNotices(after: drive.noticeSeen ?? 0).filter {
            $0.row.kind == .accessRequested && $0.row.user == actor.user
                // Nobody marks a team drive's own notifications as seen.
                && (drive.team == nil || age(of: $0.row) < 24 * Self.hour)
        }
        guard unseen.count < Self.requestCountMax,
            !unseen.contains(where: { $0.row.item == request.item }),
            request.item >= WellKnownItem.firstNumber
                || request.item == WellKnownItem.root && drive.team != nil,
            let item = try item(request.item),
            try walk(from: request.item).isInTree
        else { return DriveResult() }
        try notify(
            NoticeRow(
                kind: .accessRequested, time: time, user: actor.user, item: request.item,
                name: item.name))
        return DriveResult()
    }

    func change(_ change: ChangeNotices) throws(Failure) -> DriveResult {
        guard isOwningAccount else { throw refusal(.noDrive) }
        switch change.step {
        case .add(var notice):
            (notice.time, notice.hasOwnMail) = (time, nil)
            if notice.kind == .infected, try !isNewInfection(notice) { break }
            try notify(notice)
        case .mute(let mute):
            let muted = MutedNotices(
                mail: mute.mail ?? drive.mutedNotices?.mail ?? 0,
                push: mute.push ?? drive.mutedNotices?.push ?? 0)
            drive.mutedNotices = muted == MutedNotices(mail: 0, push: 0) ? nil : muted
        case .finishDigest(let finish): try finishDigest(finish)
        case .reportLoss(let report): return DriveResult(item: try reportLoss(report))
        }
        return DriveResult()
    }

    func seeNotices(_ see: SeeNotices) throws(Failure) -> DriveResult {
        guard isOwningAccount else { throw refusal(.noDrive) }
        if let time = see.time, see.last >= drive.noticeFirst ?? 1,
            try row(NoticeRow.self, at: keys.notice(see.last))?.time != time
        {
            throw refusal(.rewound)
        }
        let last = (drive.noticeNext ?? 1) - 1
        let seen = max(drive.noticeSeen ?? 0, min(see.last, last))
        drive.noticeSeen = seen == 0 ? nil : seen
        return DriveResult()
    }

    func notices(_ query: NoticesQuery) throws(Failure) -> NoticesAnswer {
        guard isOwningAccount else { throw refusal(.noDrive) }
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        return NoticesAnswer(
            notices: try notices(after: query.after, countMax: countMax),
            seen: drive.noticeSeen ?? 0, last: (drive.noticeNext ?? 1) - 1,
            muted: drive.mutedNotices, mailed: drive.noticeMailed, digestTime: drive.digestTime)
    }

    /// The notifications after `known` among the last `searchedNoticeCount`.
    func latestNotices(after known: UInt64, before end: UInt64? = nil) throws(Failure) -> [Notice] {
        // Shares still reach a deleted drive, whose notifications may have been swept.
        guard drive.deleted == nil else { return [] }
        let last = (end ?? drive.noticeNext ?? 1) - 1
        let start = max(
            known, last - min(last, Self.searchedNoticeCount), (drive.noticeFirst ?? 1) - 1)
        return try notices(after: start, countMax: Int(last - min(last, start)))
    }

    private func notices(after known: UInt64, countMax: Int) throws(Failure) -> [Notice] {
        let next = drive.noticeNext ?? 1
        guard known < next else { return [] }
        var notices: [Notice] = []
        var sequence = max(known + 1, drive.noticeFirst ?? 1)
        while sequence < next, notices.count < countMax {
            let key = keys.notice(sequence)
            guard let row = try row(NoticeRow.self, at: key) else { throw damaged("a notice", key) }
            notices.append(Notice(sequence: sequence, row: row))
            sequence += 1
        }
        return notices
    }
}
