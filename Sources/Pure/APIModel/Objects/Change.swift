package import World

extension API {
    package enum ChangeType: String, APIEnumeration {
        case create, update, move, delete, restore, metadata, share, comment, rescan
    }

    /// One entry of the change feed or of an activity log.
    package struct Change: APIObject {
        package var type = ChangeType.create
        package var item = ""
        package var parent: String?
        package var name = ""
        package var path: String?
        package var version: Int?
        package var isTrashed: Bool?
        package var time = WallTime.zero
        package var user = ""
        package var userName: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required(
                "type", \.type,
                "`update` is new content. After `share`, list the item if it is new to you. After "
                    + "`rescan`, list again all that is shared with you from the drive of `file_id`."
            ),
            .required("file_id", \.item), .nullable("parent_folder_id", \.parent),
            .required("name", \.name, "Empty if you can't see the item any more."),
            .nullable(
                "path", \.path,
                "In the feed: the item's path from the topmost folder that you can see. Null if the "
                    + "item was deleted permanently, or is out of your sight, or its folder is gone."
            ),
            .nullable("version", \.version),
            .optional(
                "is_trashed", \.isTrashed, "For `delete`: whether the item went to the trash."),
            .required("timestamp", \.time), .required("user_id", \.user),
            .optional("user_name", \.userName, "Only in activity logs."),
        ]
    }

    package struct Changes: APIObject {
        package var changes: [Change] = []
        package var cursor = ""
        package var hasMore = false
        package var isPartial = false
        package var backoff = 0
        package var root: SyncedItem?
        package var items: [SyncedItem]?
        package var gone: [String]?
        package var relist: [String]?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("changes", \.changes), .required("cursor", \.cursor),
            .required("has_more", \.hasMore),
            .required(
                "is_partial", \.isPartial,
                "More than 64 drives share items with you, and the feed leaves some out. Follow "
                    + "those with `drive`."),
            .required("backoff", \.backoff, "Seconds to pause before waiting again."),
            .optional("root", \.root, "With `folder`: its own state. It is its own `parent`."),
            .optional("items", \.items, "With `folder`: the current states of changed items."),
            .optional(
                "gone", \.gone,
                "With `folder`: the items that have left it, each with everything below it."),
            .optional(
                "relist", \.relist,
                "With `folder`: the folders whose contents you must list again with `sync/tree`."),
        ]
    }

    package struct Device: APIObject {
        /// An API token whose name ends like this is revoked when the device is removed.
        package static func tokenNameSuffix(id: String) -> String { "-device-\(id)" }

        package var id = ""
        package var name = ""
        package var type = ""
        package var system: String?
        package var lastSeen = WallTime.zero
        package var lastSync: WallTime?
        package var cursor: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("device_id", \.id), .required("device_name", \.name),
            .required("device_type", \.type), .nullable("os", \.system),
            .required("last_seen_at", \.lastSeen),
            .nullable(
                "last_sync_at", \.lastSync,
                "When the device last read the feed, to within a minute."),
            .nullable(
                "sync_cursor", \.cursor,
                "A cursor for the changes that the device didn't have then."),
        ]
    }

    package struct NewDevice: APIObject {
        package var id = ""

        package init() {}
        package static let fields: [Field<Self>] = [.required("device_id", \.id)]
    }

    package struct Notification: APIObject {
        package enum Kind: String, APIEnumeration {
            case shared, commented, conflict, quota
            case accessRequested = "access_requested"
            case infected, security
            case linkUpload = "link_upload"
            case damaged
        }

        package var id = ""
        package var kind = Kind.shared
        package var time = WallTime.zero
        package var isRead = false
        package var userName: String?
        package var shareWith: String?
        package var alert: Alert?
        package var text: String?
        package var item: String?
        package var name: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("notification_id", \.id), .required("type", \.kind),
            .required("time", \.time),
            .required("is_read", \.isRead), .optional("user_name", \.userName),
            .optional("share_with", \.shareWith, "For an access request: the name to share with."),
            .optional("file_id", \.item), .optional("name", \.name),
            .optional("text", \.text, "The notification as an English sentence."),
            .optional("alert", \.alert),
        ]
    }

    package struct NotificationSettings: APIObject {
        package var mail: [Notification.Kind] = []
        package var push: [Notification.Kind] = []
        package var email: String?
        package var sendsMail = false

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("mail", \.mail, "The types that are sent by email."),
            .required("push", \.push, "The types that are sent to subscribed browsers."),
            .nullable("email", \.email, "Your address, which an administrator sets."),
            .required("sends_mail", \.sendsMail, "Whether the cluster has a mail server."),
        ]
    }
}
