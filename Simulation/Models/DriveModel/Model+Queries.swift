internal import Drive
package import Schema

// The model's checks of query answers.
extension Model {
    /// Whether the answer is valid for the current state. The pages of a list must be joined.
    package func agrees(
        with answer: DriveQueryAnswerAnswer, to query: DriveQuery
    ) -> Bool {
        var model = self
        model.actor = query.actor
        model.time = query.time
        do throws(Refusal) {
            return try model.isRight(answer, to: query.question)
        } catch {
            guard case .refused(let refused) = answer else { return false }
            return refused.code == error.code
        }
    }

    private func isRight(
        _ answer: DriveQueryAnswerAnswer, to question: DriveQueryQuestion
    ) throws(Refusal) -> Bool {
        switch (question, answer) {
        case (.stat(let query), _): try isRight(answer, to: query)
        case (.list(let query), _): try isRight(answer, to: query)
        case (.trashed, .list(let told)):
            told.cursor == nil
                && told.items.map(\.entry.item).sorted()
                    == visibleChildren(of: 2).filter { $0.item.trashed?.user == actor.user }
                    .map(\.number)
        case (.versions(let query), _): try isRight(answer, to: query)
        case (.manifest(let query), _): try isRight(answer, to: query)
        case (.upload(let query), _): try isRight(answer, to: query)
        case (.multiparts(let query), _): try isRight(answer, to: query)
        case (.parts(let query), _): try isRight(answer, to: query)
        case (.uploads(let query), .uploads(let told)): isRight(told, to: query)
        case (.mayUpload(let begin), _): try isRight(answer, to: begin)
        case (.knownChunks(let query), _): try isRight(answer, to: query)
        case (.request(let query), _): try isRight(answer, to: query)
        case (.locks(let query), _): try isRight(answer, to: query)
        case (.link(let query), _): try isRight(answer, to: query)
        case (.access(let query), _): try isRight(answer, to: query)
        case (.changes(let query), _): try isRight(answer, to: query)
        case (.comments(let query), .comments(let told)):
            try self.item(query.item).comments.sorted { $0.key < $1.key }.map(\.value)
                == told.comments.map(\.comment)
        case (.comments(let query), _): try !isThere(query.item)
        case (.search(let query), _) where query.folder.map { role(at: $0) == nil } ?? false:
            throw Refusal(code: .noItem)
        case (.search(let query), .found(let told)):
            isRight(told, finding: found(query))
                && (query.order != .size || isSortedBySize(told.items, query.isDescending == true))
        case (.stars, _) where actor.user == 0: throw Refusal(code: .forbidden)
        case (.stars, .found(let told)): isRight(told, finding: starredItems)
        case (.activity(let query), _): try isRight(answer, to: query)
        case (.notices, .notices(let told)):
            try ownersOnly() && agrees(with: told.notices.map(\.row))
        case (.audit(let query), .audit(let told)):
            try ownersOnly()
                && told.items.map(\.row)
                    == keptAudits(ofDownloads: query.isAboutDownloads == true)
        case (.notices, _), (.audit, _): try !ownersOnly()
        case (.driveStat, .driveStat(let told)):
            try ownersOnly() && told.drive.byteCountUsed == byteCountUsed
                && told.drive.byteCountOfMetadata == byteCountOfMetadata
                && told.drive.byteCountReserved == byteCountReserved
                && told.drive.byteCountMax == byteCountMax
        case (.driveStat, _): try !ownersOnly()
        case (.devices(let query), .devices(let told)):
            try ownersOnly()
                && told.devices.map(\.row)
                    == devices.filter { $0.key == query.device ?? $0.key }.sorted {
                        $0.key < $1.key
                    }.map(\.value)
        case (.devices, _): try !ownersOnly()
        case (.shared, .shared(let told)):
            try ownersOnly() && told.items == sharedItems && told.cursor == nil
        case (.shared, _): try !ownersOnly()
        case (.shares, .shares(let told)): try ownersOnly() && isRight(told)
        case (.shares, _): try !ownersOnly()
        default: false
        }
    }

    private func isSortedBySize(_ items: [ItemInfo], _ isDescending: Bool) -> Bool {
        let sizes = items.map { $0.entry.byteCount ?? 0 }
        return sizes == sizes.sorted { isDescending ? $0 > $1 : $0 < $1 }
    }

    private var starredItems: Set<UInt64> {
        let starred = items.filter { $0.value.stars.contains(actor.user) }.keys
        return Set(starred.filter { way(up: $0).contains(1) && role(at: $0) != nil })
    }

    private func isRight(
        _ answer: DriveQueryAnswerAnswer, to query: RequestQuery
    ) throws(Refusal) -> Bool {
        let request = Request(user: actor.user, id: query.request)
        let known = requests.last { $0.request == request && time <= $0.time + limits.requestTime }
        if let known, known.digest != query.digest { throw Refusal(code: .requestReused) }
        return answer == .request(RequestAnswer(answer: known?.answer))
    }

    /// An actor who may not share the item learns of no other collaborator.
    private func isRight(_ told: CollaboratorList?, on number: UInt64) -> Bool {
        let way = way(up: number)
        guard way.contains(1), let own = actor.user == owner ? .owner : right(along: way)?.role
        else { return told?.items == [] }
        guard let told, isEditor(own) else {
            let principal = Principal(kind: .user, number: actor.user)
            return told?.items == [CollaboratorInfo(principal: principal, role: own)]
        }
        let grants = withOriginalsBeside(way).flatMap { (items[$0] ?? deleted[$0])?.grants ?? [] }
        return told.isCut == (grants.count > limits.collaboratorCountMax)
            && told.items.allSatisfy { $0.role == role(of: $0.principal, along: way) }
            && grants.allSatisfy { grant in
                told.isCut || role(of: grant.principal, along: way) == nil
                    || told.items.contains { Self.isSame($0.principal, grant.principal) }
            }
    }

    private func role(of principal: Principal, along way: [UInt64]) -> AccessRole? {
        var other = self
        other.actor = Actor(only: principal)
        return other.right(along: way)?.role
    }

    private var sharedItems: [SharedItem] {
        shared.filter { $0.value.expires ?? .max > time }
            .sorted { ($0.key.drive, $0.key.item) < ($1.key.drive, $1.key.item) }
            .map { SharedItem(drive: $0.key.drive, item: $0.key.item, shared: $0.value) }
    }

    /// Throws if the actor may not see the item.
    func item(_ number: UInt64) throws(Refusal) -> Item {
        guard role(at: number) != nil, let item = items[number] else {
            throw Refusal(code: .noItem)
        }
        return item
    }

    private func isThere(_ number: UInt64) throws(Refusal) -> Bool {
        _ = try item(number)
        return true
    }

    private func ownersOnly() throws(Refusal) -> Bool {
        guard actor.user == owner else { throw Refusal(code: .noDrive) }
        return true
    }

    private func isRight(
        _ answer: DriveQueryAnswerAnswer, to query: StatQuery
    ) throws(Refusal) -> Bool {
        let number =
            query.path.map { self.number(at: $0, below: query.item ?? 1) } ?? query.item ?? 1
        if query.path != nil, let start = query.item { _ = try self.item(start) }
        let item = try item(number)
        guard case .stat(let told) = answer else { return false }
        return told.role == role(at: number) && isSame(told.info, number, item)
            && told.details == item.details && told.isStarred == item.stars.contains(actor.user)
            && (told.mayBeLocked == true) == !locks.isEmpty
            && (query.wantsChanges != true || isUpToDate(told.info))
            && (query.wantsCollaborators != true || isRight(told.collaborators, on: number))
            && (query.wantsAncestors != true
                || told.ancestors.map(\.item)
                    == way(up: number).dropFirst().prefix { role(at: $0) != nil }.reversed())
    }

    /// The slash-separated path from the root. Nil for an item in the trash.
    package func path(of number: UInt64) -> String? {
        let way = way(up: number)
        guard way.last == 1 else { return nil }
        return way.dropLast().reversed().compactMap { items[$0]?.name }.joined(separator: "/")
    }

    /// Returns 0 if the path doesn't exist. None starts at the trash, where names may repeat.
    private func number(at path: String, below start: UInt64) -> UInt64 {
        guard start != WellKnownItem.trash else { return 0 }
        return path.split(separator: "/").reduce(start) { folder, name in
            children(of: folder).first { Array($0.item.name.utf8) == Array(name.utf8) }?.number ?? 0
        }
    }

    private func isSame(_ info: ItemInfo, _ number: UInt64, _ item: Item) -> Bool {
        let entry = info.entry
        return info.parent == item.parent && info.name.utf8.elementsEqual(item.name.utf8)
            && entry.item == number && entry.kind == item.kind && entry.created == item.created
            && entry.modified == item.modified && entry.user == item.user
            && entry.revision == item.revision && entry.type == item.type
            && entry.blurHash == item.blurHash && entry.mode == item.mode
            && entry.byteCount ?? 0 == item.byteCount && entry.version ?? 0 == item.versionLast
            && info.trashed == item.trashed && entry.checksum == item.versions.last?.checksum
            && item.versions.last.map { toldDigest(of: $0) == entry.digest } ?? true
            && entry.hasAccess ?? false
                == (!item.grants.isEmpty || links.values.contains { $0.item == number })
    }

    /// Whether a folder's entry includes the latest change below it.
    private func isUpToDate(_ info: ItemInfo) -> Bool {
        info.entry.kind != .folder
            || info.entry.folder?.changeLast == items[info.entry.item]?.changeLast
    }

    /// The order of the trash isn't checked, because only the drive knows its sort keys.
    private func isRight(
        _ answer: DriveQueryAnswerAnswer, to query: ListQuery
    ) throws(Refusal) -> Bool {
        if try item(query.folder).kind != .folder { throw Refusal(code: .notAFolder) }
        guard case .list(let told) = answer else { return false }
        guard query.folder != 2 else {
            let count = max(0, children(of: 2).count - Int(query.skippedCount ?? 0))
            return told.items.count == count
                && told.items.allSatisfy { info in
                    let number = info.entry.item
                    return items[number].map { isSame(info, number, $0) } ?? false
                }
        }
        let sorted = sorted(children(of: query.folder), by: query.order)
        let listed = (query.isDescending ? sorted.reversed() : sorted)
            .dropFirst(Int(query.skippedCount ?? 0)).filter { role(at: $0.number) != nil }
        // A page can't always tell how many children are hidden from a user other than the owner.
        let isWhole =
            query.skippedCount == nil
            && sorted.count <= min(Int(query.countMax), limits.pageCountMax)
        let isCountRight =
            told.visibleCount.map { $0 == visibleChildren(of: query.folder).count }
            ?? (!isWhole && actor.user != owner)
        return told.cursor == nil && told.items.count == listed.count
            && told.childCount == children(of: query.folder).count
            && isCountRight
            && zip(told.items, listed).allSatisfy { info, child in
                isSame(info, child.number, child.item)
                    && info.isStarred ?? false == child.item.stars.contains(actor.user)
            }
            && (query.wantsChanges != true || told.items.allSatisfy(isUpToDate))
    }

    private func isRight(
        _ answer: DriveQueryAnswerAnswer, to query: VersionsQuery
    ) throws(Refusal) -> Bool {
        let item = try item(query.item)
        try require(.editor, at: query.item)
        if item.kind != .file { throw Refusal(code: .notAFile) }
        guard case .versions(let told) = answer, told.versions.count == item.versions.count else {
            return false
        }
        return zip(told.versions.reversed(), item.versions).allSatisfy { told, own in
            told.number == own.number && told.isKept == own.isKept
                && told.version.byteCount == own.byteCount && told.version.created == own.created
                && told.version.digest == toldDigest(of: own)
        }
    }

    private func isRight(
        _ answer: DriveQueryAnswerAnswer, to query: LinkQuery
    ) throws(Refusal) -> Bool {
        guard let link = links[query.token], !link.isDisabled, link.isEnded != true,
            link.expires ?? .max > time,
            way(up: link.item).contains(1)
        else { throw Refusal(code: .noLink) }
        guard case .link(let told) = answer else { return false }
        return told.link == link
    }

    private func isRight(
        _ answer: DriveQueryAnswerAnswer, to query: AccessQuery
    ) throws(Refusal) -> Bool {
        _ = try item(query.item)
        if actor.user == 0 { throw Refusal(code: .forbidden) }
        guard case .access(let told) = answer else { return false }
        let way = way(up: query.item)
        let grants = withOriginalsBeside(way).flatMap { step in
            ((items[step] ?? deleted[step])?.grants ?? []).filter { $0.expires ?? .max > time }
                .map { GrantInfo(item: step, grant: $0, role: role(of: $0.principal, along: way)) }
        }
        let links = links.filter { way.contains($0.value.item) }
        return (told.isCut || max(grants.count, links.count) <= limits.pageCountMax)
            && isListed(told, grants, links, along: way)
    }

    private func isListed(
        _ told: AccessAnswer, _ grants: [GrantInfo], _ links: [FixedBytes<32>: LinkRow],
        along way: [UInt64]
    ) -> Bool {
        told.grants.count == min(grants.count, limits.pageCountMax)
            && told.grants.allSatisfy(grants.contains)
            && told.links.count == min(links.count, limits.pageCountMax)
            && told.links.allSatisfy { info in
                guard let link = links[info.token] else { return false }
                var visitor = self
                let isOwn = link.grantedBy == actor.user
                visitor.actor = Actor(
                    user: 0,
                    link: ActorLink(
                        token: info.token, password: link.password,
                        groups: isOwn ? actor.groups : [], domain: isOwn ? actor.domain : nil))
                return info.role == (way.contains(2) ? nil : visitor.linkRole(along: way))
            }
    }

    /// Whether the item is in the tree, wasn't trashed by the owner, or has conflicted copies.
    package func listsShares(of number: UInt64) -> Bool {
        let way = way(up: number)
        return way.contains(1) || way.dropLast().last.flatMap { items[$0]?.trashed?.user } != owner
            || (Array(items.values) + deleted.values).contains { $0.accessOf == number }
    }

    /// Checks that a single page lists all shared items.
    private func isRight(_ told: SharesAnswer) -> Bool {
        let shared = items.keys.sorted(by: >).filter(listsShares)
            .map { number in
                (
                    number, live(number).filter { $0.role != .denied },
                    links.filter { $0.value.item == number && $0.value.expires ?? .max > time }
                )
            }
            .filter { !$0.1.isEmpty || !$0.2.isEmpty }
        return told.before == nil && told.items.map(\.info.entry.item) == shared.map(\.0)
            && zip(told.items, shared).allSatisfy { item, own in
                item.grants.count == min(own.1.count, limits.pageCountMax)
                    && item.links.count == own.2.count
                    && item.grants.allSatisfy { own.1.contains($0.grant) }
                    && item.links.allSatisfy { own.2[$0.token] != nil }
            }
    }

    /// The questions that aren't about one item.
    var generalQuestions: [DriveQueryQuestion] {
        let first = UInt64(changes.count) - min(UInt64(changes.count), limits.changeCountMax)
        var questions: [DriveQueryQuestion] = [
            .driveStat(DriveStatQuery()), .devices(DevicesQuery()),
            .shared(SharedQuery(countMax: 1_000)), .shares(SharesQuery(countMax: 1_000)),
            .changes(ChangesQuery(after: first, countMax: 1_000)),
            .activity(ActivityQuery(user: 20, countMax: 1_000)),
            .notices(NoticesQuery(after: 0, countMax: 1_000)),
            .audit(DriveAuditQuery(countMax: 1_000)),
            .audit(DriveAuditQuery(countMax: 1_000, isAboutDownloads: true)),
            .uploads(UploadsQuery(countMax: 1_000)), .trashed(TrashedQuery(countMax: 1_000)),
            .search(SearchQuery(kind: .folder, countMax: 1_000)),
            .search(SearchQuery(type: "image", countMax: 1_000)),
            .search(SearchQuery(countMax: 1_000, nameExtension: "txt")),
            .search(SearchQuery(user: 20, byteCountMin: 100, countMax: 1_000)),
            .search(SearchQuery(text: "a", modifiedMax: 9, countMax: 1_000)),
            .search(SearchQuery(countMax: 1_000, folder: items.keys.max(), order: .size)),
            .search(SearchQuery(countMax: 1_000, folder: 1, order: .size)),
        ]
        for (text, tag) in [
            ("a", nil), ("b", nil), ("É", nil), ("日", nil), ("tx x", nil), (nil, "RED"),
            ("a", "blue"), ("a b", nil),
        ] as [(String?, String?)] {
            questions.append(.search(SearchQuery(text: text, tag: tag, countMax: 1_000)))
        }
        questions += Workload.tokens.map { .link(LinkQuery(token: $0)) }
        questions += uploads.keys.sorted().map { .upload(UploadQuery(upload: $0, page: 0)) }
        questions.append(.knownChunks(KnownChunksQuery(chunks: Workload.chunkIDs.flatMap(\.self))))
        return questions
    }

    /// Queries that together show each actor everything it may see.
    package func everyQuery(
        drive: UInt64, as actors: [Actor], time: UInt64
    ) -> [DriveQuery] {
        var questions = generalQuestions
        for number in items.keys.sorted() + deleted.keys.sorted() {
            questions += Self.questions(about: number)
            if let path = path(of: number) { questions.append(.stat(StatQuery(path: path))) }
        }
        return actors.flatMap { actor in
            questions.map { DriveQuery(drive: drive, actor: actor, time: time, question: $0) }
        }
    }

    package static func questions(about item: UInt64) -> [DriveQueryQuestion] {
        [
            .stat(StatQuery(item: item, wantsChanges: true, wantsAncestors: true)),
            .versions(VersionsQuery(item: item, countMax: 1_000)),
            .manifest(ManifestQuery(item: item, page: 0)),
            .manifest(ManifestQuery(item: item, version: 1, page: 0)),
            .comments(CommentsQuery(item: item, countMax: 200)),
            .access(AccessQuery(item: item)),
            .activity(ActivityQuery(item: item, countMax: 1_000)),
        ]
            + [ListOrder.name, .size, .time, .type].map {
                .list(
                    ListQuery(
                        folder: item, order: $0, isDescending: item % 2 == 0, countMax: 1_000,
                        wantsChanges: true))
            }
    }
}
