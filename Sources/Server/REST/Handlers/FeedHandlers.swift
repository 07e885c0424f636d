extension RESTService {
    static let feedRoutes: [Route] = []
}
