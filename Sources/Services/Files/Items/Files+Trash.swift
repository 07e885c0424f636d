internal import Drive
package import Identity
internal import KeyValue
internal import Schema

// The trash. An item goes to the trash of its own drive, whoever trashes it, and counts towards that
// drive's quota until it is deleted.
extension Files {
    /// Moves an item to the trash. An item that is already in the trash isn't deleted, so that a
    /// request repeated by mistake destroys nothing.
    package func trash(
        _ id: ItemID, if precondition: Precondition = Precondition(), for caller: Caller
    ) async throws {
        _ = try await change(
            [trashing(id, precondition)], in: id.drive, caller, request: caller.request)
    }

    /// Deletes an item permanently, whether it is in the trash or not.
    package func delete(
        _ id: ItemID, if precondition: Precondition = Precondition(), for caller: Caller
    ) async throws {
        let delete = DriveOperation(action: .deleteItem(DeleteItem(item: id.reference)))
        do {
            _ = try await change(
                [trashing(id, precondition), delete], in: id.drive, caller, request: caller.request)
        } catch let error as DriveError where error.code == .forbidden && error.operation == 1 {
            throw ServiceError(
                .forbidden, "forbidden",
                "only the drive's owner or managers can delete permanently; move the item to the trash instead"
            )
        }
    }

    /// Deletes an item permanently, unless it has been restored in the meantime.
    package func deleteFromTrash(_ id: ItemID, for caller: Caller) async throws {
        let delete = DeleteItem(item: id.reference)
        _ = try await change(.deleteItem(delete), in: id.drive, caller, request: caller.request)
    }

    private func trashing(_ id: ItemID, _ precondition: Precondition) -> DriveOperation {
        DriveOperation(
            expectations: precondition.expectations(of: id),
            action: .trash(TrashItem(item: id.reference, acceptsTrashed: true)))
    }

    /// Restores an item to `parent`, or else to its former folder. Returns nil if the caller can't
    /// see the item there.
    @discardableResult
    package func restore(
        _ id: ItemID, to parent: ItemID? = nil, for caller: Caller
    ) async throws -> Item? {
        if let parent, parent.drive != id.drive {
            throw ServiceError(
                .invalid, "cross_drive",
                "an item is restored within its own drive; restore it first, and then move it")
        }
        let restore = RestoreItem(item: id.reference, parent: parent?.reference)
        let result = try await change(
            .restore(restore), in: id.drive, caller, request: caller.request)
        guard let stat = result.stat else { return nil }
        return await item(stat, in: id.drive)
    }

    /// Permanently deletes everything in the trash of the caller's own drive.
    package func emptyTrash(for caller: Caller) async throws {
        // Each command deletes a batch of trashed items. A retried request gets the stored answers
        // of the first attempt, and so stops at the same batch.
        for batch in 0... {
            let result = try await change(
                .emptyTrash(EmptyTrash()), in: caller.drive, caller,
                request: caller.request?.part(batch))
            if result.count ?? 0 == 0 { break }
        }
    }

    /// Lists the trash of the caller's own drive.
    package func listTrash(
        by order: ItemOrder = ItemOrder(), _ page: PageRequest = PageRequest(), pageNumber: Int = 1,
        for caller: Caller
    ) async throws -> ResultPage<Item> {
        try await list(
            ItemID(drive: caller.drive, number: WellKnownItem.trash), by: order, page,
            pageNumber: pageNumber, for: caller)
    }

    // MARK: Items trashed in shared folders

    /// Lists the items that the caller has trashed in other users' drives and may restore, drive by
    /// drive. Each drive is asked, so the list never shows an item that is gone or no longer shared.
    package func listSharedTrash(
        _ page: PageRequest = PageRequest(), for caller: Caller
    ) async throws -> ResultPage<Item> {
        let scope = CursorScope("shared-trash", [], for: caller)
        let start = SharedTrashPosition(try await position(of: page.cursor, in: scope))
        let (shares, next, _) = try await sharing.incomingShares(after: start?.share, for: caller)
        var drives: [DriveID] = []
        for share in shares where drives.last != share.item.drive {
            drives.append(share.item.drive)
        }
        var items: [Item] = []
        var end = next.map { SharedTrashPosition(share: $0) }
        for (index, drive) in drives.enumerated() {
            let first = [UInt8](fixed: drive.rawValue)
            guard index < Self.trashedDriveCountMax, items.count < page.limit else {
                end = SharedTrashPosition(share: first)
                break
            }
            let answer = try await trashed(
                in: drive, after: start?.share == first ? start?.entry : nil,
                countMax: page.limit - items.count, caller)
            items += answer.items.map { Item($0, in: drive) }
            if let entry = answer.cursor {
                end = SharedTrashPosition(share: first, entry: entry)
                break
            }
            // Set the position past all of this drive's shares, so that listing continues with the
            // next drive.
            if next != nil { end = SharedTrashPosition(share: first + [0xFF, 0xFF]) }
        }
        return ResultPage(elements: items, cursor: try await cursor(at: end?.bytes, in: scope))
    }

    /// The maximum number of drives that are queried for one page of trashed items.
    private static let trashedDriveCountMax = 16

    func trashed(
        in drive: DriveID, after position: [UInt8]?, countMax: Int, includesOthers: Bool = false,
        _ caller: Caller
    ) async throws -> ListAnswer {
        var question = TrashedQuery(countMax: UInt32(clamping: countMax), cursor: position)
        if includesOthers { question.includesOthers = true }
        do {
            return try await query(question, in: drive, caller)
        } catch let error as DriveError where error.code == .noDrive {
            // The drive is gone, because its owner's account was deleted.
            return ListAnswer(childCount: 0)
        }
    }
}

/// A position in the caller's list of shares, and in the trash of the next share's drive.
private struct SharedTrashPosition {
    let share: [UInt8]
    var entry: [UInt8]?

    var bytes: [UInt8] { [UInt8(share.count)] + share + (entry ?? []) }
}

extension SharedTrashPosition {
    fileprivate init?(_ bytes: [UInt8]?) {
        guard let bytes, let count = bytes.first else { return nil }
        let rest = bytes.dropFirst(1 + Int(count))
        self.init(
            share: Array(bytes.dropFirst().prefix(Int(count))),
            entry: rest.isEmpty ? nil : Array(rest))
    }
}
