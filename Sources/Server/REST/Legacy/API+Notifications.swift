internal import Drive
internal import Files
internal import HTTP
internal import JSON
internal import Schema

// Handlers for a user's notifications: shares, comments, conflicts, quota warnings and access
// requests.
extension API {
    static let notificationRoutes = [
        Route(
            "GET", "notifications",
            "List your notifications, newest first.",
            query: [Field("limit", .integer(1...1_000))],
            gives: .json(.fields([.required("items", .list(notification))])), API.listNotifications),
        Route(
            "POST", "notifications/read", "Mark this notification and all earlier ones as read.",
            takes: .json(.fields([.required("notification_id", .text)])), API.markNotificationsRead),
        Route(
            "POST", "access-requests",
            "Ask the owner for access. The answer is the same whether or not the file exists.",
            takes: .json(.fields([.required("resource_id", .text)])), API.requestAccess),
    ]

    private static let notification = JSONSchema.fields([
        .required("notification_id", .text),
        .required(
            "type", .oneOf(["shared", "commented", "conflict", "quota", "access_requested"])),
        .required("time", .date), .required("is_read", .flag), Field("user_name", .text),
        Field("share_with", .text, "Of a request for access: the name to share with."),
        Field("file_id", .text), Field("name", .text),
    ])

    private func listNotifications(_ call: APICall) async throws -> Response {
        let countMax = try call.limit(100)
        let last = try await notices(NoticesQuery(after: .max, countMax: 1), call).last
        let query = NoticesQuery(after: last - min(last, UInt64(countMax)), countMax: countMax)
        let page = try await notices(query, call)
        var items: [JSONValue] = []
        for notice in page.notices.reversed() {
            items.append(try await described(notice, isSeen: notice.sequence <= page.seen, call))
        }
        return .json(object([("items", array(items))]))
    }

    private func notices(_ query: NoticesQuery, _ call: APICall) async throws -> NoticesAnswer {
        let answer = try await files.ask(.notices(query), in: call.person.drive, call.person)
        guard case .notices(let page) = answer else { throw DriveError(code: .malformed) }
        return page
    }

    private func described(_ notice: Notice, isSeen: Bool, _ call: APICall) async throws
        -> JSONValue
    {
        let row = notice.row
        let id = FeedCursor(sequence: notice.sequence, time: row.time).text(epoch: epoch)
        var members: [(String, JSONValue.Content)] = [
            ("notification_id", .string(id)),
            ("type", .string(row.kind == .accessRequested ? "access_requested" : "\(row.kind)")),
            ("time", .string(time(row.time))), ("is_read", .boolean(isSeen)),
        ]
        if let item = row.item {
            let id = ItemID(drive: row.drive ?? call.person.drive, number: item)
            members += [("file_id", .string(id.text)), ("name", .string(row.name ?? ""))]
        }
        guard let user = row.user else { return object(members) }
        members.append(("user_name", .string(await directory.name(of: user))))
        if row.kind == .accessRequested,
            let sender = try await logins.account(AccountQuery(account: user))?.account.row,
            sender.status == .active
        {
            members.append(("share_with", .string(sender.name)))
        }
        return object(members)
    }

    private func markNotificationsRead(_ call: APICall) async throws -> Response {
        let last = try FeedCursor(await call.body().required("notification_id"), epoch: epoch)
        _ = try await files.change(
            .seeNotices(SeeNotices(last: last.sequence, time: last.time)), in: call.person.drive,
            call.person, request: call.requestID)
        return .noContent
    }

    private func requestAccess(_ call: APICall) async throws -> Response {
        let id = try call.item(await call.body().required("resource_id"))
        do {
            _ = try await files.change(
                .requestAccess(RequestAccess(item: id.number)), in: id.drive, call.person,
                request: call.requestID)
        } catch let error as DriveError where error.code == .noDrive {}
        return .noContent
    }
}
