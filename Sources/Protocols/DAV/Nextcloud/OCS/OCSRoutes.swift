internal import HTTP
internal import JSON

extension DAVService {
    private static let sharingPrefix = ["apps", "files_sharing", "api", "v1"]

    func ocsRoute(for names: [String], _ method: String) throws -> DAVRoute {
        let unknown = DAVError(404, "not_found", "this server doesn't have this feature")
        guard names.count > 2, ["v1.php", "v2.php"].contains(names[1]) else { throw unknown }
        let path = names.dropFirst(2)
        let route =
            path.starts(with: Self.sharingPrefix)
            ? sharingRoute(for: Array(path.dropFirst(Self.sharingPrefix.count)), method)
            : accountRoute(for: Array(path), method)
        guard let route else { throw unknown }
        return route
    }

    private func accountRoute(for path: [String], _ method: String) -> DAVRoute? {
        switch (method, path) {
        case ("GET", ["cloud", "capabilities"]): .ocs("ocs_capabilities", .anonymous, capabilities)
        case ("GET", ["cloud", "user"]): .ocs("ocs_user", .read, describeUser)
        case ("GET", _) where path.dropLast() == ["cloud", "users"]:
            .ocs("ocs_user", .read) { [self] call in
                try call.requireOwner(path[2])
                return try await describeUser(call)
            }
        case ("GET", ["search", "providers"]): .ocs("ocs_search_providers", .read, searchProviders)
        case ("GET", ["search", "providers", "files", "search"]):
            .ocs("ocs_search", .read, searchFiles)
        case ("POST", ["apps", "dav", "api", "v1", "direct"]):
            .ocs("ocs_direct", .read, signDirectURL)
        case ("GET", ["core", "getapppassword"]):
            .ocs("ocs_app_password", .read) { _ in
                throw DAVError(403, "forbidden", "you already use an app password; keep it")
            }
        // A read-only token may end itself too.
        case ("DELETE", ["core", "apppassword"]): .ocs("ocs_app_password", .read, revokeAppPassword)
        default: nil
        }
    }

    private func sharingRoute(for path: [String], _ method: String) -> DAVRoute? {
        switch (method, path.first, path.count) {
        case ("GET", "sharees", 1): .ocs("ocs_sharees", .read, findSharees)
        case ("GET", "shares", 1): .ocs("ocs_share_list", .read, listShares)
        case ("POST", "shares", 1): .ocs("ocs_share_create", .write, createShare)
        case ("GET", "shares", 2): .ocs("ocs_share_get", .read, getShare)
        case ("PUT", "shares", 2): .ocs("ocs_share_update", .write, updateShare)
        case ("DELETE", "shares", 2): .ocs("ocs_share_delete", .write, deleteShare)
        default: nil
        }
    }
}

extension DAVRoute {
    fileprivate static func ocs(
        _ name: String, _ access: Access,
        _ run: @escaping (DAVCall) async throws -> JSONValue.Content
    ) -> DAVRoute {
        DAVRoute(name: name, access: access) { call in
            guard let envelope = OCSEnvelope(for: call.request) else {
                throw DAVError(400, "bad_path", "the path must begin with /ocs/")
            }
            // A browser that remembers a Basic login sends it with any site's form, but a form
            // can't have this header.
            guard call.request.method != "POST" || call.request.header("OCS-APIRequest") != nil
            else { throw DAVError(403, "forbidden", "send the header `OCS-APIRequest: true`") }
            return envelope.response(try await run(call))
        }
    }
}
