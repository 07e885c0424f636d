internal import Drive
internal import DriveModel
internal import Files
internal import KeyValue
internal import Schema

/// A drive's model as one caller sees it. It writes the lines that the file service's answers must
/// have. The extensions in `AnswerLines.swift` write the same lines from the answers.
struct DriveView {
    let drive: UInt64
    /// The model's actor is the caller.
    let model: Model
    let directory: SharingDirectory

    var isOwner: Bool { model.actor.user == model.owner }
    var numbers: [UInt64] { model.items.keys.sorted() }

    func id(_ number: UInt64) -> ItemID { ItemID(drive, number) }
    func isVisible(_ number: UInt64) -> Bool { model.effectiveRole(at: number) != nil }
    func isInTree(_ number: UInt64) -> Bool { model.way(up: number).last == 1 }

    /// Throws if the caller can't see the item.
    func item(_ number: UInt64) throws -> Model.Item {
        guard let item = model.items[number], isVisible(number) else {
            throw DriveError(code: .noItem)
        }
        return item
    }

    // MARK: Items

    func line(of number: UInt64) throws -> String {
        let item = try item(number)
        let file: [Any?] = [
            item.byteCount, item.type ?? "application/octet-stream", tag(of: number),
        ]
        let isShared = !item.grants.isEmpty || model.links.values.contains { $0.item == number }
        return joined(
            [
                id(number), item.name, item.parent == 0 ? nil : id(item.parent), item.created,
                item.modified, item.user, item.revision,
                model.items.values.count { $0.parent == number }, item.mode, isShared,
                item.comments.count, item.trashed?.time, item.trashed?.parent,
                item.stars.contains(model.actor.user),
            ] + (item.kind == .file ? file : []))
    }

    func tag(of number: UInt64) -> String {
        let item = model.items[number]
        return "\"\(number)-\(item?.versionLast ?? 0)-\(item?.versions.last?.created ?? 0)\""
    }

    /// The item with its details, and the optional parts of its metadata.
    func lines(of number: UInt64, including extras: OptionalItemMetadata = []) throws -> [String] {
        let details = try item(number).details
        let role = model.effectiveRole(at: number)
        var lines = [try line(of: number), joined([details.description, details.tags, role])]
        if extras.contains(.ancestors) {
            lines += model.way(up: number).dropFirst().prefix(while: isVisible).reversed()
                .map { joined([id($0), model.items[$0]?.name]) }
        }
        return lines + (extras.contains(.collaborators) ? collaborators(of: number).sorted() : [])
    }

    private func collaborators(of number: UInt64) -> [String] {
        func line(_ principal: Principal, _ role: AccessRole) -> String {
            let id = principal.domain ?? "\(principal.number ?? 0)"
            return joined([principal.kind, id, directory.displayName(of: principal), role])
        }
        guard isInTree(number),
            let own = isOwner ? .owner : model.grantedRole(at: number, of: model.actor)
        else { return [] }
        guard own == .editor || own == .owner else {
            return [line(Principal(kind: .user, number: model.actor.user), own)]
        }
        let grants = model.way(up: number).flatMap { model.items[$0]?.grants ?? [] }
        return Array(
            Set(
                grants.compactMap { grant in
                    model.grantedRole(at: number, of: Actor(only: grant.principal))
                        .map { line(grant.principal, $0) }
                }))
    }

    /// The path of a name in a folder, from the topmost folder that the caller can see.
    func path(of name: String, in folder: UInt64) -> String {
        let above = model.way(up: folder).prefix { $0 != 1 && isVisible($0) }
        return "/"
            + (above.reversed().compactMap { model.items[$0]?.name } + [name])
            .joined(separator: "/")
    }

    /// The item as a search finds it.
    func lineWithPath(of number: UInt64) throws -> String {
        let item = try item(number)
        return try line(of: number) + " " + path(of: item.name, in: item.parent)
    }

    func line(of change: ChangeRow, withPath: Bool) -> String {
        let kind: ItemChange.Kind =
            switch change.kind {
            case .created: .created
            case .moved: .moved
            case .content: .updated
            case .details: .metadataChanged
            case .trashed: .trashed
            case .restored: .restored
            case .deleted: .deleted
            case .access: .shared
            case .commented: .commented
            }
        let folder = (change.kind == .trashed ? change.parentBefore : change.parent) ?? 0
        return joined([
            kind, id(change.item), change.parent == 0 ? nil : id(change.parent), change.name,
            withPath && isInTree(folder) ? path(of: change.name, in: folder) : nil, change.version,
            change.time, change.user,
        ])
    }

    // MARK: Shares

    /// The item's grants that haven't expired, in the drive's order.
    func grants(on number: UInt64) -> [GrantRow] {
        (model.items[number]?.grants ?? []).filter { $0.expires ?? .max > model.time }.sorted {
            ($0.principal.kind.rawValue, $0.principal.number ?? 0)
                < ($1.principal.kind.rawValue, $1.principal.number ?? 0)
        }
    }

    func links(on number: UInt64, withExpired: Bool = true) -> [FixedBytes<32>] {
        model.links.filter { $1.item == number && (withExpired || $1.expires ?? .max > model.time) }
            .keys.sorted { [UInt8]($0).lexicographicallyPrecedes([UInt8]($1)) }
    }

    /// A grant of the item `holder`, as the access list of `number` shows it.
    func line(of grant: GrantRow, on holder: UInt64, for number: UInt64) -> String {
        let principal = grant.principal
        let recipient = principal.kind == .user ? "user \(principal.number ?? 0)" : nil
        return joined([
            shareID(id(holder), principal), try? item(holder).name,
            recipient ?? "\(principal.kind)", directory.displayName(of: principal), grant.role,
            model.grantedRole(at: number, of: Actor(only: principal)) ?? .denied, grant.expires,
            directory.displayName(of: grant.grantedBy), grant.granted,
        ])
    }

    func line(ofLink token: FixedBytes<32>) -> String {
        guard let link = model.links[token] else { return "no link" }
        return joined([
            shareID(id(link.item), token), try? item(link.item).name, "link",
            "anyone with the link", link.isUploadOnly == true ? "upload" : "\(link.role)", nil,
            link.expires, directory.displayName(of: link.grantedBy), link.granted,
            link.password != nil, link.downloadCountMax, link.downloadCount, link.isDisabled,
            link.uploadByteCountMax, link.uploadFileCountMax, link.uploadedByteCount ?? 0,
            link.uploadedFileCount ?? 0,
        ])
    }

    /// The items of another user's drive that are shared with the caller, each with the grant of
    /// its highest role. Of equal grants, the account's precedes a group's and the domain's.
    var incomingShares: [(number: UInt64, grant: GrantRow)] {
        guard !isOwner else { return [] }
        return numbers.compactMap { number in
            let own = model.actorsGrants(on: number).filter {
                $0.role != .denied && $0.isEnded != true
            }
            guard !own.isEmpty else { return nil }
            return grants(on: number).filter(own.contains)
                .max { $0.role.rawValue < $1.role.rawValue }.map { (number, $0) }
        }
    }

    func line(of row: DriveAuditRow) -> String {
        let action: AuditEvent.Action =
            switch row.kind {
            case .granted: .shared
            case .revoked: .unshared
            case .linkPut: .linkSaved
            case .linkRemoved: .linkRemoved
            case .linkUsed: .linkDownloaded
            case .downloaded: .downloaded
            case .policySet, .policyReset: .policyChanged
            case .takeout: .takeout
            case .deleted: .deleted
            case .rewound: .rewound
            case .versionDeleted: .versionDeleted
            case .devicePut: .deviceAdded
            case .deviceRemoved: .deviceRemoved
            }
        let isByAdministrator = row.address == "administrator \(directory.administrator)"
        let (user, item) = (
            isByAdministrator ? directory.administrator : row.user, row.item.map(id)
        )
        let share = item.flatMap { item in
            row.link.map { shareID(item, $0) } ?? row.principal.map { shareID(item, $0) }
        }
        return joined([
            action, row.time, user,
            user == 0 && row.kind == .revoked ? "the cluster" : directory.displayName(of: user),
            isByAdministrator ? nil : row.address, row.device, item, row.name, share,
            row.principal.map(directory.displayName),
            row.role.map { "\($0)" } ?? row.link.map { _ in "upload" }, row.number,
        ])
    }
}

/// The text of a grant's id.
func shareID(_ item: ItemID, _ principal: Principal) -> String {
    let letter = principal.kind == .user ? "u" : principal.kind == .group ? "g" : "d"
    return "\(item).\(letter)\(principal.domain ?? "\(principal.number ?? 0)")"
}

/// The text of a link's id.
func shareID(_ item: ItemID, _ token: FixedBytes<32>) -> String {
    "\(item).l" + [UInt8](token).map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
}
