internal import APIModel
internal import Administration
internal import Assembly
internal import Cluster
internal import Drive
internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import World

// Reads of one drive.
extension SharingTeam {
    func readItem() async throws {
        let id = anyItem()
        let (drive, visitor) = (id.drive.rawValue, visitor(of: id))
        let extras = OptionalItemMetadata(rawValue: draw(0...3))
        let model = shards.model(of: drive)
        let way = Array(model?.way(up: id.number).prefix { $0 != 2 }.prefix(draw(1...3)) ?? [1])
        let start = ItemID(drive, way.last ?? 1)
        let isMissing = chance(0.1)
        let path =
            way.dropLast().reversed().compactMap { model?.items[$0]?.name }
            + (isMissing ? ["missing"] : [])
        try await check("\(path) below \(start)", as: visitor) {
            if isMissing { throw DriveError(code: .noItem) }
            let view = try view(of: drive, for: visitor)
            _ = try view.item(start.number)
            return try view.lines(of: id.number, including: extras)
        } _: {
            try await $0.item(start, path: path, including: extras, for: $1).lines
        }
    }

    func listFolder() async throws {
        let id = chance(0.5) ? anyFolder(in: pick(drives)) : anyFolder(in: drives[0])
        let visitor = visitor(of: id)
        let order = ItemOrder(pick([.name, .size, .time, .type]), isDescending: chance(0.5))
        func expected(_ range: Range<Int>) throws -> [String] {
            let view = try view(of: id.drive.rawValue, for: visitor)
            _ = try view.item(id.number)
            let sorted = view.model.items.filter { $1.parent == id.number }.sorted {
                Self.sortKey($0.value, order.key) < Self.sortKey($1.value, order.key)
            }.map(\.key)
            return try (order.isDescending ? sorted.reversed() : sorted)
                .dropFirst(range.lowerBound).prefix(range.count).filter(view.isVisible)
                .map(view.line)
        }
        guard let number = maybe(0.25, [2, 2, 3, 20_000]) else {
            return try await checkPages("\(id) by \(order)", as: visitor) {
                try expected(0..<1_000)
            } _: {
                try await $0.list(id, by: order, $1, for: $2).text(\.line)
            }
        }
        let limit = draw(1...2)
        try await check("page \(number) of \(id) by \(order)", as: visitor) {
            try expected((number - 1) * limit..<number * limit)
        } _: {
            try await $0.list(id, by: order, PageRequest(limit: limit), pageNumber: number, for: $1)
                .elements.map(\.line)
        }
    }

    private static func sortKey(_ item: Model.Item, _ key: ItemOrder.Key) -> (
        UInt64, String, String
    ) {
        switch key {
        case .name: (0, "", item.name)
        case .size: (item.byteCount, "", item.name)
        case .time: (item.modified, "", item.name)
        case .type: (0, item.type ?? "", item.name)
        }
    }

    func listComments() async throws {
        let id = anyItem { !$0.comments.isEmpty }
        let visitor = visitor(of: id)
        try await checkPages("the comments on \(id)", as: visitor) {
            guard visitor.account != 0 else { throw DriveError(code: .forbidden) }
            return try view(of: id.drive.rawValue, for: visitor).item(id.number).comments
                .sorted { $0.key < $1.key }
                .map { joined([$0, $1.user, $1.text, $1.created, $1.changed, $1.replyTo]) }
        } _: {
            try await $0.comments(on: id, $1, for: $2).text {
                joined([
                    $0.id, $0.author.rawValue, $0.text, $0.created.stored, $0.edited?.stored,
                    $0.replyTo,
                ])
            }
        }
    }

    func listAccess() async throws {
        let (shared, principal) = anyGrant()
        let link = chance(0.3) ? try anyLink() : nil
        let id = link?.item ?? (chance(0.5) ? shared : anyItem())
        let (number, visitor) = (id.number, visitor(of: id))
        func visible() throws -> DriveView {
            let view = try view(of: id.drive.rawValue, for: visitor)
            _ = try view.item(number)
            guard visitor.account != 0 else { throw DriveError(code: .forbidden) }
            return view
        }
        try await check("the access list of \(id)", as: visitor) {
            let (view, countMax) = (try visible(), shards.limits.pageCountMax)
            let way = view.model.way(up: number)
            let grants = way.flatMap { holder in
                view.grants(on: holder).map { view.line(of: $0, on: holder, for: number) }
            }
            let links = way.flatMap { view.links(on: $0) }.map(view.line(ofLink:))
            let isCut = max(grants.count, links.count) > countMax
            return [joined([view.model.owner, view.model.effectiveRole(at: number), isCut])]
                + grants.prefix(countMax) + links.prefix(countMax)
        } _: {
            let list = try await $0.sharing.accessList(of: id, for: $1)
            return [joined([list.owner.rawValue, list.role, list.isTruncated])]
                + list.shares.map(\.line)
        }
        let share = try link?.share ?? ShareID(parsing: shareID(id, principal))
        try await check("the share \(share)", as: visitor) {
            let view = try visible()
            if let link { return [view.line(ofLink: link.link.token)] }
            let grant = view.grants(on: number).first { $0.principal == principal }
            return [
                grant.map { view.line(of: $0, on: number, for: number) } ?? Self.refused("no_share")
            ]
        } _: {
            [try await $0.sharing.share(share, for: $1).line]
        }
    }

    func listActivity() async throws {
        let id = chance(0.7) ? anyItem() : nil
        let visitor = id.map { self.visitor(of: $0) } ?? anyUser()
        let drive = id?.drive.rawValue ?? SharingDirectory.drive(of: visitor.account)
        try await checkPages("the activity of \(id?.description ?? "the drive")", as: visitor) {
            let view = try view(of: drive, for: visitor)
            if let id, !view.isVisible(id.number) {
                throw DriveError(code: view.model.isFeedOpen ? .noItem : .noDrive)
            }
            return view.model.activityLog(of: id?.number)
                .map { view.line(of: $0, withPath: false) }
        } _: {
            try await $0.feed.activity(of: id, $1, for: $2).text(\.line)
        }
    }

    // MARK: The caller's own drive

    func ownView(_ visitor: Visitor) throws -> DriveView {
        try view(of: SharingDirectory.drive(of: visitor.account), for: visitor)
    }

    func listSharedByMe() async throws {
        let visitor = anyUser()
        try await checkPages("the shared items", as: visitor) {
            let view = try ownView(visitor)
            return try view.numbers.reversed().filter(view.model.listsShares).compactMap { number in
                let shares =
                    view.grants(on: number).filter { $0.role != .denied }
                    .map { view.line(of: $0, on: number, for: number) }
                    + view.links(on: number, withExpired: false).map(view.line(ofLink:))
                return shares.isEmpty ? nil : try view.line(of: number) + shares.joined()
            }
        } _: {
            try await $0.sharing.sharedByMe($1, for: $2).text {
                $0.item.line + $0.shares.map(\.line).joined()
            }
        }
    }

    func listAudit() async throws {
        guard chance(0.5), let (link, id, share) = try anyLink() else {
            let visitor = anyUser()
            return try await checkPages("the audit trail", as: visitor) {
                let view = try ownView(visitor)
                return view.model.keptAudits().map { view.line(of: $0) }
            } _: {
                try await $0.auditTrail($1, for: $2).text(\.line)
            }
        }
        let visitor = chance(0.8) ? Visitor(account: id.drive.owner.rawValue) : anyUser()
        try await checkPages("the log of \(share)", as: visitor) {
            let view = try view(of: link.drive, for: visitor)
            guard view.isOwner else { throw DriveError(code: .forbidden) }
            return view.model.keptAudits(ofDownloads: true).filter { $0.link == link.token }
                .map { view.line(of: $0) }
        } _: {
            try await $0.accessLog(of: share, $1, for: $2).text(\.line)
        }
    }

    /// Asks the shard itself, because the model doesn't know access requests or what was read.
    private func notices(of account: UInt64) async throws -> NoticesAnswer? {
        let answer = try await retry { running in
            try await running.node.replicas.client.query(
                drive: SharingDirectory.drive(of: account), by: Schema.Actor(user: account),
                .notices(NoticesQuery(after: 0, countMax: 1_000)), until: running.deadline)
        }.get()
        guard case .notices(let found) = answer else { return nil }
        return found
    }

    func listNotifications() async throws {
        await settle()
        let (visitor, before) = (anyUser(), fingerprint)
        guard let found = try await notices(of: visitor.account), fingerprint == before else {
            return
        }
        do { try await check(found, of: visitor) } catch {
            // Security alerts come from a background job, which the models don't know.
            if try await notices(of: visitor.account)?.last == found.last { throw error }
        }
    }

    private func check(_ found: NoticesAnswer, of visitor: Visitor) async throws {
        let drive = DriveID(rawValue: SharingDirectory.drive(of: visitor.account))
        var ids: [UInt64: String] = [:]
        try await checkPages("the notifications", as: visitor) {
            found.notices.reversed().map { notice in
                let row = notice.row
                let isAsking = row.kind == .accessRequested && row.user != directory.disabled
                return joined([
                    row.kind, row.time, notice.sequence <= found.seen, row.user,
                    row.item.map { ItemID(row.drive ?? drive.rawValue, $0) },
                    row.item == nil ? nil : row.name,
                    isAsking ? row.user.map(directory.userName) : nil,
                ])
            }
        } _: {
            try await $0.feed.notifications($1, for: $2).text {
                ids[$0.time.stored] = $0.id
                return joined([
                    $0.kind, $0.time.stored, $0.isRead, $0.user?.rawValue, $0.item?.id,
                    $0.item?.name, $0.requester,
                ])
            }
        }
        guard let notice = maybe(0.5, found.notices), let id = ids[notice.row.time],
            found.notices.count(where: { $0.row.time == notice.row.time }) == 1
        else { return }
        let see = DriveOperationAction.seeNotices(SeeNotices(last: notice.sequence))
        let isRead = try await change(Intention("reading \(id)", in: drive, by: visitor, [see])) {
            try await $0.feed.markNotificationsRead(upTo: id, for: $1)
            return []
        }
        guard isRead else { return }
        try await check("the usage", as: visitor) {
            let model = try ownView(visitor).model
            let unreadCount = found.last - max(found.seen, notice.sequence)
            return [joined([SharingDirectory.quota, model.byteCountUsed, unreadCount])]
        } _: {
            let usage = try await $0.usage(for: $1)
            return [joined([usage.quota, usage.used, usage.unreadNotificationCount])]
        }
    }

    /// A request for access reaches the owner, and its answer doesn't tell whether the item exists.
    func requestAccess() async throws {
        await settle()
        let (visitor, key) = (anyUser(), RequestKey(newAddress()))
        let id =
            chance(0.8)
            ? anyItem() : ItemID(SharingDirectory.drive(of: directory.administrator), 99)
        let result = try await send(as: visitor, key: key) {
            try await $0.feed.requestAccess(to: id, for: $1)
        }
        try compare("a request for \(id)", lines { try result.map { [] }.get() }, [])
        let (owner, before) = (id.drive.owner.rawValue, fingerprint)
        guard owner != visitor.account, id.number != 1,
            shards.model(of: id.drive.rawValue)?.way(up: id.number).last == 1,
            let found = try await notices(of: owner), fingerprint == before
        else { return }
        let isNotified = found.notices.contains {
            $0.sequence > found.seen && $0.row.kind == .accessRequested
                && $0.row.user == visitor.account && $0.row.item == id.number
        }
        guard isNotified else { throw Flaw(text: "the request of \(visitor) for \(id) is lost") }
    }

    // MARK: Administrators

    func administer() async throws {
        let visitor = chance(0.85) ? Visitor(account: directory.administrator) : anyUser()
        func ownersViews() throws -> [(account: UInt64, view: DriveView?)] {
            guard visitor.account == directory.administrator else {
                throw DriveError(code: .forbidden)
            }
            return directory.accounts.map { ($0, try? ownView(Visitor(account: $0))) }
        }
        guard let text = maybe(0.4, ["", "user1", ".org"]) else {
            return try await checkPages("all links", as: visitor, isLimited: false) {
                try ownersViews().compactMap(\.view).flatMap { view in
                    view.numbers.reversed().filter(view.model.listsShares)
                        .flatMap { view.links(on: $0, withExpired: false) }.map(view.line(ofLink:))
                }
            } _: {
                try await $0.sharing.allLinks($1, for: $2).text(\.line)
            }
        }
        try await checkPages("the accounts with `\(text)`", as: visitor) {
            try ownersViews().filter {
                text.isEmpty
                    || directory.users.contains($0.account)
                        && directory.email(of: $0.account).contains(text)
            }
            .map { joined([$0.account, $0.view?.model.byteCountUsed ?? 0]) }
        } _: { files, page, caller in
            let list = API.ListAccounts {
                ($0.text, $0.paging.limit, $0.paging.cursor) = (text, page.limit, page.cursor)
            }
            let found = try await Administration(files.authenticator) { _, _ in nil }.perform(
                list, for: caller)
            if found.items.contains(where: { $0.used == nil }) {
                throw Failure.notDone(.noLeader, "no usage")
            }
            return TextPage(
                lines: found.items.map { joined([$0.id, $0.used ?? 0]) }, cursor: found.cursor,
                total: nil)
        }
    }
}
