extension RESTService {
    static let accountRoutes: [Route] = []
}
