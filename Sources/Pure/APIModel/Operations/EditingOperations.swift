// Editing a text file together. The manual's "REST API" describes the messages of the WebSocket.
extension API {
    package struct EditableText: APIObject {
        package var text = ""
        package var revision = ""
        package var canEdit = false

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("text", \.text), .required("revision", \.revision),
            .required("can_edit", \.canEdit),
        ]
    }

    package struct GetEditableText: APIOperation {
        package typealias Output = EditableText
        package static let definition = OperationDefinition(
            .get, "files/{file_id}/editing/text",
            "Get a text file with the edits that aren't saved as a version yet.", access: .read)

        package var item = ""

        package init() {}
        package static let fields: [Field<Self>] = [.path("file_id", \.item)]
    }

    package struct OpenEditing: APIOperation {
        package static let definition = OperationDefinition(
            .get, "files/{file_id}/editing",
            "A WebSocket that sends the edits of a text file, and takes those of an editor.",
            access: .read, status: 101)

        package var item = ""
        package var revision = ""
        package var client = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("file_id", \.item),
            .required("revision", \.revision, in: .query, "The last revision that you know."),
            .required(
                "client", \.client, in: .query,
                "Up to 16 random hex digits, which stay the same when you reconnect."),
        ]
    }
}
