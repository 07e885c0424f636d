package import APIModel
package import Administration
internal import Control
internal import Identity
internal import Platform
internal import Schema

// What administrators do to the office editor.
extension Office {
    package static let operations: [any AdminOperation.Type] = [
        API.SetOfficeServer.self, API.RemoveOfficeServer.self, API.TestOfficeServer.self,
    ]
}

extension API.SetOfficeServer: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        let settings = try await request.authenticator.settings()
        let page = WebOrigin(settings[.clusterURL])
        guard let stated = callback ?? page?.description else {
            throw ServiceError(
                .conflict, "no_public_address",
                "the editor needs the address of the web page; first run `cairn admin settings set "
                    + "cluster.url https://cairn.example.org`")
        }
        guard let url = WebOrigin(url), let back = WebOrigin(stated) else {
            throw ServiceError.badField(
                "an address must be a URL without a path, such as https://office.example.org")
        }
        // Browsers show no plain frame in a secure page, unless it comes from their own machine.
        let isLocal = ["localhost", "127.0.0.1"].contains(url.hostName)
        guard url != page, url.isSecure || isLocal || page?.isSecure == false else {
            throw ServiceError.badField("the editor needs an address of its own, with https")
        }
        do { _ = try await OfficeServer(url: url, callback: back).discover() } catch {
            throw ServiceError(.conflict, "office_unavailable", error.description)
        }
        // The editor comes last, because it turns editing on. Setting it ends all open documents.
        return try await request.set(
            [(.officeCallbackURL, callback == nil ? nil : "\(back)")]
                + (settings[.officeURL] == "\(url)" ? [] : [(.officeURL, "\(url)")]))
    }
}

extension API.RemoveOfficeServer: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.NoContent {
        try await request.set([(.officeURL, nil), (.officeCallbackURL, nil)])
    }
}

extension API.TestOfficeServer: AdminOperation {
    package func run(_ request: AdminRequest) async throws -> API.OfficeCheck {
        guard let server = OfficeServer(try await request.authenticator.settings()) else {
            throw ServiceError(
                .conflict, "office_unavailable",
                "no editor is set; run `cairn admin office set URL`")
        }
        do {
            let result = try await server.test()
            return API.OfficeCheck { ($0.summary, $0.isComplete) = result }
        } catch { throw ServiceError(.conflict, "office_unavailable", error.description) }
    }
}
