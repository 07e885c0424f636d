extension RESTService {
    static let commentRoutes: [Route] = []
}
