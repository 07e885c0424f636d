internal import KeyValue
internal import Schema

// Queries about multipart uploads. Only the drive's owner and a team's editors have any.
extension Transaction {
    /// The number of the oldest multipart upload with this name.
    func multipartUpload(named name: String) throws(Failure) -> UInt64? {
        guard isOwner else { return nil }
        var number: UInt64?
        try scan(keys.multiparts(named: name)) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            number = reader.ordered()
            return false
        }
        return number
    }

    func multiparts(_ query: MultipartsQuery) throws(Failure) -> MultipartsAnswer {
        guard isOwner || drive.team != nil else { throw refusal(.noDrive) }
        var answer = MultipartsAnswer(hasMore: false)
        guard !query.prefix.contains(0) else { return answer }
        var start: ArraySlice<UInt8>?
        if var after = query.afterName {
            after.append(query.afterUpload == nil ? 1 : 0)
            if let upload = query.afterUpload { after.append(ordered: upload) }
            if after.starts(with: query.prefix) {
                start = after[query.prefix.count...]
            } else if query.prefix.lexicographicallyPrecedes(after) {
                return answer
            }
        }
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        let prefix = keys.table(.multipart) + query.prefix
        var byteCount = 0
        try scan(prefix, after: start) { (rest, _) throws(Failure) in
            answer.hasMore =
                answer.uploads.count == countMax || byteCount > limits.pathsByteCountMax
            guard !answer.hasMore else { return false }
            var reader = KeyReader(rest.drop { $0 != 0 }.dropFirst())
            guard let number = reader.ordered() else { throw damaged("a name", prefix + rest) }
            var manifest = try manifest(number)
            guard manifest.upload?.user == actor.user else { return true }
            manifest.upload?.multipart?.headers = []
            manifest.upload?.draft = nil
            answer.uploads.append(UploadInfo(number: number, upload: manifest))
            byteCount += prefix.count + rest.count
            return true
        }
        return answer
    }

    func parts(_ query: PartsQuery) throws(Failure) -> PartsAnswer {
        let found = query.upload == nil ? try multipartUpload(named: query.name ?? "") : nil
        let number = query.upload ?? found ?? 0
        let upload = UploadInfo(number: number, upload: try multipartUpload(number).manifest)
        var answer = PartsAnswer(upload: upload, hasMore: false)
        guard query.countMax > 0 else { return answer }
        let countMax = min(Int(query.countMax), limits.pageCountMax)
        let prefix = keys.parts(of: number)
        let start = query.first == 0 ? nil : keys.part(number, query.first - 1)[prefix.count...]
        var byteCount = 0
        try scan(prefix, after: start) { (rest, value) throws(Failure) in
            answer.hasMore = answer.parts.count == countMax || byteCount > limits.pathsByteCountMax
            guard !answer.hasMore else { return false }
            var reader = KeyReader(rest)
            guard let part = reader.ordered() else { throw damaged("a part", prefix + rest) }
            var info = PartInfo(
                number: part, row: try decode(PartRow.self, value, at: prefix + rest))
            if let page = query.page { try addChunks(onPage: page, to: &info) }
            info.row.chunks = nil
            byteCount += value.count + (info.chunks?.count ?? 0)
            answer.parts.append(info)
            return true
        }
        return answer
    }

    private func addChunks(onPage page: UInt32, to info: inout PartInfo) throws(Failure) {
        guard let number = info.row.manifest else {
            (info.chunks, info.pageCount) = (page == 0 ? info.row.chunks : nil, 1)
            return
        }
        let pageCount = try manifest(number).pageCount
        info.pageCount = pageCount
        if page < pageCount { info.chunks = try pageRow(page, of: number).chunks }
    }
}
