internal import KeyValue
internal import Schema

// Looking up many ranges of files in one query.
extension Transaction {
    func fetch(_ query: FetchQuery) throws(Failure) -> FetchAnswer {
        var (answer, byteCount) = (FetchAnswer(), 0)
        for range in query.ranges {
            guard answer.parts.isEmpty || byteCount < limits.fetchedByteCountMax && hasPageBudget
            else { break }
            let part: FetchPart
            do throws(Failure) { part = try self.part(range) } catch {
                guard case .refused(let reason) = error else { throw error }
                part = FetchPart(refused: reason)
            }
            byteCount += (part.data ?? part.chunks ?? []).count
            answer.parts.append(part)
        }
        return answer
    }

    private func part(_ range: FetchRange) throws(Failure) -> FetchPart {
        let page: ManifestAnswer
        do throws(Failure) {
            // Version 0 is the empty content of a file that was never saved.
            guard range.version > 0 else {
                _ = try visible(range.item)
                return FetchPart(data: [], byteCount: 0)
            }
            page = try manifest(
                ManifestQuery(
                    item: range.item, version: range.version, page: 0, offset: range.offset),
                knowing: range.digest)
        } catch {
            // For a viewer, a version no longer exists once it is replaced.
            guard case .refused(let reason) = error, reason.code == .forbidden else { throw error }
            throw refusal(.noVersion, item: range.item, value: range.version)
        }
        let start = min(range.offset, page.byteCount)
        let end = start + min(range.byteCount, page.byteCount - start)
        if page.data != nil || start == end {
            let data = (page.data ?? []).dropFirst(Int(clamping: start))
            return FetchPart(
                data: Array(data.prefix(Int(clamping: end - start))), byteCount: page.byteCount)
        }
        guard let list = ChunkList(page.chunks) else {
            throw damaged("a chunk list", keys.version(range.item, range.version))
        }
        var (offset, first, chunks) = (page.start, nil as UInt64?, [] as [UInt8])
        for index in 0..<list.count where offset < end {
            let next = offset + UInt64(list[index].byteCount)
            if next > start {
                first = first ?? offset
                chunks += list.bytes[(index * ChunkList.itemByteCount)...].prefix(
                    ChunkList.itemByteCount)
            }
            offset = next
        }
        return FetchPart(chunks: chunks, start: first, byteCount: page.byteCount)
    }
}
