package import Identity
internal import Names
package import Schema

package struct SuggestedTags: Sendable {
    /// The best tag comes first.
    package var tags: [String] = []
    /// Tells the user why no files could be compared.
    package var reason: String?
}

// The vectors of files, and the tags that they suggest.
extension Search {
    private static let suggestedTagCountMax = 5
    /// The number of similar files with tags that vote for them.
    private static let voterCountMax = 10

    /// The vectors of a file's current text, and the stamp of that text.
    package func vectors(of id: ItemID, for caller: Caller) async throws -> VectorsAnswer {
        try await files.query(VectorsQuery(item: id.number), in: id.drive, caller)
    }

    /// Returns the tags that the file lacks, and that the most similar files have. Only files that
    /// the caller can read count.
    package func suggestedTags(for id: ItemID, for caller: Caller) async throws -> SuggestedTags {
        let item = try await files.item(id, for: caller)
        guard let model = files.embedder?.model else {
            return SuggestedTags(
                reason: "Search by meaning is off. An administrator can turn it on.")
        }
        guard item.file != nil, case let stored = try await vectors(of: id, for: caller),
            stored.stamp != nil
        else { return SuggestedTags(reason: "The item has no text to compare.") }
        guard let vectors = stored.vectors, vectors.origin.model == model.id else {
            return SuggestedTags(reason: "The file is still being indexed. Try again later.")
        }
        var search = try await ContentSearch("", nameText: "", SearchFilter(), files, for: caller)
        let firstPassage = Array(vectors.values.prefix(model.dimensionCount))
        let similar = try await search.taggedFiles(like: firstPassage, by: model)
        let own = Set((item.details?.tags ?? []).map(Names.folded))
        var votes: [String: (tag: String, weight: Double)] = [:]
        for voter in similar.filter({ $0.item.id != id }).prefix(Self.voterCountMax) {
            for tag in voter.tags where !own.contains(Names.folded(tag)) {
                votes[Names.folded(tag), default: (tag, 0)].weight += voter.score
            }
        }
        let best = votes.values.sorted { ($1.weight, $0.tag) < ($0.weight, $1.tag) }
        let isLacking = !search.omissions.isDisjoint(with: [.indexUnavailable, .meaningUnavailable])
        return SuggestedTags(
            tags: best.prefix(Self.suggestedTagCountMax).map(\.tag),
            reason: isLacking ? "Some files couldn't be compared. Try again later." : nil)
    }
}
