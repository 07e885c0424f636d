internal import Files
internal import Identity
internal import JSON
internal import TextMerge

/// A message from an editor's WebSocket, and the JSON of the messages to it.
enum EditingMessage: Sendable {
    case submit(EditRequest)
    case save

    private static let limits = JSONLimits(
        byteCountMax: 160 << 10, depthMax: 4, valueCountMax: 10_000)

    var type: String {
        switch self {
        case .submit(let request): request.edit == nil ? "cursor" : "edit"
        case .save: "save"
        }
    }

    init?(_ text: String, from client: UInt64) {
        // Comparing a long run of combining marks is slow, so only inserted text may be long.
        guard let json = try? JSONValue(parsing: Array(text.utf8), limits: Self.limits),
            case .object(let members) = json.content,
            members.allSatisfy({ $0.name.utf8.count <= 64 }),
            let type = json["type"]?.shortString
        else { return nil }
        guard type != "save" else {
            self = .save
            return
        }
        guard type == "edit" || type == "cursor",
            let base = json["revision"]?.shortString.flatMap({ RevisionID($0) })
        else { return nil }
        var request = EditRequest(base: base, client: client)
        request.selection = (json["anchor"]?.count ?? 0, json["head"]?.count ?? 0)
        if type == "edit" {
            guard let counter = json["counter"]?.count,
                case .array(let items) = json["steps"]?.content,
                case let steps = items.compactMap(Self.step), steps.count == items.count
            else { return nil }
            request.edit = (UInt64(counter), TextEdit(steps))
        }
        self = .submit(request)
    }

    private static func step(_ json: JSONValue) -> TextEdit.Step? {
        if let text = json.string { return .insert(ArraySlice(text.unicodeScalars)) }
        guard let count = json.integer.flatMap({ Int32(exactly: $0) }) else { return nil }
        return count < 0 ? .delete(-Int(count)) : .keep(Int(count))
    }

    private static func json(of step: TextEdit.Step) -> JSONValue {
        switch step {
        case .keep(let count): JSONValue(number(count))
        case .delete(let count): JSONValue(number(-count))
        case .insert(let text):
            JSONValue(.string(String(decoding: TextEdit.bytes(of: text), as: UTF8.self)))
        }
    }

    static func json(of update: EditingUpdate, names: [AccountID: String]) -> JSONValue {
        let edits = update.edits.map { edit in
            object([
                ("revision", .string("\(edit.revision)")),
                ("steps", array(edit.steps.steps.map { json(of: $0) })),
                ("counter", edit.counter.map { number($0) } ?? .null),
            ])
        }
        let editors = update.editors?.map { editor in
            object([
                ("user_id", .string("\(editor.user)")),
                ("user_name", .string(names[editor.user] ?? "")),
                ("anchor", number(editor.anchor)), ("head", number(editor.head)),
            ])
        }
        return object([
            ("type", .string("update")), ("edits", array(edits)),
            ("editors", editors.map(array) ?? .null), ("can_edit", .boolean(update.canEdit)),
            ("is_saved", .boolean(update.isSaved)),
        ])
    }

    static func json(of error: any Error, in request: String) -> JSONValue {
        let known =
            ServiceError(error)
            ?? ServiceError(.unavailable, "unavailable", "the server is unavailable; connect again")
        return object([
            ("type", .string("error")), ("request", .string(request)),
            ("code", .string(known.code)), ("message", .string(known.description)),
            (
                "is_temporary",
                .boolean(known.kind == .unavailable || known.kind == .tooManyRequests)
            ),
        ])
    }
}

extension JSONValue {
    fileprivate var shortString: String? { string.flatMap { $0.utf8.count <= 64 ? $0 : nil } }
    fileprivate var count: Int? { integer.flatMap { $0 >= 0 ? $0 : nil } }
}
