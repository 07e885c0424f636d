extension API {
    /// `API.route` lets only administrators reach paths below `admin/`.
    static let administrationRoutes: [Route] = [
        Route(
            "GET", "admin/status",
            "The cluster's health: nodes with disk usage and led groups, replicas, and repair.",
            gives: .json(.fields([.required("healthy", .flag)])), API.showCluster),
        Route(
            "GET", "admin/users", "List all accounts.", query: [Field("q", .text)] + paging,
            gives: page,
            API.listAccounts),
        Route(
            "POST", "admin/users",
            "Create an account. Its first login link is shown only once.",
            takes: .json(
                .fields([
                    .required("name", .text), Field("display_name", .text), Field("email", .text),
                    Field("is_administrator", .flag), Field("quota", .count),
                ])),
            gives: .json(.fields(firstLogin.map { .required($0.name, $0.shape, $0.meaning) })),
            statuses: [201], API.addAccount),
        Route(
            "PATCH", "admin/users/{user_id}", "Disable a user, or set quota or password.",
            takes: .json(
                .fields([
                    Field("status", .oneOf(["active", "disabled"])), Field("email", .text),
                    Field("quota", .optional(.count), "Null for the default."),
                    Field("reset_password", .flag),
                ])), gives: .json(.fields(firstLogin)), API.changeAccount),
        Route("GET", "admin/groups", "List groups.", gives: page, API.listGroups),
        Route(
            "POST", "admin/groups", "Create a group.",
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
            "GET", "admin/domains", "List the email domains allowed for sharing.", gives: page,
            API.listDomains),
        Route(
            "PUT", "admin/domains/{name}", "Allow sharing with all accounts of a domain.",
            API.addDomain),
        Route(
            "DELETE", "admin/domains/{name}", "Remove a domain. Its shares stop working.",
            API.removeDomain),
        Route(
            "GET", "admin/links",
            "List all links, without their secrets. A page may be empty and have a cursor.",
            query: paging, gives: page, API.listLinks),
        Route("DELETE", "admin/links/{share_id}", "Revoke any user's link.", API.removeLink),
    ]

    private static let paging = [
        Field("limit", .integer(1...1_000)),
        Field("cursor", .text, "The cursor from the previous page."),
    ]
    private static let page = Route.Body.json(
        .fields([
            .required("items", .list(.fields([]))), .required("has_more", .flag),
            .required("cursor", .optional(.text)),
        ]))
    private static let firstLogin = [
        Field("login_link", .text, "Opens the page where the user chooses a password."),
        Field("password", .text, "A temporary password, for use without a browser."),
        Field("expires_at", .date, "The expiry of the link and the password."),
    ]
}
