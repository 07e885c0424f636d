package import Schema

/// What a sync client knows about one item.
package struct SyncedState: Equatable, Sendable {
    package var item: UInt64
    package var parent: UInt64
    /// The name's bytes, because strings are equal across normal forms.
    package var name: [UInt8]
    package var isFolder: Bool
    package var isSymlink: Bool
    package var revision: UInt64
    /// Zero for a folder, whose time isn't synced.
    package var modified: UInt64
    package var mode: UInt32
    package var version: UInt64
    package var saved: UInt64
    package var byteCount: UInt64
    /// Nil for a folder, and if a shard has left the digest to the gateway.
    package var digest: FixedBytes<32>?
    package var isWritable: Bool

    package init(_ info: SyncedItemInfo) {
        (item, parent, name) = (info.item, info.parent, Array(info.name.utf8))
        (isFolder, isSymlink) = (info.kind == .folder, info.isSymlink == true && info.kind == .file)
        (revision, modified) = (info.revision, info.kind == .folder ? 0 : info.modified)
        mode = isSymlink ? 0o777 : info.mode ?? (isFolder ? 0o755 : 0o644)
        (version, saved, byteCount) = (info.version ?? 0, info.saved ?? 0, info.byteCount ?? 0)
        (digest, isWritable) = (info.digest, info.isWritable)
    }
}

/// A folder of the model, as one actor may sync it at one time.
package struct FolderView {
    private var model: Model
    private let root: UInt64

    package init(of root: UInt64, in model: Model, as actor: Actor, at time: UInt64? = nil) {
        (self.model, self.root) = (model, root)
        (self.model.actor, self.model.time) = (actor, time ?? model.time)
    }

    package var isGone: Bool { model.way(up: root).last != 1 || model.role(at: root) == nil }

    /// Whether a page may report these items, and these others as gone.
    package func allows(_ states: [SyncedState], gone: [UInt64] = []) -> Bool {
        !isGone && states.allSatisfy(isCurrent) && gone.allSatisfy { state(of: $0) == nil }
    }

    /// Describes an item in which a complete replica differs from the folder.
    package func difference(from replica: [UInt64: SyncedState]) -> String? {
        for number in Set(model.items.keys).union(replica.keys).sorted() {
            guard replica[number].map(isCurrent) ?? (state(of: number) == nil) else {
                return "item \(number) is \(replica[number].map { "\($0)" } ?? "missing") instead "
                    + "of \(state(of: number).map { "\($0)" } ?? "missing")"
            }
        }
        return nil
    }

    /// Returns a version of any file in the drive, or nil if the actor may not read it. Version 0
    /// of a visible item is empty.
    package func version(_ number: UInt64, of file: UInt64) -> Model.ModelFileVersion? {
        guard let role = model.role(at: file), let versions = model.items[file]?.versions
        else { return nil }
        guard number > 0 else {
            return .init(number: 0, byteCount: 0, chunks: [], created: 0, modified: 0)
        }
        guard model.isEditor(role) || versions.last?.number == number else { return nil }
        return versions.first { $0.number == number }
    }

    private func isCurrent(_ told: SyncedState) -> Bool {
        guard var expected = state(of: told.item) else { return false }
        if told.digest == nil { expected.digest = nil }
        return told == expected
    }

    /// Nil unless the item is below the folder, and the actor can see every step of the way.
    private func state(of number: UInt64) -> SyncedState? {
        let way = model.way(up: number)
        guard let depth = way.firstIndex(of: root), depth > 0, let item = model.items[number],
            way[..<depth].allSatisfy({ model.role(at: $0) != nil })
        else { return nil }
        var state = SyncedState(model.synced(number, item))
        state.digest = state.digest ?? item.versions.last?.digest
        return state
    }
}
