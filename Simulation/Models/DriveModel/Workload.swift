package import RandomDraws
package import Schema

/// Generates random transactions over a few names and items, so that they interact. Most
/// transactions are valid.
package struct Workload {
    package var draws: SeededRandom
    /// For each account, the drive that is notified of shares with it.
    package var told: [UInt64: UInt64] = [:]
    /// A chunk that no other drive has.
    package var ownChunk: [UInt8]?
    var made = 0
    /// The paths of the latest queries by path.
    var paths: [String] = []

    package init(seed: UInt64) {
        draws = SeededRandom(seed: seed)
    }

    private static let names = [
        "a", "A", "b", "c", "é", "e\u{301}", "É", "x.txt", "ab", "Ab", "日本", "a b",
    ]
    /// Returns one of the workload's names in form C. Equal strings may be spelled differently, and
    /// the composed spelling comes first.
    package static let composed: @Sendable (String) -> String = { name in
        names.first { $0 == name } ?? name
    }

    /// Numbered names and conflict names, as a drive generates them, and a name at the limit.
    private static let generatedNames = [
        "a (1)", "a (2)", "a (4)", "a (4194304)", "a (9223372036854775808)", "x (1).txt",
        "x (2).txt", "a (conflicted copy, unknown device, 1970-01-01)",
        String(repeating: "y", count: 251) + ".txt",
    ]
    private static let badNames = [
        "", ".", "..", "a/b", String(repeating: "x", count: 256), "\u{378}",
    ]

    /// Generates a random transaction. Some repeat a request ID, and some come long after their
    /// chunks were checked.
    package mutating func transaction(_ model: Model, on drive: UInt64) -> DriveTransaction {
        made = 0
        if draws.chance(12) { return commit(model, on: drive) }
        var transaction = operations(model, on: drive)
        let age = draws.chance(95) ? draws.below(60) : 2_000
        transaction.checked = model.time &- UInt64(age) * 1_000_000_000
        if draws.chance(20) {
            let id = UInt8(draws.below(40))
            let count = UInt8(transaction.operations.count)
            transaction.request = FixedBytes { _ in id }
            transaction.requestDigest = FixedBytes { _ in count }
            transaction.memo = [id, UInt8(truncatingIfNeeded: age)]
            for place in transaction.operations.indices {
                transaction.operations[place].wantsOutcome = true
            }
        }
        if transaction.operations.count > 1, draws.chance(30) { transaction.isIndependent = true }
        return transaction
    }

    private mutating func operations(_ model: Model, on drive: UInt64) -> DriveTransaction {
        var actor = draws.chance(60) ? Actor(user: model.owner) : draws.pick(Self.others)
        if draws.chance(50) {
            let device = UInt64(draws.below(3))
            (actor.device, actor.deviceName) = (device, "laptop \(device)")
        }
        if actor.link != nil, draws.chance(20) {
            let count = DriveOperation(action: .countDownload(CountDownload()))
            return DriveTransaction(drive: drive, actor: actor, operations: [count])
        }
        if actor.user == 0, draws.chance(20) {
            let upload = DriveOperation(action: uploadByLink(model))
            return DriveTransaction(drive: drive, actor: actor, operations: [upload])
        }
        let count = draws.chance(70) ? 1 : 1 + draws.below(4)
        var operations: [DriveOperation] = []
        for _ in 0..<count {
            var operation = DriveOperation(action: action(model))
            if draws.chance(8) {
                let number = item(model)
                operation.expectations = [
                    Expectation(
                        item: ItemReference(number: number),
                        revision: draws.chance(80) ? model.items[number]?.revision : 1,
                        conditions: conditions(number, model),
                        changeLast: draws.pick([nil, 0, model.items[number]?.changeLast]))
                ]
            }
            operations.append(operation)
            made += 1
        }
        return DriveTransaction(drive: drive, actor: actor, operations: operations)
    }

    /// Actors other than the owner. The last few use a public link, with or without an account.
    package static let others: [Actor] = {
        let linked = ActorLink(token: tokens[0])
        return [
            Actor(user: 20, groups: [ActorGroup(group: 30)], domain: "Example.org"),
            Actor(user: 21, groups: [ActorGroup(group: 31), ActorGroup(group: 30)]),
            Actor(user: 22, domain: "example.ORG"),
            Actor(user: 0, link: linked),
            Actor(user: 0, link: ActorLink(token: tokens[1], password: [1])),
            Actor(user: 22, link: linked),
        ]
    }()

    static let tokens = (1...3 as ClosedRange<UInt8>).map { byte in FixedBytes<32> { _ in byte } }

    mutating func action(_ model: Model) -> DriveOperationAction {
        switch draws.below(255) {
        case 230..<255: return .write(write(model))
        case 160..<205: return accessAction(model)
        case 205..<230: return peopleAction(model)
        case 100..<160: return contentAction(model)
        case 0..<35:
            var create = CreateItem(
                parent: folder(model), name: name(), kind: draws.chance(50) ? .folder : .file,
                onClash: onClash(), modified: draws.chance(50) ? modified() : nil,
                type: draws.chance(30) ? draws.pick(["t/0", "image/1", "video/2"]) : nil)
            create.mode = Self.mode(for: create.modified)
            if create.kind == .file, draws.chance(60) { create.content = content(model) }
            return .create(create)
        case 35..<65:
            return .move(
                MoveItem(
                    item: reference(model), parent: draws.chance(70) ? folder(model) : nil,
                    name: draws.chance(60) ? name() : nil, onClash: onClash()))
        case 65..<75:
            return .copy(
                CopyItem(
                    item: reference(model), parent: folder(model),
                    name: draws.chance(50) ? name() : nil, onClash: onClash(),
                    isShallow: draws.chance(15) ? true : nil))
        case 75..<92:
            return .setDetails(setDetails(model))
        case 92..<94:
            let version = UInt64(1 + draws.below(2))
            return .setBlurHash(
                SetBlurHash(item: reference(model), version: version, blurHash: "b\(made)"))
        default:
            return .setStar(SetStar(item: reference(model), isStarred: draws.chance(60)))
        }
    }

    /// Picks POSIX permissions, some with the setuid bit, to go with a modification time. Clients
    /// that send a time usually send permissions too.
    private static func mode(for modified: UInt64?) -> UInt32? {
        let modes: [UInt32?] = [0o600, 0o4755, nil, 0]
        return modified.flatMap { modes[Int($0 % 4)] }
    }

    /// Generates a write that addresses a file by name or by item number, often an existing file.
    private mutating func write(_ model: Model) -> WriteFile {
        let number = item(model)
        var write = WriteFile(
            item: .item(number), content: content(model),
            modified: draws.chance(50) ? UInt64(draws.below(9)) : nil,
            type: draws.chance(30) ? "t/0" : nil, defaultType: draws.chance(30) ? "image/1" : nil,
            conditions: conditions(number, model), copiesOnConflict: draws.chance(30) ? true : nil)
        write.mode = Self.mode(for: write.modified)
        if draws.chance(40) {
            write.item = folder(model)
            write.name = name()
        } else if let known = model.items[number], draws.chance(60) {
            write.item = .item(known.parent)
            write.name = known.name
        }
        return write
    }

    private mutating func conditions(_ number: UInt64, _ model: Model) -> [FileCondition] {
        let current = model.items[number]?.versionLast ?? 0
        let saved = model.items[number]?.versions.last?.created ?? 0
        return (0..<draws.pick([0, 0, 1, 1, 2])).map { _ in
            let tag = FileTag(
                item: number, version: draws.chance(70) ? current : 1,
                saved: draws.chance(90) ? saved : 1)
            return FileCondition(isNegated: draws.chance(30), isAny: draws.chance(25), tags: [tag])
        }
    }

    mutating func draft(_ model: Model) -> FileDraft {
        let number = item(model)
        return FileDraft(
            name: draws.chance(70) ? name() : nil, conditions: conditions(number, model),
            copiesOnConflict: draws.chance(30) ? true : nil)
    }

    mutating func accessAction(_ model: Model) -> DriveOperationAction {
        switch draws.below(45) {
        case 0..<20:
            var grant = GrantAccess(
                item: reference(model), principal: principal(), role: role(),
                expires: expires(model))
            if let number = grant.principal.number, grant.principal.kind == .user {
                grant.tell = told[number]
            }
            return .grantAccess(grant)
        case 20..<29:
            // Prefer items that have grants to revoke.
            let granted = model.items.filter { !$0.value.grants.isEmpty }.keys.sorted()
            guard !granted.isEmpty, draws.chance(90) else {
                return .revokeAccess(RevokeAccess(item: reference(model), principal: principal()))
            }
            let item = draws.pick(granted)
            let principal = draws.pick(model.items[item]?.grants ?? []).principal
            if draws.chance(30) {
                return .updateGrant(
                    UpdateGrant(
                        item: .item(item), principal: principal,
                        role: draws.chance(60) ? role() : nil,
                        expires: draws.chance(40) ? OptionalNumber(value: expires(model)) : nil))
            }
            return .revokeAccess(RevokeAccess(item: .item(item), principal: principal))
        case 29..<38:
            let token = draws.pick(Self.tokens)
            let known = model.links[token]?.item
            if let known, draws.chance(40) {
                return .updateLink(linkUpdate(token, on: known, model))
            }
            return .putLink(
                PutLink(
                    item: known.map { draws.chance(80) ? .item($0) : reference(model) }
                        ?? reference(model),
                    token: token, role: role(), expires: expires(model),
                    password: draws.chance(30) ? [UInt8(draws.below(2))] : nil,
                    downloadCountMax: draws.chance(40) ? UInt64(draws.below(3)) : nil,
                    isDisabled: draws.chance(15), isUploadOnly: draws.chance(20) ? true : nil,
                    uploadByteCountMax: draws.chance(30) ? UInt64(draws.below(900)) : nil,
                    uploadFileCountMax: draws.chance(20) ? UInt64(draws.below(3)) : nil))
        case 38..<40: return .removeLink(RemoveLink(token: draws.pick(Self.tokens)))
        default: return .countDownload(CountDownload())
        }
    }

    private mutating func linkUpdate(_ token: FixedBytes<32>, on item: UInt64, _ model: Model)
        -> UpdateLink
    {
        var update = UpdateLink(
            item: draws.chance(90) ? .item(item) : reference(model), token: token)
        if draws.chance(30) { update.role = role() }
        if draws.chance(30) { update.expires = OptionalNumber(value: expires(model)) }
        if draws.chance(30) { update.password = draws.pick([[], [0], [1]]) }
        if draws.chance(30) {
            update.downloadCountMax = OptionalNumber(value: draws.pick([nil, 0, 2]))
        }
        if draws.chance(20) {
            update.uploadByteCountMax = OptionalNumber(value: draws.pick([nil, 0, 500]))
            update.uploadFileCountMax = OptionalNumber(value: draws.pick([nil, 0, 2]))
        }
        if draws.chance(40) { update.isDisabled = draws.chance(30) }
        if draws.chance(20) { update.isUploadOnly = draws.chance(50) }
        return update
    }

    mutating func peopleAction(_ model: Model) -> DriveOperationAction {
        let commented = model.items.filter { !$0.value.comments.isEmpty }.keys.sorted()
        let item = commented.isEmpty ? item(model) : draws.pick(commented)
        let comments = model.items[item]?.comments.keys.sorted() ?? []
        let comment = comments.isEmpty ? UInt64(draws.below(30)) : draws.pick(comments)
        switch draws.below(25) {
        case 0..<10:
            return .putComment(
                PutComment(
                    item: reference(model), replyTo: draws.chance(10) ? comment : nil,
                    text: "t\(draws.below(9))"))
        case 10..<14:
            return .putComment(
                PutComment(
                    item: .item(item), comment: comment, text: "t\(draws.below(9))",
                    isResolved: [true, false, nil, nil][Int(comment % 4)]))
        case 14..<17:
            return .removeComment(RemoveComment(item: .item(item), comment: comment))
        case 17..<19:
            let position = FeedPosition(sequence: UInt64(draws.below(9)))
            return .recordSync(RecordSync(device: UInt64(draws.below(3)), position: position))
        case 19..<23:
            return .putDevice(
                PutDevice(
                    device: UInt64(draws.below(3)),
                    name: draws.chance(90)
                        ? "laptop \(draws.below(3))" : draws.pick(["", ".", "a/b"]),
                    kind: "desktop"))
        case 23: return .removeDevice(RemoveDevice(device: UInt64(draws.below(3))))
        default:
            let last = UInt64(draws.below(9))
            return last % 3 == 1
                ? .requestAccess(RequestAccess(item: item)) : .seeNotices(SeeNotices(last: last))
        }
    }

    mutating func principal() -> Principal {
        switch draws.below(20) {
        case 0..<9: Principal(kind: .user, number: UInt64(20 + draws.below(3)))
        case 9..<14: Principal(kind: .group, number: UInt64(30 + draws.below(2)))
        case 14..<16: Principal(kind: .domain, domain: draws.pick(["example.org", "EXAMPLE.org"]))
        case 16..<18: Principal(kind: .link)
        case 18: Principal(kind: .domain, domain: draws.pick(["", "x.org"]))
        default: Principal(kind: .user, number: UInt64(draws.below(2)))
        }
    }

    mutating func role() -> AccessRole {
        draws.pick([.denied, .denied, .viewer, .commenter, .editor, .editor, .editor, .owner])
    }

    mutating func expires(_ model: Model) -> UInt64? {
        guard draws.chance(30) else { return nil }
        let seconds = UInt64(draws.below(40))
        return seconds < 38 ? model.time + seconds * 1_000_000_000 : seconds == 38 ? 1 << 63 : .max
    }

    private mutating func contentAction(_ model: Model) -> DriveOperationAction {
        let version = UInt64(draws.below(4))
        switch draws.below(60) {
        case 0..<7:
            return .beginUpload(
                BeginUpload(
                    byteCount: draws.chance(70) ? uploadSize() : nil,
                    item: reference(model), label: draws.chance(30) ? "photo" : nil,
                    draft: draws.chance(30) ? draft(model) : nil, declaresChunks: true,
                    byteCountStored: draws.chance(30) ? uploadSize() : nil,
                    replaced: draws.chance(30) ? item(model) : nil))
        case 7..<14:
            let upload = upload(model)
            let page = model.uploads[upload]?.pages.count ?? 0
            if draws.chance(20) {
                return .reserveSpace(ReserveSpace(upload: upload, byteCount: uploadSize()))
            }
            if page > 0, draws.chance(40) {
                return .receiveChunk(
                    ReceiveChunk(
                        upload: upload, page: UInt32(draws.below(page + 1)),
                        place: UInt32(draws.below(3))))
            }
            let count = 1 + draws.below(3)
            return .addChunks(
                AddChunks(
                    upload: upload, page: UInt32(draws.chance(90) ? page : draws.below(3)),
                    chunks: chunks(count),
                    missing: draws.chance(20) ? (0..<count).map { _ in UInt8(draws.below(2)) } : nil
                ))
        case 14..<16:
            return .cancelUpload(
                CancelUpload(upload: upload(model), isSaved: draws.chance(30) ? true : nil))
        case 16..<32:
            let item = reference(model)
            let current = model.items[item.number ?? 0]?.versionLast ?? 0
            return .save(
                SaveFile(
                    item: item, baseVersion: draws.chance(80) ? current : version,
                    content: content(model),
                    modified: draws.chance(50) ? modified() : nil))
        case 32..<36:
            return .restoreVersion(RestoreVersion(item: reference(model), version: version))
        case 36..<40:
            return .keepVersion(
                KeepVersion(
                    item: reference(model), version: version, isKept: draws.chance(70)))
        case 40..<42:
            return .deleteVersion(DeleteVersion(item: reference(model), version: version))
        case 42..<49: return .trash(TrashItem(item: reference(model)))
        case 49: return .trash(TrashItem(item: trashed(model), acceptsTrashed: true))
        case 50..<55:
            return .restore(
                RestoreItem(
                    item: trashed(model), parent: draws.chance(30) ? folder(model) : nil))
        case 55..<59: return .deleteItem(DeleteItem(item: trashed(model)))
        default: return .emptyTrash(EmptyTrash())
        }
    }

    /// Several guest uploads may be in progress, each through one link.
    private mutating func uploadByLink(_ model: Model) -> DriveOperationAction {
        let uploads = model.uploads.filter { $0.value.user == 0 }.keys.sorted()
        guard !uploads.isEmpty, draws.chance(70) else {
            return .beginUpload(
                BeginUpload(byteCount: uploadSize(), item: reference(model)))
        }
        let upload = draws.pick(uploads)
        if draws.chance(40) {
            return .reserveSpace(ReserveSpace(upload: upload, byteCount: uploadSize()))
        }
        let page = model.uploads[upload]?.pages.count ?? 0
        return .addChunks(AddChunks(upload: upload, page: UInt32(page), chunks: chunks(1)))
    }

    /// The workload uses few distinct chunks, so that files share them.
    package static let chunkIDs = (0..<8 as Range<UInt8>).map { [UInt8](repeating: $0, count: 32) }

    mutating func chunks(_ count: Int) -> [UInt8] {
        (0..<count).flatMap { _ -> [UInt8] in
            let isOwn = ownChunk != nil && draws.chance(30)
            let id = (isOwn ? ownChunk : nil) ?? draws.pick(Self.chunkIDs)
            // Most chunks have one length, so that versions share them.
            let length = draws.chance(70) ? 200 : 1 + draws.below(500)
            return id + [UInt8(length % 256), UInt8(length / 256), 0, 0]
        }
    }

    mutating func content(_ model: Model) -> Content {
        var content = bytes(model)
        let byte = UInt8(draws.below(4))
        if byte > 0 { content.checksum = FixedBytes { _ in byte } }
        return content
    }

    private mutating func bytes(_ model: Model) -> Content {
        if draws.chance(30) {
            let data = [UInt8](repeating: UInt8(draws.below(3)), count: 100 * draws.below(3))
            return Content(source: .small(SmallContent(data: data)))
        }
        return draws.chance(70)
            ? Content(source: .inlineChunks(ShortContent(chunks: chunks(draws.below(4)))))
            : Content(source: .upload(UploadReference(number: upload(model))))
    }

    mutating func upload(_ model: Model) -> UInt64 {
        let uploads = model.uploads.keys.sorted()
        return uploads.isEmpty || draws.chance(5) ? UInt64(draws.below(40)) : draws.pick(uploads)
    }

    mutating func trashed(_ model: Model) -> ItemReference {
        let trashed = model.items.filter { $0.value.parent == 2 }.keys.sorted()
        return trashed.isEmpty || draws.chance(10) ? reference(model) : .item(draws.pick(trashed))
    }

    private mutating func setDetails(_ model: Model) -> SetDetails {
        var set = SetDetails(item: reference(model))
        if draws.chance(40) { set.description = draws.chance(30) ? "" : "d\(draws.below(3))" }
        if draws.chance(40) {
            set.properties = [Property(name: "p\(draws.below(4))", value: "\(draws.below(3))")]
        }
        if draws.chance(20) { set.propertiesRemoved = ["p\(draws.below(4))"] }
        if draws.chance(40) { set.tags = [draws.pick(["red", "Red", "blue", "x"])] }
        if draws.chance(20) { set.tagsRemoved = [draws.pick(["red", "BLUE", "y"])] }
        if set.tagsRemoved == ["y"] { set.replacesTags = true }
        if draws.chance(30) { set.modified = modified() }
        set.mode = Self.mode(for: set.modified)
        if draws.chance(20) { set.type = draws.pick(["", "image/1", "t/2"]) }
        return set
    }

    private mutating func onClash() -> OnClash { draws.chance(60) ? .refuse : .rename }

    mutating func name() -> String {
        switch draws.below(100) {
        case 0..<83: draws.pick(Self.names)
        case 83..<95: draws.pick(Self.generatedNames)
        default: draws.pick(Self.badNames)
        }
    }

    /// Picks one of a few modification times, so that times repeat. Some are at the limits of
    /// integer types.
    mutating func modified() -> UInt64 {
        draws.pick([0, 1, 2, 3, 4, 1 << 32, 1 << 63 - 1, 1 << 63, .max])
    }

    mutating func uploadSize() -> UInt64 {
        let size = UInt64(draws.below(900))
        let huge: [UInt64] = [1 << 32, 1 << 44, 1 << 44 + 1, 1 << 63, .max]
        return size < 870 ? size : huge[Int(size) % huge.count]
    }

    mutating func item(_ model: Model) -> UInt64 {
        if draws.chance(95) { return draws.pick(model.items.keys.sorted()) }
        // Pick a reserved or unallocated number, or that of a deleted item or an upload.
        let others = Array(model.deleted.keys) + model.uploads.keys + model.changes.map(\.item)
        return draws.pick(others.sorted() + [0, 3, 15, model.numberNext - 1, model.numberNext])
    }

    private mutating func reference(_ model: Model) -> ItemReference {
        made > 0 && draws.chance(40)
            ? .made(UInt32(draws.below(made + 1))) : .item(item(model))
    }

    mutating func folder(_ model: Model) -> ItemReference {
        let folders = model.items.filter { $0.value.kind == .folder && $0.key != 2 }.keys.sorted()
        return draws.chance(85) ? .item(draws.pick(folders)) : reference(model)
    }
}

extension ItemReference {
    package static func item(_ number: UInt64) -> ItemReference { ItemReference(number: number) }
    /// Refers to the item that an earlier operation of the transaction created.
    package static func made(_ operation: UInt32) -> ItemReference {
        ItemReference(operation: operation)
    }
}
