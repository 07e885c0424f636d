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
            Field("name", .text), Field("parent_folder_id", .text, "Defaults to your root folder."),
            Field("file_id", .text, "Saves a new version of this file. Replaces name and folder."),
            Field("modified_at", .date), typeField, modeField, checksum,
        ] + conditionFields
    private static let list = [
        Field("limit", .integer(1...1_000), "Items per page. Defaults to 100."),
        Field("sort", .oneOf(["name", "size", "time", "type"])),
        Field("order", .oneOf(["asc", "desc"])),
        Field("cursor", .text, "The cursor from the previous page."),
        Field("page", .integer(1...10_000), "A page number, from 1. Slower than a cursor."),
    ]
    private static let cursor = Field("cursor", .text, "The cursor from the previous page.")
    private static let chunkFields: [Field] = [
        .required("size", .count),
        .required("chunk_hashes", .list(.text), "SHA-256 of each chunk, in hex, in file order."),
        Field("chunk_sizes", .list(.integer(1...16 << 20)), "Defaults to chunks of 4 MiB."),
    ]
    static let uploadFields = fileFields + chunkFields
    private static let formShape: [Field] =
        fileFields + [
            Field("description", .text),
            Field("metadata", .text, "The other fields as a JSON object, which may have `tags`."),
            Field.required("file", .bytes, "May be at any position in the form."),
        ]
    private static let completionFields: [Field] =
        [Field.required("upload_id", .text), Field("chunk_order", .list(.text)), checksum]
        + conditionFields
    private static let resumableUpload = Route.Body.json(
        .fields([
            .required("upload_id", .text), .required("chunk_size", .count),
            .required("missing_chunks", .list(.text), "The chunks to send, in any order."),
        ]))

    /// All routes. Routes with the same path are adjacent.
    static let routes = personalRoutes + notificationRoutes + administrationRoutes

    private static let personalRoutes: [Route] = [
        Route(
            "POST", "login", "Log in. A temporary password has to be replaced.",
            takes: .json(
                .fields([
                    .required("name", .text), .required("password", .text),
                    Field("new_password", .text),
                    Field("display_name", .text, "Sets the display name, with `new_password`."),
                    Field("code", .text, "A two-factor code or a recovery code."),
                    Field("client_name", .text, "The name shown in the list of sessions."),
                    Field("cookie", .flag, "Keep the token in a cookie, for browsers."),
                ])),
            gives: .json(
                .fields([
                    .required("token", .optional(.text)),
                    .required("expires_at", .optional(.date)),
                    .required("user", .named("User")), .required("gateways", .list(.text)),
                ])), API.logIn),
        Route(
            "POST", "login/link",
            "Get the user of a login link. Its fragment is an account, `-` and the password.",
            takes: .json(.fields([.required("code", .text, "The link's fragment, after `#`.")])),
            gives: .json(.fields([.required("name", .text), .required("display_name", .text)])),
            API.showLoginLink),
        Route("POST", "logout", "End this session.", API.logOut),
        Route(
            "GET", "me", "Get your account and quota.", gives: .json(.named("User")), API.me),
        Route(
            "PUT", "me/password", "Change the password. Other sessions end.",
            takes: .json(
                .fields([.required("password", .text), .required("new_password", .text)])),
            API.setPassword),
        Route(
            "POST", "me/two-factor",
            "Get a secret for an authenticator app. Nothing changes until it is set.",
            gives: .json(
                .fields([
                    .required("secret", .text),
                    .required("uri", .text, "The `otpauth:` URI, for a QR code."),
                ])), API.generateTwoFactorSecret),
        Route(
            "PUT", "me/two-factor", "Enable two-factor authentication.",
            takes: .json(
                .fields([
                    .required("secret", .text), .required("code", .text),
                    .required("password", .text),
                ])),
            gives: .json(
                .fields([
                    .required("recovery_codes", .list(.text), "Each code works once.")
                ])), API.setSecondFactor),
        Route(
            "POST", "me/two-factor/remove", "Disable two-factor authentication.",
            takes: .json(.fields([.required("password", .text)])), API.removeSecondFactor),
        Route(
            "GET", "me/tokens", "List active sessions and API tokens.",
            gives: .json(.fields([.required("items", .list(.named("Token")))])), API.tokens),
        Route(
            "POST", "me/tokens", "Create an API token. It is shown only once.",
            takes: .json(.fields([.required("name", .text), Field("is_read_only", .flag)])),
            gives: .json(.fields([.required("token", .text)])), statuses: [201], API.makeToken),
        Route("DELETE", "me/tokens/{token_id}", "Revoke a session or token.", API.revokeToken),
        Route(
            "GET", "gateways", "List the addresses of all gateways, for failover.",
            gives: .json(.fields([.required("gateways", .list(.text))])), API.listGateways),

        Route(
            "GET", "files", "Get a file or folder by its path.",
            query: [.required("path", .text, "A path in your drive: `/a/b`.")], gives: file,
            API.find),
        Route(
            "POST", "files/upload",
            "Upload a file from a form; or start a chunked upload with a JSON body.",
            headers: conditions, takes: .form(.fields(formShape)), gives: file, statuses: [201],
            API.uploadForm),
        Route(
            "POST", "files/upload/init",
            "Start or resume a chunked upload. Its conditions also hold at its "
                + "completion. The drive's owner is trusted to state the `checksum`. Another "
                + "user's is verified up to 1 GiB and 4,096 chunks, and not stored beyond that.",
            headers: conditions, takes: .json(.fields(uploadFields)), gives: resumableUpload,
            API.beginUpload),
        Route(
            "PUT", "files/upload/{upload_id}/chunks/{hash}", "Send a missing chunk.", takes: .bytes,
            API.receiveChunk),
        Route(
            "POST", "files/upload/complete", "Complete a chunked upload.",
            headers: conditions, takes: .json(.fields(completionFields)),
            gives: file, statuses: [201], API.completeUpload),
        Route(
            "POST", "files/check-hash",
            "Check whether your drive already has this content. Finds only files of one chunk.",
            takes: .json(.fields([.required("checksum", .text, "SHA-256 in hex digits.")])),
            gives: .json(.fields([.required("exists", .flag)])), API.checkHash),
        Route(
            "POST", "files/batch",
            "Upload up to 10,000 small files in 8 MiB. For each: a line of JSON, then its bytes. "
                + "The line has the fields of `files/upload/init`, without the chunks. Each result "
                + "is a file, or a `name` and an `error` with `status`, `code` and `message`.",
            query: [Field("sha256", .text, "The body's SHA-256 in hex, which is verified.")],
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
            "GET", "files/zip", "Download files and folders as a zip archive.",
            query: [.required("ids", .text, "Comma-separated ids.")], gives: .bytes,
            API.downloadZip),
        Route(
            "GET", "files/{file_id}", "Get the metadata of a file or folder.",
            query: [
                Field("ancestors", .flag, "Include the item's parent folders."),
                Field("path", .text, "Returns the item at this path below the folder instead."),
            ], gives: file, API.show),
        Route(
            "PATCH", "files/{file_id}", "Rename, move or update an item atomically.",
            headers: conditions,
            takes: .json(
                .fields([
                    Field("name", .text), Field("parent_folder_id", .text),
                    Field("description", .text), Field("tags", .list(.text)),
                    Field("starred", .flag), Field("modified_at", .date), typeField, modeField,
                ])), gives: file, API.change),
        Route(
            "DELETE", "files/{file_id}", "Move to the trash.",
            query: [Field("permanent", .flag, "Delete permanently, even from the trash.")],
            headers: conditions, API.delete),
        Route(
            "GET", "files/{file_id}/download",
            "Download a file. `Repr-Digest` has its checksum, if known. 503 if it can't be "
                + "read; a later failure ends the connection early.",
            query: [Field("version", .count, "Defaults to the current version.")],
            headers: [
                Field("Range", .text), Field("If-None-Match", .text), Field("If-Range", .text),
            ],
            gives: .bytes, statuses: [200, 206, 304], API.download),
        Route(
            "GET", "files/{file_id}/thumbnail",
            "Get a thumbnail of an image, a video or a PDF document.",
            query: [
                Field("size", .oneOf(["small", "medium", "large"]), "Defaults to medium."),
                Field("version", .count, "Defaults to the current version."),
            ],
            headers: [Field("If-None-Match", .text)], gives: .bytes, statuses: [200, 304],
            API.thumbnail),
        Route(
            "PUT", "files/{file_id}/content", "Save a new version.",
            query: contentQuery, headers: contentHeaders, takes: .bytes, gives: file,
            statuses: [201],
            API.replace),
        Route(
            "GET", "files/{file_id}/versions", "List a file's versions, newest first.",
            query: [cursor],
            gives: .json(
                .fields([
                    .required("versions", .list(.named("Version"))), .required("has_more", .flag),
                    .required("cursor", .optional(.text)),
                ])), API.versions),
        Route(
            "POST", "files/{file_id}/versions/{version_id}/restore",
            "Restore an old version as a new one.", headers: conditions, gives: file,
            API.restoreVersion),
        Route(
            "GET", "files/{file_id}/activity", "List an item's activity, newest first.",
            query: [Field("limit", .integer(1...1_000)), cursor], gives: .json(.named("Page")),
            API.listActivity),
        Route(
            "GET", "files/{file_id}/comments", "List comments, oldest first.", query: [cursor],
            gives: .json(.named("Page")), API.listComments),
        Route(
            "POST", "files/{file_id}/comments", "Add a comment.", takes: commentBody,
            gives: commentID, statuses: [201], API.putComment),
        Route(
            "PATCH", "files/{file_id}/comments/{comment_id}", "Edit your comment.",
            takes: commentBody, gives: commentID, API.putComment),
        Route(
            "DELETE", "files/{file_id}/comments/{comment_id}", "Delete a comment.",
            API.removeComment),
        Route(
            "POST", "files/{file_id}/copy", "Copy a file or folder.",
            takes: .json(.fields([Field("name", .text), Field("parent_folder_id", .text)])),
            gives: file, statuses: [201], API.copy),
        Route(
            "POST", "files/{file_id}/restore", "Restore an item from the trash.",
            takes: .json(
                .fields([Field("parent_folder_id", .text, "Defaults to its old folder.")])),
            gives: file, API.restore),

        Route(
            "POST", "folders", "Create a folder.",
            takes: .json(
                .fields([
                    .required("name", .text), Field("parent_folder_id", .text),
                    Field("modified_at", .date), modeField,
                ])),
            gives: file, statuses: [201], API.makeFolder),
        Route(
            "GET", "folders/{folder_id}/contents", "List a folder's contents.", query: list,
            gives: .json(.named("Items")), API.listFolder),
        Route(
            "PUT", "folders/{folder_id}/files/{name}",
            "Upload a file; an existing file gets a new version.",
            query: contentQuery,
            headers: contentHeaders, takes: .bytes,
            gives: file, statuses: [201], API.upload),
        Route(
            "GET", "trash", "List the trash.", query: list, gives: .json(.named("Items")),
            API.listTrash),
        Route("DELETE", "trash", "Empty the trash.", API.emptyTrash),
        Route(
            "GET", "shares", "List an item's own and inherited shares.",
            query: [Field("resource_id", .text, "Defaults to your root folder.")],
            gives: .json(
                .fields([
                    .required("owner", .fields([])), .required("permission", permission),
                    .required("items", .list(.named("Share"))),
                ])), API.listShares),
        Route(
            "POST", "shares", "Share with users, `group:NAME` or `domain:NAME`.",
            takes: .json(
                .fields([
                    .required("resource_id", .text),
                    .required(
                        "share_with", .list(.text),
                        "Names, addresses, `user:ID`, `group:NAME` or `domain:NAME`."),
                    Field("permission", permission), Field("expiry", .optional(.date)),
                ])), gives: .json(.named("Share")), statuses: [201], API.makeShare),
        Route(
            "POST", "shares/public", "Create a public link. It is shown only once.",
            takes: .json(.fields([.required("resource_id", .text)] + linkFields)),
            gives: .json(.named("Share")), statuses: [201], API.makeLink),
        Route(
            "GET", "shares/{share_id}", "Get a share.", gives: .json(.named("Share")),
            API.showShare),
        Route(
            "PATCH", "shares/{share_id}",
            "Update a share. Null removes an expiry, a password or a limit.",
            takes: .json(.fields(linkFields + [Field("is_disabled", .flag)])),
            gives: .json(.named("Share")), API.changeShare),
        Route("DELETE", "shares/{share_id}", "Revoke a share immediately.", API.removeShare),
        Route(
            "GET", "shared-with-me",
            "List the items that are shared with you. `shared_by` is the sharer's display name, "
                + "and `shared_by_user` the unique user name.",
            gives: .json(.named("Page")), API.listShared),
        Route(
            "GET", "shared-by-me",
            "List the items that you share, each with its `shares`, newest first.",
            query: [Field("limit", .integer(1...1_000), "Approximate shares per page."), cursor],
            gives: .json(.named("Page")), API.listSharedByMe),
        Route(
            "GET", "users", "Find users, groups and domains to share with.",
            query: [Field("q", .text, "A part of a name.")],
            gives: .json(.fields([.required("items", .list(.fields([])))])), API.listRecipients),
        Route(
            "GET", "links/{code}",
            "Get a link. Requests for its files carry `?link=CODE`, and `&key=` if it has a "
                + "password.", gives: .json(.fields([.required("needs_password", .flag)])),
            API.showLink),
        Route(
            "POST", "links/{code}/open", "Get the key for a link's password.",
            takes: .json(.fields([.required("password", .text)])),
            gives: .json(.fields([.required("key", .text)])), API.openLink),

        Route(
            "GET", "search", "Find files by names, tags and more.",
            query: [
                Field("q", .text, "Words or word prefixes."),
                Field("type", .text, "`file`, `folder` or the start of a media type."),
                Field("mime", .text), Field("owner", .text, "The user who last modified the item."),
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
            "GET", "recent", "List the files that you saved recently.",
            query: [Field("limit", .integer(1...1_000))], gives: .json(.named("Page")),
            API.listRecent),
        Route(
            "GET", "starred", "List your starred items.",
            query: [Field("limit", .integer(1...1_000)), cursor], gives: .json(.named("Page")),
            API.listStarred),

        Route(
            "GET", "sync/changes",
            "List changes after a cursor; `0` is the start. Without one, get the latest cursor. "
                + "410 `resync` means that the cursor is too old, and 410 `rewound` that the "
                + "cluster was restored to an earlier state since.",
            query: changesQuery, gives: changes, API.listChanges),
        Route(
            "GET", "sync/changes/wait", "Wait for changes (long poll).",
            query: changesQuery + [Field("timeout", .integer(1...480), "Seconds.")], gives: changes,
            API.waitForChanges),
        Route(
            "GET", "events", "A WebSocket that sends a message whenever something has changed.",
            query: [Field("drive", .text)], statuses: [101], API.openEvents),
        Route(
            "GET", "activity", "List your drive's activity, newest first.",
            query: [Field("limit", .integer(1...1_000)), cursor], gives: .json(.named("Page")),
            API.listActivity),
        Route(
            "POST", "devices/register",
            "Register a device. Its id in `Cairn-Device` marks its changes.",
            takes: .json(
                .fields([
                    .required("device_name", .text), Field("device_type", .text),
                    Field("os", .text),
                ])), gives: .json(.fields([.required("device_id", .text)])), statuses: [201],
            API.registerDevice),
        Route(
            "GET", "devices", "List your devices.",
            gives: .json(.fields([.required("items", .list(.fields([])))])), API.listDevices),
        Route("DELETE", "devices/{device_id}", "Remove a device.", API.removeDevice),
        Route("GET", "openapi.json", "This document.", gives: .json(.fields([])), API.showDocument),
    ]

    private static let contentQuery = [
        Field("modified_at", .date), modeField,
        Field("sha256", .text, "The content's SHA-256 in hex, which is verified."), onConflict,
    ]
    private static let contentHeaders =
        conditions + [Field("Repr-Digest", .text, "`sha-256=:BASE64:` of the content; checked.")]
    private static let knownChecksum = Field(
        "checksum", .optional(.text),
        "SHA-256 of the bytes, in hex digits. Null if an upload in several chunks has stated "
            + "none, or was too large to verify.")

    private static let permission = JSONSchema.oneOf([
        "read", "comment", "write", "owner", "none", "upload",
    ])
    private static let linkFields = [
        Field("permission", permission), Field("expiry", .optional(.date)),
        Field("password", .optional(.text)), Field("download_limit", .optional(.count)),
    ]
    private static let changesQuery = [
        cursor, Field("since", .text, "The same as `cursor`."),
        Field("device_id", .text, "Omits the changes that this device made."),
        Field("drive", .text, "The first part of a file's id; defaults to your drive."),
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

    /// The paths that need no token.
    static let openPaths: Set<String> = [
        "login", "login/link", "openapi.json", "links/{code}", "links/{code}/open",
    ]

    static let shapes: [(String, JSONSchema)] = [
        (
            "File",
            .fields([
                .required("type", .oneOf(["file", "folder"])), .required("file_id", .text),
                .required("name", .text), .required("parent_folder_id", .optional(.text)),
                .required("created_at", .date), .required("modified_at", .date),
                .required("modified_by", .text, "A user id."), Field("size", .count),
                Field("version", .count), typeField, modeField, Field("etag", .text),
                knownChecksum, Field("child_count", .count), Field("trashed_at", .date),
                Field("version_created_at", .date, "When the cluster saved the current version."),
                Field("trashed_from", .text, "The folder from which the item was trashed."),
                Field("owner_id", .text),
                Field("description", .optional(.text)), Field("tags", .list(.text)),
                Field("starred", .flag), Field("permissions", .text),
                Field("owner_name", .text), Field("comment_count", .count),
                Field("modified_by_name", .text),
                Field("ancestors", .list(.fields([])), "The parent folders, from the top."),
                Field(
                    "blur_hash", .text,
                    "A placeholder for the thumbnail, once rendered (https://blurha.sh)."),
                Field("is_shared", .flag), Field("path", .text, "The parent folder's path."),
                Field("saved_at", .date, "When you saved the file. Only in `recent`."),
                Field("is_conflict", .flag, "Whether the file was saved as a conflicted copy."),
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
            "Page",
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
                    "effective_permission", permission,
                    "The result of all shares for this recipient."),
                .required("expires_at", .optional(.date)), .required("granted_by", .text),
                .required("granted_at", .date), Field("has_password", .flag),
                Field("download_limit", .optional(.count)), Field("download_count", .count),
                Field("is_disabled", .flag), Field("share_link", .text), Field("short_code", .text),
                Field("items", .list(.fields([])), "All shares, if several were created."),
            ])
        ),
        (
            "Version",
            .fields([
                .required("version_id", .text), .required("modified_at", .date),
                .required("modified_by", .text), .required("size", .count),
                .required("keep_forever", .flag), .required("etag", .text), knownChecksum,
                .required("client_modified_at", .date, "The file's time, as its client stated it."),
            ])
        ),
        (
            "User",
            .fields([
                .required("user_id", .text), .required("name", .text),
                .required("is_administrator", .flag),
                Field("display_name", .text, "The name that other users see."),
                Field("has_two_factor", .flag), Field("cluster_title", .text),
                Field("unread_count", .count, "The number of unread notifications."),
                Field(
                    "quota",
                    .fields([
                        .required("total", .count), .required("used", .count),
                        .required("reserved", .count, "Bytes reserved by uploads."),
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
                        .required("code", .text, "A machine-readable code."),
                        .required("message", .text, "A human-readable message."),
                        .required("details", .fields([])),
                    ]))
            ])
        ),
    ]
}
