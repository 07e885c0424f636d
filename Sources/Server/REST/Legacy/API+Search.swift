internal import Coding
internal import Drive
internal import Files
internal import HTTP
internal import JSON
internal import Schema
internal import World

// Handlers for search, starred items and recent files.
extension API {
    func search(_ call: APICall) async throws -> Response {
        var query = SearchQuery(countMax: try call.limit(50))
        if let text = try call.query("q"), !text.isEmpty { query.text = text }
        if let tag = try call.query("tag"), !tag.isEmpty { query.tag = tag }
        switch try call.query("type") {
        case "folder": query.kind = .folder
        case "file": query.kind = .file
        case let type? where !type.isEmpty: (query.kind, query.type) = (.file, type)
        default: break
        }
        if let type = try call.query("mime"), !type.isEmpty { query.type = type }
        if let owner = try call.query("owner"), !owner.isEmpty {
            query.user = try await directory.principal(owner).0.number
        }
        query.modifiedMin = try call.time("modified_after")
        query.modifiedMax = try call.time("modified_before")
        query.byteCountMin = try call.count("min_size")
        query.byteCountMax = try call.count("max_size")
        query.cursor = try call.cursor()
        var drive = call.person.drive
        if let folder = try call.query("folder_id") {
            let id = try call.item(folder)
            (drive, query.folder) = (id.drive, id.number)
        }
        if query == SearchQuery(countMax: query.countMax, folder: query.folder) {
            throw HTTPError(
                status: 400, code: "search_empty",
                message: "give a search term, such as `?q=NAME`")
        }
        guard case .found(let found) = try await files.ask(.search(query), in: drive, call.person)
        else { throw DriveError(code: .malformed) }
        return .json(page("results", found, drive))
    }

    func listStarred(_ call: APICall) async throws -> Response {
        let query = StarsQuery(countMax: try call.limit(100), cursor: try call.cursor())
        let drive = call.person.drive
        guard case .found(let found) = try await files.ask(.stars(query), in: drive, call.person)
        else { throw DriveError(code: .malformed) }
        return .json(page("items", found, drive))
    }

    private func page(_ name: String, _ found: SearchAnswer, _ drive: UInt64) -> JSONValue {
        object([
            (name, array(found.items.map { JSONValue(.object(info($0, drive))) })),
            ("total", number(found.items.count)), ("has_more", .boolean(found.cursor != nil)),
            ("cursor", found.cursor.map { .string(Base64URL.encode($0)) } ?? .null),
        ])
    }

    /// Lists the files that the caller saved most recently.
    func listRecent(_ call: APICall) async throws -> Response {
        let countMax = Int(try call.limit(20))
        let drive = call.person.drive
        var (saved, before) = ([] as [(item: UInt64, time: UInt64)], nil as UInt64?)
        for _ in 0..<10 where saved.count < countMax {
            let query = ActivityQuery(user: call.person.account, before: before, countMax: 200)
            guard
                case .activity(let page) = try await files.ask(
                    .activity(query), in: drive, call.person)
            else { break }
            for change in page.changes
            where [.created, .content].contains(change.change.kind)
                && !saved.contains(where: { $0.item == change.change.item })
            {
                saved.append((change.change.item, change.change.time))
            }
            before = page.before
            if before == nil { break }
        }
        var items: [JSONValue] = []
        for (item, savedTime) in saved where items.count < countMax {
            guard let found = try? await files.stat(item, in: drive, call.person).info,
                found.entry.kind == .file, found.trashed == nil
            else { continue }
            let savedAt = JSONMember("saved_at", JSONValue(.string(time(savedTime))))
            items.append(JSONValue(.object(info(found, drive) + [savedAt])))
        }
        return .json(
            object([("items", array(items)), ("has_more", .boolean(false)), ("cursor", .null)]))
    }
}

extension APICall {
    func limit(_ normal: UInt32) throws(HTTPError) -> UInt32 {
        guard let text = try query("limit") else { return normal }
        guard let limit = UInt32(text), (1...1_000).contains(limit) else {
            throw HTTPError(status: 400, code: "bad_query", message: "`limit` is 1 to 1000")
        }
        return limit
    }

    func cursor() throws -> [UInt8]? {
        guard let text = try query("cursor"), !text.isEmpty else { return nil }
        guard let bytes = Base64URL.decode(text) else { throw DriveError(code: .cursorInvalid) }
        return bytes
    }

    func count(_ name: String) throws(HTTPError) -> UInt64? {
        guard let text = try query(name), !text.isEmpty else { return nil }
        guard let count = UInt64(text) else {
            throw HTTPError(status: 400, code: "bad_query", message: "`\(name)` is a number")
        }
        return count
    }

    /// Parses a date parameter into nanoseconds since 1970.
    func time(_ name: String) throws(HTTPError) -> UInt64? {
        guard let text = try query(name), !text.isEmpty else { return nil }
        guard let time = WallTime(text: text) else {
            throw HTTPError(
                status: 400, code: "bad_query", message: "`\(name)` is an RFC 3339 date")
        }
        return UInt64(clamping: time.nanosecondsSince1970)
    }
}
