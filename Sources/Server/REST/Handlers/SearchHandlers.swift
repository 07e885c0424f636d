extension RESTService {
    static let searchRoutes: [Route] = []
}
