package import APIModel

extension APIClient {
    /// Lists the newest version first.
    package func versions(ofFile id: String) throws -> [API.Version] {
        var request = API.ListVersions {
            $0.file = id
            $0.paging.limit = 1_000
        }
        var versions: [API.Version] = []
        repeat {
            let page = try call(request).page
            versions += page.items
            request.paging.cursor = page.cursor
        } while request.paging.cursor != nil
        return versions
    }
}
