internal import APIModel

// Downloads of small files in batches.
//
// 1. A batch takes one request and one sync of the local disk. Its files are renamed after that.
// 2. A batch only saves time. It reports no errors, but leaves a file that it can't finish to be
//    downloaded alone.
extension Transfers {
    /// Each file of a batch holds two descriptors until it is renamed.
    private static let fetchCountMax = 128
    private static let fetchByteCountMax = 4 << 20
    private static let concurrentFetchCountMax = 4

    /// Downloads the files that suit a batch. Returns the folders that it has written to, and the
    /// files that are left.
    func downloadInBatches(_ files: [DownloadPlan.File]) async
        -> (folders: Set<LocalPath>, left: [DownloadPlan.File])
    {
        let batches = pool.isLoggedIn ? Self.batches(of: files) : []
        let done = await walk(batches, atOnce: Self.concurrentFetchCountMax) { batch in
            let byteCount = batch.reduce(0) { $0 + files[$1].remote.byteCount }
            let saved = try? await self.budget.holding(byteCount) {
                try await self.run { try self.download(batch.map { files[$0] }, $0) }
            }
            return ((saved ?? []).map { batch[$0] }, [])
        }
        let saved = Set(done.joined())
        return (
            Set(saved.map { files[$0].destination.parent }),
            files.indices.filter { !saved.contains($0) }.map { files[$0] }
        )
    }

    /// Groups the indices of small files. A request reads from only one drive.
    private static func batches(of files: [DownloadPlan.File]) -> [[Int]] {
        var batches: [[Int]] = []
        var (drive, byteCount) = (nil as Substring?, 0)
        for (index, file) in files.enumerated()
        where !file.isLink && file.remote.checksum != nil
            && file.remote.byteCount <= wholeByteCountMax
        {
            let own = file.remote.id.prefix { $0 != "-" }
            byteCount += file.remote.byteCount
            if own != drive || batches.last?.count == fetchCountMax || byteCount > fetchByteCountMax
            {
                batches.append([])
                (drive, byteCount) = (own, file.remote.byteCount)
            }
            batches[batches.count - 1].append(index)
        }
        return batches.filter { $0.count > 1 }
    }

    /// Returns the indices of the files that have their final names.
    private func download(_ files: [DownloadPlan.File], _ client: APIClient) throws -> [Int] {
        let fetch = API.FetchFiles {
            $0.ranges = files.map(\.remote).map { file in
                API.FileRange {
                    ($0.id, $0.version, $0.size) = (file.id, file.version, file.byteCount)
                }
            }
        }
        var rest = try client.send(fetch).body[...]
        var staged: [(index: Int, partial: PartialFile)] = []
        for (index, file) in files.enumerated() {
            guard let header = API.FetchHeader(rest) else { break }
            let bytes = rest.dropFirst(API.FetchHeader.encodedByteCount).prefix(header.byteCount)
            rest = rest[bytes.endIndex...]
            guard header.status == 200, bytes.count == file.remote.byteCount,
                let partial = Self.stage(Array(bytes), for: file)
            else { continue }
            staged.append((index, partial))
        }
        let isSynced = (try? PartialFile.sync(staged.map(\.partial))) != nil
        return staged.compactMap { index, partial in
            guard isSynced, (try? partial.rename(expecting: files[index].existing)) != nil else {
                partial.discard()
                return nil
            }
            reportDownloaded(files[index])
            return index
        }
    }

    /// Writes a file under its temporary name. Returns nil unless it matches its checksum.
    private static func stage(_ bytes: [UInt8], for file: DownloadPlan.File) -> PartialFile? {
        guard let partial = try? partialFile(for: file) else { return nil }
        do {
            try partial.resume(byteCountMax: 0)
            try partial.append(bytes)
            guard partial.finish() == file.remote.checksum else { throw RemoteFile.damaged }
            try partial.setAttributes(
                modified: file.remote.modified, mode: file.mode, replacing: file.existing)
            return partial
        } catch {
            partial.discard()
            return nil
        }
    }
}
