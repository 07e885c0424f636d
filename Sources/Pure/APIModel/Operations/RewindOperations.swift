package import World

// Rewinding a folder to an earlier time.
extension API {
    package struct Rewind: APIObject {
        package enum State: String, APIEnumeration {
            case planning, ready, running, done, cancelled, failed
        }

        package var id = ""
        package var state = State.planning
        package var time = WallTime.zero
        package var created = WallTime.zero
        package var undoTime: WallTime?
        package var restored = 0
        package var reverted = 0
        package var moved = 0
        package var trashed = 0
        package var skipped = 0
        package var done = 0

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("rewind_id", \.id),
            .required(
                "state", \.state,
                "A dry run stops at `ready`. `failed` means that the history has expired meanwhile."
            ),
            .required("to", \.time), .required("created_at", \.created),
            .nullable("undo_to", \.undoTime, "Rewinding to this time undoes the rewind."),
            .required("restored", \.restored, "Deleted items that come back."),
            .required("reverted", \.reverted, "Items that get their former content or attributes."),
            .required("moved", \.moved, "Items that only get their former name or folder."),
            .required("trashed", \.trashed, "Newer items that go to the trash."),
            .required("skipped", \.skipped, "Items that aren't rewound, or only in part."),
            .required("done", \.done, "Items that have been rewound so far."),
        ]
    }

    package struct RewindHistory: APIObject {
        package var earliest = WallTime.zero
        package var rewinds: [Rewind] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("earliest", \.earliest, "The earliest time to rewind to."),
            .required("rewinds", \.rewinds, "Up to four rewinds of the last day, newest first."),
        ]
    }

    package struct RewindItem: APIObject {
        package enum Action: String, APIEnumeration {
            case restore, revert, move, trash
            case moveOut = "move_out"
        }

        package var id = ""
        package var path = ""
        package var action = Action.restore
        package var skipped: String?
        package var message: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("file_id", \.id), .required("path", \.path, "Relative to the folder."),
            .required("action", \.action),
            .nullable("skipped", \.skipped, "The reason, such as `changed_by_others`."),
            .optional("message", \.message, "The reason in English."),
        ]
    }

    package struct RewindFolder: APIOperation {
        package typealias Output = Rewind
        package static let definition = OperationDefinition(
            .post, "folders/{folder_id}/rewind",
            "Rewind a folder in the background. Only for the drive's owner or a team's managers.",
            access: .write, status: 202)

        package var folder = ""
        package var time = WallTime.zero
        package var author: String?
        package var isDryRun = false

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("folder_id", \.folder), .required("to", \.time),
            .optional(
                "by", \.author,
                "Undo only the changes of a user or device: its name, `user:ID` or `device:ID`."),
            .defaulted("dry_run", \.isDryRun, "Only make the plan, which you can confirm later."),
        ]
    }

    package struct GetRewindHistory: APIOperation {
        package typealias Output = RewindHistory
        package static let definition = OperationDefinition(
            .get, "folders/{folder_id}/rewind",
            "Show how far a folder can be rewound, and its recent rewinds.", access: .read)

        package var folder = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("folder_id", \.folder)]
    }

    package struct GetRewind: APIOperation {
        package typealias Output = Rewind
        package static let definition = OperationDefinition(
            .get, "folders/{folder_id}/rewind/{rewind_id}", "Show a rewind's progress.",
            access: .read)

        package var folder = ""
        package var rewind = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("folder_id", \.folder), .path("rewind_id", \.rewind),
        ]
    }

    package struct ConfirmRewind: APIOperation {
        package typealias Output = Rewind
        package static let definition = OperationDefinition(
            .post, "folders/{folder_id}/rewind/{rewind_id}/confirm",
            "Carry out the plan of a dry run.", access: .write)

        package var folder = ""
        package var rewind = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("folder_id", \.folder), .path("rewind_id", \.rewind),
        ]
    }

    package struct CancelRewind: APIOperation {
        package typealias Output = Rewind
        package static let definition = OperationDefinition(
            .post, "folders/{folder_id}/rewind/{rewind_id}/cancel",
            "Stop a rewind. The changes that it has made stay.", access: .write)

        package var folder = ""
        package var rewind = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("folder_id", \.folder), .path("rewind_id", \.rewind),
        ]
    }

    package struct ListRewindItems: PagedOperation {
        package typealias Output = ResultPage<RewindItem>
        package static let definition = OperationDefinition(
            .get, "folders/{folder_id}/rewind/{rewind_id}/items",
            "List the items that a rewind changes or skips.", access: .read)

        package var folder = ""
        package var rewind = ""
        package var onlySkipped = false
        package var paging = Paging()

        package init() {}
        package static let fields: [Field<Self>] =
            [
                .path("folder_id", \.folder), .path("rewind_id", \.rewind),
                .defaulted("skipped", \.onlySkipped, in: .query, "List only the skipped items."),
            ] + Field.embedding(\.paging, Paging.fields)
    }
}
