internal import Chunks
internal import Crypto
internal import Placement
internal import Schema
internal import World

// Finding chunks that files refer to and no node has. Owners compare only what they hold. If all of them
// start with disks that aren't mounted, they agree that nothing is missing.
//
// 1. The first owner of a partition asks, once the owners agree.
// 2. A chunk whose bytes are kept after a deletion isn't lost: `keepPurging` brings it back.
// 3. Uploads under way refer to chunks that are still to come, so they don't count.
// 4. A node searches as soon as it can after its start, and again when its partitions change. Until
//    then nobody knows whether chunks are lost.
// 5. A chunk that a download couldn't find counts as lost until it can be read, or no file needs it.
extension StorageUpkeep {
    private static let intervalWhileMissing = Duration.seconds(60)
    /// An accident takes all chunks or few. In both cases these are enough to tell people.
    private static let missingCountMax = 1_000

    func keepSearchingLosses() async {
        let soon = min(Self.intervalWhileMissing, settings.lossInterval)
        var backoff = Self.pollInterval
        while !isOver {
            guard let view = await client.view, countedView?.hasSameTables(as: view) == true,
                figures.belowTargetCount == 0  // (1)
            else {
                await pause(Self.pollInterval)
                continue
            }
            isSearchDue = false
            let began = client.lane.time
            guard let found = await findMissing(view) else {
                await pause(backoff)
                backoff = min(backoff * 2, soon)
                continue
            }
            (missing, searchedTable, backoff) = (found, view.current, Self.pollInterval)
            figures.searched = began
            await pause(found.isEmpty ? settings.lossInterval : soon) { latest in
                self.isSearchDue || latest.current != view.current  // (4)
            }
        }
    }

    /// (5).
    func recheckLostChunks() async {
        let chunks = await node.lostChunks.sorted()
        guard !chunks.isEmpty, let areInFiles = await groups.areInFiles(chunks) else { return }
        for (id, isInFile) in zip(chunks, areInFiles) where !isOver {
            let deadline = await client.now + Self.answerTime
            if isInFile, (try? await client.read(id, 0..<1, until: deadline)) == nil { continue }
            await node.unmarkLost(id)
        }
    }

    /// Nil if that can't be told now.
    private func findMissing(_ view: PlacementView) async -> Set<Digest>? {
        guard view.current.members.contains(where: { $0.node == client.own }) else { return [] }
        var found: Set<Digest> = []
        var last: Digest?
        while !isOver, found.count < Self.missingCountMax {
            guard let page = await groups.referencedChunks(last) else { return nil }
            guard let end = page.last else { break }
            last = end
            let own = page.filter { view.current.owners(of: $0.partition).first == client.own }
            let byteCounts = node.inventory.byteCounts(of: own, at: client.lane.time)
            var absent: [Digest] = []
            for (id, byteCount) in zip(own, byteCounts) where byteCount == nil {
                guard let isAbsent = await isNowhere(id, view) else { return nil }
                if isAbsent { absent.append(id) }
                if found.count + absent.count == Self.missingCountMax { break }
            }
            guard !absent.isEmpty else { continue }
            guard let areInFiles = await groups.areInFiles(absent) else { return nil }
            found.formUnion(zip(absent, areInFiles).filter(\.1).map(\.0))  // (3)
        }
        return await client.view?.current == view.current ? found : nil
    }

    /// Nil if an owner doesn't answer.
    private func isNowhere(_ id: Digest, _ view: PlacementView) async -> Bool? {
        let states = await client.states(of: id)
        guard view.current.owners(of: id.partition).allSatisfy({ states[$0] != nil }) else {
            return nil
        }
        return states.values.allSatisfy { $0.byteCount == nil && $0.deleted == nil }  // (2)
    }
}
