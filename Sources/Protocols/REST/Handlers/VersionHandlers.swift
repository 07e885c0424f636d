internal import APIModel
internal import Files
internal import HTTP
internal import Identity

// Handlers for the versions of a file.
extension RESTService {
    static let versionRoutes = [
        Route(listVersions), Route(restoreVersion), Route(updateVersion), Route(deleteVersion),
    ]

    private func listVersions(_ input: API.ListVersions, _ call: APICall) async throws
        -> API.VersionPage
    {
        let page = try await files.versions(
            of: call.item(input.file), PageRequest(input.paging), for: call.caller)
        var output = API.VersionPage()
        output.page = await API.ResultPage(page) { version in
            let name = await directory.name(of: version.savedBy, shownTo: call.caller)
            return API.Version {
                $0.id = "\(version.number)"
                $0.saved = version.saved
                $0.savedBy = "\(version.savedBy)"
                $0.savedByName = name
                $0.size = Int(clamping: version.byteCount)
                $0.quotaUsed = Int(clamping: version.byteCountCharged)
                $0.isKept = version.isKept
                $0.etag = "\(version.tag)"
                $0.checksum = version.checksum
                $0.digest = version.digest
                $0.modified = version.modified
                $0.device = version.device.map { String($0.id, radix: 16) }
                $0.deviceName = version.device?.name
                $0.scan = version.scan.map { API.ScanState($0) }
            }
        }
        return output
    }

    private func restoreVersion(_ input: API.RestoreVersion, _ call: APICall) async throws
        -> API.Item
    {
        await describe(
            try await files.restoreVersion(
                Self.version(input.version), of: call.item(input.file),
                if: Precondition(input.conditions), for: call.caller), call)
    }

    private func updateVersion(_ input: API.UpdateVersion, _ call: APICall) async throws {
        try await files.keepVersion(
            Self.version(input.version), of: call.item(input.file), forever: input.isKept,
            for: call.caller)
    }

    private func deleteVersion(_ input: API.DeleteVersion, _ call: APICall) async throws {
        try await files.deleteVersion(
            Self.version(input.version), of: call.item(input.file), for: call.caller)
    }

    private static func version(_ id: String) throws -> UInt64 {
        guard let number = UInt64(id) else {
            throw HTTPError(
                status: 404, code: "no_version",
                message: "\(id) is not a version id; use a `version_id` from the file's versions, "
                    + "such as 1")
        }
        return number
    }
}
