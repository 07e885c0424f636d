internal import APIModel
internal import Files

// Handlers for search, starred items and recent files.
extension RESTService {
    static let searchRoutes = [Route(search), Route(listStarred), Route(listRecent)]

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
        let found = try await files.search(filter, page, for: call.caller)
        var output = API.SearchResults()
        for item in found.items { output.results.append(await describe(item, call)) }
        output.total = found.countSoFar
        output.isTotalExact = found.cursor == nil
        output.hasMore = found.cursor != nil
        output.cursor = found.cursor
        return output
    }

    private func listStarred(_ input: API.ListStarred, _ call: APICall) async throws
        -> API.ResultPage<API.Item>
    {
        await describe(try await files.starred(PageRequest(input.paging), for: call.caller), call)
    }

    private func listRecent(_ input: API.ListRecent, _ call: APICall) async throws
        -> API.ResultPage<API.RecentFile>
    {
        var recent: [API.RecentFile] = []
        for (file, saved) in try await files.recentFiles(limit: input.limit, for: call.caller) {
            let described = await describe(file, call)
            recent.append(API.RecentFile { ($0.file, $0.saved) = (described, saved) })
        }
        return API.ResultPage(recent, total: recent.count)
    }
}

extension String {
    /// An empty query parameter, as forms send it, counts as absent.
    var nonEmpty: String? { isEmpty ? nil : self }
}
