internal import RandomDraws
internal import Schema

// Themes in which users other than the owner act with rights that they really have.
extension Workload {
    /// An action of an account on an item that it can see. The owner shares more when it sees little.
    mutating func collaboration(_ model: Model, by actor: inout Actor) -> DriveOperationAction {
        actor = draws.pick(Self.others.prefix(3).filter { $0.user != model.owner })
        let user = actor
        let seen = model.items.keys.sorted().filter { model.role(at: $0, of: user) != nil }
        guard !seen.isEmpty, draws.chance(75) else {
            actor = Actor(user: model.owner)
            return ownersAction(towards: user, model, isFirst: seen.isEmpty)
        }
        let number = draws.pick(seen)
        let item = ItemReference.item(number)
        let folder = draws.pick(seen.filter { model.items[$0]?.kind == .folder } + [number])
        if model.items[number]?.trashed != nil {
            return .restore(RestoreItem(item: item, parent: draws.pick([nil, .item(folder)])))
        }
        switch draws.below(20) {
        case 0..<5: return store(content(model), in: number, model)
        case 5..<7: return .trash(TrashItem(item: item))
        case 7..<9: return .move(MoveItem(item: item, parent: .item(folder), onClash: .rename))
        case 9..<11: return .copy(CopyItem(item: item, parent: .item(folder), onClash: .rename))
        case 11..<13: return link(to: number, model)
        case 13..<15:
            return .grantAccess(
                GrantAccess(
                    item: item, principal: principal(), role: role(), expires: expires(model)))
        case 15: return .removeLink(RemoveLink(token: draws.pick(Self.tokens)))
        case 16: return .setStar(SetStar(item: item, isStarred: draws.chance(60)))
        case 17: return peopleAction(model)
        default: return .putComment(PutComment(item: .item(seen[seen.count / 2]), text: "t"))
        }
    }

    /// The owner gives, narrows or takes a user's access, or trashes what the user may have seen.
    private mutating func ownersAction(
        towards user: Actor, _ model: Model, isFirst: Bool
    ) -> DriveOperationAction {
        let own = Principal(kind: .user, number: user.user)
        let groups = user.groups.map { Principal(kind: .group, number: $0.group) }
        let principal = draws.pick([own, own] + groups)
        let granted = model.items.filter { $0.value.grants.contains { $0.principal == principal } }
        if !isFirst, draws.chance(20) { return .trash(TrashItem(item: .item(item(model)))) }
        if !granted.isEmpty, draws.chance(25) {
            let item = ItemReference.item(draws.pick(granted.keys.sorted()))
            return .revokeAccess(RevokeAccess(item: item, principal: principal))
        }
        return .grantAccess(
            GrantAccess(
                item: isFirst ? folder(model) : .item(item(model)), principal: principal,
                role: isFirst ? .editor : role(), expires: expires(model),
                // A sharer may name the drive of another account.
                tell: principal == own ? told[draws.chance(90) ? user.user : 20] : nil))
    }

    mutating func link(to number: UInt64, _ model: Model) -> DriveOperationAction {
        let unused = Self.tokens.filter { model.links[$0] == nil }
        let token = draws.pick(unused.isEmpty ? Self.tokens : unused)
        let item = model.links[token]?.item ?? number
        let isFolder = model.items[item]?.kind == .folder
        return .putLink(
            PutLink(
                item: .item(item), token: token, role: draws.pick([.editor, .editor, .viewer]),
                downloadCountMax: draws.pick([nil, 1]), isDisabled: false,
                isUploadOnly: isFolder && draws.chance(40) ? true : nil,
                uploadByteCountMax: draws.pick([nil, nil, 1_500])))
    }

    /// An action of a guest who has one of the drive's links.
    mutating func visit(_ model: Model, by actor: inout Actor) -> DriveOperationAction {
        let token = draws.pick(Self.tokens)
        guard let link = model.links[token], draws.chance(90) else {
            return link(to: draws.chance(70) ? folder(model).number ?? 1 : item(model), model)
        }
        let creator = Self.others.first { $0.user == link.grantedBy }
        actor = Actor(
            user: 0,
            link: ActorLink(
                token: token, password: link.password, groups: creator?.groups ?? [],
                domain: creator?.domain))
        let below = model.items.keys.sorted().filter { model.way(up: $0).contains(link.item) }
        let target = draws.chance(50) ? link.item : draws.pick(below + [link.item])
        switch draws.below(10) {
        case 0..<4: return uploadStep(for: target, model, by: &actor)
        case 4..<8: return store(content(model), in: target, model)
        case 8: return .countDownload(CountDownload(item: target))
        default:
            return .copy(CopyItem(item: .item(target), parent: .item(link.item), onClash: .rename))
        }
    }

    /// Returns a sync device's commit with the effect of the action, or nil if there is none.
    mutating func commitPart(for action: DriveOperationAction, _ model: Model) -> CommitPart? {
        var change: CommitChange
        switch action {
        case .create(let create):
            change = CommitChange(action: .create, content: create.content)
            change.state = CommitState(
                parent: create.parent.number ?? 1, name: create.name, kind: create.kind,
                mode: 0o644,
                modified: 1)
            // A device brings back a file that was deleted while it changed the file.
            let trashed = model.items.keys.sorted().filter { model.way(up: $0).contains(2) }
            if draws.chance(50) { change.item = draws.pick(trashed) }
        case .save(let save):
            guard let item = model.items[save.item.number ?? 0] else { return nil }
            change = CommitChange(
                action: .update, item: save.item.number, revision: item.revision,
                content: save.content)
            change.state = CommitState(
                parent: item.parent, name: item.name, kind: .file,
                isSymbolicLink: draws.chance(10) ? true : nil, mode: 0o644, modified: 2)
        default: return nil
        }
        let files = model.items.filter { !$0.value.versions.isEmpty }.keys.sorted()
        if change.content != nil, !files.isEmpty, draws.chance(30) {
            // The content is a stored version, which the actor may not be allowed to read.
            let file = draws.pick(files)
            let version = draws.pick(model.items[file]?.versions ?? []).number
            (change.content, change.version) = (nil, VersionReference(item: file, version: version))
        }
        let count = UInt64(model.changes.count)
        return CommitPart(
            folder: draws.pick([1, change.state?.parent ?? 1]), sequence: count,
            head: FeedPosition(sequence: count), changeCount: draws.pick([1, 2]), first: 0,
            changes: [change], reservation: draws.chance(15) ? upload(model) : nil)
    }
}
