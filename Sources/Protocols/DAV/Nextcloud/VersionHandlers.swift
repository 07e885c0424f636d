internal import Files
internal import HTTP
internal import World
internal import XML

// The versions of a file, at `/remote.php/dav/versions/USER/versions/FILEID`.
//
// Android's app derives a version's name from its `getlastmodified`. So both are the second in which
// the version was saved. Earlier versions of the same second are named `SECOND-NUMBER`.
extension DAVService {
    /// Limits the search for a version by its second.
    private static let searchedPageCountMax = 500

    func versionRoute(for names: [String], _ method: String) throws -> DAVRoute? {
        guard names.first == "versions", (2...3).contains(names.count) else { return nil }
        func route(
            _ name: String, _ access: DAVRoute.Access,
            _ run: @escaping (Item, DAVCall) async throws -> Response
        ) -> DAVRoute {
            DAVRoute(name: name, access: access) { [self] call in
                try await run(try await item(withFileID: names[1], call), call)
            }
        }
        return switch (method, names.count) {
        case ("PROPFIND", 2): route("dav_version_list", .read, listVersions)
        case ("GET", 3), ("HEAD", 3): route("dav_version_get", .read, getVersion)
        case ("MOVE", 3): route("dav_version_restore", .write, restoreVersion)
        default: throw DAVError.methodUnsupported
        }
    }

    /// Finds an item of the caller's tree by its `oc:fileid` or `oc:id`.
    func item(withFileID text: String, _ call: DAVCall) async throws -> Item {
        guard let number = ItemID.number(inFileID: text),
            let found = try await files.entry(numbered: number, for: call.caller)
        else { throw DAVError(404, "no_item", "none of your files has the id \(text)") }
        return found.entry.item
    }

    private func listVersions(of file: Item, _ call: DAVCall) async throws -> Response {
        let pages = Pages { [files] in try await files.versions(of: file.id, $0, for: call.caller) }
        var previousSecond: Int64?
        return try await describe(.folderProperties, call) {
            try await pages.next()?.map { version in
                let second = version.saved.secondsSince1970
                defer { previousSecond = second }
                return Member(
                    name: second == previousSecond ? "\(second)-\(version.number)" : "\(second)",
                    properties: .fileProperties(
                        byteCount: version.byteCount, type: file.file?.mediaType,
                        modified: version.saved)
                        + [XMLElement(.dav("getetag"), text: "\(version.tag)")])
            }
        }
    }

    private func getVersion(of file: Item, _ call: DAVCall) async throws -> Response {
        let version = try await namedVersion(of: file, call)
        return try await download(
            try await files.content(of: file.id, version: version, for: call.caller), call)
    }

    private func restoreVersion(of file: Item, _ call: DAVCall) async throws -> Response {
        try call.requireRestoreDestination()
        let version = try await namedVersion(of: file, call)
        let restored = try await files.restoreVersion(version, of: file.id, for: call.caller)
        return Response(status: 201, headers: call.headers(describing: restored))
    }

    /// The number of the version that the last segment of the URL names.
    private func namedVersion(of file: Item, _ call: DAVCall) async throws -> UInt64 {
        let name = call.names.last ?? ""
        let missing = DAVError(404, "no_version", "this file has no version named \(name)")
        let parts = name.split(separator: "-")
        if parts.count == 2, let number = UInt64(parts[1]) { return number }
        guard let second = Int64(name) else { throw missing }
        let pages = Pages { [files] in try await files.versions(of: file.id, $0, for: call.caller) }
        for _ in 0..<Self.searchedPageCountMax {
            guard let versions = try await pages.next() else { break }
            if let found = versions.first(where: { $0.saved.secondsSince1970 == second }) {
                return found.number
            }
        }
        throw missing
    }
}
