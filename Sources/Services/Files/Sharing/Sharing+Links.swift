internal import Control
internal import Drive
package import Identity
internal import KeyValue
internal import Schema
package import World

/// What a guest learns about a link.
package struct LinkDescription: Sendable {
    package struct Target: Sendable {
        package let id: ItemID
        package let name: String
        package let isFolder: Bool
        package let sharedByName: String
    }

    package let needsPassword: Bool
    package let access: ShareAccess
    package let expires: WallTime?
    /// The item that the link leads to. Nil until the guest has entered the link's password.
    package let target: Target?
}

// Public links.
extension Sharing {
    /// Creates a public link. The drive stores its code in encrypted form.
    package func createLink(to id: ItemID, _ settings: ShareSettings, for caller: Caller)
        async throws -> (share: Share, code: String)
    {
        let secret = PublicLinkSecret(for: id.drive.rawValue, random: files.authenticator.random)
        let answer = try await files.change(in: id.drive, caller, request: caller.request) {
            guard try await files.authenticator.allowsLinks else {
                throw DriveError(violating: .noLinks)
            }
            try settings.checkForLink()
            let put = PutLink(
                item: id.reference, token: secret.token,
                role: settings.access?.storedRole ?? .viewer, expires: settings.expires??.stored,
                password: try await hash(ofLinkPassword: settings.password ?? nil, caller),
                downloadCountMax: settings.downloadLimit ?? nil,
                isDisabled: settings.isDisabled ?? false,
                isUploadOnly: settings.access == .uploadOnly ? true : nil,
                uploadByteCountMax: settings.uploadLimit ?? nil,
                uploadFileCountMax: settings.uploadFileLimit ?? nil,
                sealedCode: try await files.authenticator.sealer().seal(secret))
            return [DriveOperation(wantsOutcome: true, action: .putLink(put))]
        }
        let share = try await shares(changedBy: answer, in: id.drive, caller)[0]
        guard let code = share.link?.code else { throw ServiceError.unexpectedAnswer }
        return (share, code)
    }

    /// Hashes a link's password. Returns nil if the password is absent or empty.
    func hash(ofLinkPassword password: String?, _ caller: Caller) async throws -> [UInt8]? {
        guard let password, !password.isEmpty else { return nil }
        return try await files.authenticator.stored(linkPassword: password, for: caller)
    }

    /// Describes a public link to a caller, who needs no account. `key` is the proof of the link's
    /// password that `Authenticator.openLink` returned.
    package func describeLink(_ code: String, key: String?, for caller: Caller) async throws
        -> LinkDescription
    {
        let (drive, row, guest) = try await files.authenticator.inspectLink(
            code, key: key, from: caller.address)
        var target: LinkDescription.Target?
        if let guest {
            let found = try await linkedItem(row, in: drive, guest)
            target = LinkDescription.Target(
                id: found.id, name: found.name, isFolder: found.isFolder,
                sharedByName: await files.directory.name(of: AccountID(rawValue: row.grantedBy)))
        }
        return LinkDescription(
            needsPassword: row.password != nil, access: ShareAccess(row),
            expires: (guest?.actor.policy?.expiry(of: row) ?? row.expires).map {
                WallTime(stored: $0)
            }, target: target)
    }

    private func linkedItem(_ row: LinkRow, in drive: DriveID, _ guest: Caller) async throws -> Item
    {
        let id = ItemID(drive: drive, number: row.item)
        guard row.isUploadOnly == true else { return try await files.item(id, for: guest) }
        // An upload-only link can't read, so its folder is looked up as the link's creator.
        var backer = guest
        backer.actor = Schema.Actor(
            user: row.grantedBy,
            groups: guest.actor.link?.groups ?? [], domain: guest.actor.link?.domain)
        let folder = try await files.item(id, for: backer)
        guard folder.details?.role ?? .denied >= .editor else { throw Authenticator.noLink }
        return folder
    }

    // MARK: For administrators

    /// Lists the links of all accounts, without their secrets.
    package func allLinks(_ page: PageRequest, for caller: Caller) async throws -> ResultPage<Share>
    {
        try caller.requireAdministrator()
        let scope = CursorScope("all-links", [], for: caller)
        // The cursor holds the last fully listed account and, optionally, a position in the next
        // account's drive.
        var reader = KeyReader((try await files.position(of: page.cursor, in: scope) ?? [])[...])
        var finished: UInt64 = reader.fixed() ?? 0
        var before: UInt64? = reader.fixed()
        let accounts = try await files.directory.accounts(
            after: finished, countMax: files.settings.accountCountPerPage, withDisabled: true,
            withTeams: true)
        var links: [Share] = []
        func ending(at numbers: [UInt64]?) async throws -> ResultPage<Share> {
            let position = numbers?.flatMap { [UInt8](fixed: $0) }
            return ResultPage(
                elements: links, cursor: try await files.cursor(at: position, in: scope))
        }
        for account in accounts.accounts.map(\.account) {
            guard links.count < page.limit else { return try await ending(at: [finished]) }
            let drive = DriveID(rawValue: SharedWithMeDrives.drive(ofAccount: account))
            do {
                var owner = Caller(actingAsOwnerOf: drive)
                owner.actor.policy = caller.actor.policy
                let found = try await sharedItems(
                    in: drive, before: before.take(), page.limit, owner)
                let names = try await files.names(in: [], found.items.flatMap(\.links), for: nil)
                for shared in found.items {
                    let itemNames = [shared.info.entry.item: shared.info.name]
                    links += files.shares([], shared.links, in: drive, itemNames: itemNames, names)
                }
                if let rest = found.before { return try await ending(at: [finished, rest]) }
            } catch let error as DriveError where error.code == .noDrive {
                // The account has never used its drive.
            }
            finished = account
        }
        return try await ending(at: accounts.cursor.map { [$0] })
    }

    /// Removes any user's link. The drive's audit trail names the administrator.
    package func revokeAnyLink(_ id: ShareID, for caller: Caller) async throws {
        try caller.requireAdministrator()
        guard !caller.isReadOnly else { throw ServiceError.readOnly }
        guard case .link = id.target else { throw DriveError(code: .noLink) }
        var owner = Caller(actingAsOwnerOf: id.item.drive)
        owner.actor.address = AuditEvent.administratorPrefix + "\(caller.account)"
        owner.request = caller.request
        try await revokeShare(id, for: owner)
    }

}

extension Caller {
    /// Creates a caller with the rights of the drive's owner. This caller never creates the drive,
    /// because the owner's quota isn't known.
    init(actingAsOwnerOf drive: DriveID) {
        self.init(account: drive.owner, name: "", drive: DriveID(rawValue: 0), quota: 0)
    }
}
