internal import Identity
internal import Schema
internal import Synchronization
internal import TextIndex
internal import World

/// One search in the texts of the drives that a caller can reach.
///
/// 1. An index of each drive returns its best hits with their word counts. Scores are computed
///    here, from the sum of all statistics, so that they can be compared.
/// 2. The drive's shard checks each hit. Results, counts and snippets come only from checked hits.
/// 3. If an index can't limit itself to readable files, all its hits are checked before the ranking,
///    and replace its statistics. Otherwise a hidden hit would show by displacing another one. For the
///    same reason, its node checks the hits before it cuts their list.
/// 4. An index that fails or is late is left out, and the results say so.
/// 5. Each index also returns the texts whose vectors are closest to the query's. These hits are
///    checked in the same way, and only then do they get the ranks that are fused with the words'.
struct ContentSearch {
    struct Hit: Sendable {
        /// The item has no path yet.
        let item: Item
        let stamp: UInt64
        let isNameMatch: Bool
        /// Only a search for tags has them.
        let tags: [String]
        var score = 0.0
    }

    private struct DriveAnswer: Sendable {
        let drive: DriveID
        /// The node that has answered, and that is asked for snippets.
        let node: UInt64
        let matches: IndexMatches
    }

    static let hitCountMax = 1_000
    private static let driveCountMax = 100
    private static let hitCountAtOnce = 100
    /// The number of similar texts that are checked, and that are added to the hits.
    private static let similarCandidateCountMax = 200
    private static let similarHitCountMax = 50

    /// The checked hits, best first.
    private(set) var hits: [Hit] = []
    private(set) var pendingCount = 0
    private(set) var omissions: Set<RankedResults.Omission> = []
    private var answers: [DriveAnswer] = []
    private var meaning: IndexMeaning?
    private var wantsTags = false
    private let text: String
    private let folder: ItemID?
    private let owner: AccountID?
    private let filters: SearchQuery
    private let files: Files
    private let caller: Caller

    /// `nameText` is the part of `text` that the search in names looks for.
    init(
        _ text: String, nameText: String, _ filter: SearchFilter, _ files: Files, for caller: Caller
    ) async throws {
        var filters = try Search.question(for: filter)
        filters.text = nameText
        filters.user = try await files.search.account(filter.modifiedBy, caller)?.rawValue
        owner = try await files.search.account(filter.owner, caller)
        (self.text, self.filters, self.files, self.caller) = (text, filters, files, caller)
        folder = filter.folder
    }

    // MARK: Finding

    /// Whether the hits include those by meaning.
    var hasMeaning: Bool { meaning != nil }

    mutating func findHits(usesMeaning: Bool) async throws {
        guard let layout = files.indexLayout.value.withLock({ $0 }) else {
            return omissions = [.indexUnavailable]
        }
        let query = TextQuery(text, language: layout.language)
        if layout.gateways.isEmpty || query.isEmpty { return }
        if let embedder = files.embedder, let model = embedder.model {
            if usesMeaning,
                let vector = await embedder.vector(
                    of: query.wantedText, by: model, for: caller.client)
            {
                meaning = IndexMeaning(vector, by: model)
            } else {
                omissions.insert(.meaningUnavailable)
            }
        }
        try await askIndexes(layout)
        try await rankByWords()
        let similar = try await similarHits().prefix(Self.similarHitCountMax)
        guard !similar.isEmpty else { return }
        let byID = Dictionary((hits + similar).map { ($0.item.id, $0) }) { first, _ in first }
        hits = TextRanking.fused([hits.map(\.item.id), similar.map(\.item.id)]).compactMap {
            fused in
            var hit = byID[fused.id]
            hit?.score = fused.score
            return hit
        }
    }

    /// The files with tags among the most similar ones, best first.
    mutating func taggedFiles(like vector: [UInt8], by model: EmbeddingModel) async throws -> [Hit]
    {
        guard let layout = files.indexLayout.value.withLock({ $0 }) else {
            omissions = [.indexUnavailable]
            return []
        }
        (meaning, wantsTags) = (IndexMeaning(vector, by: model), true)
        try await askIndexes(layout)
        return try await similarHits().filter { !$0.tags.isEmpty }
    }

    private mutating func askIndexes(_ layout: IndexLayout) async throws {
        let questions = try await questions()
        let deadline = files.clock.now() + files.settings.indexAnswerTime
        answers = try await concurrently(questions) { [self] in
            await ask($0.question, of: $0.drive, layout, until: deadline)
        }.compactMap(\.self)
        if answers.count < questions.count { omissions.insert(.indexUnavailable) }
        pendingCount = answers.reduce(0) { $0 + Int(min($1.matches.pendingCount, 1 << 40)) }
        if answers.contains(where: { $0.matches.lacksSimilar == true }) {
            omissions.insert(.meaningUnavailable)
        }
    }

    /// The checked hits by meaning, best first. Each score is a cosine.
    private func similarHits() async throws -> [Hit] {
        guard meaning != nil else { return [] }
        let readable = try await concurrently(answers) { [self] answer in
            var similar = answer.matches.similar
            if !answer.matches.isExact {
                let passed = try await check(
                    similar.map(\.file), in: answer.drive, wantsPaths: false)
                let numbers = Set(passed.map(\.item.id.number))
                similar.removeAll { !numbers.contains($0.file.item) }
            }
            return similar.map { (id: ItemID(drive: answer.drive, number: $0.file.item), text: $0) }
        }
        // The sort is stable, so ties keep the order of the drives and of their indexes.
        let best = readable.joined().sorted { $0.text.similarity > $1.text.similarity }
            .prefix(Self.similarCandidateCountMax)
        let checked = try await check(best.map { ($0.id, $0.text.file.stamp) }, wantsPaths: false)
        return best.compactMap { candidate in
            var hit = checked[candidate.id]
            hit?.score = Double(candidate.text.similarity) / 1e6
            return hit
        }
    }

    private mutating func rankByWords() async throws {
        var matches = try await readableMatches()
        let ranked = TextRanking.rank(matches)
        let best = ranked.prefix(Self.hitCountMax).map { (id: $0.id, stamp: $0.version) }
        let checked = try await check(best, wantsPaths: false)
        for (place, answer) in answers.enumerated() {
            matches[place].matches.hits.removeAll {
                checked[ItemID(drive: answer.drive, number: $0.item)] == nil
            }
        }
        let kept = TextRanking.trimmed(TextRanking.rank(matches))
        hits = kept.compactMap { ranked in
            var hit = checked[ranked.id]
            hit?.score = ranked.score
            return hit
        }
        if isCut(ranked, showsSomeWords: kept.count == checked.count) {
            omissions.insert(.tooManyHits)
        }
    }

    /// The answers, without what they say about files that the caller can't read (invariant 3).
    private func readableMatches() async throws -> [(drive: UInt64, matches: DriveMatches)] {
        try await concurrently(answers) { [self] answer in
            var matches = DriveMatches(answer.matches)
            if !answer.matches.isExact {
                let stamped = answer.matches.hits.map(\.file)
                let passed = try await check(stamped, in: answer.drive, wantsPaths: false)
                let numbers = Set(passed.map(\.item.id.number))
                matches.hits.removeAll { !numbers.contains($0.item) }
                matches.statistics = TextStatistics(of: matches.hits)
            }
            return (drive: answer.drive.rawValue, matches: matches)
        }
    }

    /// Whether a limit has dropped hits that would have been shown. Only exact scopes may tell.
    private func isCut(_ ranked: [RankedHit], showsSomeWords: Bool) -> Bool {
        let exact = answers.filter(\.matches.isExact)
        let drives = Set(exact.map(\.drive.rawValue))
        let shown = ranked.filter {
            drives.contains($0.drive) && ($0.hasAllWords || showsSomeWords)
        }
        return shown.count > Self.hitCountMax
            || exact.contains { answer in
                answer.matches.isCut
                    && shown.count { $0.drive == answer.drive.rawValue }
                        == answer.matches.hits.count
            }
    }

    private mutating func questions() async throws
        -> [(drive: DriveID, question: IndexMatchesQuery)]
    {
        var drives = [folder?.drive ?? caller.drive]
        var shared = SharedDrives()
        if folder == nil, owner != caller.account {
            shared = try await files.sharedDrives(for: caller)
            drives += shared.drives
            if !shared.isComplete { omissions.insert(.tooManyDrives) }
        }
        drives.removeAll { owner != nil && owner != $0.owner }
        if drives.count > Self.driveCountMax { omissions.insert(.tooManyDrives) }
        drives = Array(drives.prefix(Self.driveCountMax))
        let hitCountMax = min(Self.hitCountMax, 10 * Self.hitCountMax / max(1, drives.count))
        return drives.map { drive in
            var items = shared[drive].map(\.item.number)
            if let link = caller.link, link.drive == drive { items.append(link.item) }
            let question = IndexMatchesQuery(
                actor: caller.actor, folder: folder?.number,
                sharedItems: items.map { ItemNumber(item: $0) }, hitCountMax: UInt32(hitCountMax),
                meaning: meaning)
            return (drive, question)
        }
    }

    /// Prefers a complete index to one that is being built.
    private func ask(
        _ question: IndexMatchesQuery, of drive: DriveID, _ layout: IndexLayout,
        until deadline: Instant
    ) async -> DriveAnswer? {
        var best: DriveAnswer?
        for node in layout.nodesToAsk(for: drive) where files.clock.now() < deadline {
            let answer = await ask(.matches(question), of: drive, at: node, until: deadline)
            guard case .matches(let matches) = answer else { continue }
            let found = DriveAnswer(drive: drive, node: node, matches: matches)
            if !matches.isIncomplete { return found }
            if best.map({ $0.matches.textCount < matches.textCount }) ?? true { best = found }
        }
        return best
    }

    private func ask(
        _ question: IndexRequestQuestion, of drive: DriveID, at node: UInt64,
        until deadline: Instant
    ) async -> IndexResponseAnswer? {
        let request = IndexRequest(drive: drive.rawValue, text: text, question: question)
        guard let bytes = try? request.encoded(),
            let response = await files.askIndex(node, bytes, deadline)
        else { return nil }
        return decoded(IndexResponse.self, response)?.answer
    }

    // MARK: Checking

    /// Returns the hits that their shards accept (invariant 2).
    private func check(_ candidates: [(id: ItemID, stamp: UInt64)], wantsPaths: Bool) async throws
        -> [ItemID: Hit]
    {
        let byDrive = Dictionary(grouping: candidates, by: \.id.drive)
        let checked = try await concurrently(answers.map(\.drive)) { [self] drive in
            let stamped = byDrive[drive]?.map { StampedItem(item: $0.id.number, stamp: $0.stamp) }
            return try await check(stamped ?? [], in: drive, wantsPaths: wantsPaths)
        }
        return Dictionary(checked.joined().map { ($0.item.id, $0) }) { first, _ in first }
    }

    private func check(_ stamped: [StampedItem], in drive: DriveID, wantsPaths: Bool) async throws
        -> [Hit]
    {
        let stamps = Dictionary(stamped.map { ($0.item, $0.stamp) }) { first, _ in first }
        var (rest, passed) = (stamped[...], [Hit]())
        while !rest.isEmpty {
            let question = CheckHitsQuery(
                files: Array(rest), filters: filters, wantsPaths: wantsPaths,
                wantsTags: wantsTags ? true : nil)
            let page: CheckHitsAnswer
            do {
                page = try await files.query(question, in: drive, caller)
            } catch let error as DriveError where error.code == .noDrive {
                return []
            }
            passed += page.hits.map { hit in
                Hit(
                    item: Item(found: hit.info, in: drive), stamp: stamps[hit.info.entry.item] ?? 0,
                    isNameMatch: hit.isNameMatch, tags: hit.tags)
            }
            rest = rest.dropFirst(max(1, Int(page.examinedCount)))
        }
        return passed
    }

    // MARK: Presenting

    /// Adds the paths, which checks the hits again. It covers fewer hits if the paths are very long.
    func itemsWithPaths(of shown: ArraySlice<Hit>) async throws -> (items: [Item], count: Int) {
        var (items, count) = ([Item](), 0)
        while count < shown.count, Search.pathByteCount(of: items) < Search.pagePathsByteCountMax {
            let batch = shown.dropFirst(count).prefix(Self.hitCountAtOnce)
            let checked = try await check(batch.map { ($0.item.id, $0.stamp) }, wantsPaths: true)
            items += batch.compactMap { checked[$0.item.id]?.item }
            count += batch.count
        }
        return (items, count)
    }

    /// Adds scores and snippets to one page of results.
    func results(for items: [Item]) async throws -> [RankedResults.Result] {
        let byID = Dictionary(hits.map { ($0.item.id, $0) }) { first, _ in first }
        let passages = try await passages(of: items.compactMap { byID[$0.id] })
        return items.map { item in
            // The file may have been saved between the two searches.
            guard let hit = byID[item.id], hit.item.file?.tag == item.file?.tag else {
                return RankedResults.Result(item: item)
            }
            return RankedResults.Result(item: item, score: hit.score, passage: passages[item.id])
        }
    }

    private func passages(of shown: [Hit]) async throws -> [ItemID: RankedResults.Passage] {
        let deadline = files.clock.now() + files.settings.indexAnswerTime
        let found = try await concurrently(answers) { [self] answer in
            var rest = shown.filter { $0.item.id.drive == answer.drive }
                .map { StampedItem(item: $0.item.id.number, stamp: $0.stamp) }[...]
            var snippets: [IndexSnippet] = []
            while !rest.isEmpty, files.clock.now() < deadline {
                let question = IndexSnippetsQuery(
                    files: Array(rest.prefix(Self.hitCountAtOnce)))
                rest = rest.dropFirst(question.files.count)
                let page = await ask(
                    .snippets(question), of: answer.drive, at: answer.node, until: deadline)
                if case .snippets(let page) = page { snippets += page.snippets }
            }
            return snippets.map {
                (ItemID(drive: answer.drive, number: $0.item), RankedResults.Passage($0))
            }
        }
        return Dictionary(found.joined()) { first, _ in first }
    }
}

extension IndexMeaning {
    fileprivate init(_ vector: [UInt8], by model: EmbeddingModel) {
        self.init(model: model.id, vector: vector, similarityMin: model.similarityMin)
    }
}

extension RankedHit {
    fileprivate var id: ItemID { ItemID(drive: DriveID(rawValue: drive), number: item) }
}

extension RankedResults.Passage {
    fileprivate init(_ snippet: IndexSnippet) {
        self.init(
            text: snippet.text,
            highlights: snippet.highlights.map { Int($0.start)..<Int(max($0.start, $0.end)) },
            page: snippet.page.map { Int($0) })
    }
}
