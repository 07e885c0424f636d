internal import Chunks
package import Crypto
internal import Placement
internal import Schema
internal import World

// Finding chunks that files refer to and no node has. Owners compare only what they hold. If all of them
// start with disks that aren't mounted, they agree that nothing is missing.
//
// 1. The first owner of a partition searches, once the owners agree.
// 2. A chunk whose bytes are kept after a deletion isn't lost: `purgeOldChunks` brings it back.
// 3. Uploads in progress refer to chunks that are still to come, so they don't count.
// 4. A node searches as soon as it can after its start, and again when its partitions change. Until
//    then it is unknown whether chunks are lost.
// 5. A chunk that a download couldn't find counts as lost until it can be read, or no file needs it.
extension StorageMaintenance {
    private static let intervalWhileMissing = Duration.seconds(60)
    /// The maximum number of lost chunks that a search collects. An accident loses either all
    /// chunks or a few, and in both cases this many are enough to alert the operator.
    private static let missingCountMax = 1_000

    func searchForLosses() async -> Next {
        guard let view = await client.view, countedView?.hasSameTables(as: view) == true,
            // Rule 1: search for lost chunks only once all owners hold the same chunks.
            statistics.belowTargetCount == 0
        else { return .poll }
        isSearchDue = false
        let began = node.clock.time
        let soon = min(Self.intervalWhileMissing, settings.lossInterval)
        guard let found = await findMissing(view) else { return .retry(within: soon) }
        (missing, searchedTable, statistics.searched) = (found, view.current, began)
        // Rule 4: search again as soon as this node's partitions change.
        return .after(
            found.isEmpty ? settings.lossInterval : soon,
            until: { self.isSearchDue || $0.current != view.current })
    }

    /// Clears the lost mark of chunks that are readable again, or no longer needed (rule 5).
    func recheckLostChunks() async {
        let chunks = await node.lostChunks.sorted()
        guard !chunks.isEmpty, let areInFiles = await groups.areInFiles(chunks) else { return }
        for (id, isInFile) in zip(chunks, areInFiles) where !isStopped {
            let deadline = await client.now + Self.answerTime
            if isInFile, (try? await client.read(id, 0..<1, until: deadline)) == nil {
                guard latestView?.hasTiers == true,
                    (try? await client.readChunk(id, until: deadline)) != nil
                else { continue }
            }
            await node.unmarkLost(id)
        }
    }

    /// Returns the referenced chunks that no node has, or nil if the search could not finish.
    private func findMissing(_ view: PlacementView) async -> Set<Digest>? {
        guard view.current.members.contains(where: { $0.node == client.own }) else { return [] }
        var found: Set<Digest> = []
        var last: Digest?
        while !isStopped, found.count < Self.missingCountMax {
            guard let page = await groups.referencedChunks(last) else { return nil }
            guard let end = page.last else { break }
            last = end
            let own = page.filter { view.current.owners(of: $0.partition).first == client.own }
            let others = zip(own, node.replicaByteCounts(of: own)).filter { $1 == nil }.map(\.0)
            let countMax = Self.missingCountMax - found.count
            guard let lost = await findMissing(among: others, countMax: countMax, view) else {
                return nil
            }
            found.formUnion(lost)
        }
        // If coding or the cold store was turned on meanwhile, chunks may have moved there.
        guard latestView?.hasTiers == view.hasTiers else { return nil }
        return await client.view?.current == view.current ? found : nil
    }

    private func findMissing(
        among ids: [Digest], countMax: Int, _ view: PlacementView
    ) async -> [Digest]? {
        if view.hasTiers { return await lost(among: ids, countMax: countMax, view) }
        var absent: [Digest] = []
        for id in ids where absent.count < countMax {
            guard let isAbsent = await isMissingEverywhere(id, view) else { return nil }
            if isAbsent { absent.append(id) }
        }
        guard !absent.isEmpty else { return [] }
        // Rule 3: chunks of unfinished uploads don't count as lost.
        return await groups.areInFiles(absent).map { zip(absent, $0).filter(\.1).map(\.0) }
    }

    /// Stores the lost chunks of the whole region that `backups` has, and returns their number.
    /// `reported` are chunks that nodes have found lost, for example because they are damaged.
    package func restoreLostChunks(
        reported: [Digest], from backups: @Sendable (Digest) async throws -> [UInt8]?
    ) async throws -> Int {
        var count = 0
        defer { if count > 0 { isSearchDue = true } }
        var search = LossSearch(reported: reported)
        while let lost = try await nextLostChunks(&search) {
            for id in lost {
                try Task.checkCancellation()
                guard let bytes = try await backups(id) else { continue }
                let capacity = ChunkBuffer.capacity(for: bytes.count)
                let chunk = ChunkBuffer(id, in: AlignedBuffer(capacity: capacity))
                _ = unsafe chunk.append(bytes.span.bytes)
                try await client.store(chunk, until: client.now + Self.answerTime)
                count += 1
                await pace(bytes.count, isThrottled: false)
            }
        }
        return count
    }

    /// A position among the region's lost chunks. A report is limited, so a full one needs a search.
    package struct LossSearch: Sendable {
        /// Whether chunks were skipped, because a node or a group didn't answer.
        package fileprivate(set) var hasGaps = false
        fileprivate var reported: [Digest]?
        fileprivate let isReportFull: Bool
        fileprivate var last: Digest?

        package init(reported: [Digest]) {
            self.reported = reported
            isReportFull = reported.count >= StorageNode.lostCountMax
        }
    }

    /// Returns nil at the end. A chunk may come twice.
    package func nextLostChunks(_ search: inout LossSearch) async throws -> [Digest]? {
        if !isStopped, let reported = search.reported.take() { return reported }
        guard search.isReportFull else { return nil }
        guard !isStopped, let view = latestView,
            let page = await groups.referencedChunks(search.last)
        else {
            search.hasGaps = true
            return nil
        }
        guard let end = page.last else { return nil }
        search.last = end
        let deadline = await client.now + Self.answerTime
        let stored = try await client.replicatedByteCounts(of: page, until: deadline)
        let others = zip(page, stored).filter { $1 == nil }.map(\.0)
        let lost = await findMissing(among: others, countMax: .max, view)
        if lost == nil { search.hasGaps = true }
        return lost ?? []
    }

    /// Returns whether no node has the chunk, or nil if an owner doesn't answer.
    private func isMissingEverywhere(_ id: Digest, _ view: PlacementView) async -> Bool? {
        let states = await client.states(of: id)
        guard view.current.owners(of: id.partition).allSatisfy({ states[$0] != nil }) else {
            return nil
        }
        // Rule 2: a deleted chunk isn't lost while its bytes are retained.
        return states.values.allSatisfy { $0.byteCount == nil && $0.deleted == nil }
    }
}
