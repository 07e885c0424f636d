package import Identity
package import Schema
package import World

package struct UserNotification: Sendable {
    package enum Kind: Sendable, CaseIterable {
        case shared, commented, conflict, quota, accessRequested, infected, security, linkUpload
        case damaged
    }

    package let id: String
    package let kind: Kind
    package let time: WallTime
    package let isRead: Bool
    package let user: AccountID?
    package let item: (id: ItemID, name: String)?
    /// The user name of the account that requests access, if this is an access request and that
    /// account is active.
    package let requester: String?
    package let text: String
    package let alert: SecurityAlert?
}

// A user's notifications, such as of shares, comments and access requests.
extension Feed {
    /// Lists the caller's notifications, newest first.
    package func notifications(_ page: PageRequest, for caller: Caller) async throws -> ResultPage<
        UserNotification
    > {
        let scope = CursorScope("notifications", [], for: caller)
        var last = try await notices(NoticesQuery(after: .max, countMax: 1), caller).last
        if let start = try await files.number(of: page.cursor, in: scope) {
            last = min(last, start)
        }
        let after = last - min(last, UInt64(page.limit))
        let found = try await notices(
            NoticesQuery(after: after, countMax: UInt32(clamping: page.limit)), caller)
        var elements: [UserNotification] = []
        var requesters: [UInt64: String?] = [:]
        for notice in found.notices.reversed() where notice.sequence <= last {
            let row = notice.row
            let requester = row.kind == .accessRequested ? row.user : nil
            if let requester, requesters[requester] == nil {
                requesters[requester] = .some(await activeUserName(of: requester))
            }
            let drive = row.drive.map { DriveID(rawValue: $0) } ?? caller.drive
            var alert: SecurityAlert?
            if let stored = row.alert {
                alert = await files.authenticator.notifier.describe(stored)
            }
            elements.append(
                UserNotification(
                    // Like a feed cursor, a notification's id identifies the cluster's history, so
                    // that an id from before a restore or rollback is detected.
                    id: try await files.withHistory("\(notice.sequence)-\(row.time)"),
                    kind: UserNotification.Kind(row.kind),
                    time: WallTime(stored: row.time), isRead: notice.sequence <= found.seen,
                    user: row.user.map { AccountID(rawValue: $0) },
                    item: row.item.map { (ItemID(drive: drive, number: $0), row.name ?? "") },
                    requester: requester.flatMap { requesters[$0] ?? nil },
                    text: await sentence(for: row), alert: alert))
        }
        let hasMore = after > 0 && found.notices.first?.sequence == after + 1
        return ResultPage(
            elements: elements,
            cursor: try await files.cursor(atNumber: hasMore ? after : nil, in: scope)
        )
    }

    /// Marks a notification and all earlier ones as read. The id `0` precedes the first
    /// notification.
    package func markNotificationsRead(upTo id: String, for caller: Caller) async throws {
        var seen = SeeNotices(last: 0)
        if id != "0" {
            let numbers = try await files.withoutHistory(id).split(separator: "-").map {
                UInt64($0)
            }
            guard numbers.count == 2, let last = numbers[0], let time = numbers[1] else {
                throw DriveError(code: .cursorInvalid)
            }
            seen = SeeNotices(last: last, time: time)
        }
        _ = try await files.change(
            .seeNotices(seen), in: caller.drive, caller, request: caller.request)
    }

    /// Asks the item's owner for access. It succeeds whether or not the item exists. So it stores no
    /// answer for a retry, with which strangers could fill any drive.
    package func requestAccess(to item: ItemID, for caller: Caller) async throws {
        do {
            _ = try await files.change(
                .requestAccess(RequestAccess(item: item.number)), in: item.drive, caller,
                request: nil)
        } catch let error as DriveError where error.code == .noDrive {}
    }

    package func notices(_ question: NoticesQuery, _ caller: Caller) async throws -> NoticesAnswer {
        try await files.query(question, in: caller.drive, caller)
    }

    private func activeUserName(of account: UInt64) async -> String? {
        guard
            case .account(let found)? = try? await files.directory.ask(
                .account(AccountQuery(account: account))),
            found.account.row.status == .active
        else { return nil }
        return found.account.row.name
    }
}

extension UserNotification.Kind {
    init(_ stored: NoticeKind) {
        self =
            switch stored {
            case .shared: .shared
            case .commented: .commented
            case .conflict: .conflict
            case .quota: .quota
            case .accessRequested: .accessRequested
            case .infected: .infected
            case .security: .security
            case .linkUpload: .linkUpload
            case .damaged: .damaged
            }
    }
}
