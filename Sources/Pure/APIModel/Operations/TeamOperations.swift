package import World

// Team drives. Their members are the shares of the root folder, and managers have `owner`.
extension API {
    package struct Team: APIObject {
        package var name = ""
        package var displayName = ""
        package var root = ""
        package var role: SharePermission?
        package var managers: [String] = []
        package var quota = 0
        package var used = 0
        package var deleted: WallTime?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("name", \.name, "The name in paths and commands."),
            .required("display_name", \.displayName), .required("root_folder_id", \.root),
            .nullable("permission", \.role, "`owner` for a manager; null if you aren't a member."),
            .required("managers", \.managers, "Their user names."),
            .required("quota", \.quota), .required("used", \.used),
            .nullable("deleted_at", \.deleted),
        ]
    }

    package struct ListTeams: APIOperation {
        package typealias Output = ResultPage<Team>
        package static let definition = OperationDefinition(
            .get, "teams", "List your team drives.", access: .read)

        package init() {}
    }

    package struct ListAllTeams: APIOperation {
        package typealias Output = ResultPage<Team>
        package static let definition = OperationDefinition(
            .get, "admin/teams", "List all team drives, including those that can be restored.",
            access: .administrator)

        package init() {}
    }

    package struct GetTeam: APIOperation {
        package typealias Output = Team
        package static let definition = OperationDefinition(
            .get, "teams/{name}", "Get a team drive.", access: .read)

        package var name = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("name", \.name)]
    }

    package struct CreateTeam: APIOperation {
        package typealias Output = Team
        package static let definition = OperationDefinition(
            .post, "teams", "Create a team drive.", access: .administrator, status: 201)

        package var name = ""
        package var displayName: String?
        package var manager: String?
        package var quota: Int?
        package var region: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("name", \.name),
            .optional("display_name", \.displayName, "Defaults to the name."),
            .optional("manager", \.manager, "A user's name. Defaults to you."),
            .optional("quota", \.quota),
            .optional("region", \.region, "The region that stores the drive. It can't be changed."),
        ]
    }

    package struct UpdateTeam: APIOperation {
        package static let definition = OperationDefinition(
            .patch, "teams/{name}", "Set a team drive's quota or display name.",
            access: .administrator)

        package var name = ""
        package var displayName: String?
        package var quota: Int?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("name", \.name), .optional("display_name", \.displayName),
            .optional("quota", \.quota),
        ]
    }

    package struct DeleteTeam: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "teams/{name}",
            "Delete a team drive. It can be restored for `teams.restore-time`.",
            access: .administrator)

        package var name = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("name", \.name)]
    }

    package struct RestoreTeam: APIOperation {
        package static let definition = OperationDefinition(
            .post, "teams/{name}/restore", "Restore a deleted team drive.", access: .administrator)

        package var name = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("name", \.name)]
    }

    package struct AppointManager: APIOperation {
        package static let definition = OperationDefinition(
            .post, "teams/{name}/managers",
            "Appoint a manager, and notify all managers.", access: .administrator)

        package var name = ""
        package var user = ""

        package init() {}
        package static let fields: [Field<Self>] =
            [.path("name", \.name), .required("user", \.user)]
    }

    package struct ListTeamTrash: PagedOperation {
        package typealias Output = ResultPage<Item>
        package static let definition = OperationDefinition(
            .get, "teams/{name}/trash", "List the items in a team's trash that you can restore.",
            access: .read)

        package var name = ""
        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] =
            [.path("name", \.name)] + Field.embedding(\.paging, Paging.fields)
    }

    package struct EmptyTeamTrash: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "teams/{name}/trash", "Empty the trash of a team that you manage.",
            access: .write)

        package var name = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("name", \.name)]
    }

    package struct ListTeamAuditTrail: PagedOperation {
        package typealias Output = ResultPage<AuditEvent>
        package static let definition = OperationDefinition(
            .get, "teams/{name}/audit",
            "List the audit trail of a team that you manage, newest first.", access: .read)

        package var name = ""
        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] =
            [.path("name", \.name)] + Field.embedding(\.paging, Paging.fields)
    }
}
