internal import Files
internal import HTTP

// The addresses that the Nextcloud and ownCloud apps use besides the tree of files.
extension DAVService {
    /// Returns nil for an address that doesn't belong to these apps.
    func nextcloudRoute(for names: [String], _ method: String) throws -> DAVRoute? {
        if names.first == "ocs" { return try ocsRoute(for: names, method) }
        if names.count == 4, names.starts(with: ["remote.php", "direct"]),
            method == "GET" || method == "HEAD"
        {
            return DAVRoute(name: "dav_direct", access: .signed, run: getDirect)
        }
        guard names.starts(with: ["remote.php", "dav"]) else {
            return pageRoute(for: names.dropFirst(names.first == "index.php" ? 1 : 0), method)
        }
        if names.count == 2, method == "SEARCH" {
            return DAVRoute(name: "dav_search", access: .read, run: search)
        }
        guard names.count >= 4 else { return nil }
        let rest = Array(names[4...])
        let route: DAVRoute? =
            switch names[2] {
            case "uploads": try uploadRoute(for: rest, method)
            case "trashbin": try trashRoute(for: rest, method)
            case "versions": try versionRoute(for: rest, method)
            default: nil
            }
        guard let route else { return nil }
        return DAVRoute(
            name: route.name, access: route.access, isUpload: route.isUpload,
            takesConditions: route.takesConditions
        ) { call in
            try call.requireOwner(names[3])
            return try await route.run(call)
        }
    }

    /// Nextcloud serves these addresses both with and without `/index.php`.
    private func pageRoute(for names: ArraySlice<String>, _ method: String) -> DAVRoute? {
        switch (method == "HEAD" ? "GET" : method, names) {
        case ("GET", ["status.php"]):
            return DAVRoute(name: "dav_status", access: .anonymous) { _ in .json(.serverStatus) }
        case ("GET", ["204"]):
            // Android's app takes any other answer for the login page of a public network.
            return DAVRoute(name: "dav_status", access: .anonymous) { _ in Response(status: 204) }
        case ("POST", ["login", "v2"]):
            return DAVRoute(name: "dav_login", access: .anonymous, run: beginLogin)
        case ("POST", ["login", "v2", "poll"]):
            return DAVRoute(name: "dav_login_poll", access: .anonymous, run: pollLogin)
        case ("GET", _) where names.count == 2 && names.first == "f":
            // The apps make this "internal link" themselves. The web page knows who opens it.
            guard let number = names.last.flatMap(ItemID.number(inFileID:)) else { return nil }
            return DAVRoute(name: "dav_link", access: .anonymous) { _ in
                Response(status: 302, headers: [HeaderField("Location", "/drive?number=\(number)")])
            }
        case ("GET", ["apps", "files_trashbin", "preview"]):
            return DAVRoute(name: "dav_preview", access: .read, run: getTrashPreview)
        case ("GET", ["core", "preview"]), ("GET", ["core", "preview.png"]):
            return DAVRoute(name: "dav_preview", access: .read, run: getPreview)
        case ("GET", _) where names.starts(with: ["apps", "files", "api", "v1", "thumbnail"]):
            return DAVRoute(name: "dav_preview", access: .read) { [self] call in
                try await getPreview(sizeAndPath: names.dropFirst(5), call)
            }
        default: return nil
        }
    }
}

extension DAVError {
    static let methodUnsupported = notAllowed(
        "method_not_allowed", "this method is not supported at this address")
}

extension DAVCall {
    /// Requires that `Destination` is in the folder `restore` next to the request's own folder.
    func requireRestoreDestination() throws {
        let expected = Array(names.prefix(4)) + ["restore"]
        guard try destinationNames().starts(with: expected) else {
            throw DAVError(
                403, "forbidden",
                "this item can only be restored; move it to \(DAV.href(expected, isFolder: true))")
        }
    }
}
