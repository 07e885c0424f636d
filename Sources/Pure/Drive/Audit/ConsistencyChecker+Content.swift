internal import KeyValue
internal import Schema

extension ConsistencyChecker {
    /// Checks versions, manifests and uploads against the quota counters, and adds their chunks to
    /// the tally of expected references.
    func auditContent() throws(Failure) {
        var manifests = UnorderedChecksum()
        try auditVersions(&manifests)
        try auditRetained(&manifests)
        try auditManifests(&manifests)
        try auditMultipartUploads(&manifests)
        if manifests != UnorderedChecksum() {
            report("manifests count other versions than there are")
        }
        try forEach(.kept) { (key, _, fullKey) throws(Failure) in
            guard let file = key.ordered(), let number = key.ordered(),
                try rows.bytes(at: rows.keys.version(file, number)) != nil
            else { return report("kept for ever, but not there: \(fullKey)") }
        }
        // Every row of the checksum index must match a version.
        try forEach(.checksum) { (key, _, fullKey) throws(Failure) in
            guard let checksum = key.bytes(32), let file = key.ordered(),
                let number = key.ordered(),
                let version = try rows.row(VersionRow.self, at: rows.keys.version(file, number)),
                version.checksum.map({ [UInt8]($0) }) == Array(checksum)
            else { return report("a checksum of no version: \(fullKey)") }
        }
        try auditFees()
        try auditSharedBytes()
        try auditAging()
        try auditTextArrivals()
        try auditRequests()
        if let due = rows.drive.sweepDue, try rows.bytes(at: rows.keys.sweep(at: due)) == nil {
            report("no sweep at \(due)")
        }
    }

    private func auditVersions(_ manifests: inout UnorderedChecksum) throws(Failure) {
        var used: UInt64 = 0
        try forEach(.version) { (key, value, fullKey) throws(Failure) in
            let version = try rows.decode(VersionRow.self, value, at: fullKey)
            used += version.byteCountCharged
            if let manifest = version.manifest { manifests.add(manifest) }
            if let manifest = version.text?.manifest { manifests.add(manifest) }
            if let chunks = version.chunks.flatMap({ ChunkList($0) }) {
                expectReferences(to: chunks, from: fullKey)
                if chunks.byteCount != version.byteCount {
                    report("a version of another length: \(fullKey)")
                }
            }
            guard let file = key.ordered(), let number = key.ordered(),
                let item = try rows.row(ItemRow.self, at: rows.keys.item(file))
            else { return report("a version of nothing: \(fullKey)") }
            let entry = try rows.entry(of: file, item)
            if entry.kind != .file || number > entry.version ?? 0 {
                report("\(file) has a version \(number), not known to its entry")
            }
            if number == entry.version, version.byteCount != entry.byteCount ?? 0 {
                report("\(file) has another length than its version")
            }
            if number == entry.version, let saved = entry.saved, saved != version.created {
                report("\(file) has another time of saving than its version")
            }
            if number == entry.version, entry.checksum != version.checksum {
                report("\(file) has another checksum than its version")
            }
            if number == entry.version, entry.hashes != version.hashes {
                report("\(file) has other hashes than its version")
            }
            if number == entry.version, entry.text != version.text {
                report("\(file) has another text than its version")
            }
            if number == entry.version, entry.digest != version.digest {
                report("\(file) has another digest than its version")
            }
        }
        if used != rows.drive.byteCountUsed {
            report("versions have \(used) bytes, counted \(rows.drive.byteCountUsed)")
        }
        try forEach(.entry) { (_, value, fullKey) throws(Failure) in
            let entry = try rows.decode(EntryRow.self, value, at: fullKey)
            if let version = entry.version,
                try rows.bytes(at: rows.keys.version(entry.item, version)) == nil,
                try !isDoomed(entry.item)
            {
                report("\(entry.item) lacks its current version")
            }
        }
    }

    /// Checks that each file's entry has the time of its next version expiry, and that the sweep
    /// will find it then.
    private func auditAging() throws(Failure) {
        var count = 0
        try forEach(.entry) { (_, value, fullKey) throws(Failure) in
            let entry = try rows.decode(EntryRow.self, value, at: fullKey)
            if let aging = entry.aging {
                count += 1
                if try rows.bytes(at: rows.keys.aging(aging, entry.item)) == nil {
                    report("\(entry.item) has old versions that no sweep will remove")
                }
            }
            guard entry.kind == .file, try !isDoomed(entry.item) else { return }
            if rows.drive.agingCheck == nil,
                try rows.agingVersions(of: entry, countMax: 0).next != entry.aging
            {
                report("\(entry.item) has its oldest version marked wrongly")
            }
        }
        try expect(count, rowsIn: .aging)
    }

    /// Whether the item is deleted. A deleted item may lack its versions, because the cleanup sweep
    /// removes them before the item.
    func isDoomed(_ item: UInt64) throws(Failure) -> Bool {
        try rows.walk(from: item).isDoomed
    }

    private func auditManifests(_ manifests: inout UnorderedChecksum) throws(Failure) {
        var reserved: UInt64 = 0
        var uploadCount: UInt32 = 0
        var pageCount = 0
        var dataCount = 0
        var doomedCount = 0
        try forEach(.manifest) { (key, value, fullKey) throws(Failure) in
            let manifest = try rows.decode(ManifestRow.self, value, at: fullKey)
            guard let number = key.ordered() else { return report("a manifest: \(fullKey)") }
            manifests.add(number, times: 0 &- manifest.versionCount)
            var byteCount: UInt64 = 0
            var missingCount: UInt32 = 0
            var chunkCount = 0
            for page in 0..<manifest.pageCount {
                pageCount += 1
                let chunks = try rows.page(page, of: number)
                let row = try rows.pageRow(page, of: number)
                if row.start != byteCount {
                    report("page \(page) of manifest \(number) begins elsewhere")
                }
                byteCount += chunks.byteCount
                chunkCount += chunks.count
                missingCount += UInt32(row.missing?.count { $0 == 1 } ?? 0)
                expectReferences(to: chunks, from: rows.keys.page(number, page))
            }
            if let data = try rows.data(of: number) {
                dataCount += 1
                byteCount += UInt64(data.count)
            }
            if let mark = manifest.upload {
                reserved += mark.byteCountReserved
                uploadCount += 1
                if mark.byteCountStored ?? 0 > mark.byteCountReserved {
                    report("upload \(number) has stored more than it has reserved")
                }
                if try rows.bytes(at: rows.keys.expiring(mark.due, number)) == nil {
                    report("upload \(number) never expires")
                }
                let counted = try rows.declaredCount(at: rows.keys.expiring(mark.due, number))
                if counted != chunkCount {
                    report("upload \(number) has \(chunkCount) chunks, counted \(counted)")
                }
            }
            if manifest.versionCount > 0 || manifest.upload != nil,
                missingCount != manifest.upload?.missingCount ?? 0
            {
                report(
                    "\(missingCount) chunks of manifest \(number) are missing, counted otherwise")
            }
            let isDoomed = try rows.bytes(at: rows.keys.doomed(number)) != nil
            if isDoomed { doomedCount += 1 }
            if try rows.bytes(at: rows.keys.doomed(number))?.isEmpty == false,
                try rows.maker(ofDoomed: number) == nil
            {
                report("manifest \(number) has an unknown maker")
            }
            if isDoomed != (manifest.versionCount == 0 && manifest.upload == nil) {
                report("manifest \(number) is doomed wrongly")
            }
            if byteCount != manifest.byteCount, !isDoomed {
                report("manifest \(number) has \(byteCount) bytes, not \(manifest.byteCount)")
            }
        }
        if reserved != rows.drive.byteCountReserved || uploadCount != rows.drive.uploadCount {
            report("uploads reserve \(reserved), counted \(rows.drive.byteCountReserved)")
        }
        try expect(pageCount, rowsIn: .page)
        try expect(dataCount, rowsIn: .data)
        try expect(doomedCount, rowsIn: .doomed)
        try expect(Int(uploadCount), rowsIn: .expiring)
    }

    private func auditRequests() throws(Failure) {
        var (ownCount, guestCount, ownWeight) = (0, 0, 0 as UInt64)
        var guestWeights: [UInt64: UInt64] = [:]
        try forEach(.request) { (_, value, fullKey) throws(Failure) in
            let time = try rows.decode(RequestRow.self, value, at: fullKey).time
            var reader = KeyReader(fullKey[DriveKeys.prefixByteCount...])
            if let weight = try rows.bytes(at: rows.keys.answered(time, fullKey, guest: nil)) {
                ownCount += 1
                ownWeight += Transaction.answerWeight(weight)
            } else if let user = reader.fixed(),
                let weight = try rows.bytes(at: rows.keys.answered(time, fullKey, guest: user))
            {
                guestCount += 1
                guestWeights[user, default: 0] += Transaction.answerWeight(weight)
            } else {
                report("a request that is never forgotten: \(fullKey)")
            }
        }
        try expect(ownCount, rowsIn: .answered)
        try expect(guestCount, rowsIn: .guestAnswered)
        try expect(guestWeights.count, rowsIn: .guestRequests)
        if ownWeight != rows.drive.requestCount ?? 0 {
            report("\(ownWeight) requests, counted \(rows.drive.requestCount ?? 0)")
        }
        for (user, count) in guestWeights.sorted(by: { $0.key < $1.key }) {
            let counted = try rows.requestCount(guest: user)
            if counted != count {
                report("\(count) requests of \(user), counted \(counted)")
            }
        }
    }

    func expect(_ count: Int, rowsIn table: DriveKeys.Table) throws(Failure) {
        var found = 0
        try forEach(table) { (_, _, _) throws(Failure) in found += 1 }
        if found != count { report("\(found) rows of \(table), expected \(count)") }
    }

    /// Adds a list's chunks to the expected references. A chunk that occurs twice has only one
    /// reference row.
    func expectReferences(to chunks: ChunkList, from key: [UInt8]) {
        for id in chunks.ids { references.add(DriveKeys.reference(to: id, from: key)[...]) }
    }

    /// An order-independent checksum of the shard's chunk reference rows, for each drive.
    static func references(
        in state: some StoreReader
    ) throws(StoreError) -> [UInt64: UnorderedChecksum] {
        var tallies: [UInt64: UnorderedChecksum] = [:]
        try state.scan(KeyRange(prefix: [DriveKeys.referenceSpace])) { key, _ in
            let key = [UInt8](copying: key)
            var reader = KeyReader(key[1...])
            if reader.bytes(ChunkList.idByteCount) != nil, let drive = reader.fixed() {
                tallies[drive, default: UnorderedChecksum()].add(key[...])
            }
            return true
        }
        return tallies
    }
}
