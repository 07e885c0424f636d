// Policies for links, shares and retention.
extension API {
    /// Policy settings. Times are in seconds, and null means that a setting restricts nothing.
    package struct Policy: APIObject {
        package var allowsLinks: Bool??
        package var linkAgeMax: Int??
        package var linksNeedPassword: Bool??
        package var isMembersOnly: Bool??
        package var trashTime: Int??
        package var versionTime: Int??

        package init() {}
        package static let fields: [Field<Self>] = [
            .clearable("links.allowed", \.allowsLinks),
            .clearable("links.max-age", \.linkAgeMax, "In seconds since a link's creation."),
            .clearable("links.need-password", \.linksNeedPassword),
            .clearable("sharing.members-only", \.isMembersOnly),
            .clearable("trash.time", \.trashTime, "In seconds."),
            .clearable("versions.time", \.versionTime, "In seconds."),
        ]
    }

    package struct DrivePolicies: APIObject {
        package var cluster = Policy()
        package var team: Policy?
        package var effective = Policy()

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("cluster", \.cluster), .optional("team", \.team, "Only in a team drive."),
            .required("effective", \.effective, "The stricter value of each setting."),
        ]
    }

    package struct GetPolicies: APIOperation {
        package typealias Output = DrivePolicies
        package static let definition = OperationDefinition(
            .get, "policies",
            "Get the policies of an item's drive. A setting that is null restricts nothing.",
            access: .read)

        package var item = ""

        package init() {}
        package static let fields: [Field<Self>] = [.required("resource_id", \.item, in: .query)]
    }

    package struct UpdateTeamPolicy: APIOperation {
        package static let definition = OperationDefinition(
            .patch, "teams/{name}/policies",
            "Tighten the policies of a team that you manage. With null, it follows the cluster.",
            access: .recentLogin)

        package var team = ""
        package var policy = Policy()

        package init() {}
        package static let fields: [Field<Self>] =
            [.path("name", \.team)] + Field.embedding(\.policy, Policy.fields)
    }

    package struct UpdateClusterPolicy: APIOperation {
        package static let definition = OperationDefinition(
            .patch, "admin/policies",
            "Change exactly one of the cluster's policies. With null, it returns to its default.",
            access: .administrator)

        package var policy = Policy()

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.policy, Policy.fields)
    }
}
