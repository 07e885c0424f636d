// Operations on the change feed, activity, devices and notifications.
extension API {
    /// The parameters that select changes.
    package struct ChangeFeedFilter: FieldTable {
        package var cursor: String?
        package var since: String?
        package var device: String?
        package var drive: String?
        package var limit = 500

        fileprivate static let driveSummary =
            "Only this drive: the first part of a file's id. Defaults to your drive together with "
            + "all that is shared with you."

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional("cursor", \.cursor, in: .query, "The cursor from the previous answer."),
            .optional(
                "since", \.since, in: .query,
                "A time, a date, or a cursor. With a time, earlier changes may be repeated."),
            .optional(
                "device_id", \.device, in: .query,
                "Omits the changes that this device made, and records its sync."),
            .optional("drive", \.drive, in: .query, driveSummary),
            .defaulted("limit", \.limit, in: .query, "Defaults to 500.").limited(to: 1...1_000),
        ]
    }

    package struct ListChanges: APIOperation {
        package typealias Output = Changes
        package static let definition = OperationDefinition(
            .get, "sync/changes",
            "List changes after a cursor; `0` is the start. Without one, get the latest cursor. "
                + "410 `resync` means that the cursor is too old, and 410 `rewound` that the "
                + "cluster was restored to an earlier state since.", access: .read)

        package var selection = ChangeFeedFilter()
        package var folder: String?
        package var wait: Int?
        package var keepsAlive: Bool?

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.selection, ChangeFeedFilter.fields) + [
                .optional(
                    "folder", \.folder, in: .query,
                    "Answers with `items`, `gone` and `relist` for this folder instead of "
                        + "`changes`, and omits no device's changes. The first cursor comes from "
                        + "`sync/tree`. 410 `folder_gone` means that the folder was deleted or "
                        + "is no longer shared."),
                .optional(
                    "wait", \.wait, in: .query,
                    "With `folder`: the seconds to wait if nothing has changed."
                ).limited(to: 0...480),
                .optional(
                    "Cairn-Keep-Alive", \.keepsAlive, in: .header,
                    "With `wait`: sends a space every two seconds before the JSON, so that a frozen "
                        + "server can be noticed. An error during the wait gives an empty answer, "
                        + "and the next request reports it."),
            ]
    }

    package struct WaitForChanges: APIOperation {
        package typealias Output = Changes
        package static let definition = OperationDefinition(
            .get, "sync/changes/wait", "Wait for changes (long poll).", access: .read)

        package var selection = ChangeFeedFilter()
        package var timeout = 60

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.selection, ChangeFeedFilter.fields) + [
                .defaulted("timeout", \.timeout, in: .query, "Seconds. Defaults to 60.").limited(
                    to: 1...480)
            ]
    }

    package struct StreamChanges: APIOperation {
        package static let definition = OperationDefinition(
            .get, "sync/changes/stream",
            "Follow the changes as server-sent events. Each event's data is an answer of `sync/changes`, and its id is the cursor.",
            access: .read, status: 200)

        package var selection = ChangeFeedFilter()
        package var lastEvent: String?

        package init() {}
        package static let fields: [Field<Self>] =
            Field.embedding(\.selection, ChangeFeedFilter.fields) + [
                .optional("Last-Event-ID", \.lastEvent, in: .header, "Takes the place of `cursor`.")
            ]
    }

    package struct OpenEvents: APIOperation {
        package static let definition = OperationDefinition(
            .get, "events", "A WebSocket that sends a message whenever something has changed.",
            access: .read, status: 101)

        package var drive: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional("drive", \.drive, in: .query, ChangeFeedFilter.driveSummary)
        ]
    }

    package struct ListActivity: PagedOperation {
        package typealias Output = ResultPage<Change>
        package static let definition = OperationDefinition(
            .get, "activity", "List your drive's activity, newest first.", access: .read)

        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] = Field.embedding(\.paging, Paging.fields)
    }

    package struct ListItemActivity: PagedOperation {
        package typealias Output = ResultPage<Change>
        package static let definition = OperationDefinition(
            .get, "files/{file_id}/activity", "List an item's activity, newest first.",
            access: .read)

        package var item = ""
        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] =
            [.path("file_id", \.item)] + Field.embedding(\.paging, Paging.fields)
    }

    // MARK: Devices

    package struct RegisterDevice: APIOperation {
        package typealias Output = NewDevice
        package static let definition = OperationDefinition(
            .post, "devices/register",
            "Register a device. Its id in `Cairn-Device` marks its changes.",
            access: .write, status: 201)

        package var name = ""
        package var type = "unknown"
        package var system: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("device_name", \.name), .defaulted("device_type", \.type),
            .optional("os", \.system),
        ]
    }

    package struct ListDevices: APIOperation {
        package typealias Output = ResultPage<Device>
        package static let definition = OperationDefinition(
            .get, "devices", "List your devices.", access: .read)

        package init() {}
    }

    package struct RemoveDevice: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "devices/{device_id}",
            "Remove a device, and revoke the API tokens whose names end in `-device-ID`.",
            access: .write)

        package var device = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("device_id", \.device)]
    }

    // MARK: Notifications

    package struct ListNotifications: PagedOperation {
        package typealias Output = ResultPage<Notification>
        package static let definition = OperationDefinition(
            .get, "notifications", "List your notifications, newest first.", access: .read)

        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] = Field.embedding(\.paging, Paging.fields)
    }

    package struct MarkNotificationsRead: APIOperation {
        package static let definition = OperationDefinition(
            .post, "notifications/read", "Mark this notification and all earlier ones as read.",
            access: .write)

        package var notification = ""

        package init() {}
        package static let fields: [Field<Self>] = [.required("notification_id", \.notification)]
    }

    package struct GetNotificationSettings: APIOperation {
        package typealias Output = NotificationSettings
        package static let definition = OperationDefinition(
            .get, "me/notification-settings", "Show which notifications are sent to you.",
            access: .read)

        package init() {}
    }

    package struct UpdateNotificationSettings: APIOperation {
        package static let definition = OperationDefinition(
            .patch, "me/notification-settings", "Choose which notifications are sent to you.",
            access: .session)

        package var mail: [Notification.Kind]?
        package var push: [Notification.Kind]?

        package init() {}
        package static let fields: [Field<Self>] = [
            .optional("mail", \.mail, "The types to send by email. `security` is always sent."),
            .optional("push", \.push, "The types to send to subscribed browsers."),
        ]
    }

    package struct RequestAccess: APIOperation {
        package static let definition = OperationDefinition(
            .post, "access-requests",
            "Ask the owner for access. The answer is the same whether or not the file exists.",
            access: .write, retryWithoutKey: "An unread request isn't shown twice.")

        package var item = ""

        package init() {}
        package static let fields: [Field<Self>] = [.required("resource_id", \.item)]
    }
}
