internal import KeyValue
internal import Names
internal import Schema

// How the owner sees what others share with them, also through a group or a domain.
//
// 1. A share gets its name in the owner's tree once. No other share ever gets that name.
// 2. The owner can decline a share, or block its sender. That hides shares, and changes no access.
extension Transaction {
    private static let blockedCountMax = 200

    func change(_ change: ChangeIncomingShares) throws(Failure) -> DriveResult {
        guard isOwningAccount else { throw refusal(.noDrive) }
        var settings = try incomingShares()
        var result = DriveResult()
        switch change.step {
        case .name(let naming):
            var mark = try mark(of: naming.drive, naming.item, &settings)
            for choice in naming.choices.map(\.name) where mark.name == nil {
                let key = keys.table(.shareName) + Names.folded(try Names.checked(choice)).utf8
                guard try bytes(at: key) == nil else { continue }
                try put(bytes: [], at: key)
                mark.name = choice
            }
            try put(mark, at: keys.shareMark(mark.drive, mark.item))
            result.name = mark.name
        case .decline(let wanted):
            var mark = try mark(of: wanted.drive, wanted.item, &settings)
            mark.isDeclined = wanted.isDeclined == true ? true : nil
            try put(mark, at: keys.shareMark(mark.drive, mark.item))
        case .block(let sender):
            settings.blocked = settings.blocked.filter { $0 != sender } + [sender]
            guard settings.blocked.count <= Self.blockedCountMax else {
                throw refusal(.tooManyBlocked, limit: UInt64(Self.blockedCountMax))
            }
        case .unblock(let sender): settings.blocked.removeAll { $0 == sender }
        }
        try put(settings, at: keys.table(.incomingShares))
        return result
    }

    private func mark(of drive: UInt64, _ item: UInt64, _ settings: inout IncomingSharesRow)
        throws(Failure) -> ShareMark
    {
        if let mark = try row(ShareMark.self, at: keys.shareMark(drive, item)) { return mark }
        guard settings.markCount < limits.sharedCountMax else {
            throw refusal(.driveFull, limit: limits.sharedCountMax)
        }
        settings.markCount += 1
        return ShareMark(drive: drive, item: item)
    }

    private func incomingShares() throws(Failure) -> IncomingSharesRow {
        try row(at: keys.table(.incomingShares)) ?? IncomingSharesRow(markCount: 0)
    }

    func isBlocked(_ user: UInt64) throws(Failure) -> Bool {
        try incomingShares().blocked.contains { $0.user == user }
    }

    /// A page in the order, and with the cursors, of `shared`.
    func shareMarks(after cursor: [UInt8]?) throws(Failure) -> SharedAnswer {
        let table = keys.table(.shareMark)
        let page = try rows(behind: table, after: cursor ?? [], countMax: limits.pageCountMax)
        var answer = SharedAnswer(blocked: try incomingShares().blocked)
        for pair in page {
            answer.marks.append(try decode(ShareMark.self, pair.value, at: table + pair.key))
        }
        if page.count == limits.pageCountMax { answer.cursor = page.last?.key }
        return answer
    }
}
