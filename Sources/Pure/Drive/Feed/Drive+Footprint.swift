internal import KeyValue
internal import Schema

// Finds the drives in which an account has recently changed files. It examines all drives, because
// an intruder may have given up the share that it used.
extension Drive {
    func footprint(_ query: FootprintQuery, in state: some StoreReader) throws(Failure)
        -> FootprintAnswer
    {
        let page = try jobs(
            JobsQuery(question: .drives(JobDrivesQuery(first: query.first, countMax: 100))),
            in: state)
        var (answer, budget) = (FootprintAnswer(), limits.pageCountMax)
        func rest(from drive: UInt64, before: UInt64? = nil) -> FootprintQuery {
            FootprintQuery(account: query.account, since: query.since, first: drive, before: before)
        }
        for found in page.drives {
            let rows = try Transaction(
                drive: found.drive, actor: Actor(user: 0), time: 0, limits, on: state, nil,
                even: [.notServed, .unmade, .deleted])
            var next = min(
                found.drive == query.first ? query.before ?? .max : .max, rows.drive.changeNext)
            var tally = DriveFootprint(
                drive: found.drive, owner: found.owner, changeCount: 0, first: 0)
            while budget > 0, next > rows.drive.changeFirst,
                let change = try rows.row(ChangeRow.self, at: rows.keys.change(next - 1)),
                change.time >= query.since
            {
                (next, budget) = (next - 1, budget - 1)
                guard change.user == query.account, change.kind.isRewindable else { continue }
                tally.changeCount += 1
                tally.first = change.time
            }
            if tally.changeCount > 0 { answer.drives.append(tally) }
            guard budget > 0 else {
                answer.next = rest(from: found.drive, before: next)
                return answer
            }
        }
        answer.next = page.next.map { rest(from: $0) }
        return answer
    }
}
