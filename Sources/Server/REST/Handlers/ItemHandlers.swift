internal import APIModel
internal import Files

// Handlers for files and folders.
extension RESTService {
    static let itemRoutes = [Route(createFolder)]

    private func createFolder(_ input: API.CreateFolder, _ call: Call) async throws -> API.Item {
        await describe(
            try await files.createFolder(
                input.name, in: call.item(input.parent), modified: input.modified,
                mode: input.mode?.bits, for: call.caller))
    }
}
