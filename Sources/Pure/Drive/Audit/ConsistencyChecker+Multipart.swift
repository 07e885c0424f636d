internal import KeyValue
internal import Schema

extension ConsistencyChecker {
    /// Checks multipart uploads against their parts and the index of their names. Adds the parts'
    /// manifests and chunks to the tallies.
    func auditMultipartUploads(_ manifests: inout UnorderedChecksum) throws(Failure) {
        var (partCount, nameCount) = (0, 0)
        try forEach(.manifest) { (key, value, fullKey) throws(Failure) in
            let manifest = try rows.decode(ManifestRow.self, value, at: fullKey)
            guard manifest.partCount != nil || manifest.upload?.multipart != nil,
                let number = key.ordered()
            else { return }
            let parts = try auditParts(of: number, &manifests)
            partCount += parts.count
            if parts.count != manifest.partCount ?? 0 || manifest.partCount == 0 {
                report("upload \(number) has \(parts.count) parts, counted otherwise")
            }
            guard let mark = manifest.upload else { return }
            guard let state = mark.multipart, manifest.pageCount == 0 else {
                return report("upload \(number) has parts, and is no multipart upload")
            }
            nameCount += 1
            if try rows.bytes(at: rows.keys.multipart(state.name, number)) == nil {
                report("upload \(number) can't be found by its name")
            }
            if parts.byteCount != mark.byteCountReserved || parts.byteCount != mark.byteCountStored
            {
                report("upload \(number) reserves other than its \(parts.byteCount) bytes")
            }
            let ownFee = MetadataFee.multipart(name: state.name, headers: state.headers)
            if state.fee != ownFee + parts.fee { report("upload \(number) has a wrong fee") }
        }
        try expect(partCount, rowsIn: .part)
        try expect(nameCount, rowsIn: .multipart)
    }

    private func auditParts(
        of upload: UInt64, _ manifests: inout UnorderedChecksum
    ) throws(Failure) -> (count: Int, byteCount: UInt64, fee: UInt64) {
        var sum = (count: 0, byteCount: 0 as UInt64, fee: 0 as UInt64)
        let prefix = rows.keys.parts(of: upload)
        try rows.scan(prefix) { (rest, value) throws(Failure) in
            let part = try rows.decode(PartRow.self, value, at: prefix + rest)
            sum = (sum.count + 1, sum.byteCount &+ part.byteCount, sum.fee &+ part.fee)
            var byteCount: UInt64?
            if let chunks = part.chunks.flatMap({ ChunkList($0) }) {
                expectReferences(to: chunks, from: prefix + rest)
                byteCount = chunks.byteCount
            } else if let manifest = part.manifest {
                manifests.add(manifest)
                byteCount = try rows.manifest(manifest).byteCount
            }
            if byteCount != part.byteCount { report("a part of another length: \(prefix + rest)") }
            return true
        }
        return sum
    }
}
