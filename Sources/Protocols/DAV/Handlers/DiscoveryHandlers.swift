internal import HTTP
internal import Identity
internal import XML

// Handlers that tell a client what this server is, and where the files are.
extension DAVService {
    func options(_ call: DAVCall) async throws -> Response {
        Response(headers: [
            HeaderField("DAV", "1, 2, 3"), .allowedMethods, HeaderField("MS-Author-Via", "DAV"),
            HeaderField("DASL", "<DAV:basicsearch>"),
        ])
    }

    /// The mobile apps check a login at these addresses.
    static func isAboveTree(_ names: [String]) -> Bool {
        names == ["remote.php", "dav"] || names == ["remote.php", "dav", "files"]
    }

    /// Each of these folders has one member, which leads to the caller's tree.
    func describeFolderAboveTree(_ call: DAVCall) async throws -> Response {
        guard call.request.method == "PROPFIND" else { return .folderPage() }
        let selection = try PropertySelection(propfind: try await readXML(call))
        let properties = [XMLElement].folderProperties
        let body = Multistatus()
        body.add(href: href(call.names, isFolder: true), properties, selection)
        if try call.depth() != .zero {
            let member = call.names.count == 2 ? "files" : call.caller.name
            body.add(href: href(call.names + [member], isFolder: true), properties, selection)
        }
        return body.response()
    }
}

extension Response {
    /// The answer to GET for a folder. Some clients use it to check that the folder exists.
    static func folderPage(headers: [HeaderField] = []) -> Response {
        var response = Response.text("This is a WebDAV folder. Open it with a WebDAV client.\n")
        response.headers += headers
        return response
    }
}
