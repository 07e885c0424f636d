internal import Drive
package import Schema

// The model's audit rows, notifications and activity. They are derived from each operation, its
// result and the previous state.
extension Model {
    mutating func note(
        _ operation: DriveOperation, _ result: DriveResult, since before: Model
    ) {
        switch operation.action {
        case .updateGrant where changes.count == before.changes.count,
            .updateLink where changes.count == before.changes.count:
            return
        case .grantAccess(let grant):
            audit(.granted, result) { row in
                row.principal = grant.principal
                row.role = grant.role
            }
        case .revokeAccess(let revoke):
            let item = result.item ?? 0
            let left = items[item]?.grants ?? []
            let gone = before.items[item]?.grants.first { !left.contains($0) }
            audit(.revoked, result) { row in
                row.principal = revoke.principal
                row.role = gone?.role
            }
        case .putLink(let put):
            audit(.linkPut, result) {
                ($0.link, $0.role) = (put.token, put.isUploadOnly == true ? nil : put.role)
            }
        case .updateGrant(let update):
            let grants = items[result.item ?? 0]?.grants ?? []
            let role = grants.first { $0.principal == update.principal }?.role
            audit(.granted, result) { ($0.principal, $0.role) = (update.principal, role) }
        case .updateLink(let update):
            let role = links[update.token].flatMap { $0.isUploadOnly == true ? nil : $0.role }
            audit(.linkPut, result) { ($0.link, $0.role) = (update.token, role) }
        case .removeLink(let remove):
            let role = before.links[remove.token].flatMap {
                $0.isUploadOnly == true ? nil : $0.role
            }
            audit(.linkRemoved, result) { ($0.link, $0.role) = (remove.token, role) }
        case .countDownload(let download):
            guard let token = actor.link?.token else { return }
            let role = links[token]?.role
            let file = download.item.flatMap { (items[$0] ?? deleted[$0]) == nil ? nil : $0 }
            audit(.linkUsed, DriveResult(item: file ?? result.item)) {
                ($0.link, $0.role) = (token, role)
            }
        case .carry(let history):
            guard case .forward(let forward) = history.step, let token = forward.link else {
                return
            }
            note(
                DriveOperation(action: .removeLink(RemoveLink(token: token))), result, since: before
            )
        case .deleteItem: audit(.deleted, result)
        case .emptyTrash:
            for number in before.oldestInTrash() where items[number] == nil {
                audit(.deleted, DriveResult(item: number, name: before.items[number]?.name))
            }
        case .deleteVersion(let delete):
            audit(.versionDeleted, result) { $0.number = delete.version }
        case .putDevice(let put):
            guard before.devices[put.device] == nil else { return }
            audit(.devicePut, result) { $0.number = put.device }
        case .removeDevice(let remove):
            audit(.deviceRemoved, result) { $0.number = remove.device }
        case .putComment(let put):
            guard put.comment == nil, actor.user != owner else { return }
            notices.append(
                NoticeRow(
                    kind: .commented, time: time, user: actor.user, item: result.item,
                    name: result.item.flatMap { items[$0]?.name }, comment: result.comment))
        case .save, .write:
            guard result.isConflict == true else { return }
            notices.append(
                NoticeRow(
                    kind: .conflict, time: time, user: actor.user, item: result.item,
                    name: result.name))
        default: return
        }
    }

    mutating func audit(
        _ kind: DriveAuditKind, _ result: DriveResult,
        _ fill: (inout DriveAuditRow) -> Void = { _ in }
    ) {
        var row = DriveAuditRow(
            kind: kind, time: time, user: actor.user, device: actor.device,
            address: actor.address, item: result.item,
            name: result.item.flatMap { items[$0]?.name ?? deleted[$0]?.name })
        fill(&row)
        audits.append(row)
        let isDownload = row.kind == .linkUsed
        if let surplus = surplusAuditCounts[isDownload], !isOnHold {
            surplusAuditCounts[isDownload] = max(0, surplus - 1)
        } else if isOnHold {
            let count = audits.count { ($0.kind == .linkUsed) == isDownload }
            if count > limits.auditCountMax { surplusAuditCounts[isDownload, default: 0] += 1 }
        }
    }

    /// The stored audit rows, newest first: either downloads through links, or all other events.
    package func keptAudits(ofDownloads: Bool = false) -> [DriveAuditRow] {
        audits.filter { ($0.kind == .linkUsed) == ofDownloads }
            .suffix(Int(limits.auditCountMax) + surplusAuditCounts[ofDownloads, default: 0])
            .reversed()
    }

    /// Whether the drive's notifications match the model's.
    package func agrees(with told: [NoticeRow]) -> Bool {
        let others = told.filter { !isOptional($0) }
        let isWhole = told.count < Int(limits.noticeCountMax)
        return told.count <= Int(limits.noticeCountMax)
            && others == Array(notices.suffix(others.count))
            && (!isWhole || others.count == notices.count)
    }

    /// Whether the drive may have this notification, although the model doesn't predict it.
    private func isOptional(_ notice: NoticeRow) -> Bool {
        switch (notice.kind, notice.alert?.kind) {
        case (.quota, _), (.accessRequested, _): true
        case (.linkUpload, _): linkUploads.contains(notice)
        case (_, .hiddenDataDropped): hasDroppedEarly
        case (_, .manyLinks): audits.count { $0.kind == .linkPut } >= 50
        default: false
        }
    }

    /// The activity of an item or a user, newest first, as the actor sees it.
    func activity(_ query: ActivityQuery) -> [ChangeRow] {
        changes.suffix(Int(limits.changeCountMax)).reversed().filter { change in
            (query.item == nil || change.item == query.item || change.parent == query.item)
                && (query.user == nil || change.user == query.user)
                && (actor.user == owner || role(at: change.item) != nil)
        }.map(shown)
    }
}
