internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import VirtualWorld

// The steps of a team, and the choice of who does what to which item.
extension SharingTeam {
    enum Step: String, CaseIterable {
        case create, update, trash, restore, comment, device, requestAccess, repeatChange
        case share, shareMany, updateGrant, revokeGrant, revokeMany, createLink, updateLink,
            revokeLink
        case openLink, download, changeDirectory
        case item, list, comments, accessList, activity, malformed
        case sharedByMe, sharedWithMe, sharedTrash, audit, administer, notifications, devices
        case search, starred, recent, follow, listen

        /// The first steps, which give the later ones something to work on.
        static let opening: [Step] =
            Array(repeating: .create, count: 16) + Array(repeating: .share, count: 6)
            + [.createLink, .follow, .follow, .shareMany, .shareMany, .createLink]

        /// The steps of one team, each as often as its weight says. Some are missing or frequent.
        static func drawMix(_ random: inout SeededGenerator) -> [Step] {
            allCases.flatMap { step in
                let factor = [0, 1, 1, 1, 1, 3].randomElement(using: &random) ?? 1
                return Array(repeating: step, count: step.weight * factor)
            } + [.create, .share, .share, .share]
        }

        private var weight: Int {
            switch self {
            case .share, .follow, .update: 5
            case .create, .search, .listen: 4
            case .updateLink, .download, .list, .comment, .item, .repeatChange, .sharedWithMe: 3
            case .trash, .createLink, .revokeGrant, .updateGrant, .openLink, .accessList: 2
            case .shareMany, .changeDirectory, .audit, .notifications, .administer: 2
            default: 1
            }
        }
    }

    func take(_ step: Step) async throws {
        office.note("team: \(step)")
        switch step {
        case .create: try await create()
        case .update: try await update()
        case .trash: try await trash(mayDelete: true)
        case .restore: try await restore()
        case .comment: try await comment()
        case .device: try await changeDevice()
        case .requestAccess: try await requestAccess()
        case .repeatChange: try await repeatChange()
        case .share: try await share(mayExpire: true)
        case .shareMany: try await shareMany()
        case .updateGrant: try await updateGrant()
        case .revokeMany: try await revokeMany()
        case .revokeGrant: try await revoke(anyGrant())
        case .createLink: try await createLink()
        case .updateLink: try await updateLink()
        case .revokeLink: try await revokeLink()
        case .openLink: try await openLink()
        case .download: try await download()
        case .changeDirectory: try await changeDirectory()
        case .item: try await readItem()
        case .list: try await listFolder()
        case .comments: try await listComments()
        case .accessList: try await listAccess()
        case .activity: try await listActivity()
        case .malformed: try await sendMalformed()
        case .sharedByMe: try await listSharedByMe()
        case .sharedWithMe: try await listSharedWithMe()
        case .sharedTrash: try await listSharedTrash()
        case .audit: try await listAudit()
        case .administer: try await administer()
        case .notifications: try await listNotifications()
        case .devices: try await listDevices()
        case .search: try await search()
        case .starred: try await listStarred()
        case .recent: try await listRecent()
        case .follow: try await follow()
        case .listen: try await listen()
        }
    }

    private func changeDirectory() async throws {
        let user = pick(directory.users)
        switch draw(0...9) {
        case 0:
            try await directory.allowLinks(false)
            try await createLink()
            try await directory.allowLinks(true)
        case 1...2:
            try await directory.toggleStatus(of: user)
            // A retry needs the token of the first attempt.
            accepted = []
        case 3...4: try await directory.toggleDomain(of: user)
        default: try await directory.toggle(user, in: pick(directory.groups))
        }
        await settle()
    }

    // MARK: Choosing

    func anyUser() -> Visitor { Visitor(account: pick(directory.activeUsers)) }

    /// Returns an item that `isWanted`, or else the root of some drive. Items in the trash are rare.
    func anyItem(where isWanted: (Model.Item) -> Bool = { _ in true }) -> ItemID {
        let withTrash = chance(0.1)
        let all = drives.flatMap { drive -> [ItemID] in
            guard let model = shards.model(of: drive) else { return [] }
            return model.items.filter { number, item in
                number > 2 && isWanted(item) && (withTrash || model.way(up: number).last == 1)
            }.keys.sorted().map { ItemID(drive, $0) }
        }
        return maybe(0.95, all) ?? ItemID(pick(drives), 1)
    }

    func anyFolder(in drive: UInt64) -> ItemID {
        let folders = shards.model(of: drive)?.items.filter { $0 != 2 && $1.kind == .folder }
        return ItemID(drive, pickIfAny(folders?.keys.sorted() ?? []) ?? 1)
    }

    /// Chooses who sends a request about an item. Most visitors can see it.
    func visitor(of id: ItemID, mayUseLink: Bool = true) -> Visitor {
        let (drive, owner) = (id.drive.rawValue, id.drive.owner.rawValue)
        var visitor = anyUser()
        if mayUseLink, let link = maybe(0.2, links.filter { $0.drive == drive }) {
            return Visitor(account: chance(0.7) ? 0 : visitor.account, link: link)
        }
        let admitted = directory.activeUsers.filter {
            $0 != owner && (try? view(of: drive, for: Visitor(account: $0)).item(id.number)) != nil
        }
        visitor.account = maybe(0.5, admitted) ?? (chance(0.85) ? owner : visitor.account)
        visitor.isReadOnly = chance(0.03)
        // Other accounts claim the owner's devices too.
        visitor.device = maybe(0.5, shards.model(of: drive)?.devices.keys.sorted() ?? [])
        return visitor
    }
}

extension ItemID {
    init(_ drive: UInt64, _ number: UInt64) {
        self.init(drive: DriveID(rawValue: drive), number: number)
    }

    var operand: ItemReference { ItemReference(number: number) }
}
