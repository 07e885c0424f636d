internal import APIModel
internal import Files
internal import Identity

// Handlers for search, suggested tags, photos, starred items and recent files.
extension RESTService {
    static let searchRoutes = [
        Route(search), Route(suggestTags), Route(listStarred), Route(listRecent),
        Route(listPhotos), Route(getSearchLanguage), Route(setSearchLanguage),
    ]

    private func search(_ input: API.Search, _ call: APICall) async throws -> API.SearchResults {
        var filter = SearchFilter()
        filter.text = input.text?.nonEmpty
        filter.tag = input.tag?.nonEmpty
        filter.type = input.type?.nonEmpty
        filter.mediaType = input.mediaType?.nonEmpty
        filter.owner = input.owner?.nonEmpty
        filter.modifiedBy = input.modifiedBy?.nonEmpty
        filter.modifiedAfter = input.modifiedAfter
        filter.modifiedBefore = input.modifiedBefore
        filter.byteCountMin = input.sizeMin.map { UInt64($0) }
        filter.byteCountMax = input.sizeMax.map { UInt64($0) }
        filter.folder = try input.folder.map(call.item)
        let page = PageRequest(limit: input.limit, cursor: input.cursor?.nonEmpty)
        if input.target == .names {
            let found = try await files.search.find(filter, page, for: call.caller)
            return await describe(RankedResults(found), call)
        }
        let found = try await files.search.searchNamesAndContent(filter, page, for: call.caller)
        return await describe(found, call)
    }

    private func describe(_ found: RankedResults, _ call: APICall) async -> API.SearchResults {
        var output = API.SearchResults()
        for result in found.results {
            var described = API.SearchResult()
            described.item = await describe(result.item, call)
            described.score = result.score.map { API.Score($0) }
            described.snippet = result.passage?.text
            described.highlights = result.passage?.highlights.map { range in
                API.Highlight { ($0.start, $0.end) = (range.lowerBound, range.upperBound) }
            }
            described.page = result.passage?.page
            output.results.append(described)
        }
        output.total = found.countSoFar
        output.isTotalExact = found.cursor == nil
        output.hasMore = found.cursor != nil
        output.cursor = found.cursor
        if let facets = found.facets { output.facets = await describe(facets, call) }
        output.pendingCount = found.pendingCount
        output.omissions = found.omissions.map(\.code).sorted()
        return output
    }

    private func describe(_ facets: SearchFacets, _ call: APICall) async -> API.SearchFacets {
        func facet(_ value: String, _ count: Int, label: String? = nil) -> API.Facet {
            API.Facet { ($0.value, $0.label, $0.count) = (value, label, count) }
        }
        var described = API.SearchFacets()
        described.types = facets.types.map { facet($0.value, $0.count) }
        described.years = facets.years.map { facet($0.value, $0.count) }
        for (owner, count) in facets.owners {
            let name = await directory.name(of: owner, shownTo: call.caller)
            described.owners.append(facet(owner.description, count, label: name))
        }
        return described
    }

    private func suggestTags(_ input: API.SuggestTags, _ call: APICall) async throws
        -> API.SuggestedTags
    {
        let found = try await files.search.suggestedTags(for: call.item(input.id), for: call.caller)
        return API.SuggestedTags { ($0.tags, $0.reason) = (found.tags, found.reason) }
    }

    private func getSearchLanguage(_ input: API.GetSearchLanguage, _ call: APICall) async throws
        -> API.SearchLanguage
    {
        let found = try await files.search.language(ofTeam: input.team, for: call.caller)
        return API.SearchLanguage {
            ($0.language, $0.standard, $0.choices) = (found.own, found.standard, Search.languages)
        }
    }

    private func setSearchLanguage(_ input: API.SetSearchLanguage, _ call: APICall) async throws {
        try await files.search.setLanguage(input.language, ofTeam: input.team, for: call.caller)
    }

    private func listPhotos(_ input: API.ListPhotos, _ call: APICall) async throws
        -> API.ResultPage<API.Item>
    {
        var selection = PhotoSelection()
        (selection.start, selection.folder) = (input.start, try input.folder.map(call.item))
        selection.order =
            switch input.order {
            case .desc: .newestFirst
            case .asc: .oldestFirst
            case .monthly: .monthly
            }
        return await describe(
            try await files.search.photos(selection, PageRequest(input.paging), for: call.caller),
            call)
    }

    private func listStarred(_ input: API.ListStarred, _ call: APICall) async throws
        -> API.ResultPage<API.Item>
    {
        await describe(
            try await files.search.starred(PageRequest(input.paging), for: call.caller), call)
    }

    private func listRecent(_ input: API.ListRecent, _ call: APICall) async throws
        -> API.ResultPage<API.RecentFile>
    {
        var recent: [API.RecentFile] = []
        for (file, saved) in try await files.search.recentFiles(
            limit: input.limit, for: call.caller)
        {
            let described = await describe(file, call)
            recent.append(API.RecentFile { ($0.file, $0.saved) = (described, saved) })
        }
        return API.ResultPage(recent, total: recent.count)
    }
}

extension RankedResults.Omission {
    fileprivate var code: String {
        switch self {
        case .indexUnavailable: "index_unavailable"
        case .meaningUnavailable: "meaning_unavailable"
        case .tooManyDrives: "too_many_drives"
        case .tooManyHits: "too_many_hits"
        }
    }
}

extension String {
    /// An empty query parameter, as forms send it, counts as absent.
    var nonEmpty: String? { isEmpty ? nil : self }
}
