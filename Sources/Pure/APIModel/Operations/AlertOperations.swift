package import World

// Operations on security alerts, and on accounts that may have been taken over.
extension API {
    package struct ListAlerts: APIOperation {
        package typealias Output = ResultPage<Alert>
        package static let definition = OperationDefinition(
            .get, "admin/alerts", "List security alerts, newest first.", access: .administrator)

        package init() {}
    }

    package struct ContainAccount: APIOperation {
        package static let definition = OperationDefinition(
            .post, "admin/users/{user_id}/contain",
            "Disable an account with its links, and revoke its credentials. To undo this, enable "
                + "the account and reset its password.", access: .administrator)

        package var user = ""
        package var since: WallTime?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("user_id", \.user),
            .optional(
                "since", \.since,
                "Links created since then never work again. Defaults to a day ago."),
        ]
    }

    package struct ListSuggestedRewinds: APIOperation {
        package typealias Output = ResultPage<SuggestedRewind>
        package static let definition = OperationDefinition(
            .get, "admin/users/{user_id}/rewinds",
            "List the rewinds that would undo an account's recent changes.", access: .administrator)

        package var user = ""
        package var since: WallTime?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("user_id", \.user),
            .optional("since", \.since, in: .query, "Defaults to a day ago."),
        ]
    }

    package struct Alert: APIObject {
        package var kind = ""
        package var text = ""
        package var time = WallTime.zero
        package var userID: String?
        package var user: String?
        package var since: WallTime?
        package var count: Int?
        package var item: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("kind", \.kind, "Such as `mass_change` or `account_locked`."),
            .required("text", \.text, "The alert as an English sentence."),
            .required("time", \.time),
            .optional("user_id", \.userID),
            .optional("user", \.user, "The name of the account that the alert is about."),
            .optional("since", \.since, "When the activity began."),
            .optional("count", \.count, "The number of items, links, accounts or bytes."),
            .optional("item", \.item, "The id of the folder to rewind. Only its owner is told."),
        ]
    }

    package struct SuggestedRewind: APIObject {
        package var owner = ""
        package var changeCount = 0
        package var time = WallTime.zero
        package var command = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("owner", \.owner, "The name of the drive's user or team."),
            .required("change_count", \.changeCount),
            .required("time", \.time, "The time to rewind to."),
            .required("command", \.command, "The command that the owner has to run."),
        ]
    }
}
