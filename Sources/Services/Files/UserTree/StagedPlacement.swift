internal import Drive
internal import Identity
internal import Names
internal import Schema

/// A move or copy that takes several transactions, because it is large or leads to another drive.
///
/// 1. The copy is built beside its destination, under a name that says that it is incomplete. One
///    transaction then puts it in place, so the destination is never partly replaced.
/// 2. The source of a move goes to the trash after that, if it is unchanged.
/// 3. After a failure, the incomplete copy goes to the trash, even in a read-only cluster. It stays
///    if the gateway dies, or if the caller has lost access.
struct StagedPlacement {
    private let files: Files
    private let caller: Caller
    private let source: TreeLocation
    private let target: TreeLocation
    private let place: PlaceItem
    private let key: IdempotencyKey

    init(
        _ files: Files, _ caller: Caller, _ source: TreeLocation, _ target: TreeLocation,
        _ place: PlaceItem
    ) {
        self.files = files
        self.caller = caller
        self.source = source
        self.target = target
        self.place = place
        key = files.transferKey(for: caller)
    }

    private var drive: DriveID { target.base.drive }
    /// The idempotency key of the transaction that changes the destination.
    private var placingKey: IdempotencyKey { key.part(3) }

    func run(_ precondition: Precondition) async throws -> PlacedItem {
        let found = try await find(place.item, in: source.base.drive)
        if caller.request != nil, place.isCopy || found == nil,
            let first = try await files.firstAnswer(to: placingKey, in: drive, caller)?.results
                .first
        {
            return PlacedItem(first, in: drive)
        }
        guard let original = found?.item else { throw DriveError(code: .noItem) }
        try precondition.check(TreeEntry(original, in: source.base.drive, at: source.place))
        let existing = try await find(target.reference, in: drive)
        let tag = existing.map { $0.item.info.entry.tag(stamp: $0.item.stamp) }
        guard place.conditions.allSatisfy({ $0.holds(for: tag) }) else {
            throw DriveError(code: .changed, name: place.name)
        }
        guard let name = place.name else {
            if !place.isCopy { try await checkUnlocked(found, in: source.base.drive) }
            return try await replaceSharedFile(with: original)
        }
        try await checkUnlocked(existing, in: drive)
        guard let folder = try await find(place.target, in: drive)?.item.info.entry,
            folder.kind == .folder
        else { throw DriveError(code: .parentMissing) }
        let valid: String
        do { valid = try Names.validated(name) } catch {
            throw ServiceError(.invalid, "name_invalid", error.description)
        }
        let mark = key.id.array.prefix(4).reduce(0) { $0 << 8 | Int($1) }
        let staged = Names.marked(valid, "(incomplete copy \(mark))")
        do {
            return try await copy(
                original.info.entry, into: folder.item, as: staged, isPinned: !precondition.isEmpty)
        } catch {
            // The copy is named by its path, which it has left if it was put in place after all.
            let trash = TrashItem(item: ItemReference(number: folder.item, path: staged))
            var caller = caller
            caller.needsWritableCluster = false
            _ = try? await files.change(.trash(trash), in: drive, caller)
            throw error
        }
    }

    private func find(_ item: ItemReference, in drive: DriveID) async throws -> BrowseAnswer? {
        do { return try await files.browse(files.browsing(item), in: drive, caller) } catch let
            error as DriveError where error.isMissingItem
        { return nil }
    }

    private func checkUnlocked(_ found: BrowseAnswer?, in drive: DriveID) async throws {
        guard let found, found.mayBeLocked == true else { return }
        try await files.checkUnlocked(found.item.info.entry.item, in: drive, caller)
    }

    private func executor(
        _ original: EntryRow, into folder: UInt64, as name: String?
    ) throws -> CopyOrMoveExecutor {
        let state = TransferState(
            ItemID(drive: source.base.drive, number: original.item),
            to: ItemID(drive: drive, number: folder), name, isMove: !place.isCopy, key)
        var run = try CopyOrMoveExecutor(files, state, caller)
        run.keepsProperties = true
        return run
    }

    /// `isPinned` says that the source has to be in the state for which its conditions were checked.
    private func copy(
        _ original: EntryRow, into folder: UInt64, as name: String, isPinned: Bool
    ) async throws -> PlacedItem {
        var run = try executor(original, into: folder, as: name)
        try await run.begin(if: Precondition())
        let survey = run.state.survey
        guard
            !isPinned
                || (survey.revision, survey.changeLast)
                    == (original.revision, original.folder?.changeLast ?? 0)
        else { throw DriveError(code: .changed, item: original.item) }
        if place.isShallow { run.state.pending = [] }
        var result = DriveResult()
        run.publish = { copy in
            var last = place
            (last.item, last.target) = (ItemReference(number: copy), ItemReference(number: folder))
            last.isCopy = false
            let operation = DriveOperation(wantsOutcome: true, action: .place(last))
            let answer = try await files.change([operation], in: drive, caller, request: placingKey)
            result = answer.results.first ?? result
        }
        while try await run.advance() == nil {
            try Task.checkCancellation()
            run.renewBudget()
        }
        return PlacedItem(result, in: drive)
    }

    /// Saves a file's content in a file that is itself a share. The caller has no folder beside it.
    private func replaceSharedFile(with original: BrowsedItem) async throws -> PlacedItem {
        let entry = original.info.entry
        guard entry.kind == .file else { throw ServiceError.sharedWithMeIsReadOnly }
        var run = try executor(entry, into: target.base.number, as: nil)
        if !place.isCopy { try await run.checkMayMove(run.source()) }
        var draft: CopyOrMoveExecutor.PreparedItem?
        while draft == nil {
            run.renewBudget()
            draft = try await run.draft(of: original.info, into: target.base.number)
        }
        let write = WriteFile(
            item: place.target,
            content: draft?.content ?? Content(source: .small(SmallContent(data: []))),
            modified: place.modified ?? entry.modified, conditions: place.conditions)
        let answer = try await files.change(
            [DriveOperation(wantsOutcome: true, action: .write(write))], in: drive, caller,
            request: placingKey, checked: draft?.checked)
        if !place.isCopy {
            let item = ItemReference(number: entry.item)
            _ = try await files.change(
                .trash(TrashItem(item: item)),
                expecting: [Expectation(item: item, revision: entry.revision)],
                in: source.base.drive, caller)
        }
        return PlacedItem(answer.results.first ?? DriveResult(), in: drive)
    }
}
