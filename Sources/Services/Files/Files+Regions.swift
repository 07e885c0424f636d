internal import Chunks
internal import Crypto
package import Identity
internal import Schema
internal import Storage
internal import World

// A drive's chunks are stored in its region, whichever gateway handles them.
extension Files {
    func storage(of drive: DriveID) -> StorageClient {
        regions?.client(ofAccount: drive.owner.rawValue) ?? localStorage
    }

    /// Whether this node may write the drive's data to its own disks.
    package func isInOwnRegion(_ drive: DriveID) -> Bool { storage(of: drive) === localStorage }

    package var hasRegions: Bool { regions?.table?.regions.isEmpty == false }

    func areInSameRegion(_ first: DriveID, _ second: DriveID) -> Bool {
        guard let regions else { return true }
        let table = regions.table ?? .empty
        return table.region(ofAccount: first.owner.rawValue)
            == table.region(ofAccount: second.owner.rawValue)
    }

    /// Refuses an upload whose bytes wait in one region, for a file in another.
    package func requireSameRegion(staging: DriveID, for file: UploadRequest) throws {
        guard !areInSameRegion(staging, file.drive) else { return }
        throw ServiceError(
            .forbidden, "other_region",
            "the folder is in another region, and this kind of upload stores the bytes in yours; "
                + "use the web page or `cairn put`, or name the folder before the file in a form")
    }

    /// Reads a range of a chunk, and stores it as a chunk for `target`. Returns its hash. The caller
    /// has reserved the space.
    func copy(
        _ range: Range<Int>, of chunk: (id: Digest, byteCount: Int), from source: DriveID,
        to target: DriveID, _ caller: Caller
    ) async throws -> Digest {
        // One lease covers both buffers, because a request must not hold memory while it waits.
        let (memory, capacity) = (admission.memory, ChunkBuffer.capacity(for: range.count))
        let cost = capacity + StorageClient.bufferByteCount(forChunkOf: chunk.byteCount)
        let lease = try await memory.acquire(min(cost, memory.limits.perClient), for: caller.client)
        let deadline = clock.now() + settings.chunkTime
        let bytes = try await storage(of: source).reading(chunk.id, range, until: deadline).bytes()
        let copy = ChunkBuffer(in: AlignedBuffer(capacity: capacity))
        copy.lease = lease
        _ = bytes.buffer.withBytes { copy.append($0.extracting(bytes.range)) }
        guard copy.byteCount == range.count else { throw ServiceError.wrongChunkLength }
        await computeHash(copy, 0, of: nil)
        let id = copy.id
        try await storage(of: target).storing(copy, until: deadline).value
        return id
    }
}
