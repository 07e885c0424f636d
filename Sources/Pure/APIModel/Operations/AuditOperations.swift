package import World

// The audit log of the cluster and all drives.
extension API {
    package struct AuditLogEntry: APIObject {
        package var id = ""
        package var time = WallTime.zero
        package var action = ""
        package var user = ""
        package var userName = ""
        package var address: String?
        package var drive: String?
        package var subject: String?
        package var name: String?
        package var details = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("entry_id", \.id), .required("time", \.time),
            .required("action", \.action, "Such as `granted`. Later releases add actions."),
            .required("user_id", \.user, "`0` for a guest, or the cluster itself."),
            .required("user_name", \.userName), .nullable("address", \.address),
            .nullable("drive", \.drive, "The drive's owner. Null for a change of the cluster."),
            .nullable("subject", \.subject, "The ID of the file, account, node or other object."),
            .nullable("name", \.name, "The subject's name at that time."),
            .required("details", \.details),
        ]
    }

    package struct ListAuditLog: PagedOperation, ListOperation {
        package typealias Output = ResultPage<AuditLogEntry>
        package static let definition = OperationDefinition(
            .get, "admin/audit", "List the audit log of the cluster and all drives, newest first.",
            access: .administrator)
        package static let order = ListOrder.newestFirst

        package var user: String?
        package var drive: String?
        package var item: String?
        package var since: WallTime?
        package var until: WallTime?
        package var isClusterOnly = false
        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .optional("user", \.user, in: .query, "The name of the user who has acted."),
                .optional("drive", \.drive, in: .query, "A user's name, or `team:NAME`."),
                .optional("file_id", \.item, in: .query), .optional("since", \.since, in: .query),
                .optional("until", \.until, in: .query),
                .defaulted(
                    "cluster_only", \.isClusterOnly, in: .query,
                    "Leaves out the drives, and so works while a shard is down."),
            ] + Field.embedding(\.paging, Paging.fields)
    }
}
