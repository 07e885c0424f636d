internal import Drive
internal import Identity
internal import Schema
internal import World

/// One request's part of a copy or move. A transfer surveys the source, creates the top of the copy,
/// fills it folder by folder, and at last moves the source of a move to the trash. A move also takes
/// the items' history along, as `CopyOrMoveExecutor+History` says.
///
/// 1. The survey finds most reasons for a refusal, such as a full quota, before anything is created.
/// 2. Every step can be repeated. The top of the copy is created under the transfer's idempotency
///    key. Below it, an equal item of the same name counts as copied.
/// 3. The source goes to the trash only if all of it was copied. The same command checks that
///    nothing in it has changed since the survey began.
/// 4. Every read and write is the caller's own, so the shards check the caller's rights at each step.
/// 5. A request does a bounded amount of work, and at least one step.
/// 6. Denials can't follow an item to another drive, so a move that would drop one is refused.
struct CopyOrMoveExecutor {
    let files: Files
    let caller: Caller
    var state: TransferState
    /// The work that this request has done, measured in copied items.
    var work = 0
    /// Whether this request has brought a chunk back to the disks, which counts as a step.
    var hasStoredChunk = false
    /// Whether a copy gets its source's properties. A move always does.
    var keepsProperties = false
    /// Called with the number of the complete copy, before the source of a move goes to the trash.
    var publish: ((UInt64) async throws -> Void)?
    private var end: Instant

    private static let requestTime = Duration.seconds(2)

    init(_ files: Files, _ state: TransferState, _ caller: Caller) throws {
        if caller.isReadOnly { throw ServiceError.readOnly }
        // Copying to another drive would evade the link's download limit and its access log.
        guard caller.link == nil || state.sourceDrive == state.targetDrive else {
            throw ServiceError(
                .forbidden, "forbidden",
                "a link can't copy or move files to another drive; download them instead")
        }
        self.files = files
        self.caller = caller
        self.state = state
        end = files.clock.now() + Self.requestTime
    }

    var limits: Files.TransferLimits { files.settings.transfers }
    var sourceDrive: DriveID { DriveID(rawValue: state.sourceDrive) }
    var targetDrive: DriveID { DriveID(rawValue: state.targetDrive) }
    var key: IdempotencyKey { IdempotencyKey(id: state.request, digest: state.digest) }
    var isSpent: Bool { work >= limits.workMax || work > 0 && files.clock.now() > end }

    /// Lets a caller that waits for the whole transfer do another request's worth of work.
    mutating func renewBudget() {
        (work, hasStoredChunk) = (0, false)
        end = files.clock.now() + Self.requestTime
    }

    /// Starts the scan of the source that precedes copying. If the request is a retry and the
    /// copy's top-level item exists, resumes from there.
    mutating func begin(if precondition: Precondition) async throws {
        if let first = try await files.firstAnswer(to: caller.request, in: targetDrive, caller) {
            return try adopt(first)
        }
        let source = try await source()
        let entry = source.info.entry
        if state.isMove { try await checkMayMove(source) }
        guard precondition.conditions.allSatisfy({ $0.holds(for: entry) }) else {
            throw DriveError(code: .changed, item: entry.item, name: source.info.name)
        }
        if state.isMove, source.mayBeLocked == true {
            try await files.checkUnlocked(entry.item, in: sourceDrive, caller)
        }
        try await checkTarget()
        state.survey.revision = entry.revision
        state.survey.changeLast = entry.folder?.changeLast ?? 0
        state.survey.total.add(entry)
        if entry.kind == .folder { state.pending = [TransferFolder(entry.item, to: 0)] }
    }

    /// Does this request's part of the transfer. Returns the copied item if the transfer is
    /// complete.
    mutating func advance() async throws -> Item? {
        if state.isMove, state.copy != nil,
            try await files.firstAnswer(to: key.part(1), in: sourceDrive, caller) != nil
        {
            state.copied = state.survey.total
            return try await files.item(copyID, for: caller)
        }
        var hasProgressed = false
        while state.copy == nil || !state.pending.isEmpty || !state.histories.isEmpty {
            if isSpent { return nil }
            let before = state
            do {
                if !state.histories.isEmpty {
                    try await carryHistory()
                } else if state.pending.isEmpty {
                    try await copyTop()
                } else {
                    try await visitPage()
                }
            } catch {
                guard state.copy != nil else { throw error }
                state = before
                // Return a continuation token for the work done so far. The client's next request
                // then gets the error.
                if hasProgressed { return nil }
                throw interrupted(by: error)
            }
            hasProgressed = state.copy != nil
        }
        return try await finish()
    }

    // MARK: Steps

    /// Scans or copies, depending on the phase, the next children of the folder on top of the
    /// stack.
    private mutating func visitPage() async throws {
        guard var folder = state.pending.last else { return }
        let question = ListQuery(
            folder: folder.source, order: .name, isDescending: false,
            countMax: limits.stepItemCount,
            cursor: folder.cursor, wantsDenials: state.isMove && state.copy == nil)
        let page: ListAnswer
        do {
            page = try await files.query(question, in: sourceDrive, caller)
        } catch let error as DriveError where error.code == .noItem {
            if state.copy != nil { state.skippedCount += 1 }
            state.pending.removeLast()
            work += 1
            return
        }
        var subfolders: [TransferFolder] = []
        if state.copy == nil {
            for child in page.items {
                if child.hasDenial == true { throw Self.dropsDenial }
                state.survey.total.add(child.entry)
            }
            subfolders = page.items.filter { $0.entry.kind == .folder }
                .map { TransferFolder($0.entry.item, to: 0) }
        } else {
            guard let copies = try await copy(page.items, into: folder.target) else { return }
            for (child, copy) in zip(page.items, copies) {
                guard let copy else {
                    state.skippedCount += 1
                    continue
                }
                state.copied.add(child.entry)
                if child.entry.kind == .folder {
                    subfolders.append(TransferFolder(child.entry.item, to: copy))
                }
            }
            if state.isMove { try await noteMoved(page.items, as: copies) }
        }
        work += 1 + page.items.count / 20
        state.pending.removeLast()
        folder.cursor = page.cursor
        folder.seenCount += UInt64(page.items.count)
        if page.cursor != nil {
            state.pending.append(folder)
        } else if state.isMove, folder.seenCount < page.childCount {
            try await noteUnseenChildren()
        }
        state.pending += subfolders
    }

    /// Handles children that the caller can't see. A copy skips them. A move fails, because it must
    /// not trash items that it hasn't copied (invariant 3).
    private mutating func noteUnseenChildren() async throws {
        guard state.copy == nil else { return state.skippedCount += 1 }
        guard try await source().info.entry.folder?.changeLast ?? 0 == state.survey.changeLast
        else { throw Self.changedBeforeCopy }
        throw ServiceError(
            .forbidden, "hidden_items",
            "the folder has items that you can't see, so you can't move it to another drive; "
                + "copy it instead")
    }

    private mutating func copyTop() async throws {
        // A retry must not be refused because its first attempt has filled the quota.
        if let first = try await files.firstAnswer(to: key, in: targetDrive, caller) {
            return try adopt(first)
        }
        var info = try await source().info
        if state.isMove,
            info.entry.revision != state.survey.revision
                || info.entry.folder?.changeLast ?? 0 != state.survey.changeLast
        {
            throw Self.changedBeforeCopy
        }
        if info.entry.kind == .folder { try await checkSpace(for: state.survey.total) }
        info.name = state.name ?? info.name
        guard let draft = try await draft(of: info, into: state.parent) else { return }
        let request = IdempotencyKey(
            id: state.request, digest: state.digest, memo: try state.survey.encoded())
        try adopt(
            await commit(
                [draft], into: state.parent, state.isMove ? .refuse : .rename, request: request))
        work += 1
    }

    /// Resumes from the answer of the command that created the copy's top-level item. The answer
    /// holds the first attempt's scan of the source, so a retry still notices changes since then.
    private mutating func adopt(_ answer: DriveAnswer) throws {
        guard let survey = answer.memo.flatMap({ decoded(TransferSurvey.self, $0) }),
            let result = answer.results.first, let copy = result.item
        else { throw DriveError(code: .requestReused) }
        state.survey = survey
        state.copy = copy
        let hasChildren = survey.total.itemCount > 1
        state.copied = hasChildren ? TransferCounts(itemCount: 1, byteCount: 0) : survey.total
        state.pending = hasChildren ? [TransferFolder(state.source, to: copy)] : []
        guard state.isMove else { return }
        state.histories = [TransferHistory(source: state.source, target: copy, version: .max)]
        state.linked = state.histories
    }

    private func finish() async throws -> Item {
        let copy = try await files.item(copyID, for: caller)
        let outcome = state.isMove ? "the original was kept" : "the copy is incomplete"
        func incomplete(_ reason: String) -> ServiceError {
            ServiceError(
                .conflict, "transfer_incomplete",
                "\(reason), so \(outcome); check the copy \"\(copy.name)\" (\(copy.id)), or delete "
                    + "it and try again")
        }
        guard state.skippedCount == 0 else {
            throw incomplete("items were changed or hidden before they could be copied")
        }
        if let publish { try await publish(copyID.number) }
        guard state.isMove else { return copy }
        guard copy.trashed == nil else { throw incomplete("the copy is in the trash") }
        let source = ItemReference(number: state.source)
        let unchanged = Expectation(
            item: source, revision: state.survey.revision, changeLast: state.survey.changeLast)
        do {
            try await forwardingLinks { links in
                // The forwards come first, because items in the trash can't be changed.
                let row = ForwardRow(drive: state.targetDrive, item: copyID.number)
                var operations = [forward(state.source, to: row)] + links
                operations[0].expectations = [unchanged]
                operations.append(DriveOperation(action: .trash(TrashItem(item: source))))
                _ = try await files.change(
                    operations, in: sourceDrive, caller, request: key.part(1))
            }
        } catch let error as DriveError where [.changed, .noItem, .forbidden].contains(error.code) {
            throw incomplete("the original or your access to it changed during the move")
        } catch let error as DriveError where error.code == .locked {
            throw incomplete("a WebDAV client has locked a part of the original, or its folder")
        }
        return copy
    }

    // MARK: Checks and errors

    private var copyID: ItemID { ItemID(drive: targetDrive, number: state.copy ?? 0) }

    func source() async throws -> StatAnswer {
        let question = StatQuery(item: state.source, wantsChanges: true, wantsDenials: state.isMove)
        let stat = try await files.query(question, in: sourceDrive, caller)
        if stat.info.trashed != nil { throw DriveError(code: .noItem, item: state.source) }
        if [WellKnownItem.root, WellKnownItem.trash].contains(state.source) {
            throw DriveError(code: .root, item: state.source)
        }
        return stat
    }

    /// An editor may take items out of a shared folder, but not the shared item itself.
    private func checkMayEditParent() async throws {
        let item = try await files.item(
            ItemID(drive: sourceDrive, number: state.source), for: caller)
        do {
            if let parent = item.parent,
                try await files.item(parent, for: caller).details?.role ?? .denied >= .editor
            {
                return
            }
        } catch let error as DriveError where error.code == .noItem {}
        throw ServiceError(
            .forbidden, "forbidden",
            "this item is shared with you, and only an owner can move it to another drive; copy it instead"
        )
    }

    /// As within a drive, only an owner may take an item out of a hidden folder (invariant 6).
    func checkMayMove(_ source: StatAnswer) async throws {
        guard Role(source.role) >= .editor else { throw DriveError(code: .forbidden) }
        if Role(source.role) < .owner {
            try await checkMayEditParent()
            let access: AccessAnswer = try await files.query(
                AccessQuery(item: state.source), in: sourceDrive, caller)
            if access.isCut || access.grants.contains(where: { $0.grant.role == .denied }) {
                throw Self.dropsDenial
            }
        }
        if source.info.hasDenial == true { throw Self.dropsDenial }
    }

    private func checkTarget() async throws {
        let parent = try await files.item(
            ItemID(drive: targetDrive, number: state.parent), for: caller)
        guard parent.isFolder else { throw DriveError(code: .notAFolder, item: state.parent) }
        guard parent.details?.role ?? .denied >= .editor else { throw DriveError(code: .forbidden) }
    }

    func checkSpace(for total: TransferCounts) async throws {
        let fees = total.itemCount * (MetadataFee.item + MetadataFee.row)
        let byteCount = min(total.byteCount + fees, Limits.fileByteCountMax)
        let begin = BeginUpload(byteCount: byteCount, item: ItemReference(number: state.parent))
        _ = try await files.query(.mayUpload(begin), in: targetDrive, caller)
    }

    private static let dropsDenial = ServiceError(
        .forbidden, "access_kept",
        "the item or a part of it is hidden from some people, and wouldn't be in another drive; "
            + "an owner must remove that denial first")

    private static let changedBeforeCopy = ServiceError(
        .conflict, "transfer_conflict",
        "the item is being changed, so nothing was moved; try again when the changes have ended")

    /// Extends an error's message to say that a partial copy exists.
    private func interrupted(by error: any Error) -> any Error {
        guard let refusal = ServiceError(error), refusal.kind != .unavailable else { return error }
        return ServiceError(
            refusal.kind, refusal.code,
            "\(refusal.description) (the original is unchanged, and its copy \(copyID) is "
                + "incomplete)")
    }
}

extension TransferFolder {
    fileprivate init(_ source: UInt64, to target: UInt64) {
        self.init(source: source, target: target, seenCount: 0)
    }
}

extension TransferCounts {
    fileprivate mutating func add(_ entry: EntryRow) {
        itemCount += 1
        // Cap the total size so that sums can't overflow. No drive has space for that much anyway.
        byteCount = min(byteCount + (entry.byteCount ?? 0), Limits.driveByteCountMax)
    }
}
