extension RESTService {
    static let transferRoutes: [Route] = []
}
