extension RESTService {
    static let sharingRoutes: [Route] = []
}
