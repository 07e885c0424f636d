extension RESTService {
    static let router = Router(
        [
            sessionRoutes, singleSignOnRoutes, passkeyRoutes,
            serviceRoutes, accountRoutes, administrationRoutes, itemRoutes, versionRoutes,
            rewindRoutes,
            adviceRoutes, usageRoutes, commentRoutes, transferRoutes, uploadRoutes, downloadRoutes,
            sharingRoutes, policyRoutes, takeoutRoutes, teamRoutes, feedRoutes,
            editingRoutes, officeRoutes,
            holdRoutes,
            searchRoutes, subtreeRoutes, commitRoutes, loginFlowRoutes, pageRoutes,
        ].flatMap(\.self))
}
