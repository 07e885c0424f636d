extension RESTService {
    static let downloadRoutes: [Route] = []
}
