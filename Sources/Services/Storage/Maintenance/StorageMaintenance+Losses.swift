internal import Chunks
internal import Crypto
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
        let began = client.lane.time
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
            let byteCounts = node.replicaByteCounts(of: own)
            if view.hasTiers {
                let others = zip(own, byteCounts).filter { $1 == nil }.map(\.0)
                let countMax = Self.missingCountMax - found.count
                guard let lost = await lost(among: others, countMax: countMax, view) else {
                    return nil
                }
                found.formUnion(lost)
                continue
            }
            var absent: [Digest] = []
            for (id, byteCount) in zip(own, byteCounts) where byteCount == nil {
                guard let isAbsent = await isMissingEverywhere(id, view) else { return nil }
                if isAbsent { absent.append(id) }
                if found.count + absent.count == Self.missingCountMax { break }
            }
            guard !absent.isEmpty else { continue }
            guard let areInFiles = await groups.areInFiles(absent) else { return nil }
            // Rule 3: chunks of unfinished uploads don't count as lost.
            found.formUnion(zip(absent, areInFiles).filter(\.1).map(\.0))
        }
        // If coding or the cold store was turned on meanwhile, chunks may have moved there.
        guard latestView?.hasTiers == view.hasTiers else { return nil }
        return await client.view?.current == view.current ? found : nil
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
