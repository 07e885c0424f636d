internal import Identity
internal import Schema
package import World

/// Changes to an item. Nil leaves a property as it is.
package struct ItemUpdate: Sendable {
    package var name: String?
    package var parent: ItemID?
    /// An empty text removes the description.
    package var description: String?
    /// Replaces all tags.
    package var tags: [String]?
    /// The star belongs to the caller, so viewers may set it too.
    package var isStarred: Bool?
    package var modified: WallTime?
    package var mediaType: String?
    package var mode: UInt32?

    package init(
        name: String? = nil, parent: ItemID? = nil, description: String? = nil,
        tags: [String]? = nil, isStarred: Bool? = nil, modified: WallTime? = nil,
        mediaType: String? = nil, mode: UInt32? = nil
    ) {
        self.name = name
        self.parent = parent
        self.description = description
        self.tags = tags
        self.isStarred = isStarred
        self.modified = modified
        self.mediaType = mediaType
        self.mode = mode
    }

    /// Refuses values that don't fit into a command.
    func checkLengths() throws {
        let tags = tags ?? []
        guard tags.count <= 32, tags.allSatisfy({ $0.utf8.count <= 64 }) else {
            throw ServiceError(
                .invalid, "details_too_large", "an item has at most 32 tags of 64 bytes each")
        }
        guard description?.utf8.count ?? 0 <= 4 << 10 else {
            throw ServiceError(
                .invalid, "details_too_large", "a description has at most 4096 bytes; shorten it")
        }
    }

    func actions(on id: ItemID) -> [DriveOperationAction] {
        let item = id.reference
        var actions: [DriveOperationAction] = []
        if name != nil || parent != nil {
            actions.append(
                .move(MoveItem(item: item, parent: parent?.reference, name: name, onClash: .refuse))
            )
        }
        let details = SetDetails(
            item: item, description: description, tags: tags ?? [], modified: modified?.stored,
            type: mediaType, mode: mode, replacesTags: tags == nil ? nil : true)
        if details != SetDetails(item: item) { actions.append(.setDetails(details)) }
        if let isStarred { actions.append(.setStar(SetStar(item: item, isStarred: isStarred))) }
        return actions
    }
}
