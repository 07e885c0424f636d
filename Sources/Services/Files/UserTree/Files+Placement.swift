package import Identity
internal import Schema
package import World

/// How an item of the tree is moved or copied.
package struct PlacementOptions: Sendable {
    /// Whether an item at the destination is replaced. Otherwise it fails the precondition.
    package var overwrites = true
    /// Copies a folder without its children.
    package var isShallow = false
    /// The conditions on the source, and on the item at the destination.
    package var source = Precondition()
    package var target = Precondition()
    /// If nil, the result has the source's modification time.
    package var modified: WallTime?

    package init() {}

    var targetConditions: [FileCondition] {
        target.conditions + (overwrites ? [] : Precondition(ifNoneMatch: .any).conditions)
    }
}

/// The result of a move or copy.
package struct PlacedItem: Sendable {
    /// The item at the destination. Nil if the caller can't see it there.
    package let item: Item?
    package let isReplacement: Bool

    init(_ result: DriveResult, in drive: DriveID) {
        item = Item(result, in: drive)
        isReplacement = result.isReplacement == true || result.written != nil
    }
}

// Moves and copies by path. A file that replaces a file becomes its next version, and any other
// item that is replaced goes to the trash. Properties travel with their item.
extension Files {
    /// Within a drive, a move is one transaction. An item that moves to another drive gets a new
    /// id, and the original goes to the trash.
    package func move(
        from source: [String], to destination: [String],
        _ options: PlacementOptions = PlacementOptions(), for caller: Caller
    ) async throws -> PlacedItem {
        try await place(source, destination, options, isCopy: false, caller)
    }

    /// Copies the current content of an item, without the items that the caller can't see.
    package func copy(
        from source: [String], to destination: [String],
        _ options: PlacementOptions = PlacementOptions(), for caller: Caller
    ) async throws -> PlacedItem {
        try await place(source, destination, options, isCopy: true, caller)
    }

    private func place(
        _ from: [String], _ to: [String], _ options: PlacementOptions, isCopy: Bool,
        _ caller: Caller
    ) async throws -> PlacedItem {
        let source = try await locate(from, for: caller)
        if !isCopy || source.place == .root { try source.requireMovable() }
        let target = try await locateDestination(to, caller)
        if target.place == .root { throw ServiceError.rootIsFixed }
        let place = PlaceItem(
            item: try source.reference, target: try target.parent, name: target.path.last,
            isCopy: isCopy, isShallow: isCopy && options.isShallow,
            conditions: options.targetConditions, epoch: epoch, modified: options.modified?.stored)
        return try await naming(from) {
            if source.base.drive == target.base.drive,
                let placed = try await placeAtOnce(place, in: source.base.drive, options, caller)
            {
                return placed
            }
            return try await StagedPlacement(self, caller, source, target, place).run(
                options.source)
        }
    }

    /// Returns nil if the copy is too large for one transaction.
    private func placeAtOnce(
        _ place: PlaceItem, in drive: DriveID, _ options: PlacementOptions, _ caller: Caller
    ) async throws -> PlacedItem? {
        let operation = DriveOperation(
            expectations: expectations(options.source, of: place.item), wantsOutcome: true,
            action: .place(place))
        do {
            let answer = try await change([operation], in: drive, caller, request: caller.request)
            guard let result = answer.results.first else { throw ServiceError.unexpectedAnswer }
            // A retry gets this answer if its first attempt began to copy in steps.
            if place.isCopy, answer.memo != nil, result.outcome == nil { return nil }
            return PlacedItem(result, in: drive)
        } catch let error as DriveError
            where place.isCopy
            && [.copyTooLarge, .transactionTooLarge, .readLimit].contains(error.code)
        { return nil }
    }
}
