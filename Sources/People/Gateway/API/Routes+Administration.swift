extension API {
    /// `API.route` lets only administrators reach paths below `admin/`.
    static let administrationRoutes: [Route] = [
        Route(
            "GET", "admin/status",
            "The cluster's health: nodes with disk usage and led groups, replicas, and repair.",
            gives: .json(.fields([.required("is_well", .flag)])), API.showCluster),
        Route(
            "GET", "admin/users", "All accounts.", query: [Field("q", .text)] + paging, gives: page,
            API.listAccounts),
        Route(
            "POST", "admin/users",
            "Make an account. The link for its first log-in is shown once.",
            takes: .json(
                .fields([
                    .required("name", .text), Field("display_name", .text), Field("email", .text),
                    Field("is_administrator", .flag), Field("quota", .count),
                ])),
            gives: .json(.fields(firstLogin.map { .required($0.name, $0.shape, $0.meaning) })),
            statuses: [201], API.addAccount),
        Route(
            "PATCH", "admin/users/{user_id}", "Disable it, change its quota or reset its password.",
            takes: .json(
                .fields([
                    Field("status", .oneOf(["active", "disabled"])), Field("email", .text),
                    Field("quota", .optional(.count), "Null for the default."),
                    Field("reset_password", .flag),
                ])), gives: .json(.fields(firstLogin)), API.changeAccount),
        Route("GET", "admin/groups", "Groups of people.", gives: page, API.listGroups),
        Route(
            "POST", "admin/groups", "Make a group.",
            takes: .json(.fields([.required("name", .text)])),
            gives: .json(.fields([.required("group_id", .text)])), statuses: [201], API.addGroup),
        Route(
            "DELETE", "admin/groups/{group_id}",
            "Delete a group. Its members lose what was shared with it.", API.removeGroup),
        Route("PUT", "admin/groups/{group_id}/members/{user_id}", "Add a member.", API.addMember),
        Route(
            "DELETE", "admin/groups/{group_id}/members/{user_id}", "Remove a member.",
            API.removeMember),
        Route(
            "GET", "admin/domains", "Mail domains that people may share with.", gives: page,
            API.listDomains),
        Route(
            "PUT", "admin/domains/{name}", "Allow sharing with all accounts of a domain.",
            API.addDomain),
        Route(
            "DELETE", "admin/domains/{name}", "End that, also for existing shares.",
            API.removeDomain),
        Route(
            "GET", "admin/links",
            "Links of all accounts, without their secrets. A page may be empty and have a cursor.",
            query: paging, gives: page, API.listLinks),
        Route("DELETE", "admin/links/{share_id}", "Revoke anybody's link.", API.removeLink),
    ]

    private static let paging = [
        Field("limit", .integer(1...1_000)), Field("cursor", .text, "Of the last page."),
    ]
    private static let page = Route.Body.json(
        .fields([
            .required("items", .list(.fields([]))), .required("has_more", .flag),
            .required("cursor", .optional(.text)),
        ]))
    private static let firstLogin = [
        Field("login_link", .text, "Opens the page where its owner chooses a password."),
        Field("password", .text, "The same without a browser; has to be replaced."),
        Field("expires_at", .date, "Of both."),
    ]
}
