internal import APIModel
internal import Files
internal import HTTP
internal import Identity

// Handlers for sharing. A share is either a grant to a user, group or domain, or a link.
extension RESTService {
    static let sharingRoutes = [
        Route(listShares), Route(createShares), Route(createLink), Route(getShare),
        Route(updateShare), Route(revokeShare), Route(listSharedWithMe), Route(listSharedByMe),
        Route(getLink), Route(openLink), Route(listAuditTrail), Route(listLinkLog),
        Route(listAllLinks), Route(revokeAnyLink), Route(updateIncomingShare),
        Route(listBlockedUsers), Route(blockUser), Route(unblockUser), Route(listTeamShares),
    ]

    private func listShares(_ input: API.ListShares, _ call: APICall) async throws -> API.AccessList
    {
        let list = try await files.sharing.accessList(of: call.item(input.item), for: call.caller)
        let ownerName = await directory.name(of: list.owner)
        return API.AccessList {
            ($0.owner.id, $0.owner.name) = ("\(list.owner)", ownerName)
            $0.permission = API.SharePermission(list.role)
            $0.items = list.shares.map { API.Share($0, at: call.origin) }
            $0.isTruncated = list.isTruncated
        }
    }

    private func createShares(_ input: API.CreateShares, _ call: APICall) async throws
        -> API.NewShares
    {
        let role = try input.permission.map { permission in
            guard case .role(let role) = ShareAccess(permission) else {
                throw ServiceError.onlyForLinks
            }
            return role
        }

        let shares = try await files.sharing.share(
            item(input.item, input.kind, call), with: input.recipients, as: role,
            until: input.expires,
            for: authenticator.notingLogin(of: call.caller)
        ).map { API.Share($0, at: call.origin) }
        return API.NewShares { ($0.first, $0.items) = (shares[0], shares) }
    }

    private func createLink(_ input: API.CreateLink, _ call: APICall) async throws -> API.NewLink {
        let settings = ShareSettings(
            access: ShareAccess(input.permission), expires: input.expires, password: input.password,
            downloadLimit: input.downloadLimit.map { UInt64($0) }, isDisabled: input.isDisabled,
            uploadLimit: input.uploadLimit.map { UInt64($0) },
            uploadFileLimit: input.uploadFileLimit.map { UInt64($0) })
        let link = try await files.sharing.createLink(
            to: item(input.item, input.kind, call), settings, for: call.caller)
        return API.NewLink { $0.share = API.Share(link.share, at: call.origin) }
    }

    /// Parses the id of an item to share, which must be of the stated kind.
    private func item(_ text: String, _ kind: API.ItemKind?, _ call: APICall) async throws -> ItemID
    {
        let id = try call.item(text)
        guard let kind, try await files.item(id, for: call.caller).isFolder != (kind == .folder)
        else { return id }
        throw HTTPError(
            status: 400, code: "bad_field",
            message: "`resource_type` is not the item's type; correct it, or leave it out",
            details: ["field": "resource_type"])
    }

    private func getShare(_ input: API.GetShare, _ call: APICall) async throws -> API.Share {
        API.Share(
            try await files.sharing.share(call.share(input.id), for: call.caller), at: call.origin)
    }

    private func updateShare(_ input: API.UpdateShare, _ call: APICall) async throws -> API.Share {
        var settings = ShareSettings(
            access: input.permission.map { ShareAccess($0) }, expires: input.expires,
            password: input.password,
            downloadLimit: input.downloadLimit.map { $0.map { UInt64($0) } },
            isDisabled: input.isDisabled,
            uploadLimit: input.uploadLimit.map { $0.map { UInt64($0) } },
            uploadFileLimit: input.uploadFileLimit.map { $0.map { UInt64($0) } })
        settings.adopts = input.adopts

        return API.Share(
            try await files.sharing.updateShare(
                call.share(input.id), settings, for: authenticator.notingLogin(of: call.caller)),
            at: call.origin)
    }

    private func revokeShare(_ input: API.RevokeShare, _ call: APICall) async throws {
        try await files.sharing.revokeShare(
            call.share(input.id), for: authenticator.notingLogin(of: call.caller))
    }

    private func listSharedWithMe(_ input: API.ListSharedWithMe, _ call: APICall) async throws
        -> API.ResultPage<API.IncomingShare>
    {
        let page = try await files.sharing.sharedWithMe(
            PageRequest(input.paging), declined: input.isDeclined, for: call.caller)
        return await API.ResultPage(page) { share in
            var described = API.IncomingShare()
            (described.id, described.name) = ("\(share.item)", share.name)
            described.kind = share.isFolder ? .folder : .file
            described.permission = API.SharePermission(share.role)
            if share.isTeam { described.isTeam = true }
            described.sharedBy = await directory.name(of: share.sharedBy)
            described.sharedByID = "\(share.sharedBy)"
            described.sharedByUser = await directory.userName(of: share.sharedBy)
            (described.shared, described.expires) = (share.shared, share.expires)
            return described
        }
    }

    private func updateIncomingShare(_ input: API.UpdateIncomingShare, _ call: APICall) async throws
    {
        try await files.sharing.setDeclined(
            input.isDeclined, call.item(input.item), for: call.caller)
    }

    private func listBlockedUsers(_: API.ListBlockedUsers, _ call: APICall) async throws
        -> API.ResultPage<API.UserName>
    {
        var users: [API.UserName] = []
        for id in try await files.sharing.blockedUsers(for: call.caller) {
            let (name, displayName) = (
                await directory.userName(of: id), await directory.name(of: id)
            )
            users.append(
                API.UserName {
                    ($0.id, $0.name, $0.displayName) = ("\(id)", name ?? "", displayName)
                })
        }
        return API.ResultPage(users, total: users.count)
    }

    private func blockUser(_ input: API.BlockUser, _ call: APICall) async throws {
        try await files.sharing.setBlocked(true, AccountID(parameter: input.user), for: call.caller)
    }

    private func unblockUser(_ input: API.UnblockUser, _ call: APICall) async throws {
        try await files.sharing.setBlocked(
            false, AccountID(parameter: input.user), for: call.caller)
    }

    private func listSharedByMe(_ input: API.ListSharedByMe, _ call: APICall) async throws
        -> API.ResultPage<API.OutgoingShare>
    {
        let page = try await files.sharing.sharedByMe(PageRequest(input.paging), for: call.caller)
        return await API.ResultPage(page) { API.OutgoingShare($0, at: call.origin) }
    }

    private func listTeamShares(_ input: API.ListTeamShares, _ call: APICall) async throws
        -> API.ResultPage<API.OutgoingShare>
    {
        let manager = try await files.manager(ofTeam: input.name, call.caller)
        let page = try await files.sharing.sharedByMe(PageRequest(input.paging), for: manager)
        var members: [String: [String]] = [:]
        for share in page.elements.flatMap(\.shares)
        where share.recipient == .group && members[share.recipientName] == nil {
            members[share.recipientName] = try await files.sharing.members(of: share)
        }
        var listed = await API.ResultPage(page) { API.OutgoingShare($0, at: call.origin) }
        // Each group's members are listed once a page, which bounds its size.
        for item in listed.items.indices.reversed() {
            for (place, share) in listed.items[item].shares.enumerated() where share.kind == .group
            {
                listed.items[item].shares[place].members = members.removeValue(forKey: share.name)
            }
        }
        return listed
    }

    private func getLink(_ input: API.GetLink, _ call: APICall) async throws -> API.LinkDescription
    {
        let link = try await files.sharing.describeLink(
            input.code, key: Credentials.linkKey(of: call.request), for: call.caller)
        return API.LinkDescription {
            ($0.needsPassword, $0.expires) = (link.needsPassword, link.expires)
            $0.permission = API.SharePermission(link.access)
            guard let target = link.target else { return }
            ($0.item, $0.name, $0.sharedBy) = ("\(target.id)", target.name, target.sharedByName)
            $0.kind = target.isFolder ? .folder : .file
        }
    }

    private func openLink(_ input: API.OpenLink, _ call: APICall) async throws -> API.LinkKey {
        let key = try await authenticator.openLink(
            input.code, password: input.password, for: call.caller)
        return API.LinkKey { $0.key = key }
    }

    private func listAuditTrail(_ input: API.ListAuditTrail, _ call: APICall) async throws
        -> API.ResultPage<API.AuditEvent>
    {
        let page = try await files.auditTrail(PageRequest(input.paging), for: call.caller)
        return await API.ResultPage(page) { API.AuditEvent($0) }
    }

    private func listLinkLog(_ input: API.ListLinkLog, _ call: APICall) async throws
        -> API.ResultPage<API.AuditEvent>
    {
        let page = try await files.accessLog(
            of: call.share(input.id), PageRequest(input.paging), for: call.caller)
        return await API.ResultPage(page) { API.AuditEvent($0) }
    }

    private func listAllLinks(_ input: API.ListAllLinks, _ call: APICall) async throws
        -> API.ResultPage<API.Share>
    {
        let page = try await files.sharing.allLinks(PageRequest(input.paging), for: call.caller)
        return await API.ResultPage(page) { API.Share($0, at: call.origin) }
    }

    private func revokeAnyLink(_ input: API.RevokeAnyLink, _ call: APICall) async throws {
        try await files.sharing.revokeAnyLink(call.share(input.id), for: call.caller)
    }
}

extension APICall {
    /// Parses a share's id, which is an item's id, a dot and the recipient.
    fileprivate func share(_ id: String) throws -> ShareID {
        let parts = id.split(separator: ".", maxSplits: 1)
        guard parts.count == 2, let share = ShareID(try item(String(parts[0])), recipient: parts[1])
        else { throw HTTPError(status: 404, code: "no_share", message: "this is not a share id") }
        return share
    }
}

extension ShareAccess {
    fileprivate init(_ permission: API.SharePermission) {
        self =
            switch permission {
            case .denied: .role(.denied)
            case .read: .role(.viewer)
            case .comment: .role(.commenter)
            case .write: .role(.editor)
            case .owner: .role(.owner)
            case .upload: .uploadOnly
            }
    }
}

extension API.SharePermission {
    init(_ role: Role) { self.init(.role(role)) }

    init(_ access: ShareAccess) {
        self =
            switch access {
            case .role(.denied): .denied
            case .role(.viewer): .read
            case .role(.commenter): .comment
            case .role(.editor): .write
            case .role(.owner): .owner
            case .uploadOnly: .upload
            }
    }
}

extension API.OutgoingShare {
    fileprivate init(_ found: OutgoingShare, at origin: RequestOrigin) {
        self.init()
        item = API.Item(found.item)
        shared = found.shares.map(\.granted).max() ?? .zero
        shares = found.shares.map { API.Share($0, at: origin) }
    }
}

extension API.Share {
    init(_ share: Share, at origin: RequestOrigin) {
        self.init()
        isEnded = share.isEnded ? true : nil
        (id, item, itemName) = ("\(share.id)", "\(share.id.item)", share.itemName)
        switch share.recipient {
        case .user(let account): (kind, user) = (.user, "\(account)")
        case .group: kind = .group
        case .domain: kind = .domain
        case .link: kind = .link
        }
        name = share.recipientName
        permission = API.SharePermission(share.access)
        effectivePermission = share.effectiveRole.map { API.SharePermission($0) }
        if let link = share.link {
            (hasPassword, isDisabled) = (link.hasPassword, link.isDisabled)
            blockedBy = link.blockedBy
            (code, url) = (link.code, link.code.map { "\(origin.url)/s/\($0)" })
            downloadLimit = .some(link.downloadLimit.map { Int(clamping: $0) })
            downloadCount = Int(clamping: link.downloadCount)
            uploadLimit = .some(link.uploadLimit.map { Int(clamping: $0) })
            uploadFileLimit = .some(link.uploadFileLimit.map { Int(clamping: $0) })
            uploadedByteCount = Int(clamping: link.uploadedByteCount)
            uploadCount = Int(clamping: link.uploadedFileCount)
        }
        (expires, grantedBy, granted) = (share.expires, share.grantedByName, share.granted)
    }
}

extension API.AuditEvent {
    init(_ event: AuditEvent) {
        self.init()
        action =
            switch event.action {
            case .shared: .shared
            case .unshared: .unshared
            case .linkSaved: .linkSaved
            case .linkRemoved: .linkRemoved
            case .linkDownloaded: .linkDownloaded
            case .downloaded: .downloaded
            case .policyChanged: .policyChanged
            case .takeout: .takeout
            case .deleted: .deleted
            case .rewound: .rewound
            case .versionDeleted: .versionDeleted
            case .deviceAdded: .deviceAdded
            case .deviceRemoved: .deviceRemoved
            }
        (time, user, userName) = (event.time, "\(event.user)", event.userName)
        (address, device) = (event.address, event.device.map { String($0, radix: 16) })
        (item, itemName) = (event.item?.description, event.itemName)
        (share, recipient) = (event.share?.description, event.recipientName)
        permission = event.access.map { API.SharePermission($0) }
        if event.action == .versionDeleted {
            version = event.number.map { Int(clamping: $0) }
        } else if event.action == .deviceAdded || event.action == .deviceRemoved {
            affectedDevice = event.number.map { String($0, radix: 16) }
        }
    }
}
