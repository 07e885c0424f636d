extension RESTService {
    static let versionRoutes: [Route] = []
}
