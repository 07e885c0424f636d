extension API {
    private static let file = Route.Body.json(.named("File"))
    private static let conditions = [
        Field("If-Match", .text, "`*`, or up to 16 ETags. Status 412 unless the file has one."),
        Field("If-None-Match", .text, "`*`, or up to 16 ETags. Status 412 if the file has one."),
    ]
    private static let onConflict = Field(
        "on_conflict", .oneOf(["fail", "copy"]),
        "With `copy`, a failed condition makes a conflicted copy of an existing file.")
    private static let conditionFields = [
        Field("if_match", .text, "Like the header `If-Match`."),
        Field("if_none_match", .text, "Like the header `If-None-Match`."), onConflict,
    ]
    private static let checksum = Field("checksum", .text, "SHA-256 of the file, in hex digits.")
    private static let modeField = Field(
        "mode", .text,
        "POSIX permission bits in octal, such as `0644`. Setuid, setgid and sticky bits are "
            + "dropped. They are stored for clients, and don't affect access.")
    private static let typeField = Field(
        "mime_type", .text,
        "A symbolic link is a file of the type `inode/symlink`, whose content is its target.")
    static let fileFields =
        [
            Field("name", .text), Field("parent_folder_id", .text, "The own root if absent."),
            Field("file_id", .text, "Instead of a name and a folder: a new version of this file."),
            Field("modified_at", .date), typeField, modeField, checksum,
        ] + conditionFields
    private static let list = [
        Field("limit", .integer(1...1_000), "Items of a page; 100 if absent."),
        Field("sort", .oneOf(["name", "size", "time", "type"])),
        Field("order", .oneOf(["asc", "desc"])), Field("cursor", .text, "Of the last page."),
        Field("page", .integer(1...10_000), "Instead of a cursor, counted from 1; slower."),
    ]
    private static let cursor = Field("cursor", .text, "Of the last page.")
    private static let chunkFields: [Field] = [
        .required("size", .count),
        .required("chunk_hashes", .list(.text), "SHA-256 in hex digits, in the order of the file."),
        Field("chunk_sizes", .list(.integer(1...16 << 20)), "If not all but the last have 4 MiB."),
    ]
    static let uploadFields = fileFields + chunkFields
    private static let formShape: [Field] =
        fileFields + [
            Field("description", .text),
            Field("metadata", .text, "The other fields as a JSON object, which may have `tags`."),
            Field.required("file", .bytes, "May stand anywhere among the fields."),
        ]
    private static let completionFields: [Field] =
        [Field.required("upload_id", .text), Field("chunk_order", .list(.text)), checksum]
        + conditionFields
    private static let namedUpload = Route.Body.json(
        .fields([
            .required("upload_id", .text), .required("chunk_size", .count),
            .required("missing_chunks", .list(.text), "Send these, in any order."),
        ]))

    /// Routes of one path stand together.
    static let routes = personalRoutes + notificationRoutes + administrationRoutes

    private static let personalRoutes: [Route] = [
        Route(
            "POST", "login", "Log in. A temporary password has to be replaced.",
            takes: .json(
                .fields([
                    .required("name", .text), .required("password", .text),
                    Field("new_password", .text),
                    Field("display_name", .text, "What others see; with a new password."),
                    Field("code", .text, "Of the second factor, or a recovery code."),
                    Field("program", .text, "As the session is listed."),
                    Field("cookie", .flag, "Keep the token in a cookie, for browsers."),
                ])),
            gives: .json(
                .fields([
                    .required("token", .optional(.text)),
                    .required("expires_at", .optional(.date)),
                    .required("user", .named("Person")), .required("gateways", .list(.text)),
                ])), API.logIn),
        Route(
            "POST", "login/link",
            "Whose first log-in a link is for. What follows its `#` is an account, `-` and the password.",
            takes: .json(.fields([.required("code", .text, "What follows the link's `#`.")])),
            gives: .json(.fields([.required("name", .text), .required("display_name", .text)])),
            API.showLoginLink),
        Route("POST", "logout", "End this session.", API.logOut),
        Route(
            "GET", "me", "The own account, with its quota.", gives: .json(.named("Person")), API.me),
        Route(
            "PUT", "me/password", "Change the password. Other sessions end.",
            takes: .json(
                .fields([.required("password", .text), .required("new_password", .text)])),
            API.setPassword),
        Route(
            "POST", "me/second-factor",
            "Get a secret for an authenticator app. Nothing changes until it is set.",
            gives: .json(
                .fields([
                    .required("secret", .text),
                    .required("address", .text, "What a QR code shows to the app."),
                ])), API.drawSecondFactor),
        Route(
            "PUT", "me/second-factor", "From now on, log-ins ask for the app's code.",
            takes: .json(
                .fields([
                    .required("secret", .text), .required("code", .text),
                    .required("password", .text),
                ])),
            gives: .json(
                .fields([
                    .required("recovery_codes", .list(.text), "Each replaces the app once.")
                ])), API.setSecondFactor),
        Route(
            "POST", "me/second-factor/remove", "Log-ins ask for no code any more.",
            takes: .json(.fields([.required("password", .text)])), API.removeSecondFactor),
        Route(
            "GET", "me/tokens", "Sessions, and tokens of programs.",
            gives: .json(.fields([.required("items", .list(.named("Token")))])), API.tokens),
        Route(
            "POST", "me/tokens", "Make a token for a program. It is shown once.",
            takes: .json(.fields([.required("name", .text), Field("is_read_only", .flag)])),
            gives: .json(.fields([.required("token", .text)])), statuses: [201], API.makeToken),
        Route("DELETE", "me/tokens/{token_id}", "Revoke a session or token.", API.revokeToken),
        Route(
            "GET", "gateways", "Addresses of all gateways, for when this one fails.",
            gives: .json(.fields([.required("gateways", .list(.text))])), API.listGateways),

        Route(
            "GET", "files", "A file or folder by its path.",
            query: [.required("path", .text, "In the own drive: `/folder/name`.")], gives: file,
            API.find),
        Route(
            "POST", "files/upload",
            "Upload a file from a form; or, as JSON without bytes, begin an upload in chunks.",
            headers: conditions, takes: .form(.fields(formShape)), gives: file, statuses: [201],
            API.uploadForm),
        Route(
            "POST", "files/upload/init",
            "Begin an upload in chunks, or find the same one again. Its conditions also hold at its "
                + "completion. The `checksum` of several chunks can't be verified, and is stored "
                + "only if the drive's owner states it.",
            headers: conditions, takes: .json(.fields(uploadFields)), gives: namedUpload,
            API.beginUpload),
        Route(
            "PUT", "files/upload/{upload_id}/chunks/{hash}", "Send a missing chunk.", takes: .bytes,
            API.receiveChunk),
        Route(
            "POST", "files/upload/complete", "Make a file of an upload.",
            headers: conditions, takes: .json(.fields(completionFields)),
            gives: file, statuses: [201], API.completeUpload),
        Route(
            "POST", "files/check-hash",
            "Whether the own drive has this content already, of files up to a chunk.",
            takes: .json(.fields([.required("checksum", .text, "SHA-256 in hex digits.")])),
            gives: .json(.fields([.required("exists", .flag)])), API.checkHash),
        Route(
            "POST", "files/batch",
            "Upload up to 10,000 small files in 8 MiB. For each: a line of JSON, then its bytes. "
                + "The line has the fields of `files/upload/init`, without the chunks. Each result "
                + "is a file, or a `name` and an `error` with `status`, `code` and `message`.",
            query: [Field("sha256", .text, "Of the whole body, in hex digits; checked.")],
            takes: .bytes,
            gives: .json(
                .fields([
                    .required(
                        "results",
                        .list(
                            .fields([
                                Field("file_id", .text), Field("version", .count),
                                Field("name", .optional(.text)), Field("etag", .text), checksum,
                                Field("error", .fields([])),
                            ])))
                ])), API.uploadBatch),
        Route(
            "GET", "files/zip", "Several files and folders as one zip archive.",
            query: [.required("ids", .text, "With commas between.")], gives: .bytes,
            API.downloadZip),
        Route(
            "GET", "files/{file_id}", "All about a file or folder.",
            query: [
                Field("ancestors", .flag, "With the folders above it."),
                Field("path", .text, "Returns the item at this path below the folder instead."),
            ], gives: file, API.show),
        Route(
            "PATCH", "files/{file_id}", "Rename, move or describe. All changes, or none.",
            headers: conditions,
            takes: .json(
                .fields([
                    Field("name", .text), Field("parent_folder_id", .text),
                    Field("description", .text), Field("tags", .list(.text)),
                    Field("starred", .flag), Field("modified_at", .date), typeField, modeField,
                ])), gives: file, API.change),
        Route(
            "DELETE", "files/{file_id}", "Move to the trash.",
            query: [Field("for_good", .flag, "Delete it, from the trash too.")],
            headers: conditions, API.delete),
        Route(
            "GET", "files/{file_id}/download",
            "The bytes, with their checksum in `Repr-Digest` if it is known. 503 if they can't be "
                + "read; a later failure ends the connection early.",
            query: [Field("version", .count, "The current one if absent.")],
            headers: [
                Field("Range", .text), Field("If-None-Match", .text), Field("If-Range", .text),
            ],
            gives: .bytes, statuses: [200, 206, 304], API.download),
        Route(
            "GET", "files/{file_id}/thumbnail",
            "A small picture of an image, a video or a PDF document.",
            query: [
                Field("size", .oneOf(["small", "medium", "large"]), "Medium if absent."),
                Field("version", .count, "The current one if absent."),
            ],
            headers: [Field("If-None-Match", .text)], gives: .bytes, statuses: [200, 304],
            API.thumbnail),
        Route(
            "PUT", "files/{file_id}/content", "Save a new version.",
            query: contentQuery, headers: contentHeaders, takes: .bytes, gives: file,
            statuses: [201],
            API.replace),
        Route(
            "GET", "files/{file_id}/versions", "What the file was, the latest first.",
            query: [cursor],
            gives: .json(
                .fields([
                    .required("versions", .list(.named("Version"))), .required("has_more", .flag),
                    .required("cursor", .optional(.text)),
                ])), API.versions),
        Route(
            "POST", "files/{file_id}/versions/{version_id}/restore",
            "Make a new version of an old one.", headers: conditions, gives: file,
            API.restoreVersion),
        Route(
            "GET", "files/{file_id}/activity", "What happened to it, the latest first.",
            query: [Field("limit", .integer(1...1_000)), cursor], gives: .json(.named("Found")),
            API.listActivity),
        Route(
            "GET", "files/{file_id}/comments", "The oldest first.", query: [cursor],
            gives: .json(.named("Found")), API.listComments),
        Route(
            "POST", "files/{file_id}/comments", "Comment on it.", takes: commentBody,
            gives: commentID, statuses: [201], API.putComment),
        Route(
            "PATCH", "files/{file_id}/comments/{comment_id}", "Change your comment.",
            takes: commentBody, gives: commentID, API.putComment),
        Route(
            "DELETE", "files/{file_id}/comments/{comment_id}", "Delete it.", API.removeComment),
        Route(
            "POST", "files/{file_id}/copy", "Copy a file or folder.",
            takes: .json(.fields([Field("name", .text), Field("parent_folder_id", .text)])),
            gives: file, statuses: [201], API.copy),
        Route(
            "POST", "files/{file_id}/restore", "Take out of the trash.",
            takes: .json(.fields([Field("parent_folder_id", .text, "Where it was, if absent.")])),
            gives: file, API.restore),

        Route(
            "POST", "folders", "Make a folder.",
            takes: .json(
                .fields([
                    .required("name", .text), Field("parent_folder_id", .text),
                    Field("modified_at", .date), modeField,
                ])),
            gives: file, statuses: [201], API.makeFolder),
        Route(
            "GET", "folders/{folder_id}/contents", "What is in a folder.", query: list,
            gives: .json(.named("Items")), API.listFolder),
        Route(
            "PUT", "folders/{folder_id}/files/{name}",
            "Upload a file; a new version if it is there already.",
            query: contentQuery,
            headers: contentHeaders, takes: .bytes,
            gives: file, statuses: [201], API.upload),
        Route(
            "GET", "trash", "What is in the trash.", query: list, gives: .json(.named("Items")),
            API.listTrash),
        Route("DELETE", "trash", "Empty the trash.", API.emptyTrash),
        Route(
            "GET", "shares", "Who may see a file or folder, and why.",
            query: [Field("resource_id", .text, "The own root if absent.")],
            gives: .json(
                .fields([
                    .required("owner", .fields([])), .required("permission", permission),
                    .required("items", .list(.named("Share"))),
                ])), API.listShares),
        Route(
            "POST", "shares", "Share with people, `group:NAME` or `domain:NAME`.",
            takes: .json(
                .fields([
                    .required("resource_id", .text),
                    .required(
                        "share_with", .list(.text),
                        "Names, addresses, `user:ID`, `group:NAME` or `domain:NAME`."),
                    Field("permission", permission), Field("expiry", .optional(.date)),
                ])), gives: .json(.named("Share")), statuses: [201], API.makeShare),
        Route(
            "POST", "shares/public", "Make a link for anyone. It is shown once.",
            takes: .json(.fields([.required("resource_id", .text)] + linkFields)),
            gives: .json(.named("Share")), statuses: [201], API.makeLink),
        Route(
            "GET", "shares/{share_id}", "One of them.", gives: .json(.named("Share")),
            API.showShare),
        Route(
            "PATCH", "shares/{share_id}",
            "Change it. Null takes an end, a password or a limit away.",
            takes: .json(.fields(linkFields + [Field("is_disabled", .flag)])),
            gives: .json(.named("Share")), API.changeShare),
        Route("DELETE", "shares/{share_id}", "Revoke it, everywhere at once.", API.removeShare),
        Route(
            "GET", "shared-with-me", "Files and folders of others.",
            gives: .json(.named("Found")), API.listShared),
        Route(
            "GET", "shared-by-me",
            "Everything that the own drive shares, each with its `shares`; the newest files first.",
            query: [Field("limit", .integer(1...1_000), "Shares of a page, about."), cursor],
            gives: .json(.named("Found")), API.listSharedByMe),
        Route(
            "GET", "users", "People, groups and domains to share with.",
            query: [Field("q", .text, "A part of a name.")],
            gives: .json(.fields([.required("items", .list(.fields([])))])), API.listPeople),
        Route(
            "GET", "links/{code}",
            "What a link leads to. Requests for its files carry `?link=CODE`, and `&key=` if it has a "
                + "password.", gives: .json(.fields([.required("needs_password", .flag)])),
            API.showLink),
        Route(
            "POST", "links/{code}/open", "Get the key for a link's password.",
            takes: .json(.fields([.required("password", .text)])),
            gives: .json(.fields([.required("key", .text)])), API.openLink),

        Route(
            "GET", "search", "Find files by names, tags and more.",
            query: [
                Field("q", .text, "Words, or how they begin."),
                Field("type", .text, "`file`, `folder` or the start of a media type."),
                Field("mime", .text), Field("owner", .text, "Who changed it last."),
                Field("tag", .text), Field("modified_after", .date),
                Field("modified_before", .date),
                Field("min_size", .count), Field("max_size", .count), Field("folder_id", .text),
                Field("limit", .integer(1...1_000)), cursor,
            ],
            gives: .json(
                .fields([
                    .required("results", .list(.named("File"))), .required("total", .count),
                    .required("has_more", .flag), .required("cursor", .optional(.text)),
                ])), API.search),
        Route(
            "GET", "recent", "Files that you have saved last.",
            query: [Field("limit", .integer(1...1_000))], gives: .json(.named("Found")),
            API.listRecent),
        Route(
            "GET", "starred", "Files and folders with your star.",
            query: [Field("limit", .integer(1...1_000)), cursor], gives: .json(.named("Found")),
            API.listStarred),

        Route(
            "GET", "sync/changes",
            "The changes after a cursor. Without a cursor, only the current one; `0` is the start. "
                + "410 `resync` means that the cursor is too old, and 410 `rewound` that the "
                + "cluster was restored to an earlier state since.",
            query: changesQuery, gives: changes, API.listChanges),
        Route(
            "GET", "sync/changes/wait", "The same, as soon as there is a change.",
            query: changesQuery + [Field("timeout", .integer(1...480), "Seconds.")], gives: changes,
            API.waitForChanges),
        Route(
            "GET", "events", "A WebSocket that sends a message whenever something has changed.",
            query: [Field("drive", .text)], statuses: [101], API.openEvents),
        Route(
            "GET", "activity", "What happened in the own drive, the latest first.",
            query: [Field("limit", .integer(1...1_000)), cursor], gives: .json(.named("Found")),
            API.listActivity),
        Route(
            "POST", "devices/register",
            "Name a device. Its id in `Cairn-Device` marks its changes.",
            takes: .json(
                .fields([
                    .required("device_name", .text), Field("device_type", .text),
                    Field("os", .text),
                ])), gives: .json(.fields([.required("device_id", .text)])), statuses: [201],
            API.registerDevice),
        Route(
            "GET", "devices", "Devices of this account.",
            gives: .json(.fields([.required("items", .list(.fields([])))])), API.listDevices),
        Route("DELETE", "devices/{device_id}", "Forget a device.", API.removeDevice),
        Route("GET", "openapi.json", "This document.", gives: .json(.fields([])), API.showDocument),
    ]

    private static let contentQuery = [
        Field("modified_at", .date), modeField,
        Field("sha256", .text, "Of the content, in hex digits; checked."), onConflict,
    ]
    private static let contentHeaders =
        conditions + [Field("Repr-Digest", .text, "`sha-256=:BASE64:` of the content; checked.")]
    private static let knownChecksum = Field(
        "checksum", .optional(.text),
        "SHA-256 of the bytes, in hex digits. Null for an upload in several chunks, unless the "
            + "drive's owner has stated it.")

    private static let permission = Shape.oneOf([
        "read", "comment", "write", "owner", "none", "upload",
    ])
    private static let linkFields = [
        Field("permission", permission), Field("expiry", .optional(.date)),
        Field("password", .optional(.text)), Field("download_limit", .optional(.count)),
    ]
    private static let changesQuery = [
        cursor, Field("since", .text, "The same as `cursor`."),
        Field("device_id", .text, "Whose own changes are left out."),
        Field("drive", .text, "The first part of a file's id; the own drive if absent."),
        Field("limit", .integer(1...1_000)),
    ]
    private static let changes = Route.Body.json(
        .fields([
            .required("changes", .list(.fields([]))), .required("cursor", .text),
            .required("has_more", .flag),
            Field("backoff", .count, "Seconds to pause before waiting again."),
        ]))
    private static let commentBody = Route.Body.json(
        .fields([.required("text", .text), Field("reply_to", .text)]))
    private static let commentID = Route.Body.json(.fields([.required("comment_id", .text)]))

    /// Without a token.
    static let openPaths: Set<String> = [
        "login", "login/link", "openapi.json", "links/{code}", "links/{code}/open",
    ]

    static let shapes: [(String, Shape)] = [
        (
            "File",
            .fields([
                .required("type", .oneOf(["file", "folder"])), .required("file_id", .text),
                .required("name", .text), .required("parent_folder_id", .optional(.text)),
                .required("created_at", .date), .required("modified_at", .date),
                .required("modified_by", .text, "An account."), Field("size", .count),
                Field("version", .count), typeField, modeField, Field("etag", .text),
                knownChecksum, Field("child_count", .count), Field("trashed_at", .date),
                Field("version_created_at", .date, "When the cluster saved the current version."),
                Field("trashed_from", .text, "The folder that it was in."),
                Field("owner_id", .text),
                Field("description", .optional(.text)), Field("tags", .list(.text)),
                Field("starred", .flag), Field("permissions", .text),
                Field("owner_name", .text), Field("comment_count", .count),
                Field("modified_by_name", .text),
                Field("ancestors", .list(.fields([])), "The folders above, from the top."),
                Field(
                    "blur_hash", .text,
                    "Of a picture that was drawn before: its colours (https://blurha.sh)."),
                Field("is_shared", .flag), Field("path", .text, "Of the folder that it is in."),
                Field("saved_at", .date, "Among recent files: when you saved it."),
                Field("is_conflict", .flag, "Saved as a copy, because another version came first."),
            ])
        ),
        (
            "Items",
            .fields([
                .required("items", .list(.named("File"))), .required("total", .count),
                .required("has_more", .flag), .required("cursor", .optional(.text)),
            ])
        ),
        (
            "Found",
            .fields([
                .required("items", .list(.fields([]))), .required("has_more", .flag),
                .required("cursor", .optional(.text)),
            ])
        ),
        (
            "Share",
            .fields([
                .required("share_id", .text), .required("resource_id", .text),
                .required("resource_name", .optional(.text)),
                .required("kind", .oneOf(["user", "group", "domain", "link"])),
                .required("name", .text), Field("user_id", .text),
                .required("permission", permission),
                Field(
                    "permission_here", permission, "The result of all shares for the same people."),
                .required("expires_at", .optional(.date)), .required("granted_by", .text),
                .required("granted_at", .date), Field("has_password", .flag),
                Field("download_limit", .optional(.count)), Field("download_count", .count),
                Field("is_disabled", .flag), Field("share_link", .text), Field("short_code", .text),
                Field("items", .list(.fields([])), "All of them, where there are several."),
            ])
        ),
        (
            "Version",
            .fields([
                .required("version_id", .text), .required("modified_at", .date),
                .required("modified_by", .text), .required("size", .count),
                .required("is_kept", .flag), .required("etag", .text), knownChecksum,
                .required("client_modified_at", .date, "The file's time, as its client stated it."),
            ])
        ),
        (
            "Person",
            .fields([
                .required("user_id", .text), .required("name", .text),
                .required("is_administrator", .flag),
                Field("display_name", .text, "What others see."),
                Field("has_second_factor", .flag), Field("cluster_title", .text),
                Field("unseen_count", .count, "Of notifications."),
                Field(
                    "quota",
                    .fields([
                        .required("total", .count), .required("used", .count),
                        .required("reserved", .count, "By uploads under way."),
                    ])), Field("file_count", .count),
            ])
        ),
        (
            "Token",
            .fields([
                .required("token_id", .text), .required("kind", .text), .required("name", .text),
                .required("created_at", .date), .required("expires_at", .optional(.date)),
                .required("is_read_only", .flag), .required("is_current", .flag),
            ])
        ),
        (
            "Error",
            .fields([
                .required(
                    "error",
                    .fields([
                        .required("code", .text, "For programs."),
                        .required("message", .text, "For people."),
                        .required("details", .fields([])),
                    ]))
            ])
        ),
    ]
}
