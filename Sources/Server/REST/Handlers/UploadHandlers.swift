extension RESTService {
    static let uploadRoutes: [Route] = []
}
