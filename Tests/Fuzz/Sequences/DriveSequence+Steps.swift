internal import Drive
internal import Schema

// Turns the choices of a step into a command or a query.
extension DriveSequence {
    func transaction(_ step: inout Step) -> DriveTransaction {
        let actor = actor(&step)
        let form = step.below(16)
        var operations = [DriveOperation(action: action(&step))]
        if form >= 14 { operations.append(DriveOperation(action: action(&step))) }
        if form == 13 { operations += operations + operations }
        var transaction = DriveTransaction(
            drive: Self.drive, actor: actor, operations: operations, checked: time)
        let id = UInt8(truncatingIfNeeded: step.counter)
        if form == 12 { transaction.request = FixedBytes { _ in id } }
        if form == 15 { transaction.isIndependent = true }
        return transaction
    }

    func action(_ step: inout Step) -> DriveOperationAction {
        switch step.below(32) {
        case 0..<9:
            var create = CreateItem(
                parent: folder(&step), name: name(&step), kind: step.pick([.file, .folder]),
                onClash: step.pick([.rename, .refuse]), modified: step.optionalNumber(),
                type: step.pick([nil, "image/png", "text/plain"]))
            if create.kind == .file, step.oneIn(2) { create.content = content(&step) }
            return .create(create)
        case 9..<11:
            return .move(
                MoveItem(
                    item: item(&step), parent: step.oneIn(3) ? nil : folder(&step),
                    name: step.oneIn(2) ? name(&step) : nil, onClash: step.pick([.rename, .refuse])
                ))
        case 11..<13:
            return .copy(
                CopyItem(
                    item: item(&step), parent: folder(&step),
                    name: step.oneIn(2) ? name(&step) : nil, onClash: .rename))
        case 13..<15: return .trash(TrashItem(item: item(&step)))
        case 15:
            return .restore(
                RestoreItem(item: item(&step), parent: step.oneIn(2) ? folder(&step) : nil))
        case 16:
            return step.oneIn(2)
                ? .deleteItem(DeleteItem(item: item(&step))) : .emptyTrash(EmptyTrash())
        case 17..<24: return contentAction(&step)
        case 24..<29: return accessAction(&step)
        default: return detailsAction(&step)
        }
    }

    private func contentAction(_ step: inout Step) -> DriveOperationAction {
        let itemResult = itemResult(&step)
        let item = ItemReference(number: itemResult.item)
        switch step.below(12) {
        case 0, 1:
            let isNamed = step.oneIn(2)
            var write = WriteFile(
                item: isNamed ? folder(&step) : item, name: isNamed ? name(&step) : nil,
                content: content(&step), copiesOnConflict: step.oneIn(2))
            if step.oneIn(2) {
                let tag = FileTag(
                    item: itemResult.item ?? 0, version: itemResult.version ?? 0,
                    saved: itemResult.written?.saved ?? 0)
                write.conditions = [
                    FileCondition(isNegated: step.oneIn(2), isAny: step.oneIn(2), tags: [tag])
                ]
            }
            return .write(write)
        case 2, 3:
            return .save(
                SaveFile(
                    item: item,
                    baseVersion: step.oneIn(3) ? step.number() : itemResult.version ?? 0,
                    content: content(&step), modified: step.optionalNumber()))
        case 4: return .restoreVersion(RestoreVersion(item: item, version: step.number()))
        case 5:
            return .keepVersion(
                KeepVersion(item: item, version: step.number(), isKept: !step.oneIn(3)))
        case 6: return .deleteVersion(DeleteVersion(item: item, version: step.number()))
        case 7: return .beginUpload(BeginUpload(byteCount: step.optionalNumber(), item: item))
        case 8, 9:
            let (upload, count) = (upload(&step), step.pick([1, 2, 9]))
            return .addChunks(
                AddChunks(
                    upload: upload, page: pageCounts[upload] ?? 0, chunks: chunks(count, &step),
                    missing: step.oneIn(3) ? Array(repeating: step.byte() % 3, count: count) : nil))
        case 10:
            return .receiveChunk(
                ReceiveChunk(
                    upload: upload(&step), page: UInt32(step.below(3)),
                    place: UInt32(truncatingIfNeeded: step.number() &- 1)))
        default: return .cancelUpload(CancelUpload(upload: upload(&step)))
        }
    }

    private func accessAction(_ step: inout Step) -> DriveOperationAction {
        let item = item(&step)
        let roles: [AccessRole] = [.editor, .viewer, .denied, .owner, .commenter]
        switch step.below(10) {
        case 0..<4:
            return .grantAccess(
                GrantAccess(
                    item: item, principal: principal(&step), role: step.pick(roles),
                    expires: expiry(&step), tell: step.pick([nil, 2])))
        case 4: return .revokeAccess(RevokeAccess(item: item, principal: principal(&step)))
        case 5, 6:
            return .putLink(
                PutLink(
                    item: item, token: token(step.below(2)), role: step.pick(roles),
                    expires: expiry(&step), downloadCountMax: step.optionalNumber(),
                    isDisabled: false, isUploadOnly: step.oneIn(2)))
        case 7: return .removeLink(RemoveLink(token: token(step.below(2))))
        case 8: return .countDownload(CountDownload())
        default: return .requestAccess(RequestAccess(item: item.number ?? 0))
        }
    }

    private func detailsAction(_ step: inout Step) -> DriveOperationAction {
        let item = item(&step)
        switch step.below(10) {
        case 0..<3:
            var set = SetDetails(item: item)
            set.tags = [step.text(), "t\(step.number())"]
            set.tagsRemoved = [step.text()]
            set.properties = [Property(name: "p\(step.counter)", value: step.text())]
            set.modified = step.optionalNumber()
            set.type = step.pick([nil, "", "video/mp4"])
            return .setDetails(set)
        case 3: return .setStar(SetStar(item: item, isStarred: !step.oneIn(3)))
        case 4: return .setBlurHash(SetBlurHash(item: item, version: step.number(), blurHash: "b"))
        case 5:
            return .putComment(
                PutComment(
                    item: item, comment: step.oneIn(3) ? comment : nil,
                    replyTo: step.oneIn(3) ? comment : nil, text: step.text()))
        case 6: return .removeComment(RemoveComment(item: item, comment: comment))
        case 7: return .putDevice(PutDevice(device: step.number(), name: step.text(), kind: "k"))
        case 8: return .removeDevice(RemoveDevice(device: step.number()))
        default: return .seeNotices(SeeNotices(last: step.number()))
        }
    }

    /// A command that only the cluster itself sends.
    func shardCommand(_ step: inout Step) -> DriveCommandBody {
        let drive = step.pick([Self.drive, 2])
        switch step.below(16) {
        case 0..<3: return .setQuota(SetQuota(drive: drive, byteCountMax: step.number()))
        case 3..<9:
            let shared = SharedRow(
                role: .viewer, name: "a", kind: .file, grantedBy: 20, granted: time,
                expires: expiry(&step))
            let delivery = DeliveryRow(
                item: step.number(), shared: step.oneIn(3) ? nil : shared,
                principal: Principal(kind: .user, number: Self.owner))
            return .deliver(
                DeliverToDrive(
                    source: 3, drive: drive, sequence: step.number(), delivery: delivery,
                    series: UInt64(step.below(2))))
        case 9..<12: return .clear(ClearDelivery(drive: drive, target: 2, sequence: step.number()))
        case 12:
            return .createDrive(
                CreateDrive(drive: drive, owner: Self.owner, byteCountMax: step.number()))
        case 13: return .deleteDrive(DeleteDrive(drive: drive))
        default:
            return .stepSlot(
                StepSlot(
                    slot: 0, move: step.pick([1, 2, .max]), step: step.pick(SlotStep.allCases),
                    other: 2, note: step.optionalNumber()))
        }
    }

    // MARK: Queries

    func query(_ step: inout Step) -> DriveQuery {
        DriveQuery(drive: Self.drive, actor: actor(&step), time: time, question: question(&step))
    }

    private func question(_ step: inout Step) -> DriveQueryQuestion {
        let kind = step.below(30)
        let item = itemResult(&step).item ?? 0
        let countMax = UInt32(truncatingIfNeeded: step.number())
        let number = step.optionalNumber()
        let cursor = step.pick([nil, self.cursor, self.cursor?.dropLast().map { $0 }])
        switch kind {
        case 0:
            return .stat(
                StatQuery(
                    item: item, wantsChanges: true, wantsAncestors: true, wantsCollaborators: true))
        case 1: return .trashed(TrashedQuery(countMax: countMax, cursor: cursor))
        case 2: return .stat(StatQuery(path: name(&step) + "/" + name(&step)))
        case 3..<6:
            return .list(
                ListQuery(
                    folder: step.oneIn(4) ? WellKnownItem.trash : folder(&step).number ?? 0,
                    order: step.pick(ListOrder.allCases), isDescending: step.oneIn(2),
                    countMax: countMax, cursor: cursor, wantsChanges: true,
                    skippedCount: number.map { UInt32(truncatingIfNeeded: $0) }))
        case 6: return .changes(ChangesQuery(after: number ?? 0, countMax: countMax))
        case 7: return .versions(VersionsQuery(item: item, before: number, countMax: countMax))
        case 8:
            return .manifest(
                ManifestQuery(
                    item: item, version: number, page: countMax &- 1, offset: step.optionalNumber())
            )
        case 9: return .upload(UploadQuery(upload: upload(&step), page: countMax &- 1))
        case 10: return .uploads(UploadsQuery(countMax: countMax, cursor: cursor))
        case 11: return .knownChunks(KnownChunksQuery(chunks: chunkID(&step)))
        case 12: return .access(AccessQuery(item: item))
        case 13: return .link(LinkQuery(token: token(step.below(2))))
        case 14: return .comments(CommentsQuery(item: item, after: number, countMax: countMax))
        case 15: return step.oneIn(2) ? .devices(DevicesQuery()) : .driveStat(DriveStatQuery())
        case 16: return .stars(StarsQuery(countMax: countMax, cursor: cursor))
        case 17: return .shared(SharedQuery(countMax: countMax, cursor: cursor))
        case 18: return .shares(SharesQuery(before: number, countMax: countMax))
        case 19:
            return .activity(
                ActivityQuery(item: step.oneIn(2) ? item : nil, before: number, countMax: countMax))
        case 20:
            return .audit(
                DriveAuditQuery(before: number, countMax: countMax, isAboutDownloads: step.oneIn(2))
            )
        case 21: return .notices(NoticesQuery(after: number ?? 0, countMax: countMax))
        case 29: return .fileUsage(FileUsageQuery(cursor: cursor, byteCountMin: number ?? 0))
        case 26: return .subtree(SubtreeQuery(folder: item, countMax: countMax))
        case 27:
            let cursor = FolderCursor(
                sequence: number ?? 0, head: FeedPosition(sequence: 0), rights: 0)
            return .folderChanges(
                FolderChangesQuery(folder: item, cursor: cursor, countMax: countMax))
        case 28:
            let range = FetchRange(
                item: item, version: number ?? 1, offset: step.number(), byteCount: step.number())
            return .fetch(FetchQuery(ranges: [range]))
        default:
            var search = SearchQuery(countMax: countMax, cursor: cursor)
            search.order = step.pick([nil, nil, .name, .size])
            switch step.below(5) {
            case 0, 1: search.text = name(&step)
            case 2: search.tag = step.text()
            case 3: search.type = step.pick(["image", "text"])
            default: (search.folder, search.modifiedMax) = (item, number)
            }
            return .search(search)
        }
    }

    func shardQuestion(_ step: inout Step) -> ShardQueryQuestion {
        let countMax = UInt32(truncatingIfNeeded: step.number())
        switch step.below(5) {
        case 0:
            return .references(ReferencesQuery(chunks: chunkID(&step), isOfFiles: step.oneIn(2)))
        case 1: return .referencedChunks(ReferencedChunksQuery(after: token(step.pick([0, 255]))))
        case 2: return .due(DueQuery())
        case 3: return .deliveries(DeliveriesQuery(countMax: countMax, cursor: cursor))
        default:
            let position = SlotPosition(hasAllKeys: step.oneIn(2), note: step.number() &- 1)
            return .export(ExportQuery(slot: 0, move: 1, from: position, byteCountMax: countMax))
        }
    }

    // MARK: Arguments

    func actor(_ step: inout Step) -> Actor {
        switch step.below(16) {
        case 0..<10: Actor(user: Self.owner)
        case 10: Actor(user: Self.owner, device: 1, deviceName: step.text())
        case 11, 12: Actor(user: 20, groups: [ActorGroup(group: 30)], domain: "example.org")
        case 13: Actor(user: 21, link: ActorLink(token: token(1)))
        default: Actor(user: 0, link: ActorLink(token: token(0)))
        }
    }

    /// Repetitions of a step choose the same element, unless they choose the latest. Then they
    /// build a chain, such as nested folders or copies of copies.
    private func choose<Element>(
        from elements: [Element], countBefore: Int, _ step: inout Step
    ) -> Element {
        let byte = Int(step.byte())
        return elements[byte < 192 ? byte % countBefore : elements.count - 1]
    }

    func itemResult(_ step: inout Step) -> DriveResult {
        choose(from: items, countBefore: countsBefore.items, &step)
    }

    private func item(_ step: inout Step) -> ItemReference {
        ItemReference(number: itemResult(&step).item)
    }

    private func folder(_ step: inout Step) -> ItemReference {
        ItemReference(number: choose(from: folders, countBefore: countsBefore.folders, &step))
    }

    private func upload(_ step: inout Step) -> UInt64 {
        uploads[max(0, uploads.count - 1 - step.pick([0, 0, 1, 2]))]
    }

    /// An existing name, one with the marks that the drive itself adds, or unusual text.
    private func name(_ step: inout Step) -> String {
        let existing = itemResult(&step).name ?? ""
        func marked(_ mark: String) -> String {
            let dot = existing.utf8.lastIndex(of: UInt8(ascii: ".")) ?? existing.endIndex
            return existing[..<dot] + " (\(mark))" + existing[dot...]
        }
        switch step.below(8) {
        case 0..<3: return existing
        case 3, 4: return marked("\(step.number())")
        case 5: return marked("conflicted copy, unknown device, 1970-01-01")
        default: return step.text() + step.pick(["", ".txt", "\(step.counter)"])
        }
    }

    func content(_ step: inout Step) -> Content {
        switch step.below(3) {
        case 0:
            let data = [UInt8](repeating: 1, count: step.pick([1, 0, 300]))
            return Content(source: .small(SmallContent(data: data)))
        case 1:
            let chunks = chunks(step.pick([1, 0, 8]), &step)
            return Content(source: .inlineChunks(ShortContent(chunks: chunks)))
        default: return Content(source: .upload(UploadReference(number: upload(&step))))
        }
    }

    func chunks(_ count: Int, _ step: inout Step) -> [UInt8] {
        let length: [UInt8] = step.pick([
            [1, 0, 0, 0], [0, 0, 0, 1], [0, 1, 0, 0], [1, 0, 0, 1],
        ])
        return Array(repeatElement(chunkID(&step) + length, count: count).joined())
    }

    private func chunkID(_ step: inout Step) -> [UInt8] {
        Array(repeating: step.pick([0, 1, 255]), count: 32)
    }

    private func principal(_ step: inout Step) -> Principal {
        switch step.below(6) {
        case 0: Principal(kind: .user, number: 20)
        case 1: Principal(kind: .group, number: 30)
        case 2: Principal(kind: .user, number: step.number())
        case 3: Principal(kind: .domain, domain: "example.org")
        case 4: Principal(kind: .domain, domain: step.text())
        default: Principal(kind: .link)
        }
    }

    private func expiry(_ step: inout Step) -> UInt64? {
        step.pick([nil, nil, nil, time + 3 * Self.second, 1 << 63, .max])
    }

    private func token(_ number: Int) -> FixedBytes<32> { FixedBytes { _ in UInt8(number) } }
}
