internal import Crypto
internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import World

// Changes of items, comments and devices.
extension SharingTeam {
    private static let itemCountMax = 12
    static let names = ["a", "ab.txt", "b ab.png", "b", "c a.txt", "cd.png", "d", "e.md"]
    static let tags = ["red", "blue"]
    private static let mediaTypes = ["text/plain", "image/png", "image/gif"]
    /// Modification times that clients state.
    static let times: [UInt64] = [1_000, 2_000, 3_000]

    func create() async throws {
        let drive = drives[chance(0.5) ? 0 : draw(0...3)]
        let (parent, name) = (anyFolder(in: drive), pick(Self.names))
        let (visitor, modified) = (visitor(of: parent), maybe(0.3, Self.times))
        let (time, mode) = (modified.map { WallTime(stored: $0) }, maybe(0.3, [0o600 as UInt32]))
        guard shards.model(of: drive)?.items.count ?? 0 < Self.itemCountMax || name == "ab.txt"
        else { return try await update() }
        if name.contains(".") { return try await upload(name, to: parent, visitor) }
        let create = CreateItem(
            parent: parent.operand, name: name, kind: .folder, onClash: .refuse, modified: modified,
            mode: mode)
        var intention = Intention(
            "creating \(name) in \(parent)", in: parent.drive, by: visitor, [.create(create)])
        intention.answer = { try $0.lines(of: $1[0].item ?? 0) }
        try await change(intention) {
            try await $0.createFolder(name, in: parent, modified: time, mode: mode, for: $1).lines
        }
    }

    private func upload(_ name: String, to parent: ItemID, _ visitor: Visitor) async throws {
        var data = (0..<draw(1...4)).map { _ in UInt8(draw(0...255)) }
        if hasSearch { data = Array(pick(Self.texts).utf8) }
        let hash = unsafe SHA256.digest(of: data.span.bytes)
        var file = UploadRequest(.name(name, in: parent))
        (file.byteCount, file.mediaType) = (data.count, pick(Self.mediaTypes))
        let content = Schema.Content(
            checksum: FixedBytes(bytes: hash.bytes), source: .small(SmallContent(data: data)))
        let write = WriteFile(
            item: parent.operand, name: name, content: content, type: file.mediaType)
        var intention = Intention(
            "saving \(name) in \(parent)", in: parent.drive, by: visitor, [.write(write)])
        let isHidden = visitor.link.flatMap(row)?.isUploadOnly == true
        intention.answer = { isHidden ? [] : [try $0.line(of: $1[0].item ?? 0)] }
        try await change(intention) { [file] in
            let saved = try await $0.uploads.upload(file, from: InMemoryByteSource(data), for: $1)
            return saved.item.map { [$0.line] } ?? []
        }
    }

    func update() async throws {
        let id = anyItem()
        let (visitor, modified) = (visitor(of: id), maybe(0.15, Self.times))
        let update = ItemUpdate(
            name: maybe(0.25, Self.names), parent: maybe(0.3, [anyFolder(in: id.drive.rawValue)]),
            description: maybe(0.15, ["", "old", "new"]),
            tags: maybe(0.25, [[], ["red"], ["blue"], Self.tags]),
            isStarred: maybe(0.4, [true, true, false]),
            modified: modified.map { WallTime(stored: $0) },
            mediaType: maybe(0.05, Self.mediaTypes), mode: maybe(0.1, [0o644, 0o755]))
        var operations = Self.actions(of: update, on: id.operand).map { DriveOperation(action: $0) }
        guard !operations.isEmpty else {
            return try await check("an empty update of \(id)", as: visitor) {
                try view(of: id.drive.rawValue, for: visitor)
                    .lines(of: id.number, including: .collaborators)
            } _: {
                try await $0.update(id, update, for: $1)?.lines ?? []
            }
        }
        let (precondition, expectations) = drawPrecondition(of: id)
        operations[0].expectations = expectations
        var intention = Intention("\(update) of \(id)", in: id.drive, by: visitor)
        intention.operations = { _ in operations }
        intention.answer = { view, _ in
            (try? view.lines(of: id.number, including: .collaborators)) ?? []
        }
        try await change(intention) {
            try await $0.update(id, update, if: precondition, for: $1)?.lines ?? []
        }
    }

    private static func actions(of update: ItemUpdate, on item: ItemReference)
        -> [DriveOperationAction]
    {
        let move = MoveItem(
            item: item, parent: update.parent?.operand, name: update.name, onClash: .refuse)
        let details = SetDetails(
            item: item, description: update.description, tags: update.tags ?? [],
            modified: update.modified?.stored, type: update.mediaType, mode: update.mode,
            replacesTags: update.tags.map { _ in true })
        let actions: [DriveOperationAction?] = [
            move.parent == nil && move.name == nil ? nil : .move(move),
            details == SetDetails(item: item) ? nil : .setDetails(details),
            update.isStarred.map { .setStar(SetStar(item: item, isStarred: $0)) },
        ]
        return actions.compactMap { $0 }
    }

    /// Returns conditions on the item's current or previous ETag, and their meaning for the drive.
    private func drawPrecondition(of id: ItemID) -> (Precondition, [Expectation]) {
        guard chance(0.3), let item = shards.model(of: id.drive.rawValue)?.items[id.number] else {
            return (Precondition(), [])
        }
        var conditions: [FileCondition] = []
        func match(isNegated: Bool) -> Precondition.Match {
            let version = item.versions.suffix(2).randomElement(using: &random)
            let tag = FileTag(
                item: id.number, version: (version?.number ?? 0) + (chance(0.3) ? 1 : 0),
                saved: version?.created ?? 0)
            let isAny = chance(0.25)
            conditions.append(
                FileCondition(isNegated: isNegated, isAny: isAny, tags: isAny ? [] : [tag]))
            let parsed = EntityTag("\"\(tag.item)-\(tag.version)-\(tag.saved)\"")
            return isAny ? .any : .tags(parsed.map { [$0] } ?? [])
        }
        let form = draw(0...3)
        let precondition = Precondition(
            ifMatch: form < 3 ? match(isNegated: false) : nil,
            ifNoneMatch: form > 1 ? match(isNegated: true) : nil)
        return (precondition, [Expectation(item: id.operand, conditions: conditions)])
    }

    func trash(mayDelete: Bool) async throws {
        let id = anyItem()
        let isFinal = mayDelete && chance(0.25)
        let (precondition, expectations) = drawPrecondition(of: id)
        let trash = DriveOperation(
            expectations: expectations,
            action: .trash(TrashItem(item: id.operand, acceptsTrashed: true)))
        let delete = DriveOperation(action: .deleteItem(DeleteItem(item: id.operand)))
        var intention = Intention(
            "\(isFinal ? "deleting" : "trashing") \(id)", in: id.drive,
            by: visitor(of: id, mayUseLink: false))
        intention.operations = { _ in isFinal ? [trash, delete] : [trash] }
        try await change(intention) { files, caller in
            if isFinal {
                try await files.delete(id, if: precondition, for: caller)
            } else {
                try await files.trash(id, if: precondition, for: caller)
            }
            return []
        }
    }

    func restore() async throws {
        let trashed = drives.flatMap { drive in
            (shards.model(of: drive)?.items ?? [:]).filter { $1.trashed != nil }.keys.sorted()
                .map { ItemID(drive, $0) }
        }
        guard let id = pickIfAny(trashed) else { return }
        let parent = maybe(0.3, [anyFolder(in: id.drive.rawValue)])
        var intention = Intention(
            "restoring \(id)", in: id.drive, by: visitor(of: id, mayUseLink: false),
            [.restore(RestoreItem(item: id.operand, parent: parent?.operand))])
        intention.answer = { view, _ in
            (try? view.lines(of: id.number, including: .collaborators)) ?? []
        }
        try await change(intention) { try await $0.restore(id, to: parent, for: $1)?.lines ?? [] }
    }

    func comment() async throws {
        let id = chance(0.7) ? anyItem { !$0.comments.isEmpty } : anyItem()
        guard id.number != 1 || chance(0.1) else { return try await comment(on: anyItem()) }
        try await comment(on: id)
    }

    private func comment(on id: ItemID) async throws {
        let known = shards.model(of: id.drive.rawValue)?.items[id.number]?.comments.keys.sorted()
        let (other, text) = (maybe(0.6, known ?? []), "comment \(draw(0...999))")
        let form = other == nil ? 0 : draw(0...3)
        let action: DriveOperationAction =
            switch form {
            case 2: .putComment(PutComment(item: id.operand, comment: other, text: text))
            case 3: .removeComment(RemoveComment(item: id.operand, comment: other ?? 0))
            default: .putComment(PutComment(item: id.operand, replyTo: other, text: text))
            }
        var intention = Intention("\(action)", in: id.drive, by: visitor(of: id), [action])
        intention.answer = { form < 2 ? ["\($1[0].comment ?? 0)"] : [] }
        try await change(intention) { files, caller in
            switch form {
            case 2: try await files.editComment(other ?? 0, on: id, text: text, for: caller)
            case 3: try await files.deleteComment(other ?? 0, on: id, for: caller)
            default:
                return [
                    "\(try await files.addComment(text, on: id, replyingTo: other, for: caller))"
                ]
            }
            return []
        }
    }

    func changeDevice() async throws {
        let visitor = anyUser()
        let drive = DriveID(rawValue: SharingDirectory.drive(of: visitor.account))
        let known = shards.model(of: drive.rawValue)?.devices.keys.sorted() ?? []
        if let device = maybe(0.3, known) {
            let remove = DriveOperationAction.removeDevice(RemoveDevice(device: device))
            try await change(Intention("removing a device", in: drive, by: visitor, [remove])) {
                try await $0.feed.removeDevice(device, for: $1)
                return []
            }
            return
        }
        func added(to model: Model) -> UInt64 {
            model.devices.keys.first { !known.contains($0) } ?? 0
        }
        let system = maybe(0.5, ["Linux"])
        var intention = Intention("registering a device", in: drive, by: visitor)
        intention.operations = {
            let put = PutDevice(device: added(to: $0), name: "desk", kind: "laptop", system: system)
            return [DriveOperation(action: .putDevice(put))]
        }
        intention.answer = { view, _ in ["\(added(to: view.model))"] }
        try await change(intention) {
            ["\(try await $0.feed.registerDevice("desk", kind: "laptop", system: system, for: $1))"]
        }
    }

    /// Sends requests that the gateway must refuse by itself.
    func sendMalformed() async throws {
        let (id, long) = (anyItem(), String(repeating: "x", count: 33_000))
        let elsewhere = ItemID(pick(drives.filter { $0 != id.drive.rawValue }), 1)
        let (page, grant) = (PageRequest(), try ShareID(parsing: "\(id).a"))
        func search(_ path: WritableKeyPath<SearchFilter, String?>, _ text: String?) -> Request<Any>
        {
            var filter = SearchFilter()
            filter[keyPath: path] = text
            return { [filter] in try await $0.search.find(filter, page, for: $1) }
        }
        func update(_ update: ItemUpdate) -> Request<Any> {
            { try await $0.update(id, update, for: $1) as Any }
        }
        func changes(_ cursor: String) -> Request<Any> {
            { try await $0.feed.changes(ChangesRequest(from: .cursor(cursor)), for: $1) }
        }
        let cases: [(code: String, request: Request<Any>)] = [
            ("details_too_large", update(ItemUpdate(description: long))),
            ("details_too_large", update(ItemUpdate(tags: [long]))),
            ("cross_drive", update(ItemUpdate(parent: elsewhere))),
            ("comment_too_long", { try await $0.addComment(long, on: id, for: $1) }),
            ("no_item", { try await $0.item(id, path: [long], for: $1) }),
            ("bad_field", { try await $0.sharing.share(id, with: [], as: .viewer, for: $1) }),
            ("too_long", search(\.text, long)), ("search_empty", search(\.text, nil)),
            ("bad_query", search(\.owner, "group:group0")),
            ("no_link", { try await $0.accessLog(of: grant, page, for: $1) }),
            ("cursor_invalid", { try await $0.feed.markNotificationsRead(upTo: "x", for: $1) }),
            ("cursor_invalid", changes("x")), ("rewound", changes("1.x")),
            (
                "cursor_invalid",
                { try await $0.search.starred(PageRequest(cursor: "AAAA"), for: $1) }
            ),
            (
                "cursor_invalid",
                { try await $0.list(id, .init(cursor: "x"), pageNumber: 2, for: $1) }
            ),
        ]
        if ["ux", "lx", "x"].contains(where: { ShareID(id, recipient: $0[...]) != nil })
            || ItemID("\(id)-1") != nil || EntityTag("\"1-2\"") != nil
            || EntityTag("(1-2-3)") != nil
        {
            throw Flaw(text: "a malformed id is accepted")
        }
        for (code, request) in (0..<3).map({ _ in pick(cases) }) {
            try await check(
                "a malformed request", as: anyUser(), expecting: { [Self.refused(code)] }
            ) {
                ["\(try await request($0, $1))"]
            }
        }
    }
}
