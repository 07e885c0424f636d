import Drive
import DriveModel
import Schema
import Testing

@Suite struct AlertTests {
    private func addLinks(_ numbers: Range<UInt8>, to shard: inout Shard) throws {
        for number in numbers {
            let link = PutLink(
                item: .item(try shard.file("\(number)")), token: FixedBytes { _ in number },
                role: .viewer, isDisabled: false)
            // Changing a link doesn't count.
            _ = try shard.done(.putLink(link), .putLink(link))
        }
    }

    private func alerts(in shard: Shard) throws -> [Alert] {
        guard case .notices(let page) = try shard.ask(.notices(NoticesQuery(after: 0, countMax: 9)))
        else { return [] }
        return page.notices.compactMap(\.row.alert)
    }

    @Test func `fifty links in an hour raise one alert, with a job for the administrators`() throws
    {
        var shard = try Shard()
        try addLinks(0..<1, to: &shard)
        shard.time += 3_600 * Shard.second
        try addLinks(1..<50, to: &shard)
        #expect(try alerts(in: shard) == [])
        try addLinks(50..<101, to: &shard)
        #expect(try alerts(in: shard).map(\.count) == [50])
        let lease = JobCommand(
            drive: Shard.drive, kind: .alert, step: .lease(LeaseJobs(countMax: 9)))
        let jobs = try shard.apply(.job(lease)).job?.jobs ?? []
        #expect(try jobs.map { try Alert(decoding: $0.row.payload ?? []) } == alerts(in: shard))
        shard.time += 3_600 * Shard.second
        try addLinks(101..<151, to: &shard)
        #expect(try alerts(in: shard).count == 2 && shard.problems() == [])
    }

    @Test func `a footprint counts an account's recent changes of files, page by page`() throws {
        var limits = Limits()
        limits.pageCountMax = 3
        var shard = try Shard(limits: limits)
        try addLinks(0..<2, to: &shard)
        let since = shard.time + Shard.second
        try addLinks(2..<9, to: &shard)
        func footprints(of account: UInt64) throws -> [DriveFootprint] {
            var next: FootprintQuery? = FootprintQuery(account: account, since: since, first: 0)
            var found: [DriveFootprint] = []
            while let query = next,
                case .footprint(let page) = try shard.machine.answer(
                    ShardQuery(question: .footprint(query)), from: shard.rows)
            { (found, next) = (found + page.drives, page.next) }
            return found
        }
        let own = try footprints(of: Shard.owner)
        #expect(own.map(\.changeCount).reduce(0, +) == 7 && own.last?.first == since)
        #expect(try footprints(of: Shard.owner + 1) == [])
    }
}
