package import Crypto
internal import Drive
package import Identity
internal import Schema
package import World

/// One version of a file's content.
package struct FileVersion: Sendable {
    package let number: UInt64
    package let byteCount: UInt64
    /// The quota charged for this version: the bytes that earlier versions don't hold already.
    package let byteCountCharged: UInt64
    package let saved: WallTime
    package let savedBy: AccountID
    /// The file's modification time, as its client stated it.
    package let modified: WallTime
    package let tag: EntityTag
    package let checksum: Digest?
    /// The digest of the chunk list, as `SyncedItem.digest` describes it.
    package let digest: Digest
    /// The device that saved the version. Its name is nil if it isn't registered any more.
    package let device: (id: UInt64, name: String?)?
    /// Whether the version is exempt from the retention policy.
    package let isKept: Bool
    package let scan: ScanStatus?

    fileprivate init(_ stored: Version, of file: ItemID, digest: Digest, deviceName: String?) {
        let row = stored.version
        number = stored.number
        byteCount = row.byteCount
        byteCountCharged = row.byteCountCharged
        saved = WallTime(stored: row.origin?.created ?? row.created)
        savedBy = AccountID(rawValue: row.origin?.user ?? row.user)
        modified = WallTime(stored: row.modified)
        tag = EntityTag(FileTag(item: file.number, version: number, saved: row.created))
        checksum = row.checksum.map { Digest(bytes: $0.bytes) }
        self.digest = digest
        device = row.origin == nil ? row.device.map { ($0, deviceName) } : nil
        isKept = stored.isKept
        scan = row.scan.map { ScanStatus($0.state) }
    }
}

// The versions of a file. Only editors and owners see them.
extension Files {
    /// Lists a file's versions, newest first.
    package func versions(
        of file: ItemID, _ page: PageRequest = PageRequest(), for caller: Caller
    ) async throws -> ResultPage<FileVersion> {
        let scope = CursorScope("versions", [file], for: caller)
        var question = VersionsQuery(item: file.number, countMax: UInt32(clamping: page.limit))
        question.before = try await number(of: page.cursor, in: scope)
        let answer = try await query(question, in: file.drive, caller)
        let last = answer.hasMore ? answer.versions.last?.number : nil
        var versions: [FileVersion] = []
        var devices: [UInt64: [Device]] = [:]
        var budget = DigestBudget(settings)
        for stored in answer.versions {
            let row = stored.version
            // Guests with a public link don't learn the names of devices.
            if row.device != nil, row.user != 0, caller.account != .guest, devices[row.user] == nil
            {
                devices[row.user] = try await feed.deviceRows(of: AccountID(rawValue: row.user))
            }
            let digest = try await digest(row.digest, of: file, stored.number, &budget, caller)
            let name = devices[row.user]?.first { $0.device == row.device }?.row.name
            versions.append(FileVersion(stored, of: file, digest: digest, deviceName: name))
        }
        return ResultPage(
            elements: versions,
            cursor: try await cursor(atNumber: last, in: scope),
            total: page.cursor == nil && !answer.hasMore ? answer.versions.count : nil)
    }

    /// Saves an old version's content as a new version.
    package func restoreVersion(
        _ version: UInt64, of file: ItemID, if precondition: Precondition = Precondition(),
        for caller: Caller
    ) async throws -> Item {
        let result = try await change(
            .restoreVersion(RestoreVersion(item: file.reference, version: version)),
            expecting: precondition.expectations(of: file), in: file.drive, caller,
            request: caller.request)
        guard let item = Item(result, in: file.drive) else { throw ServiceError.unexpectedAnswer }
        return item
    }

    /// Exempts a version from the retention policy. Only an owner may end the exemption.
    package func keepVersion(
        _ version: UInt64, of file: ItemID, forever isKept: Bool, for caller: Caller
    ) async throws {
        let keep = KeepVersion(item: file.reference, version: version, isKept: isKept)
        _ = try await change(.keepVersion(keep), in: file.drive, caller, request: caller.request)
    }

    /// Permanently deletes a version other than the current one. Only an owner may.
    package func deleteVersion(_ version: UInt64, of file: ItemID, for caller: Caller) async throws
    {
        let delete = DeleteVersion(item: file.reference, version: version)
        _ = try await change(
            .deleteVersion(delete), in: file.drive, caller, request: caller.request)
    }
}
