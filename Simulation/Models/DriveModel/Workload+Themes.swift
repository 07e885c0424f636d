internal import Drive
internal import RandomDraws
package import Schema

// Transactions that keep to one theme and mostly succeed. They build the states that evenly drawn
// operations hardly reach: finished uploads with several pages, long histories, nested shares.
extension Workload {
    package enum Theme: CaseIterable, Sendable {
        case anything
        case uploads
        case versions
        case trash
        case sharing
        case collaboration
        case guests
        case commits
        /// Contents that no honest gateway sends.
        case hostile
    }

    package mutating func transaction(
        _ model: Model, on drive: UInt64, about theme: Theme
    ) -> DriveTransaction {
        made = 0
        let target = theme == .versions || draws.chance(60) ? busyFile(model) : item(model)
        var actor = editor(of: target, model)
        let action: DriveOperationAction
        switch theme {
        case .anything: return transaction(model, on: drive)
        case .commits: return commit(model, on: drive)
        case .collaboration: action = collaboration(model, by: &actor)
        case .guests: action = visit(model, by: &actor)
        case .uploads: action = uploadStep(for: target, model, by: &actor)
        case .versions: action = versionAction(on: target, model)
        case .trash: action = trashAction(model)
        case .sharing: action = sharingAction(on: target, model)
        case .hostile: action = hostileAction(on: target, model, by: &actor)
        }
        var transaction = DriveTransaction(
            drive: drive, actor: actor, operations: [DriveOperation(action: action)],
            checked: model.time)
        if theme == .hostile {
            let earliest = model.time - min(model.time, model.limits.checkTimeMax)
            let latest = model.time + model.limits.clockSkewMax
            transaction.checked = draws.pick([nil, earliest &- 1, earliest, latest, latest + 1])
        }
        if theme != .hostile, actor.link == nil, draws.chance(25),
            let part = commitPart(for: action, model)
        {
            (transaction.operations, transaction.commit) = ([], part)
            transaction.request = FixedBytes(array: draws.bytes(16))
        } else if draws.chance(15) {
            transaction.operations[0].wantsOutcome = true
        } else if draws.chance(15) {
            // A batch, in which a later operation may be refused after this one has changed rows.
            transaction.operations.append(DriveOperation(action: self.action(model)))
            transaction.isIndependent = draws.chance(50)
        }
        return transaction
    }

    /// One of the three oldest files in the tree, so that a few files get many versions.
    private mutating func busyFile(_ model: Model) -> UInt64 {
        let files = model.items.filter { $0.value.kind == .file }.keys.sorted()
            .filter { model.way(up: $0).contains(1) }.prefix(3)
        return files.isEmpty ? 1 : draws.pick(Array(files))
    }

    /// The owner, or an actor who may edit the item or upload into it.
    private mutating func editor(of number: UInt64, _ model: Model) -> Actor {
        guard draws.chance(40) else { return Actor(user: model.owner) }
        let editors = Self.others.filter { actor in
            model.isEditor(model.role(at: number, of: actor))
                || actor.link.flatMap { model.links[$0.token]?.item } == number
        }
        return editors.isEmpty ? Actor(user: model.owner) : draws.pick(editors)
    }

    /// Saves the content as the file's next version, or as a new file if the item isn't a file.
    mutating func store(
        _ content: Content, in number: UInt64, _ model: Model
    ) -> DriveOperationAction {
        guard let item = model.items[number], item.kind == .file else {
            let parent =
                number != 1 || draws.chance(50) ? ItemReference.item(number) : folder(model)
            return draws.chance(50)
                ? .write(WriteFile(item: parent, name: name(), content: content))
                : .create(
                    CreateItem(
                        parent: parent, name: name(), kind: .file, onClash: .rename,
                        content: content))
        }
        guard draws.chance(70) else {
            return .write(WriteFile(item: .item(number), content: content))
        }
        let base = draws.chance(88) ? item.versionLast : item.versionLast + 1
        return .save(SaveFile(item: .item(number), baseVersion: base, content: content))
    }

    /// Begins an upload, or takes the next step of one as its user.
    mutating func uploadStep(
        for target: UInt64, _ model: Model, by actor: inout Actor
    ) -> DriveOperationAction {
        let number = upload(model)
        guard let upload = model.uploads[number], draws.chance(80) else {
            let size = draws.pick([nil, nil, 1_200, 2_500, model.items[target]?.byteCount])
            return .beginUpload(
                BeginUpload(
                    byteCount: size, item: .item(target),
                    draft: draws.chance(20) ? FileDraft() : nil, declaresChunks: true,
                    byteCountStored: draws.pick([nil, nil, 500]),
                    replaced: target))
        }
        actor = upload.actor
        if let page = upload.missing.firstIndex(where: { !$0.isEmpty }), draws.chance(85) {
            let place = draws.pick(upload.missing[page].sorted())
            return .receiveChunk(
                ReceiveChunk(upload: number, page: UInt32(page), place: UInt32(place)))
        }
        if draws.chance(5) { return .cancelUpload(CancelUpload(upload: number)) }
        if draws.chance(10) { return .reserveSpace(ReserveSpace(upload: number, byteCount: 300)) }
        let hasRoom = upload.byteCount + 200 <= upload.size ?? .max
        guard draws.chance(hasRoom ? 95 - 25 * upload.pages.count : 10) else {
            let content = Content(source: .upload(UploadReference(number: number)))
            return store(content, in: upload.item, model)
        }
        let list = edited(model.items[upload.item]?.versions.last, page: upload.pages.count)
        let missing = (0..<list.count / 36).map { _ in UInt8(draws.below(2)) }
        return .addChunks(
            AddChunks(
                upload: number, page: UInt32(upload.pages.count), chunks: list,
                missing: draws.chance(25) ? missing : nil))
    }

    /// A list that keeps some chunks of a version's page, and has at least one chunk.
    private mutating func edited(_ version: Model.ModelFileVersion?, page: Int) -> [UInt8] {
        let old = version?.pages.dropFirst(page).first ?? []
        let kept = old.prefix(36 * draws.below(4))
        return kept + chunks(kept.isEmpty ? 1 + draws.below(2) : draws.below(2))
    }

    private mutating func versionAction(on number: UInt64, _ model: Model) -> DriveOperationAction {
        let versions = model.items[number]?.versions ?? []
        guard !versions.isEmpty else { return store(content(model), in: number, model) }
        let (item, version) = (ItemReference.item(number), draws.pick(versions))
        switch draws.below(20) {
        case 0..<7:
            let list = ShortContent(chunks: edited(version, page: 0))
            return store(Content(source: .inlineChunks(list)), in: number, model)
        case 7: return store(content(model), in: number, model)
        case 8..<10:
            // A small file returns to earlier bytes, or only claims their checksum.
            let small = versions.last { $0.data != nil }
            var data = small?.data ?? [1, 2, 3]
            if draws.chance(40) { data[data.count - 1] &+= 1 }
            let content = Content(
                checksum: small?.checksum, source: .small(SmallContent(data: data)))
            return store(content, in: number, model)
        case 10..<13: return .restoreVersion(RestoreVersion(item: item, version: version.number))
        case 13..<16: return .deleteVersion(DeleteVersion(item: item, version: version.number))
        case 16..<19:
            return .keepVersion(
                KeepVersion(item: item, version: version.number, isKept: draws.chance(60)))
        default: return .copy(CopyItem(item: item, parent: folder(model), onClash: .rename))
        }
    }

    private mutating func trashAction(_ model: Model) -> DriveOperationAction {
        let inTree = model.items.keys.sorted().filter { $0 > 2 && model.way(up: $0).contains(1) }
        guard inTree.count > 2 else { return store(content(model), in: 1, model) }
        let item = ItemReference.item(draws.pick(inTree))
        switch draws.below(20) {
        case 0..<3:
            return .create(
                CreateItem(parent: folder(model), name: name(), kind: .folder, onClash: .rename))
        case 3..<6: return store(content(model), in: 1, model)
        case 6: return .copy(CopyItem(item: item, parent: folder(model), onClash: .rename))
        case 7: return .putComment(PutComment(item: item, text: "t"))
        case 8: return .setStar(SetStar(item: item, isStarred: true))
        case 9..<14: return .trash(TrashItem(item: item))
        case 14..<17: return .restore(RestoreItem(item: trashed(model)))
        case 17..<19: return .deleteItem(DeleteItem(item: trashed(model)))
        default: return .emptyTrash(EmptyTrash())
        }
    }

    private mutating func sharingAction(on number: UInt64, _ model: Model) -> DriveOperationAction {
        let item = draws.chance(50) ? .item(number) : folder(model)
        switch draws.below(10) {
        case 0..<4:
            let user = UInt64(20 + draws.below(3))
            return .grantAccess(
                GrantAccess(
                    item: item, principal: Principal(kind: .user, number: user), role: role(),
                    expires: expires(model), tell: told[user]))
        case 4: return link(to: item.number ?? 1, model)
        case 5: return .move(MoveItem(item: item, parent: folder(model), onClash: .rename))
        default: return accessAction(model)
        }
    }

    private mutating func hostileAction(
        on target: UInt64, _ model: Model, by actor: inout Actor
    ) -> DriveOperationAction {
        let id = Self.chunkIDs[0]
        let flaws: [[UInt8]] = [
            [], [], [1], id + [0, 0, 0, 0], id + [1, 0, 0, 1], id + [0, 0, 0, 1],
        ]
        let list = chunks(draws.below(2)) + draws.pick(flaws)
        let number = upload(model)
        switch draws.below(10) {
        case 0..<4:
            return store(
                Content(source: .inlineChunks(ShortContent(chunks: list))), in: target, model)
        case 4..<7:
            actor = model.uploads[number]?.actor ?? actor
            let page = UInt32(model.uploads[number]?.pages.count ?? 0)
            return .addChunks(
                AddChunks(
                    upload: number, page: page, chunks: list,
                    missing: draws.pick([nil, [], [1], [2], [1, 1]])))
        default:
            // An actor uses an upload that is probably another user's.
            actor = draws.pick(Self.others + [Actor(user: model.owner)])
            let content = Content(source: .upload(UploadReference(number: number)))
            return draws.chance(30)
                ? .cancelUpload(CancelUpload(upload: number)) : store(content, in: target, model)
        }
    }
}
