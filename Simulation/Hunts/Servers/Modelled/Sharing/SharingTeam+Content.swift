internal import Drive
internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import TextIndex
internal import World

// Search by content, with an indexer on each gateway.
//
// 1. However far an index is behind, each hit is visible, in the tree, and has the word now.
// 2. A search that is repeated eventually finds all such files.
// 3. An answer with nothing pending or left out is complete. Its scores are those of an index that
//    has only the files that the caller can read.
extension SharingTeam {
    /// The contents of files. Their lengths tell them apart.
    static let texts = ["oak", "oak elm", "elm fir yew", "fir oak oak fir"]

    private struct Text {
        let view: DriveView
        let number: UInt64
        let words: [Substring]
        let content: String
    }

    func searchContent() async throws {
        if chance(0.1) {
            _ = try? await cluster.ask(.searchIndexes(ClientSearchIndexes(rebuilds: true)))
        }
        await settle()
        cluster.count("search in content")
        let (visitor, word) = (anyUser(), pick(["oak", "elm", "fir"]))
        var filter = SearchFilter()
        filter.text = word
        filter.folder = maybe(0.2, [anyFolder(in: pick(drives))])
        // Most searches don't wait, so that the indexes fall behind.
        let waits = chance(0.25)
        while try await !isComplete(filter, as: visitor), waits {
            await lane.sleep(.milliseconds(100))
        }
    }

    private func isComplete(_ filter: SearchFilter, as visitor: Visitor) async throws -> Bool {
        let before = fingerprint
        let result = try await send(as: visitor) {
            try await $0.search.searchNamesAndContent(filter, PageRequest(), for: $1)
        }
        guard fingerprint == before, case .success(let found) = result else { return true }
        let (word, title) = (filter.text ?? "", "the search for \(filter) for \(visitor)")
        let texts = try readableTexts(of: visitor, below: filter.folder)
        let hits = texts.filter { $0.words.contains(word[...]) }
        let expected = try hits.map { try $0.view.lineWithPath(of: $0.number) }
        for result in found.results {
            guard let place = expected.firstIndex(of: result.item.lineWithPath),
                result.passage.map({ $0.text == hits[place].content }) ?? true
            else { throw Flaw(text: "\(title) has the forbidden or outdated hit \(result)") }
            cluster.count("hit in content checked")
        }
        guard found.pendingCount == 0, found.omissions.isEmpty else { return false }
        // With short pages, a shard doesn't examine all changes that an index lacks.
        guard found.cursor == nil, shards.limits.pageCountMax > 100 else {
            return found.cursor != nil || found.results.count == hits.count
        }
        try compare(
            title, found.results.map { "\($0.item.id) \($0.score ?? 0)" },
            ranking(of: word, in: texts).map { "\(ItemID($0.drive, $0.item)) \($0.score)" })
        cluster.count("complete search in content checked")
        return true
    }

    private func readableTexts(of visitor: Visitor, below folder: ItemID?) throws -> [Text] {
        let views =
            try folder.map { [try view(of: $0.drive.rawValue, for: visitor)] }
            ?? reachableViews(of: visitor)
        return views.flatMap { view in
            view.numbers.compactMap { number -> Text? in
                guard let item = try? view.item(number), item.kind == .file, view.isInTree(number),
                    view.model.way(up: number).contains(folder?.number ?? 1),
                    TextSource(name: item.name, mediaType: item.type)?.isDecodedDirectly == true,
                    let content = Self.texts.first(where: { $0.utf8.count == item.byteCount })
                else { return nil }
                return Text(
                    view: view, number: number, words: content.split(separator: " "),
                    content: content)
            }
        }
    }

    private func ranking(of word: String, in texts: [Text]) -> [RankedHit] {
        TextRanking.rank(
            texts.map { text in
                let count = text.words.count { $0 == word }
                let hit = TextHit(
                    item: text.number, version: 0, wordCount: UInt32(text.words.count),
                    termCounts: [UInt32(count)])
                let statistics = TextStatistics(
                    textCount: 1, wordCount: UInt64(text.words.count),
                    textCountsByTerm: [count > 0 ? 1 : 0])
                return (
                    text.view.drive,
                    DriveMatches(statistics: statistics, hits: count > 0 ? [hit] : [])
                )
            })
    }
}
