internal import APIModel
internal import Files
internal import HTTP

// Handlers for editing a text file together.
extension RESTService {
    static let editingRoutes = [Route(getEditableText), Route(responding: openEditing)]

    private func getEditableText(_ input: API.GetEditableText, _ call: APICall) async throws
        -> API.EditableText
    {
        let found = try await files.editableText(of: call.item(input.item), for: call.caller)
        call.bodyMemory = found.memory
        return API.EditableText {
            ($0.text, $0.revision, $0.canEdit) = (found.text, "\(found.revision)", found.canEdit)
        }
    }

    private func openEditing(_ input: API.OpenEditing, _ call: APICall) async throws -> Response {
        guard let revision = RevisionID(input.revision),
            let client = try hexadecimal(input.client, "client"), client != 0
        else {
            throw HTTPError(
                status: 400, code: "bad_query",
                message: "`revision` must come from the server, and `client` must not be 0")
        }
        let id = try call.item(input.item)
        let watcher = try await files.watchEdits(
            of: id, after: revision, client: client, for: call.caller, renewal: renewal(of: call))
        let handler = EditingSocket(
            id, client: client, watcher, self, writer: try renewal(of: call, writes: true))
        return try .webSocket(for: call.request, origin: call.origin.isOwnPage, handler: handler)
    }
}
