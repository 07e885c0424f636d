// Operations on the token with which an identity provider uses `/scim/v2`.
extension API {
    package struct CreateSCIMToken: APIOperation {
        package typealias Output = SCIMToken
        package static let definition = OperationDefinition(
            .post, "admin/scim-token",
            "Create the SCIM token, and revoke the previous one. It lasts a year.",
            access: .administrator, status: 201)

        package init() {}
    }

    package struct RevokeSCIMToken: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "admin/scim-token", "Revoke the SCIM token.", access: .administrator)

        package init() {}
    }

    package struct AdoptForSCIM: APIOperation {
        package static let definition = OperationDefinition(
            .post, "admin/scim-adoptions",
            "Let SCIM manage an account or a group that it didn't create.", access: .administrator)

        package var name = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("name", \.name, "A user's name, or `group:NAME`.")
        ]
    }

    package struct SCIMToken: APIObject {
        package var url = ""
        package var token = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("url", \.url), .required("token", \.token, "It is shown only once."),
        ]
    }
}
