internal import KeyValue
internal import Schema

// Security notifications on their way to drives.
//
// 1. The command that changes a credential also stores its notification. So no failure, and no
//    client that disconnects, can separate the two.
// 2. The node that leads the control group delivers each one, and then clears it.
// 3. Only `pendingNoticeCountMax` wait for one account and event. Further ones would tell nothing new.
extension Transaction {
    private static let pendingNoticeCountMax = 20

    /// `detail` defaults to the address from which the command came.
    func notify(
        _ subject: UInt64, of event: SecurityEvent, name: String? = nil, detail: String? = nil
    ) throws(Failure) {
        let notice = PendingNotice(
            subject: subject, event: event, revision: revision, name: name,
            detail: detail ?? (isSelfService ? origin : nil))
        var count = 0
        try scan(Array(ControlKeys.pending(notice).dropLast(8))) { (_, _) throws(Failure) in
            count += 1
            return true
        }
        if count < Self.pendingNoticeCountMax { try put(notice, at: ControlKeys.pending(notice)) }
    }

    func pendingNotices(after last: PendingNotice?) throws(Failure) -> [PendingNotice] {
        let prefix = ControlKeys.table(.pendingNotice)
        var notices: [PendingNotice] = []
        try scan(prefix, after: last.map { ControlKeys.pending($0).dropFirst() }) {
            (rest, value) throws(Failure) in
            notices.append(try decode(PendingNotice.self, value, at: prefix + rest))
            return notices.count < 100
        }
        return notices
    }

    /// Records that the drives have to learn of the change, because shares may depend on it.
    func noteAccessChange(_ kind: AuditKind) throws(Failure) {
        switch kind {
        case .membersAdded, .membersRemoved, .groupRemoved, .domainPut, .domainRemoved,
            .accountUpdated, .accountStatus, .accountContained, .accountErased, .teamCreated:
            var log = try alertLog()
            log.accessChanged = revision
            try put(log, at: ControlKeys.table(.alertLog))
        default: break
        }
    }
}

extension ControlKeys {
    static func pending(_ notice: PendingNotice) -> [UInt8] {
        table(.pendingNotice) + [UInt8](fixed: notice.subject)
            + [UInt8](fixed: UInt64(notice.event.rawValue)) + [UInt8](fixed: notice.revision)
    }
}
