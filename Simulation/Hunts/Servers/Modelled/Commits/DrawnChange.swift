internal import Files
internal import Identity
internal import World

/// A change of a commit, with what its client knows about it.
struct DrawnChange: Sendable, CustomStringConvertible {
    struct State: Sendable {
        var kind: SyncedItem.Kind
        var parent: ItemID
        var name: String
        var mode: UInt32
        /// No two changes have the same time, so it identifies their effects in the drive.
        var modified: UInt64

        func describes(_ item: SyncedItem) -> Bool {
            item.kind == kind && item.parent == parent && item.name == name
                && (kind == .symlink || item.mode == mode)
                && (kind == .folder || item.modified.stored == modified)
        }
    }

    /// The item to update, to trash or to restore.
    var item: ItemID?
    /// Nil creates an item.
    var revision: UInt64?
    /// Nil moves the item to the trash.
    var state: State?
    var source: ConditionalChange.Source?
    /// The content that `source` stands for.
    var bytes: [UInt8]?
    var isJoined = false
    /// The reason why the change must be refused, whatever other clients do.
    var defect: String?

    var conditional: ConditionalChange {
        let target = state.map {
            ConditionalChange.State(
                kind: $0.kind, parent: $0.parent, name: $0.name, mode: $0.mode,
                modified: WallTime(stored: $0.modified))
        }
        let action: ConditionalChange.Action =
            switch (target, revision) {
            case (let target?, nil): .create(target, source: source, restoring: item)
            case (let target?, let revision?):
                .update(item!, revision: revision, to: target, source: source)
            case (nil, _): .trash(item!, revision: revision!)
            }
        return ConditionalChange(action, isJoined: isJoined)
    }

    var description: String {
        let verb = state == nil ? "trash" : revision == nil ? "create" : "update"
        let place = state.map { " as \($0.kind) \($0.parent.number)/\($0.name.prefix(12))" } ?? ""
        return "\(isJoined ? "and " : "")\(verb) \(item?.number ?? 0)\(place)"
            + (bytes.map { " with \($0.count) bytes" } ?? "") + (defect.map { " (\($0))" } ?? "")
    }
}
