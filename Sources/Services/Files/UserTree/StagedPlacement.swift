internal import Drive
internal import Identity
internal import Names
internal import Schema
internal import World

/// A move or copy that takes several transactions, because it is large or leads to another drive.
///
/// 1. The copy is built beside its destination, under a name that says that it is incomplete. One
///    transaction then puts it in place, so the destination is never partly replaced.
/// 2. The source of a move goes to the trash after that, if it is unchanged.
/// 3. After a failure, the incomplete copy goes to the trash, even in a read-only cluster. It stays
///    if the gateway dies, if the caller may not trash it, or if it was renamed or moved.
struct StagedPlacement {
    private let files: Files
    private var caller: Caller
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
        var run = try executor(original.info.entry, into: folder.item, as: staged)
        do {
            return try await copy(original.info.entry, &run, isPinned: !precondition.isEmpty)
        } catch {
            var cleanUp = self
            cleanUp.caller.needsWritableCluster = false
            // A client that hangs up cancels the request's task, so this needs a task of its own.
            let (number, path) = (run.state.copy, ItemReference(number: folder.item, path: staged))
            _ = await Task(executorPreference: files.admission.lane) { [cleanUp] in
                try await cleanUp.trash(number, at: path)
            }.result
            throw error
        }
    }

    /// Trashes the copy if it is still at `path`, and was never put in place. `number` is nil unless
    /// its creation was answered.
    private func trash(_ number: UInt64?, at path: ItemReference) async throws {
        // Wait behind a command that was sent but not answered, which a query could overtake.
        _ = try await files.change([], in: drive, caller)
        guard let found = try await find(path, in: drive)?.item.info.entry,
            try await files.firstAnswer(to: placingKey, in: drive, caller) == nil
        else { return }
        var number = number
        if number == nil {
            number = try await files.firstAnswer(to: key, in: drive, caller)?.results.first?.item
        }
        guard found.item == number else { return }
        let item = ItemReference(number: found.item)
        _ = try await files.change(
            .trash(TrashItem(item: item)),
            expecting: [Expectation(item: item, revision: found.revision)], in: drive, caller)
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
        _ original: EntryRow, _ run: inout CopyOrMoveExecutor, isPinned: Bool
    ) async throws -> PlacedItem {
        let folder = run.state.parent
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
