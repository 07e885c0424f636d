internal import Coding
package import Crypto
package import Identity
internal import Schema
internal import Storage
internal import World

/// A range of bytes in one version of a file.
package struct FileRange: Sendable {
    package let file: ItemID
    package let version: UInt64
    package let range: Range<UInt64>

    /// With the version's digest, a viewer can finish reading it after it was replaced.
    package let digest: Digest?

    package init(file: ItemID, version: UInt64, range: Range<UInt64>, digest: Digest? = nil) {
        self.digest = digest
        self.file = file
        self.version = version
        self.range = range
    }
}

/// The results of a fetch, which are charged to the caller's share of memory while they exist.
package struct FetchedRanges: Sendable {
    /// The bytes of each range, up to the end of its file.
    package fileprivate(set) var results: [Result<[UInt8], ServiceError>]
    fileprivate let memory: FairShare.Lease

    package static let countMax = 1_000
    package static let byteCountMax = 16 << 20
}

// Reading many ranges in one request.
//
// 1. One query answers for many ranges. It has the bytes of small files, and the chunks of others.
// 2. The memory for the results and for one chunk is acquired in one step, so that fetches can't
//    block each other. Further chunks are read concurrently while the caller's share has room.
// 3. A range that can't be read fails alone.
extension Files {
    private struct ChunkPart {
        /// The index of the range that the part belongs to.
        let index: Int
        let chunk: FileChunk
        let range: Range<Int>
    }

    private static let concurrentReadCountMax = 16

    /// Reads ranges of files that are all in one drive.
    package func fetch(_ ranges: [FileRange], for caller: Caller) async throws -> FetchedRanges {
        let byteCount = try Self.checkedByteCount(of: ranges)
        let reserved =
            byteCount + StorageClient.bufferByteCount(forChunkOf: settings.chunkByteCount)
        var fetched = FetchedRanges(
            results: ranges.map { _ in .success([]) },
            memory: try await admission.memory.acquire(
                min(reserved, admission.memory.limits.perClient), for: caller.client))
        var waiting = ranges.enumerated().map { (index: $0, rest: $1.range) }
        while let drive = ranges.first?.file.drive, !waiting.isEmpty {
            try Task.checkCancellation()
            let question = FetchQuery(
                ranges: waiting.map {
                    FetchRange(
                        item: ranges[$0].file.number, version: ranges[$0].version,
                        offset: $1.lowerBound, byteCount: $1.upperBound - $1.lowerBound,
                        digest: ranges[$0].digest?.fixed)
                })
            let parts = try await parts(question, in: drive, caller)
            var (reads, unfinished) = ([] as [ChunkPart], Array(waiting.dropFirst(parts.count)))
            for ((index, rest), part) in zip(waiting, parts) {
                if let refused = part.refused {
                    fetched.results[index] = .failure(refused.serviceError)
                } else if let data = part.data {
                    fetched.results[index] = .success(data)
                } else if let left = try Self.plan(part, for: rest, index, &reads) {
                    unfinished.append((index, left))
                }
            }
            await read(reads, of: ranges, into: &fetched.results, caller)
            waiting = unfinished.filter { (try? fetched.results[$0.index].get()) != nil }
        }
        for case (let range, .success(let bytes)) in zip(ranges, fetched.results) {
            try recordRead(of: range.file, version: range.version, as: .download, by: caller)
            noteDownload(of: range.file, byteCount: bytes.count, by: caller)
        }
        return fetched
    }

    /// Compresses the parts of a fetch's response, each by itself. Returns nil if that saves little,
    /// or the client has no memory to spare.
    package func compressed(_ parts: [(head: [UInt8], content: [UInt8])], for caller: Caller)
        async throws -> BufferedBody?
    {
        let byteCount = parts.reduce(0) { $0 + $1.content.count }
        guard let lease = admission.memory.tryAcquire(byteCount, for: caller.client) else {
            return nil
        }
        return try await hashing.run(byteCount) { ContentEncoding.zstdFrames(of: parts) }
            .map { BufferedBody(bytes: $0, lease: lease) }
    }

    private static func checkedByteCount(of ranges: [FileRange]) throws -> Int {
        guard ranges.allSatisfy({ $0.file.drive == ranges[0].file.drive }) else {
            throw ServiceError(
                .invalid, "several_drives", "fetch the files of each drive in a separate request")
        }
        let byteCountMax = FetchedRanges.byteCountMax
        let byteCount = ranges.reduce(0) {
            $0 + Int(min($1.range.upperBound - $1.range.lowerBound, UInt64(byteCountMax) + 1))
        }
        guard ranges.count <= FetchedRanges.countMax, byteCount <= byteCountMax else {
            throw ServiceError(
                .tooLarge, "fetch_too_large",
                "a fetch has at most \(FetchedRanges.countMax) ranges and \(byteCountMax >> 20) "
                    + "MiB; split it")
        }
        return byteCount
    }

    private func parts(_ question: FetchQuery, in drive: DriveID, _ caller: Caller) async throws
        -> [FetchPart]
    {
        do {
            guard case .fetch(let answer) = try await query(.fetch(question), in: drive, caller),
                !answer.parts.isEmpty
            else { throw ServiceError.unexpectedAnswer }
            return answer.parts
        } catch let error as DriveError where error.code == .noDrive {
            return question.ranges.map {
                FetchPart(refused: DriveError(code: .noItem, item: $0.item))
            }
        }
    }

    /// Adds the reads for the chunks of a part. Returns the rest of the range if it continues in
    /// another page of the manifest.
    private static func plan(
        _ part: FetchPart, for range: Range<UInt64>, _ index: Int, _ reads: inout [ChunkPart]
    ) throws -> Range<UInt64>? {
        let end = min(range.upperBound, part.byteCount ?? 0)
        var position = range.lowerBound
        for chunk in FileChunk.list(part.chunks ?? [], startingAt: part.start ?? 0) {
            let next = min(end, chunk.end)
            guard chunk.offset <= position, position < next else {
                throw ServiceError.unexpectedAnswer
            }
            let bytes = Int(position - chunk.offset)..<Int(next - chunk.offset)
            reads.append(ChunkPart(index: index, chunk: chunk, range: bytes))
            position = next
        }
        guard position > range.lowerBound else { throw ServiceError.unexpectedAnswer }
        return position < end ? position..<end : nil
    }

    /// Reads the parts, and appends each to the result of its range (invariants 2 and 3).
    private func read(
        _ parts: [ChunkPart], of ranges: [FileRange],
        into results: inout [Result<[UInt8], ServiceError>], _ caller: Caller
    ) async {
        let deadline = clock.now() + settings.chunkTime
        var waiting = parts[...]
        var running: [(index: Int, pending: PendingChunkRead, memory: FairShare.Lease?)] =
            []
        while !waiting.isEmpty || !running.isEmpty {
            while let part = waiting.first, running.count < Self.concurrentReadCountMax {
                var memory: FairShare.Lease?
                if running.contains(where: { $0.memory == nil }) {
                    let cost = StorageClient.bufferByteCount(forChunkOf: part.chunk.byteCount)
                    memory = admission.memory.tryAcquire(cost, for: caller.client)
                    if memory == nil { break }
                }
                waiting.removeFirst()
                let pending = storage(of: ranges[part.index].file.drive).reading(
                    part.chunk.hash, part.range, of: part.chunk.byteCount, until: deadline)
                running.append((part.index, pending, memory))
            }
            let (index, pending, memory) = running.removeFirst()
            defer { memory?.release() }
            do {
                let read = try await pending.bytes()
                guard case .success(var bytes) = results[index] else { continue }
                // Dropping the other reference lets the array grow in place.
                results[index] = .success([])
                bytes.reserveCapacity(ranges[index].range.count)
                read.buffer.withBytes {
                    unsafe $0.extracting(read.range).withUnsafeBytes { unsafe bytes += $0 }
                }
                results[index] = .success(bytes)
            } catch {
                results[index] = .failure(ServiceError(error) ?? .unexpectedAnswer)
                waiting = waiting.drop { $0.index == index }
            }
        }
    }
}
