internal import KeyValue
internal import Schema

// Abandoned bytes: chunks that cost no quota any more, and stay on disk until garbage collection.
//
// 1. They come from uploads that end without a file, and from versions that are removed.
// 2. Too many of them within a period stop uploads until it ends. They never stop a deletion.
// 3. They count for whoever made the upload or version, not for whoever deletes it. The owner and all
//    other users are counted apart, so nobody can stop the owner's uploads.
// 4. A version's chunk counts once, when the last version of the drive that has it is removed. A
//    manifest's chunks count as its pages are swept, so its row in the table `doomed` names the maker.
// 5. Versions that are thinned out count for their user alone, so a busy file stops nobody else.
extension Transaction {
    /// The kind of user who created a version that has been removed.
    enum VersionCreator: UInt8 {
        case owner = 1
        case other = 2
    }

    func maker(of version: VersionRow) -> VersionCreator {
        version.user == drive.owner ? .owner : .other
    }

    /// Who created the version that used this manifest. Nil unless the manifest awaits deletion and
    /// belonged to a version.
    func maker(ofDoomed manifest: UInt64) throws(Failure) -> VersionCreator? {
        try bytes(at: keys.doomed(manifest))?.first.flatMap { VersionCreator(rawValue: $0) }
    }

    func abandon(_ byteCount: UInt64, byOwner: Bool) {
        guard byteCount > 0 else { return }
        let count = adding(byteCount, to: abandoned(byOwner: byOwner))
        if byOwner { drive.abandonedByOwner = count } else { drive.abandonedByOthers = count }
    }

    /// Counts the bytes of the actor's versions that were thinned out (invariant 5).
    func abandonThinned(_ byteCount: UInt64) throws(Failure) {
        let key = keys.recentChanges(of: actor.user)
        var recent = try row(RecentChangesRow.self, at: key) ?? RecentChangesRow(periods: [])
        recent.thinned = adding(byteCount, to: running(recent.thinned))
        try put(recent, at: key)
    }

    private func adding(_ byteCount: UInt64, to count: AbandonedBytes?) -> AbandonedBytes {
        AbandonedBytes(
            byteCount: min((count?.byteCount ?? 0) + byteCount, Limits.driveByteCountMax),
            expires: count?.expires ?? time + limits.abandonedTime)
    }

    /// Counts a removed version's chunks as abandoned bytes, which await garbage collection. Call
    /// it after dropping their references (invariant 4).
    func abandon(_ chunks: ChunkList, of maker: VersionCreator) throws(Failure) {
        guard drive.deleted == nil else { return }
        var seen: Set<ArraySlice<UInt8>> = []
        var byteCount: UInt64 = 0
        for place in 0..<chunks.count {
            let chunk = chunks[place]
            guard seen.insert(chunk.id).inserted, try !isHeld(chunk.id) else { continue }
            byteCount += UInt64(chunk.byteCount)
        }
        abandon(byteCount, byOwner: maker == .owner)
    }

    /// Refuses an upload if too many bytes were recently left for garbage collection (invariant 2).
    func requireFewAbandoned() throws(Failure) {
        try requireFew(abandoned(byOwner: isOwningAccount))
        let recent = try row(RecentChangesRow.self, at: keys.recentChanges(of: actor.user))
        try requireFew(running(recent?.thinned))
    }

    private func requireFew(_ count: AbandonedBytes?) throws(Failure) {
        guard let count,
            count.byteCount / Limits.abandonedQuotaCount >= drive.byteCountMax,
            count.byteCount >= limits.abandonedByteCountMin
        else { return }
        let minutes = (count.expires - time) / 60_000_000_000 + 1
        throw refusal(.tooManyAbandoned, value: count.byteCount, limit: minutes)
    }

    private func abandoned(byOwner: Bool) -> AbandonedBytes? {
        running(byOwner ? drive.abandonedByOwner : drive.abandonedByOthers)
    }

    private func running(_ count: AbandonedBytes?) -> AbandonedBytes? {
        isOver(count?.expires) ? nil : count
    }

    /// Whether a version still has the chunk, or a manifest page whose deletion will count it as
    /// abandoned. Uploads are ignored, because cancelling them wouldn't count the chunk. The search
    /// gives up rather than make a deletion exceed its read budget.
    private func isHeld(_ chunk: ArraySlice<UInt8>) throws(Failure) -> Bool {
        guard hasPageBudget else { return false }
        var prefix = DriveKeys.references(to: chunk)
        prefix.append(fixed: keys.id)
        var isHeld = false
        var countLeft = Limits.examinedReferenceCountMax
        try scan(prefix) { (rest, _) throws(Failure) in
            var reader = KeyReader(rest)
            switch reader.byte().flatMap({ DriveKeys.Table(rawValue: $0) }) {
            case .version, .retained: isHeld = true
            case .page:
                guard let number = reader.ordered() else { throw damaged("a reference", prefix) }
                isHeld = try manifest(number).versionCount > 0
                if !isHeld { isHeld = try maker(ofDoomed: number) != nil }
            default: break
            }
            countLeft -= 1
            return !isHeld && countLeft > 0
        }
        return isHeld
    }
}
