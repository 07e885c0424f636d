internal import Cluster
internal import Identity
package import Schema
internal import TextIndex
internal import World

// The requests of gateways and administrators to this node's indexes.
extension SearchIndexer {
    private static let requestCountMax = 256

    /// Answers an encoded `IndexRequest`. Returns nil if the gateway should ask another node.
    package nonisolated func answer(_ request: [UInt8]) async -> [UInt8]? {
        guard let request = decoded(IndexRequest.self, request) else { return nil }
        // Time spent behind other requests counts, so that a backlog is shed.
        let deadline = files.clock.now() + files.settings.indexAnswerTime
        guard let answer = try? await answer(request, until: deadline) else { return nil }
        return try? IndexResponse(answer: answer).encoded()
    }

    private func answer(_ request: IndexRequest, until deadline: Instant) async throws
        -> IndexResponseAnswer?
    {
        let drive = DriveID(rawValue: request.drive)
        guard let layout, layout.keeps(drive), requestCount < Self.requestCountMax, now < deadline
        else { return nil }
        requestCount += 1
        defer { requestCount -= 1 }
        let own = try cursor(of: drive) == nil ? nil : store?.ownLanguage(of: drive.rawValue)
        let query = TextQuery(request.text, language: own ?? layout.language)
        switch request.question {
        case .matches(let asked):
            guard timeShares.admits(asked.actor.user, at: now) else { return nil }
            timeShares.noteSearch(for: request.text, in: request.drive, by: asked.actor.user)
            return try await .matches(matches(of: query, asked, in: drive, until: deadline))
        case .snippets(let asked):
            // The gateway prefers some snippets in time to all of them too late.
            let end = now + (deadline - now) / 2
            let account = timeShares.account(thatSearched: request.text, in: request.drive)
            return try charging(account) {
                try .snippets(snippets(of: query, asked.files, in: drive, until: end))
            }
        }
    }

    /// Runs work that blocks the lane, unless the account has used up its share of the time.
    private func charging<Result>(_ account: UInt64, _ work: () throws -> Result) throws -> Result {
        let start = now
        guard timeShares.admits(account, at: start) else {
            throw ServiceError(.unavailable, "overloaded", "this server is busy; try again soon")
        }
        defer { timeShares.charge(account, from: start, to: now) }
        return try work()
    }

    private func cursor(of drive: DriveID) throws -> IndexCursor? {
        try store?.cursor(of: drive.rawValue).flatMap { decoded(IndexCursor.self, $0) }
    }

    private func matches(
        of query: TextQuery, _ asked: IndexMatchesQuery, in drive: DriveID, until deadline: Instant
    ) async throws -> IndexMatches {
        let question = SearchScopeQuery(
            position: try cursor(of: drive)?.position, folder: asked.folder,
            sharedItems: asked.sharedItems)
        let answer = try await files.groups.query(
            drive: drive.rawValue, by: asked.actor, .searchScope(question), until: deadline)
        if case .refused(let error) = answer, error.code == .noDrive { return .empty }
        guard case .searchScope(let scope) = answer else { throw ServiceError.unexpectedAnswer }
        guard let store, let cursor = try cursor(of: drive) else {
            schedule(drive)
            var matches = IndexMatches.empty
            (matches.pendingCount, matches.isIncomplete) = (max(1, scope.pendingCount), true)
            return matches
        }
        if scope.pendingCount > 0 || scope.sequenceLast != cursor.position.feed.sequence {
            schedule(drive)
        }
        let texts = IndexScope(roots: scope.roots.map(\.item), excluded: scope.excluded.map(\.item))
        let isOwner = asked.actor.user == drive.owner.rawValue
        // The scope says nothing about rows that are older than the feed, or newer than the scope.
        let isCovered = !cursor.isStale && cursor.position.head.sequence <= scope.sequenceLast
        let isExact = isOwner || scope.isExact && isCovered
        // Hidden files must not displace others, so an inexact scope is cut only after a check.
        let countMax = isExact ? Int(asked.hitCountMax) : .max
        var (found, similar) = try charging(asked.actor.user) {
            () -> (DriveMatches, [SimilarText]?) in
            let found = try store.search(
                query, in: drive.rawValue, scope: texts, hitCountMax: countMax,
                timeLimit: deadline - now)
            guard let meaning = asked.meaning else { return (found, []) }
            // The hits by words must arrive in time, even if the vectors take too long.
            let similar = try? store.texts(
                like: Meaning(meaning), query, in: drive.rawValue, scope: texts, countMax: countMax,
                timeLimit: (deadline - now) / 2)
            return (found, similar)
        }
        if !isExact {
            found.hits = try await readable(
                found.hitsByOwnCounts, for: asked, in: drive, until: deadline
            ) {
                StampedItem(item: $0.item, stamp: $0.version)
            }
            if let all = similar {
                similar = try await readable(all, for: asked, in: drive, until: deadline) {
                    StampedItem(item: $0.item, stamp: $0.version)
                }
            }
        }
        var matches = IndexMatches(found)
        matches.similar = (similar ?? []).map { IndexSimilarText($0) }
        if similar == nil { matches.lacksSimilar = true }
        matches.isExact = isExact
        matches.isIncomplete = cursor.isIncomplete
        let isLacking = cursor.isIncomplete || isOwner && cursor.lacksText
        matches.pendingCount = max(scope.pendingCount, isLacking ? 1 : 0)
        return matches
    }

    /// The first hits that the actor can read, up to the number that was asked for.
    private func readable<Hit>(
        _ hits: [Hit], for asked: IndexMatchesQuery, in drive: DriveID, until deadline: Instant,
        file: (Hit) -> StampedItem
    ) async throws -> [Hit] {
        let countMax = Int(asked.hitCountMax)
        // The gateway checks them anyway.
        guard hits.count > countMax else { return hits }
        var (rest, passed) = (hits[...], [Hit]())
        while !rest.isEmpty, passed.count < countMax {
            let batch = rest.prefix(ContentSearch.hitCountMax)
            let question = CheckHitsQuery(
                files: batch.map(file), filters: SearchQuery(countMax: 1), wantsPaths: false)
            let answer = try await files.groups.query(
                drive: drive.rawValue, by: asked.actor, .checkHits(question), until: deadline)
            guard case .checkHits(let page) = answer else { throw ServiceError.unexpectedAnswer }
            let numbers = Set(page.hits.map(\.info.entry.item))
            passed += batch.filter { numbers.contains(file($0).item) }
            rest = rest.dropFirst(max(1, Int(page.examinedCount)))
        }
        return Array(passed.prefix(countMax))
    }

    private func snippets(
        of query: TextQuery, _ files: [StampedItem], in drive: DriveID, until end: Instant
    ) throws -> IndexSnippets {
        var answer = IndexSnippets()
        for file in files where answer.snippets.isEmpty || now < end {
            let found = try store?.snippet(
                for: query, item: file.item, version: file.stamp, in: drive.rawValue)
            guard let found else { continue }
            let highlights = found.highlights.map {
                IndexHighlight(start: UInt32($0.lowerBound), end: UInt32($0.upperBound))
            }
            answer.snippets.append(
                IndexSnippet(
                    item: file.item, text: found.text, highlights: highlights,
                    page: found.page.map { UInt32(clamping: $0) }))
        }
        return answer
    }

    package func report() async -> SearchIndexReport {
        let lag = lag
        var report = SearchIndexReport(
            driveCount: 0, textCount: 0, byteCount: 0, buildingCount: 0,
            behindCount: lag.driveCount, lagMilliseconds: lag.milliseconds,
            problem: problem.map { String(decoding: $0.utf8.prefix(1_000), as: UTF8.self) })
        for drive in (try? store?.drives()) ?? [] {
            guard let size = try? store?.size(of: drive),
                let cursor = try? cursor(of: DriveID(rawValue: drive))
            else { continue }
            report.driveCount += 1
            report.textCount += UInt64(size.textCount)
            report.byteCount += UInt64(size.byteCount)
            if cursor.isIncomplete { report.buildingCount += 1 }
            await Task.yield()
        }
        return report
    }
}
