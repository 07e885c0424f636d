package import Schema

/// The notifications that go out together in a drive's next mail.
///
/// The content depends on when the digest was due, and not on when it is sent. So a repeated attempt
/// adds nothing that a mailbox would discard as a duplicate.
package struct NoticeDigest: Sendable {
    /// The notifications to list. If there are none, no mail is sent.
    package let notices: [NoticeRow]
    /// When the mail is due, in nanoseconds since 1970.
    package let due: UInt64
    /// The last sequence that the digest covers.
    package let last: UInt64

    /// `page` has the notifications after the last one that was seen or mailed. The first waits for
    /// `delay`, and the mail for `interval` after the previous one.
    package init(_ page: NoticesAnswer, delay: UInt64, interval: UInt64) {
        func isWanted(_ notice: Notice) -> Bool {
            notice.sequence > page.seen && notice.row.hasOwnMail != true
                && notice.row.kind.isMailed(with: page.muted)
        }
        guard let first = page.notices.first(where: isWanted) else {
            (notices, due, last) = ([], 0, page.notices.last?.sequence ?? page.last)
            return
        }
        let due = max(first.row.time + delay, page.digestTime.map { $0 + interval } ?? 0)
        let covered = page.notices.prefix { $0.sequence <= first.sequence || $0.row.time <= due }
        self.due = due
        notices = covered.filter(isWanted).map(\.row)
        last = covered.last?.sequence ?? first.sequence
    }
}
