extension RESTService {
    static let administrationRoutes: [Route] = []
}
