internal import Chunks
internal import Placement
internal import Schema
internal import World

/// The digests of all pieces in a cluster. Empty partitions are left out, so the work on a summary
/// follows the data, and not the number of partitions or nodes.
struct PieceSummary {
    struct Entry: Hashable {
        var count = 0
        var names: UInt64 = 0
    }

    let time: Instant
    /// The nodes that have answered with a working disk, and knew the caller's epoch.
    var answering: Set<UInt64> = []
    var partitions: [Int: [PieceHolder: Entry]] = [:]

    fileprivate static let entryByteCount = 16
    fileprivate static let pageByteCountMax = 49_152

    subscript(holder: PieceHolder, partition: Int) -> Entry {
        partitions[partition]?[holder] ?? Entry()
    }

    func pieceCount(in partition: Int) -> Int {
        partitions[partition]?.values.reduce(0) { $0 + $1.count } ?? 0
    }

    func hasFragments(in partition: Int) -> Bool {
        partitions[partition]?.keys.contains { $0.kind != .replica } ?? false
    }

    /// The partitions with pieces that the node collects. Another owner stands in for a collector
    /// that doesn't answer. It does no harm if two nodes collect the same partition.
    func partitions(collectedBy node: UInt64, _ view: PlacementView) -> [Int] {
        partitions.keys.filter { partition in
            if let collector = view.collector(of: partition), answering.contains(collector) {
                return collector == node
            }
            return view.owners(of: partition).joined().first(where: answering.contains) == node
        }.sorted()
    }

    fileprivate mutating func add(_ bytes: [UInt8], of node: UInt64) {
        answering.insert(node)
        let numbers = StorageNode.numbers(bytes)
        for start in stride(from: 0, to: numbers.count, by: 2) {
            let position = Int(UInt32(truncatingIfNeeded: numbers[start]))
            let (number, partition) = position.quotientAndRemainder(
                dividingBy: PlacementTable.partitionCount)
            guard let kind = PieceKind(number: UInt32(number)) else { continue }
            partitions[partition, default: [:]][PieceHolder(kind: kind, node: node)] = Entry(
                count: Int(numbers[start] >> 32), names: numbers[start + 1])
        }
    }
}

extension StorageNode {
    /// Returns a page of the digests of all kinds of pieces.
    func pieceDigests(from start: UInt32) async throws(StorageError) -> PieceDigests {
        // Read the epoch first, so that the digests include every piece written under older ones.
        var page = PieceDigests(digests: [], epoch: epoch)
        for kind in kinds {
            let first = Int(kind.number) * PlacementTable.partitionCount
            guard first + PlacementTable.partitionCount > start else { continue }
            let digests = try await confirmedDigests(kind: kind)
            guard digests.count > 0 else { continue }
            for (partition, digest) in digests.partitions.enumerated()
            where digest.count > 0 && first + partition >= start {
                let position = UInt32(first + partition)
                guard page.digests.count < PieceSummary.pageByteCountMax else {
                    page.next = position
                    return page
                }
                page.digests += Self.littleEndian(UInt64(digest.count) << 32 | UInt64(position))
                page.digests += Self.littleEndian(digest.names)
            }
        }
        return page
    }
}

extension StorageMaintenance {
    func summarize(_ view: PlacementView) async -> PieceSummary {
        await node.follow(view.epoch)
        let members = (view.current.members + (view.next?.members ?? [])).map(\.node)
        let nodes = Set(members + [client.own]).sorted()
        var summary = PieceSummary(time: client.lane.clock.now())
        let answers = await concurrently(nodes) { maintenance, node in
            try await maintenance.client.pieceDigests(at: node, since: view.epoch)
        }
        for case (let node, .success(let bytes)) in answers { summary.add(bytes, of: node) }
        tiers.silent = Set(nodes).subtracting(summary.answering)
        return summary
    }
}

extension StorageClient {
    fileprivate func pieceDigests(
        at node: UInt64, since epoch: UInt64
    ) async throws(StorageError) -> [UInt8] {
        var bytes: [UInt8] = []
        var start: UInt32 = 0
        // No kind of piece needs more than two pages.
        for _ in 0..<2 * PieceKind.all.count {
            let page = try await pieceDigests(from: start, at: node)
            guard page.epoch >= epoch, page.digests.count % PieceSummary.entryByteCount == 0 else {
                break
            }
            bytes += page.digests
            guard let next = page.next else { return bytes }
            start = next
        }
        throw .malformed
    }

    private func pieceDigests(
        from start: UInt32, at node: UInt64
    ) async throws(StorageError) -> PieceDigests {
        if node == own, let local { return try await local.pieceDigests(from: start) }
        let call = DigestPieces(start: start)
        let reply = try await ask(node, .digestPieces(call), until: now + .seconds(10))
        guard case .pieceDigests(let page) = reply.body else { throw .malformed }
        return page
    }
}
