package import Identity
internal import Schema
package import World

// Reading and changing single items.
extension Files {
    /// Returns the item, or with `path` the item at that path below it.
    package func item(_ id: ItemID, path: [String] = [], for caller: Caller) async throws -> Item {
        let stat = StatQuery(
            item: id.number, path: path.isEmpty ? nil : path.joined(separator: "/"))
        guard case .stat(let answer) = try await query(.stat(stat), in: id.drive, caller) else {
            throw ServiceError.unexpectedAnswer
        }
        return Item(answer, in: id.drive)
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
}
