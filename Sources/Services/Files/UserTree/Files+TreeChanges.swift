internal import Drive
package import Identity
internal import Schema
package import World

/// Changes to an item of the tree. Nil leaves a value as it is.
package struct TreeUpdate: Sendable {
    /// The properties to add or replace. They are set after `removedProperties` are removed.
    package var properties: [ItemProperty] = []
    package var removedProperties: [String] = []
    package var modified: WallTime?
    /// The star belongs to the caller, so viewers may set it too.
    package var isStarred: Bool?

    package init() {}

    fileprivate func actions(on item: ItemReference) throws -> [DriveOperationAction] {
        // A name that is too long was never stored, so removing it succeeds.
        let removed = removedProperties.filter { $0.utf8.count <= ItemProperty.nameByteCountMax }
        guard max(properties.count, removed.count) <= ItemProperty.countMax,
            properties.allSatisfy({
                $0.name.utf8.count <= ItemProperty.nameByteCountMax
                    && $0.value.utf8.count <= ItemProperty.valueByteCountMax
            })
        else {
            throw ServiceError(
                .invalid, "details_too_large",
                "an item has at most 64 properties, with names of 124 bytes and values of 1024")
        }
        var actions: [DriveOperationAction] = []
        let details = SetDetails(
            item: item, properties: properties.map { Property(name: $0.name, value: $0.value) },
            propertiesRemoved: removed, modified: modified?.stored)
        if details != SetDetails(item: item) { actions.append(.setDetails(details)) }
        if let isStarred { actions.append(.setStar(SetStar(item: item, isStarred: isStarred))) }
        return actions
    }
}

// Changing the user's tree by path. The shard resolves the path in the command that makes the change.
extension Files {
    /// The target of an upload to a path. The file's folder has to exist.
    package func uploadTarget(
        at path: [String], for caller: Caller
    ) async throws -> UploadRequest.Target {
        let location = try await locateDestination(path, caller)
        if location.place == .root { throw DriveError(code: .nameTaken, name: "/") }
        guard location.place != .share else { return .file(location.base) }
        _ = try location.parent
        return .path(location.path, in: location.base)
    }

    /// Creates a folder in a folder that exists.
    package func createFolder(
        at path: [String], modified: WallTime? = nil, for caller: Caller
    ) async throws -> Item {
        let location: TreeLocation
        switch try await resolve(path, caller) {
        case .stored(let found) where !found.path.isEmpty: location = found
        case .stored, .sharedWithMe: throw DriveError(code: .nameTaken, name: path.last ?? "/")
        case .unknownShare where path.count > 2: throw DriveError(code: .parentMissing)
        case .unknownShare: throw ServiceError.sharedWithMeIsReadOnly
        }
        let drive = location.base.drive
        let create = CreateItem(
            parent: try location.parent, name: location.path.last ?? "", kind: .folder,
            onClash: .refuse, modified: modified?.stored)
        let result: DriveResult
        do {
            result = try await change(.create(create), in: drive, caller, request: caller.request)
        } catch let error as DriveError where error.isMissingItem || error.code == .notAFolder {
            throw DriveError(code: .parentMissing)
        }
        guard let folder = Item(result, in: drive) else { throw ServiceError.unexpectedAnswer }
        return folder
    }

    /// Creates the folders of a path that are missing.
    package func createFolders(at path: [String], for caller: Caller) async throws {
        var existing = path.count
        while existing > 0 {
            guard path.count - existing < 32 else { throw DriveError(code: .parentMissing) }
            do {
                _ = try await entry(at: Array(path[..<existing]), for: caller)
                break
            } catch  where ServiceError(error)?.kind == .notFound { existing -= 1 }
        }
        // That folder goes with the last share. Uploads must not silently land in one of that name.
        if existing == 0, path.first?.hasPrefix(ShareFolder.usualName) == true {
            throw DriveError(code: .parentMissing)
        }
        for last in existing..<path.count {
            // Phones upload several files at a time.
            do { _ = try await createFolder(at: Array(path[...last]), for: caller) } catch let error
                as DriveError where error.code == .nameTaken
            {}
        }
    }

    /// Moves an item to the trash of its drive.
    package func trash(
        at path: [String], if precondition: Precondition = Precondition(), for caller: Caller
    ) async throws {
        let location = try await locate(path, for: caller)
        try location.requireMovable()
        let item = try location.reference
        _ = try await naming(path) {
            try await change(
                .trash(TrashItem(item: item)), expecting: expectations(precondition, of: item),
                in: location.base.drive, caller, request: caller.request)
        }
    }

    /// Applies all changes or none.
    package func update(
        at path: [String], _ update: TreeUpdate, if precondition: Precondition = Precondition(),
        for caller: Caller
    ) async throws {
        let location = try await locate(path, for: caller)
        let item = try location.reference
        var operations = try update.actions(on: item).map { DriveOperation(action: $0) }
        guard !operations.isEmpty else {
            return try precondition.check(await entry(at: path, for: caller))
        }
        guard location.place != .root else { throw ServiceError.rootIsFixed }
        operations[0].expectations = expectations(precondition, of: item)
        _ = try await naming(path) {
            try await change(operations, in: location.base.drive, caller, request: caller.request)
        }
    }

    func expectations(_ precondition: Precondition, of item: ItemReference) -> [Expectation] {
        guard !precondition.isEmpty else { return [] }
        return [Expectation(item: item, conditions: precondition.conditions, epoch: epoch)]
    }
}

extension TreeLocation {
    /// Refuses the root and the top of a share. Deleting a share's top would take the item from its
    /// owner, when the user only meant to tidy up.
    func requireMovable() throws {
        if place == .root { throw ServiceError.rootIsFixed }
        if place == .share { throw ServiceError.sharedWithMeIsReadOnly }
    }
}

extension Precondition {
    /// Checks the conditions against an entry that was read. Nil stands for no item.
    func check(_ entry: TreeEntry?) throws {
        guard conditions.allSatisfy({ $0.holds(for: entry?.tag.stored) }) else {
            throw DriveError(code: .changed, item: entry?.item.id.number, name: entry?.item.name)
        }
    }
}
