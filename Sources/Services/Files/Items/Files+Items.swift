package import Identity
internal import Schema
package import World

/// The optional parts of an item's metadata, which cost extra reads.
package struct OptionalItemMetadata: OptionSet, Sendable {
    package let rawValue: Int

    package static let ancestors = OptionalItemMetadata(rawValue: 1)
    package static let collaborators = OptionalItemMetadata(rawValue: 2)

    package init(rawValue: Int) { self.rawValue = rawValue }
}

// Reading and changing single items.
extension Files {
    /// Returns the item, or with `path` the item at that path below it.
    package func item(
        _ id: ItemID, path: [String] = [], including extras: OptionalItemMetadata = [],
        for caller: Caller
    ) async throws -> Item {
        let text = path.joined(separator: "/")
        guard text.utf8.count <= Self.pathByteCountMax else { throw DriveError(code: .noItem) }
        let stat = StatQuery(
            item: id.number, path: path.isEmpty ? nil : text,
            wantsAncestors: extras.contains(.ancestors) ? true : nil,
            wantsCollaborators: extras.contains(.collaborators) ? true : nil)
        let answer: StatAnswer
        do { answer = try await query(stat, in: id.drive, caller) } catch let error
            as DriveError where [.noItem, .noDrive].contains(error.code) && !path.isEmpty
        {
            throw ServiceError(.notFound, "no_item", "no such file or folder: /\(text)")
        }
        var item = await item(answer, in: id.drive)
        if extras.contains(.ancestors) {
            item.ancestors = answer.ancestors.map {
                (ItemID(drive: id.drive, number: $0.item), $0.name)
            }
        }
        return item
    }

    /// The maximum length of an item's path, in bytes.
    private static let pathByteCountMax = 32 << 10

    /// Converts an answer, and looks up the names of its collaborators.
    func item(_ answer: StatAnswer, in drive: DriveID) async -> Item {
        var item = Item(answer, in: drive)
        guard let found = answer.collaborators else { return item }
        var list: [Item.Collaborator] = []
        for info in found.items {
            let principal = info.principal
            list.append(
                Item.Collaborator(
                    kind: principal.kind == .user
                        ? .user : principal.kind == .group ? .group : .domain,
                    id: principal.domain ?? "\(principal.number ?? 0)",
                    name: await directory.name(of: principal), role: Role(info.role)))
        }
        item.collaborators = (list, !found.isCut)
        return item
    }

    package func createFolder(
        _ name: String, in parent: ItemID, modified: WallTime? = nil, mode: UInt32? = nil,
        for caller: Caller
    ) async throws -> Item {
        let create = CreateItem(
            parent: parent.reference, name: name, kind: .folder, onClash: .refuse,
            modified: modified?.stored, mode: mode)
        let result = try await change(
            .create(create), in: parent.drive, caller, request: caller.request)
        guard let folder = Item(result, in: parent.drive) else {
            throw ServiceError.unexpectedAnswer
        }
        return folder
    }

    /// Applies all changes or none. Returns nil if the caller can no longer see the item.
    @discardableResult
    package func update(
        _ id: ItemID, _ update: ItemUpdate, if precondition: Precondition = Precondition(),
        for caller: Caller
    ) async throws -> Item? {
        try update.checkLengths()
        try MediaType.check(update.mediaType, from: caller)
        if let parent = update.parent, parent.drive != id.drive {
            throw ServiceError(.invalid, "cross_drive", "a move to another drive is a transfer")
        }
        var operations = update.actions(on: id).map { DriveOperation(action: $0) }
        guard !operations.isEmpty else {
            return try await item(id, including: .collaborators, for: caller)
        }
        operations[0].expectations = precondition.expectations(of: id)
        operations[operations.count - 1].wantsOutcome = true
        let answer = try await change(operations, in: id.drive, caller, request: caller.request)
        guard let stat = answer.results.last?.stat else { return nil }
        return await item(stat, in: id.drive)
    }
}
