internal import Coding
internal import Control
internal import Drive
internal import Files
internal import HTTP
internal import JSON
internal import Schema
internal import World

// Handlers for files and folders.
extension API {
    // MARK: Looking

    /// `GET files?path=/a/b` looks up an item by its path in the caller's drive.
    func find(_ call: APICall) async throws -> Response {
        guard let path = try call.query("path") else {
            throw HTTPError(
                status: 400, code: "bad_query", message: "name a file by `?path=/FOLDER/NAME`")
        }
        let root = try call.item("root")
        return .json(try await described(stat(path, below: root, call), root.drive, call))
    }

    private func stat(_ path: String, below folder: ItemID, _ call: APICall) async throws
        -> StatAnswer
    {
        let names = path.split(separator: "/").joined(separator: "/")
        let query = StatQuery(item: folder.number, path: names.isEmpty ? nil : names)
        do { return try await files.stat(query, in: folder.drive, call.person) } catch let error
            as DriveError where error.code == .noItem
        {
            throw HTTPError(
                status: 404, code: error.code.name, message: "no such file or folder: /\(names)")
        }
    }

    func show(_ call: APICall) async throws -> Response {
        let id = try call.item(call.names[1])
        // A path can only start at a folder that the caller sees.
        var answer = try await files.stat(id.number, in: id.drive, call.person)
        if let path = try call.query("path") { answer = try await stat(path, below: id, call) }
        let value = try await described(answer, id.drive, call)
        guard try call.query("ancestors") == "true", case .object(let members) = value.content
        else {
            return .json(value)
        }
        var folders: [JSONValue] = []
        var next = answer.info.parent
        // The list of ancestors ends at the first folder that the caller can't see.
        while next != 0, let folder = try? await files.stat(next, in: id.drive, call.person).info {
            folders.append(
                object([
                    ("file_id", .string(ItemID(drive: id.drive, number: next).text)),
                    ("name", .string(folder.name)),
                ]))
            next = folder.parent
        }
        let ancestors = JSONMember("ancestors", JSONValue(array(folders.reversed())))
        return .json(JSONValue(.object(members + [ancestors])))
    }

    func listFolder(_ call: APICall) async throws -> Response {
        try await list(call, folder: call.item(call.names[1]))
    }

    func listTrash(_ call: APICall) async throws -> Response {
        let trash = ItemID(drive: call.person.drive, number: WellKnownItem.trash)
        return try await list(call, folder: trash)
    }

    private func list(_ call: APICall, folder: ItemID) async throws -> Response {
        let orders: [String: ListOrder] = [
            "name": .name, "size": .size, "time": .time, "type": .type,
        ]
        let limit = try call.query("limit") ?? "100"
        guard let order = orders[try call.query("sort") ?? "name"],
            let countMax = UInt32(limit), (1...1_000).contains(countMax)
        else {
            throw HTTPError(
                status: 400, code: "bad_query",
                message: "`sort` is name, size, time or type, and `limit` 1 to 1000")
        }
        var query = ListQuery(
            folder: folder.number, order: order, isDescending: try call.query("order") == "desc",
            countMax: countMax)
        if let cursor = try call.query("cursor") {
            // With both a cursor and a page number, a viewer could find the names of hidden
            // children by bisection.
            guard let bytes = Base64URL.decode(cursor), try page(call) == 1 else {
                throw DriveError(code: .cursorInvalid)
            }
            query.cursor = bytes
        }
        let offset = (try page(call) - 1) * Int(countMax)
        let answer = try await list(query, skipping: offset, in: folder.drive, call)
        let own = call.person.account
        var names: [UInt64: String] = [own: call.person.name]
        for user in Set(answer.items.map(\.entry.user)) where user != own {
            names[user] = await directory.name(of: user)
        }
        let items = answer.items.map { found in
            let name = JSONValue(.string(names[found.entry.user] ?? ""))
            return JSONValue(
                .object(info(found, folder.drive) + [JSONMember("modified_by_name", name)]))
        }
        return .json(
            object([
                ("items", array(items)),
                ("total", number(answer.childCount)), ("has_more", .boolean(answer.cursor != nil)),
                ("cursor", answer.cursor.map { .string(Base64URL.encode($0)) } ?? .null),
            ]))
    }

    /// Skips in steps of bounded length, each of which returns the cursor for the next.
    private func list(
        _ query: ListQuery, skipping offset: Int, in drive: UInt64, _ call: APICall
    ) async throws -> ListAnswer {
        var (query, rest) = (query, offset)
        while rest > Limits.skippedCountMax {
            var step = query
            (step.skippedCount, step.countMax) = (Limits.skippedCountMax - 1, 1)
            let answer = try await files.list(step, in: drive, call.person)
            guard let cursor = answer.cursor, offset < answer.childCount else {
                return ListAnswer(childCount: answer.childCount)
            }
            query.cursor = cursor
            rest -= Int(Limits.skippedCountMax)
        }
        if rest > 0 { query.skippedCount = UInt32(rest) }
        return try await files.list(query, in: drive, call.person)
    }

    private func page(_ call: APICall) throws -> Int {
        guard let text = try call.query("page") else { return 1 }
        guard let page = Int(text), (1...10_000).contains(page) else {
            throw HTTPError(
                status: 400, code: "bad_query",
                message: "`page` is 1 to 10000; go further with `cursor`")
        }
        return page
    }

    func info(_ info: ItemInfo, _ drive: UInt64) -> [JSONMember] {
        let entry = info.entry
        func id(_ item: UInt64) -> JSONValue.Content {
            .string(ItemID(drive: drive, number: item).text)
        }
        var members: [(String, JSONValue.Content)] = [
            ("type", .string(entry.kind == .folder ? "folder" : "file")),
            ("file_id", id(entry.item)), ("name", .string(info.name)),
            ("parent_folder_id", info.parent == 0 ? .null : id(info.parent)),
            ("created_at", .string(time(entry.created))),
            ("modified_at", .string(preciseTime(entry.modified))),
            ("modified_by", .string("\(entry.user)")),
        ]
        if entry.kind == .file {
            members += [
                ("size", number(entry.byteCount ?? 0)), ("version", number(entry.version ?? 0)),
                ("mime_type", .string(entry.type ?? "application/octet-stream")),
                ("etag", .string(entry.tag.etag)),
                ("checksum", entry.checksum.map { .string($0.hex) } ?? .null),
                ("version_created_at", .string(preciseTime(entry.tag.saved))),
            ]
        } else {
            members.append(("child_count", number(entry.folder?.childCount ?? 0)))
        }
        if let mode = entry.mode {
            let digits = String(mode, radix: 8)
            members.append(("mode", .string(String(("000" + digits).suffix(4)))))
        }
        if let blurHash = entry.blurHash { members.append(("blur_hash", .string(blurHash))) }
        if entry.hasAccess == true { members.append(("is_shared", .boolean(true))) }
        if let path = info.path { members.append(("path", .string("/" + path))) }
        if let mark = info.trashed {
            members += [
                ("trashed_at", .string(time(mark.time))), ("trashed_from", id(mark.parent)),
            ]
        }
        return members.map { JSONMember($0.0, JSONValue($0.1)) }
    }

    private func described(
        _ answer: StatAnswer, _ drive: UInt64, _ call: APICall
    ) async throws -> JSONValue {
        var members = info(answer.info, drive)
        let owner = SharedWithMeDrives.account(ofDrive: drive)
        let details = answer.details
        for (name, value) in [
            ("description", details.description.map { .string($0) } ?? .null),
            ("tags", array(details.tags.map { JSONValue(.string($0)) })),
            ("owner_id", .string("\(owner)")),
            ("owner_name", .string(await directory.name(of: owner))),
            ("starred", .boolean(answer.isStarred)),
            ("permissions", .string("\(answer.role)")),
            ("comment_count", number(answer.info.entry.commentCount ?? 0)),
        ] as [(String, JSONValue.Content)] {
            members.append(JSONMember(name, JSONValue(value)))
        }
        return JSONValue(.object(members))
    }

    /// Describes the item as a change left it, even if it has been changed or deleted since. With a
    /// later version's ETag, the client's next save would replace bytes that it has never seen.
    private func described(
        _ result: DriveResult, _ drive: UInt64, _ call: APICall
    ) async throws -> JSONValue {
        guard let stat = result.stat,
            case .object(let members) = try await described(stat, drive, call).content
        else {
            // After the change, the caller can no longer see the item.
            let id = ItemID(drive: drive, number: result.item ?? 0)
            return object([("file_id", .string(id.text)), ("name", .string(result.name ?? ""))])
        }
        return JSONValue(.object(members + Self.conflictMark(result)))
    }

    // MARK: Changing

    func makeFolder(_ call: APICall) async throws -> Response {
        let fields = try await call.body()
        let parent = try call.item(fields.text("parent_folder_id") ?? "root")
        let made = try await files.makeFolder(
            fields.required("name"), in: parent.number, parent.drive, call.person,
            modified: fields.time("modified_at"), mode: Self.mode(fields.text("mode")),
            request: call.requestID)
        return try await created(made, parent.drive, call)
    }

    func created(_ made: DriveResult, _ drive: UInt64, _ call: APICall) async throws -> Response {
        if call.session.isUploadOnly {
            // Even the name would reveal whether a file of that name existed before.
            return .json(object([]), status: 201)
        }
        var headers: [HeaderField] = []
        if let entry = made.stat?.info.entry, entry.kind == .file {
            headers.append(HeaderField("ETag", entry.tag.etag))
        }
        return .json(try await described(made, drive, call), status: 201, headers)
    }

    static func conflictMark(_ made: DriveResult) -> [JSONMember] {
        made.isConflict == true ? [JSONMember("is_conflict", JSONValue(.boolean(true)))] : []
    }

    /// Applies all requested changes atomically.
    func change(_ call: APICall) async throws -> Response {
        let id = try call.item(call.names[1])
        let fields = try await call.body()
        let answer = try await files.change(in: id.drive, call.person, request: call.requestID) {
            try await operations(changing: id, fields, call)
        }
        guard let result = answer.results.last else { return try await show(call) }
        return .json(try await described(result, id.drive, call))
    }

    private func operations(
        changing id: ItemID, _ fields: JSONObjectReader, _ call: APICall
    ) async throws -> [DriveOperation] {
        let item = ItemReference(number: id.number)
        var operations: [DriveOperation] = []
        let parent = try fields.text("parent_folder_id").map(call.item)
        if let parent, parent.drive != id.drive {
            throw HTTPError(
                status: 400, code: "cross_drive",
                message: "files can't move to another drive; copy them, and delete the original")
        }
        let name = try fields.text("name")
        if name != nil || parent != nil {
            let move = MoveItem(
                item: item, parent: parent.map { ItemReference(number: $0.number) }, name: name,
                onClash: .refuse)
            operations.append(DriveOperation(action: .move(move)))
        }
        let tags = try fields.texts("tags")
        let description = try fields.text("description")
        let modified = try fields.time("modified_at")
        let type = try Self.mediaType(fields.text("mime_type"))
        let mode = try Self.mode(fields.text("mode"))
        if tags != nil || description != nil || modified != nil || type != nil || mode != nil {
            var set = SetDetails(
                item: item, description: description, tags: tags ?? [], modified: modified,
                type: type, mode: mode)
            if let tags {
                let known = try await files.stat(id.number, in: id.drive, call.person).details.tags
                set.tagsRemoved = known.filter { !tags.contains($0) }
            }
            operations.append(DriveOperation(action: .setDetails(set)))
        }
        if let isStarred = try fields.flag("starred") {
            let set = SetStar(item: item, isStarred: isStarred)
            operations.append(DriveOperation(action: .setStar(set)))
        }
        guard !operations.isEmpty else {
            // No command is proposed unless the caller can see the item.
            _ = try await files.stat(id.number, in: id.drive, call.person)
            return []
        }
        operations[0].expectations = try expectations(call, id)
        operations[operations.count - 1].wantsOutcome = true
        return operations
    }

    /// Returns the checks that `If-Match` and `If-None-Match` require.
    func expectations(_ call: APICall, _ id: ItemID) throws -> [Expectation] {
        let conditions = try Preconditions(call).conditions
        guard !conditions.isEmpty else { return [] }
        return [Expectation(item: ItemReference(number: id.number), conditions: conditions)]
    }

    /// Moves an item to the trash. Only `permanent` deletes a trashed item, so that a request
    /// repeated by mistake destroys nothing.
    func delete(_ call: APICall) async throws -> Response {
        let id = try call.item(call.names[1])
        let item = ItemReference(number: id.number)
        let isPermanent = try call.query("permanent") == "true"
        _ = try await files.change(in: id.drive, call.person, request: call.requestID) {
            // A command without operations still records the key, so a retry can't undo a restore.
            var operations: [DriveOperation] = []
            if try await files.stat(id.number, in: id.drive, call.person).info.trashed == nil {
                operations.append(DriveOperation(action: .trash(TrashItem(item: item))))
            }
            if isPermanent {
                operations.append(DriveOperation(action: .deleteItem(DeleteItem(item: item))))
            }
            if !operations.isEmpty { operations[0].expectations = try expectations(call, id) }
            return operations
        }
        return .noContent
    }

    func restore(_ call: APICall) async throws -> Response {
        let id = try call.item(call.names[1])
        let parent = try await call.body().text("parent_folder_id").map(call.item)
        let restore = RestoreItem(
            item: ItemReference(number: id.number),
            parent: parent.map { ItemReference(number: $0.number) })
        let result = try await files.change(
            .restore(restore), in: id.drive, call.person, request: call.requestID)
        return .json(try await described(result, id.drive, call))
    }

    func emptyTrash(_ call: APICall) async throws -> Response {
        // Each command deletes a batch. A retry gets the same counts, and so ends at the same batch.
        for batch in 0... {
            let result = try await files.change(
                .emptyTrash(EmptyTrash()), in: call.person.drive, call.person,
                request: call.requestID?.part(batch))
            if result.count ?? 0 == 0 { break }
        }
        return .noContent
    }

    func copy(_ call: APICall) async throws -> Response {
        let id = try call.item(call.names[1])
        let fields = try await call.body()
        let parent = try call.item(fields.text("parent_folder_id") ?? "root")
        guard parent.drive == id.drive else {
            throw HTTPError(
                status: 400, code: "cross_drive",
                message: "a copy stays in the same drive; download the file to take it to another")
        }
        let copy = CopyItem(
            item: ItemReference(number: id.number), parent: ItemReference(number: parent.number),
            name: try fields.text("name"), onClash: .rename)
        let made = try await files.change(
            .copy(copy), in: id.drive, call.person, request: call.requestID)
        return try await created(made, id.drive, call)
    }

    // MARK: Versions

    func versions(_ call: APICall) async throws -> Response {
        let id = try call.item(call.names[1])
        let before = try call.query("cursor").flatMap { UInt64($0) }
        let answer = try await files.versions(
            of: id.number, before: before, countMax: 100, in: id.drive, call.person)
        let items = answer.versions.map { version in
            let tag = FileTag(
                item: id.number, version: version.number, saved: version.version.created)
            return object([
                ("version_id", .string("\(version.number)")),
                ("modified_at", .string(time(version.version.created))),
                ("modified_by", .string("\(version.version.user)")),
                ("size", number(version.version.byteCount)),
                ("keep_forever", .boolean(version.isKept)),
                ("client_modified_at", .string(preciseTime(version.version.modified))),
                ("etag", .string(tag.etag)),
                ("checksum", version.version.checksum.map { .string($0.hex) } ?? .null),
            ])
        }
        let cursor = answer.hasMore ? answer.versions.last.map { "\($0.number)" } : nil
        return .json(
            object([
                ("versions", array(items)), ("has_more", .boolean(answer.hasMore)),
                ("cursor", cursor.map { .string($0) } ?? .null),
            ]))
    }

    func restoreVersion(_ call: APICall) async throws -> Response {
        let id = try call.item(call.names[1])
        guard let version = UInt64(call.names[3]) else { throw DriveError(code: .noVersion) }
        let restore = RestoreVersion(item: ItemReference(number: id.number), version: version)
        let result = try await files.change(
            .restoreVersion(restore), expecting: expectations(call, id), in: id.drive, call.person,
            request: call.requestID)
        return .json(try await described(result, id.drive, call))
    }
}

extension ItemInfo {
    /// Describes the file as a save left it. Returns nil for the results of other operations.
    init?(written result: DriveResult, by person: Requester) {
        guard let file = result.written, let item = result.item, let name = result.name else {
            return nil
        }
        let entry = EntryRow(
            item: item, kind: .file, created: file.created, modified: file.modified,
            user: person.account, revision: result.revision ?? 0, byteCount: file.byteCount,
            version: result.version, type: file.type, checksum: file.checksum,
            saved: file.saved, mode: file.mode)
        self.init(parent: file.parent, name: name, entry: entry)
    }
}

/// Formats a time with nanosecond precision, for times that clients have stated.
private func preciseTime(_ nanoseconds: UInt64) -> String {
    WallTime(nanosecondsSince1970: Int64(clamping: nanoseconds)).preciseText
}

/// Formats a time with millisecond precision.
func time(_ nanoseconds: UInt64) -> String {
    preciseTime(nanoseconds - nanoseconds % 1_000_000)
}
