internal import KeyValue
internal import Schema

// Telling a drive's owner which files have lost their content. A report may be repeated.
extension Transaction {
    /// More would displace the notifications by which a repeated report is recognised.
    private static let namedLossCountMax = 50

    /// Returns the file after which the search has to continue, if it has used up its budget.
    func reportLoss(_ report: ReportLoss) throws(Failure) -> UInt64? {
        let lost = try holders(of: report.chunks)
        guard !lost.files.isEmpty || !lost.manifests.isEmpty else { return nil }
        let month: UInt64 = 30 * 24 * Self.hour
        var named: [NoticeRow] = try latestNotices(after: 0).map(\.row)
        named.removeAll { (row: NoticeRow) in
            row.kind != .damaged || row.drive != nil || age(of: row) > month
        }
        // A lost disk takes thousands of reports, which must not each search the whole drive.
        guard named.count <= Self.namedLossCountMax else { return nil }
        // Only a version knows its manifest.
        let prefix = keys.table(.version)
        var (found, last, isCut) = ([(file: UInt64, version: UInt64)](), report.after, false)
        let start = keys.version(report.after, .max).dropFirst(prefix.count)
        try scan(prefix, after: start) { (rest, value) throws(Failure) in
            var reader = KeyReader(rest)
            guard let file = reader.ordered(), let number = reader.ordered() else {
                throw damaged("a version", prefix + rest)
            }
            isCut = file != last && last != report.after && (!hasPageBudget || found.count > 100)
            guard !isCut else { return false }
            last = file
            let manifest = try decode(VersionRow.self, value, at: prefix + rest).manifest
            if lost.files.contains([file, number]) || manifest.map(lost.manifests.contains) == true
            {
                found.append((file, number))
            }
            return true
        }
        for (file, version) in found.reversed() where try item(file) != nil {
            let walk = try walk(from: file)
            var notice = NoticeRow(kind: .damaged, time: time, item: file, name: walk.item.name)
            if try entry(of: walk).version != version { notice.detail = "An earlier version" }
            guard !walk.isDoomed,
                !named.contains(where: {
                    $0.item == file && ($0.detail == nil || notice.detail != nil)
                })
            else { continue }
            guard named.count < Self.namedLossCountMax else {
                if named.last?.item != nil { try notify(NoticeRow(kind: .damaged, time: time)) }
                return nil
            }
            try notify(notice)
            named.append(notice)
        }
        return isCut ? last : nil
    }

    /// The versions, as file and number, and the manifests that list any of the chunks.
    private func holders(of chunks: [UInt8]) throws(Failure) -> (
        files: Set<[UInt64]>, manifests: Set<UInt64>
    ) {
        var (files, manifests) = (Set<[UInt64]>(), Set<UInt64>())
        for end in stride(
            from: ChunkList.idByteCount, through: chunks.count, by: ChunkList.idByteCount)
        {
            let id = chunks[(end - ChunkList.idByteCount)..<end]
            try scan(DriveKeys.references(to: id) + [UInt8](fixed: keys.id)) {
                (rest, _) throws(Failure) in
                var reader = KeyReader(rest)
                guard let table = reader.byte(), let first = reader.ordered() else { return true }
                if table == DriveKeys.Table.page.rawValue { manifests.insert(first) }
                if table == DriveKeys.Table.version.rawValue {
                    files.insert([first, reader.ordered() ?? 0])
                }
                return readRowCount < limits.readRowCountMax / 4
            }
        }
        return (files, manifests)
    }
}
