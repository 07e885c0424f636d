package import Identity
internal import Schema

/// The progress of a copy, or of a move to another drive.
package struct Transfer: Sendable {
    package enum Status: Sendable {
        /// The transfer is unfinished. Pass the token to `Files.continueTransfer`, on any gateway.
        case running(token: String)
        case complete(Item)
    }

    package struct ItemAndByteCount: Sendable {
        package var itemCount: UInt64 = 0
        package var byteCount: UInt64 = 0
    }

    package let status: Status
    /// The work done so far and in total. Both are zero for a copy that took a single transaction.
    package var done = ItemAndByteCount()
    package var total = ItemAndByteCount()
}

// Copies of any size, and moves between drives. `CopyOrMoveExecutor` has the steps.
extension Files {
    /// Copies the current content of an item, without the items that the caller can't see. A name
    /// that is taken gets a number.
    package func copy(
        _ source: ItemID, to parent: ItemID, name: String? = nil, for caller: Caller
    ) async throws -> Transfer {
        if source.drive == parent.drive {
            let copy = CopyItem(
                item: source.reference, parent: parent.reference, name: name, onClash: .rename)
            do {
                let answer = try await change(
                    [DriveOperation(wantsOutcome: true, action: .copy(copy))], in: source.drive,
                    caller, request: caller.request)
                // A memo (state stored with the answer) means that this request is a retry, and
                // that its first attempt began a multi-step transfer.
                if answer.memo == nil {
                    guard let result = answer.results.first,
                        let item = Item(result, in: source.drive)
                    else { throw ServiceError.unexpectedAnswer }
                    return Transfer(status: .complete(item))
                }
            } catch let error as DriveError
                where [.copyTooLarge, .transactionTooLarge, .readLimit].contains(error.code)
            {}
        }
        return try await begin(source, parent, name, isMove: false, Precondition(), caller)
    }

    /// Copies an item with its details, versions and comments, and then moves the original to the
    /// trash. Its shares end.
    package func moveToAnotherDrive(
        _ source: ItemID, _ update: ItemUpdate, if precondition: Precondition = Precondition(),
        for caller: Caller
    ) async throws -> Transfer {
        guard let parent = update.parent, parent.drive != source.drive,
            update.actions(on: source).count == 1
        else {
            throw ServiceError(
                .invalid, "cross_drive",
                "a move to another drive can change only the name; make other changes afterwards")
        }
        return try await begin(source, parent, update.name, isMove: true, precondition, caller)
    }

    /// Finds an item that has moved to another drive, by a former id.
    package func movedItem(_ id: ItemID, for caller: Caller) async throws -> Item {
        var current = id
        for _ in 0..<Authenticator.forwardCountMax {
            let question = ForwardQuery(item: current.number)
            guard let next = try await authenticator.forward(question, in: current.drive) else {
                break
            }
            current = ItemID(drive: DriveID(rawValue: next.drive), number: next.item)
        }
        // The error mustn't tell where a hidden item is.
        do { if current != id { return try await item(current, for: caller) } } catch let error
            as DriveError where error.isMissingItem
        {}
        throw DriveError(code: .noItem, item: id.number)
    }

    /// Does the next part of a transfer. A token can be used again, also after an error.
    package func continueTransfer(_ token: String, for caller: Caller) async throws -> Transfer {
        guard
            let bytes = try? await position(of: token, in: transferScope(caller)),
            let state = decoded(TransferState.self, bytes)
        else {
            _ = try await authenticator.sealer()  // Its failure says nothing about the token.
            throw ServiceError(
                .invalid, "token_invalid",
                "this is not a token of one of your transfers; send the `token` of the last "
                    + "response unchanged")
        }
        return try await advance(CopyOrMoveExecutor(self, state, caller))
    }

    private func begin(
        _ source: ItemID, _ parent: ItemID, _ name: String?, isMove: Bool,
        _ precondition: Precondition, _ caller: Caller
    ) async throws -> Transfer {
        let state = TransferState(
            source, to: parent, name, isMove: isMove, transferKey(for: caller))
        var run = try CopyOrMoveExecutor(self, state, caller)
        try await run.begin(if: precondition)
        return try await advance(run)
    }

    /// The idempotency key from which a transfer derives those of its commands.
    func transferKey(for caller: Caller) -> IdempotencyKey {
        caller.request
            ?? IdempotencyKey(id: FixedBytes(array: authenticator.random.bytes(count: 16)))
    }

    private func advance(_ run: CopyOrMoveExecutor) async throws -> Transfer {
        var run = run
        let status: Transfer.Status
        if let item = try await run.advance() {
            status = .complete(item)
        } else {
            let scope = transferScope(run.caller)
            status = .running(token: try await cursor(at: run.state.encoded(), in: scope) ?? "")
        }
        let (done, total) = (run.state.copied, run.state.survey.total)
        return Transfer(
            status: status,
            done: Transfer.ItemAndByteCount(itemCount: done.itemCount, byteCount: done.byteCount),
            total: Transfer.ItemAndByteCount(
                itemCount: max(total.itemCount, done.itemCount),
                byteCount: max(total.byteCount, done.byteCount)))
    }

    /// Binds continuation tokens to the cluster's epoch, because a cluster restored from a backup
    /// reuses item ids.
    private func transferScope(_ caller: Caller) -> CursorScope {
        CursorScope("transfer", [epoch], for: caller)
    }
}

extension TransferState {
    /// The state of a transfer that hasn't begun.
    init(_ source: ItemID, to parent: ItemID, _ name: String?, isMove: Bool, _ key: IdempotencyKey)
    {
        let nothing = TransferCounts(itemCount: 0, byteCount: 0)
        self.init(
            isMove: isMove, sourceDrive: source.drive.rawValue, source: source.number,
            targetDrive: parent.drive.rawValue, parent: parent.number, name: name, request: key.id,
            digest: key.digest, survey: TransferSurvey(revision: 0, changeLast: 0, total: nothing),
            copied: nothing, skippedCount: 0)
    }
}
