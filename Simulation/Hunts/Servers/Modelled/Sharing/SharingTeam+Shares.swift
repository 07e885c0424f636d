internal import Drive
internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import World

// Changes of grants and links, and the use of links.
extension SharingTeam {
    private static let roles: [(role: Role, stored: AccessRole)] = [
        (.viewer, .viewer), (.viewer, .viewer), (.commenter, .commenter), (.editor, .editor),
        (.editor, .editor), (.editor, .editor), (.owner, .owner), (.denied, .denied),
    ]
    private static let hour: UInt64 = 3_600_000_000_000

    /// Returns nil to keep an expiry, `.some(nil)` to remove it, or a time after the run.
    private func drawExpiry() -> UInt64?? {
        maybe(0.6, [nil, nil, now + Self.hour, now + 2 * Self.hour])
    }

    /// Returns an expiry that the team waits for. With short pages there is none, because a gateway
    /// skips a drive's other shares after a whole page of expired ones.
    private func drawImminentExpiry() -> UInt64? {
        shards.limits.pageCountMax > 100 && chance(0.06) ? now + 60_000_000 : nil
    }

    private static func time(_ expiry: UInt64??) -> WallTime?? {
        expiry.map { $0.map { WallTime(stored: $0) } }
    }

    // MARK: Grants

    private func drawRecipient() -> (text: String, principal: Principal) {
        let (user, group) = (pick(directory.users), pick(directory.groups))
        let name = directory.userName(of: user)
        switch draw(0...9) {
        case 0..<5:
            let text = pick([name, name.uppercased(), directory.email(of: user), "user:\(user)"])
            return (text, Principal(kind: .user, number: user))
        case 5..<8:
            return (
                "group:\(directory.groupName(of: group))", Principal(kind: .group, number: group)
            )
        default:
            return (
                "domain:\(directory.domain)", Principal(kind: .domain, domain: directory.domain)
            )
        }
    }

    func share(mayExpire: Bool) async throws {
        let id = anyItem()
        let (drive, visitor) = (id.drive.rawValue, visitor(of: id, mayUseLink: false))
        var recipients = [drawRecipient()]
        for other in (0..<draw(0...2)).map({ _ in drawRecipient() })
        where chance(0.5) && !recipients.contains(where: { $0.principal == other.principal }) {
            recipients.append(other)
        }
        let before = try? view(of: drive, for: visitor)
        let inherited = before.map { $0.model.way(up: id.number).flatMap($0.grants) } ?? []
        // A gateway finds the settings to keep in one page of grants.
        let mayKeep = inherited.count <= shards.limits.pageCountMax
        let (role, imminent) = (maybe(mayKeep ? 0.8 : 1, Self.roles), drawImminentExpiry())
        var expires = mayKeep ? drawExpiry() : .some(nil)
        if mayExpire, let imminent { expires = imminent }
        let actions = recipients.map { [expires] _, principal -> DriveOperationAction in
            let nearest = inherited.first { $0.principal == principal }
            let kept =
                nearest?.role == .denied || nearest?.isEnded == true && nearest?.role == .owner
                    || role?.stored == .denied ? nil : nearest
            let list = directory.shareList(of: principal)
            return .grantAccess(
                GrantAccess(
                    item: id.operand, principal: principal,
                    role: role?.stored ?? kept?.role ?? .viewer, expires: expires ?? kept?.expires,
                    tell: list == drive ? nil : list))
        }
        let unknown = maybe(0.04, ["nobody", "group:none", "domain:none.org"])
        let names = recipients.map(\.text) + (unknown.map { [$0] } ?? [])
        var intention = Intention("sharing \(id) with \(names)", in: id.drive, by: visitor, actions)
        let disabled = Principal(kind: .user, number: directory.disabled)
        if unknown != nil || recipients.contains(where: { $0.principal == disabled }) {
            intention.refusals = ["no_account"]
        }
        intention.possibleRefusal = imminent.map { _ in "expiry_in_past" }
        intention.answer = { view, _ in recipients.map { view.line(of: $0.principal, on: id) } }
        try await change(intention) { [expires] in
            try await $0.sharing.share(
                id, with: names, as: role?.role, until: Self.time(expires), for: $1
            )
            .map(\.line)
        }
        if mayExpire, let imminent { try await waitForExpiry(imminent) }
    }

    /// An owner shares many items with one recipient, so that they fill whole pages of its list.
    func shareMany() async throws {
        let (drive, (name, principal)) = (
            pick([drives[0], drives[0], pick(drives)]), drawRecipient()
        )
        let (owner, list) = (DriveID(rawValue: drive).owner, directory.shareList(of: principal))
        guard let model = shards.model(of: drive), directory.disabled == nil else { return }
        for number in model.items.keys.sorted().dropFirst(2).suffix(draw(4...9)) {
            let id = ItemID(drive, number)
            let grant = GrantAccess(
                item: id.operand, principal: principal, role: .editor,
                tell: list == drive ? nil : list)
            let intention = Intention(
                "sharing \(id) with \(name)", in: id.drive, by: Visitor(account: owner.rawValue),
                [.grantAccess(grant)])
            try await change(intention) {
                _ = try await $0.sharing.share(id, with: [name], as: .editor, for: $1)
                return []
            }
        }
    }

    /// Returns an item and a principal, who usually has a grant on it.
    func anyGrant() -> (item: ItemID, principal: Principal) {
        let id = anyItem { !$0.grants.isEmpty }
        let grants = shards.model(of: id.drive.rawValue)?.items[id.number]?.grants ?? []
        return (id, maybe(0.95, grants)?.principal ?? drawRecipient().principal)
    }

    func updateGrant() async throws {
        let (id, principal) = anyGrant()
        let (role, expires) = (maybe(0.7, Self.roles), drawExpiry())
        let settings = ShareSettings(
            access: role.map { .role($0.role) }, expires: Self.time(expires),
            password: maybe(0.03, ["secret"]), downloadLimit: maybe(0.03, [1]),
            isDisabled: maybe(0.03, [true]))
        let update = UpdateGrant(
            item: id.operand, principal: principal, role: role?.stored,
            expires: expires.map { OptionalNumber(value: $0) })
        let share = try ShareID(parsing: shareID(id, principal))
        var intention = Intention(
            "\(settings) of \(share)", in: id.drive, by: visitor(of: id, mayUseLink: false),
            [.updateGrant(update)])
        if settings.password != nil || settings.downloadLimit != nil || settings.isDisabled != nil {
            intention.refusals = ["bad_field"]
        }
        intention.answer = { view, _ in [view.line(of: principal, on: id)] }
        try await change(intention) {
            [try await $0.sharing.updateShare(share, settings, for: $1).line]
        }
    }

    /// Revokes all grants that apply to one user in one drive, so that the drive leaves its feed.
    func revokeMany() async throws {
        guard let view = try? view(of: pick(drives), for: anyUser()) else { return }
        for number in view.numbers {
            for grant in view.model.actorsGrants(on: number) {
                try await revoke((view.id(number), grant.principal))
            }
        }
    }

    func revoke(_ grant: (item: ItemID, principal: Principal)) async throws {
        let (id, principal) = grant
        let share = try ShareID(parsing: shareID(id, principal))
        let intention = Intention(
            "revoking \(share)", in: id.drive, by: visitor(of: id, mayUseLink: false),
            [.revokeAccess(RevokeAccess(item: id.operand, principal: principal))])
        try await change(intention) {
            try await $0.sharing.revokeShare(share, for: $1)
            return []
        }
    }

    // MARK: Links

    /// Settings of a link, and the role that the drive stores for them.
    private func drawLinkSettings(expires: UInt64??) -> (ShareSettings, role: AccessRole?) {
        let role = maybe(0.7, Self.roles)
        let isUploadOnly = role != nil && chance(0.2)
        let settings = ShareSettings(
            access: isUploadOnly ? .uploadOnly : role.map { .role($0.role) },
            expires: Self.time(expires), password: maybe(0.35, [nil, "", "one", "two"]),
            downloadLimit: maybe(0.35, [nil, 1, 2, 4]),
            isDisabled: maybe(0.25, [true, false, false]),
            uploadLimit: maybe(0.12, [nil, 5, 5_000]), uploadFileLimit: maybe(0.12, [nil, 1, 9]))
        return (settings, isUploadOnly ? .viewer : role?.stored)
    }

    /// The reasons to refuse the settings of a link that will have this access.
    private static func refusals(of settings: ShareSettings, _ access: ShareAccess?) -> [String] {
        let hasLimit = [settings.uploadLimit, settings.uploadFileLimit].contains {
            ($0 ?? nil) != nil
        }
        return (access == .role(.owner) || access == .role(.denied) ? ["role_too_high"] : [])
            + (hasLimit && access != .uploadOnly && access != .role(.editor) ? ["bad_field"] : [])
    }

    func createLink() async throws {
        let (id, imminent) = (anyItem(), drawImminentExpiry())
        let (settings, role) = drawLinkSettings(expires: imminent.map { .some($0) } ?? drawExpiry())
        let password = (settings.password ?? nil).flatMap { $0.isEmpty ? nil : $0 }
        let known = shards.model(of: id.drive.rawValue)?.links ?? [:]
        var (token, code) = (FixedBytes<32> { _ in 0 }, "")
        var intention = Intention(
            "a link to \(id) with \(settings)", in: id.drive, by: visitor(of: id, mayUseLink: false)
        )
        intention.refusals =
            Self.refusals(of: settings, settings.access)
            + (directory.allowsLinks ? [] : ["policy"])
        intention.possibleRefusal = imminent.map { _ in "expiry_in_past" }
        intention.operations = { after in
            token = after.links.keys.first { known[$0] == nil } ?? token
            let put = PutLink(
                item: id.operand, token: token, role: role ?? .viewer,
                expires: settings.expires??.stored,
                password: password.map { _ in after.links[token]?.password ?? [1] },
                downloadCountMax: settings.downloadLimit ?? nil,
                isDisabled: settings.isDisabled == true,
                isUploadOnly: settings.access == .uploadOnly ? true : nil,
                uploadByteCountMax: settings.uploadLimit ?? nil,
                uploadFileCountMax: settings.uploadFileLimit ?? nil,
                sealedCode: after.links[token]?.sealedCode)
            return [DriveOperation(action: .putLink(put))]
        }
        intention.answer = { view, _ in [view.line(ofLink: token), code] }
        let isCreated = try await change(intention) {
            let link = try await $0.sharing.createLink(to: id, settings, for: $1)
            if code.isEmpty { code = link.code }
            return [link.share.line, link.code]
        }
        if let imminent { try await waitForExpiry(imminent) }
        guard isCreated else { return }
        links = links.suffix(5) + [KnownLink(drive: id.drive.rawValue, token: token, code: code)]
        links.last?.password = password
        if password != nil, chance(0.7) { try await openLink(links.last) }
    }

    /// Returns a link that exists, with its item and its id.
    func anyLink() throws -> (link: KnownLink, item: ItemID, share: ShareID)? {
        guard let link = pickIfAny(links.filter { row(of: $0) != nil }), let row = row(of: link)
        else { return nil }
        let item = ItemID(link.drive, row.item)
        return (link, item, try ShareID(parsing: shareID(item, link.token)))
    }

    func updateLink() async throws {
        guard let (link, id, share) = try anyLink(), let old = row(of: link) else { return }
        let expires = drawExpiry()
        let (settings, role) = drawLinkSettings(expires: expires)
        let password = settings.password.map { $0 == "" ? nil : $0 }
        let oldAccess: ShareAccess =
            old.isUploadOnly == true ? .uploadOnly : .role(old.role == .editor ? .editor : .viewer)
        var intention = Intention(
            "\(settings) of \(share)", in: id.drive, by: visitor(of: id, mayUseLink: false))
        intention.refusals = Self.refusals(of: settings, settings.access ?? oldAccess)
        intention.operations = { after in
            var update = UpdateLink(
                item: id.operand, token: link.token, role: role,
                expires: expires.map { OptionalNumber(value: $0) },
                downloadCountMax: settings.downloadLimit.map { OptionalNumber(value: $0) },
                isDisabled: settings.isDisabled,
                isUploadOnly: settings.access.map { $0 == .uploadOnly },
                uploadByteCountMax: settings.uploadLimit.map { OptionalNumber(value: $0) },
                uploadFileCountMax: settings.uploadFileLimit.map { OptionalNumber(value: $0) })
            // A new password has a new salt, so its hash differs from the old one.
            let hash = after.links[link.token]?.password.flatMap { $0 == old.password ? nil : $0 }
            update.password = password.map { $0 == nil ? [] : hash ?? [1] }
            return [DriveOperation(action: .updateLink(update))]
        }
        intention.answer = { view, _ in [view.line(ofLink: link.token)] }
        try await change(intention) {
            [try await $0.sharing.updateShare(share, settings, for: $1).line]
        }
        if let password, row(of: link)?.password != old.password { link.password = password }
    }

    func revokeLink() async throws {
        guard let (link, id, share) = try anyLink() else { return }
        let isAsAdministrator = chance(0.4)
        var visitor = visitor(of: id, mayUseLink: false)
        if isAsAdministrator, chance(0.7) {
            visitor = Visitor(account: directory.administrator, isReadOnly: chance(0.2))
        }
        var intention = Intention(
            "revoking \(share)", in: id.drive, by: visitor,
            [.removeLink(RemoveLink(token: link.token))])
        if isAsAdministrator {
            intention.actor = Schema.Actor(user: id.drive.owner.rawValue)
            intention.actor?.address = "administrator \(visitor.account)"
            if visitor.account != directory.administrator { intention.refusals = ["forbidden"] }
        }
        try await change(intention) { files, caller in
            if isAsAdministrator {
                try await files.sharing.revokeAnyLink(share, for: caller)
            } else {
                try await files.sharing.revokeShare(share, for: caller)
            }
            return []
        }
    }
}

extension DriveView {
    fileprivate func line(of principal: Principal, on id: ItemID) -> String {
        // The sharer may have lost access by this very grant, but still gets the item's name.
        asOwner.model.items[id.number]?.grants.first { $0.principal == principal }
            .map { asOwner.line(of: $0, on: id.number, for: id.number) } ?? "no grant"
    }

    private var asOwner: DriveView {
        var model = model
        model.actor = Schema.Actor(user: model.owner)
        return DriveView(drive: drive, model: model, directory: directory)
    }
}
